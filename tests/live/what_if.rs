//! Checks the what-if report's verdicts, before and after its fix, by killing real servers.
//!
//! Each loss gets a cluster of its own. Three layouts are tried, and all ten with `SLOTLAB_ALL=1`.

use crate::cluster::{RealCluster, TIMEOUT, holds_within};
use crate::env_vars;
use crate::layout::Layout;
use crate::server::{ask, say};
use crate::support::needs::{Need, skipped};
use crate::support::{parallel, programs};
use serde_json::Value;
use slotlab_what_if::analysis::{Analysis, Report};
use std::time::Duration;

const LAYOUTS: [&str; 10] = [
    "m0 m1 r2 | m2 r0 r1",
    "m0 r0 | m1 r2 | m2 r1",
    "m0 m1 | m2 r0 | r1 r2",
    "m0 r1 | m1 r2 | m2 r0",
    "m0 | m1 | m2",
    "m0 m1 m2 | r0 r1 r2",
    "m0 r0 | m1 r1 | m2 r2",
    "m0 m1 r2 | m2 r3 r0 | m3 r1",
    "m0 m1 r2 r4 | m2 m3 r0 | m4 r1 r3",
    "m0 r1 r2 | m1 r0 | m2",
];
const CLUSTERS_AT_ONCE: usize = 12;
/// A cluster that is expected to stay down is watched for six node timeouts, in which a failed election is repeated.
const WATCHED: Duration = Duration::from_secs(12);

impl RealCluster {
    fn apply(&mut self, step: &Value) {
        let [action, node, master] =
            ["action", "node", "master"].map(|field| step[field].as_str().expect("a name"));
        match action {
            "failover" => {
                // A manual failover gives up after five seconds, which a busy machine may need.
                let (server, _) = &self.0[node];
                let is_promoted = || {
                    ask(server, "CLUSTER FAILOVER");
                    holds_within(Duration::from_secs(6), || {
                        ask(server, "INFO replication").contains("role:master")
                    })
                };
                assert!(holds_within(TIMEOUT, is_promoted), "{node} is promoted");
                self.wait_for_replica(master, node);
            }
            "replicate" => self.replicate(node, master),
            _ => {
                self.start(node, 10 + self.0.len());
                self.meet();
                self.replicate(node, master);
            }
        }
    }

    /// Kills these nodes, and returns the verdict that the remaining ones show.
    fn lose(mut self, names: &[&str], timeout: Duration) -> &'static str {
        assert!(holds_within(TIMEOUT, || self.is_ok()), "it is up at first");
        let gone: Vec<String> =
            names.iter().map(|name| self.0.remove(*name).expect("such a node").1).collect();
        let is_gone = |line: &&str| gone.iter().any(|id| line.starts_with(id));
        let has_slots = |line: &str| 8 < line.split(' ').count();
        let views =
            || self.0.values().map(|(server, _)| ask(server, "CLUSTER NODES")).collect::<Vec<_>>();
        let had_slots = views().iter().any(|nodes| nodes.lines().filter(is_gone).any(has_slots));
        let is_replaced = |nodes: &String| {
            nodes.contains("myself")
                && nodes
                    .lines()
                    .filter(is_gone)
                    .all(|line| line.contains("fail ") && !has_slots(line))
        };
        match holds_within(timeout, || views().iter().all(is_replaced) && self.is_ok()) {
            true if had_slots => "fails-over",
            true => "stays-up",
            false if self.is_ok() => "unnoticed",
            false => "stays-down",
        }
    }
}

/// The report's cases, each set of nodes once, with the steps that come before them.
fn cases(report: &Value) -> Vec<(&[Value], &Value)> {
    fn list(value: &Value) -> &[Value] {
        value.as_array().map_or(&[], Vec::as_slice)
    }
    let before = list(&report["cases"]).iter().map(|case| (&[][..], case));
    let after =
        list(&report["fix"]["after"]).iter().map(|case| (list(&report["fix"]["steps"]), case));
    let mut cases: Vec<(&[Value], &Value)> = before.chain(after).collect();
    cases.sort_by_key(|(steps, case)| (steps.len(), case["nodes"].to_string()));
    cases.dedup_by_key(|(steps, case)| (steps.len(), case["nodes"].to_string()));
    cases
}

fn check(layout: &Layout, steps: &[Value], case: &Value) {
    let mut cluster = RealCluster::new(layout);
    steps.iter().for_each(|step| cluster.apply(step));
    let names: Vec<&str> =
        case["nodes"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let timeout = if case["verdict"] == "stays-down" { WATCHED } else { TIMEOUT };
    assert_eq!(
        case["verdict"],
        cluster.lose(&names, timeout),
        "{layout:?} after {steps:?}: {case}"
    );
}

fn report(layout: &Layout) -> Value {
    let cluster = layout.cluster(&[], &[("server", programs::profile().name())]);
    let report = Report::new(cluster, 0..3, false).expect("a report");
    let mut report = report.with_fix().without_isolation();
    report.run();
    serde_json::from_str(&report.to_json()).expect("JSON")
}

#[test]
fn real_servers_give_the_verdicts_of_the_report() {
    if skipped(&[Need::Server, Need::LoopbackAddresses]) {
        return;
    }
    let count = if env_vars::number("SLOTLAB_ALL", 0) == 0 { 3 } else { LAYOUTS.len() };
    let layouts: Vec<Layout> = LAYOUTS[..count].iter().map(|text| Layout::parse(text)).collect();
    let reports: Vec<Value> = layouts.iter().map(report).collect();
    let mut all = Vec::new();
    for (layout, report) in layouts.iter().zip(&reports) {
        all.extend(cases(report).into_iter().map(|(steps, case)| (layout, steps, case)));
    }
    parallel::map_on(CLUSTERS_AT_ONCE, &all, |(layout, steps, case)| check(layout, steps, case));
    say(&format!("live: the same verdict in {} cases of {count} layouts", all.len()));
}
