//! The state of the playground's controls in a lesson.

pub(crate) mod view;

use crate::controls::keys::KeysPanel;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::view::bar::ControlTab;

#[derive(Debug, Default)]
pub(crate) struct LessonControls {
    /// The playground's tab, key fields and speed, which return when the lesson is left.
    pub(crate) playground: Option<(ControlTab, KeysPanel, PlaybackSpeed)>,
}
