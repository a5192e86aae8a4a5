//! Lettuce's options as properties of Spring Boot 3 and 4. A comment names those that have no property.

use super::literal::{SeedAddress, wrap_each};
use crate::client::config::ClientConfig;
use crate::client::option::{OptionKind, OptionValue};

const ROOT: &str = "spring.data.redis";
const REFRESH: &str = "lettuce.cluster.refresh";

/// The changed options, as keys and values.
#[derive(Default)]
struct Settings {
    root: Vec<String>,
    refresh: Vec<String>,
    unsupported: Vec<String>,
}

impl Settings {
    fn new(config: &ClientConfig, separator: &str) -> Settings {
        let mut settings = Settings::default();
        for (option, value) in config.changed() {
            let entry = |key| format!("{key}{separator}{value}");
            match option.kind {
                OptionKind::CommandTimeout => settings.root.push(entry("timeout")),
                OptionKind::MaxRedirects => settings.root.push(entry("cluster.max-redirects")),
                OptionKind::RefreshPeriod => settings.refresh.push(entry("period")),
                // `adaptive: false` does not turn off the triggers that Lettuce 7 enables itself.
                OptionKind::AdaptiveRefresh if value == OptionValue::On => {
                    settings.refresh.push(format!("adaptive{separator}true"));
                }
                _ => settings.unsupported.push(format!("{}={value}", option.name)),
            }
        }
        settings
    }

    fn header(&self, file: &str) -> String {
        format!(
            "# {file}\n{}",
            wrap_each("# ", &self.unsupported, " has no property: set it in Java.\n")
        )
    }
}

pub(super) fn has_every_option(config: &ClientConfig) -> bool {
    Settings::new(config, "=").unsupported.is_empty()
}

pub(super) fn yaml(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let settings = Settings::new(config, ": ");
    let (header, root) =
        (settings.header("application.yml"), wrap_each("  ", &settings.root, "\n"));
    let mut refresh = wrap_each("    ", &settings.refresh, "\n");
    if !refresh.is_empty() {
        refresh = format!("  {REFRESH}:\n{refresh}");
    }
    let nodes = wrap_each("    - \"", &addresses(seeds), "\"\n");
    format!("{header}{ROOT}:\n{root}{refresh}  cluster.nodes:\n{nodes}")
}

pub(super) fn properties(config: &ClientConfig, seeds: &[SeedAddress<'_>]) -> String {
    let settings = Settings::new(config, "=");
    let header = settings.header("application.properties");
    let root = wrap_each(&format!("{ROOT}."), &settings.root, "\n");
    let refresh = wrap_each(&format!("{ROOT}.{REFRESH}."), &settings.refresh, "\n");
    format!("{header}{root}{refresh}{ROOT}.cluster.nodes={}\n", addresses(seeds).join(","))
}

/// Spring expands `${...}` even in quotes, and not every version can escape it. No hostname has a `$`.
fn addresses(seeds: &[SeedAddress<'_>]) -> Vec<String> {
    seeds.iter().map(|seed| seed.escaped().replace('$', "%24")).collect()
}
