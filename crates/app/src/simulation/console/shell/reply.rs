//! The shell's reply to a console line. The run stores it, so it must not depend on `Run`.

use crate::simulation::console::shell::command::Unknown;
use crate::simulation::console::shell::pipe_filters::Filter;
use slotlab_engine::sim::terminal::docker::command::Logs;
use slotlab_engine::sim::terminal::docker::lifecycle::LifecyclePlan;

/// The output of a shell line.
#[derive(Clone, PartialEq, Debug)]
pub enum ShellReply {
    /// The shell prints nothing itself. A program's output is passed through these filters.
    Program(Vec<Filter>),
    /// A fixed text.
    Text(String),
    /// The progress of a Docker command, and the errors that it reports at once.
    Plan(LifecyclePlan),
    /// The logs of containers, which may be followed, and the filters that they are piped through.
    Logs(Logs, Vec<Filter>),
    /// The screen is cleared.
    Clear,
    /// The list of available commands.
    Help,
    /// The reason why the line is not understood, with a hint at the available commands.
    Unknown(Unknown),
    /// There is no Docker: the servers are processes of one machine.
    NoDocker,
}
