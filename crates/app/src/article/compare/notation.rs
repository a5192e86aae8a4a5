//! Recognises the notation that authors add to command output: omission marks, wildcards, comments and shortened node
//! ids.

/// The wildcard that matches any text within a line.
pub const ANY_TEXT: &str = "[..]";

const DOTS: [char; 7] = ['.', '…', '⋯', '⋮', '·', '。', '・'];
const BRACKETS: &str = "()[]<>{}（）#/*~- ";
/// Words that mark an omission, in English, Korean, Chinese and Japanese.
const OMISSION_WORDS: [&str; 9] =
    ["snip", "omit", "truncated", "skip", "more", "etc", "so on", "\u{b7b5}", "略"];
const COMMENT_MARKS: [&str; 8] = ["#", "//", "/* ", "<-", "<=", "<<", "←", "-- "];
const ID_LENGTH: usize = 40;

/// Whether a line is an omission mark, such as `...`, which matches any number of lines.
pub(crate) fn is_omission(line: &str) -> bool {
    let line = split_numbering(without_trailing_comment(line)).1.trim();
    let inner = line.trim_matches(|it| BRACKETS.contains(it));
    let words = inner.trim_matches(|it| BRACKETS.contains(it) || DOTS.contains(&it));
    if words.is_empty() {
        return !["", "."].contains(&inner) && !line.contains(ANY_TEXT);
    }
    let after_dots = line.trim_start_matches(DOTS).trim_start();
    let is_parenthesized =
        after_dots.starts_with('(') && line.trim_end_matches(DOTS).trim().ends_with(')');
    let is_marked = !line.starts_with(words) && !line.ends_with(words)
        || line.starts_with(DOTS)
        || line.starts_with('#')
        || !words.is_ascii();
    let has_word = OMISSION_WORDS.iter().any(|it| words.to_ascii_lowercase().contains(it));
    line.starts_with(DOTS) && (is_parenthesized || !words.is_ascii())
        || is_marked && has_word && !line.contains('"') && !line.starts_with("(error)")
}

/// Whether a whole line is a comment.
pub(super) fn is_comment(line: &str) -> bool {
    COMMENT_MARKS.iter().any(|mark| line.trim_start().starts_with(mark))
}

/// Whether a line begins with Chinese, Japanese or Korean text.
pub(crate) fn is_prose(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    let mut start = first.chars().take(3).take_while(|it| *it != '"');
    start.any(|it| ('\u{3000}'..'\u{fff0}').contains(&it))
        && !is_omission(line)
        && !is_comment(line)
}

/// The reply after a short label, as in `结果: (integer) 1`.
pub(super) fn labelled_reply(line: &str) -> Option<String> {
    const STARTS: [&str; 7] =
        ["(error)", "(integer)", "(nil)", "[ERR]", "MOVED ", "role:", "cluster_state:"];
    const MAX_LABEL: usize = 7;
    let line = without_trailing_comment(line).trim().replace('（', "(").replace('）', ")");
    let mut rests = line.char_indices().take(MAX_LABEL + 1).map(|(at, _)| &line[at..]);
    rests
        .find(|rest| rest.is_ascii() && STARTS.iter().any(|it| rest.starts_with(it)))
        .map(str::to_owned)
}

/// The line up to each place at which a comment may begin, shortest first.
pub(super) fn before_comments(line: &str) -> Vec<&str> {
    let (mut found, mut is_quoted, mut is_escaped) = (Vec::new(), false, false);
    for (at, letter) in line.char_indices() {
        let (before, rest) = line.split_at(at);
        if !is_quoted && !letter.is_whitespace() && before.ends_with([' ', '\t', '"']) {
            let reply = split_numbering(before).1.trim();
            let is_whole = ["OK", "PONG", "QUEUED", "(nil)"].contains(&reply)
                || reply.starts_with('"')
                || reply.starts_with(char::is_lowercase)
                    && !reply.contains([' ', '.'])
                    && reply.split_once(':').is_some_and(|it| !it.1.is_empty())
                    && !rest.contains("...)")
                || reply.strip_prefix("(integer) ").is_some_and(|it| !it.contains(' '));
            let is_prose = !letter.is_ascii()
                || ["(", "->", "-->", "=>", "; "].iter().any(|it| rest.starts_with(it))
                    && !rest.starts_with("=> \"");
            let is_apart = is_whole || before.ends_with("  ");
            if !reply.is_empty() && (is_comment(rest) || is_prose && is_apart) {
                found.push(before.trim_end());
            }
        }
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
    }
    found.truncate(3);
    found
}

pub(crate) fn without_trailing_comment(line: &str) -> &str {
    before_comments(line).first().copied().unwrap_or(line)
}

/// The indentation and the numbers that redis-cli puts before an item, and the item.
pub(super) fn split_numbering(line: &str) -> (&str, &str) {
    let mut rest = line.trim_start();
    while let Some((word, after)) = rest.split_once(' ')
        && word.strip_suffix([')', '#', '~']).is_some_and(is_number)
    {
        rest = after.trim_start();
    }
    line.split_at(line.len() - rest.len())
}

/// The line with [`ANY_TEXT`] for each ellipsis, and for each placeholder such as `<node-id>`.
pub(super) fn with_wildcards(line: &str) -> String {
    let line = line.replace('…', "...").replace("[...]", "...").replace("(...)", "...");
    let line =
        replace_runs(&line, |it| it.is_ascii_alphanumeric() || "<>-_".contains(it), &|word| {
            (word.starts_with('<') && word.to_ascii_lowercase().ends_with("id>"))
                .then_some(ANY_TEXT)
        });
    replace_runs(&line, |it| it == '.', &|dots| (3 <= dots.len()).then_some(ANY_TEXT))
}

pub(super) fn matches_wildcards(pattern: &str, line: &str) -> bool {
    let Some((start, rest)) = pattern.split_once(ANY_TEXT) else { return pattern == line };
    let (middle, end) = rest.rsplit_once(ANY_TEXT).unwrap_or(("", rest));
    let Some(line) = line.strip_prefix(start).and_then(|it| it.strip_suffix(end)) else {
        return false;
    };
    middle.split(ANY_TEXT).try_fold(line, |rest, piece| Some(rest.split_once(piece)?.1)).is_some()
}

/// The different node ids in some lines.
pub(crate) fn ids_in<'a>(lines: impl Iterator<Item = &'a String>) -> Vec<&'a str> {
    let mut ids = Vec::new();
    for word in lines.flat_map(|line| line.split(|it: char| !it.is_ascii_hexdigit())) {
        if is_id(word) && !ids.contains(&word) {
            ids.push(word);
        }
    }
    ids
}

/// Expands node ids that are shortened to `7386edb9`, `7386...` or `7386...97d9`.
pub(crate) fn expand_ids(line: &str, ids: &[&str]) -> String {
    replace_runs(line, |it| it.is_ascii_alphanumeric() || DOTS.contains(&it), &|word| {
        let (start, end) = word.split_once(DOTS).unwrap_or((word, ""));
        let (shortest, end) = (if start == word { 6 } else { 4 }, end.trim_start_matches(DOTS));
        let is_short = (shortest..ID_LENGTH).contains(&start.len());
        ids.iter().copied().find(|id| is_short && id.starts_with(start) && id.ends_with(end))
    })
}

pub(super) fn is_id(word: &str) -> bool {
    word.len() == ID_LENGTH && is_hex(word)
}

pub(super) fn is_hex(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_hexdigit())
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit())
}

/// The text with 0 for each number.
pub(super) fn without_numbers(text: &str) -> String {
    replace_runs(text, |it| it.is_ascii_digit(), &|_| Some("0"))
}

/// The text with 0 for each hexadecimal number of one of these lengths.
pub(super) fn without_hex(text: &str, lengths: &[usize]) -> String {
    replace_runs(text, |it| it.is_ascii_hexdigit(), &|it| {
        lengths.contains(&it.len()).then_some("0")
    })
}

/// Replaces each maximal run of `is_part` characters for which `replacement` returns a text.
fn replace_runs<'a>(
    mut text: &str,
    is_part: fn(char) -> bool,
    replacement: &dyn Fn(&str) -> Option<&'a str>,
) -> String {
    let mut result = String::new();
    while let Some(start) = text.find(is_part) {
        let (before, rest) = text.split_at(start);
        let (run, after) = rest.split_at(rest.find(|it| !is_part(it)).unwrap_or(rest.len()));
        result.extend([before, replacement(run).unwrap_or(run)]);
        text = after;
    }
    result + text
}
