//! The text column of the topic "What if".

use crate::messages::Message;
use crate::view::button::Button;
use crate::view::diagram::{Diagram, Table};
use serde::{Deserialize, Serialize};

/// The open analysis. Fields that do not apply to it are empty.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WhatIfView {
    /// Report, Compare, Search and Rehearse.
    pub tools: Vec<Button>,
    /// The question, or its answer once that is complete.
    pub title: String,
    /// An introduction that says what is simulated.
    pub intro: String,
    /// The options above the results.
    pub fields: Vec<Field>,
    /// The button that starts or cancels it.
    pub run: Vec<Button>,
    /// An error, or that it runs, was cancelled or is out of date.
    pub status: String,
    /// Whether the status needs attention.
    pub is_warning: bool,
    /// While it runs: the runs that are done, those that are planned, and the same in words.
    pub progress: Option<(u64, u64, String)>,
    /// The tables of the report.
    pub groups: Vec<CaseGroup>,
    /// The fix that is proposed.
    pub fix: Option<FixCard>,
    /// The fix that was just applied.
    pub applied: Option<FixCard>,
    /// The dot plots of the comparison.
    pub plot: Option<Diagram>,
    /// The comparison as text.
    pub table: Option<Table>,
    /// The steps that the search found, each with its time.
    pub story: Vec<(String, String)>,
    /// Sentences below the results.
    pub notes: Vec<String>,
    /// The buttons for actions on the results.
    pub buttons: Vec<Button>,
    /// The settings that the results rest on, in one line.
    pub settings: String,
    /// The other assumptions.
    pub assumptions: Vec<String>,
    /// The options that change them.
    pub assumption_fields: Vec<Field>,
    /// The heading above a long form. The answer in `title` is then shown below the form.
    pub question: Option<String>,
    /// The sentences that qualify the answer.
    pub details: Vec<String>,
    /// Whether a button leads to the field for hosts, because they are guessed or invalid.
    pub offers_hosts: bool,
    /// The risks of the proposed fix.
    pub fix_warnings: Vec<String>,
    /// The proposed fix as a shell script.
    pub fix_script: String,
    /// The applied fix as a shell script.
    pub applied_script: String,
    /// The risks of that script.
    pub applied_warnings: Vec<String>,
    /// Whether a lesson has chosen the tool and its options, so that most controls begin collapsed.
    pub is_collapsible: bool,
}

/// An option.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Field {
    /// A line of text.
    Text {
        /// Its name in the page's address.
        name: String,
        /// Its label.
        label: String,
        /// What was typed.
        value: String,
        /// What applies while it is empty.
        placeholder: String,
    },
    /// A drop-down list with its label.
    Select(String, Vec<Button>),
    /// Check boxes, and the label of their group.
    Checks(String, Vec<Button>),
    /// Several lines of text.
    TextArea(TextArea),
    /// A sentence about the field before it, with buttons.
    Hint(String, Vec<Button>),
}

/// A field for several lines of code or configuration.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TextArea {
    /// The name with which its text is sent.
    pub name: String,
    /// Its label.
    pub label: String,
    /// Its text.
    pub value: String,
    /// An example, shown while it is empty.
    pub placeholder: String,
    /// Whether it cannot be edited.
    pub is_read_only: bool,
}

/// The cases of one kind of fault.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CaseGroup {
    /// The heading of its first column.
    pub title: String,
    /// Its cases.
    pub rows: Vec<CaseRow>,
    /// How many more there are, if not all are shown.
    pub omitted_note: String,
}

/// A case, or several with the same result. Its results are empty until it has a run.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct CaseRow {
    /// Its index in the report.
    pub index: usize,
    /// Host, zone or node.
    pub scope: String,
    /// The name of that host, zone or node.
    pub target: String,
    /// How many masters and replicas it has.
    pub roles: String,
    /// The verdict.
    pub verdict: String,
    /// The verdict's class in the styles.
    pub class: String,
    /// The cause, or the split of runs that disagree.
    pub reason: String,
    /// The median and range of the downtime.
    pub downtime: String,
    /// The range of the number of lost writes.
    pub lost_writes: String,
    /// The explanation of the outcome; present if the case is selected.
    pub explanation: Option<String>,
    /// The name of its Watch button, and what that does.
    pub watch: Option<(String, Message)>,
    /// The share of the slots that are down; empty if the cluster stays up.
    pub slots_down: String,
    /// Whether it stays down, loses data or exceeds a limit.
    pub fails: bool,
    /// The downtime of the chosen client library; empty without one.
    pub client_downtime: String,
    /// Why that library does not recover, and its duplicated and failed but applied writes.
    pub client_notes: String,
    /// Whether it does not recover.
    pub client_fails: bool,
    /// Whether a run has lost a confirmed write.
    #[serde(default)]
    pub loses_writes: bool,
}

/// A fix, or why there is none.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FixCard {
    /// Its heading.
    pub title: String,
    /// What to do, and what that does.
    pub steps: Vec<(String, String)>,
    /// What was verified, and what remains.
    pub result: Vec<String>,
    /// Apply, Watch and Undo, as far as they apply.
    pub buttons: Vec<Button>,
}
