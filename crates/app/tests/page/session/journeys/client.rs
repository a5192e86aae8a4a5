//! Checks what is drawn about the client against commands in a copy of the world: its hops, and what it gets behind a
//! partition or with a stale map. Also checks the timers of the masters.

use super::findings::{Findings, number_before};
use super::key_probe::FoundKeys;
use super::probe::{ALL_SLOTS, Cluster, key_in, slot_of};
use crate::tab::Tab;
use crate::view::View;
use slotlab_app::inspect::drawn_client;
use slotlab_app::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Reply;
use slotlab_engine::sim::World;
use slotlab_ui_protocol::view::data::{DrawnHop, KeyMark};
use slotlab_ui_protocol::view::disc::Disc;
use std::collections::BTreeSet;

fn hops(view: &View) -> &[DrawnHop] {
    view.data.ring.as_ref().map_or(&[], |it| &it.client.hops)
}

/// The key of a journey's own `SET`, which no other step writes.
fn new_key(view: &View) -> Option<&str> {
    hops(view)
        .first()?
        .text
        .strip_prefix("SET ")
        .filter(|it| it.starts_with('{') && !it.contains([':', '…']))
}

/// The reply that is drawn is the one that the same node gave a moment earlier, or gives now.
pub(super) fn check_first_reply(tab: &Tab, before: &World, findings: &mut Findings) {
    let (view, run) = (tab.view(), tab.session.run.as_ref().expect("it runs"));
    let (Some(key), [sent, reply, ..]) = (new_key(&view), hops(&view)) else { return };
    let found = [before, run.world()].map(|world| {
        let replies = Cluster::observe(world, &[]).ask(sent.nodes[0], &[format!("SET {key} 99")]);
        replies.first().map(|it| it.as_error().unwrap_or("OK").to_owned())
    });
    let words: Vec<_> = reply.text.split(" → ").collect();
    let is_same = |error: &String| {
        let target =
            words.get(1).map(|name| run.world().local_address(tab.node(name)).port().to_string());
        error.starts_with(words[0]) && target.is_none_or(|port| error.ends_with(&port))
    };
    let holds = sent.nodes == reply.nodes
        && (reply.text == "no reply" || found.iter().flatten().any(is_same));
    findings.require(holds, "hop: reply", reply, found);
}

/// A replica has the key if its copy is drawn, and a node lacks it where it is missing or lost.
pub(super) fn check_copies(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let Some(key) = new_key(view) else { return };
    for hop in hops(view) {
        let has_key = match hop.text.as_str() {
            "copy" => true,
            "no copy" | "write lost" => false,
            _ => continue,
        };
        for node in &hop.nodes {
            if let [Reply::Array(names)] = &cluster.ask_now(*node, &[format!("KEYS {key}")])[..] {
                findings.require(
                    names.is_empty() != has_key,
                    "hop: copy",
                    (&hop.text, run.name_of(*node)),
                    names,
                );
            }
        }
    }
}

/// A master that has waited has a ping without a reply, and that ping is at least as old.
pub(super) fn check_timers(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    for label in &view.stage.labels {
        let waited = label
            .lines
            .iter()
            .find_map(|it| it.text.strip_prefix("waited ")?.split(' ').next()?.parse::<f64>().ok());
        let gap = |it: &Disc| label.area.distance(it.at) - it.radius;
        let named = view.stage.discs.iter().find(|it| label.lines[0].text == it.name);
        let nearest = view.stage.discs.iter().min_by(|a, b| gap(a).total_cmp(&gap(b)));
        let Some((waited, disc)) =
            waited.zip(named.or(nearest)).filter(|it| !cluster.is_busy(it.1.ix))
        else {
            continue;
        };
        let now = run.world().now().0.saturating_add_signed(run.world().clock_offset(disc.ix));
        let now = slotlab_common::primitives::Time(now).unix_ms();
        let pings = cluster
            .tables
            .get(&disc.ix)
            .into_iter()
            .flatten()
            .filter(|it| 0 < it.ping_sent && !it.has("fail"));
        let oldest = pings.map(|it| now.saturating_sub(it.ping_sent) as f64 / 1e3).reduce(f64::max);
        findings.require(
            oldest.is_some_and(|it| waited <= it + 0.01),
            "timer",
            (&disc.name, waited),
            oldest,
        );
    }
}

/// The header and the dots of a client that does not get what one on the host with a current map gets.
pub(super) fn check_own_view(tab: &Tab, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let run = tab.session.run.as_ref().expect("it runs");
    let (place, map) = drawn_client(&tab.session).expect("it runs");
    if run.shown_servers().iter().any(|ix| cluster.is_busy(*ix)) {
        return;
    }
    let reached: Vec<ContainerIx> = run
        .shown_servers()
        .iter()
        .copied()
        .filter(|it| !cluster.ask_from(place, *it, &["PING".into()]).is_empty())
        .collect();
    // A library that has no connection to the node in its map asks no other.
    let is_asked = |slot: usize| {
        let cached = map
            .iter()
            .find(|it| (it.first.index()..=it.last.index()).contains(&slot))
            .and_then(|it| it.node);
        view.top_bar.state != "Stale map" || cached.is_none_or(|it| reached.contains(&it))
    };
    let names: Vec<String> =
        FoundKeys::observe(run.world(), run.shown_servers(), cluster).stored.into_iter().collect();
    let gets: Vec<String> = names.iter().map(|it| format!("EXISTS {it}")).collect();
    let mut readable = BTreeSet::new();
    for node in &reached {
        let found = names.iter().zip(cluster.ask_from(place, *node, &gets));
        readable.extend(
            found
                .filter(|(name, it)| *it == Reply::Int(1) && is_asked(slot_of(name)))
                .map(|it| it.0.as_bytes()),
        );
    }
    if !has_open_slot(cluster, &reached) {
        findings.require(
            view.data.totals.served == readable.len() as u64,
            "own view: keys",
            view.data.totals,
            readable.len(),
        );
        for dot in view.data.ring.iter().flat_map(|it| &it.dots) {
            let is_served = matches!(dot.state, KeyMark::Served | KeyMark::Moved);
            let holds = is_served == readable.contains(&dot.key[..]);
            findings.require(holds, "own view: dot", dot, is_served);
        }
    }
    if let Some(count) = number_before(&view.top_bar.detail, "keys unavailable") {
        findings.require(
            count as u64 == view.data.totals.unavailable,
            "own view: header",
            &view.top_bar.detail,
            view.data.totals,
        );
    }
    let served = writable_slots(cluster, place, &reached, is_asked);
    let shown = number_before(&view.top_bar.detail, "slots unavailable");
    let is_whole = matches!(view.top_bar.state.as_str(), "Cluster ok" | "Writes paused");
    let holds =
        is_whole == (served == ALL_SLOTS) && shown.is_none_or(|it| it + served == ALL_SLOTS);
    findings.require(holds, "own view: slots", (&view.top_bar.state, &view.top_bar.detail), served);
}

/// How many slots a client at `place` can write on the nodes that it reaches.
fn writable_slots(
    cluster: &Cluster,
    place: slotlab_engine::sim::Place,
    reached: &[ContainerIx],
    is_asked: impl Fn(usize) -> bool,
) -> usize {
    let (mut first, mut served) = (0, 0);
    for range in cluster.owners.chunk_by(PartialEq::eq) {
        let set = [format!("SET {} 1", key_in(first..=first + range.len() - 1))];
        let accepts = |node: &ContainerIx| {
            cluster.ask_from(place, *node, &set).first().is_none_or(|it| it.as_error().is_none())
        };
        served += if is_asked(first) && reached.iter().any(accepts) { range.len() } else { 0 };
        first += range.len();
    }
    served
}

fn has_open_slot(cluster: &Cluster, nodes: &[ContainerIx]) -> bool {
    nodes
        .iter()
        .any(|it| format!("{:?}", cluster.ask_now(*it, &["CLUSTER NODES".into()])).contains("-<-"))
}
