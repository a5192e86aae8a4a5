//! The snippets for Lettuce and Jedis, as source files for Java 11 or later.

use super::literal::{SeedAddress, plain, wrap_each};
use crate::client::config::ClientConfig;
use crate::client::option::{OptionKind, OptionValue};

const REJECT_COMMANDS: &str = "ClusterClientOptions.DisconnectedBehavior.REJECT_COMMANDS";

pub(super) fn lettuce(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let mut statements = vec![seed_list("RedisURI.create", seeds)];
    let (mut refresh, mut client) = (Vec::new(), Vec::new());
    for (option, value) in config.changed() {
        let name = option.name;
        match option.kind {
            OptionKind::CommandTimeout => {
                statements
                    .push(format!("seeds.forEach(uri -> uri.setTimeout({}))", duration(value)));
            }
            OptionKind::RefreshPeriod => refresh.push(format!("{name}({})", duration(value))),
            OptionKind::AdaptiveRefresh if value == OptionValue::On => {
                refresh.push(format!("{name}()"))
            }
            OptionKind::AdaptiveRefresh => {
                refresh.push("disableAllAdaptiveRefreshTriggers()".into())
            }
            OptionKind::DisableReplay => client.push(format!("{name}(command -> true)")),
            OptionKind::RejectWhileDisconnected => {
                client.push(format!("{name}({REJECT_COMMANDS})"))
            }
            _ => client.push(format!("{name}({})", plain(value, "false"))),
        }
    }
    statements.push("var client = RedisClusterClient.create(seeds)".into());
    if !refresh.is_empty() {
        statements.push(builder("refresh", "ClusterTopologyRefreshOptions", &refresh));
        client.insert(0, "topologyRefreshOptions(refresh)".into());
    }
    if !client.is_empty() {
        // Not chained: `replayFilter` returns the builder of the base class.
        statements.push("var options = ClusterClientOptions.builder()".into());
        statements.extend(client.iter().map(|call| format!("options.{call}")));
        statements.push("client.setOptions(options.build())".into());
    }
    statements.push("var cluster = client.connect().sync()".into());
    program("import io.lettuce.core.RedisURI;\nimport io.lettuce.core.cluster.*;", &statements)
}

pub(super) fn jedis(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let mut statements = vec![seed_list("new HostAndPort", seeds)];
    let (mut connection, mut cluster) =
        (Vec::new(), vec!["nodes(new HashSet<>(seeds))".to_owned()]);
    // Jedis would derive another deadline from these two.
    let needs_deadline = config.changed().iter().any(|(option, _)| {
        matches!(option.kind, OptionKind::SocketTimeout | OptionKind::MaxAttempts)
    });
    for option in config.preset().options {
        let (name, value) = (option.name, config.value(option));
        let is_needed = needs_deadline && option.kind == OptionKind::RetryDeadline;
        if value == option.default && !is_needed {
            continue;
        }
        let call = format!("{name}({})", plain(value, "0"));
        match option.kind {
            OptionKind::SocketTimeout | OptionKind::ConnectTimeout => connection.push(call),
            OptionKind::MaxAttempts => cluster.push(call),
            _ => cluster.push(format!("{name}({})", duration(value))),
        }
    }
    if !connection.is_empty() {
        statements.push(builder("config", "DefaultJedisClientConfig", &connection));
        cluster.push("clientConfig(config)".into());
    }
    statements.push(builder("cluster", "RedisClusterClient", &cluster));
    program("import redis.clients.jedis.*;", &statements)
}

fn seed_list(constructor: &str, seeds: &[SeedAddress<'_>]) -> String {
    let nodes =
        seeds.iter().map(|it| format!("\n      {constructor}({}, {})", it.quoted_host(), it.port));
    format!("var seeds = List.of({})", nodes.collect::<Vec<_>>().join(","))
}

fn builder(variable: &str, class_name: &str, calls: &[String]) -> String {
    format!(
        "var {variable} = {class_name}.builder()\n{}      .build()",
        wrap_each("      .", calls, "\n")
    )
}

fn duration(value: OptionValue) -> String {
    match value.duration().map_or(0, |duration| duration.0) {
        ms if ms % 1000 == 0 => format!("Duration.ofSeconds({})", ms / 1000),
        ms => format!("Duration.ofMillis({ms})"),
    }
}

fn program(imports: &str, statements: &[String]) -> String {
    let statements = wrap_each("    ", statements, ";\n");
    format!(
        "{imports}
import java.time.Duration;
import java.util.*;

class Main {{
  public static void main(String[] args) {{
{statements}  }}
}}
"
    )
}
