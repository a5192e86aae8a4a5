//! Records the state of each pasted server that its files cannot hold, such as memory use and replication links, and
//! the assumptions made where the text does not show it.

use super::addresses;
use super::attribution::{AttributedReply, closest};
use super::faults::full_memory;
use super::gaps::Gaps;
use super::members::{Member, own_views};
use super::note::PasteNote;
use super::outdated::is_failing;
use super::replies::Reply;
use super::{PLAUSIBLE_UNIX_MS, ParsedPaste};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::variables::gaps::ListingGap as Gap;
use slotlab_common::model::variables::listed::ListedLink;
use slotlab_common::primitives::NodeId;

/// The times in a view and in `INFO` may differ by this much, because they are rounded and read one after the other.
const CLOCK_TOLERANCE_S: u64 = 3;

/// Records memory use and key counts, and adds a gap for each reply that the simulated copy cannot match.
pub(super) fn record_info(
    replies: &[AttributedReply<'_>],
    members: &mut [Member<'_>],
    gaps: &mut Gaps,
) {
    let largest = |at: usize, read: &dyn Fn(&Reply) -> Option<u64>| {
        let with_value: Vec<&AttributedReply<'_>> =
            replies.iter().filter(|it| read(it.reply).is_some()).collect();
        let max = |all: &[&AttributedReply<'_>]| all.iter().filter_map(|it| read(it.reply)).max();
        max(&closest(&with_value, at)).or(max(&with_value))
    };
    for (at, member) in members.iter_mut().enumerate() {
        member.listed.used_memory = largest(at, &|it| it.number("used_memory"));
        member.listed.keys = largest(at, &|it| it.part("db0", "keys=")?.parse().ok());
    }
    let replicas =
        |id| members.iter().filter(|it| !it.is_down && it.line.master == Some(id)).count();
    let replica_counts: Vec<u64> = members.iter().map(|it| replicas(it.line.id) as u64).collect();
    for AttributedReply { reply, members: possible } in replies {
        let count = reply.number("connected_slaves");
        if let Some(count) =
            count.filter(|count| possible.iter().all(|at| *count < replica_counts[*at]))
        {
            gaps.add(Gap::NotSynced, &format!("connected_slaves:{count}"));
        }
        if full_memory(reply).is_some() {
            gaps.add(Gap::Refuses, "used_memory > maxmemory");
        }
        if let [at] = possible[..] {
            let listed = &mut members[at].listed;
            listed.has_info |= reply.field("role").is_some();
            listed.offset = reply.number("slave_repl_offset").or(listed.offset);
            listed.has_data |= reply.field("db0").is_some() || Some(1) < listed.offset;
            listed.link = match reply.field("master_link_down_since_seconds") {
                Some("-1") => Some(ListedLink::NeverUp),
                Some(seconds) => seconds.parse().ok().map(ListedLink::DownFor),
                None => listed.link.filter(|_| reply.field("master_link_status") != Some("up")),
            };
        }
    }
}

/// For the replicas of a master that is down, fills in the link state that the text does not show.
pub(super) fn record_outage(
    pasted: &ParsedPaste,
    members: &mut [Member<'_>],
    gaps: &mut Gaps,
    notes: &mut Vec<PasteNote>,
) {
    let masters = || members.iter().filter(|it| !it.line.slots.is_empty());
    let (all, up) = (masters().count(), masters().filter(|it| !it.is_down).count());
    let has_majority = all < 2 * up;
    if up < all && !has_majority {
        notes.push(PasteNote::new(
            0,
            "paste-no-majority",
            [("count", up.to_string()), ("all", all.to_string())],
        ));
    }
    let lost: Vec<&NodeLine> = masters().filter(|it| it.is_down).map(|it| it.line).collect();
    for master in lost {
        gaps.add_node(Gap::AssumedStopped, master.id);
        let is_replica = |it: &&mut Member<'_>| !it.is_down && it.line.master == Some(master.id);
        let silence = silence_s(pasted, master.id);
        for Member { listed, .. } in members.iter_mut().filter(is_replica).filter(|_| 0 < silence) {
            listed.is_behind = matches!(listed.link, Some(ListedLink::DownFor(it)) if silence + CLOCK_TOLERANCE_S < it);
        }
        for replica in members.iter_mut().filter(is_replica).filter(|it| it.listed.link.is_none()) {
            let (gap, link) = if !has_majority || replica.no_failover {
                // It goes on replicating from whichever server has taken its master's address.
                let is_linked = addresses::is_unknown(master);
                let seconds = if is_linked { 0 } else { silence };
                (Gap::AssumedInSync, ListedLink::AssumedDownFor(seconds))
            } else if master.flags.has(Flags::FAIL) {
                (Gap::Unexplained, ListedLink::Unexplained)
            } else {
                // After a long silence a majority would have marked it as failed, so the others could still reach the
                // master.
                (Gap::AssumedInSync, ListedLink::AssumedDownFor(0))
            };
            replica.listed.link = Some(link);
            gaps.add_node(gap, replica.line.id);
        }
    }
}

/// The seconds since any view had a pong from the node; 0 if the text has no times.
fn silence_s(pasted: &ParsedPaste, id: NodeId) -> u64 {
    let lines = || pasted.views.iter().flat_map(|view| &view.topology.nodes);
    let pong =
        |node: &NodeLine| Some(node.pong_received).filter(|ms| PLAUSIBLE_UNIX_MS.contains(ms));
    let last_pong = lines().filter(|node| node.id == id).filter_map(pong).max();
    lines()
        .filter_map(pong)
        .max()
        .zip(last_pong)
        .map_or(0, |(now, last_pong)| (now - last_pong) / 1000)
}

/// Records which nodes answered, which have no address or a new one, and which cannot reach each other.
pub(super) fn record_reachability(
    pasted: &ParsedPaste,
    moved: &[NodeId],
    members: &mut [Member<'_>],
    gaps: &mut Gaps,
) {
    let views = own_views(pasted);
    for member in members {
        let (me, listed) = (member.line.id, &mut member.listed);
        let suspects_me =
            |id: &NodeId| views.get(id).and_then(|it| it.topology.node(me)).is_some_and(is_failing);
        let peers = views.get(&me).into_iter().flat_map(|view| &view.topology.nodes);
        member.unreachable =
            peers.filter(|it| is_failing(it)).map(|it| it.id).filter(suspects_me).collect();
        listed.has_view = views.contains_key(&me);
        listed.has_moved = moved.contains(&me);
        listed.has_no_address = addresses::is_unknown(member.line);
        listed.is_cut_off =
            !listed.has_moved && member.unreachable.iter().any(|it| !moved.contains(it));
        if listed.is_cut_off {
            gaps.add_node(Gap::CutOff, me);
        }
        if listed.has_no_address && !member.is_down {
            gaps.add_node(Gap::AssumedRunning, me);
        }
    }
}
