//! The state of the playground's controls in a lesson.

pub(crate) mod view;

use crate::app::controls::keys::KeysPanel;
use crate::protocol::msg::speed::PlaybackSpeed;
use crate::protocol::view::bar::ControlTab;

#[derive(Debug, Default)]
pub(crate) struct LessonControls {
    /// The playground's tab, key fields and speed, which return when the lesson is left.
    pub(crate) playground: Option<(ControlTab, KeysPanel, PlaybackSpeed)>,
}
