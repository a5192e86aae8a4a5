//! Builds the short cluster status shown in the status pill, based only on the answers that clients get.
//!
//! Examples: `Cluster ok, all slots served`; `5461 slots silent, 7001 does not answer`; `Cluster down, no slot served`.
//! A node's own view is ignored, because an isolated replica may consider the whole cluster down.

use crate::simulation::current_client::Obstacle;
use crate::simulation::run::Run;
use crate::simulation::run::formation::is_forming;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::diagnosis::has_never_synced;
use slotlab_engine::sim::availability::{SlotAvailability, SlotStatus};
use slotlab_engine::sim::key_census::Viewpoint;
use slotlab_engine::sim::{ContainerState, World};

/// The content of the status pill.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PillState {
    /// The CSS classes: `pill`, `pill weak` (all slots are served, but not all nodes run), `pill held` (writes wait),
    /// `pill idle`, `pill down` or `pill warn`.
    pub tone: &'static str,
    /// The headline, such as `Cluster ok`.
    pub title: String,
    /// The detail, such as `all slots served`.
    pub detail: String,
}

/// The state at the cursor of a run.
pub fn of(lang: Lang, run: &Run) -> PillState {
    let name = |ix: ContainerIx| run.name_of(ix);
    let service = run.world().availability();
    if is_forming(run, &service) {
        let detail = running(lang, run.world(), run.shown_servers());
        return PillState { tone: "pill idle", title: word(lang, "state-forming"), detail };
    }
    let state = describe(lang, run.world(), &service, run.shown_servers(), &name);
    if state.tone == "pill" && has_unsynced_replica(run) {
        return PillState { tone: "pill weak", detail: word(lang, "state-first-sync"), ..state };
    }
    state
}

/// The state for a client that may be behind a partition, or have a stale slot map.
pub(crate) fn for_client(
    lang: Lang,
    run: &Run,
    own_view: Option<&(Obstacle, Viewpoint)>,
) -> PillState {
    let Some((obstacle, Viewpoint { service, .. })) = own_view else { return of(lang, run) };
    let plain = describe(lang, run.world(), service, run.shown_servers(), &|ix| run.name_of(ix));
    let missing = u32::from(Slot::COUNT) - service.up();
    if missing == 0 {
        return plain;
    }
    let id = if *obstacle == Obstacle::Partition { "state-split" } else { "state-stale-map" };
    let is_read_only = service.count(SlotStatus::is_read_only) == missing;
    let detail = if is_read_only {
        plain.title
    } else {
        text(lang, "state-for-this-client", &[("count", u64::from(missing).into())])
    };
    PillState { tone: plain.tone, title: word(lang, id), detail }
}

fn describe(
    lang: Lang,
    world: &World,
    service: &SlotAvailability,
    servers: &[ContainerIx],
    name: &dyn Fn(ContainerIx) -> String,
) -> PillState {
    let state = |tone, title: String, detail: String| PillState { tone, title, detail };
    let count = |id: &str, count: u32| text(lang, id, &[("count", u64::from(count).into())]);
    let (served, held) = (service.up(), service.up() - service.served());
    let silent = service.count(|answer| matches!(answer, SlotStatus::Silent(_))) - held;
    let refused = service.count(|answer| matches!(answer, SlotStatus::Refused(_)));
    let unowned = service.count(|answer| answer == SlotStatus::Unowned);
    let all = u32::from(Slot::COUNT);
    if unowned == all {
        let detail = match pending_job(world) {
            Some(job) => text(lang, "state-job-pending", &[("who", world.name(job).into())]),
            None => running(lang, world, servers),
        };
        return state("pill idle", word(lang, "state-no-cluster"), detail);
    }
    let lacks = |answer: SlotStatus| !answer.is_up();
    if served < all && service.count(SlotStatus::is_read_only) == all - served {
        return state(
            "pill warn",
            count("state-read-only", refused),
            describe_owners(lang, service, lacks, name),
        );
    }
    if served == 0 {
        return state("pill down", word(lang, "state-down"), word(lang, "state-none-served"));
    }
    if served == all && 0 < held {
        let who = describe_owners(lang, service, |answer| answer == SlotStatus::HELD, name);
        return state("pill held", word(lang, "state-held"), who);
    }
    if served == all {
        let down = servers.iter().filter(|ix| is_down(world, **ix)).count();
        let detail = match (service.cut_off.len(), down) {
            (0, 0) => return state("pill", word(lang, "state-ok"), word(lang, "state-all-served")),
            (0, down) => count("state-nodes-down", down as u32),
            (away, 0) => count("state-cut-off", away as u32),
            (away, down) => count("state-nodes-away", (away + down) as u32),
        };
        return state("pill weak", word(lang, "state-ok"), detail);
    }
    let title = match (silent, refused, unowned) {
        (0, 0, _) => count("state-unowned", unowned),
        (0, _, 0) => count("state-refused", refused),
        (_, 0, 0) => count("state-silent", silent),
        // With several kinds of problem, the total is more useful than the count of one kind.
        _ => count("state-not-served", all - served),
    };
    state("pill warn", title, describe_owners(lang, service, lacks, name))
}

/// Whether a replica cannot take over yet, because it has not had its first copy. A master that was just replaced
/// has the data already.
fn has_unsynced_replica(run: &Run) -> bool {
    let world = run.world();
    world.nodes().any(|(ix, node)| {
        node.cluster().is_replica()
            && has_never_synced(world, ix)
            && run.stories().all().all(|it| it.node != ix)
    })
}

/// A container whose `redis-cli` or script has not finished, and may still create the cluster.
fn pending_job(world: &World) -> Option<ContainerIx> {
    let is_job = |own: &Container| matches!(own.program, Program::Cli { .. } | Program::Shell(_));
    world.container_ixs().find(|&ix| {
        world.spec().container(ix).is_some_and(is_job)
            && !matches!(world.state(ix), ContainerState::Absent | ContainerState::Exited(_))
    })
}

/// Whether a server was running earlier and is down.
fn is_down(world: &World, ix: ContainerIx) -> bool {
    match world.state(ix) {
        ContainerState::Exited(_) => true,
        ContainerState::Starting => world.node_id(ix).is_some(),
        // It was already down in the pasted listing.
        ContainerState::Created => world.spec().container(ix).is_some_and(|own| own.starts_stopped),
        _ => false,
    }
}

/// Names the owner of the slots whose answer matches `is`, or gives the number of owners if there are several.
fn describe_owners(
    lang: Lang,
    service: &SlotAvailability,
    is: fn(SlotStatus) -> bool,
    name: &dyn Fn(ContainerIx) -> String,
) -> String {
    let spans = service.spans.iter().filter(|span| is(span.status));
    let mut owners: Vec<ContainerIx> = spans.filter_map(|span| span.owner).collect();
    owners.arrange(Ord::cmp);
    owners.dedup();
    match owners[..] {
        [] => String::new(),
        [one] => text(lang, "state-of-one", &[("who", name(one).into())]),
        _ => text(lang, "state-of-many", &[("count", owners.len().into())]),
    }
}

/// `6 servers`, or `5 of 6 servers run`.
fn running(lang: Lang, world: &World, servers: &[ContainerIx]) -> String {
    let up = |ix: &&ContainerIx| world.state(**ix) == ContainerState::Running;
    let up = servers.iter().filter(up).count();
    let args = [("up", Arg::from(up)), ("all", servers.len().into())];
    text(lang, if up == servers.len() { "state-servers" } else { "state-some-servers" }, &args)
}
