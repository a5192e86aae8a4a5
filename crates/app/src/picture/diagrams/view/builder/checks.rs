//! Checks whether a layout survives the loss of a host or a zone, based on where its nodes run.

use crate::tools::builder::layout::ClusterLayout;
use crate::tools::builder::plan::Plan;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_what_if::design::Design;
use slotlab_what_if::design::project::host_name;

/// Whether the check passes, its heading and its explanation.
type Check = (bool, String, String);

pub(super) fn draw(lang: Lang, layout: &ClusterLayout, design: &Design, plan: &Plan) -> Vec<Check> {
    let host = |node: usize| host_name(design.nodes[node].host);
    let zone = |node: usize| layout.zone_of(design.nodes[node].host);
    let mut checks = vec![replicas(lang, design, plan)];
    if design.masters().count() < design.nodes.len() {
        checks.push(loss(lang, plan, &host, "build-any-host"));
        checks.extend((1 < layout.zones).then(|| loss(lang, plan, &zone, "build-any-zone")));
    }
    checks
}

fn replicas(lang: Lang, design: &Design, plan: &Plan) -> Check {
    let beside_master = |(node, master): (usize, Option<usize>)| {
        master
            .filter(|master| design.nodes[*master].host == design.nodes[node].host)
            .map(|master| (node, master))
    };
    let colocated: Vec<_> =
        plan.result().into_iter().enumerate().filter_map(beside_master).collect();
    let (replica, master) = colocated.first().copied().unwrap_or_default();
    let id = match colocated.len() {
        _ if design.masters().count() == design.nodes.len() => "build-no-replicas",
        0 => "build-apart",
        _ => "build-shared-host",
    };
    let args = [
        ("count", colocated.len().into()),
        ("replica", plan.nodes[replica].port.as_str().into()),
        ("master", plan.nodes[master].port.as_str().into()),
        ("host", host_name(design.nodes[master].host).into()),
    ];
    (id == "build-apart", text(lang, id, &args), text(lang, &format!("{id}.says"), &args))
}

/// Whether all slots get a master again after losing any one place: a host or a zone.
fn loss(lang: Lang, plan: &Plan, place_of: &dyn Fn(usize) -> String, passed_id: &str) -> Check {
    let (masters, pairs) = (plan.masters(), plan.result());
    let surviving_masters = |master: usize| {
        masters.iter().filter(|other| place_of(**other) != place_of(master)).count()
    };
    let has_replica_elsewhere = |master: usize| {
        (0..pairs.len())
            .any(|node| pairs[node] == Some(master) && place_of(node) != place_of(master))
    };
    let worst =
        masters.iter().copied().min_by_key(|master| surviving_masters(*master)).unwrap_or(0);
    let needed = masters.len() / 2 + 1;
    let (id, master) = match masters.iter().find(|master| !has_replica_elsewhere(**master)) {
        _ if surviving_masters(worst) < needed => ("build-loses-majority", worst),
        Some(master) if !pairs.contains(&Some(*master)) => ("build-loses-master", *master),
        Some(master) => ("build-loses-shard", *master),
        None => ("build-keeps-majority", worst),
    };
    let args = [
        ("place", place_of(master).into()),
        ("master", plan.nodes[master].port.as_str().into()),
        ("left", surviving_masters(master).into()),
        ("masters", masters.len().into()),
        ("needed", needed.into()),
    ];
    let passes = id == "build-keeps-majority";
    (
        passes,
        if passes { word(lang, passed_id) } else { text(lang, "build-fatal-loss", &args) },
        text(lang, id, &args),
    )
}
