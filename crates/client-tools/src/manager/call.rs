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
pub fn command(shell: &mut ManagerIo) -> Flow<i32> {
    let job = shell.job;
    let [_, words @ ..] = job.cluster_args() else { return Ok(1) };
    let (host, port) = shell.entry_address(&job.cluster_args()[..1])?;
    let cluster = load_cluster(shell, &host, port)?;
    shell.info(">>> Calling");
    shell.plain(format!(" {}\n", words.join(" ")));
    let options = &job.options.cluster_options;
    let asked =
        |is_replica: bool| if is_replica { !options.only_masters } else { !options.only_replicas };
    let argv = Argv::new(words.iter().map(|word| word.as_bytes().to_vec()));
    for node in cluster.nodes.iter().filter(|node| asked(node.replicates.is_some())) {
        let reply = shell.run_cached(|shell| shell.replay_log.call(node.link, argv.clone()))?;
        let text = reply.map_or_else(|| "Failed!".to_owned(), raw);
        shell.plain(format!("{}: {text}\n", node.address()));
    }
    Ok(0)
}

/// Formats a reply in raw mode, even on a terminal.
fn raw(reply: Reply) -> String {
    let reply = as_received(reply, Protocol::Resp2);
    String::from_utf8_lossy(&format(&reply, ReplyFormat::Raw, true)).into_owned()
}
