//! What the backend sends to the page: the parts of the view that changed, and effects.

use crate::effect::Effect;
use crate::wire_format::impl_wire_format;
use crate::{FrameCadence, Packed, UnloadUpdate, view};
use serde::{Deserialize, Serialize};

/// The answer to one request.
#[derive(Debug, Serialize, Deserialize)]
pub struct Update {
    /// The parts that changed. The first update has all of them.
    pub changes: ViewChanges,
    /// The effects that the browser has to carry out now.
    pub effects: Vec<Effect>,
    /// The effects to carry out when the page closes, if they have changed.
    pub on_unload: Option<UnloadUpdate>,
    /// What a reload of an embed's frame must restore, sent along with a whole `parting`.
    pub embed_work: Option<EmbedWork>,
    /// Messages for the embedding article.
    pub replies: Vec<String>,
    /// When the backend needs the next frame.
    pub cadence: FrameCadence,
    /// Whether a link was opened that may need a newer release.
    pub needs_update: bool,
    /// Whether enough work is saved to request persistent storage.
    pub needs_persistence: bool,
    /// Whether leaving the page would lose work.
    pub has_unsaved_work: bool,
}

/// What the reader has done in an embed, and whether its frame can be reloaded without losing that.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum EmbedWork {
    /// The frame's address still describes what it shows.
    #[default]
    Nothing,
    /// The reader has changed the lab.
    Lab {
        /// The lab in its saved form.
        text: String,
        /// Whether the page's script prepares the lab on every visit, so that only a reload of the frame restores it.
        is_scripted: bool,
    },
    /// These options, added to the query, repeat what the reader has pressed in a figure.
    Options(String),
    /// A reload would not return to it: it is a student's attempt, or has too many actions.
    Unlinkable,
}

impl EmbedWork {
    /// The key in `BrowserState::session_storage` of the lab from before a reload of the page around the frame.
    pub const SAVED_KEY: &str = "frame-saved";
    /// The key of the lab from before the frame alone was reloaded, or its engine was restarted.
    pub const RESUMED_KEY: &str = "frame-resumed";
}

/// Calls a macro with every part of the view, so that backend and page are built from one list. The parts after the
/// semicolon are computed separately, such as on every frame. `view` must be in scope.
#[macro_export]
macro_rules! with_view_parts {
    ($make:ident) => {
        $make! {
            outline: view::outline::Outline,
            keymap: view::keymap::Keymap,
            transport: view::transport::Transport,
            top_bar: view::top_bar::TopBar,
            stage: view::stage::Stage,
            caption: view::caption::Caption,
            timeline: view::timeline::TimelineView,
            inspector: Option<view::inspector::Inspector>,
            nodes: Vec<view::inspector::ServerChoice>,
            console: view::console::Console,
            labs: view::lab_store::LabMenu,
            partition: Option<view::partition::PartitionNote>,
            lesson_part: Option<view::lesson_part::LessonPartView>,
            drill: Option<view::drill::DrillView>,
            offer: Option<view::exercise::ExerciseOffer>,
            hand_in: Option<view::exercise::HandInView>,
            classroom: Option<view::classroom::ClassroomView>,
            author: Option<view::author::AuthorView>,
            undo: view::undo::Undo,
            term: Option<view::terms::TermCard>,
            hashing: Option<view::hashing::HashView>,
            key_list: Option<view::hashing::KeyListView>,
            navigation: view::navigation::NavigationView,
            diagram: Option<view::diagram::Diagram>,
            builder: Option<view::builder::BuildView>,
            what_if: Option<view::what_if::WhatIfView>,
            explanation: Option<view::explanation::Explanation>,
            hints: view::hints::Hints,
            notice: Option<String>,
            share: Option<view::share::Share>,
            embed: Option<view::embed::EmbedView>,
            pasted: Option<view::paste::Paste>,
            opening: Option<view::share::OpeningView>,
            shared_run: Option<view::share::SharedRunCard>,
            application: Option<view::application::ApplicationView>,
            lesson: view::lesson::LessonScreenView,
            course: view::course::CourseView,
            hand_out: view::classroom::HandOutView,
            roster: view::roster::RosterView,
            offers: view::application::ApplicationOffers,
            feedback: view::feedback::FeedbackView,
            replay: Option<view::replay::ReplayView>,
            keys_panel: Option<view::keys_panel::KeysPanelView>,
            pins: Option<view::pins::PinsView>,
            nodes_panel: Option<view::nodes_panel::NodesPanelView>,
            main_card: Option<view::card::Card>,
            failures_panel: Option<view::failures_panel::FailuresPanelView>,
            diagnosis: Option<view::diagnosis::DiagnosisView>,
            lesson_controls: Option<view::lesson_controls::LessonControlsView>,
            lesson_input: Option<view::lesson_input::LessonInputView>,
            incident: Option<view::incident::IncidentView>,
            learn: Option<view::learn::LearnView>,
            challenges: Option<view::challenges::ChallengesView>,
            design: Option<view::design::DesignView>,
            grade_changes: Option<view::teacher::GradeChangesView>,
            scorm: view::scorm_package::ScormView,
            presentation: Option<view::presentation::PresentationView>,
            classes: Option<view::classes::ClassesView>,
            screen: view::screen::ScreenOptions,
            bar: view::bar::BarView,
            data: view::data::DataView,
            action_marks: Vec<view::action_marks::ActionMark>,
            figure: Option<view::figure::FigureView>,
            partition_commands: Vec<String>,
            node_drag: view::nodes_panel::NodeDragView,
            node_menu: Option<view::node_menu::NodeMenu>,
            flagged_writes: view::writes::FlaggedWrites;
            files_panel: view::files_panel::FilesPanelView,
            animation: Option<view::animation::PictureFrames>,
            moment: view::moment::Moment,
            packets: view::packets::Packets,
            traffic: view::packets::Traffic
        }
    };
}

macro_rules! view_changes {
    ($($($name:ident: $part:ty),*);*) => {
        /// Each part of the view, if it changed.
        #[derive(Debug, Default, Serialize, Deserialize)]
        pub struct ViewChanges {
            $($(
                /// This part of the view in serialized form; empty if it has not changed.
                pub $name: Packed<$part>,
            )*)*
        }

        impl_wire_format!(Update $($(, $part)*)*);

        impl ViewChanges {
            /// Removes the parts that equal those in `sent`, and stores the others there.
            pub fn omit_sent(&mut self, sent: &mut ViewChanges) {
                $($(self.$name.omit_if_sent(&mut sent.$name);)*)*
            }
        }
    };
}

with_view_parts!(view_changes);
