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
    let availability = run.world().availability();
    if is_forming(run, &availability) {
        let detail = running(lang, run.world(), run.shown_servers());
        return PillState { tone: "pill idle", title: word(lang, "state-forming"), detail };
    }
    let state = describe(lang, run.world(), &availability, run.shown_servers(), &name);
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
    let Some((obstacle, Viewpoint { service: availability, .. })) = own_view else {
        return of(lang, run);
    };
    let base_state =
        describe(lang, run.world(), availability, run.shown_servers(), &|ix| run.name_of(ix));
    let missing = u32::from(Slot::COUNT) - availability.up();
    if missing == 0 {
        return base_state;
    }
    let id = if *obstacle == Obstacle::Partition { "state-split" } else { "state-stale-map" };
    let is_read_only = availability.count(SlotStatus::is_read_only) == missing;
    let detail = if is_read_only {
        base_state.title
    } else {
        text(lang, "state-for-this-client", &[("count", u64::from(missing).into())])
    };
    PillState { tone: base_state.tone, title: word(lang, id), detail }
}

/// The pill for this availability. A held slot is `Silent` too, but counts as up: its writes only wait.
fn describe(
    lang: Lang,
    world: &World,
    availability: &SlotAvailability,
    servers: &[ContainerIx],
    name: &dyn Fn(ContainerIx) -> String,
) -> PillState {
    let pill = |tone, title: String, detail: String| PillState { tone, title, detail };
    let count_text =
        |id: &str, count_text: u32| text(lang, id, &[("count", u64::from(count_text).into())]);
    let (up_count, held) = (availability.up(), availability.up() - availability.served());
    let silent = availability.count(|status| matches!(status, SlotStatus::Silent(_))) - held;
    let refused = availability.count(|status| matches!(status, SlotStatus::Refused(_)));
    let unowned = availability.count(|status| status == SlotStatus::Unowned);
    let slot_count = u32::from(Slot::COUNT);
    if unowned == slot_count {
        let detail = match pending_job(world) {
            Some(job) => text(lang, "state-job-pending", &[("who", world.name(job).into())]),
            None => running(lang, world, servers),
        };
        return pill("pill idle", word(lang, "state-no-cluster"), detail);
    }
    let is_not_up = |status: SlotStatus| !status.is_up();
    if up_count < slot_count
        && availability.count(SlotStatus::is_read_only) == slot_count - up_count
    {
        return pill(
            "pill warn",
            count_text("state-read-only", refused),
            describe_owners(lang, availability, is_not_up, name),
        );
    }
    if up_count == 0 {
        return pill("pill down", word(lang, "state-down"), word(lang, "state-none-served"));
    }
    if up_count == slot_count && 0 < held {
        let owners = describe_owners(lang, availability, |status| status == SlotStatus::HELD, name);
        return pill("pill held", word(lang, "state-held"), owners);
    }
    if up_count == slot_count {
        let down = servers.iter().filter(|ix| is_down(world, **ix)).count();
        let detail = match (availability.cut_off.len(), down) {
            (0, 0) => return pill("pill", word(lang, "state-ok"), word(lang, "state-all-served")),
            (0, down) => count_text("state-nodes-down", down as u32),
            (cut_off_count, 0) => count_text("state-cut-off", cut_off_count as u32),
            (cut_off_count, down) => count_text("state-nodes-away", (cut_off_count + down) as u32),
        };
        return pill("pill weak", word(lang, "state-ok"), detail);
    }
    let title = match (silent, refused, unowned) {
        (0, 0, _) => count_text("state-unowned", unowned),
        (0, _, 0) => count_text("state-refused", refused),
        (_, 0, 0) => count_text("state-silent", silent),
        // With several kinds of problem, the total is more useful than the count of one kind.
        _ => count_text("state-not-served", slot_count - up_count),
    };
    pill("pill warn", title, describe_owners(lang, availability, is_not_up, name))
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
    let is_job = |container_spec: &Container| {
        matches!(container_spec.program, Program::Cli { .. } | Program::Shell(_))
    };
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
        ContainerState::Created => {
            world.spec().container(ix).is_some_and(|container_spec| container_spec.starts_stopped)
        }
        _ => false,
    }
}

/// Names the owner of the slots whose status matches `predicate`, or gives the number of owners if there are several.
fn describe_owners(
    lang: Lang,
    availability: &SlotAvailability,
    predicate: fn(SlotStatus) -> bool,
    name: &dyn Fn(ContainerIx) -> String,
) -> String {
    let spans = availability.spans.iter().filter(|span| predicate(span.status));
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
