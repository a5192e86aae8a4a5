//! Decides from an article's comments and `sleep` commands when each command runs.
//!
//! A stated wait fixes the time of the next command. It also holds for the rest of that block, until a command changes
//! the cluster or is repeated, or a comment mentions another wait.

mod comment;
mod token;

pub(crate) use comment::WaitComment;

use super::Command;
use super::compare::{Source, is_omission, is_prose};
use crate::app::session::block_command::is_redis;
use crate::internal::shell::{is_comment, split_prompt};
use crate::script::DIRECTIVES;
use crate::teach::{LessonLine, loose_line};
use crate::words::Millis;

/// A command with one of these words starts something that takes time.
const CHANGES: &str = "stop,kill,pkill,killall,pause,unpause,start,restart,up,down,run,rm,connect,disconnect,\
    redis-server,valkey-server,make,iptables,yes,shutdown,failover,debug,config,meet,replicate,replicaof,slaveof,\
    forget,reset,addslots,addslotsrange,delslots,delslotsrange,flushslots,setslot,migrateslots,migration,bumpepoch,\
    create,add-node,del-node,reshard,rebalance,fix,bgsave,bgrewriteaof,ex,px,setex,psetex,expire,pexpire";
/// A comment such as "wait 5 seconds for a reply" describes a command with one of these words.
const BLOCKING: &str = "wait,waitaof,blpop,brpop,blmove,blmpop,bzpopmin,bzpopmax,block,until,while";
/// The words after one of these are only data, as in `grep Up`.
const READERS: &str = "get,mget,hget,hgetall,exists,ttl,keyslot,grep,egrep";
/// The longest wait that can pass at once.
pub(crate) const MAX_WAIT_S: u64 = 600;

/// When a command runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timing {
    /// It runs after this wait, whatever output the article shows.
    Stated(Millis),
    /// It runs once its output is true.
    Searched {
        /// Keys may expire during so much of the search.
        expiry_limit: Millis,
    },
}

impl Default for Timing {
    fn default() -> Timing {
        Timing::Searched { expiry_limit: Millis(0) }
    }
}

/// What the article has said about time since its last command other than `sleep`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PendingWait {
    stated: Option<Millis>,
    /// The part of it that `sleep` commands take, so that a comment on them does not double it.
    slept: Millis,
    mentioned: Option<Millis>,
}

impl PendingWait {
    pub(super) fn add_comment(&mut self, comment: &WaitComment) {
        if comment.is_stated && (comment.is_explicit || comment.length.0 <= MAX_WAIT_S * 1000) {
            let earlier = self.stated.filter(|_| comment.is_additional).unwrap_or_default();
            self.stated = self.stated.max(Some(Millis(earlier.0.saturating_add(comment.length.0))));
        } else {
            self.mentioned = self.mentioned.max(Some(comment.length));
        }
    }

    /// Adds the `sleep` commands among the parts of a line, up to the first part that changes the cluster.
    fn add_sleeps<'a>(&mut self, parts: impl Iterator<Item = &'a str>) {
        for part in parts.map(str::trim) {
            match sleep_us(part).or(part.starts_with("sleep ").then_some(0)) {
                Some(span) => {
                    self.slept = Millis(self.slept.0.saturating_add(span / 1000));
                    self.stated = self.stated.max(Some(self.slept));
                }
                None if is_change(part) || has_word(part, "do,done,then,fi") => break,
                None => {}
            }
        }
    }

    /// Adds the comments on the time before a command, and puts those on the time after it into `later`.
    fn add_comments(&mut self, command: &Command, later: &mut Vec<WaitComment>) {
        let text = without_comment(&command.text);
        let is_sleep = sleep_us(text).is_some();
        let is_blocking = !is_sleep && has_word(text, BLOCKING);
        let follows = |comment: &WaitComment| {
            comment.earlier_commands.is_some_and(|it| has_word(text, it)) && is_change(text)
        };
        // "Stop both and wait" may stand above several commands.
        if !(later.iter().all(follows)
            && command.wait_comments.is_empty()
            && command.wait_remark.is_none())
        {
            later.drain(..).for_each(|it| self.add_comment(&it));
        }
        let remark = command.wait_remark.iter().filter(|_| !is_sleep).map(|it| {
            let is_next = it.is_instruction || it.is_next_step && has_word(text, comment::STOPS);
            (it, is_next && is_change(text))
        });
        for (comment, is_later) in command.wait_comments.iter().map(|it| (it, false)).chain(remark)
        {
            if describes_argument(comment, text) {
                self.mentioned = self.mentioned.max(Some(comment.length));
            } else if is_later || follows(comment) {
                later.push(comment.clone());
            } else if !(is_blocking && comment.is_instruction && comment.has_other_words) {
                self.add_comment(comment);
            }
        }
    }

    /// Sets [`Command::timing`] for the commands of a block.
    #[inline(never)]
    pub(super) fn schedule(&mut self, commands: &mut [Command]) {
        // The commands for which the last stated wait has held.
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
            let PendingWait { stated, slept, mentioned } = std::mem::take(self);
            if stated.or(mentioned).is_some() || timed.iter().any(|it| it == text) {
                timed.clear();
            }
            command.timing = match stated {
                Some(length) => Timing::Stated(Millis(length.0 - slept.0)),
                None if !timed.is_empty() && !is_change(text) => Timing::Stated(Millis(0)),
                None => Timing::Searched { expiry_limit: mentioned.unwrap_or_default() },
            };
            if is_change(text) {
                timed.clear();
                self.add_sleeps(parts().rev());
            } else if matches!(command.timing, Timing::Stated(_)) {
                timed.push(text.to_owned());
                self.add_sleeps(parts().rev().take(1));
            }
        }
        later.iter().for_each(|it| self.add_comment(it));
    }
}

/// Whether a comment only explains a number in a command, as "give it a minute" does for `EXPIRE a 60`.
fn describes_argument(comment: &WaitComment, text: &str) -> bool {
    let mut numbers = text.split(' ').filter_map(|it| it.parse::<u64>().ok());
    !comment.is_explicit
        && is_change(text)
        && numbers.any(|it| 0 < it && [it, it.saturating_mul(1000)].contains(&comment.length.0))
}

/// The comments on time among the remarks with which `lines` end.
pub(super) fn final_comments(lines: &[String]) -> Vec<WaitComment> {
    let texts = lines.iter().rev().map(|it| split_prompt(it, false).map_or(it.as_str(), |it| it.1));
    let remarks = texts.take_while(|it| is_comment(it) || is_prose(it) || is_omission(it));
    let mut comments: Vec<_> = remarks.filter_map(WaitComment::read).collect();
    comments.reverse();
    comments
}

/// Whether a command starts something that takes time. A script may.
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
    has_word(&words.collect::<Vec<_>>().join(" "), CHANGES)
}

fn has_word(text: &str, names: &str) -> bool {
    Source { text: text.to_owned(), ..Source::default() }.has_word(names)
}

pub(crate) fn without_comment(text: &str) -> &str {
    text.split_once(" #").map_or(text, |(command, _)| command.trim_end())
}

/// The duration of `sleep 15`, of its Windows forms, or of `wait 15 s`.
pub(crate) fn sleep_us(text: &str) -> Option<u64> {
    let text = without_comment(text).to_ascii_lowercase();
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
    if let LessonLine::Wait(span) = loose_line(&wait) { Some(span) } else { None }
}
