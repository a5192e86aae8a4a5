//! Code that configures the real library as a [`ClientConfig`] does, and descriptions of the presets.
//!
//! A snippet defines a client named `cluster`. It sets the options that differ from their defaults,
//! and whatever else they need to behave as simulated. Hosts appear only in string literals.

mod description;
mod go;
mod java;
mod javascript;
mod literal;
pub mod notes;
mod python;
mod spring;

pub use description::{describe, evidence, option_help};

use super::config::ClientConfig;
use super::presets::Library;
use literal::SeedAddress;

/// A configuration to copy.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Snippet {
    /// The language or framework, such as `Python`. It is not translated.
    pub title: &'static str,
    /// The source text, with a final newline.
    pub code: String,
    /// Whether the tests run this library version's snippets against real servers.
    pub was_run: bool,
}

/// The snippets for a configuration; none if it is no real library. The first has every option.
///
/// Each seed is `host:port`. Without seeds, the snippets connect to `127.0.0.1:6379`.
pub fn snippets(config: &ClientConfig, seeds: &[String]) -> Vec<Snippet> {
    let (library, seeds) = (config.preset().library, &SeedAddress::parse_all(seeds));
    let snippet = |title, code| Snippet { title, code, was_run: was_run(library) };
    match library {
        Library::Slotlab | Library::Standalone => Vec::new(),
        Library::Lettuce => {
            let mut all = vec![
                snippet("Spring Boot (YAML)", spring::yaml(config, seeds)),
                snippet("Spring Boot (properties)", spring::properties(config, seeds)),
            ];
            let index = if spring::has_every_option(config) { all.len() } else { 0 };
            all.insert(index, snippet("Java", java::lettuce(config, seeds)));
            all
        }
        Library::Jedis => vec![snippet("Java", java::jedis(config, seeds))],
        Library::RedisPy => vec![snippet("Python", python::redis_py(config, seeds))],
        Library::Ioredis => vec![snippet("JavaScript", javascript::ioredis(config, seeds))],
        Library::NodeRedis => vec![snippet("JavaScript", javascript::node_redis(config, seeds))],
        Library::GoRedis => vec![snippet("Go", go::go_redis(config, seeds))],
    }
}

fn was_run(library: Library) -> bool {
    matches!(library, Library::RedisPy | Library::Ioredis | Library::NodeRedis)
}
