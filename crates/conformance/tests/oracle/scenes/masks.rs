//! Masks the parts of a scene's results that differ between any two real runs: random IDs, times, counters and hash
//! table order.

use serde_json::Value;

/// The lines of a step's result, masked.
pub(super) fn apply(step: &str, result: &str, ids: &Value) -> Vec<String> {
    let named =
        ids.as_object().into_iter().flatten().fold(result.to_owned(), |text, (name, id)| {
            text.replace(
                id.as_str().expect("an id"),
                &format!("<{}>", name.replace('1', "'").replace('2', "''")),
            )
        });
    let text =
        replace_runs(&named, |c| c.is_ascii_hexdigit(), |run| (run.len() == 40).then_some("<id>"));
    let has = |word: &str| step.contains(word);
    let text = replace_runs(
        &text,
        |c| c.is_ascii_digit(),
        |run| (is_timestamp(run) && !has("CONFIG GET")).then_some("<time>"),
    );
    let lines = text.lines().filter(|line| !line.starts_with('$') || *line == "$-1");
    match step.split(' ').next() {
        Some("log") => lines.map(log_line).collect(),
        Some("cli") => cli_output(lines.map(cli_line)),
        Some("file") => sorted(lines.map(node_line)),
        _ if has("CLUSTER NODES") || has("CLUSTER REPLICAS") => sorted(lines.map(node_line)),
        _ if has("CLUSTER INFO") => lines.filter_map(cluster_info_line).collect(),
        _ if has("CLIENT INFO") => lines.map(without_numbers).collect(),
        _ if has("CONFIG GET") => settings(&lines.collect::<Vec<_>>()),
        _ if has("COMMAND LIST") => sorted(lines.map(str::to_lowercase)),
        _ if has("CLUSTER SHARDS") => {
            sorted(masked_after(lines, &["replication-offset"]).into_iter())
        }
        _ if has("> ROLE") => lines.map(without_numbers).collect(),
        _ => masked_after(lines, &["id", "write_pause_ms", "retries"]),
    }
}

/// A Unix time in seconds, milliseconds or microseconds, from 2020 until the year 2286.
fn is_timestamp(digits: &str) -> bool {
    [10, 13, 16].contains(&digits.len()) && "1577836800" <= digits
}

/// redis-cli visits nodes in hash table order, so adjacent entries about nodes are sorted. All other lines keep their
/// order.
fn cli_output(lines: impl Iterator<Item = String>) -> Vec<String> {
    let mut entries: Vec<String> = Vec::new();
    for line in lines {
        match entries.last_mut().filter(|_| line.starts_with("   ")) {
            Some(entry) => *entry += &format!("\n{line}"),
            None => entries.push(line),
        }
    }
    let is_node = |entry: &str| {
        ["M: ", "S: ", "127.0.0.1:", "ERR setting node-timeout for "]
            .iter()
            .any(|it| entry.starts_with(it))
    };
    entries.chunk_by_mut(|a, b| is_node(a) && is_node(b)).for_each(<[String]>::sort);
    entries
}

fn sorted(lines: impl Iterator<Item = String>) -> Vec<String> {
    let mut lines: Vec<String> = lines.collect();
    lines.sort();
    lines
}

/// Replaces each maximal run of characters that satisfy `is_partial`, if `new` returns a replacement for it.
fn replace_runs(
    text: &str,
    is_part: fn(char) -> bool,
    new: impl Fn(&str) -> Option<&'static str>,
) -> String {
    let characters: Vec<char> = text.chars().collect();
    let replace = |run: &[char]| {
        let run: String = run.iter().collect();
        new(&run).filter(|_| run.starts_with(is_part)).map_or(run, str::to_owned)
    };
    characters.chunk_by(|a, b| is_part(*a) == is_part(*b)).map(replace).collect()
}

fn without_numbers(line: &str) -> String {
    replace_runs(line, |c| c.is_ascii_digit(), |_| Some("N"))
}

/// The role, the level and the text, without numbers.
fn log_line(line: &str) -> String {
    let words: Vec<&str> = line.splitn(6, ' ').collect();
    let line = match words[..] {
        [who, _, _, _, time, text] if time.len() == "00:00:00.000".len() => {
            format!("{}{text}", &who[who.len() - 1..])
        }
        _ => line.to_owned(),
    };
    without_numbers(&without_between(
        &without_between(&line, "commit=", ","),
        "monotonic clock: ",
        "\n",
    ))
}

fn without_between(line: &str, start: &str, end: &str) -> String {
    let Some((before, rest)) = line.split_once(start) else { return line.to_owned() };
    format!("{before}{start}{}", rest.find(end).map_or("", |at| &rest[at..]))
}

/// Masks the progress dots and the build's commit hash in a line of redis-cli's output.
fn cli_line(line: &str) -> String {
    if line.contains("atomic") {
        line.replace('.', "")
    } else {
        without_between(line.trim_start_matches('.'), " (git:", "\n").replace(" (git:", "")
    }
}

/// Masks the ping and pong times in a `CLUSTER NODES` line, except in the node's own line.
fn node_line(line: &str) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    if 8 <= words.len() && !words[2].contains("myself") {
        (words[4], words[5]) = ("<time>", "<time>");
    }
    words.join(" ")
}

/// Masks the bus message counters of `CLUSTER INFO`, since their values, and which of them appear, are random.
fn cluster_info_line(line: &str) -> Option<String> {
    let is_by_kind = line.starts_with("cluster_stats_messages_") && line.matches('_').count() == 4;
    (!is_by_kind).then(|| {
        if line.starts_with("cluster_stats_") { without_numbers(line) } else { line.to_owned() }
    })
}

fn settings(lines: &[&str]) -> Vec<String> {
    let pairs = lines[1..].chunks(2).filter(|pair| pair[0] != "dir");
    sorted(pairs.map(|pair| pair.join(" ")))
}

/// The numbers after these names are masked.
fn masked_after<'a>(lines: impl Iterator<Item = &'a str>, names: &[&str]) -> Vec<String> {
    let mut before = "";
    lines
        .map(|line| {
            if names.contains(&std::mem::replace(&mut before, line)) {
                without_numbers(line)
            } else {
                line.to_owned()
            }
        })
        .collect()
}
