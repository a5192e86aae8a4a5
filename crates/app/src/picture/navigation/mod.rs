//! Which topic, view and panel tab are open, and what is selected in the views.

use crate::formats::part_view::{Detail, PartView};
use crate::labs::sharing::figure::Figure;
use crate::lessons::{Lessons, PartPhase};
use crate::picture::diagrams::part_picture::PartPicture;
use crate::simulation::playback::state::Playback;
use crate::simulation::requests::{Clock, Requests};
use crate::simulation::run::Run;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::EntryId;
use slotlab_ui_protocol::page::{Page, StageKind, Topic};
use slotlab_ui_protocol::view::bar::{ControlTab, Tabs};
use slotlab_ui_protocol::view::navigation::{PanelLayout, SideTab};

/// The minimum width of the stage together with the narrowest text column, in pixels.
const MIN_SCENE: f64 = 820.0;
/// The minimum window width for a separate column of node details, in pixels. In a narrower window it would shrink the
/// ring.
const MIN_NODE_COLUMN: f64 = 1600.0;

#[derive(Debug)]
pub(crate) struct Navigation {
    pub(crate) topic: Topic,
    pub(crate) tab: ControlTab,
    /// The tabs to which the address limits an embed.
    pub(crate) allowed_tabs: Option<Tabs>,
    /// Whether the reader has asked for the tab's panel. It matters where the panel would cover the picture.
    pub(crate) is_panel_requested: bool,
    /// Each topic's view, in the order of [`Topic::ALL`].
    views: Vec<StageKind>,
    pub(crate) is_text: bool,
    /// Whether the embedding article named a topic or a view, so that its reader may switch views.
    pub(crate) was_requested: bool,
    /// Whether the address named a topic or a view, which a lesson that is still loading must not replace.
    pub(crate) overrides_bookmark: bool,
    /// Whether a link had an unknown name, or replayed to another state than it recorded. See `session::newer_link`.
    pub(crate) needs_update: bool,
    /// Whether the page was told about the link whose error is on the screen.
    pub(crate) showed_link_error: bool,
    /// The server version that the address asked for.
    pub(crate) requested_server: Option<slotlab_common::model::Profile>,
    /// An embed's address, whose topic and view also apply to the file in `src`.
    pub(crate) embed_address: Vec<(String, String)>,
    /// The tab that was opened or chosen last.
    pub(crate) front_tab: SideTab,
    pub(crate) slot: Option<Slot>,
    pub(crate) event: Option<EntryId>,
    pub(crate) requests: Requests,
    pub(crate) picture: PartPicture,
}

impl Default for Navigation {
    fn default() -> Navigation {
        Navigation {
            topic: Topic::default(),
            tab: ControlTab::default(),
            allowed_tabs: None,
            is_panel_requested: false,
            views: Topic::ALL.iter().copied().map(default_view).collect(),
            is_text: false,
            was_requested: false,
            overrides_bookmark: false,
            needs_update: false,
            showed_link_error: false,
            requested_server: None,
            embed_address: Vec::new(),
            front_tab: SideTab::Text,
            slot: None,
            event: None,
            requests: Requests::default(),
            picture: PartPicture::default(),
        }
    }
}

pub(crate) fn default_view(topic: Topic) -> StageKind {
    if matches!(topic, Topic::Build | Topic::WhatIf) { StageKind::Hosts } else { StageKind::Ring }
}

impl Navigation {
    fn index(&self) -> usize {
        Topic::ALL.iter().position(|topic| *topic == self.topic).unwrap_or(0)
    }
    pub(crate) fn view(&self) -> StageKind {
        self.views[self.index()]
    }
    pub(crate) fn set_view(&mut self, view: StageKind) {
        let index = self.index();
        self.views[index] = view;
    }
    /// Opens a topic, with its text in front.
    pub(crate) fn open(&mut self, topic: Topic) {
        (self.topic, self.front_tab) = (topic, SideTab::Text);
    }
    /// Shows the panel of one of the bar's tabs.
    pub(crate) fn show_tab(&mut self, tab: ControlTab) {
        self.open(Topic::Failover);
        (self.tab, self.is_panel_requested) = (tab, true);
    }
    /// Opens the topic "Fail over" with a picture of this view.
    pub(crate) fn show_cluster(&mut self, view: StageKind) {
        self.open(Topic::Failover);
        self.set_view(view);
        self.is_text = false;
        self.requests.follow_key(None);
        self.picture = PartPicture::default();
    }
    /// Applies the differences between a lesson part's first view and its current one.
    fn show_part(&mut self, [first, current]: [&PartView; 2]) {
        if (first.kind, first.picture) != (current.kind, current.picture) {
            let topic = std::mem::replace(&mut self.topic, Topic::Failover);
            self.set_view(current.kind);
            self.topic = topic;
        }
        if first.followed_key != current.followed_key {
            self.requests.follow_key(current.followed_key.as_deref());
        }
        self.requests.hides_redirects = current.hides(Detail::Slots);
        self.requests.hides_replication =
            [Detail::Replicas, Detail::Replication].iter().any(|it| current.hides(*it));
        self.requests.shown_nodes.clone_from(&current.visible_nodes);
    }
    /// Brings a lesson's picture and the followed request up to date with the run.
    pub(crate) fn sync(
        &mut self,
        run: Option<&Run>,
        playback: &Playback,
        page: &Page,
        lessons: &Lessons,
        has_pins: bool,
        figure: Option<&Figure>,
    ) {
        if let Some(run) = run.filter(|_| lessons.active.is_some())
            && let Some(views) = self.picture.sync(run, lessons)
        {
            self.show_part(views);
        }
        match run {
            Some(run) => {
                let draws_hops = matches!(self.view(), StageKind::Ring | StageKind::Requests);
                let clock = Clock {
                    wall: playback.wall_us,
                    is_running: playback.playing,
                    may_animate: draws_hops && !page.prefers_reduced_motion && !self.is_text,
                    ring_needs_world: (self.view() != StageKind::Requests).then_some(has_pins),
                };
                let part = lessons.active.as_ref();
                let is_about_pin = has_pins && self.view() == StageKind::Ring;
                let setup_end = figure.filter(|_| is_about_pin).and_then(Figure::end_of_setup);
                self.requests.index.since =
                    part.and_then(|it| it.part_start()).map(|it| it.at).or(setup_end);
                self.requests.is_question_open =
                    part.is_some_and(|it| matches!(it.phase, PartPhase::Predicting { .. }));
                self.requests.sync(run, clock);
            }
            None => self.requests.close(),
        }
    }
}

/// The first layout that leaves the stage its width beside these panels. The widths are those of the style sheets.
pub(crate) fn panel_layout(page: &Page, panels: &[SideTab]) -> PanelLayout {
    let window = page.window_size.0;
    let width = |panel: &SideTab| match panel {
        SideTab::KeyList if 1200.0 <= window => 400.0,
        SideTab::KeyList => 340.0,
        _ => 328.0,
    };
    match panels {
        [] => PanelLayout::Columns,
        _ if page.is_narrow() => PanelLayout::Sheet,
        [SideTab::Node] if window < MIN_NODE_COLUMN => PanelLayout::TextTab,
        [panel] if MIN_SCENE <= window - width(panel) => PanelLayout::Columns,
        _ => PanelLayout::TextTab,
    }
}

/// The panels that share the column in a layout. The one that was opened last is in front.
pub(crate) fn tabs(layout: PanelLayout, panels: &[SideTab]) -> Vec<SideTab> {
    match layout {
        PanelLayout::Columns => Vec::new(),
        _ => [&[SideTab::Text], panels].concat(),
    }
}
