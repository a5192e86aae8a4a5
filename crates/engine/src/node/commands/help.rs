//! HELP of the commands that have subcommands.
//!
//! The texts are those of a running 7.0.15, a file each; CLIENT and CLUSTER have one for each version. In Redis: `addReplyHelp`.

use super::Call;
use crate::shapes::profile::{Profile, Section};
use crate::words::Reply;
use bytes::Bytes;

/// The lines about the command that is called.
pub(super) fn text(profile: Profile, call: &Call<'_>) -> Reply {
    // No table: what only code names need not be in the first part of a published page.
    let text = match call.command.container() {
        "client" if profile == Profile::Valkey91 => include_str!("help/valkey-9.1/client.txt"),
        "client" if profile != Profile::Redis70 => include_str!("help/redis-7.4/client.txt"),
        "cluster" if profile == Profile::Redis74 => include_str!("help/redis-7.4/cluster.txt"),
        "cluster" if profile == Profile::Redis88 => include_str!("help/redis-8.8/cluster.txt"),
        "cluster" if profile == Profile::Valkey91 => include_str!("help/valkey-9.1/cluster.txt"),
        "acl" => include_str!("help/acl.txt"),
        "client" => include_str!("help/client.txt"),
        "cluster" => include_str!("help/cluster.txt"),
        "command" => include_str!("help/command.txt"),
        "config" => include_str!("help/config.txt"),
        "debug" => include_str!("help/debug.txt"),
        "function" => include_str!("help/function.txt"),
        "latency" => include_str!("help/latency.txt"),
        "memory" => include_str!("help/memory.txt"),
        "module" => include_str!("help/module.txt"),
        "object" => include_str!("help/object.txt"),
        "pubsub" => include_str!("help/pubsub.txt"),
        "script" => include_str!("help/script.txt"),
        "slowlog" => include_str!("help/slowlog.txt"),
        "xgroup" => include_str!("help/xgroup.txt"),
        "xinfo" => include_str!("help/xinfo.txt"),
        _ => "",
    };
    let line = |line: &str| Reply::Simple(Bytes::copy_from_slice(line.as_bytes()));
    Reply::Array(profile.translate_text(Section::Server, text).lines().map(line).collect())
}
