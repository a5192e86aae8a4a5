//! The lesson checks that read the history of client operations. None of them looks at what a terminal printed.

use super::replies::is_command;
use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, slot_arg, text};
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};

impl<'a> CheckContext<'a> {
    /// Whether a step of an operation happened in this part. The part's setup may end at its very first moment.
    pub(super) fn includes(&self, operation: &Operation, at: Option<Time>) -> bool {
        let began_here = self.log.first().is_some_and(|first| first.id <= operation.after);
        at.is_some_and(|at| at <= self.now && (self.since < at || began_here))
    }

    /// The operations that ended in this part, without those that clients send for their own purposes.
    pub(super) fn operations(&self) -> impl DoubleEndedIterator<Item = &'a Operation> {
        let all = self.world.history().operations();
        all.filter(|it| (!it.is_auxiliary || it.is_write()) && self.includes(it, it.ended_at))
    }

    /// Whether a command's final reply was `OK`, or the error with this code. The redirections that an application
    /// follows count too.
    pub(super) fn answered(&self, code: &str) -> bool {
        self.operations().any(|operation| match (code, operation.kind) {
            ("OK", _) => operation.reply() == Some(&Reply::OK),
            (_, ClientKind::Application) => {
                operation.attempts.iter().any(|attempt| attempt.error_code() == Some(code))
            }
            _ => operation.error_code() == Some(code),
        })
    }

    /// Whether a client removed the only copy of a key. `MIGRATE` and a deletion after a copy only move it.
    pub(super) fn deleted(&self, args: &[CheckValue]) -> CheckValue {
        let key = text(args, 0).as_bytes();
        let owner_at = |at| self.service_at(at).and_then(|it| it.of(slot_arg(args)).owner);
        let (source, target) = (owner_at(self.since), owner_at(self.now));
        let mut holders = Vec::from_iter(source);
        for operation in self.operations().filter(|it| it.outcome == Outcome::Acknowledged) {
            let applied = || operation.attempts.iter().filter_map(|it| it.applied.as_ref());
            let removes = is_command(operation, "flushall")
                || is_command(operation, "flushdb")
                || applied().flat_map(|it| &it.commands).any(|command| {
                    [&b"del"[..], b"unlink"].iter().any(|it| command[0].eq_ignore_ascii_case(it))
                        && command[1..].iter().any(|name| name == key)
                });
            if removes {
                holders.retain(|holder| Some(*holder) != operation.node());
            } else if applied().any(|it| it.keys().any(|name| name == key)) {
                holders.extend(operation.node());
            }
            if is_command(operation, "migrate") && operation.keys().iter().any(|name| name == key) {
                // The history does not name the target. It is known once the slot has moved too.
                let Some(target) = target.filter(|_| target != source) else { break };
                holders.push(target);
            }
            if removes && holders.is_empty() {
                return CheckValue::Bool(true);
            }
        }
        CheckValue::Bool(false)
    }

    /// Whether the last two acknowledged writes to a key are the same command.
    pub(super) fn repeated_write(&self, args: &[CheckValue]) -> CheckValue {
        let key = text(args, 0).as_bytes();
        let writes: Vec<&Operation> = self
            .operations()
            .filter(|it| it.outcome == Outcome::Acknowledged && it.is_write())
            .filter(|it| it.keys().iter().any(|name| name == key))
            .collect();
        let [.., first, second] = writes[..] else { return CheckValue::Bool(false) };
        let (first, second) = (&first.command, &second.command);
        CheckValue::Bool(first[0].eq_ignore_ascii_case(&second[0]) && first[1..] == second[1..])
    }

    fn application_writes(&self, outcomes: &[Outcome]) -> CheckValue {
        CheckValue::Number(self.calls().filter(|it| outcomes.contains(&it.outcome)).count() as i64)
    }
    pub(super) fn acknowledged(&self) -> CheckValue {
        self.application_writes(&[Outcome::Acknowledged])
    }
    pub(super) fn refused(&self) -> CheckValue {
        self.application_writes(&[Outcome::Rejected, Outcome::Unknown])
    }
    /// The acknowledged writes of any client that were lost in this part.
    pub(super) fn lost(&self) -> CheckValue {
        let lost = self.world.history().lost_writes();
        CheckValue::Number(lost.filter(|it| self.includes(it, it.lost_at())).count() as i64)
    }
}
