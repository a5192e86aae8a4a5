//! The printed fix of a real cluster, run unedited in bash while the cluster has keys and syncs slowly.
//!
//! Each host is a loopback address. Two layouts are tried, and all with `SLOTLAB_ALL=1`.

use crate::env_vars;
use crate::keyed_cluster::{
    KEYS, KeyedCluster, PASSWORD, Variant, ask, bulk, id, lacks_programs, wait_until,
};
use crate::layout::Layout;
use crate::server::say;
use crate::support::{parallel, programs};
use serde_json::Value;
use slotlab_client_tools::{compose, paste};
use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::{Analysis, Cluster, Host, Report, start_cluster};
use std::fs;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::Duration;

const SPREAD: &str = "m0 r1 | m1 r2 | m2 r0";
const SWAP: &str = "m0 r0 | m1 r2 | m2 r1";
const SURPLUS: &str = "m0 r0 | m1 r2 | m2 r1 | r1";

const LAYOUTS: [(&str, Variant); 12] = [
    (SWAP, Variant::Plain),
    ("m0 m1 r2 | m2 r0 r1 | r0", Variant::Spare),
    (SPREAD, Variant::MinReplicas),
    (SPREAD, Variant::NoFailover),
    (SWAP, Variant::Password),
    ("m0 m1 | m2 r0 | r1 r2", Variant::NoMasterAuth),
    ("m0 m1 | m2 r0 | r1 r2", Variant::OpenSlot),
    ("m0 m1 r2 | m2 r0 r1", Variant::Plain),
    ("m0 m1 m2 | r0 r1 r2", Variant::Plain),
    ("m0 | m1 | m2", Variant::Plain),
    (SURPLUS, Variant::Plain),
    ("m0 r0 | m1 r2 | m2", Variant::Plain),
];

impl KeyedCluster {
    /// The report on its present listing and settings.
    fn report(&self) -> Report {
        let pasted = paste::read(&bulk(&self.addresses[0], "CLUSTER NODES"));
        let files = paste::lab::project(&pasted, Lang::En).files.expect("a project");
        let spec = compose::read(&files).spec.expect("a spec");
        let (world, hosts) = (start_cluster(&spec, None), Host::of_project(&spec, &files));
        let mut cluster = Cluster::capture(&world, &hosts).expect("it is up");
        cluster.use_listed_names();
        cluster.assume("server", programs::profile().name()).expect("a version");
        for name in ["cluster-node-timeout", "min-replicas-to-write", "requirepass", "masterauth"] {
            let mut values: Vec<_> =
                self.members().iter().map(|it| ask(it, &format!("CONFIG GET {name}"))).collect();
            values.dedup();
            assert_eq!(values.len(), 1, "all nodes have the same {name}");
            cluster.assume(name, values[0].lines().nth(4).expect("a value")).expect("a setting");
        }
        let mut report = Report::new(cluster, 0..1, false).expect("a report").with_fix();
        report.run();
        assert_eq!(report.error(), None);
        report
    }

    fn start_script(&self, report: &Report) -> Child {
        let text = report.to_text(Lang::En);
        let script = report.fix_script().unwrap_or_else(|| panic!("no fix: {text}"));
        assert!(text.contains(&format!("\n{script}")) && !text.contains(PASSWORD), "{text}");
        fs::write(self.folder.join("fix.sh"), script).expect("a file");
        self.bash()
            .arg("fix.sh")
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("bash")
    }
}

fn json(report: &Report) -> Value {
    serde_json::from_str(&report.to_json()).expect("JSON")
}

fn verdicts(cases: &Value) -> Vec<String> {
    let line = |case: &Value| format!("{} {} {}", case["fault"], case["target"], case["verdict"]);
    let mut lines: Vec<String> = cases.as_array().expect("cases").iter().map(line).collect();
    lines.sort();
    lines
}

fn check_fix(layout: &str, variant: Variant) {
    let cluster = KeyedCluster::new(layout, variant);
    let report = cluster.report();
    let output = cluster.start_script(&report).wait_with_output().expect("it ends");
    let context = format!("{layout} {variant:?}: {output:?}\n{}", report.to_text(Lang::En));
    assert!(output.status.success(), "{context}");
    assert_eq!(cluster.readable_keys(), KEYS, "{context}");
    for node in cluster.members() {
        assert!(
            ask(&node, "CONFIG GET cluster-allow-replica-migration").contains("yes"),
            "{context}"
        );
        for line in ask(&node, &format!("CLUSTER REPLICAS {}", id(&node)))
            .lines()
            .filter(|it| it.contains('@'))
        {
            let replica = line.split([' ', '@']).nth(1).expect("an address");
            assert_eq!(ask(replica, "DBSIZE"), ask(&node, "DBSIZE"), "{context}");
        }
    }
    let second = cluster.report();
    assert!(second.passes(), "{context}\n{}", second.to_text(Lang::En));
    assert_eq!(
        verdicts(&json(&second)["cases"]),
        verdicts(&json(&report)["fix"]["after"]),
        "{context}"
    );
}

#[test]
fn a_printed_fix_ends_in_the_promised_state() {
    if lacks_programs() {
        return;
    }
    let count = if env_vars::number("SLOTLAB_ALL", 0) == 0 { 2 } else { LAYOUTS.len() };
    parallel::map_on(6, &LAYOUTS[..count], |(layout, variant)| check_fix(layout, *variant));
    say(&format!("live: the fixes of {count} layouts work"));
}

/// Kills the master of a shard while the fix's first replica is syncing.
fn check_crash(layout: &str, shard: usize) {
    let mut cluster = KeyedCluster::new(layout, Variant::Plain);
    let report = cluster.report();
    let step = &json(&report)["fix"]["steps"][0];
    let (replica, script) = (step["node"].as_str().expect("a node"), cluster.start_script(&report));
    wait_until("the sync begins", || {
        ask(replica, "INFO replication").contains("master_link_status:down")
    });
    sleep(Duration::from_secs(2));
    cluster.processes[Layout::parse(layout).master(shard)].kill().expect("it runs");
    let output = script.wait_with_output().expect("it ends");
    assert!(!output.status.success(), "{output:?}");
    wait_until("all keys are served again", || cluster.readable_keys() == KEYS);
    assert!(ask(replica, "INFO replication").contains("role:slave"));
}

#[test]
fn a_crash_during_a_fix_stops_the_script_and_loses_no_key() {
    if lacks_programs() {
        return;
    }
    let all = [(SURPLUS, 0), (SURPLUS, 1), (SWAP, 0), (SWAP, 1), (SWAP, 2)];
    let count = if env_vars::number("SLOTLAB_ALL", 0) == 0 { 1 } else { all.len() };
    parallel::map_on(count, &all[..count], |(layout, shard)| check_crash(layout, *shard));
}
