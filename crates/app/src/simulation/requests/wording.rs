//! Describes the request on the ring: short labels for its hops, their sentences, and its result.

use super::hops::{Hop, HopKind};
use super::{Requests, latest, text as cli};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::primitives::Reply;
use slotlab_engine::sim::history::{Attempt, Operation, Outcome};
use slotlab_ui_protocol::view::pins::Tone;

pub(crate) struct RequestText<'a> {
    lang: Lang,
    run: &'a Run,
    pub(crate) operation: &'a Operation,
    wait: Option<&'a Operation>,
    /// There is at least one.
    pub(crate) hops: Vec<Hop>,
    /// The hop that is on its way.
    travelling: Option<usize>,
    is_stale_read: bool,
    /// The lost write whose value this read would have returned.
    lost_write: Option<&'a Operation>,
}

impl<'a> RequestText<'a> {
    /// The request on the ring.
    pub(crate) fn of(lang: Lang, run: &'a Run, requests: &Requests) -> Option<RequestText<'a>> {
        requests.drawn(run).and_then(|_| RequestText::followed(lang, run, requests))
    }

    /// The request on the ring or in the Requests view.
    pub(crate) fn followed(lang: Lang, run: &'a Run, requests: &Requests) -> Option<Self> {
        let operation = requests.operation(run)?;
        Some(RequestText {
            lang,
            run,
            operation,
            wait: latest::wait_after(run.world(), operation),
            hops: Some(requests.hops(run)).filter(|it| !it.is_empty())?,
            travelling: requests.position().filter(|it| it.1).map(|it| it.0),
            is_stale_read: !requests.is_question_open
                && latest::is_stale_read(run.world(), operation),
            lost_write: latest::lost_write_before(run.world(), operation)
                .filter(|_| !requests.is_question_open),
        })
    }

    fn attempt(&self, hop: &Hop) -> Option<&'a Attempt> {
        match hop.kind {
            HopKind::Wait | HopKind::WaitReply => self.wait?.attempts.last(),
            _ => self.operation.attempts.get(hop.attempt),
        }
    }

    /// The number of replicas that `WAIT` has reported, and the number that it asked for.
    fn confirmations(&self) -> Option<(i64, i64)> {
        let wait = self.wait?;
        let Reply::Int(count) = wait.reply()? else { return None };
        Some((*count, str::from_utf8(wait.command.get(1)?).ok()?.parse().ok()?))
    }

    pub(crate) fn tone(&self, hop: &Hop) -> Tone {
        let is_travelling = self
            .travelling
            .is_some_and(|it| self.hops.get(it).is_some_and(|it| it.kind == hop.kind));
        match hop.kind {
            HopKind::Replicate if is_travelling => Tone::Warning,
            HopKind::Reply if self.is_stale_read => Tone::Warning,
            // A redirection that the client does not follow is an error for its caller.
            HopKind::Moved | HopKind::Ask
                if self.operation.outcome == Outcome::Rejected
                    && hop.attempt + 1 == self.operation.attempts.len() =>
            {
                Tone::Lost
            }
            HopKind::WaitReply
                if self.confirmations().is_none_or(|(count, wanted)| count < wanted) =>
            {
                Tone::Warning
            }
            HopKind::Send
            | HopKind::Connect
            | HopKind::Reply
            | HopKind::Replicate
            | HopKind::Wait
            | HopKind::WaitReply => Tone::Normal,
            HopKind::Moved
            | HopKind::Ask
            | HopKind::Unsent
            | HopKind::NotReplicated
            | HopKind::LateWrite => Tone::Warning,
            HopKind::Error
            | HopKind::ConnectionFailed
            | HopKind::NoReply
            | HopKind::GiveUp
            | HopKind::Lost => Tone::Lost,
        }
    }

    /// Whether the client still waits for the reply to this hop.
    fn is_awaited(&self, hop: &Hop) -> bool {
        let is_sent = matches!(hop.kind, HopKind::Send | HopKind::Wait);
        is_sent && self.attempt(hop).is_some_and(|it| it.response.is_none())
    }

    /// A long and a short label for the ring.
    pub(crate) fn labels(&self, index: usize) -> [String; 2] {
        let (hop, lang) = (&self.hops[index], self.lang);
        let same_twice = |it: String| [it.clone(), it];
        let translated = |id| {
            [text(lang, id, &self.args(hop)), text(lang, &format!("{id}.short"), &self.args(hop))]
        };
        let (command, code) = (
            cli::command_name(&self.operation.command),
            self.attempt(hop).and_then(Attempt::error_code),
        );
        let [long, short] = match hop.kind {
            HopKind::Wait if self.is_awaited(hop) => translated("hop-label-wait"),
            HopKind::Send if self.is_awaited(hop) => translated("hop-label-waiting"),
            HopKind::Send if hop.previous_error(self.operation) == Some("ASK") => {
                [format!("ASKING + {command}"), "ASKING".into()]
            }
            HopKind::Send if index == 0 => [format!("{command} {}", self.key()), command],
            HopKind::Send => same_twice(command),
            HopKind::Wait => same_twice("WAIT".into()),
            HopKind::Moved | HopKind::Ask | HopKind::Error => {
                let next = self.operation.attempts.get(hop.attempt + 1).and_then(|it| it.node);
                let (code, target) =
                    (code.unwrap_or_default(), next.filter(|_| hop.kind != HopKind::Error));
                [
                    target.map_or_else(
                        || code.into(),
                        |it| format!("{code} → {}", self.run.name_of(it)),
                    ),
                    code.into(),
                ]
            }
            HopKind::Reply if self.is_stale_read => translated("hop-label-stale"),
            HopKind::WaitReply if self.confirmations().is_some() => {
                translated("hop-label-confirmed")
            }
            HopKind::Reply | HopKind::WaitReply => {
                same_twice(code.map_or_else(|| self.response(hop), str::to_owned))
            }
            HopKind::Connect => same_twice(word(lang, "hop-label-connect")),
            HopKind::Unsent => same_twice(word(lang, "hop-label-unsent")),
            HopKind::ConnectionFailed => same_twice(word(lang, "hop-label-not-connected")),
            HopKind::NoReply => same_twice(word(lang, "hop-label-no-reply")),
            HopKind::GiveUp => same_twice(word(lang, "hop-label-give-up")),
            HopKind::LateWrite => same_twice(word(lang, "hop-label-late-write")),
            HopKind::Replicate => same_twice(word(lang, "hop-label-copy")),
            HopKind::NotReplicated => same_twice(word(lang, "hop-label-no-copy")),
            HopKind::Lost => same_twice(word(lang, "hop-label-lost")),
        };
        [long, short].map(|it| if 1 < hop.count { format!("{it} ×{}", hop.count) } else { it })
    }

    fn key(&self) -> String {
        self.operation.keys().first().map(|it| cli::argument(it)).unwrap_or_default()
    }

    fn response(&self, hop: &Hop) -> String {
        let exact = match hop.kind {
            HopKind::GiveUp => self.operation.caller_error().map(str::to_owned),
            _ => self.attempt(hop).and_then(cli::response),
        };
        exact.unwrap_or_else(|| {
            word(
                self.lang,
                if hop.kind == HopKind::Reply {
                    "hop-label-large-reply"
                } else {
                    "hop-label-no-reply"
                },
            )
        })
    }

    fn args(&self, hop: &Hop) -> Vec<(&'static str, Arg)> {
        let (run, name) = (self.run, |ix: &_| self.run.name_of(*ix));
        let node = hop.node.as_ref().map_or_else(|| word(self.lang, "requests-unknown-node"), name);
        vec![
            ("node", node.into()),
            ("command", cli::command_name(&self.operation.command).into()),
            ("key", self.key().into()),
            ("slot", self.operation.slot().map(|it| it.to_string()).unwrap_or_default().into()),
            ("response", self.response(hop).into()),
            ("replicas", hop.replicas.iter().map(name).collect::<Vec<_>>().join(", ").into()),
            ("count", (self.confirmations().map_or(0, |it| it.0) as u64).into()),
            ("time", slotlab_common::i18n::seconds(run.zero(), hop.at).into()),
        ]
    }

    /// A hop's sentence if `part` is empty, and otherwise that attribute of its message, such as `.says`.
    pub(crate) fn phrase(&self, hop: &Hop, part: &str) -> String {
        let has_map =
            self.run.world().application(self.operation.client).is_some_and(|it| it.has_slot_map);
        text(self.lang, &format!("{}{part}", hop.message(self.operation, has_map)), &self.args(hop))
    }

    /// One sentence for each hop, for readers who cannot see the picture.
    pub(crate) fn sentences(&self) -> String {
        self.hops.iter().map(|it| self.phrase(it, "")).collect::<Vec<_>>().join(" ")
    }

    /// The title and the text of a write that only its master has.
    fn only_on_master(&self, hop: &Hop) -> [String; 2] {
        self.message("request-no-copy", hop)
    }

    fn message(&self, id: &str, hop: &Hop) -> [String; 2] {
        [
            text(self.lang, id, &self.args(hop)),
            text(self.lang, &format!("{id}.says"), &self.args(hop)),
        ]
    }

    /// The title and the text at one hop.
    pub(crate) fn at_hop(&self, index: usize) -> Option<[String; 2]> {
        let hop = self.hops.get(index)?;
        let is_copying = hop.kind == HopKind::Replicate && self.travelling == Some(index);
        Some(if is_copying {
            self.only_on_master(hop)
        } else {
            [self.phrase(hop, ""), self.phrase(hop, ".says")]
        })
    }

    /// The title and the text after the last hop.
    pub(crate) fn result(&self) -> [String; 2] {
        let last_of = |kinds: &[HopKind]| self.hops.iter().rfind(|it| kinds.contains(&it.kind));
        let title_and_text = |hop: &Hop| [self.phrase(hop, ""), self.phrase(hop, ".says")];
        if let Some(hop) = last_of(&[HopKind::Lost, HopKind::WaitReply])
            .map(|it| last_of(&[HopKind::Lost]).unwrap_or(it))
        {
            return title_and_text(hop);
        }
        if let Some(hop) = self.hops.iter().rfind(|it| self.is_awaited(it)) {
            return self.message(
                if hop.kind == HopKind::Wait { "hop-wait" } else { "request-waiting" },
                hop,
            );
        }
        let reply =
            last_of(&[HopKind::Reply]).filter(|_| self.operation.outcome == Outcome::Acknowledged);
        let Some(reply) = reply else {
            let failure = self.hops.iter().rfind(|it| it.replicas.is_empty());
            return failure.map(title_and_text).unwrap_or_default();
        };
        let copy = last_of(&[HopKind::Replicate]);
        if let Some(missing) = last_of(&[HopKind::NotReplicated]).filter(|_| copy.is_none()) {
            return self.only_on_master(missing);
        }
        let [title, reply_text] = self
            .message(if self.is_stale_read { "request-stale" } else { "request-replied" }, reply);
        if let Some(write) = self.lost_write {
            let args = [("write", cli::command(&write.command).into())];
            return [title, text(self.lang, "request-after-loss", &args)];
        }
        let redirect = last_of(&[HopKind::Moved, HopKind::Ask]).map(|it| {
            text(
                self.lang,
                if it.kind == HopKind::Moved { "request-moved" } else { "request-asked" },
                &self.args(it),
            )
        });
        let route = redirect.filter(|_| !self.is_stale_read).unwrap_or(reply_text);
        [
            title,
            copy.map_or(route.clone(), |it| {
                format!("{route} {}", text(self.lang, "request-copied", &self.args(it)))
            }),
        ]
    }
}
