//! The snippets for ioredis and node-redis, as ES modules.

use super::literal::{SeedAddress, plain, wrap_each};
use crate::client::config::ClientConfig;
use crate::client::option::{OptionKind, OptionValue};
use slotlab_common::primitives::Millis;

/// Without a listener, an `error` event ends the process.
const ON_ERROR: &str = r#"cluster.on("error", (error) => console.error(error.message));"#;

pub(super) fn ioredis(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let (mut cluster, mut connection) = (Vec::new(), Vec::new());
    for (option, value) in config.changed() {
        let field = format!("{}: {}", option.name, plain(value, "0"));
        match option.kind {
            OptionKind::CommandTimeout | OptionKind::SocketTimeout => connection.push(field),
            _ => cluster.push(field),
        }
    }
    let nodes = wrap_each("  ", &addresses(seeds), ",\n");
    let mut options = wrap_each("  ", &cluster, ",\n") + &object("redisOptions", &connection);
    if !options.is_empty() {
        options = format!(", {{\n{options}}}");
    }
    format!(
        r#"// cluster.mjs
import {{ Cluster }} from "ioredis";

const cluster = new Cluster([
{nodes}]{options});
{ON_ERROR}
"#
    )
}

pub(super) fn node_redis(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let (mut cluster, mut command, mut connection) = (Vec::new(), Vec::new(), Vec::new());
    for (option, value) in config.changed() {
        let field = format!("{}: {}", option.name, plain(value, "false"));
        match (option.kind, value) {
            (OptionKind::QueueTimeout, _) => {
                command.push(format!("timeout: {}", plain(value, "undefined")))
            }
            (OptionKind::RejectInFlight, _) => command.push(field),
            (OptionKind::DisableOfflineQueue, _) => connection.push(field),
            (OptionKind::SocketTimeout, OptionValue::Duration(it)) => {
                connection.push(socket_timeout(it))
            }
            _ => cluster.push(field),
        }
    }
    let nodes = wrap_each("    { socket: ", &addresses(seeds), " },\n");
    let options = wrap_each("  ", &cluster, ",\n")
        + &object("commandOptions", &command)
        + &object("defaults", &connection);
    format!(
        r#"// cluster.mjs
import {{ createCluster }} from "redis";

const cluster = createCluster({{
  rootNodes: [
{nodes}  ],
{options}}});
{ON_ERROR}
await cluster.connect();
"#
    )
}

/// On its own, node-redis's `socketTimeout` also closes idle connections, and never reopens any.
/// The strategy is the default one without that exception.
fn socket_timeout(Millis(ms): Millis) -> String {
    format!(
        "pingInterval: {},
    socket: {{
      socketTimeout: {ms},
      reconnectStrategy: (retries) =>
        Math.min(50 * 2 ** retries, 2000) + Math.random() * 200,
    }}",
        ms / 2
    )
}

fn addresses(seeds: &[SeedAddress<'_>]) -> Vec<String> {
    seeds.iter().map(|it| format!("{{ host: {}, port: {} }}", it.quoted_host(), it.port)).collect()
}

/// A field that holds an object; nothing if the object is empty.
fn object(name: &str, fields: &[String]) -> String {
    if fields.is_empty() {
        return String::new();
    }
    format!("  {name}: {{\n{}  }},\n", wrap_each("    ", fields, ",\n"))
}
