//! State of the feature that replays an incident with one change: another client, node timeout or server version.
//!
//! A replay is derived from its original run and the change, which is stored in the page's URL. Only the original is
//! saved and shared, until the user acts in the replay and so makes it a run of the lab.

pub(crate) mod branch;
pub(crate) mod change;
pub(crate) mod comparison;
mod script;
pub(crate) mod view;

use crate::simulation::application::address_of;
use crate::simulation::run::Run;
use crate::simulation::run::incident::Incident;
use branch::ClientBranch;
use change::Change;
use comparison::Comparison;
use slotlab_common::model::Config;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::Action;
use slotlab_engine::story::Fault;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::messages::application::ReplayMessage;
use slotlab_what_if::analysis::{self as what_if, NODE_TIMEOUT, SERVER};

#[derive(Debug, Default)]
pub(crate) struct Replays {
    pub(crate) comparison: Option<Box<Comparison>>,
    /// The changes before the open one, for undo.
    pub(crate) earlier: Vec<Change>,
    /// The changes that were undone, for redo.
    pub(crate) undone: Vec<Change>,
    /// What to do once the comparison is computed.
    pub(crate) deferred: Option<ReplayMessage>,
    /// The branch that is being simulated.
    pub(crate) branch: Option<ClientBranch>,
    /// The actions that the last such branch could not repeat.
    pub(crate) skipped: Option<(BranchId, Vec<(Time, Action)>)>,
}

impl Replays {
    pub(crate) fn is_computing(&self) -> bool {
        self.branch.is_some() || self.comparison.as_ref().is_some_and(|it| it.is_computing())
    }

    /// The original, while the replay is on the stage.
    pub(crate) fn hidden_original(&self) -> Option<&Run> {
        self.comparison.as_ref().filter(|it| it.is_staged)?.other.as_deref()
    }

    pub(crate) fn change(&self) -> Option<&Change> {
        self.comparison.as_ref().map(|it| &it.change)
    }
}

/// The settings of a running server, or else those that the first one starts with.
fn server_config(run: &Run) -> Option<&Config> {
    let running = run.world().nodes().next().map(|(_, node)| node.config());
    running.or_else(|| run.world().spec().servers().next().map(|(_, server)| &server.config))
}

/// The options of What if that compare the same values over many seeds, if it can.
pub(crate) fn compare_options(
    original: &Run,
    incident: Incident,
    change: &Change,
) -> Option<Vec<(String, String)>> {
    let fault = match incident.fault {
        Fault::Died | Fault::Stopped => what_if::Fault::Lose,
        Fault::Paused => what_if::Fault::Freeze,
        Fault::CutOff => what_if::Fault::Isolate,
        Fault::Unreachable | Fault::Unresponsive | Fault::ManualFailover => return None,
    };
    let server = server_config(original)?;
    let original_client = incident.application(original).map(|start| start.config);
    let (setting, values, client) = match (change, original_client.clone().unwrap_or_default()) {
        (Change::NodeTimeout(new), _) => {
            (NODE_TIMEOUT, format!("{},{}", server.cluster_node_timeout.0, new.0), original_client)
        }
        (Change::Server(new), _) => {
            (SERVER, format!("{},{}", server.profile().name(), new.name()), original_client)
        }
        (Change::Client(new), old) => ("client", format!("{old},{new}"), None),
        (Change::FullCoverage(new), _) => {
            let values = [server.require_full_coverage, *new].map(change::yes_or_no);
            (change::FULL_COVERAGE, values.join(","), original_client)
        }
        (Change::OtherSide, _) => return None,
    };
    let case = format!("{}:node:{}", fault.name(), original.name_of(incident.node));
    let pairs =
        [("tool", "compare".into()), ("vary", setting.into()), ("values", values), ("case", case)];
    let pairs = pairs.into_iter().chain(client.iter().flat_map(address_of));
    Some(pairs.map(|(name, value)| (name.to_owned(), value)).collect())
}
