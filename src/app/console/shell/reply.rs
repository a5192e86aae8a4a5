//! What the shell answers to a line. The run keeps it, so it must not depend on `Run`.

use crate::app::console::shell::command::{Logs, Unknown};
use crate::app::console::shell::pipe_filters::Filter;
use crate::sim::terminal::docker::lifecycle::ErrandPlan;

/// What a shell prints.
#[derive(Clone, PartialEq, Debug)]
pub enum ShellReply {
    /// Nothing of its own: a program prints, through these.
    Program(Vec<Filter>),
    /// This text.
    Text(String),
    /// How far Docker is with something, and what it complains of at once.
    Plan(ErrandPlan),
    /// What containers printed before, or go on printing.
    Logs(Logs, Vec<Filter>),
    /// Nothing is left of what stood there.
    Clear,
    /// What there is.
    Help,
    /// Why it is not understood, and what there is.
    Unknown(Unknown),
    /// There is no Docker: the servers are processes of one machine.
    NoDocker,
}
