//! Real clusters are broken, diagnosed from their pasted output, and restored by the first remedy's printed commands.
//!
//! Two causes are tried, and all with `SLOTLAB_ALL=1`.

use crate::env_vars;
use crate::keyed_cluster::{
    KEYS, KeyedCluster, PASSWORD, Variant, ask, bulk, id, lacks_programs, set, wait_until,
};
use crate::server::say;
use crate::support::{parallel, programs};
use serde_json::Value;
use slotlab_client_tools::compose;
use slotlab_client_tools::paste::Listing;
use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::outage::{Findings, Outage};
use slotlab_what_if::analysis::output::columns::Layout;
use slotlab_what_if::analysis::start_cluster;

/// Nodes 0 to 2 are the masters, and 3 to 5 their replicas.
const LAYOUT: &str = "m0 | m1 | m2 | r0 | r1 | r2";
const QUERIES: [&str; 4] = [
    "cluster nodes",
    "cluster info",
    "info replication",
    "config get cluster-node-timeout cluster-replica-validity-factor repl-ping-replica-period \
     min-replicas-to-write requirepass masterauth",
];

/// The expected cause, the cluster, and what breaks it.
type Case = (&'static str, Variant, fn(&mut KeyedCluster));

const CASES: [Case; 10] = [
    ("no-majority", Variant::Plain, |it| it.lose(&[0, 1], "fail?")),
    ("failover-disabled", Variant::NoFailover, |it| it.lose(&[0], "fail")),
    ("no-replica", Variant::Plain, |it| it.lose(&[3, 0], "fail")),
    ("replica-too-stale", Variant::Plain, stale_replica),
    ("unsynced-replica", Variant::Plain, unsynced_replica),
    ("unassigned-slots", Variant::Plain, uncovered_slots),
    ("open-slot", Variant::OpenSlot, open_slot),
    ("addresses-changed", Variant::Plain, changed_addresses),
    ("replica-password", Variant::Password, wrong_credentials),
    ("too-few-replicas", Variant::MinReplicas, |it| it.lose(&[3], "fail")),
];

fn stale_replica(cluster: &mut KeyedCluster) {
    let replica = cluster.addresses[3].clone();
    set(&replica, "CONFIG SET cluster-replica-validity-factor 1 repl-ping-replica-period 1");
    end_replication(&replica);
    wait_until("the data is too old", || {
        Some(8) < field(&replica, "master_link_down_since_seconds")
    });
    cluster.lose(&[0], "fail");
    set(&replica, "CONFIG SET masterauth \"\"");
}

fn unsynced_replica(cluster: &mut KeyedCluster) {
    cluster.lose(&[3, 0], "fail");
    cluster.restart(3);
    cluster.wait_for_flag("fail", 1);
}

fn uncovered_slots(cluster: &mut KeyedCluster) {
    // A packet that is under way may assign them again.
    wait_until("no node knows an owner", || {
        let replies = cluster.addresses.iter().map(|it| ask(it, "CLUSTER DELSLOTSRANGE 100 999"));
        replies.filter(|reply| reply.contains("already unassigned")).count() == 6
    });
}

/// Makes the target forget a migration after it has received a key.
fn open_slot(cluster: &mut KeyedCluster) {
    let view = bulk(&cluster.addresses[2], "CLUSTER NODES");
    let slot = view.split('[').nth(1).and_then(|it| it.split('-').next()).expect("an open slot");
    set(&cluster.addresses[2], &format!("CLUSTER SETSLOT {slot} STABLE"));
}

fn changed_addresses(cluster: &mut KeyedCluster) {
    cluster.kill(&[3, 4, 5, 0, 1, 2]);
    for node in 0..6 {
        cluster.addresses[node] = cluster.addresses[node].replace("127.0.0.8", "127.0.0.9");
        cluster.restart(node);
    }
    cluster.wait_for_flag("fail?", 5);
}

fn wrong_credentials(cluster: &mut KeyedCluster) {
    cluster.addresses.iter().for_each(|it| set(it, "CONFIG SET min-replicas-to-write 1"));
    end_replication(&cluster.addresses[3]);
}

fn end_replication(replica: &str) {
    set(replica, "CONFIG SET masterauth outdated");
    assert_eq!(ask(replica, "CLIENT KILL TYPE master"), ":1\r\n");
}

fn field(address: &str, name: &str) -> Option<i64> {
    let info = ask(address, "INFO replication");
    info.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':')?.parse().ok())
}

impl KeyedCluster {
    fn running(&self) -> impl Iterator<Item = &String> {
        self.addresses.iter().filter(|address| !id(address).is_empty())
    }

    /// Waits until the replicas have every key, and saves all nodes.
    fn save(&self) {
        for (master, replica) in self.addresses.iter().zip(&self.addresses[3..]) {
            let offset = field(master, "master_repl_offset");
            wait_until("a replica catches up", || offset <= field(replica, "master_repl_offset"));
        }
        for address in &self.addresses {
            set(address, "CONFIG SET rdb-key-save-delay 0");
            wait_until("a node saves", || ask(address, "SAVE") == "+OK\r\n");
        }
    }

    fn kill(&mut self, nodes: &[usize]) {
        nodes.iter().for_each(|node| self.processes[*node].kill().expect("it runs"));
        for node in nodes {
            self.processes[*node].wait().expect("it ends");
        }
    }

    fn lose(&mut self, nodes: &[usize], flag: &str) {
        self.kill(nodes);
        self.wait_for_flag(flag, nodes.len());
    }

    fn restart(&mut self, node: usize) {
        self.processes[node] = self.start(&self.addresses[node]);
        wait_until("a server starts", || !id(&self.addresses[node]).is_empty());
    }

    /// Waits until every running node shows `flag` on `count` nodes.
    fn wait_for_flag(&self, flag: &str, count: usize) {
        let flagged = |view: String| view.split([' ', ',']).filter(|word| *word == flag).count();
        wait_until(flag, || self.running().all(|it| flagged(bulk(it, "CLUSTER NODES")) == count));
    }

    /// Whether a new key can be written in the slot of each key, without `ASK`.
    fn takes_writes(&self) -> bool {
        let writes: Vec<_> = (0..KEYS).map(|key| format!("SET {{key:{key}}}new 1 XX")).collect();
        let accepted = |it: &String| ask(it, &writes.join("\r\n")).matches("$-1\r").count();
        self.running().map(accepted).sum::<usize>() == KEYS
    }

    /// The keys on the nodes that are masters now.
    fn stored_keys(&self) -> usize {
        let masters =
            self.running().filter(|it| ask(it, "INFO replication").contains("role:master"));
        masters
            .filter_map(|it| ask(it, "DBSIZE").strip_prefix(':')?.trim().parse::<usize>().ok())
            .sum()
    }

    /// Runs lines in bash, and returns their output.
    fn run(&self, lines: &str) -> String {
        let script = format!("redis-cli() {{ command \"$REDIS_CLI\" \"$@\"; }}\n{lines}");
        let output = self.bash().args(["-ec", &script]).output().expect("bash");
        assert!(output.status.success(), "{lines}: {output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// A terminal transcript in which every running node was queried.
    fn listing(&self) -> String {
        let commands = self.running().flat_map(|address| {
            QUERIES.map(|query| format!("redis-cli -h {} {query}", address.replace(':', " -p ")))
        });
        commands.map(|command| format!("$ {command}\n{}", self.run(&command))).collect()
    }
}

/// The text and the JSON that `slotlab check` prints.
fn diagnose(pasted: &str) -> (String, Value) {
    let mut listing = Listing::read(pasted);
    listing.server = Some(programs::profile());
    let files = listing.project(Lang::En).files.expect("a project");
    let world = start_cluster(&compose::read(&files).spec.expect("a spec"), None);
    let outage = Outage::of(&world).unwrap_or_else(|| panic!("nothing is wrong with {pasted}"));
    let mut remedies = outage.remedies();
    while let Some(remedies) = remedies.as_mut().filter(|it| !it.is_done()) {
        remedies.advance(u32::MAX);
    }
    let findings = Findings { outage: Some(outage), ..Findings::default() };
    let layout = Layout { lang: Lang::En, columns: 80, is_verbose: false };
    (findings.to_text(layout, remedies.as_ref(), 24), findings.json(remedies.as_ref()))
}

fn check(&(cause, variant, fault): &Case) {
    let mut cluster = KeyedCluster::new(LAYOUT, variant);
    cluster.save();
    let keys = cluster.stored_keys();
    fault(&mut cluster);
    wait_until("writes fail", || !cluster.takes_writes());
    let (mut text, mut diagnosis) = diagnose(&cluster.listing());
    // Only a majority of views allows conclusions about the nodes that were not queried.
    if cause == "no-majority" {
        let command = diagnosis["collect"].as_str().expect("the collecting command");
        // The real `timeout` would not find the function that stands for redis-cli.
        let script = format!("set +e; timeout() {{ shift; \"$@\"; }}\n{command}\ncat cluster.txt");
        (text, diagnosis) = diagnose(&cluster.run(&script));
    }
    let remedy = &diagnosis["remedies"][0];
    assert_eq!(diagnosis["findings"][0]["cause"], cause, "{text}");
    assert!(diagnosis["waiting_helps"] == "no" && !text.contains(PASSWORD), "{text}");
    assert_eq!(remedy["service"], "restored", "{text}");
    assert!(!cluster.takes_writes(), "it has recovered by itself: {text}");
    let mut output = String::new();
    for line in remedy["commands"].as_array().expect("lines").iter().filter_map(Value::as_str) {
        assert!(text.contains(line), "{text}");
        match cluster.addresses.iter().position(|it| line == format!("# Start the server {it}.")) {
            Some(node) => cluster.restart(node),
            None => output += &cluster.run(line),
        }
    }
    wait_until(&format!("service returns:\n{text}{output}"), || {
        cluster.running().all(|it| ask(it, "CLUSTER INFO").contains("cluster_state:ok"))
            && cluster.takes_writes()
    });
    // Restarting a master is predicted to lose its unsaved data, of which there is none here.
    assert!(remedy["lost_shards"][0].is_null() || remedy["kinds"][0] == "start", "{text}");
    wait_until(&format!("all keys are served:\n{text}"), || {
        (cluster.readable_keys(), cluster.stored_keys()) == (KEYS, keys)
    });
    say(&format!("live: {cause}: {} restores service with all keys", remedy["title"]));
}

#[test]
fn the_first_remedy_restores_a_broken_cluster() {
    if lacks_programs() {
        return;
    }
    let count = if env_vars::number("SLOTLAB_ALL", 0) == 0 { 2 } else { CASES.len() };
    parallel::map_on(count, &CASES[..count], check);
}
