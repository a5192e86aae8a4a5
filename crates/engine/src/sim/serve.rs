//! Starts `redis-server` in a running container: checks its file lock and ports, opens its listeners, and boots its
//! `Node`.
//!
//! In Redis: `clusterLockConfig`, `listenToPort`, `clusterInit`.

use super::World;
use super::entry::{ContainerEvent, EntryKind, EntrySource, Log, Trace};
use super::event_queue::Event;
use super::ids::Pid;
use super::network::Socket;
use super::runtime::{RuntimeState, ServerProcess};
use crate::node::Node;
use crate::node::cluster::{FoundConf, read_common};
use crate::node::io::Port;
use crate::node::journal::Journal;
use crate::node::log::{Level, Line, LogFilter, LogWriter, ServerLog};
use crate::node::persistence::Disk;
use slotlab_client_tools::cli::KnownError;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program, Server};
use slotlab_common::model::topology::for_node;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::{Millis, Seed};
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};
use std::sync::Arc;

impl World {
    /// Finishes a server's startup: it begins to listen, or exits with an error.
    pub(in crate::sim) fn server_ready(&mut self, pid: Pid, log: &mut dyn Log) {
        let ix = pid.ix;
        if self.runtime(ix).incarnation != pid.incarnation
            || !matches!(self.runtime(ix).state, RuntimeState::Loading)
        {
            return;
        }
        let Some(mut server) = self.server(ix).cloned() else { return };
        if self.runtime(ix).has_lost_id {
            server.node_id = None;
        }
        let mut startup_log =
            ServerLog { filter: LogFilter::new(&server.config), ..ServerLog::default() };
        let began = self.begin_to_serve(ix, &server, &mut startup_log);
        let is_locked =
            began.is_err() && server.config_error.is_none() && self.is_conf_locked(ix, &server);
        let locked = is_locked.then_some(KnownError::SharedConfigFile);
        self.record_start_error(ix, KnownError::of_config(&server).or(locked));
        if let Err(text) = began {
            return self.refuse_start(pid, &server, text, startup_log, log);
        }
        self.log_container_event(ix, ContainerEvent::Ready, &mut Trace::of(None, log));
        for socket in self.sockets(ix, &server) {
            self.network.listeners.insert(socket.0, (ix, socket.1));
        }
        let (disk, parsed_conf) = self.open_disk(&server);
        let node_seed = Seed(self.runtime_mut(ix).rng.next_u64());
        let clock = self.clock(ix);
        let pins = self.pins.as_ref().map(|pins| Box::new(self.node_pins(pins, ix, &server)));
        let out = &mut self.outbox;
        out.next_connection = self.connections.next;
        out.log.lines.extend(startup_log.lines);
        let mut node = Node::boot_pinned(clock, &server, &disk, parsed_conf, pins, node_seed, out);
        let first_start = self.spec.container(ix).filter(|_| pid.incarnation == 1);
        if let Some(container) = first_start.filter(|it| it.listed_address().is_some()) {
            node.continue_listed(&ListedServer::of(container));
        }
        self.process_count += 1;
        node.journal = Journal::new(self.process_count);
        *node.key_changes() = Some(Vec::new());
        let loading_us =
            node.persistence().loading_until().map_or(0, |until| until.micros_since(clock));
        let loaded_at = self.now.plus_micros(loading_us);
        self.runtime_mut(ix).node_id = Some(node.cluster().myself());
        Arc::make_mut(&mut self.ids).insert(node.cluster().myself(), ix);
        self.drop_preserved_claim(node.cluster().myself());
        self.runtime_mut(ix).state = RuntimeState::Serving(ServerProcess::new(node));
        self.finish_round(pid, &mut Trace::of(None, log));
        self.schedule_link_restore(ix);
        self.event_queue.add(loaded_at.max(self.now + Millis(1)), Event::Cron(pid));
    }

    /// Logs why a server cannot start, and ends its process.
    fn refuse_start(
        &mut self,
        pid: Pid,
        server: &Server,
        text: String,
        journal: ServerLog,
        log: &mut dyn Log,
    ) {
        let source = EntrySource::Container(pid.ix);
        let fact = EntryKind::Server(ServerEvent::Refused { text });
        let entry = self.log_entry(source, fact, &mut Trace::of(None, log));
        for line in journal.lines {
            self.log_entry(source, EntryKind::Logged(line), &mut Trace::of(None, log));
        }
        // A configuration file that includes itself endlessly overflows the stack, so the server crashes without a
        // message.
        let code = if server.config_error.as_deref() == Some("") { 139 } else { 1 };
        self.process_ended(pid, code, Some(entry), log);
    }

    /// Returns a starting server's files, and its parsed `nodes.conf` if that is already available. While the server
    /// runs, `Node::disk` has its files, so the world drops its own copy: a thousand `nodes.conf` files of a thousand
    /// lines are 130 MB. The copy is kept only if several servers share the directory.
    fn open_disk(&mut self, server: &Server) -> (Disk, Option<FoundConf>) {
        let programs = self.spec.containers.iter().map(|container| &container.program);
        let sharers = programs.filter(
            |program| matches!(program, Program::Server(other) if other.disk == server.disk),
        );
        let disk = match sharers.count() {
            0 | 1 => self.disks.remove(&server.disk),
            _ => self.disks.get(&server.disk).cloned(),
        };
        let disk = disk.unwrap_or_default();
        let parsed_conf = self.parse_shared_conf(server, disk.nodes_conf.as_ref());
        let nodes_conf = match parsed_conf {
            Some(_) => disk.nodes_conf,
            None => self.own_nodes_conf(server, disk.nodes_conf),
        };
        (Disk { nodes_conf, ..disk }, parsed_conf)
    }

    /// The shared `nodes.conf`, which is parsed once for all servers. `None` if this server has a different file or is
    /// not listed in it.
    fn parse_shared_conf(&mut self, server: &Server, conf: Option<&Arc<str>>) -> Option<FoundConf> {
        let (shared, me) = (self.spec.shared_nodes_conf.as_ref()?, server.node_id?);
        if !conf.is_some_and(|conf| Arc::ptr_eq(shared, conf)) {
            return None;
        }
        let parsed =
            self.shared_conf.get_or_insert_with(|| read_common(shared).map(Arc::new)).clone();
        Some(FoundConf { conf: parsed.filter(|conf| conf.has(&me))?, me })
    }

    /// A server's `nodes.conf` text. The shared file is adapted to mark this server as `myself`.
    pub(in crate::sim) fn own_nodes_conf(
        &self,
        server: &Server,
        conf: Option<Arc<str>>,
    ) -> Option<Arc<str>> {
        let conf = conf?;
        match (&self.spec.shared_nodes_conf, server.node_id) {
            (Some(shared), Some(id)) if Arc::ptr_eq(shared, &conf) => {
                for_node(shared, id).map(Arc::from)
            }
            _ => Some(conf),
        }
    }

    /// Runs a server's first startup checks and writes their log lines. Returns the reason if it cannot start.
    fn begin_to_serve(
        &self,
        ix: ContainerIx,
        server: &Server,
        log: &mut ServerLog,
    ) -> Result<(), String> {
        if let Some(text) = &server.config_error {
            match text.strip_prefix("Fatal error") {
                // The configuration file cannot be opened, which is reported as an ordinary log line.
                Some(_) => log.write_as(LogWriter::Early, Level::Warning, text.trim_end()),
                // Other errors go to standard error, regardless of the logging configuration.
                None => log.lines.push(Line::raw(text)),
            }
            return Err(text.clone());
        }
        log.warn_of_databases(&server.config);
        log.open(server.config == Config::default().with_profile(server.config.profile()));
        self.check_can_serve(ix, server).map_err(|lines| {
            lines.iter().for_each(|line| log.write(Level::Warning, line));
            lines[0].clone()
        })
    }

    /// Checks that no other process has locked the same `nodes.conf` or bound the same port. The error has the lines to
    /// log.
    fn check_can_serve(&self, ix: ContainerIx, server: &Server) -> Result<(), Vec<String>> {
        if self.is_conf_locked(ix, server) {
            let file = &server.config.cluster_config_file;
            return Err(vec![format!(
                "Sorry, the cluster configuration file {file} is already used by a different Redis Cluster node. Please make sure that different nodes use different cluster configuration files."
            )]);
        }
        for ((_, _, ip, port), kind) in self.sockets(ix, server) {
            let here = self.namespace_ref(Place::Container(ix));
            if self.listener(here, SocketAddrV4::new(ip, port)).is_none() {
                continue;
            }
            let kind = if kind == Port::Bus { "cluster" } else { "TCP" };
            return Err(vec![
                format!(
                    "Warning: Could not create server TCP listening socket *:{port}: bind: Address already in use"
                ),
                format!("Failed listening on port {port} ({kind}), aborting."),
            ]);
        }
        Ok(())
    }

    /// Whether another running server has the same `nodes.conf`.
    fn is_conf_locked(&self, ix: ContainerIx, server: &Server) -> bool {
        let shares = |other: &Server| {
            other.disk == server.disk
                && other.config.cluster_config_file == server.config.cluster_config_file
        };
        let mut others = self.container_ixs().filter(|other| *other != ix);
        server.config.cluster_enabled
            && others.any(|other| {
                matches!(self.runtime(other).state, RuntimeState::Serving(_))
                    && self.server(other).is_some_and(shares)
            })
    }

    /// The sockets that a server listens on.
    fn sockets(&self, ix: ContainerIx, server: &Server) -> Vec<(Socket, Port)> {
        let here = self.namespace_ref(Place::Container(ix));
        let config = &server.config;
        let mut ips: Vec<Ipv4Addr> = config.bind.iter().filter_map(v4).collect();
        if config.bind.is_empty() {
            ips.push(Ipv4Addr::UNSPECIFIED);
        }
        let mut ports = vec![(config.port, Port::Client)];
        if config.cluster_enabled {
            ports.push((config.bus_port(), Port::Bus));
        }
        let socket = |ip, port| (here.namespace.0, here.generation, ip, port);
        ips.iter()
            .flat_map(|&ip| ports.iter().map(move |&(port, kind)| (socket(ip, port), kind)))
            .collect()
    }

    /// The container whose server is configured to listen at an address, running or not.
    pub(in crate::sim) fn configured_at(&self, at: SocketAddrV4) -> Option<ContainerIx> {
        let listens = |ix: &&ContainerIx| {
            let bind = self.server(**ix).map(|server| server.config.bind.as_slice());
            bind.is_some_and(|bind| bind.is_empty() || bind.contains(&IpAddr::V4(*at.ip())))
        };
        self.network.servers_by_port.get(&at.port())?.iter().find(listens).copied()
    }
}

fn v4(ip: &IpAddr) -> Option<Ipv4Addr> {
    match ip {
        IpAddr::V4(ip) => Some(*ip),
        IpAddr::V6(_) => None,
    }
}
