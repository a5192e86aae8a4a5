//! A cluster of real servers with a given layout.

use crate::layout::{FIRST_PORT, Layout};
use crate::server::{Server, ask};
use crate::support::parallel;
use std::collections::BTreeMap;
use std::thread::sleep;
use std::time::{Duration, Instant};

/// How long to wait for something that is expected to happen.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(90);

pub(crate) fn holds_within(timeout: Duration, mut holds: impl FnMut() -> bool) -> bool {
    let deadline = Instant::now() + timeout;
    while !holds() {
        if deadline < Instant::now() {
            return false;
        }
        sleep(Duration::from_millis(250));
    }
    true
}

/// Real servers under the names that the report gives them.
#[derive(Default)]
pub(crate) struct RealCluster(pub(crate) BTreeMap<String, (Server, String)>);

impl RealCluster {
    pub(crate) fn new(layout: &Layout) -> RealCluster {
        let (mut cluster, name) =
            (RealCluster::default(), |index: usize| (FIRST_PORT + index).to_string());
        for (index, node) in layout.0.iter().enumerate() {
            let (server, _) = cluster.start(&name(index), node.host);
            ask(server, &format!("CLUSTER SET-CONFIG-EPOCH {}", index + 1));
            if let (true, [first, last]) = (node.is_master, layout.slots(node.shard)) {
                ask(server, &format!("CLUSTER ADDSLOTSRANGE {first} {last}"));
            }
        }
        cluster.meet();
        let replicas: Vec<_> =
            layout.0.iter().enumerate().filter(|(_, node)| !node.is_master).collect();
        parallel::map_on(replicas.len(), &replicas, |(index, node)| {
            cluster.replicate(&name(*index), &name(layout.master(node.shard)));
        });
        cluster
    }

    pub(crate) fn start(&mut self, name: &str, host: usize) -> &(Server, String) {
        let server = Server::start(40 + host as u8);
        let id = server.id().expect("it answers").to_string();
        // Protected mode refuses replicas from other loopback addresses. The server listens on loopback only.
        ask(&server, "CONFIG SET protected-mode no");
        // The steps are paced here, which would give a replica the time to migrate back.
        ask(&server, "CONFIG SET cluster-allow-replica-migration no");
        self.0.entry(name.into()).or_insert((server, id))
    }

    /// Waits until this holds for every server's `CLUSTER NODES`.
    fn wait_for(&self, what: &str, holds: impl Fn(&str) -> bool) {
        let everywhere = || self.0.values().all(|(server, _)| holds(&ask(server, "CLUSTER NODES")));
        assert!(holds_within(TIMEOUT, everywhere), "{what}");
    }

    pub(crate) fn meet(&self) {
        let (first, _) = self.0.values().next().expect("a server");
        for (server, _) in self.0.values().skip(1) {
            ask(first, &format!("CLUSTER MEET {}", server.address().replace(':', " ")));
        }
        self.wait_for("all meet", |nodes| {
            self.0.values().all(|(_, id)| nodes.contains(id)) && !nodes.contains("handshake")
        });
    }

    pub(crate) fn replicate(&self, replica: &str, master: &str) {
        assert_eq!(
            ask(&self.0[replica].0, &format!("CLUSTER REPLICATE {}", self.0[master].1)).trim(),
            "+OK"
        );
        self.wait_for_replica(replica, master);
    }

    pub(crate) fn wait_for_replica(&self, replica: &str, master: &str) {
        let ((server, id), (_, master_id)) = (&self.0[replica], &self.0[master]);
        self.wait_for("all know the replica", |nodes| {
            nodes.lines().any(|line| line.starts_with(id) && line.contains(master_id))
        });
        assert!(
            holds_within(TIMEOUT, || ask(server, "INFO replication")
                .contains("master_link_status:up")),
            "{replica} syncs"
        );
    }

    pub(crate) fn is_ok(&self) -> bool {
        self.0.values().all(|(server, _)| ask(server, "CLUSTER INFO").contains("cluster_state:ok"))
    }
}
