//! The printed fix of a real cluster, run unedited in bash while the cluster has keys and syncs slowly.
//!
//! Each host is a loopback address. Two layouts are tried, and all with `SLOTLAB_ALL=1`.

use crate::asked;
use crate::server::say;
use crate::support::layout::Layout;
use crate::support::needs::{Need, skipped};
use crate::support::{ports, programs, side};
use serde_json::Value;
use slotlab::say::Lang;
use slotlab::what_if::{Analysis, Cluster, Host, Report, start_cluster};
use slotlab::words::Slot;
use slotlab::{compose, paste};
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

const KEYS: usize = 1000;
/// For each key, so that the snapshot of a shard takes longer than a manual failover waits.
const SAVE_DELAY_US: u32 = 18_000;
/// Enough for the nodes of a layout, and for those that its fix starts at the next ports.
const PORTS: u16 = 16;
const TIMEOUT: Duration = Duration::from_secs(90);
const PASSWORD: &str = "s3cret$word";
const SPREAD: &str = "m0 r1 | m1 r2 | m2 r0";
const SWAP: &str = "m0 r0 | m1 r2 | m2 r1";
const SURPLUS: &str = "m0 r0 | m1 r2 | m2 r1 | r1";

/// What is special about a cluster, beside its layout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Variant {
    Plain,
    /// The last node is a master without slots.
    Spare,
    MinReplicas,
    NoFailover,
    Password,
    NoMasterAuth,
    OpenSlot,
}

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

fn wait_until(what: &str, holds: impl Fn() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !holds() {
        assert!(Instant::now() < deadline, "timed out: {what}");
        sleep(Duration::from_millis(100));
    }
}

/// The replies as RESP; empty if the server is down.
fn ask(address: &str, commands: &str) -> String {
    let mut replies = String::new();
    // A server closes its connections when it changes its role, and one without a password refuses the AUTH.
    _ = TcpStream::connect(address).and_then(|mut stream| {
        stream.write_all(format!("AUTH {PASSWORD}\r\n{commands}\r\nQUIT\r\n").as_bytes())?;
        stream.read_to_string(&mut replies)
    });
    let replies = replies.split_once("\r\n").unwrap_or_default().1;
    replies.strip_suffix("+OK\r\n").unwrap_or(replies).to_owned()
}

fn bulk(address: &str, command: &str) -> String {
    ask(address, command).split_once("\r\n").unwrap_or_default().1.trim().to_owned()
}

fn id(address: &str) -> String {
    bulk(address, "CLUSTER MYID")
}

fn set(address: &str, command: &str) {
    assert_eq!(ask(address, command), "+OK\r\n", "{command} on {address}");
}

fn is_synced(address: &str) -> bool {
    ask(address, "INFO replication").contains("master_link_status:up")
}

fn for_each_key(command: impl Fn(usize) -> String) -> String {
    (0..KEYS).map(command).collect::<Vec<_>>().join("\r\n")
}

struct RealCluster {
    variant: Variant,
    folder: PathBuf,
    addresses: Vec<String>,
    processes: Vec<Child>,
}

impl RealCluster {
    fn new(layout: &str, variant: Variant) -> RealCluster {
        let (layout, first) = (Layout::parse(layout), ports::free("127.0.0.81", PORTS));
        let folder =
            std::env::temp_dir().join(format!("slotlab fix-{}-{first}", std::process::id()));
        let mut cluster =
            RealCluster { variant, folder, addresses: Vec::new(), processes: Vec::new() };
        for (port, node) in (first..).zip(&layout.0) {
            cluster.start(&format!("127.0.0.{}", 81 + node.host), port);
        }
        cluster.join(&layout);
        for address in &cluster.addresses {
            // Each master takes its own keys and redirects the rest.
            ask(address, &for_each_key(|key| format!("SET key:{key} value")));
            set(address, &format!("CONFIG SET rdb-key-save-delay {SAVE_DELAY_US}"));
            if variant == Variant::MinReplicas {
                set(address, "CONFIG SET min-replicas-to-write 1");
            }
        }
        assert_eq!(cluster.readable_keys(), KEYS);
        if variant == Variant::OpenSlot {
            cluster.open_slot(&layout);
        }
        cluster
    }

    fn start(&mut self, host: &str, port: u16) {
        let folder = self.folder.join(port.to_string());
        fs::create_dir_all(&folder).expect("a temporary folder");
        let own: &[&str] = match self.variant {
            Variant::Password => &["--requirepass", PASSWORD, "--masterauth", PASSWORD],
            Variant::NoMasterAuth => &["--requirepass", PASSWORD],
            Variant::NoFailover => &["--cluster-replica-no-failover", "yes"],
            _ => &[],
        };
        let process = programs::server()
            .args(["--port", &port.to_string(), "--bind", host, "--bind-source-addr", host])
            .args(["--cluster-enabled", "yes", "--cluster-node-timeout", "3000", "--save", ""])
            // Protected mode refuses replicas from other loopback addresses.
            .args(["--repl-diskless-sync-delay", "0", "--protected-mode", "no"])
            .args(own)
            .current_dir(folder)
            .stdout(Stdio::null())
            .spawn();
        self.processes.push(process.expect("redis-server starts"));
        self.addresses.push(format!("{host}:{port}"));
    }

    fn join(&self, layout: &Layout) {
        let all = &self.addresses;
        for (index, (address, node)) in all.iter().zip(&layout.0).enumerate() {
            wait_until("a server starts", || !id(address).is_empty());
            set(address, &format!("CLUSTER SET-CONFIG-EPOCH {}", index + 1));
            if let (true, [first, last]) = (node.is_master, layout.slots(node.shard)) {
                set(address, &format!("CLUSTER ADDSLOTSRANGE {first} {last}"));
            }
            if 0 < index {
                set(address, &format!("CLUSTER MEET {}", all[0].replace(':', " ")));
            }
        }
        let everywhere = |command: &str, text: &str| {
            wait_until(command, || all.iter().all(|it| ask(it, command).contains(text)));
        };
        all.iter().for_each(|address| everywhere("CLUSTER NODES", &id(address)));
        let nodes =
            all.iter().zip(&layout.0).take(all.len() - usize::from(self.variant == Variant::Spare));
        let replicas = nodes.filter(|(_, node)| !node.is_master);
        let replicas =
            replicas.map(|(address, node)| (address, id(&all[layout.master(node.shard)])));
        replicas
            .clone()
            .for_each(|(address, master)| set(address, &format!("CLUSTER REPLICATE {master}")));
        for (address, master) in replicas {
            everywhere(&format!("CLUSTER REPLICAS {master}"), &id(address));
            wait_until("a replica syncs", || {
                self.variant == Variant::NoMasterAuth || is_synced(address)
            });
        }
        everywhere("CLUSTER INFO", "cluster_state:ok");
    }

    /// Leaves a slot of the first shard open, with one of its keys on each side.
    fn open_slot(&self, layout: &Layout) {
        let [source, target] = [0, 2].map(|shard| &self.addresses[layout.master(shard)]);
        let slot = |key: &usize| usize::from(Slot::of(format!("key:{key}").as_bytes()).number());
        let key = (0..KEYS).find(|key| slot(key) < layout.slots(0)[1]).expect("a key");
        set(source, &format!("SET {{key:{key}}}moved 1"));
        set(target, &format!("CLUSTER SETSLOT {} IMPORTING {}", slot(&key), id(source)));
        set(source, &format!("CLUSTER SETSLOT {} MIGRATING {}", slot(&key), id(target)));
        set(source, &format!("MIGRATE {} {{key:{key}}}moved 0 5000", target.replace(':', " ")));
    }

    /// All nodes, also those that a fix has added.
    fn members(&self) -> Vec<String> {
        let mut views = self.addresses.iter().map(|it| bulk(it, "CLUSTER NODES"));
        let view = views.find(|view| !view.is_empty()).expect("a server answers");
        view.lines().filter_map(|line| line.split([' ', '@']).nth(1)).map(String::from).collect()
    }

    fn readable_keys(&self) -> usize {
        let reads = for_each_key(|key| format!("GET key:{key}"));
        self.members().iter().map(|it| ask(it, &reads).matches("\nvalue\r").count()).sum()
    }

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
        let mut bash = Command::new("bash");
        bash.arg("fix.sh").current_dir(&self.folder).env_remove("REDISCLI_AUTH");
        if matches!(self.variant, Variant::Password | Variant::NoMasterAuth) {
            bash.env("REDISCLI_AUTH", PASSWORD);
        }
        bash.env("REDIS_CLI", programs::cli().get_program())
            .env("REDIS_SERVER", programs::server().get_program())
            .env("WAIT_SECONDS", TIMEOUT.as_secs().to_string());
        bash.stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("bash")
    }
}

impl Drop for RealCluster {
    fn drop(&mut self) {
        // Whatever fails here has gone already.
        for process in &mut self.processes {
            _ = (process.kill(), process.wait());
        }
        for entry in fs::read_dir(&self.folder).into_iter().flatten().flatten() {
            if let Ok(pid) = fs::read_to_string(entry.path().join("redis.pid")) {
                _ = Command::new("sh").args(["-c", "kill -9 $0", pid.trim()]).status();
            }
        }
        _ = fs::remove_dir_all(&self.folder);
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
    let cluster = RealCluster::new(layout, variant);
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

fn lacks_programs() -> bool {
    skipped(&[Need::Server, Need::LoopbackAddresses, Need::Shell])
}

#[test]
fn a_printed_fix_ends_in_the_promised_state() {
    if lacks_programs() {
        return;
    }
    let count = if asked::number("SLOTLAB_ALL", 0) == 0 { 2 } else { LAYOUTS.len() };
    side::map_on(6, &LAYOUTS[..count], |(layout, variant)| check_fix(layout, *variant));
    say(&format!("live: the fixes of {count} layouts work"));
}

/// Kills the master of a shard while the fix's first replica is syncing.
fn check_crash(layout: &str, shard: usize) {
    let mut cluster = RealCluster::new(layout, Variant::Plain);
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
    let count = if asked::number("SLOTLAB_ALL", 0) == 0 { 1 } else { all.len() };
    side::map_on(count, &all[..count], |(layout, shard)| check_crash(layout, *shard));
}
