//! Detects a key list in an unsupported format, so that the user can be warned that each line was taken as one key.

use slotlab_client_tools::key_set::{is_redis_cli_text, key_in, list_lines};

/// The number of lines at the start of a list that are examined.
const SAMPLE_LINES: usize = 200;

/// The message ID of the warning for a text that looks like `--cluster call` output, JSON or CSV.
pub(crate) fn format_warning(text: &str) -> Option<&'static str> {
    let lines = list_lines(text).map(|(.., line)| line).take(SAMPLE_LINES);
    let lines: Vec<&str> = lines.filter(|it| !is_redis_cli_text(it, None)).collect();
    let first = lines.first()?;
    let are_most =
        |holds: fn(&str) -> bool| lines.len() < 2 * lines.iter().filter(|it| holds(it)).count();
    let is_heading =
        1 < lines.len() && key_in(first).eq_ignore_ascii_case(b"key") && !first.starts_with('1');
    if lines.iter().any(|it| is_call_line(it)) {
        Some("key-list-like-call")
    } else if begins_json(first) || are_most(|it| it.starts_with('"') && it.ends_with("\",")) {
        Some("key-list-like-json")
    } else {
        (is_heading || are_most(has_columns)).then_some("key-list-like-csv")
    }
}

fn is_call_line(line: &str) -> bool {
    let (word, reply) = line.split_once(' ').unwrap_or((line, ""));
    let address = word.strip_suffix(':').and_then(|it| it.rsplit_once(':'));
    line.starts_with(">>> Calling ")
        || address.is_some_and(|(host, port)| {
            port.parse::<u16>().is_ok_and(|it| 1024 <= it)
                && (host.contains('.') || !reply.is_empty())
        })
}

/// Whether a line looks like a whole JSON array or object.
pub(crate) fn is_json_line(line: &str) -> bool {
    begins_json(line) && line.ends_with([']', '}'])
}

/// Whether a line starts like JSON. A bracket alone is not enough, since a key may begin with a hash tag or a bracket.
fn begins_json(line: &str) -> bool {
    let rest = line.trim_start_matches(['[', '{', ' ']);
    let has_string = rest.starts_with(['"', '\''])
        && (line.starts_with('[') || rest.replace(' ', "").contains("\":"));
    rest != line && (["", "]"].contains(&rest) || has_string)
}

/// Whether a line contains a CSV separator. One inside `redis-cli`'s quotes or a hash tag is part of the key.
fn has_columns(line: &str) -> bool {
    let mut outside_tags = line.split(['{', '}']).step_by(2);
    key_in(line) == line.as_bytes() && outside_tags.any(|it| it.contains([',', ';', '\t']))
}
