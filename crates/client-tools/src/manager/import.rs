//! `redis-cli --cluster import`: migrates each key of a standalone server to the master of its slot.
//!
//! In Redis: `clusterManagerCommandImport`. Not simulated: reconnecting to a source that was restarted.

use crate::cli::args::{ClusterOptions, atoi};
use crate::cli::io::{CliAnswer, LinkId, Request};
use crate::cli::replay_log::Flow;
use crate::manager::attempt::{Attempt, Halt, outcome};
use crate::manager::check::{NodeListing, check};
use crate::manager::cluster::ManagedCluster;
use crate::manager::load::{load_cluster, parse_address};
use crate::manager::migrate::{login, texts};
use crate::manager::shell::{ManagerIo, info_number};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply, Slot};

/// The `COUNT` of each `SCAN`.
const SCAN_COUNT: usize = 1000;

/// `--cluster import`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let (host, port) = io.entry_address(job.cluster_args())?;
    let options = &job.options.cluster_options;
    let (from_host, from_port) = source_address(io, options)?;
    io.info(format!(">>> Importing data from {from_host}:{from_port} to cluster {host}:{port}\n"));
    let cluster = load_cluster(io, &host, port)?;
    if !check(io, &cluster, NodeListing::Show)?.is_healthy {
        return Ok(1);
    }
    let source = Source { link: cluster.free_link, address: format!("{from_host}:{from_port}") };
    let request = Request::Connect { link: source.link, host: from_host, port: from_port };
    if let CliAnswer::NotConnected(why) = io.replay_log.request(request)? {
        io.replay_log.print_stderr(
            io.replay_log
                .reword(&format!("Could not connect to Redis at {}: {why}.\n", source.address)),
        );
        return Ok(1);
    }
    let imported = outcome(import(io, &cluster, &source))?;
    Ok(i32::from(imported.is_none()))
}

fn source_address(io: &mut ManagerIo, options: &ClusterOptions) -> Flow<(String, i32)> {
    let Some(from) = &options.from else {
        io.replay_log
            .print_stderr("[ERR] Option '--cluster-from' is required for subcommand 'import'.\n");
        return io.exit(1);
    };
    match parse_address(from).filter(|(host, port)| !host.is_empty() && *port != 0) {
        Some((host, port)) => Ok((host.to_owned(), port)),
        None => {
            io.replay_log.print_stderr(
                "[ERR] Invalid --cluster-from host. You need to pass a valid address (ie. \
                 120.0.0.1:7000).\n",
            );
            io.exit(1)
        }
    }
}

/// The standalone server that the keys come from.
struct Source {
    link: LinkId,
    address: String,
}

impl Source {
    /// Sends a command. An error reply is printed and ends the import.
    fn call_or_fail(&self, io: &mut ManagerIo, argv: impl Into<Argv>) -> Attempt<Reply> {
        match io.replay_log.call(self.link, argv)? {
            Some(Reply::Error(error)) => {
                let error = String::from_utf8_lossy(&error);
                io.error(format!("Source {} replied with error:\n{error}\n", self.address));
                Err(Halt::Failed)
            }
            Some(reply) => Ok(reply),
            None => Err(Halt::Failed),
        }
    }
}

fn import(io: &mut ManagerIo, cluster: &ManagedCluster, source: &Source) -> Attempt<()> {
    log_in(io, source)?;
    let info = match source.call_or_fail(io, "INFO")? {
        Reply::Bulk(text) | Reply::Verbatim(text) => String::from_utf8_lossy(&text).into_owned(),
        _ => String::new(),
    };
    if info_number(&info, "cluster_enabled").unwrap_or(0) != 0 {
        io.error("[ERR] The source node should not be a cluster node.\n");
        return Err(Halt::Failed);
    }
    if let Reply::Int(size) = source.call_or_fail(io, "DBSIZE")? {
        io.warn(format!("*** Importing {size} keys from DB 0\n"));
    }
    let mut cursor = 0;
    loop {
        let next = io.run_cached(|io| outcome(import_some(io, cluster, source, cursor)))?;
        cursor = next.ok_or(Halt::Failed)?;
        if cursor == 0 {
            return Ok(());
        }
    }
}

fn log_in(io: &mut ManagerIo, source: &Source) -> Attempt<()> {
    let job = io.job;
    let options = &job.options.cluster_options;
    let Some(password) = &options.from_pass else { return Ok(()) };
    let words = ["AUTH"].into_iter().chain(options.from_user.as_deref()).chain([password.as_str()]);
    let login = Argv::new(words.map(|word| word.as_bytes().to_vec()));
    match io.replay_log.call(source.link, login)? {
        Some(Reply::Error(error)) => {
            io.replay_log
                .print_stderr(format!("AUTH failed: {}\n", String::from_utf8_lossy(&error)));
            Err(Halt::Failed)
        }
        Some(_) => Ok(()),
        None => {
            io.replay_log.print_stderr("\nI/O error\n");
            Err(Halt::Failed)
        }
    }
}

/// Imports the keys of one `SCAN` reply and returns the next cursor.
fn import_some(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    source: &Source,
    cursor: i32,
) -> Attempt<i32> {
    let scan = format!("SCAN {cursor} COUNT {SCAN_COUNT}");
    let Reply::Array(found) = source.call_or_fail(io, scan.as_str())? else { return Ok(0) };
    let [Reply::Bulk(next), keys] = &found[..] else { return Ok(0) };
    let keys = texts(keys);
    let done =
        io.for_each_cached(&keys, |io, key| outcome(import_key(io, cluster, source, key)))?;
    if done.len() < keys.len() {
        return Err(Halt::Failed);
    }
    Ok(atoi(&String::from_utf8_lossy(next)))
}

fn import_key(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    source: &Source,
    key: &Bytes,
) -> Attempt<()> {
    let slot = Slot::of(key);
    let owner = cluster.masters().find(|&node| cluster.nodes[node].slots.contains(slot));
    // The check found an owner for every slot.
    let target = &cluster.nodes[owner.ok_or(Halt::Failed)?];
    let name = String::from_utf8_lossy(key);
    io.plain(format!("Migrating {name} to {}: ", target.address()));
    let job = io.job;
    let options = &job.options.cluster_options;
    let (port, timeout) = (target.port.to_string(), options.timeout_ms.to_string());
    let text = |text: &str| Bytes::copy_from_slice(text.as_bytes());
    let mut words = vec![text("MIGRATE"), text(&target.host), text(&port), key.clone(), text("0")];
    words.push(text(&timeout));
    words.extend(login(&job.options).iter().map(|word| text(word)));
    words.extend(options.copy.then(|| text("COPY")));
    words.extend(options.replace.then(|| text("REPLACE")));
    source.call_or_fail(io, Argv::new(words))?;
    io.ok("OK\n");
    Ok(())
}
