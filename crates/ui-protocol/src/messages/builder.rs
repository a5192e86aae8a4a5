//! The messages of the topic "Build a cluster", and those that change the hosts of a lab.

use serde::{Deserialize, Serialize};

/// A numeric field of the builder.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LayoutField {
    /// Masters.
    Masters,
    /// Replicas per master.
    Replicas,
    /// Hosts.
    Hosts,
    /// Zones.
    Zones,
    /// `cluster-node-timeout`, in milliseconds.
    Timeout,
}

/// An action in the builder.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum BuildMessage {
    /// A field has this text.
    Set(LayoutField, String),
    /// Selects a node of the preview or of the create steps, by its index.
    Select(usize),
    /// Puts moved nodes back.
    ResetMoves,
    /// Starts the layout as a new lab.
    Create,
    /// Downloads the layout as a compose project.
    Download,
    /// An action in the steps of cluster creation.
    Steps(CreateStepsMessage),
}

/// An action in the walkthrough of `redis-cli --cluster create`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum CreateStepsMessage {
    /// Opens the steps for the builder's layout.
    OpenForLayout,
    /// Opens the steps for the open lab, at this output line if it has it.
    OpenForLab(String),
    /// Opens the steps for this output of a real create; an empty text shows the field.
    Paste(String),
    /// Back to the builder, or to the lab whose cluster the steps explain.
    Close,
    /// Goes to a step, from 0.
    GoToStep(usize),
    /// Goes to the step of an output line, by its index.
    GoToLine(usize),
    /// Shows the next anti-affinity swap, and after the last one the result.
    Swap,
    /// Runs create one second later, which seeds other swaps.
    Rerun,
    /// Opens the steps for the same number of nodes on three hosts.
    OnThreeHosts,
    /// Shows all output lines, or those of the step.
    AllLines(bool),
    /// Starts or stops playing the steps automatically.
    Play(bool),
}

/// An action on a host. Hosts and nodes are identified by their index.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum HostMessage {
    /// Moves a node of the preview, or regroups a node of the open lab. One past the last host is a new one.
    Move(usize, usize),
    /// Puts a host into the zone with this name.
    Zone(usize, String),
    /// Starts all containers of a host, or cuts its power.
    Power(usize, bool),
}
