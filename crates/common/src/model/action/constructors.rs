//! Functions that build the actions with many or boxed arguments.

use super::{Action, Place, PlaceSet, Rule, RuleEffect, ScriptMode};
use crate::model::application::ApplicationSpec;
use crate::model::key_workload::SetTraffic;
use crate::model::new_address::NewAddress;
use crate::model::spec::ContainerIx;
use crate::model::writer::Writer;

impl Action {
    /// A network partition: drops packets from `a` to `b`, and also from `b` to `a` if `both_ways`.
    pub fn partition(a: PlaceSet, b: PlaceSet, both_ways: bool) -> Action {
        Action::Rule(Rule { from: a, to: b, port: None, verdict: RuleEffect::Drop, both_ways })
    }

    /// Kills these servers, and starts each at an unused IP address three seconds later.
    ///
    /// The old address stops answering. DNS names, published ports and settings that name the
    /// server's own IP address follow it. Without `keeps_disk` it returns as a new, empty node.
    /// `World::can_change_address` says whether this is possible for a server.
    pub fn new_address(nodes: &[ContainerIx], keeps_disk: bool) -> Action {
        Action::NewAddress(NewAddress { nodes: nodes.to_vec(), keeps_disk })
    }

    /// An action that runs a shell command line at `at`, on a terminal.
    pub fn script(at: Place, line: &str) -> Action {
        Action::Script { at, line: line.to_owned(), mode: ScriptMode::Terminal }
    }

    /// Like [`Action::script`], but without a terminal. Its input stays open for [`Action::Type`].
    pub fn script_job(at: Place, line: &str) -> Action {
        Action::Script { at, line: line.to_owned(), mode: ScriptMode::Job }
    }

    /// The actions that update mounted files, which a server reads at every start. A file without a text is removed.
    pub fn mount_files(files: Vec<(String, Option<String>)>) -> Vec<Action> {
        let (removed, written): (Vec<_>, Vec<_>) = files.into_iter().partition(|it| it.1.is_none());
        let copy = |files| Action::CopyFiles { at: Place::Host, files, is_mounted: true };
        [removed, written].into_iter().filter(|files| !files.is_empty()).map(copy).collect()
    }
}

impl ApplicationSpec {
    /// The action that starts it. Slotlab's own client with its usual workload gets only the first seed.
    pub fn start(&self, at: Place) -> Action {
        let mut spec = Box::new(self.clone());
        if spec.as_built_in().is_some() {
            spec.seeds.truncate(1);
        }
        Action::StartApplication { at, spec }
    }
}

impl Writer {
    /// The action that starts it.
    pub fn start(&self, at: Place) -> Action {
        Action::StartWriter { at, writer: Box::new(self.clone()) }
    }
}

impl SetTraffic {
    /// The action that sets this traffic.
    pub fn action(&self, at: Place) -> Action {
        Action::SetTraffic { at, spec: Box::new(self.clone()) }
    }
}
