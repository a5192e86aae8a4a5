//! Checks what the page says about slots and nodes: the header, the badges, the timeline's outages and What if.

use super::findings::{Findings, number_before};
use super::probe::{ALL_SLOTS, Answer, Cluster};
use crate::view::View;
use slotlab_app::simulation::run::Run;
use slotlab_common::model::ServerEvent;
use slotlab_engine::sim::{ContainerState, Entry, EntrySource, RuleEffect};
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::marks::DisruptionKind;

pub(super) fn check(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    if !view.data.is_own_view {
        header(view, cluster, findings);
    }
    for disc in &view.stage.discs {
        suspicion(run, disc, cluster, findings);
    }
    what_if(run, view, cluster, findings);
    if run.zero() <= run.world().now() {
        nodes_down(run, view, cluster, findings);
        outage(run, view, cluster, findings);
    }
}

/// The role of each node, and which are hidden.
pub(super) fn check_nodes(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let world = run.world();
    for disc in &view.stage.discs {
        // A busy server, such as one just resumed, replies late and so describes a later moment.
        if !matches!(world.state(disc.ix), ContainerState::Asleep(_)) {
            role(run, disc, cluster, findings);
        }
    }
    role_labels(run, view, cluster, findings);
    for (ix, _) in world.spec().servers().filter(|(ix, _)| !run.shown_servers().contains(ix)) {
        let id = world.node_id(ix).expect("it has run").to_string();
        let lists =
            cluster.tables.values().filter(|it| it.iter().any(|line| line.id == id)).count();
        let replies = cluster.ask(ix, &["PING".into()]);
        let is_gone = replies.is_empty() && lists < cluster.tables.len().max(1);
        findings.require(is_gone, "hidden node", run.name_of(ix), (replies, lists));
    }
}

/// A role that is written on the ring is that of the node which the label names, or else of the nearest one.
fn role_labels(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    for label in &view.stage.labels {
        let words: Vec<_> = label.lines.iter().flat_map(|it| it.text.split(" · ")).collect();
        let (discs, gap) = (&view.stage.discs, |it: &Disc| label.area.distance(it.at) - it.radius);
        let named = discs.iter().find(|it| words.contains(&&*it.name));
        let nearest = discs.iter().min_by(|a, b| gap(a).total_cmp(&gap(b)));
        let Some(ix) = named.or(nearest).map(|it| it.ix) else { continue };
        let Some(own) = cluster.myself(ix).filter(|_| !cluster.is_busy(ix)) else { continue };
        let is_promotion = |it: &Entry| {
            it.source == EntrySource::Container(ix)
                && matches!(it.server_event(), Some(ServerEvent::Promoted { .. }))
        };
        let holds = words.iter().all(|word| match *word {
            "replica" => own.has("slave"),
            "master" => own.has("master"),
            "promoted" => own.has("master") && run.log().iter().any(is_promotion),
            "old master" => own.has("master") && !cluster.owners.contains(&Some(ix)),
            "not a member" => {
                cluster.tables[&ix].iter().filter(|it| !it.has("handshake")).count() == 1
            }
            _ => true,
        });
        findings.require(holds, "label: role", (run.name_of(ix), words), own);
    }
}

fn header(view: &View, cluster: &Cluster, findings: &mut Findings) {
    let (state, served) = (view.top_bar.state.as_str(), cluster.served());
    let is_count =
        |slots| number_before(state, "slot") == Some(slots) && slots + served == ALL_SLOTS;
    let holds = match state {
        "Cluster ok" => cluster.slots(Answer::Ok) == ALL_SLOTS,
        "Writes paused" => served == ALL_SLOTS && 0 < cluster.slots(Answer::Paused),
        "Cluster down" | "No cluster yet" | "Creating the cluster" => served == 0,
        _ if state.contains("reject") => is_count(cluster.slots(Answer::Error)),
        _ if state.contains("down") => is_count(cluster.slots(Answer::Nothing)),
        _ => is_count(ALL_SLOTS - served),
    };
    findings.require(holds, "header", state, &cluster.answers);
}

fn nodes_down(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let detail = view.top_bar.detail.split(" · ").next().unwrap_or_default();
    let Some(shown) = number_before(detail, "node").filter(|_| detail.ends_with("down")) else {
        return;
    };
    let silent = run.shown_servers().len() - cluster.tables.len();
    let is_alive = |disc: &&Disc| has_tag(disc, "frozen") || has_tag(disc, "loading");
    let found = silent.saturating_sub(view.stage.discs.iter().filter(is_alive).count())..=silent;
    findings.require(found.contains(&shown), "header: nodes down", detail, found);
}

fn has_tag(disc: &Disc, tag: &str) -> bool {
    // The text of PFAIL can go on with "FAIL once they exchange reports".
    disc.aria_label.split(", ").any(|part| part.starts_with(tag) && !part.starts_with("FAIL once"))
}

fn role(run: &Run, disc: &Disc, cluster: &Cluster, findings: &mut Findings) {
    let (own, aria_label) = (cluster.myself(disc.ix), &disc.aria_label);
    let is_silent = ["down", "frozen", "loading"].iter().any(|tag| has_tag(disc, tag));
    findings.require(is_silent == own.is_none(), "badge: process", aria_label, own);
    let Some(own) = own else { return };
    let as_replica = [disc.class.contains("replica"), has_tag(disc, "Replica")];
    findings.require(
        as_replica == [own.has("slave"); 2],
        "badge: role",
        (&disc.class, aria_label),
        own,
    );
    if let Some(master) = cluster.server_with(&own.master).map(|ix| run.name_of(ix)) {
        findings.require(
            aria_label.contains(&format!("of {master}")),
            "badge: master",
            aria_label,
            master,
        );
    }
    let slots = cluster.owners.iter().filter(|owner| **owner == Some(disc.ix)).count();
    findings.require(
        number_before(aria_label, "slot").unwrap_or(0) == slots,
        "badge: slots",
        aria_label,
        slots,
    );
}

/// A badge needs one node that has the flag. It must be there once all have it, unless a partition splits them.
fn suspicion(run: &Run, disc: &Disc, cluster: &Cluster, findings: &mut Findings) {
    let Some(id) = run.world().node_id(disc.ix).map(|id| id.to_string()) else { return };
    let lines = cluster.tables.values().flatten();
    let lines: Vec<_> = lines.filter(|line| line.id == id && !line.has("myself")).collect();
    let flags: Vec<_> = lines.iter().map(|line| &line.flags).collect();
    for (tag, flag) in [("FAIL", "fail"), ("PFAIL", "fail?")] {
        let count = lines.iter().filter(|line| line.has(flag)).count();
        let is_agreed = 1 < count && count == lines.len() && run.world().rules().next().is_none();
        let holds = if has_tag(disc, tag) { 0 < count } else { !is_agreed };
        findings.require(holds, "badge: FAIL and PFAIL", &disc.aria_label, &flags);
    }
}

fn outage(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let (timeline, now) = (&view.timeline, run.world().now());
    // An outage that begins or ends at this very moment has no extent to compare.
    if !timeline.shows(now) || run.log().last().is_some_and(|entry| entry.at == now) {
        return;
    }
    let found = match cluster.slots(Answer::Ok) {
        0 => Some(DisruptionKind::FullOutage),
        ALL_SLOTS => None,
        _ => Some(DisruptionKind::PartialOutage),
    };
    let window =
        timeline.disruptions.iter().rfind(|it| (it.from..=it.to).contains(&timeline.x(now)));
    let shown = window.map(|window| window.kind).filter(|kind| *kind != DisruptionKind::Partition);
    findings.require(shown == found, "timeline: outage", shown, &cluster.answers);
}

fn what_if(run: &Run, view: &View, cluster: &Cluster, findings: &mut Findings) {
    let Some(report) = &view.what_if else { return };
    let (status, unserved) = (&report.status, ALL_SLOTS - cluster.served());
    if unserved == 0 {
        let is_settling = report.buttons.iter().any(|it| it.label == "Let 10 seconds pass");
        // The probe's network loses nothing. What if keeps the losses, and may find too few writes for a verdict.
        let is_lossy = run.world().rules().any(|rule| matches!(rule.verdict, RuleEffect::Lossy(_)));
        let is_refused = is_lossy && status.starts_with("Even without a fault");
        let works =
            (is_settling || is_refused || !report.groups.is_empty()) && !status.contains("is down");
        findings.require(works, "What if: the cluster serves", status, &cluster.answers);
    } else {
        let holds =
            number_before(status, "of 16384").map_or(report.is_warning, |it| it == unserved);
        findings.require(holds, "What if: the cluster is down", status, &cluster.answers);
    }
}
