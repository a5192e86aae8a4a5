//! Removes the parts that vary between runs from the output of Docker, `redis-cli --cluster`, `CLUSTER NODES` and
//! server logs, so that it can be compared with an article's.

use super::notation::{is_hex, is_number, matches_wildcards, without_hex, without_numbers};

/// Prefixes of lines that report progress, or that only some versions print.
const PROGRESS_STARTS: &str = "[+] |WARN[|Attaching to |Creating network |Creating volume |\
    Removing network |Pulling |Unable to find image |Digest: sha256|Status: Downloaded|\
    Status: Image is up|nohup: |Waiting for the cluster to join|>>> Getting functions|\
    >>> Send FUNCTION";
const PROGRESS_PARTS: &str = " level=warning |: Pulling from | Pull complete| Already exists|\
    \x20Download complete| Pulled| layers [";
/// A log line with one of these fragments reports a cluster event, which the simulation must confirm.
const LOG_EVENTS: &str = "ailover|FAIL|failing|Cluster state|election|Connecting to MASTER|\
    Reconfiguring|Ready to accept|mode=|I'm ";
const MAX_PORTS: usize = 200;
const DURATION_WORDS: &str = "About,Less,than,a,an,second,minute,hour,day,week,month,ago";

/// Whether a line begins with one of redis-cli's questions that take `yes`.
pub(crate) fn is_confirmation(line: &str) -> bool {
    line.contains("(type 'yes' to accept)") || line.contains("(yes/no)?")
}

/// A line without the container's name and the timestamp that Docker puts before it.
pub(crate) fn without_log_prefix(line: &str) -> &str {
    without_timestamp(split_container(without_timestamp(line)).1)
}

/// The container that Compose names before a line, and the rest.
pub(super) fn split_container(line: &str) -> (&str, &str) {
    let is_part = |it: char| it.is_ascii_alphanumeric() || "_.-".contains(it);
    match line.split_once(" |") {
        Some((name, rest)) if !name.trim().is_empty() && name.trim().chars().all(is_part) => {
            (name.trim(), rest.strip_prefix(' ').unwrap_or(rest))
        }
        _ => ("", line),
    }
}

fn without_timestamp(line: &str) -> &str {
    let text = line.trim_start();
    match text.split_at_checked("2024-09-21 14:36:08".len()) {
        Some((time, rest)) if without_numbers(time).replace('T', " ") == "0-0-0 0:0:0" => {
            rest.split_once(' ').map_or("", |(_, rest)| rest)
        }
        _ => line,
    }
}

/// Whether the line is a notice from redis-cli and not part of a reply.
pub(super) fn is_cli_notice(line: &str) -> bool {
    line.starts_with("Warning: Using a password")
        || line.starts_with("Reading messages...")
        || without_numbers(line) == "(0.0s)"
}

pub(super) fn is_progress(line: &str) -> bool {
    let shape = without_numbers(line);
    line.chars().all(|it| ".#".contains(it))
        || PROGRESS_STARTS.split('|').any(|it| line.starts_with(it))
        || PROGRESS_PARTS.split('|').any(|it| line.contains(it))
        || ["[0] 0", "real 0m0.0s", "user 0m0.0s", "sys 0m0.0s"].contains(&shape.as_str())
        // The server's logo.
        || ["_._", "_.-", "`-.", ".-`", "( ' ,"].iter().any(|it| line.contains(it))
}

/// The comparison key of a Compose progress line: the name of its subject, and whether that is being stopped or
/// removed. Version 1 has `_` in names where later ones have `-`.
pub(super) fn compose_subject(line: &str) -> Option<String> {
    let words: Vec<&str> = line.split(' ').skip_while(|it| it.chars().count() == 1).collect();
    let is_end = ["Stop", "Remov", "Kill"].iter().any(|it| line.contains(it));
    let subject = |name: &str| Some(format!("{} {is_end}", name.replace('_', "-")));
    match words[..] {
        ["Container" | "Network" | "Volume" | "Image", name, state, ..]
            if state.ends_with("ed") || state.ends_with("ing") || state == "Healthy" =>
        {
            subject(name)
        }
        [_, name, "...", "done"] | [name, "is", "up-to-date"] => subject(name),
        _ => None,
    }
}

/// The role and the message of a line of a server's log.
pub(super) fn log_message(line: &str) -> Option<String> {
    let (pid, rest) = line.split_once(':').filter(|(pid, _)| is_number(pid))?;
    let words: Vec<&str> = rest.split(' ').collect();
    let time = words.iter().take(5).position(|it| without_numbers(it) == "0:0:0.0");
    let start = time.map(|at| at + 2).or((words[0] == "signal-handler").then_some(2))?;
    let is_event = is_log_event(&line[pid.len()..]);
    // Redis 7.2 adds the node's name in parentheses, and `tcp` when it is ready.
    let message = words.get(start..)?.iter().map(|word| word.trim_end_matches(['.', ':']));
    let message = message.filter(|word| !["()", "tcp"].contains(word)).map(|word| {
        let is_name = word.contains(':') || word.starts_with("port=") || 40 <= word.len();
        if is_event && is_name {
            word.to_owned()
        } else {
            without_numbers(&without_hex(word, &[40]))
        }
    });
    Some(format!("{} {}", words[0], message.collect::<Vec<_>>().join(" ")))
}

/// The message of a log line, from which an article may have cut the process and the time.
pub(crate) fn log_text(line: &str) -> Option<String> {
    let line = without_log_prefix(line).trim();
    let message = line.strip_prefix("* ").or(line.strip_prefix("# "));
    let is_cut = message.is_some_and(|it| it.is_ascii() && it.starts_with(char::is_uppercase));
    let whole = if is_cut { format!("0:M 0:0:0.0 {line}") } else { line.to_owned() };
    Some(log_message(&whole)?.split_once(' ')?.1.to_owned())
}

pub(crate) fn is_log_event(line: &str) -> bool {
    LOG_EVENTS.split('|').any(|it| line.contains(it))
}

/// Returns a line of `CLUSTER NODES` without its times and epoch, and the epoch separately, because it depends on the
/// order in which nodes met.
pub(super) fn node_line(line: &str) -> (String, String) {
    if line.starts_with("vars currentEpoch") {
        return (without_numbers(line), line.to_owned());
    }
    // Later versions add fields to the address.
    let words = line.split(' ').map(|it| it.split(",,").next().unwrap_or(it).trim_end_matches(','));
    let (mut words, mut epoch): (Vec<&str>, _) = (words.collect(), "");
    if let Some(link) = words.iter().position(|it| it.trim_end_matches('"').ends_with("connected"))
    {
        let numbers = words[..link].iter().rev().take(3).take_while(|it| is_number(it)).count();
        epoch = words[link - numbers..link].last().copied().unwrap_or_default();
        words[link - numbers..link].fill("0");
    }
    // Before Redis 4 there was no bus port.
    for word in &mut words {
        if let Some((address, bus)) = word.split_once('@')
            && let Some(Ok(port)) = address.rsplit(':').next().map(str::parse::<u16>)
            && bus.parse() == Ok(u32::from(port) + 10_000)
        {
            *word = address;
        }
    }
    let random_lengths: &[usize] = if line.contains("handshake") { &[13, 40] } else { &[13] };
    (without_hex(&words.join(" "), random_lengths), epoch.to_owned())
}

/// Returns a row of `docker ps` without ids, ages, IPv6 and unpublished ports, and separately the start of its command.
pub(super) fn container_row(line: &str) -> (String, String) {
    let (before, rest) = line.split_once('"').unwrap_or((line, ""));
    let (command, after) = rest.rsplit_once('"').unwrap_or(("", rest));
    let words = before.split(' ').chain(after.split(' ')).map(|it| it.trim_end_matches(','));
    let words: Vec<&str> = words.filter(|it| !it.is_empty()).collect();
    let is_duration = |word: &str| {
        DURATION_WORDS.split(',').any(|it| it == word || Some(it) == word.strip_suffix('s'))
    };
    let has_age = words.contains(&"ago") || words.contains(&"Up");
    let stable_words = words.iter().copied().filter(|word| {
        let is_port = word.contains("::") || word.ends_with("/tcp") && !word.contains("->");
        !(is_port || has_age && (is_duration(word) || is_number(word) && word.len() < 3))
    });
    let row = stable_words.collect::<Vec<_>>().join(" ");
    (without_hex(&row, &[12, 64]), command.chars().take(16).collect())
}

/// Whether a line is the heading of `docker-compose ps` in version 1.
pub(crate) fn is_v1_heading(line: &str) -> bool {
    line.split_whitespace().eq(["Name", "Command", "State", "Ports"])
}

/// The fields of a container that both Compose versions list: its name, state and published ports. `None` for a
/// heading.
pub(super) fn compose_row(line: &str) -> Option<String> {
    if is_v1_heading(line) || line.starts_with("NAME ") || line.starts_with("---") {
        return None;
    }
    let words: Vec<&str> = line.split([' ', ',']).map(|it| it.trim_matches(['(', ')'])).collect();
    let is_state =
        |it: &&str| ["Up", "Exit", "Exited", "Paused", "Restarting", "unhealthy"].contains(it);
    let state = match words[words.iter().rposition(is_state).unwrap_or(words.len())..] {
        ["Exit" | "Exited", state, ..] | [state, ..] => state,
        [] => return Some(line.to_owned()),
    };
    let range = |text: &str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(first.parse::<u16>().ok()?..=last.parse().ok()?)
    };
    let published = words.iter().filter(|it| !it.contains("::")).filter_map(|it| {
        let (host_ports, container_ports) =
            it.rsplit_once(':')?.1.trim_end_matches("/tcp").split_once("->")?;
        Some(range(host_ports)?.zip(range(container_ports)?))
    });
    let mut ports: Vec<_> = published.flatten().take(MAX_PORTS).collect();
    ports.sort_unstable();
    Some(format!("{} {state} {ports:?}", words[0]))
}

/// A line of `ps` from the server's name on.
pub(super) fn process_row(line: &str) -> Option<&str> {
    line.find("-server").map(|at| &line[at..]).filter(|_| !line.contains("grep "))
}

/// A line of any other program, without progress dots and Docker's ids.
pub(super) fn other_line(line: &str, is_docker: bool) -> String {
    let short = line.trim_end_matches(['.', '…']);
    if is_docker && is_hex(short) && (short != line || [12, 64].contains(&short.len())) {
        "0".to_owned()
    } else if matches_wildcards("Moving slot [..] to [..]:[..]:[..]", line) {
        line.trim_end_matches(['.', ' ']).to_owned()
    } else if line.starts_with("[OK] ") && !line.ends_with("..") {
        short.to_owned()
    } else {
        without_hex(line, if is_docker { &[64] } else { &[] })
    }
}
