//! Computes the screen's options from the address, the embed's attributes and the lesson's step.
//!
//! The one `ScreenOptions` says which tabs, controls and links the screen has. A figure is one of its values.

use crate::Session;
use crate::formats::part_view::{Control, PartView, sections_of};
use crate::lessons::PartPhase;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::{Dialog, StageKind, Topic};
use slotlab_ui_protocol::view::bar::{ControlTab, PanelPlacement, Section, Tabs};
use slotlab_ui_protocol::view::screen::ScreenOptions;

/// In a lower window, nothing is below the column. `www/css/layout.css` has the same number of pixels.
pub(super) const MIN_HEIGHT_FOR_ROWS: f64 = 600.0;

pub(super) fn options(session: &Session) -> ScreenOptions {
    if session.embed.figure.is_some() {
        return ScreenOptions::figure();
    }
    let mut options = ScreenOptions::new(session.embed.article.as_ref());
    options.has_exits = !session.warnings.is_hosted;
    options.has_start_over = session.can_start_over();
    // A narrow frame has the menu under More, which is in the header.
    let has_room = options.has_header || !session.page.is_narrow();
    let is_playground = options.has_tools && options.has_text && session.lessons.active.is_none();
    options.has_views |= session.navigation.was_requested || has_room && is_playground;
    options.is_self_study = session.lessons.active.is_some()
        && session.lessons.presented().is_none()
        && session.lesson_visit().is_some_and(|it| it.is_self_study());
    if session.lessons.active.is_some() {
        (options.follows_run, options.has_text) = (false, true);
        (options.tabs, options.whole_tabs) = (Tabs::default(), Tabs::default());
        if let Some(part) = session.lessons.part_view() {
            limit_to_step(&mut options, session, part);
        }
    } else if let Some(tabs) = session.navigation.allowed_tabs {
        options.tabs = tabs.iter().filter(|tab| options.tabs.has(*tab)).collect();
        options.whole_tabs = options.tabs;
        let without_tab = [Section::Links, Section::KeepWriting];
        options.sections = tabs.iter().flat_map(sections_of).chain(without_tab).collect();
    } else if options.tabs.is_empty() {
        // The node menu keeps all its actions, but there is no panel to list the keys of a clicked dot.
        let in_menu = [ControlTab::Nodes, ControlTab::Failures].into_iter().flat_map(sections_of);
        options.sections = in_menu.chain([Section::Links]).collect();
    }
    options
}

#[inline(never)]
fn limit_to_step(options: &mut ScreenOptions, session: &Session, part: &PartView) {
    // An embed without tools has only the tabs that the step names itself.
    let tabs = if options.has_tools { part.shown_tabs() } else { part.tabs.clone() };
    options.tabs = tabs.into_iter().collect();
    options.whole_tabs = part.tabs.iter().copied().collect();
    options.sections = part.shown_sections().collect();
    // "Why?" can lead from a step to a topic, which has its own controls.
    if !matches!(session.navigation.topic, Topic::Failover | Topic::WhatIf) {
        return;
    }
    let lesson_state = &session.lessons;
    options.has_status = part.picture.is_none()
        && !crate::learning::flow::design::shows_board(session)
        && !lesson_state.hides_replicas()
        && !lesson_state.awaits_answer()
        && !lesson_state.has_graded_questions();
    options.has_undo = lesson_state
        .active
        .iter()
        .any(|at| matches!(at.phase, PartPhase::Working | PartPhase::Solved));
    options.has_timeline &= part.offers(Control::Timeline);
    options.has_prompt &= part.offers(Control::Prompt);
    options.has_views &= part.offers(Control::Views);
    options.has_files = part.offers(Control::Files);
    options.has_log = part.offers_all();
    options.has_node_menu = part.offers(Control::Nodes);
    options.has_slot_handles = part.offers(Control::Slots);
    if lesson_state.is_in_incident() {
        options.hides_cause = lesson_state.hides_cause();
        (options.has_status, options.has_undo) = (!options.hides_cause, false);
        options.has_clock &= !options.hides_cause;
        options.has_prompt = options.hides_cause;
    }
}

/// Whether a message would take a student out of the homework, to where the hosting page stores nothing.
pub(super) fn leaves_hosted_work(session: &Session, msg: &Message) -> bool {
    session.warnings.is_hosted
        && matches!(
            msg,
            Message::LessonScreen(LessonScreenMessage::OpenInPlayground)
                | Message::Share(ShareMessage::OpenInWindow | ShareMessage::Open(_))
                | Message::Project(ProjectMessage::Paste(_) | ProjectMessage::Uploads(_))
                | Message::Author(_)
                | Message::Page(PageMessage::Dialog(Some(
                    Dialog::Lessons
                        | Dialog::Classroom
                        | Dialog::Share
                        | Dialog::Embed
                        | Dialog::Author
                        | Dialog::Paste
                        | Dialog::Drill
                )))
                | Message::Lessons(
                    LessonsMessage::Leave | LessonsMessage::Assignment(AssignmentMessage::Leave)
                )
        )
}

/// Reads the option `tabs`, in the order in which it names them.
pub(super) fn parse_tabs(list: &str, lang: Lang) -> Result<Vec<ControlTab>, String> {
    let tab = |name: &str| {
        let shown: String = name.chars().take(40).collect();
        ControlTab::named(name)
            .ok_or_else(|| text(lang, "address-unknown-tab", &[("name", shown.into())]))
    };
    list.split(',').flat_map(str::split_whitespace).map(tab).collect()
}

/// Where the side panel goes. An embed gives all its space to the diagram if its author wants no text, or if it is too
/// small for both.
pub(crate) fn panel_placement(session: &Session) -> PanelPlacement {
    /// The least height, in pixels, at which a panel fits below the picture.
    const MIN_STACKED_HEIGHT: f64 = 440.0;
    let (screen, page) = (session.screen(), &session.page);
    let is_small = screen.is_framed && page.is_narrow() && page.window_size.1 < MIN_STACKED_HEIGHT;
    let needs_column = !screen.follows_run
        || !session.side_panels().is_empty()
        || screen.has_text && !(is_small && screen.has_bar() && session.shows_cluster());
    if needs_column {
        PanelPlacement::Column
    } else if screen.has_bar() && session.navigation.is_panel_requested
        || session.controls.partition_draft.is_some()
    {
        PanelPlacement::Overlay
    } else {
        PanelPlacement::Collapsed
    }
}

/// Whether a narrow window has no room for the tab's controls beside the card, so that a press on the tab opens them
/// over it. The Requests view needs more room than the ring. A step's controls never give way.
pub(crate) fn are_controls_collapsed(session: &Session) -> bool {
    /// The least height, in pixels, for the Requests view with the card and the controls below it.
    const MIN_HEIGHT_FOR_REQUESTS: f64 = 760.0;
    let is_requests = session.stage_kind() == StageKind::Requests;
    let needed = if is_requests { MIN_HEIGHT_FOR_REQUESTS } else { MIN_HEIGHT_FOR_ROWS };
    let screen = session.screen();
    session.page.is_narrow()
        && session.page.window_size.1 < needed
        && screen.follows_run
        && !screen.is_framed
        && session.controls.partition_draft.is_none()
}

impl Session {
    /// Whether the window is too low for the row of the pinned key, so that the key's label on the ring opens it. A step
    /// that offers to write or read the key keeps the row.
    pub(crate) fn is_pin_row_collapsed(&self) -> bool {
        /// The least height, in pixels, for the ring with the row below it, while the column is beside them.
        const MIN_HEIGHT_BESIDE: f64 = 440.0;
        let needed = if self.page.is_narrow() { MIN_HEIGHT_FOR_ROWS } else { MIN_HEIGHT_BESIDE };
        let screen = self.screen();
        self.page.window_size.1 < needed
            && self.stage_kind() == StageKind::Ring
            && self.lessons.part_view().is_none_or(|part| part.picture.is_none())
            && !self.navigation.is_text
            && !screen.is_framed
            && (screen.follows_run || !self.can_send_to_pin())
    }

    /// Whether the column is about the cluster, and not about a topic or the client settings.
    pub(crate) fn shows_cluster(&self) -> bool {
        self.navigation.topic == Topic::Failover && !self.shows_application()
    }

    /// Whether this tab's panel is in the column.
    pub(crate) fn shows_tab(&self, tab: ControlTab) -> bool {
        self.screen().tabs.has(tab) && self.navigation.tab == tab && self.shows_cluster()
    }
}
