//! Defines the failure cases of an analysis (a fault and the nodes that it hits), lists them for a cluster, and turns
//! them into simulator actions.

use super::{Cluster, Error, gaps};
use crate::hosts::{Host, network_owner};
use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::fault::FaultKind;
use slotlab_common::model::spec::{ContainerIx, Restart};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, PlaceSet, Rule, RuleEffect, World};
use std::collections::{BTreeMap, BTreeSet};

const MAX_NODES_FOR_PAIRS: usize = 200;
/// The maximum number of case ids that the error for an unknown id lists.
const MAX_LISTED: usize = 12;

/// What happens to the nodes of a [`Case`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Fault {
    /// A node's process or a container is killed, or a host loses power. Nothing is restarted.
    Lose,
    /// The nodes keep running, but are partitioned from all other nodes and from clients elsewhere.
    Isolate,
    /// The nodes are paused for this long, then resumed.
    Pause(Millis),
    /// The process is killed and started again: by its restart policy, or else after a second.
    Crash,
    /// The node is paused and never resumed. Its connections stay open.
    Freeze,
    /// The nodes are killed and return at new addresses, as Kubernetes pods do.
    #[non_exhaustive]
    NewAddress {
        /// Whether they still have their files.
        keeps_disk: bool,
    },
}

impl Fault {
    /// The untranslated word for this fault, such as `lose`. `Pause` and `Freeze` share `pause`.
    pub const fn name(self) -> &'static str {
        match self {
            Fault::Lose => "lose",
            Fault::Isolate => "isolate",
            Fault::Pause(_) | Fault::Freeze => "pause",
            Fault::Crash => "crash",
            Fault::NewAddress { .. } => "new-address",
        }
    }

    /// The fault with this name or alias, if a report has cases for it.
    pub fn named(word: &str) -> Option<Fault> {
        Some(match FaultKind::named(word)? {
            FaultKind::Kill | FaultKind::LoseHost => Fault::Lose,
            FaultKind::CutOff => Fault::Isolate,
            FaultKind::Freeze => Fault::Freeze,
            FaultKind::Crash | FaultKind::Restart => Fault::Crash,
            FaultKind::NewAddress => Fault::NewAddress { keeps_disk: true },
            _ => return None,
        })
    }

    /// Whether its nodes never come back.
    pub(crate) const fn is_permanent(self) -> bool {
        matches!(self, Fault::Lose | Fault::Isolate | Fault::Freeze)
    }
}

/// The unit that fails in a [`Case`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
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
    /// A container that several nodes run in, or whose network other nodes use.
    Container,
    /// All nodes at once.
    Cluster,
}

impl Scope {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Scope::Host => "host",
            Scope::Zone => "zone",
            Scope::Node => "node",
            Scope::Pair => "pair",
            Scope::Container => "container",
            Scope::Cluster => "cluster",
        }
    }
}

/// One failure scenario: a fault and its target.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Case {
    /// What happens to the target.
    pub fault: Fault,
    /// The kind of target.
    pub scope: Scope,
    /// The name of the host, zone, container or node. A pair is two names joined by `+`.
    pub target: String,
    pub(crate) nodes: Vec<ContainerIx>,
    /// The container that is killed, for [`Scope::Container`] and for a crash with a restart policy.
    container: Option<ContainerIx>,
}

impl Case {
    pub(super) fn new(fault: Fault, scope: Scope, target: &str, nodes: Vec<ContainerIx>) -> Case {
        Case { fault, scope, target: target.into(), nodes, container: None }
    }

    /// The case's identifier, `fault:scope:target`, such as `lose:host:10.0.0.1` or
    /// `isolate:node:7001`. A case in which the disk is lost ends with `:no-disk`.
    pub fn id(&self) -> String {
        let disk =
            if self.fault == (Fault::NewAddress { keeps_disk: false }) { ":no-disk" } else { "" };
        format!("{}:{}:{}{disk}", self.fault.name(), self.scope.name(), self.target)
    }

    /// Converts an id that may begin with an alias of its fault, such as `cut-off`, to the form of [`Case::id`].
    pub(super) fn own_id(id: &str) -> String {
        let canonical = |(alias, rest)| Some(format!("{}:{rest}", Fault::named(alias)?.name()));
        id.trim().split_once(':').and_then(canonical).unwrap_or_else(|| id.to_owned())
    }

    /// The loss of each host, zone, shared container and node.
    pub(super) fn losses(cluster: &Cluster) -> Vec<Case> {
        let lose = |scope, target: &str, nodes| Case::new(Fault::Lose, scope, target, nodes);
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
        cases.extend(Case::containers(cluster));
        cases.extend(
            cluster.members.iter().map(|member| lose(Scope::Node, &member.name, vec![member.ix])),
        );
        cases
    }

    /// The loss of each container that other nodes depend on. A container that only provides the address of a host or
    /// of a single node is left out, since that host or node already has a case.
    fn containers(cluster: &Cluster) -> Vec<Case> {
        let mut users: BTreeMap<ContainerIx, BTreeSet<ContainerIx>> = BTreeMap::new();
        for ix in cluster.members.iter().map(|member| member.ix) {
            let outer = container_of(&cluster.spec, ix);
            for container in network_owner(&cluster.spec, ix).into_iter().chain([outer]) {
                users.entry(container).or_default().insert(ix);
            }
        }
        let case = |(container, users): (ContainerIx, BTreeSet<ContainerIx>)| {
            let is_inside = |ix: &ContainerIx| container_of(&cluster.spec, *ix) == container;
            let nodes: Vec<ContainerIx> = users.iter().copied().filter(is_inside).collect();
            let is_host = |host: &Host| {
                host.servers.len() == users.len()
                    && host.servers.iter().all(|ix| users.contains(ix))
            };
            let has_server = !nodes.is_empty() || cluster.stopped_owners.contains(&container);
            let needs_case = match users.len() {
                1 => has_server && nodes.is_empty(),
                _ => has_server || !cluster.hosts.iter().any(is_host),
            };
            let name = &cluster.spec.container(container).filter(|_| needs_case)?.name;
            let case = Case::new(Fault::Lose, Scope::Container, name, nodes);
            Some(Case { container: Some(container), ..case })
        };
        users.into_iter().filter_map(case).collect()
    }

    /// Every loss, then every isolation.
    pub fn single_failures(cluster: &Cluster) -> Vec<Case> {
        let losses = Case::losses(cluster);
        let isolations = losses
            .iter()
            .filter(|case| case.container.is_none())
            .map(|case| Case { fault: Fault::Isolate, ..case.clone() });
        losses.iter().cloned().chain(isolations).collect()
    }

    /// A crash of each container that has a restart policy and of each supervised node; with `of_all` also of each other node.
    pub(super) fn crashes(cluster: &Cluster, of_all: bool) -> Vec<Case> {
        let mut cases: Vec<Case> = Vec::new();
        for member in &cluster.members {
            let outer = container_of(&cluster.spec, member.ix);
            let restarted = cluster.spec.container(outer).filter(|it| it.restart != Restart::No);
            let case = Case::new(Fault::Crash, Scope::Node, &member.name, vec![member.ix]);
            match (restarted, cases.iter_mut().find(|it| it.container == Some(outer))) {
                (Some(container), Some(shared)) => {
                    (shared.scope, shared.target) = (Scope::Container, container.name.clone());
                    shared.nodes.push(member.ix);
                }
                (Some(_), None) => cases.push(Case { container: Some(outer), ..case }),
                (None, _) => cases.extend(of_all.then_some(case)),
            }
        }
        for member in cluster.members.iter().filter(|it| gaps::is_supervised(&cluster.spec, it.ix))
        {
            if cases.iter().all(|case| case.nodes != [member.ix]) {
                cases.push(Case::new(Fault::Crash, Scope::Node, &member.name, vec![member.ix]));
            }
        }
        cases
    }

    /// One case with this fault for each node.
    pub fn of_each_node(cluster: &Cluster, fault: Fault) -> Vec<Case> {
        cluster
            .members
            .iter()
            .map(|it| Case::new(fault, Scope::Node, &it.name, vec![it.ix]))
            .collect()
    }

    /// Each node and all nodes at a new address, with and without the disk.
    pub(super) fn new_addresses(cluster: &Cluster) -> Result<Vec<Case>, Error> {
        if let Some(ix) = cluster.fixed_address {
            return Err(Error::FixedAddress(cluster.name(ix).into()));
        }
        let cases = |keeps_disk| {
            let (fault, all) =
                (Fault::NewAddress { keeps_disk }, cluster.members.iter().map(|it| it.ix));
            let mut cases = Case::of_each_node(cluster, fault);
            cases.push(Case::new(fault, Scope::Cluster, "all", all.collect()));
            cases
        };
        [true, false].map(cases).concat().into_iter().map(|case| case.checked(cluster)).collect()
    }

    /// Returns the case, or an error if it restarts a node whose restart is not simulated.
    pub(super) fn checked(self, cluster: &Cluster) -> Result<Case, Error> {
        let kinds = match self.fault {
            Fault::Crash => gaps::AT_RESTART,
            Fault::NewAddress { .. } => gaps::AT_REPLACEMENT,
            Fault::Lose | Fault::Isolate | Fault::Pause(_) | Fault::Freeze => return Ok(self),
        };
        self.nodes.iter().try_for_each(|ix| gaps::check(&cluster.spec, *ix, kinds))?;
        Ok(self)
    }

    pub(super) fn has_restart_policy(&self) -> bool {
        self.fault == Fault::Crash && self.container.is_some()
    }

    /// The loss of every two nodes.
    pub(super) fn pairs(cluster: &Cluster) -> Result<Vec<Case>, Error> {
        if MAX_NODES_FOR_PAIRS < cluster.members.len() {
            return Err(Error::TooManyPairs(MAX_NODES_FOR_PAIRS));
        }
        let mut cases = Vec::new();
        for (index, first) in cluster.members.iter().enumerate() {
            cases.extend(cluster.members[index + 1..].iter().map(|second| {
                let target = format!("{}+{}", first.name, second.name);
                Case::new(Fault::Lose, Scope::Pair, &target, vec![first.ix, second.ix])
            }));
        }
        Ok(cases)
    }

    /// The case with this id. An empty id selects the isolation of the first master, which can also lose writes.
    pub fn find(cluster: &Cluster, id: &str) -> Result<Case, Error> {
        let mut cases = [Case::single_failures(cluster), Case::crashes(cluster, true)].concat();
        cases.extend(Case::of_each_node(cluster, Fault::Freeze));
        match Case::new_addresses(cluster) {
            Err(error @ Error::InputMismatch(_))
                if id.trim().split(':').next()
                    == Some(Fault::NewAddress { keeps_disk: true }.name()) =>
            {
                return Err(error);
            }
            found => cases.extend(found.unwrap_or_default()),
        }
        let first_master = cluster.masters().next().map(|master| master.ix);
        let is_wanted = |case: &&Case| match id.trim() {
            "" => {
                (case.fault, case.scope, case.nodes.first())
                    == (Fault::Isolate, Scope::Node, first_master.as_ref())
            }
            id => case.id() == Case::own_id(id),
        };
        let case = cases.iter().find(is_wanted).cloned().ok_or_else(|| {
            let mut known_ids: Vec<String> = cases.iter().take(MAX_LISTED).map(Case::id).collect();
            known_ids.extend((MAX_LISTED < cases.len()).then(|| "…".into()));
            Error::UnknownChoice {
                name: "case".into(),
                value: id.into(),
                known: known_ids.join(", "),
            }
        })?;
        cluster
            .members
            .iter()
            .try_for_each(|it| gaps::check(&cluster.spec, it.ix, gaps::ALWAYS_RELEVANT))?;
        case.checked(cluster)
    }

    /// Whether whole machines lose power.
    fn is_power_loss(&self) -> bool {
        self.fault == Fault::Lose && matches!(self.scope, Scope::Host | Scope::Zone)
    }

    /// The other members that are lost too, because they use the network of a lost container.
    pub(super) fn dependents(&self, cluster: &Cluster) -> Vec<ContainerIx> {
        let owner = |ix| network_owner(&cluster.spec, ix);
        let lost_owners: Vec<ContainerIx> = match self.fault {
            _ if self.is_power_loss() => self.nodes.iter().filter_map(|ix| owner(*ix)).collect(),
            Fault::Lose => Vec::from_iter(self.container),
            _ => Vec::new(),
        };
        let depends = |ix: &ContainerIx| {
            owner(*ix).is_some_and(|owner| lost_owners.contains(&owner)) && !self.nodes.contains(ix)
        };
        cluster.members.iter().map(|member| member.ix).filter(depends).collect()
    }

    /// All members that clients can no longer reach: the targets and the nodes that depend on them.
    pub fn affected(&self, cluster: &Cluster) -> Vec<ContainerIx> {
        [self.nodes.clone(), self.dependents(cluster)].concat()
    }

    /// The members that keep running where clients cannot reach them.
    pub(super) fn unreachable(&self, cluster: &Cluster) -> Vec<ContainerIx> {
        match self.fault {
            Fault::Isolate => self.nodes.clone(),
            Fault::Lose if !self.is_power_loss() => self.dependents(cluster),
            _ => Vec::new(),
        }
    }

    /// The actions that inject this failure into a copy of the cluster.
    pub(super) fn actions(&self, cluster: &Cluster, copy: &World) -> Vec<Action> {
        let exists = |ix: &ContainerIx| copy.spec().container(*ix).is_some();
        let nodes: Vec<ContainerIx> = self.nodes.iter().copied().filter(exists).collect();
        let for_each_node = |action: fn(ContainerIx) -> Action| nodes.iter().copied().map(action);
        let has_own_network = |ix: &ContainerIx| network_owner(&cluster.spec, *ix).is_some();
        match self.fault {
            Fault::Lose if !self.is_power_loss() => match self.container {
                Some(container) => vec![Action::Kill(container)],
                None => for_each_node(Action::KillProcess).collect(),
            },
            Fault::Lose if self.nodes.iter().all(has_own_network) => {
                vec![Action::LosePower(
                    nodes.iter().copied().filter(|ix| copy.is_up(*ix)).collect(),
                )]
            }
            // Servers on one machine's loopback stand in for several hosts. The rule drops their packets, so that peers
            // notice nothing when they are killed, as in a power loss.
            Fault::Lose => [Action::Rule(isolation(&nodes))]
                .into_iter()
                .chain(for_each_node(Action::Kill))
                .collect(),
            Fault::Isolate => vec![Action::Rule(isolation(&nodes))],
            Fault::Pause(_) | Fault::Freeze => for_each_node(Action::Pause).collect(),
            // A script may already have stopped the nodes.
            Fault::Crash if nodes.iter().all(|ix| copy.node(*ix).is_none()) => Vec::new(),
            Fault::Crash => match self.container {
                Some(container) => vec![Action::Crash(container)],
                None => for_each_node(Action::KillProcess).collect(),
            },
            Fault::NewAddress { keeps_disk } => vec![Action::new_address(&nodes, keeps_disk)],
        }
    }
}

/// The container that Docker runs a server in.
fn container_of(spec: &Spec, ix: ContainerIx) -> ContainerIx {
    spec.container(ix).and_then(|it| it.parent).unwrap_or(ix)
}

/// The rule that cuts these nodes off from everything else.
pub(super) fn isolation(nodes: &[ContainerIx]) -> Rule {
    let (from, to) =
        (PlaceSet::of(nodes.iter().copied()), PlaceSet::all_but(nodes.iter().copied()));
    Rule { from, to, port: None, verdict: RuleEffect::Drop, both_ways: true }
}
