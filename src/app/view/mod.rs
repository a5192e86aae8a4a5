//! The view of the whole page, put together from each feature's `view`.
//!
//! Total and pure: any session has a view, and nothing here changes anything. Absent: HTML, and every
//! decision about the cluster.

pub(crate) mod alerts;
pub(crate) mod build;
pub mod help;
pub mod keymap;
pub mod page_layout;
pub mod text_width;
pub mod top_bar;

use crate::app::classroom::view::draft::AuthorView;
use crate::app::classroom::view::teacher_dialog::DeskView;
use crate::app::classroom::view::{draft, teacher_dialog};
use crate::app::console::view::Console;
use crate::app::controls::view::inspector::{Inspector, ServerChoice};
use crate::app::controls::view::node_actions::Advice;
use crate::app::controls::view::node_menu::Menu;
use crate::app::controls::view::partition_card::PartitionNote;
use crate::app::controls::view::{inspector, node_actions, node_menu, partition_card};
use crate::app::labs::view::lab_list::ShelfMenu;
use crate::app::labs::view::paste_dialog::Paste;
use crate::app::labs::view::{lab_list, paste_dialog};
use crate::app::lessons::view::drill::DrillView;
use crate::app::lessons::view::first_steps::StepsView;
use crate::app::lessons::view::glossary::TermCard;
use crate::app::lessons::view::hand_in::{HandInView, Offer};
use crate::app::lessons::view::lesson_list::Map;
use crate::app::lessons::view::lesson_panel::ClassView;
use crate::app::lessons::view::{drill, first_steps, glossary, hand_in, lesson_list, lesson_panel};
use crate::app::narration::view::caption::Caption;
use crate::app::narration::view::chapter_row::Chapters;
use crate::app::narration::view::chapter_text::Telling;
use crate::app::narration::view::hints;
use crate::app::narration::view::summary_card::StoryCard;
use crate::app::narration::view::{caption, chapter_row, chapter_text, last_command, summary_card};
use crate::app::playback::view::buttons::Transport;
use crate::app::playback::view::timeline::TimelineView;
use crate::app::playback::view::{buttons, timeline};
use crate::app::run::view::blocked_links::Cuts;
use crate::app::run::view::server_state::Members;
use crate::app::run::view::slot_owners;
use crate::app::sharing::view::share_dialog::{GuestCard, OpeningView, Share};
use crate::app::sharing::view::{embed_dialog, share_dialog};
use crate::app::stage::view::current_roles;
use crate::app::stage::view::drawing::Stage;
use crate::app::stage::view::label_layout::LabelLayout;
use crate::app::stage::view::layout::Layout;
use crate::app::stage::view::lesson_ring;
use crate::app::stage::view::ring::gossip_legend;
use crate::app::stage::view::scene::Scene;
use crate::app::undo::view::Undo;
use crate::app::{Notice, Session, console, undo};
use crate::app::{application, replay};
use crate::app::{builder, diagrams, explanation, hashing, navigation, what_if};
use crate::say::word;
use crate::seam::ExtraView;
use crate::seam::page::Topic;
use crate::seam::view::builder::BuildView;
use crate::seam::view::diagram::Diagram;
use crate::seam::view::explanation::Explanation;
use crate::seam::view::hashing::{HashView, KeyListView};
use crate::seam::view::hints::Hints;
use crate::seam::view::navigation::NavigationView;
use crate::seam::view::what_if::WhatIfView;
use help::HelpButton;
use keymap::Keymap;
use page_layout::Outline;
use top_bar::Top;

/// The page, but for what changes with every frame (`Moment`) and what changes only when the
/// learner edits (`Rail`).
#[derive(Clone, PartialEq, Debug)]
pub struct View {
    /// Language, theme, what is open.
    pub outline: Outline,
    /// What keys do.
    pub keymap: Keymap,
    /// The top bar.
    pub top: Top,
    /// The ring.
    pub stage: Stage,
    /// What is taken on it: the words of packets avoid it. This stays with the engine.
    pub taken: LabelLayout,
    /// What just became true, in a sentence.
    pub caption: Caption,
    /// The lesson that one goes through.
    pub class: Option<ClassView>,
    /// All lessons, while they are looked at.
    pub map: Option<Map>,
    /// The question of a drill, while it is open.
    pub drill: Option<DrillView>,
    /// An exercise that was handed out and is not begun.
    pub offer: Option<Offer>,
    /// What is handed in, while it is shown.
    pub hand_in: Option<HandInView>,
    /// An exercise that is being made.
    pub author: Option<AuthorView>,
    /// The teacher's desk, while it is open.
    pub desk: Option<DeskView>,
    /// The first minute's steps, unless they were closed.
    pub steps: Option<StepsView>,
    /// What waits for somebody: a new server, or what was wrong with a pasted cluster.
    pub advice: Option<Advice>,
    /// The chapter that is told now.
    pub telling: Option<Telling>,
    /// The failure that was told last, until its card is closed.
    pub card: Option<StoryCard>,
    /// The chapters of the failure on the screen.
    pub chapters: Chapters,
    /// The buttons of time.
    pub transport: Transport,
    /// The timeline.
    pub timeline: TimelineView,
    /// The selected server.
    pub inspector: Option<Inspector>,
    /// The servers to choose one from, if none is selected and the panel is open.
    pub nodes: Vec<ServerChoice>,
    /// The console.
    pub console: Console,
    /// The menu of a node, if it is open.
    pub menu: Option<Menu>,
    /// The open lab's name, and the list of all labs.
    pub shelf: ShelfMenu,
    /// What can be taken back, and what was just done.
    pub undo: Undo,
    /// The card of a term, if one was asked for.
    pub term: Option<TermCard>,
    /// What a line between nodes means, if there is one.
    pub partition: Option<PartitionNote>,
    /// What the help offers to do, while it is open.
    pub deeds: Vec<HelpButton>,
    /// The topic "Hash a key", while it is open.
    pub hashing: Option<HashView>,
    /// Its key list, while that is open.
    pub key_list: Option<KeyListView>,
    /// The open topic and view.
    pub navigation: NavigationView,
    /// What the stage shows instead of the ring.
    pub diagram: Option<Diagram>,
    /// The topic "Build a cluster", while it is open.
    pub builder: Option<BuildView>,
    /// The topic "What if", while it is open.
    pub what_if: Option<WhatIfView>,
    /// The answer to "Why?", while it is open.
    pub explanation: Option<Explanation>,
    /// Notes above the narration.
    pub hints: Hints,
    /// What did not work.
    pub notice: Option<String>,
    /// The moment that is shared.
    pub share: Option<Share>,
    /// The same on its way into an article.
    pub embed: Option<embed_dialog::EmbedView>,
    /// The cluster that is being pasted.
    pub pasted: Option<Paste>,
    /// The recording that is being opened.
    pub opening: Option<OpeningView>,
    /// Whose run it is, if not the learner's own.
    pub guest: Option<GuestCard>,
}

/// What the page shows for `session`.
pub fn of(session: &Session) -> View {
    let members = session.run.as_ref().map(Members::of).unwrap_or_default();
    let (stage, taken) = draw_stage(session, &members);
    let (hashing, key_list) = hashing::view::draw(session, &members, &stage);
    let (builder, preview) = builder::view::draw(session).unzip();
    let diagram = preview.or_else(|| diagrams::view::draw(session, &members));
    let discs = if diagram.is_some() { &[] } else { &stage.discs[..] };
    View {
        navigation: navigation::view::draw(session),
        explanation: explanation::view::draw(session),
        hints: hints::draw(session),
        what_if: what_if::view::draw(session),
        diagram,
        builder,
        hashing,
        key_list,
        outline: page_layout::draw(session),
        keymap: keymap::draw(session),
        top: top_bar::draw(session),
        caption: caption::draw(session),
        telling: chapter_text::draw(session)
            .filter(|_| !lesson_panel::screen::omits_narration(session)),
        card: summary_card::draw(session),
        chapters: chapter_row::draw(session),
        transport: buttons::draw(session),
        class: lesson_panel::draw(session),
        map: lesson_list::draw(session),
        drill: drill::draw(session),
        offer: hand_in::offer(session),
        hand_in: hand_in::hand_in(session),
        desk: teacher_dialog::draw(session),
        author: draft::draw(session),
        steps: first_steps::draw(session, &members),
        advice: node_actions::advice(session, &members),
        timeline: timeline::draw(session),
        inspector: inspector::draw(session, &members, &stage.discs),
        nodes: inspector::entries(session, &members, &stage.discs),
        menu: node_menu::draw(session, &members, discs),
        term: glossary::card(session),
        partition: partition_card::draw(session, &members, &stage),
        deeds: help::deeds(session),
        embed: embed_dialog::draw(session, &stage),
        stage,
        taken,
        shelf: lab_list::draw(session),
        undo: undo::view::draw(session),
        share: share_dialog::share(session),
        pasted: paste_dialog::draw(session),
        opening: share_dialog::opening(session),
        guest: share_dialog::guest(session),
        console: console::view::draw(session),
        notice: alerts::after(notice(session), session),
    }
}

/// The parts of the page that `view`, the session's [`View`], has no field for.
pub fn extra(session: &Session, view: &View) -> ExtraView {
    let feedback = crate::app::classroom::view::feedback::draw(session);
    let playground = crate::app::playground::view::draw(session, view);
    let hand_out = teacher_dialog::hand_out(session, view.author.as_ref());
    let course = crate::app::lessons::view::course::draw(session);
    let roster = view.desk.as_ref().map_or_else(Default::default, |_| {
        crate::app::classroom::view::gradebook::roster::draw(
            session.page.lang,
            &session.desk.grader,
        )
    });
    let Some(run) = &session.run else {
        return build::build!(ExtraView { feedback, hand_out, playground, course, roster });
    };
    let comparison = session.replays.comparison.as_ref().filter(|_| session.offers_replay());
    build::build!(ExtraView {
        application: session
            .shows_application()
            .then(|| application::view::panel::draw(session, run)),
        playground,
        hand_out,
        lesson: lesson_panel::screen::draw(session, view),
        course,
        roster,
        offers: application::view::panel::offers(session),
        replay: comparison.and_then(|it| replay::view::draw(session, it)),
        feedback,
        flagged_writes: timeline::writes::flagged(&view.timeline, session.page.lang, run),
    })
}

/// What did not work, in a sentence.
pub fn notice(session: &Session) -> Option<String> {
    session.notice.as_ref().map(|notice| match notice {
        Notice::Refused(refusal) => last_command::refusal(session, refusal),
        Notice::NothingToRun => word(session.page.lang, "notice-nothing-to-run"),
        Notice::NotKept { full: true } => word(session.page.lang, "notice-full"),
        Notice::NotKept { full: false } => word(session.page.lang, "notice-forbidden"),
        Notice::Stopped => word(session.page.lang, "notice-stopped"),
        Notice::NothingAhead => word(session.page.lang, "notice-nothing-ahead"),
        Notice::Flood => word(session.page.lang, "notice-flood"),
        Notice::Full => word(session.page.lang, "notice-too-long"),
        Notice::Miscued(why) => why.clone(),
        Notice::NoSuchLab(name) => share_dialog::no_such_lab(session.page.lang, name),
    })
}

fn draw_stage(session: &Session, members: &Members) -> (Stage, LabelLayout) {
    let size = session.page.stage;
    let Some(run) = &session.run else {
        let stage = Stage { width: size.0, height: size.1, ..Stage::default() };
        return (stage, LabelLayout::default());
    };
    let service = run.world().service();
    let shards = slot_owners::of_shards(run, members, &service);
    let parts =
        &lesson_ring::roles(session, members, current_roles::of(run, members, &service, &shards));
    let shown = session.unfolded.and_then(|ix| members.0.iter().position(|own| own.ix == ix));
    let layout = Layout::new(size.0, size.1, parts, &[]);
    let layout = match shown {
        Some(place) => layout.unfolded(place),
        None => layout,
    };
    let scene = Scene {
        members,
        parts,
        layout: &layout,
        shards: &shards,
        service: &service,
        cuts: &Cuts::of(run),
        size,
        selected: session.selected,
        keys: &hashing::view::ring_keys(session)
            .unwrap_or_else(|| last_command::pinned_keys(run, run.world().now())),
        client: &last_command::client(session, &layout),
        drawing: session.drawing.as_ref(),
        hand: session.hand.as_ref(),
        trips: &slot_owners::trips(run, members),
        writing: session.is_writing(),
        lang: session.page.lang,
    };
    let (mut stage, mut taken) = lesson_ring::draw(session, &scene);
    // The topic "Hash a key" has its slot in the middle, and a failure its own messages.
    let is_calm = stage.walls.is_empty() && service.spans.iter().all(|span| span.answer.is_up());
    let has_lines = session.playback.playing && session.class.at.is_none();
    if is_calm && has_lines && !stage.keys.is_empty() && session.navigation.topic != Topic::Hash {
        stage.labels.extend(gossip_legend(session.page.lang, &stage.ring, &mut taken));
    }
    stage.tools.retain(|tool| lesson_panel::screen::allows(session, &tool.msg));
    (stage, taken)
}
