//! The view in parts, of which only those cross the seam that differ from what crossed last.

use super::crossing::{Crossing, crossing};
use crate::view;
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// Hands the list of all parts to a macro, so that both sides of the seam are made from one list: first those of
/// a `View`, then those that are drawn at a pace of their own. `view` must be in scope.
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
            advice: Option<view::deeds::Advice>,
            telling: Option<view::telling::Telling>,
            card: Option<view::story_card::StoryCard>,
            chapters: view::chapters::Chapters,
            timeline: view::timeline::TimelineView,
            inspector: Option<view::inspector::Inspector>,
            nodes: Vec<view::inspector::ServerChoice>,
            console: view::console::Console,
            menu: Option<view::menu::Menu>,
            shelf: view::shelf::ShelfMenu,
            partition: Option<view::partition::PartitionNote>,
            class: Option<view::class::ClassView>,
            map: Option<view::map::Map>,
            drill: Option<view::drill::DrillView>,
            offer: Option<view::exercise::Offer>,
            hand_in: Option<view::exercise::HandInView>,
            desk: Option<view::desk::DeskView>,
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
            rail: view::rail::Rail,
            reel: Option<view::reel::Reel>,
            moment: view::moment::Moment,
            packets: view::packets::Packets,
            traffic: view::packets::Traffic
        }
    };
}

/// A part as bytes, or nothing if it is as it was. Bytes are compared: no part is copied or needs code for that.
#[derive(Debug, Serialize, Deserialize)]
#[serde(bound = "")]
pub struct Packed<T>(Option<Bytes>, PhantomData<T>);

impl<T> Default for Packed<T> {
    fn default() -> Packed<T> {
        Packed(None, PhantomData)
    }
}

impl<T: Crossing> Packed<T> {
    /// A part that may be new.
    pub fn of(part: &T) -> Packed<T> {
        Packed(Some(part.to_bytes().into()), PhantomData)
    }
    /// Whether the page does not have it yet.
    pub fn is_new(&self) -> bool {
        self.0.is_some()
    }
    /// The part, if it is new.
    pub fn open(&self) -> Option<T> {
        self.0.as_deref().map(T::from_bytes)
    }
}

fn sift(now: &mut Option<Bytes>, sent: &mut Option<Bytes>) {
    now.take_if(|now| Some(now) == sent.as_mut());
    if now.is_some() {
        sent.clone_from(now);
    }
}

macro_rules! changes {
    ($($name:ident: $part:ty),*; $($own:ident: $paced:ty),*) => {
        /// The parts that are new; in the first answer, all of them.
        #[derive(Debug, Default, Serialize, Deserialize)]
        pub struct Changes {
            $(#[doc = "As in `View`."] pub $name: Packed<$part>,)*
            $(#[doc = "Drawn apart from the `View`."] pub $own: Packed<$paced>,)*
        }

        crossing!($($part,)* $($paced),*);

        impl Changes {
            /// Leaves out what was `sent` already, and notes the rest there.
            pub fn sift(&mut self, sent: &mut Changes) {
                $(sift(&mut self.$name.0, &mut sent.$name.0);)*
                $(sift(&mut self.$own.0, &mut sent.$own.0);)*
            }
        }
    };
}

with_parts!(changes);

/// Like [`with_parts`], for the list that can grow: every type made from it is `non_exhaustive`.
/// A part needs a `Default`, which is what the page shows without it.
#[doc(hidden)]
#[macro_export]
macro_rules! with_extra_parts {
    ($make:ident) => {
        $make! {
            application: Option<view::application::ApplicationView>,
            playground: Option<view::playground::PlaygroundView>,
            lesson: view::lesson::LessonScreenView,
            course: view::course::CourseView,
            hand_out: view::desk::HandOutView,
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

        crossing!($($part),*);

        impl ExtraChanges {
            /// The parts of `view` that were not `sent` yet, which are then noted there.
            pub fn since(view: &ExtraView, sent: &mut ExtraChanges) -> ExtraChanges {
                let mut changes = ExtraChanges { $($name: Packed::of(&view.$name),)* };
                $(sift(&mut changes.$name.0, &mut sent.$name.0);)*
                changes
            }
        }
    };
}

with_extra_parts!(extra_changes);
