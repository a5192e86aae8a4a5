//! Runs the lines of a lesson, through the console and the controls.

use crate::formats::data_line::DataLine;
use crate::formats::node_line::NodeLine;
use crate::formats::{ClientLine, EXPORT_LINE, TEST_LINE, design_blocks, what_if_tool};
use crate::learning::flow::{course_steps, design, input, node_line, stage};
use crate::lessons::handler::PART_START_GAP;
use crate::{Notice, Session};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{OperationMessage, ShareMessage};
use slotlab_ui_protocol::page::Topic;
use slotlab_what_if::design::Design;

/// Runs a line as the learner's own action.
pub(super) fn press(session: &mut Session, line: &LessonLine) {
    if let Some(ClientLine::Playground(config)) = ClientLine::of(line) {
        return stage::open_playground(session, &config);
    }
    // An open report would cover the effect.
    session.navigation.open(Topic::Failover);
    course_steps::finish_wait(session, line);
    replace_draft(session, line);
    session.lessons.script_error = perform(session, line);
    session.playback.play();
}

/// Runs a line. Returns the reason if it was refused.
pub(super) fn perform(session: &mut Session, line: &LessonLine) -> Option<String> {
    session.notice = None;
    if let Some(data) = DataLine::of(line) {
        return input::perform(session, data).err();
    }
    match line {
        LessonLine::Type(line) => session.console_handler().run_line(line),
        LessonLine::Wait(span) => {
            let run = session.run.as_mut()?;
            run.seek(run.world().now().plus_micros(*span));
        }
        LessonLine::Restart => {
            let begin = *session.lessons.active.as_ref()?.part_starts.first()?;
            let run = session.run.as_mut()?;
            run.rewind_to_mark(&begin.mark);
            run.refresh_derived_state();
        }
        LessonLine::Application => session.route(OperationMessage::Application(true).into()),
        LessonLine::Directive(text) => {
            if let Err(error) = directive(session, text) {
                return Some(format!("{text}: {error}"));
            }
        }
    }
    match &session.notice {
        Some(Notice::Refused(refusal)) => Some(format!("{line:?}: {refusal}")),
        _ => None,
    }
}

#[inline(never)]
fn directive(session: &mut Session, text: &str) -> Result<(), String> {
    if let Some(tool) = what_if_tool(text) {
        session.on_what_if(WhatIfMessage::Choose("tool".into(), tool.into()));
    } else if text == EXPORT_LINE {
        session.route(ShareMessage::Export.into());
    } else if text == TEST_LINE {
        if session.lesson_state().part().is_none_or(|part| part.failures.is_none()) {
            return Err(word(session.page.lang, "test-without-failures"));
        }
        design::run_test(session);
    } else if let Ok(Some(line)) = NodeLine::parse(0, text) {
        node_line::perform(session, line)?;
    } else if let Some(stated_design) =
        session.run.as_ref().and_then(|run| design_blocks::design_of_line(text, run.world()))
    {
        stated_design.map_or(Ok(()), |design| build(session, &design))?;
    } else {
        stage::run_directive(session, text).map_err(|error| error.to_string())?;
    }
    Ok(())
}

/// Builds a design into the run, with the keys of the next `design` block, or else of the first.
fn build(session: &mut Session, design: &Design) -> Result<(), String> {
    let spec = session.lessons.open_lesson().and_then(|(lesson, at)| {
        lesson.parts.iter().skip(at.part).chain(&lesson.parts).find_map(|it| it.design.as_ref())
    });
    let Some(run) = &mut session.run else { return Ok(()) };
    run.build_design(design, spec.and_then(|it| it.keys.as_ref()))
        .map_err(|error| error.text(session.page.lang))
}

/// In a part with the editor, a `design` line replaces what the learner has built.
fn replace_draft(session: &mut Session, line: &LessonLine) {
    let LessonLine::Directive(text) = line else { return };
    if session.lesson_state().part().is_none_or(|it| it.design.is_none()) {
        return;
    }
    let (Some(run), Some(at)) = (&mut session.run, &mut session.lessons.active) else { return };
    let (Some(begin), Some(design)) =
        (at.part_start(), design_blocks::design_of_line(text, run.world()).flatten())
    else {
        return;
    };
    at.design = Some(design);
    run.rewind_to_mark(&begin.mark);
    run.refresh_derived_state();
    run.seek(begin.at + PART_START_GAP);
    session.lesson_handler().reopen();
}
