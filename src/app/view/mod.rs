//! Layer 10, the view: finished data for the screen, in the screen's words.
//!
//! Total and pure: any session has a view, and nothing here changes anything. Absent: HTML, and every
//! decision about the cluster.

mod alerts;
pub mod article;
mod assignment;
pub mod author;
pub mod beginning;
pub mod caption;
pub mod chapters;
pub mod class;
pub mod client;
pub mod clock;
pub mod console;
mod contour;
pub mod curve;
pub mod cuts;
pub mod deeds;
pub mod desk;
pub mod disc;
pub mod drill;
pub mod embed;
pub mod exercise;
mod fence;
pub mod gradebook;
pub mod grades;
pub mod ground;
pub mod help;
pub mod home;
pub mod inspector;
pub mod keymap;
pub mod keys;
pub mod labels;
pub mod loupe;
pub mod map;
pub mod member;
pub mod menu;
pub mod moment;
mod note;
pub mod outline;
pub mod owners;
pub mod packets;
pub mod part;
pub mod partition;
pub mod paste;
pub mod place;
pub mod qr;
pub mod rail;
pub mod rails;
pub mod reel;
pub mod ring;
pub mod scene;
pub mod sentence;
pub mod share;
pub mod shelf;
pub mod sides;
mod sketch;
pub mod stage;
pub mod state;
pub mod steps;
pub mod story;
pub mod story_card;
mod teller;
pub mod telling;
pub mod terms;
pub mod timeline;
pub mod tool;
pub mod top;
pub mod transport;
pub mod undo;
pub mod wall;
pub mod warnings;
pub mod way;
pub mod width;

pub use slotlab_seam::view::{beside, ledger, rich, stroke};

use crate::say::word;
use crate::session::{Notice, Session};
use author::AuthorView;
use caption::Caption;
use chapters::Chapters;
use class::ClassView;
use console::Console;
use cuts::Cuts;
use deeds::Advice;
use desk::DeskView;
use drill::DrillView;
use exercise::{HandInView, Offer};
use help::HelpButton;
use inspector::{Inspector, ServerChoice};
use keymap::Keymap;
use labels::LabelLayout;
use map::Map;
use member::Members;
use menu::Menu;
use outline::Outline;
use partition::PartitionNote;
use paste::Paste;
use place::Layout;
use scene::Scene;
use share::{GuestCard, OpeningView, Share};
use shelf::ShelfMenu;
use stage::Stage;
use steps::StepsView;
use story_card::StoryCard;
use telling::Telling;
use terms::TermCard;
use timeline::TimelineView;
use top::Top;
use transport::Transport;
use undo::Undo;

/// The page, but for what changes with every frame ([`moment::Moment`]) and what changes only when the
/// learner edits ([`rail::Rail`]).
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
    /// What did not work.
    pub notice: Option<String>,
    /// The moment that is shared.
    pub share: Option<Share>,
    /// The same on its way into an article.
    pub embed: Option<embed::EmbedView>,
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
    View {
        outline: outline::draw(session),
        keymap: keymap::draw(session),
        top: top::draw(session),
        caption: caption::draw(session),
        telling: telling::draw(session),
        card: story_card::draw(session),
        chapters: chapters::draw(session),
        transport: transport::draw(session),
        class: class::draw(session),
        map: map::draw(session),
        drill: drill::draw(session),
        offer: exercise::offer(session),
        hand_in: exercise::hand_in(session),
        desk: desk::draw(session),
        author: author::draw(session),
        steps: steps::draw(session, &members),
        advice: deeds::advice(session, &members),
        timeline: timeline::draw(session),
        inspector: inspector::draw(session, &members, &stage.discs),
        nodes: inspector::entries(session, &members, &stage.discs),
        menu: menu::draw(session, &members, &stage.discs),
        term: terms::card(session),
        partition: partition::draw(session, &members, &stage),
        deeds: help::deeds(session),
        embed: embed::draw(session, &stage),
        stage,
        taken,
        shelf: shelf::draw(session),
        undo: undo::draw(session),
        share: share::share(session),
        pasted: paste::draw(session),
        opening: share::opening(session),
        guest: share::guest(session),
        console: console::draw(session),
        notice: alerts::after(notice(session), session),
    }
}

/// What did not work, in a sentence.
pub fn notice(session: &Session) -> Option<String> {
    session.notice.as_ref().map(|notice| match notice {
        Notice::Refused(refusal) => story::refusal(session, refusal),
        Notice::NothingToRun => word(session.page.lang, "notice-nothing-to-run"),
        Notice::NotKept { full: true } => word(session.page.lang, "notice-full"),
        Notice::NotKept { full: false } => word(session.page.lang, "notice-forbidden"),
        Notice::Stopped => word(session.page.lang, "notice-stopped"),
        Notice::NothingAhead => word(session.page.lang, "notice-nothing-ahead"),
        Notice::Flood => word(session.page.lang, "notice-flood"),
        Notice::Full => word(session.page.lang, "notice-too-long"),
        Notice::Miscued(why) => why.clone(),
        Notice::NoSuchLab(name) => share::no_such_lab(session.page.lang, name),
    })
}

fn draw_stage(session: &Session, members: &Members) -> (Stage, LabelLayout) {
    let size = session.page.stage;
    let Some(run) = &session.run else {
        let stage = Stage { width: size.0, height: size.1, ..Stage::default() };
        return (stage, LabelLayout::default());
    };
    let parts = &run.seats().parts()[..members.0.len()];
    let shown = session.unfolded.and_then(|ix| members.0.iter().position(|own| own.ix == ix));
    let moved = |place| Some((place, run.seats().moved_to(place, run.world().now())?));
    let moved: Vec<_> =
        (0..parts.len()).filter_map(moved).filter(|own| own.1 < parts.len()).collect();
    let layout = Layout::new(size.0, size.1, parts, &moved);
    let layout = match shown {
        Some(place) => layout.unfolded(place),
        None => layout,
    };
    let service = run.world().service();
    stage::draw(&Scene {
        members,
        parts,
        layout: &layout,
        shards: &owners::of_shards(run, members, &service),
        service: &service,
        cuts: &Cuts::of(run),
        size,
        selected: session.selected,
        keys: &story::pinned_keys(run, run.world().now()),
        client: &story::client(session, &layout),
        drawing: session.drawing.as_ref(),
        hand: session.hand.as_ref(),
        trips: &owners::trips(run, members),
        writing: session.is_writing(),
        lang: session.page.lang,
    })
}
