//! Recognizes the shell or `redis-cli` prompt at the start of a copied line, for the console, pasted listings and
//! articles.
//!
//! The patterns use the simulated shell's regex engine, which the page already includes.

use super::regex::{Dialect, Extent, Regex, Syntax};
use std::sync::OnceLock;

/// `127.0.0.1:7001>`, `node-1:6379(TX)>`, `7001>`
static REDIS: Pattern = Pattern::new(
    r"^\s*(?:(?:redis|valkey) )?((?:[\w.-]+:|\[[\w:]+\]:)?\d{2,5})(?:\[\d+\])?(?:\([\w ]+\))?> *",
);
/// `$docker ps`
static UNSPACED: Pattern = Pattern::new(r"^(\s*\$)(?:[a-z][\w-]+|\./\S+)(?: |$)");
static UNIX: Pattern = Pattern::new(concat!(
    // An optional `(venv) `
    r"^\s*(?:\([\w.-]+\) )?(?:",
    // `$`, `$>`
    r#"\$>?"#,
    // `%`, `❯`
    r#"|[%❯]"#,
    // `└─$`
    r#"|└─[$#]"#,
    // `me@pc ~>`
    r#"|[\w.-]+@[\w.-]+ [~/][^\s>]*(?: \([^)]+\))?(?: \[\d+\])?>"#,
    // `➜  app git:(main)`
    r#"|➜ +\S+(?: git:\(\S+\))?(?: ✗)?"#,
    // `[root@pc a]#`
    r#"|\[[\w.-]+@[^\]]+\] ?[$#%]"#,
    // `me@pc:~/a$`, `me@mac a %`
    r#"|[^\s@"'=:$#%]+@[^\s"':$#%]+(?::[^$#%❯]*| [^\s$#%]+(?: \([^)]+\))?)? ?[$#%❯]"#,
    // `me@mac my folder %`
    r#"|[^\s@"'=:$#%]+@[^\s"':$#%]+ [^$#%❯]+ [$#%❯]"#,
    // `I have no name!@4f2a9c:/$`, for a user that the container does not know
    r#"|I have no name!@[\w.-]+:[^$#]*[$#]"#,
    // Powerline's segments, each of which ends in an arrow
    "|.*\u{e0b0}",
    // `~/app on main ❯`
    r#"|[~/][^❯]* ❯"#,
    // `/usr/local/bin #`
    r#"|(?:/[\w.-]+)+/[\w-]+(?:\.\d+)* #"#,
    // `pc:~/a#`
    r#"|[\w.-]+:[~/]\S* ?#"#,
    // `mac:app me$`
    r#"|[\w.-]+:\S+ [\w.-]+\$"#,
    // `/data #`, `~ $`
    r#"|(?:~\S*|/[\w.-]*) ?[$#%❯]"#,
    // `bash-5.1#`
    r#"|-?(?:ba|z)?sh-[\d.]+[$#]"#,
    r")(?: +|$)",
));
/// `C:\Work>`, `PS C:\a b>`, `PS /home/me>`
static WINDOWS: Pattern =
    Pattern::new(r#"^\s*(?:\([\w.-]+\) )?(?:(?:PS )?[A-Za-z]:[\\₩][^<>|"]*|PS(?: /[^<>|"]*)?)> *"#);
static ROOT: Pattern = Pattern::new(r"^\s*# +");
/// `>`, `redis>`
static PLAIN: Pattern = Pattern::new(r"^(?:\w[\w.:-]*|not connected)?>(?: +|$)");
static CONTINUATION: Pattern = Pattern::new(r"^\s*(?:>>?|More\?)(?: |$)");
/// Git Bash and Kali print a line of their own above each prompt.
static COMMENT: Pattern = Pattern::new(r"^\s*(?:#|/{2}|$)|^\S+@\S+ MINGW\d+ |^┌──\(");
static INFO_SECTION: Pattern = Pattern::new(
    r"^\s*# (?:Server|Clients|Memory|Persistence|Threads|Stats|Replication|CPU|Modules|Commandstats|Errorstats|Latencystats|Cluster|Keyspace|Keysizes)$",
);

/// Every prompt and comment has one of these. A plain command therefore needs no regular expression, and does not wait
/// for that part of the page to load.
const PROMPT_CHARS: &str = "$#%>?@/❯➜┌\u{e0b0}";

/// The kind of prompt before a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Prompt<'a> {
    /// A `redis-cli` prompt, with its `host:port` or port.
    Redis(&'a str),
    /// A shell prompt.
    Shell,
    /// `$` without a space, which may also begin a variable.
    Unspaced,
    /// `>` or `name>`, which does not identify its program.
    Plain,
}

/// A line's prompt, and what follows it. `is_root` says whether `# ` is a prompt, rather than a comment.
pub fn split_prompt(line: &str, is_root: bool) -> Option<(Prompt<'_>, &str)> {
    if let Some(found) = REDIS.find(line) {
        return Some((Prompt::Redis(found.group), found.rest));
    }
    if let Some(found) = UNSPACED.find(line) {
        return Some((Prompt::Unspaced, &line[found.group.len()..]));
    }
    let root = || ROOT.find(line).filter(|_| is_root && is_comment(line));
    match UNIX.find(line).or_else(|| WINDOWS.find(line)).or_else(root) {
        Some(found) => Some((Prompt::Shell, found.rest)),
        None => Some((Prompt::Plain, PLAIN.find(line)?.rest)),
    }
}

/// Whether a line of a pasted listing is a prompt or a typed command, rather than output.
///
/// Nothing in a listing is run, so a customized prompt such as `myhost#` counts too. There, `> ` begins a quotation.
pub(crate) fn is_typed_in_listing(line: &str) -> bool {
    let ends_prompt =
        |word: &str| word.ends_with(['$', '>', '%', '#']) && word != "#" && !word.starts_with('<');
    let has_prompt = split_prompt(line.trim(), false).is_some()
        || line.split_whitespace().take(3).any(ends_prompt);
    has_prompt && !line.starts_with("> ") || line.contains("-cli ")
}

/// A continued line without its prompt, such as `> `.
pub fn without_continuation_prompt(line: &str) -> &str {
    CONTINUATION.find(line).map_or(line, |found| found.rest)
}

/// Whether a line is blank, a comment, or the upper line of a prompt. A heading of `INFO` is output.
pub fn is_comment(line: &str) -> bool {
    line.trim().is_empty() || COMMENT.find(line).is_some() && INFO_SECTION.find(line).is_none()
}

/// A regular expression for the start of a line, compiled on first use.
pub struct Pattern {
    source: &'static str,
    regex: OnceLock<Option<Regex>>,
}

struct Match<'a> {
    /// The pattern's capturing group, if it has one.
    group: &'a str,
    rest: &'a str,
}

impl Pattern {
    /// `source` has the syntax of `grep -P`.
    pub const fn new(source: &'static str) -> Pattern {
        Pattern { source, regex: OnceLock::new() }
    }

    /// Whether `line` begins with a match.
    pub fn is_match(&self, line: &str) -> bool {
        self.search(line).is_some()
    }

    fn find<'a>(&self, line: &'a str) -> Option<Match<'a>> {
        line.contains(|letter| PROMPT_CHARS.contains(letter)).then(|| self.search(line))?
    }

    #[inline(never)]
    fn search<'a>(&self, line: &'a str) -> Option<Match<'a>> {
        let compile =
            || Regex::any_of(&[self.source], Syntax::Perl, Dialect::Grep, Extent::Any, false);
        let regex = self.regex.get_or_init(compile).as_ref().expect("the grammar is valid");
        // `\w` is to match only ASCII.
        let masked =
            |it: char| if !it.is_ascii() && it.is_alphanumeric() { '\u{fffd}' } else { it };
        let spans = regex.find_at_start(&line.chars().map(masked).collect::<Vec<_>>())?;
        let offset = |nth| line.char_indices().nth(nth).map_or(line.len(), |(at, _)| at);
        let (from, to) = spans[1..].iter().find_map(|span| *span).unwrap_or_default();
        Some(Match { group: &line[offset(from)..offset(to)], rest: &line[offset(spans[0]?.1)..] })
    }
}
