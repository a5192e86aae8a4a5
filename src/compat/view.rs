//! What the page shows, as data: texts, geometry and buttons.

pub use super::help;
pub use super::whole_view::{View, extra, of};
pub use crate::app::view::notice;

#[doc(hidden)]
pub use slotlab_protocol::view::{beside, rich, stroke};

#[doc(hidden)]
pub use crate::app::{
    classroom::view::draft as author, classroom::view::gradebook,
    classroom::view::teacher_dialog as classroom, controls::view::node_actions as actions,
    controls::view::node_menu as menu, controls::view::partition_card as partition,
    controls::view::partition_effects as sides, controls::view::toolbar as tool,
    labs::view::lab_list as lab_store, labs::view::paste_dialog as paste,
    labs::view::sidebar as rail, lessons::view::attempt_warnings as warnings, lessons::view::drill,
    lessons::view::first_steps as steps, lessons::view::glossary as terms,
    lessons::view::hand_in as exercise, lessons::view::lesson_list as map,
    narration::view::caption, narration::view::chapter_row as chapters,
    narration::view::chapter_symbols as part, narration::view::chapter_text as telling,
    narration::view::initial_caption as beginning, narration::view::log_sentence as sentence,
    narration::view::summary_card as story_card, playback::view::buttons as transport,
    playback::view::magnifier as loupe, playback::view::time_format as clock,
    run::view::blocked_links as cuts, run::view::cluster_status as state,
    sharing::view::embed_dialog as embed, sharing::view::embed_snippets as article,
    sharing::view::qr, sharing::view::share_dialog as share, stage::view::client_sign as client,
    stage::view::geometry as curve, stage::view::label_layout as labels,
    stage::view::network_rules as wall, stage::view::node_angles as home,
    stage::view::packet_path as way, stage::view::packet_routes as ground,
    stage::view::replication_links as rails, stage::view::ring, stage::view::scene,
    undo::view as undo, view::keymap, view::page_layout as outline, view::text_width as width,
    view::top_bar as top,
};

#[doc(hidden)]
pub mod keys {
    pub use crate::compat::key_form::draw;
    pub use slotlab_protocol::view::keys::{FormView, KeyRow, KeysListing, ValueView};
}

#[doc(hidden)]
pub mod class {
    pub use crate::app::lessons::view::lesson_panel::{
        Button, CheckView, ClassView, Counted, Hint, MomentLink, PartMark, PieceView, TaskView,
        draw, presentation as present,
    };
}

#[doc(hidden)]
pub mod grades {
    pub use crate::app::classroom::view::results::{
        Bars, COLUMNS, GradeOutcome, GradeRow, trouble,
    };

    use crate::app::classroom::{results::ClassMarks, view::results};
    use crate::{say::Lang, teach::Lesson};

    /// A row for each hand-in.
    pub fn rows(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> Vec<GradeRow> {
        results::rows(lang, &exercise.to_parsed(), marks, &[])
    }
    /// The predictions of the class.
    pub fn bars(exercise: &Lesson, marks: &ClassMarks) -> Vec<Bars> {
        results::bars(&exercise.to_parsed(), marks)
    }
    /// The title, and how many solved it.
    pub fn headline(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::headline(lang, &exercise.to_parsed(), marks)
    }
    /// The table for a terminal.
    pub fn told(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::told(lang, &exercise.to_parsed(), marks, &[])
    }
    /// The table for a spreadsheet.
    pub fn csv(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::csv(lang, &exercise.to_parsed(), marks, &[])
    }
}

#[doc(hidden)]
pub mod moment {
    pub use crate::app::playback::view::frame::Moment;
    pub use crate::compat::whole_view::moment as draw;
}

#[doc(hidden)]
pub mod packets {
    pub use self::PacketSight as Sight;
    pub use crate::app::stage::view::packets::{
        Flight, Ghost, Glyph, PacketSight, Packets, Traffic, captions as talk, draw,
    };
}

#[doc(hidden)]
pub mod stage {
    pub use super::rails::ReplicationRail as Rail;
    pub use super::ring::{Arc, Curved, KeyTick};
    pub use super::scene::Scene;
    pub use crate::app::stage::view::drawing::{Stage, slot_selection as hand};
    pub use crate::compat::stage::draw;
}

#[doc(hidden)]
pub mod timeline {
    pub use self::branches as lanes;
    pub use self::marks::{TrackMark as Mark, Window};
    pub use crate::app::playback::view::timeline::{TimelineView, branches, draw, marks, writes};
}

// The rest adds names from the first release.
#[doc(hidden)]
pub mod console {
    pub use self::{ConsoleLine as Line, InkSpan as Span};
    pub use crate::app::console::view::*;
}

#[doc(hidden)]
pub mod disc {
    pub use self::DiscMark as Mark;
    pub use crate::app::stage::view::node::*;
}

#[doc(hidden)]
pub mod inspector {
    pub use self::{BeliefRow as Row, TabView as Body};
    pub use crate::app::controls::view::inspector::*;
}

#[doc(hidden)]
pub mod branches {
    pub use self::MAX as MOST;
    pub use self::OtherBranch as OtherLane;
    pub use super::timeline::branches::{
        BranchesLabel as Label, MAX, OtherBranch, draw, drawn, label,
    };
    pub use slotlab_protocol::view::branches::THIS_RUN;
}

#[doc(hidden)]
pub mod ledger {
    pub use self::{ClaimArea as Area, ClaimRow as Row, StateFilter as Choice};
    pub use slotlab_protocol::view::ledger::*;
}

#[doc(hidden)]
pub mod member {
    pub use self::{PeerBelief as Line, ProcessState as State};
    pub use crate::app::run::view::server_state::*;
}

#[doc(hidden)]
pub mod owners {
    pub use self::OwnedSlots as Run;
    pub use crate::app::run::view::slot_owners::*;
}

#[doc(hidden)]
pub mod place {
    pub use super::home::angle_of;
    pub use crate::app::stage::view::layout::*;
}

#[doc(hidden)]
pub mod story {
    pub use super::caption::Caption;
    pub use crate::app::narration::view::last_command::*;
}

#[doc(hidden)]
pub use self::{actions as deeds, branches as lanes, classroom as desk, lab_store as shelf};

#[doc(hidden)]
pub mod reel {
    pub use crate::compat::stage::{reel as of, session_reel as of_session};
    pub use slotlab_protocol::view::reel::{Look, Reel, STAGE, Shot};
}
