//! `redis-cli --cluster call`: sends one command to every node and prints the replies.
//!
//! In Redis: `clusterManagerCommandCall`.

use crate::cli::args::ReplyFormat;
use crate::cli::format::{as_received, format};
use crate::cli::replay_log::Flow;
use crate::manager::load::load_cluster;
use crate::manager::shell::ManagerIo;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply};

/// `--cluster call`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let [_, words @ ..] = job.cluster_args() else { return Ok(1) };
    let (host, port) = io.entry_address(&job.cluster_args()[..1])?;
    let cluster = load_cluster(io, &host, port)?;
    io.info(">>> Calling");
    io.plain(format!(" {}\n", words.join(" ")));
    let options = &job.options.cluster_options;
    let is_selected =
        |is_replica: bool| if is_replica { !options.only_masters } else { !options.only_replicas };
    let argv = Argv::new(words.iter().map(|word| word.as_bytes().to_vec()));
    for node in cluster.nodes.iter().filter(|node| is_selected(node.replicates.is_some())) {
        let reply = io.run_cached(|io| io.replay_log.call(node.link, argv.clone()))?;
        let text = reply.map_or_else(|| "Failed!".to_owned(), raw);
        io.plain(format!("{}: {text}\n", node.address()));
    }
    Ok(0)
}

/// Formats a reply in raw mode, even on a terminal.
fn raw(reply: Reply) -> String {
    let reply = as_received(reply, Protocol::Resp2);
    String::from_utf8_lossy(&format(&reply, ReplyFormat::Raw, true)).into_owned()
}
