//! Parses configuration directives in pasted text: replies to `CONFIG GET`, lines of `redis.conf` and command lines.

use super::origin::Origin;
use slotlab_common::model::config::{ConfigDirective, ValueType};
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::quote;
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The directives that are also fields of `CLUSTER SHARDS`.
const SHARD_FIELDS: [&str; 3] = ["port", "tls-port", "availability-zone"];
/// The maximum number of unknown directives, of modules or other versions, before the first known one.
const MAX_UNKNOWN: usize = 16;

/// A name and its value.
pub(super) type Pair = (String, String);

/// The directive with this name in the newest version that has it.
pub(super) fn known(name: &str) -> Option<&'static ConfigDirective> {
    // Cached, because every word of a text may be looked up.
    static BY_NAME: OnceLock<BTreeMap<&str, &ConfigDirective>> = OnceLock::new();
    let by_name = BY_NAME.get_or_init(|| {
        let all = Profile::ALL.iter().flat_map(|profile| profile.directives());
        all.flat_map(|it| [(it.name, it), (it.alias.unwrap_or(it.name), it)]).gather()
    });
    by_name.get(name.to_ascii_lowercase().as_str()).copied()
}

pub(super) fn is_valid(name: &str, value: &str) -> bool {
    !value.contains(char::is_control)
        && Profile::ALL.iter().any(|it| applied(*it, name, value).is_some())
}

/// A version's defaults with one directive; `None` if the version refuses it.
pub(super) fn applied(profile: Profile, name: &str, value: &str) -> Option<Config> {
    profile.directive(name)?;
    let mut config = Config::default().with_profile(profile);
    config.apply(name, &[value]).ok().map(|()| config)
}

fn is_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphabetic())
        && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// Whether this may be a directive, also of a module or another version.
fn is_possible(name: &str) -> bool {
    is_name(name) && (name.contains(['-', '_', '.']) || known(name).is_some())
}

/// A line of a RESP3 reply in a pipe, where the value is not quoted.
pub(super) fn unquoted(line: &str) -> Option<(&str, &str)> {
    Some(line.split_once(' ').unwrap_or((line, ""))).filter(|it| is_possible(it.0))
}

/// Whether the name is a known directive that cannot be a field of `CLUSTER SHARDS`.
fn is_certain(name: &str) -> bool {
    known(name).is_some() && !SHARD_FIELDS.contains(&name)
}

/// The reply to `CONFIG GET` that begins with the first line, and how many lines it has.
pub(super) fn reply(lines: &[&str], was_asked: bool) -> Option<(Vec<Pair>, usize)> {
    let (mut pairs, mut len, mut is_reply) = (Vec::new(), 0, false);
    while (is_reply || pairs.len() < MAX_UNKNOWN)
        && let Some((more, line_count)) = entry(&lines[len..])
    {
        is_reply |= more.iter().any(|it| is_certain(&it.0) || was_asked && known(&it.0).is_some());
        pairs.extend(more);
        len += line_count;
    }
    is_reply.then_some((pairs, len))
}

/// A line of names and values (RESP3, JSON, CSV), or a name with its value in the next line.
fn entry(lines: &[&str]) -> Option<(Vec<Pair>, usize)> {
    let first = lines.first()?.trim();
    let quoted = strings(first);
    let name = quoted.first().map_or(first, String::as_str);
    if !is_possible(name) {
        return None;
    }
    if 1 < quoted.len() {
        return Some((
            quoted.as_chunks::<2>().0.iter().map(|it| (it[0].clone(), it[1].clone())).collect(),
            1,
        ));
    }
    let line = |at: usize| lines.get(at).map_or("", |it| it.trim());
    let (value, len) = if quoted.is_empty() {
        raw_value(name, line(1), line(2))?
    } else {
        let at = 1 + usize::from(line(1).is_empty());
        (strings(line(at)).pop()?, at + 1)
    };
    Some((vec![(name.into(), value)], len.min(lines.len())))
}

/// In a pipe an empty value is a blank line, and copying may remove or add such lines.
fn raw_value(name: &str, next: &str, after: &str) -> Option<(String, usize)> {
    let is_other = known(next).is_some() && !name.starts_with("shutdown-on-")
        || ["connected", "# ", "$ ", ": "].iter().any(|it| next.contains(it))
        || Origin::of_command(next).is_some();
    let has_form = known(name).is_some_and(|it| it.value_type != ValueType::Text);
    if is_other {
        known(name).map(|_| (String::new(), 1))
    } else if next.is_empty() && has_form && known(after).is_none() && is_value(name, after) {
        Some((after.into(), 3))
    } else {
        Some((next.into(), 2))
    }
}

fn is_value(name: &str, line: &str) -> bool {
    is_valid(name, line) && (name == "save" || !is_valid(name, ""))
}

/// The quoted strings of a line that has nothing else but numbering and punctuation.
fn strings(line: &str) -> Vec<String> {
    let (mut all, mut start, mut letters) = (Vec::new(), None, line.char_indices());
    while let Some((at, letter)) = letters.next() {
        match (start, letter) {
            (None, '"') => start = Some(at),
            (None, _) if letter.is_alphabetic() => return Vec::new(),
            (Some(_), '\\') => _ = letters.next(),
            (Some(from), '"') => {
                all.extend(arguments(&line[from..=at]));
                start = None;
            }
            _ => {}
        }
    }
    all
}

fn arguments(text: &str) -> Vec<String> {
    let words = quote::split(text.as_bytes()).unwrap_or_default();
    words.iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect()
}

/// A valid line of `redis.conf`, also behind the file name and line number of grep.
pub(super) fn conf_line(line: &str) -> Option<Pair> {
    let (first, rest) = line.trim().split_once(char::is_whitespace)?;
    let directive = known(first.rsplit(':').next()?)?;
    let args = arguments(rest);
    let is_whole = args.len() == 1 || !args.is_empty() && directive.value_type != ValueType::Text;
    let value = args.join(" ");
    (is_whole && is_valid(directive.name, &value)).then(|| (directive.name.into(), value))
}

/// The options of a server's command line, as `ps` shows it.
pub(super) fn options(line: &str) -> Option<Vec<Pair>> {
    let options = line.split_once("-server ")?.1.split("--").skip(1);
    options.map(conf_line).collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())
}

/// Directives with a valid value among other words, as in a sentence or a `CONFIG SET`.
pub(super) fn mentioned(line: &str) -> Vec<Pair> {
    let words = line.split(|c: char| c.is_whitespace() || "\"',:=[]{}".contains(c));
    let words = words.filter(|it| !it.is_empty()).map(|it| it.trim_start_matches("--"));
    let words: Vec<&str> = words.take_while(|it| !it.starts_with('#')).collect();
    let pairs = words.windows(2).filter(|it| known(it[0]).is_some() && is_valid(it[0], it[1]));
    pairs.map(|it| (it[0].into(), it[1].into())).collect()
}

/// The arguments of a `CONFIG SET`.
pub(super) fn assigned(line: &str) -> Option<Vec<Pair>> {
    let args = arguments(&line[line.to_ascii_lowercase().find("config set ")?..]);
    Some(args.as_chunks::<2>().0.iter().skip(1).map(|it| (it[0].clone(), it[1].clone())).collect())
}
