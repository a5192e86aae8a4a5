//! Extends the diagnosis of a simulated copy with the faults that only the pasted text shows. Causes are listed before
//! their consequences.

use super::listed::{View, initial_view, listed_server};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::gaps::ListingGap as Gap;
use slotlab_common::model::variables::listed::ListedFault;
use slotlab_engine::diagnosis::{Cause, Diagnosis, Evidence, Finding, SelfRecovery, Statement};
use slotlab_engine::sim::World;

/// The gaps (reasons to withhold a verdict) that are a normal consequence of any outage.
const CONSEQUENCES: [Gap; 6] = [
    Gap::Partitioned,
    Gap::Suspected,
    Gap::NoAddress,
    Gap::Disagreement,
    Gap::NotSynced,
    Gap::Down,
];

/// The faults in a pasted text, grouped by where they go in the list of findings.
#[derive(Default)]
struct Faults {
    /// Root causes, which explain what the copy shows.
    roots: Vec<Cause>,
    /// Faults that are independent of what the copy shows.
    others: Vec<Finding>,
    partitioned: Vec<ContainerIx>,
    not_members: Vec<ContainerIx>,
    without_pod: Vec<ContainerIx>,
}

impl Faults {
    fn add(&mut self, world: &World, node: ContainerIx, fault: ListedFault) {
        let nodes = vec![node];
        let mut add_reported = |cause, field, self_recovery| {
            let evidence = vec![Evidence { node, statement: Statement::Reports(field) }];
            self.others.push(Finding { cause, evidence, self_recovery });
        };
        match fault {
            ListedFault::FailedSave(it) => {
                add_reported(Cause::FailedSave { nodes }, it, SelfRecovery::No)
            }
            ListedFault::MemoryFull(it) => {
                add_reported(Cause::MemoryFull { nodes }, it, SelfRecovery::Uncertain)
            }
            ListedFault::WritesPaused(it) => {
                add_reported(Cause::WritesPaused { masters: nodes }, it, SelfRecovery::Uncertain)
            }
            ListedFault::WrongAddress(announced) => {
                self.roots.push(Cause::WrongAddress { node, announced })
            }
            ListedFault::Forgotten => {
                let is_replica = |ix: &ContainerIx| {
                    let master = initial_view(world.spec(), *ix).myself().and_then(|it| it.master);
                    master.is_some() && master == world.node_id(node)
                };
                let replicas = world.nodes().map(|it| it.0).filter(is_replica).collect();
                self.roots.push(Cause::Forgotten { master: node, replicas });
            }
            ListedFault::Partitioned => self.partitioned.push(node),
            ListedFault::NotMember => self.not_members.push(node),
            ListedFault::NoPod(_) => self.without_pod.push(node),
        }
    }
}

/// Adds the faults of single servers, and removes the findings that only follow from them.
pub(super) fn add(world: &World, views: &[View], diagnosis: &mut Diagnosis) {
    let (spec, mut faults) = (world.spec(), Faults::default());
    for (node, _) in spec.servers() {
        listed_server(spec, node)
            .faults
            .into_iter()
            .for_each(|fault| faults.add(world, node, fault));
    }
    let Faults { mut roots, mut others, partitioned, not_members, without_pod } = faults;
    if roots.is_empty() && !partitioned.is_empty() {
        let nodes = minority(world, views, &partitioned);
        roots.push(Cause::Partition { nodes, is_one_way: false });
    }
    let nodes =
        Vec::from_iter(world.container_ixs().filter(|ix| listed_server(spec, *ix).is_cut_off));
    // Gossip may reconnect the copy's nodes.
    if roots.is_empty() && !nodes.is_empty() && !diagnosis.is_down {
        roots.push(Cause::Unreachable { nodes });
    }
    let findings = &mut diagnosis.findings;
    findings.retain(|it| match &it.cause {
        // The copy invents the view of a node without an address, so that view is no evidence.
        Cause::NoAddress { node, .. } => !listed_server(spec, *node).has_no_address,
        Cause::OpenSlot { .. } | Cause::UncoveredSlots { .. } => true,
        Cause::FailingOver { .. } | Cause::NotReplaced { .. } => roots.is_empty(),
        cause => roots.is_empty() || cause.nodes().iter().any(|ix| !world.is_up(*ix)),
    });
    if diagnosis.is_down && !without_pod.is_empty() {
        roots.push(Cause::NoPod { nodes: without_pod });
    }
    if !not_members.is_empty() {
        let cause = Cause::NotMember { nodes: not_members };
        if spec.servers().any(|(ix, _)| listed_server(spec, ix).has_no_address) {
            roots.push(cause);
        } else {
            others.push(finding(cause, SelfRecovery::No));
        }
    }
    let roots = roots.into_iter().map(|cause| match cause {
        // Real nodes accept a forgotten one again after 60 s, when its replica may be too stale.
        Cause::Forgotten { .. } => finding(cause, SelfRecovery::Uncertain),
        _ => finding(cause, SelfRecovery::No),
    });
    let mut leading = Vec::from_iter(roots);
    if diagnosis.is_down {
        findings.extend(others)
    } else {
        leading.extend(others)
    }
    diagnosis.self_recovery =
        leading.iter().map(|it| it.self_recovery).max().unwrap_or(diagnosis.self_recovery);
    findings.splice(..0, leading);
}

/// Adds a finding for each gap (a reason to withhold a verdict) that no other finding explains.
pub(super) fn add_gaps(gaps: Vec<(Gap, String)>, diagnosis: &mut Diagnosis) {
    let has_cause = |is_wanted: fn(&Cause) -> bool| diagnosis.causes().any(is_wanted);
    let has_outage = diagnosis.is_down || has_cause(separates_nodes);
    let (has_refusal, has_non_member) =
        (has_cause(refuses_writes), has_cause(|it| matches!(it, Cause::NotMember { .. })));
    for (gap, detail) in gaps {
        let is_explained = match gap {
            Gap::Refuses => has_outage || has_refusal,
            Gap::Disagreement | Gap::NotSynced if has_non_member => true,
            _ => has_outage && CONSEQUENCES.contains(&gap),
        };
        if !is_explained {
            diagnosis.findings.push(finding(Cause::Gap { gap, detail }, SelfRecovery::Uncertain));
            diagnosis.self_recovery = diagnosis.self_recovery.max(SelfRecovery::Uncertain);
        }
    }
}

/// Whether this cause is known only from the pasted text, so that no remedy for it can be tried on the copy.
pub(super) fn is_only_in_text(cause: &Cause) -> bool {
    separates_nodes(cause) || refuses_writes(cause)
}

fn separates_nodes(cause: &Cause) -> bool {
    matches!(cause, Cause::Partition { .. } | Cause::WrongAddress { .. } | Cause::Forgotten { .. })
}

fn refuses_writes(cause: &Cause) -> bool {
    matches!(
        cause,
        Cause::FailedSave { .. } | Cause::MemoryFull { .. } | Cause::WritesPaused { .. }
    )
}

fn finding(cause: Cause, self_recovery: SelfRecovery) -> Finding {
    Finding { cause, evidence: Vec::new(), self_recovery }
}

/// Those of the `partitioned` nodes that are suspected by the node which reaches the most masters.
fn minority(world: &World, views: &[View], partitioned: &[ContainerIx]) -> Vec<ContainerIx> {
    let failing = Flags::FAIL.with(Flags::PFAIL);
    let partitioned_views = views.iter().filter(|it| partitioned.contains(&it.0)).map(|it| &it.1);
    let best_view = partitioned_views.max_by_key(|view| {
        view.nodes.iter().filter(|it| !it.slots.is_empty() && !it.flags.has(failing)).count()
    });
    let is_suspected = |ix| Some(best_view?.node(world.node_id(ix)?)?.flags.has(failing));
    partitioned.iter().copied().filter(|ix| is_suspected(*ix) == Some(true)).collect()
}
