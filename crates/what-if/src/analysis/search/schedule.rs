//! Generates random schedules of faults, and turns them into actions. The generator knows which nodes form a shard, but
//! nothing about the goal.

use crate::analysis::case::isolation;
use crate::analysis::{Cluster, Error, application, clients};
use serde::{Deserialize, Serialize};
use slotlab_common::model::fault::FaultKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Rng};
use slotlab_engine::sim::{Action, Place, World};

const MAX_FAULTS: u64 = 4;
/// Clients write for this long before the first fault.
const LEAD_IN: u64 = 1000;

/// A kind of fault that a search may use.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum SearchFault {
    /// Kills a node, which stays down.
    Kill,
    /// Kills a node and starts it again after a while.
    Restart,
    /// Suspends a node's process for a while.
    Pause,
    /// Cuts off up to three nodes from the others for a while.
    Partition,
    /// Sends `CLUSTER FAILOVER FORCE` to a node.
    Failover,
    /// Makes a node execute its clients' commands and close their connections before it replies.
    Disconnect,
}

impl SearchFault {
    /// Every kind, in the order in which a parsed list holds them.
    pub const ALL: [SearchFault; 6] = [
        SearchFault::Kill,
        SearchFault::Restart,
        SearchFault::Pause,
        SearchFault::Partition,
        SearchFault::Failover,
        SearchFault::Disconnect,
    ];

    /// The word that selects this kind in the option `faults`.
    pub const fn name(self) -> &'static str {
        match self {
            SearchFault::Kill => "kill",
            SearchFault::Restart => "restart",
            SearchFault::Pause => "pause",
            SearchFault::Partition => "partition",
            SearchFault::Failover => "failover",
            SearchFault::Disconnect => "disconnect",
        }
    }

    /// The search's name for a fault's name or alias. Any other word is returned as it is.
    pub fn own_name(word: &str) -> &str {
        let fault = match FaultKind::named(word.trim()) {
            Some(FaultKind::Kill) => SearchFault::Kill,
            Some(FaultKind::Restart | FaultKind::Crash) => SearchFault::Restart,
            Some(FaultKind::Freeze) => SearchFault::Pause,
            Some(FaultKind::CutOff) => SearchFault::Partition,
            _ => return word.trim(),
        };
        fault.name()
    }

    /// Parses comma-separated names. Their order does not matter.
    pub(super) fn parse(text: &str) -> Result<Vec<SearchFault>, Error> {
        let names: Vec<&str> = text.split(',').map(SearchFault::own_name).collect();
        let known = SearchFault::ALL.map(SearchFault::name);
        match names.iter().find(|name| !known.contains(name)) {
            Some(name) => Err(Error::UnknownChoice {
                name: "faults".into(),
                value: (*name).into(),
                known: known.join(", "),
            }),
            None => Ok(SearchFault::ALL
                .into_iter()
                .filter(|kind| names.contains(&kind.name()))
                .collect()),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Event {
    /// A client starts writing to this master's shard, from outside or from the master's own machine.
    Write {
        master: ContainerIx,
        is_beside: bool,
    },
    /// The process is killed for good.
    Kill(ContainerIx),
    /// The process is killed, and started again after this long.
    Restart(ContainerIx, Millis),
    Pause(ContainerIx, Millis),
    /// These nodes are cut off from all others for this long.
    Partition(Vec<ContainerIx>, Millis),
    /// `CLUSTER FAILOVER FORCE` on a node.
    Failover(ContainerIx),
    /// A node executes its clients' commands, and closes their connections before it replies.
    Disconnect(ContainerIx),
}

/// One operation on a copy of the cluster.
pub(super) enum Step {
    Act(Action),
    /// Opens an operator's redis-cli with this action.
    Connect(ContainerIx, Action),
    /// Types `CLIENT KILL` into the operator's redis-cli for this node.
    KillClients(ContainerIx),
}

/// Events with their times since the start of the run, in order.
pub(crate) type Schedule = Vec<(Millis, Event)>;

/// A schedule whose faults mostly hit one shard, which two clients write to.
pub(super) fn generate(cluster: &Cluster, kinds: &[SearchFault], rng: &mut Rng) -> Schedule {
    let masters: Vec<ContainerIx> = cluster.masters().map(|master| master.ix).collect();
    let master = pick(&masters, rng);
    let shard: Vec<ContainerIx> = [master].into_iter().chain(cluster.replicas(master)).collect();
    let members: Vec<ContainerIx> = cluster.members.iter().map(|member| member.ix).collect();
    let node = |rng: &mut Rng| pick(if rng.below(4) == 0 { &members } else { &shard }, rng);
    let timeout = cluster.node_timeout().0;
    // Shorter than any failure detection, or long enough for a failover. Multiples of 100 ms keep the printed steps
    // readable.
    let span = |rng: &mut Rng| {
        Millis(
            100 + 100 * if rng.below(3) == 0 { rng.below(5) } else { rng.below(timeout / 40 + 30) },
        )
    };
    let mut schedule: Schedule =
        [false, true].map(|is_beside| (Millis(0), Event::Write { master, is_beside })).into();
    let mut at = if cluster.client.is_some() { application::MAP_AGE.0 } else { LEAD_IN };
    for _ in 0..=rng.below(MAX_FAULTS) {
        let event = match pick(kinds, rng) {
            SearchFault::Kill => Event::Kill(node(rng)),
            SearchFault::Restart => Event::Restart(node(rng), span(rng)),
            SearchFault::Pause => Event::Pause(node(rng), span(rng)),
            SearchFault::Failover => Event::Failover(node(rng)),
            SearchFault::Disconnect => Event::Disconnect(node(rng)),
            SearchFault::Partition => {
                let mut nodes: Vec<ContainerIx> = (0..=rng.below(3)).map(|_| node(rng)).collect();
                nodes.arrange(Ord::cmp);
                nodes.dedup();
                Event::Partition(nodes, span(rng))
            }
        };
        schedule.push((Millis(at), event));
        at += span(rng).0;
    }
    schedule
}

fn pick<T: Copy>(all: &[T], rng: &mut Rng) -> T {
    all[rng.below(all.len() as u64) as usize]
}

/// The steps of a schedule with their times, in order.
pub(super) fn steps(cluster: &Cluster, world: &World, schedule: &Schedule) -> Vec<(Millis, Step)> {
    let mut steps = Vec::new();
    for (at, event) in schedule {
        let mut add =
            |after: Millis, action| steps.push((Millis(at.0 + after.0), Step::Act(action)));
        let now = Millis(0);
        match event {
            Event::Write { master, is_beside } => {
                let place = if *is_beside {
                    Place::Container(*master)
                } else {
                    clients::unaffected_place(cluster, world, &[*master])
                };
                let client = Vec::from_iter(cluster.member(*master).map(|master| (master, place)));
                for (delay, action) in clients::start(cluster, &client) {
                    add(delay, action);
                }
            }
            Event::Kill(ix) => add(now, Action::KillProcess(*ix)),
            Event::Restart(ix, span) => {
                add(now, Action::KillProcess(*ix));
                add(*span, Action::Start(*ix));
            }
            Event::Pause(ix, span) => {
                add(now, Action::Pause(*ix));
                add(*span, Action::Resume(*ix));
            }
            Event::Partition(nodes, span) => {
                add(now, Action::Rule(isolation(nodes)));
                add(*span, Action::RemoveRule(isolation(nodes)));
            }
            Event::Disconnect(ix) => steps.extend(disconnect(cluster, world, *ix, *at)),
            Event::Failover(ix) => {
                add(now, clients::command(world, *ix, &["CLUSTER", "FAILOVER", "FORCE"]))
            }
        }
    }
    steps.arrange_by(|(at, _)| *at);
    steps
}

/// The steps that make a node execute its clients' commands and close their connections before it replies. It is paused
/// until the next commands and `CLIENT KILL` have arrived, so that it reads them together.
fn disconnect(
    cluster: &Cluster,
    world: &World,
    ix: ContainerIx,
    at: Millis,
) -> [(Millis, Step); 4] {
    let (place, margin) =
        (clients::unaffected_place(cluster, world, &[ix]), clients::connect_time(cluster).0);
    let open = Action::OpenClient { at: place, argv: clients::cli_options(world, place, ix) };
    let killed_at = at.0 + 2 * margin + application::interval(cluster).0;
    [
        (at, Step::Connect(ix, open)),
        (Millis(at.0 + margin), Step::Act(Action::Pause(ix))),
        (Millis(killed_at), Step::KillClients(ix)),
        (Millis(killed_at + margin), Step::Act(Action::Resume(ix))),
    ]
}

/// The schedules that lack one event, or one node of a partition.
pub(super) fn shrink_candidates(schedule: &Schedule) -> Vec<Schedule> {
    let mut candidates: Vec<Schedule> = (0..schedule.len())
        .rev()
        .map(|index| [&schedule[..index], &schedule[index + 1..]].concat())
        .collect();
    for (index, (at, event)) in schedule.iter().enumerate() {
        let Event::Partition(nodes, span) = event else { continue };
        for left_out in (0..nodes.len()).filter(|_| 1 < nodes.len()) {
            let mut candidate = schedule.clone();
            candidate[index] = (
                *at,
                Event::Partition([&nodes[..left_out], &nodes[left_out + 1..]].concat(), *span),
            );
            candidates.push(candidate);
        }
    }
    candidates
}
