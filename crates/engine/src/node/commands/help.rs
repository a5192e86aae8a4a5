//! The `HELP` subcommand of container commands.
//!
//! Each text is a file recorded from Redis 7.0.15. `CLIENT` and `CLUSTER` also have files for later versions. In Redis:
//! `addReplyHelp`.

use super::Call;
use bytes::Bytes;
use slotlab_common::model::profile::{Profile, Section};
use slotlab_common::primitives::Reply;

/// The help lines for the container of the called command.
pub(super) fn text(profile: Profile, call: &Call<'_>) -> Reply {
    // A `match`, not a table: data that only code refers to can stay out of the first part of the split WebAssembly
    // module.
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
