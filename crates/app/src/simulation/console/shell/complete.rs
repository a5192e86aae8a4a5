//! Tab completion for the console: commands, their options, and names such as containers, ports and keys.
//!
//! File names and Docker's options are not completed.

use super::address;
use super::usage::TABLE;
use crate::simulation::run::Run;
use slotlab_client_tools::cli::help;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::Container;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeSet;

/// The completions of `line`, in the order in which Tab cycles through them. `is_redis`: at a `redis-cli` prompt.
pub fn lines(run: &Run, line: &str, is_redis: bool) -> Vec<String> {
    let start = line.rfind(char::is_whitespace).map_or(0, |at| at + 1);
    let (before, stem) = line.split_at(start);
    let whole_line = |word: String| format!("{before}{word}");
    if is_redis {
        let names = commands(line);
        return if names.is_empty() {
            keys(run, stem).into_iter().map(whole_line).collect()
        } else {
            names
        };
    }
    let words: Vec<&str> = before.split_whitespace().collect();
    let extends_stem = |word: &String| word.starts_with(stem) && word != stem;
    let found: Vec<String> = next_words(run, &words).into_iter().filter(extends_stem).collect();
    let found = if found.is_empty() { docker_names(run, &words, stem) } else { found };
    found.into_iter().map(whole_line).collect()
}

/// The Docker names of the servers whose name on the ring begins with `stem`, such as `redis-master-1` for 7001.
fn docker_names(run: &Run, words: &[&str], stem: &str) -> Vec<String> {
    let spec = run.world().spec();
    let name: fn(&Container) -> &String = match words {
        ["docker", "compose", _, ..] | ["docker-compose", _, ..] => |it| &it.service,
        ["docker", verb, ..] if *verb != "compose" => |it| &it.name,
        _ => return Vec::new(),
    };
    let matching = run
        .shown_servers()
        .iter()
        .filter(|&&ix| !stem.is_empty() && run.name_of(ix).starts_with(stem));
    matching.map(|ix| name(&spec.containers[usize::from(ix.0)]).clone()).collect()
}

/// The Redis commands that begin with `line`, in lowercase unless the line has capitals.
pub(crate) fn commands(line: &str) -> Vec<String> {
    let is_lowercase = !line.contains(char::is_uppercase);
    let names = if line.trim().is_empty() { Vec::new() } else { help::complete(line) };
    let cased = |name: String| if is_lowercase { name.to_lowercase() } else { name };
    names.into_iter().map(cased).collect()
}

/// Up to 64 keys on the nodes that begin with `stem`.
fn keys(run: &Run, stem: &str) -> Vec<String> {
    const MAX: usize = 64;
    let nodes = run.world().nodes();
    let entries = nodes.flat_map(|(_, node)| node.keyspace().by_age());
    let names = entries.map(|(name, _)| String::from_utf8_lossy(name).into_owned());
    let all: BTreeSet<String> = names.filter(|name| name.starts_with(stem)).take(MAX).collect();
    all.into_iter().collect()
}

/// The words that may follow `words` in a shell line.
fn next_words(run: &Run, words: &[&str]) -> Vec<String> {
    let spec = run.world().spec();
    let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    match words {
        [.., "-p"] => ports(spec),
        [.., "-h"] => names(spec, |it| &it.service),
        ["redis-cli", rest @ ..] => match rest {
            [.., "--cluster"] => {
                let known =
                    TABLE.iter().filter_map(|it| it.name.strip_prefix("redis-cli --cluster "));
                known.map(str::to_owned).collect()
            }
            _ if rest.contains(&"--cluster") => {
                let options = ["--cluster-replicas", "--cluster-yes", "--cluster-slave"];
                address::cluster_addresses(spec).into_iter().chain(owned(&options)).collect()
            }
            _ => owned(&[
                "-c",
                "-h",
                "-p",
                "-a",
                "-n",
                "-r",
                "-i",
                "--raw",
                "--no-raw",
                "--cluster",
                "--bigkeys",
                "--hotkeys",
            ]),
        },
        ["docker", "compose", _, ..] | ["docker-compose", _, ..] => names(spec, |it| &it.service),
        ["docker", verb, ..] if *verb != "compose" => names(spec, |it| &it.name),
        _ => subcommands(words),
    }
}

/// The next word of every command that begins with these.
fn subcommands(words: &[&str]) -> Vec<String> {
    let next_word = |it: &'static str| {
        let mut name = it.split(' ');
        words.iter().all(|word| name.next() == Some(word)).then(|| name.next())?
    };
    let mut found: Vec<String> = Vec::new();
    for word in TABLE.iter().filter_map(|it| next_word(it.name)) {
        if found.iter().all(|known| known != word) {
            found.push(word.to_owned());
        }
    }
    found
}

fn names(spec: &Spec, name: fn(&Container) -> &String) -> Vec<String> {
    spec.containers.iter().map(|it| name(it).clone()).collect()
}

fn ports(spec: &Spec) -> Vec<String> {
    let ports: BTreeSet<u16> = spec
        .servers()
        .filter_map(|(ix, _)| address::published_port(spec, ix).or_else(|| address::port(spec, ix)))
        .gather();
    ports.into_iter().map(|port| port.to_string()).collect()
}
