//! Checks the preconditions for a verdict before any fault is injected: the copy matches the captured cluster, and it
//! acknowledges writes.

use super::cluster::Member;
use super::node_state::{NodeState, unreachable_peer};
use super::{Cluster, Error, application, clients, data, listing};
use slotlab_client_tools::client::Library;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};

/// For how long the write rate is measured.
const MEASURE_TIME: Millis = Millis::from_s(2);
/// The share of the stated rate that must be acknowledged, in percent.
const MIN_RATE: u64 = 90;

/// Checks that a world which was started from a pasted listing is the cluster that the listing describes.
///
/// # Errors
/// [`Error::InputMismatch`] if it is not. A world from another source always passes.
pub fn check_listing(world: &World) -> Result<(), Error> {
    if listing::differences(world, Lang::En).is_empty() {
        return Ok(());
    }
    Err(Error::InputMismatch(
        Lang::ALL.map(|lang| listing::differences(world, lang).join(" ")).into(),
    ))
}

/// Compares a settled copy with the cluster that was captured.
pub(super) fn check_layout(cluster: &Cluster, copy: &World) -> Result<(), Error> {
    // Assumed passwords or versions are meant to change which replicas sync.
    let compares_sync = cluster.sync_settings == cluster.hash_sync_settings();
    let difference = |member: &Member| {
        let (before, now) = (member.state, NodeState::of(copy, member.ix));
        Some(match now {
            None => "what-if-differs-stopped",
            Some(now) if (now.master, now.slots) != (before.master, before.slots) => {
                "what-if-differs-role"
            }
            Some(now) if now.open_slots != before.open_slots => "what-if-differs-open-slots",
            Some(now) if compares_sync && now.is_synced && !before.is_synced => {
                "what-if-differs-syncing"
            }
            // With a network rule, the original's replication link may not have timed out yet when it was captured.
            _ if !cluster.rules.is_empty() => return None,
            Some(now) if compares_sync && !now.is_synced && before.is_synced => {
                "what-if-differs-no-sync"
            }
            Some(now) if now.is_synced && !has_data(cluster, copy, member) => {
                "what-if-differs-no-sync"
            }
            _ if member.unreachable.is_some() && unreachable_peer(copy, member.ix).is_none() => {
                "what-if-differs-reachability"
            }
            _ => return None,
        })
    };
    let Some((member, id)) = cluster.members.iter().find_map(|it| Some((it, difference(it)?)))
    else {
        return Ok(());
    };
    let peer = member.unreachable.map_or("", |ix| cluster.name(ix));
    let args = [("node", member.name.as_str().into()), ("peer", peer.into())];
    Err(Error::InputMismatch(Lang::ALL.map(|lang| text(lang, id, &args)).into()))
}

/// Fails if a node redirects clients to a hostname that another does not announce. The writers are never redirected.
pub(super) fn check_endpoints(cluster: &Cluster, world: &World) -> Result<(), Error> {
    const DIRECTIVE: &str = "cluster-preferred-endpoint-type";
    let member_with = |name, value| {
        let has_value = |it: &&Member| {
            world.node(it.ix).and_then(|node| node.config().get(name)).as_deref() == Some(value)
        };
        cluster.members.iter().find(has_value)
    };
    let Some(member) =
        member_with("cluster-announce-hostname", "").and(member_with(DIRECTIVE, "hostname"))
    else {
        return Ok(());
    };
    let args = [
        ("place", "redis.conf".into()),
        ("node", member.name.as_str().into()),
        ("what", format!("{DIRECTIVE} hostname; cluster-announce-hostname \"\"").into()),
    ];
    Err(Error::InputMismatch(
        Lang::ALL.map(|lang| text(lang, "procedure-gap-setting", &args)).into(),
    ))
}

/// Whether a replica has what was written to its master.
fn has_data(cluster: &Cluster, copy: &World, replica: &Member) -> bool {
    let tag = cluster.master_of(replica.ix).and_then(|master| master.hash_tag.as_deref());
    tag.is_none_or(|tag| data::has_key(copy, replica.ix, &data::key(tag)))
}

/// Writes to every master of a settled copy, and checks the rate of the acknowledgements.
pub(super) fn check_writes(cluster: &Cluster, mut copy: World) -> Result<(), Error> {
    let (place, start) = (clients::unaffected_place(cluster, &copy, &[]), copy.now());
    let writers: Vec<_> = cluster.masters().map(|master| (master, place)).collect();
    for (delay, action) in clients::start_writers(cluster, &writers) {
        copy.run_until(start + delay, &mut ());
        // A writer that does not start has no acknowledged writes.
        _ = copy.apply(&action, &mut ());
    }
    let from = copy.now() + clients::connect_time(cluster);
    copy.run_until(from + MEASURE_TIME + clients::connect_time(cluster), &mut ());
    let is_measured = |write: &&Operation| {
        write.kind == ClientKind::Application
            && (from..from + MEASURE_TIME).contains(&write.started_at)
    };
    let writes: Vec<_> =
        copy.history().writes().filter(is_measured).map(|it| (it.slot(), it)).collect();
    for master in cluster.masters() {
        let slot = master.hash_tag.as_ref().map(|tag| Slot::of(tag.as_bytes()));
        let master_writes = || writes.iter().filter(|(it, _)| *it == slot).map(|(_, write)| *write);
        let acknowledged =
            master_writes().filter(|it| it.outcome == Outcome::Acknowledged).count() as u64;
        if acknowledged < cluster.write_rate * MEASURE_TIME.0 / 1000 * MIN_RATE / 100 {
            let error = master_writes().find_map(|write| write.reply()?.as_error());
            return Err(too_few_writes(cluster, master, acknowledged, error));
        }
    }
    Ok(())
}

/// Checks that the chosen library writes to every master of a settled copy without an error.
pub(super) fn check_client(cluster: &Cluster, settled: &World) -> Result<(), Error> {
    let Some(client) = &cluster.client else { return Ok(()) };
    let (mut copy, place) = (settled.clone(), clients::unaffected_place(cluster, settled, &[]));
    for master in cluster.masters() {
        // An application that does not start has no acknowledged writes.
        _ = copy.apply(&application::start(cluster, client, master, place), &mut ());
    }
    copy.run_until(copy.now() + application::MAP_AGE + clients::connect_time(cluster), &mut ());
    let ended_calls = application::calls(&copy).filter(|call| call.ended_at.is_some());
    let calls: Vec<_> = ended_calls.map(|call| (call.slot(), call)).collect();
    for master in cluster.masters() {
        let slot = master.hash_tag.as_ref().map(|tag| Slot::of(tag.as_bytes()));
        let last_call = calls.iter().rfind(|(it, _)| *it == slot).map(|(_, call)| *call);
        let error = last_call.and_then(Operation::caller_error);
        let id = match last_call {
            Some(call) if call.outcome == Outcome::Acknowledged => continue,
            Some(call)
                if call.was_redirected() && client.preset().library == Library::Standalone =>
            {
                "what-if-client-no-writes.redirected"
            }
            _ if error.is_some() => "what-if-client-no-writes.error",
            _ => "what-if-client-no-writes",
        };
        let args = [
            ("client", client.preset().title().into()),
            ("node", master.name.as_str().into()),
            ("error", error.unwrap_or_default().into()),
        ];
        return Err(Error::NoWrites(Lang::ALL.map(|lang| text(lang, id, &args)).into()));
    }
    Ok(())
}

fn too_few_writes(cluster: &Cluster, master: &Member, count: u64, error: Option<&str>) -> Error {
    let id = match (count, error) {
        (0, Some(_)) => "what-if-no-writes-error",
        (0, None) if 0 < cluster.wait_replicas => "what-if-no-writes-wait",
        (0, None) => "what-if-no-writes",
        _ => "what-if-slow-writes",
    };
    let args = [
        ("node", master.name.as_str().into()),
        ("error", error.unwrap_or_default().into()),
        ("wait", u64::from(cluster.wait_replicas).into()),
        ("count", (count * 1000 / MEASURE_TIME.0).into()),
        ("rate", cluster.write_rate.into()),
    ];
    Error::NoWrites(Lang::ALL.map(|lang| text(lang, id, &args)).into())
}
