//! Settings beside a listing, from `CONFIG GET` or `redis.conf`. They do not say which nodes have them.

use crate::shapes::Config;
use crate::shapes::config::directive;

/// The beginnings of the directives that can change a verdict.
const RELEVANT: [&str; 16] = [
    "append",
    "cluster-allow-",
    "cluster-migration-",
    "cluster-node-",
    "cluster-replica-",
    "cluster-require-",
    "cluster-slave-",
    "masterauth",
    "masteruser",
    "maxmemory",
    "min-",
    "repl-",
    "replica-",
    "requirepass",
    "save",
    "shutdown-",
];

/// The names of the relevant directives that the text shows with another value than the default.
pub(super) fn changed(lines: &[&str]) -> Vec<&'static str> {
    let defaults = Config::default();
    let changed = |(at, line): (usize, &&str)| {
        let mut own = words(line);
        let Some(name) = relevant(own.next()?) else { return changed_within(line, &defaults) };
        let mut value: Vec<&str> = own.collect();
        if value.is_empty() && !line.contains("\"\"") {
            value.extend(words(lines.get(at + 1).copied().unwrap_or_default()));
        }
        (defaults.get(name)? != value.join(" ")).then_some(name)
    };
    lines.iter().enumerate().filter_map(changed).collect()
}

fn relevant(word: &str) -> Option<&'static str> {
    let name = word.trim_start_matches("--");
    RELEVANT.iter().any(|it| name.starts_with(it)).then(|| Some(directive(name)?.name))?
}

/// A directive with a valid value after other words, as grep, ps or a `CONFIG SET` shows it.
fn changed_within(line: &str, defaults: &Config) -> Option<&'static str> {
    let all: Vec<&str> = words(line).take_while(|word| !word.starts_with('#')).collect();
    all.windows(2).find_map(|pair| {
        let (name, mut config) = (relevant(pair[0])?, defaults.clone());
        (config.apply(name, &pair[1..]).is_ok() && config.get(name) != defaults.get(name))
            .then_some(name)
    })
}

/// The words of a line without redis-cli's numbering and quotes.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let is_index =
        |word: &str| word.strip_suffix([')', '#']).is_some_and(|it| it.parse::<u16>().is_ok());
    line.split(|c: char| c.is_whitespace() || "\",:[]{}".contains(c))
        .filter(move |word| !word.is_empty() && *word != "=>" && !is_index(word))
}
