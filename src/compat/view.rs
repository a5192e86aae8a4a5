//! Re-exports the page's view data (texts, geometry and buttons) under its released paths.

pub use super::help;
pub use super::whole_view::{View, extra, of};
pub use crate::app::view::notice;

#[doc(hidden)]
pub use slotlab_protocol::view::{popup_position as beside, rich, stroke};

#[doc(hidden)]
pub use crate::app::{
    classroom::view::{draft as author, gradebook, teacher_dialog as classroom},
    controls::view::{partition_card as partition, partition_effects as sides},
    labs::sharing::view::{qr, share_dialog as share},
    labs::undo::view as undo,
    labs::view::{lab_list as lab_store, paste_dialog as paste, sidebar as rail},
    lessons::view::{
        attempt_warnings as warnings, drill, first_steps as steps, glossary as terms,
        hand_in as exercise,
    },
    picture::stage::view::{
        client_sign as client, geometry as curve, label_layout as labels, network_rules as wall,
        node_angles as home, packet_path as way, packet_routes as ground,
        replication_links as rails, ring, scene,
    },
    simulation::narration::chapter_symbols as part,
    simulation::narration::view::{
        caption, initial_caption as beginning, log_sentence as sentence,
    },
    simulation::playback::view::{buttons as transport, magnifier as loupe, time_format as clock},
    simulation::run::view::{blocked_links as cuts, cluster_status as state},
    text_width as width,
    view::{
        embed_dialog as embed, embed_snippets as article, keymap, page_layout as outline,
        summary_card as story_card, top_bar as top,
    },
};

#[doc(hidden)]
pub mod keys {
    pub use crate::compat::key_form::draw;
    pub use slotlab_protocol::view::keys::{FormView, KeyRow, KeysListing, ValueView};
}

#[doc(hidden)]
pub use super::{
    chapter_row as chapters, inspector, lesson_list as map, narration as telling,
    node_actions as actions,
};

#[doc(hidden)]
pub mod menu {
    pub use crate::compat::node_menu::draw;
    pub use slotlab_protocol::view::menu::Menu;
}

#[doc(hidden)]
pub mod tool {
    #[doc(hidden)]
    pub use slotlab_protocol::view::tool::ToolSign;
    pub use slotlab_protocol::view::tool::{Tool, ToolIcon};
}

#[doc(hidden)]
pub mod class {
    #[doc(hidden)]
    pub use crate::app::lessons::view::lesson_panel::Counted;
    pub use crate::app::lessons::view::lesson_panel::{
        Button, CheckView, ClassView, CountedChoice, Hint, MomentLink, PartMark, PieceView,
        TaskView, draw, presentation as present,
    };
}

#[doc(hidden)]
pub mod grades {
    #[doc(hidden)]
    pub use crate::app::classroom::view::results::Bars;
    #[doc(hidden)]
    pub use crate::app::classroom::view::results::trouble;
    pub use crate::app::classroom::view::results::{
        COLUMNS, GradeOutcome, GradeRow, PredictionBars, hand_in_error_text,
    };

    use crate::app::classroom::{results::ClassMarks, view::results};
    use crate::{i18n::Lang, teach::Lesson};

    /// A row for each hand-in.
    pub fn rows(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> Vec<GradeRow> {
        results::rows(lang, &exercise.to_parsed(), marks, &[])
    }
    /// The predictions of the class.
    pub fn bars(exercise: &Lesson, marks: &ClassMarks) -> Vec<PredictionBars> {
        results::bars(&exercise.to_parsed(), marks)
    }
    /// The exercise's title, and the number of students who solved it.
    pub fn headline(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::headline(lang, &exercise.to_parsed(), marks)
    }
    /// The table for a terminal.
    pub fn told(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::results_text(lang, &exercise.to_parsed(), marks, &[])
    }
    /// The table for a spreadsheet.
    pub fn csv(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
        results::csv(lang, &exercise.to_parsed(), marks, &[])
    }
}

#[doc(hidden)]
pub mod moment {
    pub use crate::app::view::frame::Moment;
    pub use crate::compat::whole_view::moment as draw;
}

#[doc(hidden)]
pub mod packets {
    pub use self::VisiblePacket as Sight;
    #[doc(hidden)]
    pub use crate::app::picture::stage::view::packets::PacketSight;
    pub use crate::app::picture::stage::view::packets::{
        Flight, Ghost, Glyph, Packets, Traffic, VisiblePacket, captions as talk, draw,
    };
}

#[doc(hidden)]
pub mod stage {
    pub use super::rails::ReplicationRail as Rail;
    #[doc(hidden)]
    pub use super::ring::Curved;
    pub use super::ring::{Arc, CurvedText, KeyTick};
    pub use super::scene::Scene;
    pub use crate::app::picture::stage::view::drawing::{Stage, slot_selection as hand};
    pub use crate::compat::stage::draw;
}

#[doc(hidden)]
pub mod timeline {
    pub use self::branches as lanes;
    #[doc(hidden)]
    pub use self::marks::Window;
    pub use self::marks::{DisruptionSpan, TrackMark as Mark};
    pub use crate::app::simulation::playback::view::timeline::{
        TimelineView, branches, draw, marks, writes,
    };
}

// The rest adds names from the first release.
#[doc(hidden)]
pub mod console {
    pub use self::{ConsoleLine as Line, StyledSpan as Span};
    pub use crate::app::simulation::console::view::*;
}

#[doc(hidden)]
pub mod disc {
    pub use self::DiscMark as Mark;
    pub use crate::app::picture::stage::view::node::*;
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
    pub use crate::app::simulation::run::view::server_state::*;
}

#[doc(hidden)]
pub mod owners {
    pub use self::OwnedSlots as Run;
    pub use crate::app::simulation::run::view::slot_owners::*;
}

#[doc(hidden)]
pub mod place {
    pub use super::home::angle_of;
    pub use crate::app::picture::stage::view::layout::*;
}

#[doc(hidden)]
pub mod story {
    pub use super::caption::Caption;
    pub use crate::app::picture::stage::view::last_command::*;
}

#[doc(hidden)]
pub use self::{actions as deeds, branches as lanes, classroom as desk, lab_store as shelf};

#[doc(hidden)]
pub mod reel {
    pub use crate::compat::stage::{reel as of, session_reel as of_session};
    #[doc(hidden)]
    pub use slotlab_protocol::view::reel::Look;
    #[doc(hidden)]
    pub use slotlab_protocol::view::reel::Reel;
    #[doc(hidden)]
    pub use slotlab_protocol::view::reel::Shot;
    pub use slotlab_protocol::view::reel::{PictureFrame, PictureFrames, PictureOptions, STAGE};
}
