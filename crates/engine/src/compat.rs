//! `cli`, `compose` and `manager` of `slotlab-tools`, plus the names they had in the first release.
//!
//! A re-exported module cannot be given more names, so each module with aliases is declared again
//! around a glob import. The aliases are not in `slotlab-tools` itself because `cli::Process` would
//! make `cli` depend on `manager`.

/// `redis-cli` as a program that does no I/O itself.
///
/// See [`slotlab_tools::cli`].
pub mod cli {
    pub use slotlab_tools::cli::*;
    #[doc(hidden)]
    pub use slotlab_tools::cli::{
        CliAnswer as Answer, CliEnv as Env, CliSession as Session, CliStep as Step,
        OutputStream as Stream,
    };
    #[doc(hidden)]
    pub use slotlab_tools::manager::Process;

    /// See [`slotlab_tools::cli::args`].
    pub mod args {
        #[doc(hidden)]
        pub use slotlab_tools::cli::args::ReplyFormat as Format;
        pub use slotlab_tools::cli::args::*;
    }

    /// See [`slotlab_tools::cli::connection`].
    pub mod connection {
        #[doc(hidden)]
        pub use slotlab_tools::cli::connection::CliConnection as Connection;
        pub use slotlab_tools::cli::connection::*;
    }

    /// See [`slotlab_tools::cli::help`].
    pub mod help {
        #[doc(hidden)]
        pub use slotlab_tools::cli::help::HelpRow as Command;
        pub use slotlab_tools::cli::help::*;
    }

    /// See [`slotlab_tools::cli::io`].
    pub mod io {
        pub use slotlab_tools::cli::io::*;
        #[doc(hidden)]
        pub use slotlab_tools::cli::{
            CliAnswer as Answer, CliEnv as Env, CliStep as Step, OutputStream as Stream,
        };
    }

    /// See [`slotlab_tools::cli::issue`].
    pub mod issue {
        pub use slotlab_tools::cli::issue::*;
        #[doc(hidden)]
        pub use slotlab_tools::cli::state::Issue;
        #[doc(hidden)]
        pub use slotlab_tools::cli::state::PendingCommand;
    }

    #[doc(hidden)]
    pub mod process {
        pub use slotlab_tools::manager::Process;
    }

    /// See [`slotlab_tools::cli::session`].
    pub mod session {
        #[doc(hidden)]
        pub use slotlab_tools::cli::CliSession as Session;
        #[doc(hidden)]
        pub use slotlab_tools::cli::help::local_help;
        #[doc(hidden)]
        pub use slotlab_tools::cli::help::own_help;
        pub use slotlab_tools::cli::session::*;
        #[doc(hidden)]
        pub use slotlab_tools::cli::state::{CliPhase as Stage, SessionState as State, Setup};
    }

    /// See [`slotlab_tools::cli::tape`].
    pub mod tape {
        #[doc(hidden)]
        pub use slotlab_tools::cli::tape::TapeMark as Mark;
        pub use slotlab_tools::cli::tape::*;
    }
}

/// Reads `docker-compose.yml`, `.env` and `redis.conf` into a cluster specification.
///
/// Put the project's text into [`Files`](crate::compose::Files) and call
/// [`read`](crate::compose::read), which has an example. It returns diagnostics and the
/// specification for [`World::new`](crate::sim::World::new). [`labs`](crate::compose::labs) has
/// built-in projects. Nothing here reads the file system or runs Docker.
pub mod compose {
    pub use slotlab_tools::compose::*;
    #[doc(hidden)]
    pub use slotlab_tools::compose::{FilePlace as Place, LabFile as Lab};

    #[doc(hidden)]
    pub mod files {
        pub use slotlab_tools::compose::Files;
    }

    /// `lab.json`: optional project settings that make a run reproducible, such as its start time.
    pub mod lab {
        #[doc(hidden)]
        pub use slotlab_tools::compose::LabFile as Lab;
        pub use slotlab_tools::compose::lab::*;
    }

    /// Built-in example projects.
    pub mod labs {
        #[doc(hidden)]
        pub use slotlab_tools::compose::labs::ReadyLab as Project;
        pub use slotlab_tools::compose::labs::*;
    }

    /// Formats output as Docker Compose v2 prints it.
    pub mod print {
        pub use slotlab_tools::compose::print::*;
        #[doc(hidden)]
        pub use slotlab_tools::compose::print::{RowProgress as Progress, UpRow as Row};
    }

    /// Diagnostics about a project's files.
    pub mod diagnostics {
        #[doc(hidden)]
        pub use slotlab_tools::compose::FilePlace as Place;
        pub use slotlab_tools::compose::diagnostics::*;
    }
    pub use self::diagnostics as remark;
}

/// The `redis-cli --cluster` commands.
///
/// See [`slotlab_tools::manager`].
pub mod manager {
    #[doc(hidden)]
    pub use slotlab_tools::manager::ManagerProcess as Run;
    pub use slotlab_tools::manager::*;

    /// See [`slotlab_tools::manager::assign`].
    pub mod assign {
        #[doc(hidden)]
        pub use slotlab_tools::manager::assign::Assignment as Draft;
        pub use slotlab_tools::manager::assign::*;
    }

    /// See [`slotlab_tools::manager::balance`].
    pub mod balance {
        #[doc(hidden)]
        pub use slotlab_tools::manager::balance::SlotShare as Share;
        pub use slotlab_tools::manager::balance::*;
    }

    /// See [`slotlab_tools::manager::check`].
    pub mod check {
        pub use slotlab_tools::manager::check::*;
        #[doc(hidden)]
        pub use slotlab_tools::manager::findings::{CheckFindings as Findings, Fix};
    }

    /// See [`slotlab_tools::manager::cluster`].
    pub mod cluster {
        #[doc(hidden)]
        pub use slotlab_tools::manager::cluster::ManagedCluster as Cluster;
        pub use slotlab_tools::manager::cluster::*;
    }

    #[doc(hidden)]
    pub mod io {
        #[doc(hidden)]
        pub use slotlab_tools::cli::Then;
        pub use slotlab_tools::cli::{
            CliAnswer as Answer, CliEnv as Env, CliStep as Step, LinkId, Output,
            OutputStream as Stream, Request, StepOutcome,
        };
    }

    /// See [`slotlab_tools::manager::move_slot`].
    pub mod move_slot {
        #[doc(hidden)]
        pub use slotlab_tools::manager::cluster::Move;
        #[doc(hidden)]
        pub use slotlab_tools::manager::move_slot::MoveStyle as How;
        pub use slotlab_tools::manager::move_slot::*;
    }

    /// See [`slotlab_tools::manager::print`].
    pub mod print {
        #[doc(hidden)]
        pub use slotlab_tools::manager::print::PrintLevel as Level;
        pub use slotlab_tools::manager::print::*;
    }

    /// See [`slotlab_tools::manager::shell`].
    pub mod shell {
        #[doc(hidden)]
        pub use slotlab_tools::manager::shell::ManagerIo as Shell;
        pub use slotlab_tools::manager::shell::*;
    }
}
