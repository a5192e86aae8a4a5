//! The snippet for go-redis.

use super::literal::{SeedAddress, plain, wrap_each};
use crate::client::config::ClientConfig;
use crate::client::option::OptionValue;
use slotlab_common::primitives::Millis;

pub(super) fn go_redis(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let changed = config.changed();
    // An unused import does not compile.
    let has_duration = changed.iter().any(|(_, value)| value.duration().is_some());
    let time = if has_duration { "\t\"time\"\n\n" } else { "" };
    let options: Vec<_> =
        changed.iter().map(|(it, value)| format!("{}: {}", it.name, literal(*value))).collect();
    let nodes: Vec<_> = seeds.iter().map(SeedAddress::escaped).collect();
    let (nodes, options) =
        (wrap_each("\t\t\t\"", &nodes, "\",\n"), wrap_each("\t\t", &options, ",\n"));
    format!(
        "package main

import (
{time}\t\"github.com/redis/go-redis/v9\"
)

func main() {{
\tcluster := redis.NewClusterClient(&redis.ClusterOptions{{
\t\tAddrs: []string{{
{nodes}\t\t}},
{options}\t}})
\tdefer cluster.Close()
}}
"
    )
}

pub(super) fn literal(value: OptionValue) -> String {
    match value {
        OptionValue::Duration(Millis(ms)) if ms % 1000 == 0 => {
            format!("{} * time.Second", ms / 1000)
        }
        OptionValue::Duration(Millis(ms)) => format!("{ms} * time.Millisecond"),
        // Zero would select the default.
        OptionValue::Count(0) => "-1".into(),
        // Only `ReadTimeout` can be off.
        _ => plain(value, "-2"),
    }
}
