//! What the page shows, as data: texts, geometry and buttons.

pub use crate::app::view::{View, notice, of};

#[doc(hidden)]
pub use slotlab_seam::view::{beside, ledger, rich, stroke};

#[doc(hidden)]
pub use crate::app::{
    classroom::view::draft as author, classroom::view::gradebook,
    classroom::view::results as grades, classroom::view::teacher_dialog as desk,
    console::view as console, controls::view::inspector, controls::view::keys,
    controls::view::node_actions as deeds, controls::view::node_menu as menu,
    controls::view::partition_card as partition, controls::view::partition_effects as sides,
    controls::view::toolbar as tool, labs::view::lab_list as shelf,
    labs::view::paste_dialog as paste, labs::view::sidebar as rail,
    lessons::view::attempt_warnings as warnings, lessons::view::drill,
    lessons::view::first_steps as steps, lessons::view::glossary as terms,
    lessons::view::hand_in as exercise, lessons::view::lesson_list as map,
    narration::view::caption, narration::view::chapter_row as chapters,
    narration::view::chapter_symbols as part, narration::view::chapter_text as telling,
    narration::view::initial_caption as beginning, narration::view::last_command as story,
    narration::view::log_sentence as sentence, narration::view::summary_card as story_card,
    playback::view::buttons as transport, playback::view::frame as moment,
    playback::view::magnifier as loupe, playback::view::time_format as clock,
    run::view::blocked_links as cuts, run::view::cluster_status as state,
    run::view::server_state as member, run::view::slot_owners as owners,
    sharing::view::animation as reel, sharing::view::embed_dialog as embed,
    sharing::view::embed_snippets as article, sharing::view::qr,
    sharing::view::share_dialog as share, stage::view::client_sign as client,
    stage::view::geometry as curve, stage::view::label_layout as labels,
    stage::view::layout as place, stage::view::network_rules as wall, stage::view::node as disc,
    stage::view::node_angles as home, stage::view::packet_path as way,
    stage::view::packet_routes as ground, stage::view::replication_links as rails,
    stage::view::ring, stage::view::scene, undo::view as undo, view::help, view::keymap,
    view::page_layout as outline, view::text_width as width, view::top_bar as top,
};

#[doc(hidden)]
pub mod class {
    pub use crate::app::lessons::view::lesson_panel::{
        Button, CheckView, ClassView, Counted, Hint, MomentLink, PartMark, PieceView, TaskView,
        draw, presentation as present,
    };
}

#[doc(hidden)]
pub mod packets {
    pub use crate::app::stage::view::packets::{
        Flight, Ghost, Glyph, PacketSight, Packets, Traffic, captions as talk, draw,
    };
}

#[doc(hidden)]
pub mod stage {
    pub use crate::app::stage::view::drawing::{Stage, draw, slot_selection as hand};
}

#[doc(hidden)]
pub mod timeline {
    pub use crate::app::playback::view::timeline::{
        TimelineView, branches as lanes, draw, marks, writes,
    };
}
