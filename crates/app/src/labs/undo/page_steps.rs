//! Undo steps that leave the lab alone: another topic or view, and edits in a topic. They are not saved.

use crate::controls::hashing::snapshot::HashSnapshot;
use crate::tools::builder::layout::ClusterLayout;
use crate::tools::what_if::snapshot::WhatIfSnapshot;
use slotlab_ui_protocol::messages::builder::{CreateStepsMessage, LayoutField};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_what_if::design::Design;

/// The topic and view that are open.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Location {
    pub(crate) topic: Topic,
    pub(crate) view: StageKind,
    pub(crate) is_text: bool,
    pub(crate) has_create_steps: bool,
}

/// The editable settings of the open topic.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Settings {
    Failover {
        shows_application: bool,
    },
    Hash(HashSnapshot),
    Build(ClusterLayout),
    /// The draft of a lesson.
    Design(Design),
    WhatIf(WhatIfSnapshot),
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PageState {
    pub(crate) location: Location,
    pub(crate) settings: Settings,
}

/// A step's place among the lab's steps: how many of those precede it, and how many replay changes.
pub(crate) type Depth = (usize, usize);

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PageStep {
    pub(crate) before: PageState,
    pub(crate) after: PageState,
    pub(crate) depth: Depth,
}

impl PageStep {
    pub(crate) fn is_edit(&self) -> bool {
        self.before.location.topic == self.after.location.topic
            && self.before.settings != self.after.settings
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct PageSteps {
    pub(crate) done: Vec<PageStep>,
    pub(crate) undone: Vec<PageStep>,
}

impl PageSteps {
    /// The step to undo, unless one of the lab is newer.
    pub(crate) fn last(&self, depth: Depth) -> Option<&PageStep> {
        self.done.last().filter(|step| depth <= step.depth)
    }

    /// The step to redo, unless one of the lab comes first.
    pub(crate) fn next(&self, depth: Depth) -> Option<&PageStep> {
        self.undone.last().filter(|step| step.depth <= depth)
    }
}

/// A text field. Consecutive edits of one field are one step.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Field {
    Layout(LayoutField),
    Key(usize),
    KeyList,
    Option(String),
}

/// The state that the recording of undo steps keeps between messages.
#[derive(Debug, Default)]
pub(crate) struct Recorder {
    /// Whether a message is being handled. The messages that it causes belong to its step.
    pub(crate) is_recording: bool,
    /// The field of the last step.
    pub(crate) field: Option<Field>,
    /// The message that last opened the create steps.
    pub(crate) create_steps: Option<CreateStepsMessage>,
}
