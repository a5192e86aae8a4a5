//! Generates a Compose file for a run that has no project files. Its servers all use the host network.

use slotlab_common::model::Spec;
use std::fmt::Write;

/// The directives that are exported, because they affect the cluster.
const EXPORTED_DIRECTIVES: [&str; 5] =
    ["port", "cluster-enabled", "cluster-node-timeout", "appendonly", "requirepass"];

pub(super) fn compose(spec: &Spec) -> String {
    let mut text = String::from("services:\n");
    for (_, server) in spec.servers() {
        let config = &server.config;
        let settings =
            EXPORTED_DIRECTIVES.iter().filter_map(|name| Some((name, config.get(name)?)));
        let flags =
            settings.filter(|(_, value)| !value.is_empty() && !value.contains(char::is_whitespace));
        let flags: String = flags.map(|(name, value)| format!(" --{name} {value}")).collect();
        let _infallible = write!(
            text,
            "  redis-{}:\n    image: {}\n    network_mode: host\n    command: redis-server{flags}\n",
            config.port,
            config.profile().image()
        );
    }
    text
}
