//! A cluster of real servers that has keys, on which printed commands are run. Each host is a loopback address.

use crate::layout::Layout;
use crate::support::needs::{Need, skipped};
use crate::support::{ports, programs};
use slotlab_common::primitives::Slot;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

pub(crate) const KEYS: usize = 1000;
/// The save delay per key, which makes a shard's snapshot take longer than a manual failover waits.
const SAVE_DELAY_US: u32 = 18_000;
/// Enough for the nodes of a layout, and for those that its fix starts at the next ports.
const PORTS: u16 = 16;
const TIMEOUT: Duration = Duration::from_secs(90);
pub(crate) const PASSWORD: &str = "s3cret$word";

/// A special property of a test cluster, apart from its layout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Variant {
    Plain,
    /// The last node is a master without slots.
    Spare,
    MinReplicas,
    NoFailover,
    Password,
    NoMasterAuth,
    OpenSlot,
}

pub(crate) fn wait_until(what: &str, holds: impl Fn() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !holds() {
        assert!(Instant::now() < deadline, "timed out: {what}");
        sleep(Duration::from_millis(100));
    }
}

/// The replies as RESP; empty if the server is down.
pub(crate) fn ask(address: &str, commands: &str) -> String {
    let mut replies = String::new();
    // A server closes its connections when it changes its role, and one without a password refuses the AUTH.
    _ = TcpStream::connect(address).and_then(|mut stream| {
        stream.write_all(format!("AUTH {PASSWORD}\r\n{commands}\r\nQUIT\r\n").as_bytes())?;
        stream.read_to_string(&mut replies)
    });
    let replies = replies.split_once("\r\n").unwrap_or_default().1;
    replies.strip_suffix("+OK\r\n").unwrap_or(replies).to_owned()
}

pub(crate) fn bulk(address: &str, command: &str) -> String {
    ask(address, command).split_once("\r\n").unwrap_or_default().1.trim().to_owned()
}

pub(crate) fn id(address: &str) -> String {
    bulk(address, "CLUSTER MYID")
}

pub(crate) fn set(address: &str, command: &str) {
    assert_eq!(ask(address, command), "+OK\r\n", "{command} on {address}");
}

fn is_synced(address: &str) -> bool {
    ask(address, "INFO replication").contains("master_link_status:up")
}

fn for_each_key(command: impl Fn(usize) -> String) -> String {
    (0..KEYS).map(command).collect::<Vec<_>>().join("\r\n")
}

pub(crate) struct KeyedCluster {
    variant: Variant,
    pub(crate) folder: PathBuf,
    pub(crate) addresses: Vec<String>,
    pub(crate) processes: Vec<Child>,
}

impl KeyedCluster {
    pub(crate) fn new(layout: &str, variant: Variant) -> KeyedCluster {
        let (layout, first) = (Layout::parse(layout), ports::free("127.0.0.81", PORTS));
        let folder =
            std::env::temp_dir().join(format!("slotlab fix-{}-{first}", std::process::id()));
        let mut cluster =
            KeyedCluster { variant, folder, addresses: Vec::new(), processes: Vec::new() };
        for (port, node) in (first..).zip(&layout.0) {
            let address = format!("127.0.0.{}:{port}", 81 + node.host);
            cluster.processes.push(cluster.start(&address));
            cluster.addresses.push(address);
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

    /// Starts a server, which finds the files of an earlier one with that port.
    pub(crate) fn start(&self, address: &str) -> Child {
        let (host, port) = address.split_once(':').expect("a port");
        let folder = self.folder.join(port);
        fs::create_dir_all(&folder).expect("a temporary folder");
        let own: &[&str] = match self.variant {
            Variant::Password => &["--requirepass", PASSWORD, "--masterauth", PASSWORD],
            Variant::NoMasterAuth => &["--requirepass", PASSWORD],
            Variant::NoFailover => &["--cluster-replica-no-failover", "yes"],
            _ => &[],
        };
        let process = programs::server()
            .args(["--port", port, "--bind", host, "--bind-source-addr", host])
            .args(["--cluster-enabled", "yes", "--cluster-node-timeout", "3000", "--save", ""])
            // Protected mode refuses replicas from other loopback addresses.
            .args(["--repl-diskless-sync-delay", "0", "--protected-mode", "no"])
            .args(own)
            .current_dir(folder)
            .stdout(Stdio::null())
            .spawn();
        process.expect("redis-server starts")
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
    pub(crate) fn members(&self) -> Vec<String> {
        let mut views = self.addresses.iter().map(|it| bulk(it, "CLUSTER NODES"));
        let view = views.find(|view| !view.is_empty()).expect("a server answers");
        view.lines().filter_map(|line| line.split([' ', '@']).nth(1)).map(String::from).collect()
    }

    pub(crate) fn readable_keys(&self) -> usize {
        let reads = for_each_key(|key| format!("GET key:{key}"));
        self.members().iter().map(|it| ask(it, &reads).matches("\nvalue\r").count()).sum()
    }

    /// bash, with the variables that printed commands read.
    pub(crate) fn bash(&self) -> Command {
        let mut bash = Command::new("bash");
        bash.current_dir(&self.folder).env_remove("REDISCLI_AUTH");
        if matches!(self.variant, Variant::Password | Variant::NoMasterAuth) {
            bash.env("REDISCLI_AUTH", PASSWORD);
        }
        bash.env("REDIS_CLI", programs::cli().get_program())
            .env("REDIS_SERVER", programs::server().get_program())
            .env("WAIT_SECONDS", TIMEOUT.as_secs().to_string());
        bash.stdin(Stdio::null());
        bash
    }
}

impl Drop for KeyedCluster {
    fn drop(&mut self) {
        // An error here only means that the process has already exited.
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

pub(crate) fn lacks_programs() -> bool {
    skipped(&[Need::Server, Need::LoopbackAddresses, Need::Shell])
}
