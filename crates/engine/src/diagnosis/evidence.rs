//! Collects the evidence for a cause: the parts of `CLUSTER NODES`, `CLUSTER INFO` or `INFO` that show it. Only running
//! nodes are used.

use super::links::has_address;
use super::nodes::{has_never_synced, select};
use super::{Cause, ClusterSurvey};
use serde::{Deserialize, Serialize};
use slotlab_common::model::action::Place;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;

const MAX_STATEMENTS: usize = 3;

/// A node, and the part of its reply that shows a cause.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Evidence {
    /// The node to ask.
    pub node: ContainerIx,
    /// The relevant part of its reply.
    #[serde(rename = "says")]
    pub statement: Statement,
}

/// A part of a node's answer to a command.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Statement {
    /// These peers have the flag `fail?`.
    Suspects(Vec<ContainerIx>),
    /// These peers have the flag `fail`.
    MarksFailed(Vec<ContainerIx>),
    /// These peers have the flag `noaddr`.
    HasNoAddress(Vec<ContainerIx>),
    /// This peer has this `ip:port@bus-port`.
    ListsAt(ContainerIx, String),
    /// No node is a replica of this master.
    ListsNoReplica(ContainerIx),
    /// It has the flag `nofailover`.
    NoFailover,
    /// It is migrating this slot.
    Migrating(Slot),
    /// It is importing this slot.
    Importing(Slot),
    /// `cluster_state:fail`
    StateFail,
    /// `cluster_slots_assigned`
    SlotsAssigned(u16),
    /// `master_link_status:down`
    LinkDown,
    /// `master_link_down_since_seconds:-1`
    NeverSynced,
    /// `min_slaves_good_slaves`
    GoodReplicas(u32),
    /// The number of slots that have an owner in its view.
    ListsSlots(u16),
    /// A field of a pasted `INFO`, with its value.
    Reports(String),
}

impl Evidence {
    /// The command whose reply shows it.
    pub fn command(&self) -> &'static str {
        match self.statement {
            Statement::Suspects(_)
            | Statement::MarksFailed(_)
            | Statement::HasNoAddress(_)
            | Statement::ListsAt(..)
            | Statement::ListsNoReplica(_)
            | Statement::ListsSlots(_)
            | Statement::NoFailover
            | Statement::Migrating(_)
            | Statement::Importing(_) => "CLUSTER NODES",
            Statement::Reports(_) => "INFO",
            Statement::StateFail | Statement::SlotsAssigned(_) => "CLUSTER INFO",
            Statement::LinkDown | Statement::NeverSynced | Statement::GoodReplicas(_) => {
                "INFO replication"
            }
        }
    }
}

pub(super) fn of(survey: &ClusterSurvey<'_>, cause: &Cause) -> Vec<Evidence> {
    let mut collector = Collector { survey, evidence: Vec::new() };
    let observers = &[survey.available_masters(), survey.available.clone()].concat();
    match cause {
        Cause::NoMajority { lost, .. } => {
            collector.flags(observers, lost);
            collector.state(observers);
        }
        Cause::FailingOver { master, replicas }
        | Cause::NotDetected { master, replicas }
        | Cause::NotReplaced { master, replicas } => collector.flags(replicas, &[*master]),
        Cause::NoReplica { master, .. } => {
            collector.flags(observers, &cause.nodes());
            collector.add_first(observers, &|ix| {
                (!survey.peer(ix, *master)?.has_replicas())
                    .then_some(Statement::ListsNoReplica(*master))
            });
        }
        Cause::StaleReplica { replicas, .. }
        | Cause::UnsyncedReplica { replicas, .. }
        | Cause::WrongCredentials { replicas, .. }
        | Cause::SnapshotVersion { replicas, .. } => collector.link(replicas),
        Cause::FailoverDisabled { master, replicas } => {
            collector.add_first(replicas, &|ix| {
                survey.has_flag(ix, ix, Flags::NOFAILOVER).then_some(Statement::NoFailover)
            });
            collector.flags(replicas, &[*master]);
        }
        Cause::TooFewReplicas { master, lost, .. } => {
            collector.good_replicas(*master);
            collector.flags(&[*master], lost);
        }
        Cause::NotCreated | Cause::UncoveredSlots { .. } => collector.coverage(observers),
        &Cause::OpenSlot { slot, source, target, .. } => collector.open_slot(slot, source, target),
        Cause::IdentityLost { node, .. } => collector.flags(observers, &[*node]),
        Cause::NoAddress { node, peer } => collector.flags(&[*node], &[*peer]),
        Cause::Partition { nodes, .. } => collector.flags(nodes, &survey.available_masters()),
        Cause::SharedNetwork { nodes, .. } | Cause::Unreachable { nodes } => {
            collector.flags(observers, nodes)
        }
        Cause::WrongAddress { .. } | Cause::AddressesChanged { .. } => {
            collector.address(&cause.nodes())
        }
        Cause::Recovering { .. } | Cause::Unknown => {
            collector.state(observers);
            collector.flags(observers, &survey.masters);
        }
        Cause::ClientsCutOff { .. }
        | Cause::FailedSave { .. }
        | Cause::MemoryFull { .. }
        | Cause::NotMember { .. }
        | Cause::Forgotten { .. }
        | Cause::NoPod { .. }
        | Cause::Gap { .. }
        | Cause::Frozen { .. }
        | Cause::Restarting { .. }
        | Cause::WritesPaused { .. } => {}
    }
    collector.evidence.truncate(MAX_STATEMENTS);
    collector.evidence
}

struct Collector<'a> {
    survey: &'a ClusterSurvey<'a>,
    evidence: Vec<Evidence>,
}

impl Collector<'_> {
    fn open_slot(&mut self, slot: Slot, source: Option<ContainerIx>, target: Option<ContainerIx>) {
        let survey = self.survey;
        let view = |ix| survey.node(ix).cluster();
        self.add_first(source.as_slice(), &|ix| {
            view(ix).migrating(slot).map(|_| Statement::Migrating(slot))
        });
        self.add_first(target.as_slice(), &|ix| {
            view(ix).importing(slot).map(|_| Statement::Importing(slot))
        });
    }

    /// Adds the statement of the first running node that makes one.
    fn add_first(
        &mut self,
        nodes: &[ContainerIx],
        statement_of: &dyn Fn(ContainerIx) -> Option<Statement>,
    ) {
        let mut running = nodes.iter().filter(|ix| self.survey.is_running(**ix));
        let found =
            running.find_map(|&node| Some(Evidence { node, statement: statement_of(node)? }));
        self.evidence.extend(found);
    }

    /// Adds how these peers are flagged by the first observer that flags any.
    fn flags(&mut self, observers: &[ContainerIx], peers: &[ContainerIx]) {
        let (survey, len_before) = (self.survey, self.evidence.len());
        let kinds = [Statement::MarksFailed, Statement::Suspects, Statement::HasNoAddress];
        for &node in observers.iter().filter(|ix| survey.is_running(**ix)) {
            for (flag, kind) in [Flags::FAIL, Flags::PFAIL, Flags::NOADDR].into_iter().zip(kinds) {
                let flagged = select(peers, &|peer| survey.has_flag(node, peer, flag));
                if !flagged.is_empty() {
                    self.evidence.push(Evidence { node, statement: kind(flagged) });
                }
            }
            if len_before < self.evidence.len() {
                return;
            }
        }
    }

    fn state(&mut self, observers: &[ContainerIx]) {
        let survey = self.survey;
        self.add_first(observers, &|ix| {
            (!survey.node(ix).cluster().state_ok()).then_some(Statement::StateFail)
        });
    }

    fn coverage(&mut self, observers: &[ContainerIx]) {
        let survey = self.survey;
        self.add_first(observers, &|ix| {
            let assigned = survey.node(ix).cluster().assigned_count();
            (assigned < Slot::COUNT).then_some(Statement::SlotsAssigned(assigned))
        });
    }

    fn link(&mut self, replicas: &[ContainerIx]) {
        let survey = self.survey;
        self.add_first(replicas, &|ix| {
            let never_synced = has_never_synced(survey.world, ix);
            let statement = if never_synced { Statement::NeverSynced } else { Statement::LinkDown };
            (!survey.node(ix).replication().link_is_up()).then_some(statement)
        });
    }

    fn good_replicas(&mut self, master: ContainerIx) {
        let survey = self.survey;
        self.add_first(&[master], &|ix| {
            let good = survey.node(ix).replication().good_replicas();
            survey.lacks_good_replicas(ix).then_some(Statement::GoodReplicas(good))
        });
    }

    /// Adds the address that some peer has for the first of these nodes, if it does not lead there.
    fn address(&mut self, nodes: &[ContainerIx]) {
        let (survey, Some(&node)) = (self.survey, nodes.first()) else { return };
        self.add_first(&survey.running, &|ix| {
            let peer = survey.peer(ix, node).filter(|_| ix != node)?;
            let at = peer.client_addr()?;
            let works = has_address(survey.world, ix, node)
                && survey.world.listener_for(Place::Container(ix), at).is_some();
            (!works).then(|| Statement::ListsAt(node, format!("{at}@{}", peer.bus_port())))
        });
    }
}
