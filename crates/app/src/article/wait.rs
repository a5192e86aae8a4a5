//! Decides from an article's comments and `sleep` commands when each command runs.
//!
//! A stated wait fixes the time of the next command. It also holds for the rest of that block, until a command changes
//! the cluster or is repeated, or a comment mentions another wait.

mod comment;
mod token;

pub(crate) use comment::WaitComment;

use super::Command;
use super::compare::{CommandInfo, is_omission, is_prose, log_text, without_trailing_comment};
use crate::formats::parse_article_line;
use crate::session::block_command::is_redis;
use comment::Meaning;
use slotlab_client_tools::shell::prompt::{Pattern, is_comment, split_prompt};
use slotlab_common::primitives::Millis;
use slotlab_engine::script::DIRECTIVES;
use slotlab_ui_protocol::messages::lessons::LessonLine;

/// A command with one of these words starts something that takes time.
const CHANGE_WORDS: &str = "stop,kill,pkill,killall,pause,unpause,start,restart,up,down,run,rm,connect,disconnect,\
    redis-server,valkey-server,make,iptables,yes,shutdown,failover,debug,config,meet,replicate,replicaof,slaveof,\
    forget,reset,addslots,addslotsrange,delslots,delslotsrange,flushslots,setslot,migrateslots,migration,bumpepoch,\
    create,add-node,del-node,reshard,rebalance,fix,bgsave,bgrewriteaof";
/// A command with one of these words also starts something that takes time: a key's expiry.
const EXPIRY_WORDS: &str = "ex,px,setex,psetex,expire,pexpire";
/// A comment such as "wait 5 seconds for a reply" describes a command with one of these words.
const BLOCKING_WORDS: &str =
    "wait,waitaof,blpop,brpop,blmove,blmpop,bzpopmin,bzpopmax,block,until,while";
/// The words after one of these are only data, as in `grep Up`.
const READERS: &str = "get,mget,hget,hgetall,exists,ttl,keyslot,grep,egrep";
/// The maximum length of a single wait, in seconds.
pub(crate) const MAX_WAIT_S: u64 = 600;
/// The extra time for a changed cluster to settle when the stated wait is only a lower bound. It covers a failover at
/// the default node timeout of 15 s.
const SETTLING_TIME: Millis = Millis::from_s(30);

/// What redis-cli prints after a slow reply.
static ELAPSED_TIME: Pattern = Pattern::new(r"^\(\d+\.\d+s\)$");

/// When a command runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timing {
    /// It runs after this wait, whatever output the article shows.
    Stated(Millis),
    /// It runs as soon as its output would match the article's.
    Searched {
        /// The part of the search during which keys are allowed to expire.
        expiry_limit: Millis,
    },
}

impl Default for Timing {
    fn default() -> Timing {
        Timing::Searched { expiry_limit: Millis(0) }
    }
}

/// The waits that the article has stated or mentioned since its last command other than `sleep`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PendingWait {
    stated: Option<Millis>,
    /// The part of `stated` that `sleep` commands take, so that a comment about them does not double it.
    slept: Millis,
    mentioned: Option<Millis>,
    is_lower_bound: bool,
    /// Whether a comment resembles a wait, but states none.
    is_unclear: bool,
    history: History,
}

/// The state that carries over from earlier commands.
#[derive(Clone, Copy, Debug, Default)]
struct History {
    /// The last time in a comment such as `t+30s`.
    offset: Millis,
    /// Whether the last change was to the cluster, rather than to a key's expiry.
    has_cluster_change: bool,
}

impl PendingWait {
    pub(super) fn add_comment(&mut self, comment: &WaitComment) {
        let mut length = comment.length;
        if !comment.is_stated() || !comment.is_explicit && MAX_WAIT_S * 1000 < length.0 {
            self.is_unclear |= comment.resembles_wait;
            return self.mention(comment);
        }
        if comment.meaning == Meaning::Offset {
            // An earlier time begins a new timeline.
            length.0 = length.0.checked_sub(self.history.offset.0).unwrap_or(length.0);
            self.history.offset = comment.length;
        }
        let earlier = self.stated.filter(|_| comment.is_additional).unwrap_or_default();
        let total = Some(Millis(earlier.0.saturating_add(length.0)));
        if self.stated <= total {
            (self.stated, self.is_lower_bound) = (total, comment.meaning == Meaning::LowerBound);
        }
    }

    fn mention(&mut self, comment: &WaitComment) {
        if comment.meaning != Meaning::Unrelated {
            self.mentioned = self.mentioned.max(Some(comment.length));
        }
    }

    /// The part of the stated wait that no `sleep` takes. A `sleep` makes a lower bound exact.
    fn remainder(&self) -> Option<Millis> {
        let rest = self.stated?.0 - self.slept.0;
        let needs_settling =
            self.is_lower_bound && self.history.has_cluster_change && self.slept.0 == 0;
        let spare = (MAX_WAIT_S * 1000).saturating_sub(rest);
        Some(Millis(rest + if needs_settling { SETTLING_TIME.0.min(spare) } else { 0 }))
    }

    /// Adds the `sleep` commands among the parts of a line, up to the first part that changes the cluster.
    fn add_sleeps<'a>(&mut self, parts: impl Iterator<Item = &'a str>) {
        for part in parts.map(str::trim) {
            match sleep_us(part).or(is_sleep_call(part).then_some(0)) {
                Some(span) => {
                    self.slept = Millis(self.slept.0.saturating_add(span / 1000));
                    self.stated = self.stated.max(Some(self.slept));
                }
                None if is_change(part) || has_word(part, "do,done,then,fi") => break,
                None => {}
            }
        }
    }

    /// Adds the comments about the wait before a command, and puts those about the wait after it into `later`.
    fn add_comments(&mut self, command: &Command, later: &mut Vec<WaitComment>) {
        let text = without_comment(&command.text);
        let is_sleep = sleep_us(text).is_some();
        let is_blocking = !is_sleep && has_word(text, BLOCKING_WORDS);
        let waits_after_command = |comment: &WaitComment| {
            comment.earlier_commands.is_some_and(|it| has_word(text, it)) && is_change(text)
        };
        // A comment such as "Stop both and wait" may precede several commands.
        if !(later.iter().all(waits_after_command)
            && command.wait_comments.is_empty()
            && command.trailing_wait_comment.is_none())
        {
            later.drain(..).for_each(|it| self.add_comment(&it));
        }
        let trailing = command.trailing_wait_comment.iter().filter(|_| !is_sleep).map(|it| {
            let is_next =
                it.is_instruction || it.is_next_step && has_word(text, comment::STOP_WORDS);
            (it, is_next && is_change(text))
        });
        for (comment, is_later) in
            command.wait_comments.iter().map(|it| (it, false)).chain(trailing)
        {
            if describes_argument(comment, text) {
                self.mention(comment);
            } else if is_later || waits_after_command(comment) {
                later.push(comment.clone());
            } else if !(is_blocking && comment.is_instruction && comment.has_other_words) {
                self.add_comment(comment);
            }
        }
    }

    /// Sets [`Command::timing`] for the commands of a block.
    pub(super) fn schedule(&mut self, commands: &mut [Command]) {
        // The commands that the last stated wait has applied to.
        let mut timed: Vec<String> = Vec::new();
        let mut later = Vec::new();
        for command in commands {
            let text = without_comment(&command.text);
            let is_sleep = sleep_us(text).is_some();
            self.add_comments(command, &mut later);
            let parts = || text.split([';', '&', '\n']);
            self.add_sleeps(parts());
            if is_sleep || command.skip_reason.is_some() {
                continue;
            }
            let (stated, mentioned) = (self.remainder(), self.mentioned);
            command.has_unclear_wait = self.is_unclear && stated.is_none();
            *self = PendingWait { history: self.history, ..PendingWait::default() };
            if stated.or(mentioned).is_some() || timed.iter().any(|it| it == text) {
                timed.clear();
            }
            command.timing = match stated {
                Some(length) => Timing::Stated(length),
                None if !timed.is_empty() && !is_change(text) => Timing::Stated(Millis(0)),
                None => Timing::Searched { expiry_limit: mentioned.unwrap_or_default() },
            };
            if is_change(text) {
                timed.clear();
                self.history.has_cluster_change = !has_word(text, EXPIRY_WORDS);
                self.add_sleeps(parts().rev());
            } else if matches!(command.timing, Timing::Stated(_)) {
                timed.push(text.to_owned());
                self.add_sleeps(parts().rev().take(1));
            }
            // The shell runs a `sleep` in a loop itself, so no time is left to pass.
            let mut last_parts = parts().rev().take_while(|it| !is_change(it));
            if has_word(text, "done,fi") && !text.contains("<<") && last_parts.any(is_sleep_call) {
                self.stated.get_or_insert_default();
            }
        }
        later.iter().for_each(|it| self.add_comment(it));
    }
}

/// Whether a comment only explains a number in a command, as "give it a minute" does for `EXPIRE a 60`.
fn describes_argument(comment: &WaitComment, text: &str) -> bool {
    let mut numbers = text.split(' ').filter_map(|it| it.parse::<u64>().ok());
    !(comment.is_explicit && comment.is_stated())
        && is_change(text)
        && numbers.any(|it| 0 < it && [it, it.saturating_mul(1000)].contains(&comment.length.0))
}

/// The comments about waiting among the comments at the end of `lines`.
pub(super) fn final_comments(lines: &[String]) -> Vec<WaitComment> {
    let mut comments = Vec::new();
    for line in lines.iter().rev() {
        let text = split_prompt(line, false).map_or(line.as_str(), |it| it.1);
        if !(is_comment(text) || is_prose(text) || is_omission(text)) {
            comments.extend(wait_beside_output(text));
            break;
        }
        comments.extend(WaitComment::read_line(text));
    }
    comments.reverse();
    comments
}

/// An instruction to wait at the end of a line of output. Any other comment there is about that output.
fn wait_beside_output(line: &str) -> Option<WaitComment> {
    let comment = WaitComment::read(line.strip_prefix(without_trailing_comment(line))?)?;
    (comment.is_stated()
        && comment.is_instruction
        && comment.is_explicit
        && log_text(line).is_none())
    .then_some(comment)
}

/// Turns lines such as `(wait 30 seconds)` and `... 30 seconds later ...` into comments, unless a command prints them.
pub(super) fn mark_comments(lines: &mut [String]) {
    for at in 0..lines.len() {
        let text = lines[at].trim();
        let is_printed = |it: &String| has_word(it, "echo,printf") && it.contains(text);
        if is_enclosed_wait(text) && !lines[..at].iter().any(is_printed) {
            lines[at].insert_str(0, "// ");
        }
    }
}

fn is_enclosed_wait(text: &str) -> bool {
    let marks = [("(", ")"), ("[", "]"), ("...", ""), ("…", "")];
    let inner = marks.iter().find_map(|(open, close)| text.strip_prefix(open)?.strip_suffix(close));
    // Parentheses also enclose the commands of a subshell.
    let is_code = |it: &str| {
        it.contains(['(', '[', ';', '&', '|', '$']) || it.contains("-cli") || is_sleep_call(it)
    };
    inner.is_some_and(|it| !is_code(it))
        && !ELAPSED_TIME.is_match(text)
        && !is_omission(text)
        && WaitComment::read_line(text)
            .is_some_and(|it| it.resembles_wait && it.meaning != Meaning::Unrelated)
}

/// Whether a part of a shell command line runs `sleep`, for any duration.
fn is_sleep_call(part: &str) -> bool {
    let mut words = part.split_whitespace().skip_while(|it| ["do", "then", "else"].contains(it));
    words.next().map(without_bin_folder) == Some("sleep")
}

fn without_bin_folder(text: &str) -> &str {
    ["/bin/", "/usr/bin/"].iter().find_map(|it| text.strip_prefix(it)).unwrap_or(text)
}

/// Whether a command starts something that takes time. Any script is assumed to.
pub(crate) fn is_change(text: &str) -> bool {
    let name = text.split_whitespace().next().unwrap_or_default();
    // What `echo` prints into a pipe may be a command.
    let is_message = |part: &str| part.trim_start().starts_with("echo ") && !text.contains('|');
    text.split([';', '&', '|', '(', ')', '`', '\n'])
        .any(|it| !is_message(it) && has_change_word(it))
        || text.contains(".sh")
        || !is_redis(name) && DIRECTIVES.iter().any(|it| it.name == name && it.is_live())
}

fn has_change_word(command: &str) -> bool {
    let command = command.to_ascii_lowercase().replace("config get", "get");
    let words = command.split(' ').take_while(|word| !READERS.split(',').any(|it| it == *word));
    let words = words.collect::<Vec<_>>().join(" ");
    has_word(&words, CHANGE_WORDS) || has_word(&words, EXPIRY_WORDS)
}

fn has_word(text: &str, names: &str) -> bool {
    CommandInfo { text: text.to_owned(), ..CommandInfo::default() }.has_word(names)
}

pub(crate) fn without_comment(text: &str) -> &str {
    text.split_once(" #").map_or(text, |(command, _)| command.trim_end())
}

/// The duration of `sleep 15`, of its Windows forms, or of `wait 15 s`.
pub(crate) fn sleep_us(text: &str) -> Option<u64> {
    let text = without_bin_folder(without_comment(text)).to_ascii_lowercase();
    let wait = match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["sleep", minutes] if minutes.ends_with('m') => format!("wait {minutes}"),
        ["sleep" | "start-sleep", seconds]
        | ["sleep" | "start-sleep", "-s" | "-seconds", seconds]
        | ["timeout", "/t", seconds]
        | ["timeout", "/t", seconds, "/nobreak"] => {
            format!("wait {} s", seconds.trim_end_matches('s'))
        }
        _ => text,
    };
    if let LessonLine::Wait(span) = parse_article_line(&wait) { Some(span) } else { None }
}
