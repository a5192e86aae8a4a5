//! The failures that are tried: what happens, and to which nodes.

use super::{Cluster, Error};
use crate::hosts::namespace;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Group, Rule, Verdict};
use crate::words::Millis;
use serde::{Deserialize, Serialize};

const MAX_NODES_FOR_PAIRS: usize = 200;
/// So many cases are listed when an unknown one is asked for.
const MAX_LISTED: usize = 12;

/// What happens to the nodes of a case.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Fault {
    /// A node's container is killed, or a host loses power. Nothing is restarted.
    Lose,
    /// They keep running, cut off from all other nodes and from the clients outside.
    Isolate,
    /// They are frozen for this long.
    Pause(Millis),
}

impl Fault {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Fault::Lose => "lose",
            Fault::Isolate => "isolate",
            Fault::Pause(_) => "pause",
        }
    }
}

/// What fails together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Scope {
    /// All nodes of a host.
    Host,
    /// All hosts of a zone.
    Zone,
    /// One node.
    Node,
    /// Two nodes at once.
    Pair,
}

impl Scope {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Scope::Host => "host",
            Scope::Zone => "zone",
            Scope::Node => "node",
            Scope::Pair => "pair",
        }
    }
}

/// One failure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Case {
    /// What happens.
    pub fault: Fault,
    /// To what kind of thing.
    pub scope: Scope,
    /// The name of the host, zone or node. A pair has a plus between two names.
    pub target: String,
    pub(crate) nodes: Vec<ContainerIx>,
}

impl Case {
    /// `lose:host:10.0.0.1`
    pub fn id(&self) -> String {
        format!("{}:{}:{}", self.fault.name(), self.scope.name(), self.target)
    }

    /// The loss of each host, zone and node.
    pub(super) fn losses(cluster: &Cluster) -> Vec<Case> {
        let lose = |scope, target: &str, nodes| Case {
            fault: Fault::Lose,
            scope,
            target: target.into(),
            nodes,
        };
        let mut cases: Vec<Case> = cluster
            .hosts
            .iter()
            .map(|host| lose(Scope::Host, &host.name, host.servers.clone()))
            .collect();
        for host in cluster.hosts.iter().filter(|host| !host.zone.is_empty()) {
            match cases
                .iter_mut()
                .find(|case| case.scope == Scope::Zone && case.target == host.zone)
            {
                Some(zone) => zone.nodes.extend(&host.servers),
                None => cases.push(lose(Scope::Zone, &host.zone, host.servers.clone())),
            }
        }
        cases.extend(
            cluster.members.iter().map(|member| lose(Scope::Node, &member.name, vec![member.ix])),
        );
        cases
    }

    /// Every loss, then every isolation.
    pub(crate) fn singles(cluster: &Cluster) -> Vec<Case> {
        let losses = Case::losses(cluster);
        let isolations = losses.iter().map(|case| Case { fault: Fault::Isolate, ..case.clone() });
        losses.iter().cloned().chain(isolations).collect()
    }

    /// The loss of every two nodes.
    pub(super) fn pairs(cluster: &Cluster) -> Result<Vec<Case>, Error> {
        if MAX_NODES_FOR_PAIRS < cluster.members.len() {
            return Err(Error::TooManyPairs(MAX_NODES_FOR_PAIRS));
        }
        let mut cases = Vec::new();
        for (index, first) in cluster.members.iter().enumerate() {
            cases.extend(cluster.members[index + 1..].iter().map(|second| Case {
                fault: Fault::Lose,
                scope: Scope::Pair,
                target: format!("{}+{}", first.name, second.name),
                nodes: vec![first.ix, second.ix],
            }));
        }
        Ok(cases)
    }

    /// The case with this id. Without one it is the isolation of the first master, which can also lose writes.
    pub(crate) fn find(cluster: &Cluster, id: &str) -> Result<Case, Error> {
        let cases = Case::singles(cluster);
        let first_master = cluster.masters().next().map(|master| master.ix);
        let is_wanted = |case: &&Case| match id.trim() {
            "" => {
                (case.fault, case.scope, case.nodes.first())
                    == (Fault::Isolate, Scope::Node, first_master.as_ref())
            }
            id => case.id() == id,
        };
        cases.iter().find(is_wanted).cloned().ok_or_else(|| {
            let mut known: Vec<String> = cases.iter().take(MAX_LISTED).map(Case::id).collect();
            known.extend((MAX_LISTED < cases.len()).then(|| "…".into()));
            Error::UnknownChoice { name: "case".into(), value: id.into(), known: known.join(", ") }
        })
    }

    /// Whether whole machines lose power.
    fn is_power_loss(&self) -> bool {
        self.fault == Fault::Lose && matches!(self.scope, Scope::Host | Scope::Zone)
    }

    /// The other members that are lost too, because they use the network of a lost container.
    pub(super) fn dependents(&self, cluster: &Cluster) -> Vec<ContainerIx> {
        let spec = &cluster.spec;
        let owner =
            |ix: ContainerIx| spec.namespaces.get(usize::from(namespace(spec, ix)?.0))?.owner;
        let lost_owners: Vec<ContainerIx> = match self.fault {
            _ if self.is_power_loss() => self.nodes.iter().filter_map(|ix| owner(*ix)).collect(),
            Fault::Lose => self.nodes.clone(),
            Fault::Isolate | Fault::Pause(_) => Vec::new(),
        };
        let depends = |ix: &ContainerIx| {
            owner(*ix).is_some_and(|owner| lost_owners.contains(&owner)) && !self.nodes.contains(ix)
        };
        cluster.members.iter().map(|member| member.ix).filter(depends).collect()
    }

    /// All members that clients lose.
    pub(crate) fn affected(&self, cluster: &Cluster) -> Vec<ContainerIx> {
        [self.nodes.clone(), self.dependents(cluster)].concat()
    }

    /// The actions that cause it.
    pub(super) fn actions(&self, cluster: &Cluster) -> Vec<Action> {
        let each = |action: fn(ContainerIx) -> Action| self.nodes.iter().copied().map(action);
        let has_own_network = |ix: &ContainerIx| {
            let home = namespace(&cluster.spec, *ix)
                .and_then(|home| cluster.spec.namespaces.get(usize::from(home.0)));
            home.is_some_and(|home| home.owner.is_some())
        };
        match self.fault {
            Fault::Lose if !self.is_power_loss() => each(Action::Kill).collect(),
            Fault::Lose if self.nodes.iter().all(has_own_network) => {
                vec![Action::LosePower(self.nodes.clone())]
            }
            // Servers on one machine's loopback stand for several hosts. The rule makes their end silent.
            Fault::Lose => [Action::Rule(isolation(&self.nodes))]
                .into_iter()
                .chain(each(Action::Kill))
                .collect(),
            Fault::Isolate => vec![Action::Rule(isolation(&self.nodes))],
            Fault::Pause(_) => each(Action::Pause).collect(),
        }
    }
}

/// The rule that cuts these nodes off from everything else.
pub(super) fn isolation(nodes: &[ContainerIx]) -> Rule {
    let (from, to) = (Group::of(nodes.iter().copied()), Group::all_but(nodes.iter().copied()));
    Rule { from, to, port: None, verdict: Verdict::Drop, both_ways: true }
}
