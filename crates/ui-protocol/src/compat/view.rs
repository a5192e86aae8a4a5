//! The released forms of an [`Update`]. Both lists of parts are frozen: add a part to `with_view_parts`.

use crate::effect::Effect;
use crate::internal::Update;
use crate::wire_format::{WireFormat, impl_wire_format};
use crate::{FrameCadence, Packed, UnloadUpdate, view};
use serde::{Deserialize, Serialize};

/// The engine's response to one request.
#[derive(Debug, Serialize, Deserialize)]
pub struct Up {
    /// The parts of the view that changed.
    pub changes: Changes,
    /// The effects that the browser has to carry out now.
    pub wishes: Vec<Effect>,
    /// The effects to carry out when the page is closed, if they have changed.
    pub parting: Option<UnloadUpdate>,
    /// Messages for the embedding article.
    pub told: Vec<String>,
    /// When the engine wants the next frame.
    pub cadence: FrameCadence,
}

/// An [`Up`] with the parts that [`Changes`] has no field for. Its bytes begin with those of the `Up`.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Response {
    /// The answer.
    pub up: Up,
    /// The extra parts that are new.
    pub extra: ExtraChanges,
}

impl From<Up> for Response {
    fn from(up: Up) -> Response {
        Response { up, extra: ExtraChanges::default() }
    }
}

/// The parts that the page does not draw are missing from the result. `Backstage` adds them.
impl From<Update> for Response {
    fn from(Update { changes: all, effects, parting, replies, cadence, .. }: Update) -> Response {
        macro_rules! take {
            ($type:ident { $($name:ident),* }) => {
                $type { $($name: all.$name,)* ..$type::default() }
            };
        }
        let changes = take! { Changes {
            outline, keymap, transport, top, stage, caption, timeline, inspector, nodes, console,
            shelf, partition, class, drill, offer, hand_in, desk, author, undo, term, hashing,
            key_list, navigation, diagram, builder, what_if, explanation, hints, notice, share,
            embed, pasted, opening, guest, rail, reel, moment, packets, traffic
        } };
        let extra = take! { ExtraChanges {
            application, lesson, course, hand_out, roster, offers, feedback, replay,
            flagged_writes
        } };
        Response { up: Up { changes, wishes: effects, parting, told: replies, cadence }, extra }
    }
}

impl_wire_format!(
    Up,
    Response,
    Option<view::steps::StepsView>,
    Option<view::actions::Advice>,
    Option<view::telling::Narration>,
    Option<view::story_card::StoryCard>,
    view::chapters::Chapters,
    Option<view::menu::Menu>,
    Option<view::map::Map>,
    Vec<view::help::HelpButton>,
    Option<view::playground::PlaygroundView>
);

/// Calls a macro with the list of all view parts, so that the engine and the page are generated from one list: first
/// the parts of a `View`, then those that are computed separately. `view` must be in scope.
#[macro_export]
macro_rules! with_parts {
    ($make:ident) => {
        $make! {
            outline: view::outline::Outline,
            keymap: view::keymap::Keymap,
            transport: view::transport::Transport,
            top: view::top::Top,
            stage: view::stage::Stage,
            caption: view::caption::Caption,
            steps: Option<view::steps::StepsView>,
            advice: Option<view::actions::Advice>,
            telling: Option<view::telling::Narration>,
            card: Option<view::story_card::StoryCard>,
            chapters: view::chapters::Chapters,
            timeline: view::timeline::TimelineView,
            inspector: Option<view::inspector::Inspector>,
            nodes: Vec<view::inspector::ServerChoice>,
            console: view::console::Console,
            menu: Option<view::menu::Menu>,
            shelf: view::lab_store::LabMenu,
            partition: Option<view::partition::PartitionNote>,
            class: Option<view::class::ClassView>,
            map: Option<view::map::Map>,
            drill: Option<view::drill::DrillView>,
            offer: Option<view::exercise::ExerciseOffer>,
            hand_in: Option<view::exercise::HandInView>,
            desk: Option<view::classroom::ClassroomView>,
            author: Option<view::author::AuthorView>,
            undo: view::undo::Undo,
            term: Option<view::terms::TermCard>,
            deeds: Vec<view::help::HelpButton>,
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
            guest: Option<view::share::GuestCard>;
            rail: view::rail::FilesPanelView,
            reel: Option<view::reel::PictureFrames>,
            moment: view::moment::Moment,
            packets: view::packets::Packets,
            traffic: view::packets::Traffic
        }
    };
}

macro_rules! changes {
    ($($name:ident: $part:ty),*; $($own:ident: $paced:ty),*) => {
        /// The parts that are new; in the first answer, all of them.
        #[derive(Debug, Default, Serialize, Deserialize)]
        pub struct Changes {
            $(#[doc = "As in `View`."] pub $name: Packed<$part>,)*
            $(#[doc = "Drawn apart from the `View`."] pub $own: Packed<$paced>,)*
        }

        impl Changes {
            /// Removes the parts that equal those in `sent`, and stores the others there.
            pub fn sift(&mut self, sent: &mut Changes) {
                $(self.$name.omit_if_sent(&mut sent.$name);)*
                $(self.$own.omit_if_sent(&mut sent.$own);)*
            }
        }
    };
}

with_parts!(changes);

/// Like [`with_parts`], for the parts of an [`ExtraView`].
#[doc(hidden)]
#[macro_export]
macro_rules! with_extra_parts {
    ($make:ident) => {
        $make! {
            application: Option<view::application::ApplicationView>,
            playground: Option<view::playground::PlaygroundView>,
            lesson: view::lesson::LessonScreenView,
            course: view::course::CourseView,
            hand_out: view::classroom::HandOutView,
            roster: view::roster::RosterView,
            offers: view::application::ApplicationOffers,
            feedback: view::feedback::FeedbackView,
            replay: Option<view::replay::ReplayView>,
            flagged_writes: view::writes::FlaggedWrites
        }
    };
}

macro_rules! extra_changes {
    ($($name:ident: $part:ty),*) => {
        /// The parts of the page that `View` has no field for.
        #[derive(Clone, PartialEq, Debug, Default)]
        #[non_exhaustive]
        pub struct ExtraView {
            $(#[doc = "See its type."] pub $name: $part,)*
        }

        /// The parts of an [`ExtraView`] that are new.
        #[derive(Debug, Default, Serialize, Deserialize)]
        #[non_exhaustive]
        pub struct ExtraChanges {
            $(#[doc = "As in [`ExtraView`]."] pub $name: Packed<$part>,)*
        }

        impl ExtraChanges {
            /// The parts of `view` that were not `sent` yet, which are then noted there.
            pub fn since(view: &ExtraView, sent: &mut ExtraChanges) -> ExtraChanges {
                let mut changes = ExtraChanges { $($name: Packed::of(&view.$name),)* };
                $(changes.$name.omit_if_sent(&mut sent.$name);)*
                changes
            }
        }
    };
}

with_extra_parts!(extra_changes);
