//! An application that writes through a client library. It is stored as a job, so [`Action`] needs no variant for it.

use super::config::ClientConfig;
use super::option::OptionKind;
use super::presets::Library;
use crate::key_set::MAX_KEY_BYTES;
use crate::model::action::{Action, Place};
use crate::model::spec::ContainerIx;
use crate::model::workload::Application;
use crate::primitives::{Millis, Seed, from_json};
use serde::{Deserialize, Serialize};

/// The job's first word. Its second is the [`ApplicationSpec`] as JSON.
const PROGRAM: &str = "slotlab-application";
const MAX_INTERVAL: Millis = Millis::from_s(3600);
pub(crate) const MAX_SEEDS: usize = 1000;

/// What an application writes. The value of a write is its sequence number, from 1.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum WorkloadKind {
    /// `RPUSH` to several lists in turn.
    Lists {
        /// The number of lists.
        keys: u32,
        /// The seed that picks the first list.
        seed: Seed,
    },
    /// `RPUSH` to this key.
    Push(String),
    /// `SET` of this key.
    Set(String),
    /// `INCR` of this key.
    Incr(String),
}

impl WorkloadKind {
    /// The key, if there is only one.
    pub fn key(&self) -> Option<&str> {
        match self {
            WorkloadKind::Lists { .. } => None,
            WorkloadKind::Push(key) | WorkloadKind::Set(key) | WorkloadKind::Incr(key) => Some(key),
        }
    }
}

/// An application that makes one call at a time, and never repeats a failed call itself.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ApplicationSpec {
    /// The client library and its options.
    pub config: ClientConfig,
    /// The servers whose addresses it is given. A client without cluster support uses the first.
    pub seeds: Vec<ContainerIx>,
    /// What it writes.
    pub workload: WorkloadKind,
    /// The number of calls after which it stays idle; `None` to keep writing.
    pub count: Option<u32>,
    /// The pause after each call, from 1 ms to one hour.
    pub interval: Millis,
    /// A write counts as acknowledged once `WAIT` has confirmed this many replicas.
    pub wait: u32,
    /// The arguments of `AUTH`; empty if there is no password.
    pub credentials: Vec<String>,
}

impl ApplicationSpec {
    /// An application that keeps writing to 12 lists, with a pause of 250 ms.
    pub fn new(config: ClientConfig, seeds: Vec<ContainerIx>) -> ApplicationSpec {
        ApplicationSpec { config, ..ApplicationSpec::built_in(&Application::default(), seeds) }
    }

    pub(crate) fn built_in(application: &Application, seeds: Vec<ContainerIx>) -> ApplicationSpec {
        ApplicationSpec {
            config: ClientConfig::default_with_timeout(application.patience),
            seeds,
            workload: WorkloadKind::Lists { keys: application.keys, seed: application.seed },
            count: None,
            interval: application.every,
            wait: 0,
            credentials: Vec::new(),
        }
    }

    /// The action that starts it. For Slotlab's own client with its usual workload, this is
    /// [`Action::StartApplication`] with the first seed.
    pub fn start(&self, at: Place) -> Action {
        match (self.as_built_in(), self.seeds.first()) {
            (Some(application), Some(&door)) => Action::StartApplication { at, door, application },
            _ => self.job(at),
        }
    }

    /// The application that an action starts, if it starts a valid one.
    pub fn of(action: &Action) -> Option<ApplicationSpec> {
        match action {
            Action::StartApplication { door, application, .. } => {
                Some(ApplicationSpec::built_in(application, vec![*door]))
            }
            _ => ApplicationSpec::of_job(action)?.ok(),
        }
    }

    /// For a job that starts an application: that application, or what is wrong with it.
    #[doc(hidden)]
    pub fn of_job(action: &Action) -> Option<Result<ApplicationSpec, String>> {
        match action {
            Action::RunJob { argv, .. } if argv.len() == 2 && argv[0] == PROGRAM => {
                Some(ApplicationSpec::parse(&argv[1]))
            }
            _ => None,
        }
    }

    fn as_built_in(&self) -> Option<Application> {
        let WorkloadKind::Lists { keys, seed } = self.workload else { return None };
        let timeout = self.config.value_of(OptionKind::SocketTimeout)?.duration()?;
        let is_plain = self.count.is_none() && self.wait == 0 && self.credentials.is_empty();
        (is_plain && self.config.preset().library == Library::Slotlab).then_some(Application {
            every: self.interval,
            keys,
            patience: timeout,
            seed,
        })
    }

    #[inline(never)]
    fn job(&self, at: Place) -> Action {
        let argv = vec![PROGRAM.to_owned(), serde_json::to_string(self).unwrap_or_default()];
        Action::RunJob { at, argv, stdin: None }
    }

    #[inline(never)] // Keeps the parser out of the page's first download.
    fn parse(json: &str) -> Result<ApplicationSpec, String> {
        let spec: ApplicationSpec = from_json(json).map_err(|error| error.to_string())?;
        if !(Millis(1)..=MAX_INTERVAL).contains(&spec.interval) {
            Err(format!("the interval must be from 1 ms to {MAX_INTERVAL}"))
        } else if !(1..=MAX_SEEDS).contains(&spec.seeds.len()) {
            Err(format!("an application has 1 to {MAX_SEEDS} seed nodes"))
        } else if matches!(spec.workload, WorkloadKind::Lists { keys: 0, .. }) {
            Err("a workload has at least one list".into())
        } else if spec.workload.key().is_some_and(|key| MAX_KEY_BYTES < key.len()) {
            Err(format!("the key has more than {MAX_KEY_BYTES} bytes"))
        } else {
            Ok(spec)
        }
    }
}
