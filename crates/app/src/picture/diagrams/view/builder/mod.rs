//! View data for the topic "Build a cluster".

mod checks;
pub(crate) mod editor;
mod form;
pub(crate) mod lesson;
mod pairs;
mod planned;
mod preview;
mod step_picture;
mod step_text;

use crate::Session;
use crate::picture::diagrams::view::{frame, is_bar, not_created, slot_map};
use crate::tools::builder::Screen;
use crate::tools::builder::transcript::{MAX_LINES, MAX_NODES, TranscriptError};
use planned::PlanDiagram;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::builder::BuildView;
use slotlab_ui_protocol::view::diagram::Diagram;

/// The text column and the stage; None in another topic.
pub(crate) fn draw(session: &Session) -> Option<(BuildView, Diagram)> {
    (session.navigation.topic == Topic::Build).then(|| (column(session), stage(session)))
}

/// Not inlined, so that it stays out of the code that the first lab needs.
#[inline(never)]
fn column(session: &Session) -> BuildView {
    let (lang, builder) = (session.page.lang, &session.tools.builder);
    match &builder.screen {
        Screen::Form => BuildView::Form(form::draw(lang, builder)),
        Screen::Steps(steps) => BuildView::Steps(step_text::draw(session, steps)),
        Screen::Paste(error) => BuildView::Paste(match error {
            None => String::new(),
            Some(TranscriptError::NotCreate) => word(lang, "create-paste-other"),
            Some(TranscriptError::TooLong) => text(
                lang,
                "create-paste-long",
                &[("lines", MAX_LINES.into()), ("nodes", MAX_NODES.into())],
            ),
        }),
    }
}

#[inline(never)]
fn stage(session: &Session) -> Diagram {
    let (builder, frame) = (&session.tools.builder, frame(session));
    let layout_plan = builder.plan();
    let plan = builder.steps().map_or(&*layout_plan, |steps| &steps.transcript.plan);
    let planned = PlanDiagram::new(frame, plan, builder.selected);
    match (session.stage_kind(), builder.steps()) {
        _ if is_bar(session) => slot_map::bar(frame, &planned.ranges(), &planned.marks_by_shard()),
        (StageKind::Hosts, Some(steps)) => step_picture::draw(&planned, steps, steps.step),
        (StageKind::Hosts, None) => preview::hosts(&planned, builder.layout(), &builder.design()),
        (StageKind::Slots, _) => preview::slots(&planned, session.navigation.slot),
        (StageKind::Ring, _) => preview::ring(&planned),
        (kind, _) => not_created(frame, kind),
    }
}
