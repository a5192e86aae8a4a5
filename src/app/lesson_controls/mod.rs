//! The state of the playground's controls in a lesson.

pub(crate) mod view;

use crate::app::keys::KeysPanel;
use crate::protocol::internal::bar::ControlTab;

#[derive(Debug, Default)]
pub(crate) struct LessonControls {
    /// The playground's tab and key fields, which return when the lesson is left.
    pub(crate) playground: Option<(ControlTab, KeysPanel)>,
}
