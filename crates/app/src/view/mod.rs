//! Assembles the view data of the whole page from each feature's `view` module.
//!
//! This is a pure, total function of the session. It produces no HTML and makes no decisions about the cluster.

pub(crate) mod alerts;
pub mod animation;
pub(crate) mod card;
pub mod embed_dialog;
pub(crate) mod embed_figure;
pub mod embed_snippets;
pub(crate) mod figure;
pub mod frame;
pub(crate) mod hints;
pub mod keymap;
pub(crate) mod navigation;
pub mod page_layout;
pub(crate) mod playground;
pub(crate) mod server_control;
pub mod summary_card;
pub mod top_bar;

use crate::classroom::view::{draft, feedback, gradebook, teacher_dialog};
use crate::controls::view::{inspector, partition_card};
use crate::controls::{diagnosis, failures, hashing, keys, nodes, pins};
use crate::labs::sharing::view::share_dialog;
use crate::labs::undo;
use crate::labs::view::{lab_list, paste_dialog};
use crate::learning::{challenges, page};
use crate::lessons::view::lesson_panel::screen;
use crate::lessons::view::{course, drill, glossary, hand_in, lesson_panel};
use crate::lessons::{controls, design, input};
use crate::picture::diagrams;
use crate::picture::diagrams::view::builder;
use crate::picture::stage::view::current;
use crate::picture::stage::view::label_layout::LabelLayout;
use crate::picture::stage::view::last_command;
use crate::simulation::console;
use crate::simulation::explanation;
use crate::simulation::narration::view::caption;
use crate::simulation::playback::view::{buttons, timeline};
use crate::simulation::requests::index::is_typed;
use crate::simulation::requests::wording::RequestText;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::{application, replay};
use crate::tools::what_if;
use crate::{Notice, Session};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::update::ViewChanges;
use slotlab_ui_protocol::view::card::{Block, CardKind};
use slotlab_ui_protocol::{Packed, view};

macro_rules! define_view {
    ($($name:ident: $part:ty),*; $($separate:ident: $other:ty),*) => {
        /// The page, except what changes with every frame (`Moment`) or only with an edit (`FilesPanelView`).
        #[derive(Clone, PartialEq, Debug)]
        pub struct View {
            $(#[doc = "See its type."] pub $name: $part,)*
            /// The areas of the stage that packet labels avoid. It is not sent to the page.
            pub taken: LabelLayout,
        }

        impl View {
            /// Every part, serialized for the page.
            pub(crate) fn pack(&self) -> ViewChanges {
                ViewChanges { $($name: Packed::of(&self.$name),)* ..ViewChanges::default() }
            }
        }
    };
}

slotlab_ui_protocol::with_view_parts!(define_view);

/// Computes the view data of the page for `session`.
#[expect(clippy::too_many_lines, reason = "a table: one line for each part")]
pub fn of(session: &Session) -> View {
    let members = session.run.as_ref().map(Members::of).unwrap_or_default();
    let (stage, taken, data) =
        current::draw(session, &members, card::subject::promotion_in_caption(session));
    let (hashing, key_list) = hashing::view::draw(session, &members, &stage);
    let (builder, preview) = builder::draw(session).unzip();
    let diagram = preview.or_else(|| diagrams::view::draw(session, &members));
    let discs = if diagram.is_some() { &[] } else { &stage.discs[..] };
    let run = session.run.as_ref();
    let comparison =
        session.simulation.replays.comparison.as_ref().filter(|_| session.offers_replay());
    let mut view = View {
        navigation: navigation::draw(session),
        explanation: explanation::view::draw(session),
        hints: hints::draw(session),
        what_if: what_if::view::draw(session),
        keys_panel: keys::view::draw(session, &members),
        pins: pins::view::draw(session, &members),
        nodes_panel: nodes::view::draw(session, &members),
        failures_panel: failures::view::draw(session, &members),
        diagnosis: diagnosis::view::draw(session),
        lesson_controls: controls::view::draw(session),
        lesson_input: input::view::draw(session),
        challenges: challenges::view::draw(session),
        design: match diagram.as_ref().filter(|_| builder.is_some()) {
            Some(preview) => builder::editor::draw(session, preview),
            None => design::view::draw(session),
        },
        diagram,
        builder,
        hashing,
        key_list,
        outline: page_layout::draw(session),
        keymap: keymap::draw(session),
        top_bar: top_bar::draw(session),
        caption: caption::draw(session),
        transport: buttons::draw(session),
        lesson_part: lesson_panel::draw(session),
        incident: crate::lessons::view::incident::draw(session),
        learn: page::view::draw(session),
        drill: drill::draw(session),
        offer: hand_in::offer(session),
        hand_in: hand_in::hand_in(session),
        classroom: teacher_dialog::draw(session),
        author: draft::draw(session),
        timeline: timeline::draw(session),
        inspector: inspector::draw(session, &members, &stage.discs),
        nodes: inspector::entries(session, &members, &stage.discs),
        node_menu: failures::view::menu::draw(session, &members, discs),
        term: glossary::card(session),
        partition: partition_card::draw(session, &members, &stage),
        partition_commands: partition_card::commands(session),
        embed: embed_dialog::draw(session, &stage),
        figure: None,
        stage,
        taken,
        labs: lab_list::draw(session),
        undo: undo::view::draw(session),
        share: share_dialog::share(session),
        pasted: paste_dialog::draw(session),
        opening: share_dialog::opening(session),
        shared_run: share_dialog::shared_run_card(session),
        console: console::view::draw(session),
        notice: alerts::with_warnings(notice(session), session),
        feedback: feedback::draw(session),
        course: course::draw(session),
        application: run
            .filter(|_| session.shows_application())
            .map(|run| application::view::panel::draw(session, run)),
        offers: run.map(|_| application::view::panel::offers(session)).unwrap_or_default(),
        replay: run.and(comparison).and_then(|it| replay::view::draw(session, it)),
        grade_changes: crate::classroom::view::grade_changes::draw(session),
        scorm: crate::classroom::view::scorm::draw(session),
        presentation: crate::lessons::view::slides::draw(session),
        classes: crate::classroom::view::classes::draw(session),
        main_card: None,
        action_marks: Vec::new(),
        node_drag: nodes::view::drag::draw(session, &members),
        screen: session.screen(),
        bar: playground::bar(session),
        data,
        hand_out: Default::default(),
        roster: Default::default(),
        lesson: Default::default(),
        flagged_writes: Default::default(),
    };
    add_derived_parts(session, &members, &mut view);
    view
}

/// Computes the parts that depend on other parts.
fn add_derived_parts(session: &Session, members: &Members, view: &mut View) {
    let lang = session.page.lang;
    if let (Some((_, back)), Some(msg)) =
        (&mut view.hints.watching, diagnosis::view::leave_copy(session))
    {
        (back.label, back.message) = (word(lang, "down-back"), Some(msg));
    }
    view.console.height = playground::console_height(session);
    top_bar::count_keys(&mut view.top_bar, &view.data, &session.page);
    view.action_marks = keys::view::marks::draw(session, &mut view.timeline);
    view.main_card = card::view::draw(session, members, view, session.controls.card.shows_details);
    if let (Some(card), Some(panel)) = (&view.main_card, &mut view.keys_panel) {
        keys::view::omit_failures_on(card, panel);
    }
    let is_announced = view
        .main_card
        .as_ref()
        .is_some_and(|it| it.kind == CardKind::Request || matches!(it.block, Some(Block::Hops(_))));
    if let (Some(run), Some(pins)) =
        (session.run.as_ref().filter(|_| !is_announced), &mut view.pins)
    {
        let request = RequestText::of(lang, run, &session.navigation.requests)
            .filter(|it| is_typed(it.operation));
        pins.announcement =
            request.map(|it| it.result()).map(|[title, _]| title).unwrap_or_default();
    }
    view.figure = session.embed.figure.as_ref().map(|it| figure::draw(session, it, members, view));
    view.hand_out = teacher_dialog::hand_out(session, view.author.as_ref());
    if view.classroom.is_some() {
        view.roster = gradebook::roster::draw(&session.page, &session.classroom.grader);
    }
    if let Some(run) = &session.run {
        view.lesson = screen::draw(session, view.lesson_part.as_ref(), view.navigation.has_views);
        view.flagged_writes = timeline::writes::flagged(&view.timeline, lang, run);
    }
}

/// The session's current notice, such as an error, as a sentence.
pub fn notice(session: &Session) -> Option<String> {
    session.notice.as_ref().map(|notice| match notice {
        Notice::Refused(refusal) => last_command::refusal(session, refusal),
        Notice::NothingToRun => word(session.page.lang, "notice-nothing-to-run"),
        Notice::SaveFailed { is_full: true } => word(session.page.lang, "notice-full"),
        Notice::SaveFailed { is_full: false } => word(session.page.lang, "notice-forbidden"),
        Notice::Crashed => word(session.page.lang, "notice-stopped"),
        Notice::NoNextChapter => word(session.page.lang, "notice-nothing-ahead"),
        Notice::OutputFlood => word(session.page.lang, "notice-flood"),
        Notice::RunFull => word(session.page.lang, "notice-too-long"),
        Notice::InvalidOption(why) => why.clone(),
        Notice::NoSuchLab(name) => share_dialog::no_such_lab(session.page.lang, name),
    })
}
