//! The screen of an incident while its cause is hidden, and the Learn page's section about incidents.

use super::button::Button;
use serde::{Deserialize, Serialize};

/// What takes the place of the picture during an incident.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct IncidentView {
    /// The application's error rate, such as `33% fail`.
    pub error_rate: String,
    /// Whether that rate is above zero.
    pub is_failing: bool,
    /// Whether each of the application's latest writes failed, the oldest first.
    pub failures: Vec<bool>,
    /// The time of day, as in the servers' logs.
    pub clock: String,
    /// Lets time pass.
    pub wait: Button,
    /// Copies the link to this incident, if it has one.
    pub link: Option<Button>,
    /// The tabs of a window that has no room for both the task and the console.
    pub tabs: [Button; 2],
    /// The label of the menu of nodes.
    pub node_label: String,
    /// The address of each node, with the usual commands for it.
    pub commands: Vec<(String, Vec<Button>)>,
}

/// The Learn page's section about incidents.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct OnCallView {
    /// The heading.
    pub title: String,
    /// What an incident is, or how many causes are solved.
    pub text: String,
    /// The main one first.
    pub buttons: Vec<Button>,
    /// Whether it stands above the chapters, because the course is over or an incident was taken.
    pub comes_first: bool,
}

/// The table of the causes that the learner has solved.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct RunbookView {
    /// The headings of the columns.
    pub columns: Vec<String>,
    /// The cells of each solved cause, beginning with its name.
    pub rows: Vec<Vec<crate::view::rich::Rich>>,
}
