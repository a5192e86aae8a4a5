//! The state of the page itself: language, theme, sizes, and the open panels, tabs and dialog.

use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::token::{self, Token};

/// Light or dark.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[expect(missing_docs, reason = "named for what they are")]
pub enum Theme {
    #[default]
    Dark,
    Light,
}

impl Theme {
    /// Its name, as the style sheets know it.
    pub const fn name(self) -> &'static str {
        match self {
            Theme::Dark => "dark",
            Theme::Light => "light",
        }
    }
    /// The theme with this name.
    pub fn named(name: &str) -> Option<Theme> {
        [Theme::Dark, Theme::Light].into_iter().find(|theme| theme.name() == name)
    }
}

/// What the text beside the stage is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Topic {
    /// How a key becomes a slot.
    Hash,
    /// Choosing a layout, and how `--cluster create` assigns slots and replicas.
    Build,
    /// Failures, and the steps of the open lab.
    #[default]
    Failover,
    /// Every failure tried on a copy of the cluster.
    WhatIf,
}

impl Topic {
    /// In the order of their tabs.
    pub const ALL: &[Topic] = &[Topic::Hash, Topic::Build, Topic::Failover, Topic::WhatIf];

    /// As the page's address names it.
    pub const fn name(self) -> &'static str {
        match self {
            Topic::Hash => "hash",
            Topic::Build => "build",
            Topic::Failover => "failover",
            Topic::WhatIf => "what-if",
        }
    }
    /// The id of its label in the locale files.
    pub const fn label(self) -> &'static str {
        match self {
            Topic::Hash => "topic-hash",
            Topic::Build => "topic-build",
            Topic::Failover => "topic-failover",
            Topic::WhatIf => "topic-what-if",
        }
    }
}

/// How the stage shows the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum StageKind {
    /// The slots as a ring, with the nodes around it.
    #[default]
    Ring,
    /// A column for each host, a row for each shard.
    Hosts,
    /// A cell for each slot.
    Slots,
    /// What each node thinks of each other node.
    Beliefs,
    /// Messages between the nodes.
    Sequence,
    /// A client, the keys on the nodes, and one request between them.
    Requests,
}

impl StageKind {
    /// In the order of their buttons and number keys.
    pub const ALL: &[StageKind] = &[
        StageKind::Ring,
        StageKind::Hosts,
        StageKind::Slots,
        StageKind::Beliefs,
        StageKind::Sequence,
        StageKind::Requests,
    ];

    /// As the page's address and lesson files name it.
    pub const fn name(self) -> &'static str {
        match self {
            StageKind::Ring => "ring",
            StageKind::Hosts => "hosts",
            StageKind::Slots => "slots",
            StageKind::Beliefs => "beliefs",
            StageKind::Sequence => "sequence",
            StageKind::Requests => "requests",
        }
    }
    /// The view with this name.
    pub fn named(name: &str) -> Option<StageKind> {
        StageKind::ALL.iter().copied().find(|kind| kind.name() == name)
    }
    /// The id of its label in the locale files.
    pub const fn label(self) -> &'static str {
        match self {
            StageKind::Ring => "view-ring",
            StageKind::Hosts => "view-hosts",
            StageKind::Slots => "view-slots",
            StageKind::Beliefs => "view-beliefs",
            StageKind::Sequence => "view-sequence",
            StageKind::Requests => "view-requests",
        }
    }
}

/// How long the chapters of a failure stay on the screen at the speed Auto.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum NarrationPace {
    /// Until Next is pressed.
    Step,
    /// Long enough to read the text.
    Read,
    /// Long enough to follow the picture.
    #[default]
    Quick,
}

impl NarrationPace {
    /// The key under which the browser stores it.
    pub const STORAGE_KEY: &str = "pace";

    /// As it is stored.
    pub const fn name(self) -> &'static str {
        match self {
            NarrationPace::Step => "step",
            NarrationPace::Read => "read",
            NarrationPace::Quick => "quick",
        }
    }
    /// The stored pace. A first visit has none and gets time to read.
    pub fn stored(name: Option<&str>) -> NarrationPace {
        let chosen = [NarrationPace::Step, NarrationPace::Quick];
        chosen.into_iter().find(|pace| Some(pace.name()) == name).unwrap_or(NarrationPace::Read)
    }
}

/// A tab of the console.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum ConsoleTab {
    /// `redis-cli`.
    Cli,
    /// The log of server events.
    #[default]
    Log,
    /// The output of `docker compose`.
    Compose,
}

/// A tab of the inspector.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum InspectorTab {
    /// Its own `CLUSTER NODES`.
    #[default]
    Nodes,
    /// Its keys.
    Keys,
    /// Its log entries.
    Log,
}

/// A panel that opens beside the stage when it is asked for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Panel {
    /// The project's files, with their diagnostics.
    Files,
    /// The console with its log, above the prompt.
    Console,
    /// The selected node.
    Node,
}

impl Panel {
    /// All of them.
    pub const ALL: [Panel; 3] = [Panel::Files, Panel::Console, Panel::Node];

    /// As a link names it.
    pub const fn name(self) -> &'static str {
        match self {
            Panel::Files => "files",
            Panel::Console => "console",
            Panel::Node => "node",
        }
    }
}

/// Which panels are open. At first none is: the cluster comes first.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[expect(missing_docs, reason = "named for the panels")]
pub struct Panels {
    pub files: bool,
    pub console: bool,
    pub node: bool,
}

impl Panels {
    /// Whether this one is open.
    pub fn has(self, panel: Panel) -> bool {
        match panel {
            Panel::Files => self.files,
            Panel::Console => self.console,
            Panel::Node => self.node,
        }
    }
    fn set(&mut self, panel: Panel, open: bool) {
        match panel {
            Panel::Files => self.files = open,
            Panel::Console => self.console = open,
            Panel::Node => self.node = open,
        }
    }
}

/// A dialog that covers the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Dialog {
    /// The help, with the keyboard shortcuts.
    Help,
    /// The ledger: the list of claims about how the simulation compares to Redis.
    Ledger,
    /// This moment as a link, and recordings to open.
    Share,
    /// This moment in an article, or as a picture.
    Embed,
    /// The overflow menu of the top bar on a phone.
    More,
    /// All lessons.
    Lessons,
    /// An exercise that was handed out, which asks for the student's name.
    Exercise,
    /// The student's submission.
    HandIn,
    /// The editor that turns the current moment into an exercise.
    Author,
    /// The teacher's dialog, for handing out exercises and grading the class.
    #[serde(rename = "Desk")]
    Classroom,
    /// A cluster to paste.
    Paste,
    /// Questions to practise with.
    Drill,
}

/// The status of a claim in the ledger, which compares the simulation with Redis.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ClaimStatus {
    /// The simulation behaves like Redis.
    Matches,
    /// The simulation differs on purpose.
    Differs,
    /// The behaviour is not simulated yet.
    Open,
    /// The behaviour is left out of the simulation.
    Absent,
}

impl ClaimStatus {
    /// All states.
    pub const ALL: [ClaimStatus; 4] =
        [ClaimStatus::Matches, ClaimStatus::Differs, ClaimStatus::Open, ClaimStatus::Absent];

    /// The id of its name in the locale files.
    pub const fn id(self) -> &'static str {
        match self {
            ClaimStatus::Matches => "ledger-matches",
            ClaimStatus::Differs => "ledger-differs",
            ClaimStatus::Open => "ledger-open-yet",
            ClaimStatus::Absent => "ledger-absent",
        }
    }
    /// Its class in the styles.
    pub const fn class(self) -> &'static str {
        match self {
            ClaimStatus::Matches => "matches",
            ClaimStatus::Differs => "differs",
            ClaimStatus::Open => "open",
            ClaimStatus::Absent => "absent",
        }
    }
}

/// The search filter of the ledger of claims.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct LedgerFilter {
    /// Words that a claim must have.
    pub words: String,
    /// The state it must be in.
    pub state: Option<ClaimStatus>,
}

/// A glossary term on the page whose explanation the user has opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OpenTerm {
    /// The glossary term.
    #[serde(with = "token")]
    pub term: Token,
    /// Which occurrence on the page it is, since a term may appear several times.
    pub occurrence: u32,
}

/// The page's settings, sizes and open panels.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub struct Page {
    pub lang: Lang,
    pub theme: Theme,
    pub console: ConsoleTab,
    /// The container whose lines `docker compose logs` shows; `None` for all.
    pub log_container: Option<ContainerIx>,
    /// The requested height of the console panel, in pixels.
    pub console_height: f64,
    pub inspector: InspectorTab,
    pub open: Panels,
    pub dialog: Option<Dialog>,
    pub ledger: LedgerFilter,
    /// The glossary term whose card is open. Time is paused meanwhile.
    pub open_term: Option<OpenTerm>,
    /// The page's own address, without the fragment after `#`.
    pub address: String,
    /// Whether the user's system asks for reduced motion.
    pub prefers_reduced_motion: bool,
    /// The window in pixels.
    pub window_size: (f64, f64),
    /// The stage in pixels.
    pub stage_size: (f64, f64),
    /// The timeline's track in pixels.
    pub track_width: f64,
}

impl Default for Page {
    /// A desktop window of 1440 by 900 pixels.
    fn default() -> Page {
        Page {
            lang: Lang::En,
            theme: Theme::Dark,
            console: ConsoleTab::default(),
            log_container: None,
            console_height: DEFAULT_CONSOLE_HEIGHT,
            inspector: InspectorTab::default(),
            open: Panels::default(),
            dialog: None,
            ledger: LedgerFilter::default(),
            open_term: None,
            address: String::new(),
            prefers_reduced_motion: false,
            window_size: (1440.0, 900.0),
            stage_size: (1040.0, 660.0),
            track_width: 640.0,
        }
    }
}

/// In windows narrower than this, one panel is open at a time. In pixels, as in the style sheet.
const ONE_PANEL_WIDTH: f64 = 900.0;
/// In a narrower window text and cluster share a column (see `narrow.css`).
const NARROW_WIDTH: f64 = 640.0;

/// The default height of the console panel, in pixels.
const DEFAULT_CONSOLE_HEIGHT: f64 = 240.0;
/// The minimum height of the console panel, in pixels: its tabs and two lines.
const MIN_CONSOLE_HEIGHT: f64 = 88.0;
/// The top bar, topics, chapters, timeline and prompt while the panel is open, in pixels.
const BARS_HEIGHT: f64 = 56.0 + 44.0 + 56.0 + 72.0 + 81.0;
/// In a window lower than this, the bars are compact (`narrow.css`) and take `COMPACT_BARS_HEIGHT` pixels.
const COMPACT_HEIGHT: f64 = 560.0;
const COMPACT_BARS_HEIGHT: f64 = 44.0 + 48.0 + 49.0;
/// The height that the console leaves to the stage, and at least to the slot bar. In pixels.
const MIN_STAGE_HEIGHT: f64 = 320.0;
const SLOT_BAR_HEIGHT: f64 = 96.0;

impl Page {
    /// Whether a panel leaves text and stage in sight.
    pub fn has_room_beside(&self) -> bool {
        ONE_PANEL_WIDTH <= self.window_size.0
    }
    /// The panel that takes the place of the text, where there is no room beside it.
    pub fn covering_panel(&self) -> Option<Panel> {
        let covers = |panel: &Panel| self.open.has(*panel) && *panel != Panel::Console;
        Panel::ALL.into_iter().find(covers).filter(|_| !self.has_room_beside())
    }
    /// Whether text and cluster share a column, as on a phone.
    pub fn is_narrow(&self) -> bool {
        self.window_size.0 < NARROW_WIDTH
    }
    /// The names of the open panels, as a link lists them.
    pub fn panels(&self) -> Vec<String> {
        let open = Panel::ALL.into_iter().filter(|panel| self.open.has(*panel));
        open.map(|panel| panel.name().to_owned()).collect()
    }
    /// Opens the panels that a link names.
    pub fn show_panels(&mut self, names: &[String]) {
        self.open = Panels::default();
        for panel in Panel::ALL {
            if names.iter().any(|name| name == panel.name()) {
                self.show(panel, true);
            }
        }
    }
    /// Gives the console's panel this height in pixels, or the nearest that it can have.
    pub fn resize_console(&mut self, height: f64) {
        self.console_height = height.clamp(MIN_CONSOLE_HEIGHT, self.max_console_height());
    }
    /// The actual height of the console panel. Until its edge is dragged, it leaves the stage its full height, or half
    /// of the space in a short or narrow window.
    pub fn shown_console_height(&self) -> f64 {
        let (free, was_resized) =
            (self.free_height(), 0.5 < (self.console_height - DEFAULT_CONSOLE_HEIGHT).abs());
        let max_height = match free - MIN_STAGE_HEIGHT {
            _ if was_resized => self.max_console_height(),
            rest if MIN_CONSOLE_HEIGHT <= rest && !self.is_narrow() => rest,
            _ => free / 2.0,
        };
        self.console_height.min(max_height).max(MIN_CONSOLE_HEIGHT)
    }
    /// The maximum height of the console panel, which leaves room for the bars and the slot bar.
    pub fn max_console_height(&self) -> f64 {
        (self.free_height() - SLOT_BAR_HEIGHT).max(MIN_CONSOLE_HEIGHT)
    }
    /// The height that the stage and the console panel share.
    fn free_height(&self) -> f64 {
        self.window_size.1
            - if self.window_size.1 < COMPACT_HEIGHT { COMPACT_BARS_HEIGHT } else { BARS_HEIGHT }
    }
    /// Takes the sizes of the window and the stage, and the timeline's width, in pixels.
    pub fn resize(&mut self, window: (f64, f64), stage: (f64, f64), track: f64) {
        self.window_size = window;
        // A stage that is hidden behind a panel keeps its size.
        if 0.0 < stage.0 && 40.0 < stage.1 {
            self.stage_size = (stage.0.max(160.0), stage.1.max(120.0));
        }
        if 0.0 < track {
            self.track_width = track.max(80.0);
        }
    }
    /// Opens the console at this tab.
    pub fn show_console(&mut self, tab: ConsoleTab) {
        self.console = tab;
        self.show(Panel::Console, true);
    }
    /// Opens a closed panel, or closes an open one.
    pub fn toggle(&mut self, panel: Panel) {
        self.show(panel, !self.open.has(panel));
    }
    /// Opens or closes a panel. Opening closes those that would share its place.
    pub fn show(&mut self, panel: Panel, open: bool) {
        if open && self.window_size.0 < ONE_PANEL_WIDTH {
            self.open = Panels::default();
        }
        // The files are a tab of the console.
        if open && panel != Panel::Node {
            (self.open.files, self.open.console) = (false, false);
        }
        self.open.set(panel, open);
    }
}
