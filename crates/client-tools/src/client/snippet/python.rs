//! The snippet for redis-py.

use super::literal::{SeedAddress, plain, wrap_each};
use crate::client::config::ClientConfig;
use crate::client::option::OptionValue;
use slotlab_common::primitives::Millis;

const RETRY_IMPORTS: &str =
    "from redis.backoff import ExponentialWithJitterBackoff\nfrom redis.retry import Retry\n";
/// The library's default, which a `Retry` object has to repeat.
const BACKOFF: &str = "ExponentialWithJitterBackoff(base=0.01, cap=1)";

pub(super) fn redis_py(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let (mut imports, mut options) = ("", Vec::new());
    for (option, value) in config.changed() {
        let value = match value {
            OptionValue::Duration(duration) => seconds(duration),
            OptionValue::Count(count) if option.name == "retry" => {
                imports = RETRY_IMPORTS;
                format!("Retry({BACKOFF}, {count})")
            }
            _ => plain(value, "None"),
        };
        options.push(format!("{}={value}", option.name));
    }
    let nodes: Vec<_> =
        seeds.iter().map(|it| format!("{}, {}", it.quoted_host(), it.port)).collect();
    let (nodes, options) =
        (wrap_each("        ClusterNode(", &nodes, "),\n"), wrap_each("    ", &options, ",\n"));
    format!(
        "from redis.cluster import ClusterNode, RedisCluster
{imports}
cluster = RedisCluster(
    startup_nodes=[
{nodes}    ],
{options})
"
    )
}

fn seconds(Millis(ms): Millis) -> String {
    let decimal = format!("{}.{:03}", ms / 1000, ms % 1000);
    decimal.trim_end_matches('0').trim_end_matches('.').to_owned()
}
