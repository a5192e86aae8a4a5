//! The contents of a task's `failures` block: the failures to try, and the requirements that must hold after each.

use crate::analysis::{Case, Cluster, Fault, Scope};
use crate::design::Design;
use crate::design::project::host_name;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Arrange;

/// The failures that a design must survive. After each, every slot and key must be served again.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct FailureSpec {
    /// The failures to try, in the order in which their results are listed.
    pub failures: Vec<(Target, FailureKind)>,
    /// For how long a client may go without a confirmed write.
    pub max_write_outage: Option<Millis>,
    /// Whether every confirmed write must survive.
    pub keeps_writes: bool,
}

/// A kind of target. Each host, zone or node of this kind fails in turn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// A host that has nodes.
    Host,
    /// All hosts of a zone.
    Zone,
    /// Any node.
    Node,
    /// A node with slots.
    Master,
}

/// How a target fails. It never comes back.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FailureKind {
    /// A host or zone loses power, or a node is killed.
    Loss,
    /// The target is partitioned from the rest but keeps running, as do the clients of its masters.
    Isolation,
    /// A master is killed, and a minute later the node that replaced it.
    LossWithSuccessor,
}

/// One failure of one host, zone or node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureCase {
    pub(super) kind: FailureKind,
    pub(super) case: Case,
}

impl Target {
    fn scope(self) -> Scope {
        match self {
            Target::Host => Scope::Host,
            Target::Zone => Scope::Zone,
            Target::Node | Target::Master => Scope::Node,
        }
    }
}

impl FailureSpec {
    /// The cases that a test of this design will have. They have no nodes, and are usable only for their labels.
    pub fn cases(&self, design: &Design) -> Vec<FailureCase> {
        let is_used = |host: &usize| design.nodes.iter().any(|node| node.host == *host);
        self.expand(&|target| {
            let names: Vec<String> = match target {
                Target::Host => (0..design.hosts).filter(is_used).map(host_name).collect(),
                Target::Zone => Vec::new(),
                Target::Node => design.nodes.iter().map(|it| it.port.to_string()).collect(),
                Target::Master => design.masters().map(|it| it.port.to_string()).collect(),
            };
            names.iter().map(|it| Case::new(Fault::Lose, target.scope(), it, Vec::new())).collect()
        })
    }

    /// The cases for a running cluster. A line of the block that matches no target gets a case without nodes, which
    /// fails.
    pub(super) fn cases_in(&self, cluster: Option<&Cluster>) -> Vec<FailureCase> {
        let is_master = |case: &Case| {
            cluster.is_some_and(|it| it.masters().any(|master| case.nodes == [master.ix]))
        };
        self.expand(&|target| {
            let mut cases = cluster.map(Case::losses).unwrap_or_default();
            cases.retain(|it| {
                it.scope == target.scope() && (target != Target::Master || is_master(it))
            });
            cases.arrange(|a, b| a.target.cmp(&b.target));
            if cases.is_empty() {
                cases.push(Case::new(Fault::Lose, target.scope(), "", Vec::new()));
            }
            cases
        })
    }

    fn expand(&self, losses: &dyn Fn(Target) -> Vec<Case>) -> Vec<FailureCase> {
        let mut cases = Vec::new();
        for &(target, kind) in &self.failures {
            for mut case in losses(target) {
                if kind == FailureKind::Isolation {
                    case.fault = Fault::Isolate;
                }
                cases.push(FailureCase { kind, case });
            }
        }
        cases
    }

    pub(super) fn needs_writers(&self) -> bool {
        self.keeps_writes || self.max_write_outage.is_some()
    }
}

impl FailureCase {
    /// The nodes whose hosts lose power.
    pub fn powered_off(&self) -> &[ContainerIx] {
        let is_power_loss = self.kind == FailureKind::Loss && self.case.scope != Scope::Node;
        if is_power_loss { &self.case.nodes } else { &[] }
    }

    /// A short description, such as "host-3 loses power".
    pub fn label(&self, lang: Lang) -> String {
        let id = match self.kind {
            FailureKind::Loss if self.case.scope == Scope::Node => "failure-test-killed",
            FailureKind::Loss => "failure-test-power",
            FailureKind::Isolation => "failure-test-isolated",
            FailureKind::LossWithSuccessor => "failure-test-successor",
        };
        let name = match self.case.target.as_str() {
            "" => text(lang, "failure-test-any", &[("scope", self.case.scope.name().into())]),
            name => name.to_owned(),
        };
        text(lang, id, &[("name", name.into())])
    }
}
