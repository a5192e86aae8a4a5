//! The line above the ring: the most important fact about the keys at this moment.

use super::callouts::fullest_spike;
use super::source::Source;
use crate::numbers::{count_args, with_separators};
use crate::simulation::current_client::streams::percent;
use crate::simulation::run::view::server_state::Member;
use slotlab_common::i18n::{Arg, text};
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::view::data::{DataRing, Headline, KeyScale};

type Sentence = (&'static str, Vec<(&'static str, Arg)>);

pub(super) fn of(source: &Source<'_>, ring: &DataRing) -> Headline {
    let (id, args) = choose(source, ring);
    Headline {
        lead: text(source.lang, id, &args),
        rest: text(source.lang, &format!("{id}.rest"), &args),
    }
}

/// The message ID and the arguments of the headline that matters most.
fn choose(source: &Source<'_>, ring: &DataRing) -> Sentence {
    let keys = source.census.total();
    let with_count = |id, count: u32| (id, Vec::from(count_args(count)));
    let moved = || (0 < source.moved.total()).then(|| ("data-headline-moved", Vec::new()));
    match (keys.served, keys.unavailable, keys.lost) {
        (0, 0, 0) if source.has_unknown_keys => ("data-headline-pasted", Vec::new()),
        (0, 0, 0) => ("data-headline-empty", Vec::new()),
        (0, 0, 1..) => with_count("data-headline-lost", keys.lost),
        (_, 1.., _) => still_flagged(source).unwrap_or_else(|| unavailable(source)),
        (_, 0, lost) => moved()
            .filter(|_| source.moved.is_active())
            .or_else(|| hot_shard(source))
            .or_else(|| failed_requests(source).filter(|_| lost == 0 || source.hot_key.is_some()))
            .or_else(|| (0 < lost).then(|| with_count("data-headline-lost", lost)))
            .or_else(|| busiest_node(source))
            .or_else(|| despite_failure(source))
            .or_else(moved)
            .or_else(|| {
                fullest_spike(ring)
                    .map(|it| with_count("data-headline-spike", it.keys.served as u32))
            })
            .or_else(|| spread(source).filter(|_| ring.scale != KeyScale::Named))
            .unwrap_or(("data-headline-slots", Vec::new())),
    }
}

fn unavailable(source: &Source<'_>) -> Sentence {
    let keys = source.census.total();
    match (keys.lost as usize, missing_from_owner(source)) {
        (0, 0) => ("data-headline-unavailable", Vec::new()),
        (0, missing) => ("data-headline-missing", count_args(missing).into()),
        (lost, _) => {
            let mut args = Vec::from(count_args(keys.unavailable));
            args.extend([("lostCount", lost.into()), ("lost", with_separators(lost).into())]);
            ("data-headline-unavailable-and-lost", args)
        }
    }
}

/// A master with slots that answers again, but is still flagged FAIL by a node that refuses requests.
fn still_flagged(source: &Source<'_>) -> Option<Sentence> {
    let members = &source.scene.members.0;
    let flagged_by = |(index, observer): (usize, &Member)| {
        let cluster = source.run.world().node(observer.ix)?.cluster();
        let peers = observer
            .failing_peers
            .iter()
            .filter_map(|it| Some(cluster.peer(cluster.find(&it.id)?)));
        peers
            .filter(|it| it.has_failed() && it.owns_slots())
            .filter(|it| it.fail_time().ms() < it.pong_received().ms())
            .filter_map(|peer| members.iter().position(|it| it.id == Some(peer.id())))
            .find(|it| members[*it].is_responsive() && !source.scene.is_link_blocked(index, *it))
    };
    let mut refusing = members
        .iter()
        .enumerate()
        .filter(|(_, it)| it.is_responsive() && it.cluster_ok == Some(false));
    let master = &members[refusing.find_map(flagged_by)?];
    Some(("data-headline-flagged", vec![("node", master.name.as_str().into())]))
}

fn failed_requests(source: &Source<'_>) -> Option<Sentence> {
    /// A smaller percentage hardly changes the nodes' shares.
    const MIN_SHARE: u8 = 10;
    let share = source.shares.as_ref().and_then(|it| percent(it.failures(), it.total()))?;
    (MIN_SHARE <= share).then(|| ("data-headline-failed", vec![("share", u64::from(share).into())]))
}

/// The unavailable keys of slots that are served, such as those written to a master that was then replaced.
fn missing_from_owner(source: &Source<'_>) -> u32 {
    let availability = source.client.viewpoint().map_or(source.scene.service, |it| &it.service);
    let served = availability.spans.iter().filter(|span| span.status == SlotStatus::Served);
    served.map(|span| source.census.range(span.first, span.last).unavailable).sum()
}

fn despite_failure(source: &Source<'_>) -> Option<Sentence> {
    let members = source.scene.members.0.iter().zip(&source.nodes);
    let mut down = members.filter(|(member, node)| {
        !member.is_responsive() && Some(0) < node.keys.or(node.keys_at_exit)
    });
    down.next().map(|(_, node)| ("data-headline-served", vec![("node", node.name.as_str().into())]))
}

fn hot_shard(source: &Source<'_>) -> Option<Sentence> {
    /// With a smaller percentage, the requests so far do not show a busy shard.
    const MIN_SHARE: u8 = 45;
    let (members, master) =
        (source.scene.members, source.owner(Slot::of(source.hot_key?).number())?);
    let replicas = members.0.iter().zip(&source.nodes).filter(|(member, node)| {
        members.master_of(member) == Some(master) && node.share.is_some_and(|it| 0 < it)
    });
    let shard: Vec<_> =
        replicas.map(|(member, _)| member.ix).chain([members.0[master].ix]).collect();
    let share = source.shares.as_ref()?.of_nodes(&shard).filter(|it| MIN_SHARE <= *it)?;
    let args = vec![
        ("node", members.0[master].name.as_str().into()),
        ("replicas", (shard.len() - 1).into()),
        ("share", u64::from(share).into()),
    ];
    Some(("data-headline-hot", args))
}

fn busiest_node(source: &Source<'_>) -> Option<Sentence> {
    let node = source.nodes.iter().max_by_key(|node| node.share)?;
    let share = u64::from(node.share.filter(|it| 0 < *it)?);
    Some(("data-headline-traffic", vec![("share", share.into())]))
}

fn spread(source: &Source<'_>) -> Option<Sentence> {
    let owners = source.scene.service.owners();
    // Hashing does not explain the counts once a master has evicted keys.
    let mut nodes = owners.iter().filter_map(|ix| source.run.world().node(*ix));
    if nodes.any(|it| 0 < it.clients().stats.evicted_keys) {
        return None;
    }
    let counts: Vec<u32> =
        owners.iter().map(|ix| source.census.node(*ix).dbsize).collect::<Option<_>>()?;
    let (least, most) = (*counts.iter().min()? as usize, *counts.iter().max()? as usize);
    let args = vec![
        ("masters", counts.len().into()),
        ("least", with_separators(least).into()),
        ("most", with_separators(most).into()),
    ];
    (0 < least && least < most).then_some(("data-headline-spread", args))
}
