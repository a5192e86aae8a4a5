//! The checks that read the history of client operations. None of them looks at what a terminal printed.

use super::evaluated::Evaluated;
use super::seen::Seen;
use crate::sim::history::{ClientKind, Operation, Outcome};
use crate::words::{Reply, Time};

impl<'a> Seen<'a> {
    /// Whether a step of an operation happened in this part. The part's setup may end at its very first moment.
    fn includes(&self, operation: &Operation, at: Option<Time>) -> bool {
        let began_here = self.log.first().is_some_and(|first| first.id <= operation.after);
        at.is_some_and(|at| at <= self.now && (self.since < at || began_here))
    }

    /// The operations that ended in this part, without those that clients send for their own purposes.
    pub(super) fn operations(&self) -> impl Iterator<Item = &'a Operation> {
        let all = self.world.history().operations();
        all.filter(|it| (!it.is_auxiliary || it.is_write()) && self.includes(it, it.ended_at))
    }

    /// Whether a command's final reply was `OK`, or the error with this code. The redirections that an application
    /// follows count too.
    pub(super) fn answered(&self, word: &str) -> bool {
        self.operations().any(|operation| match (word, operation.kind) {
            ("OK", _) => operation.reply() == Some(&Reply::OK),
            (_, ClientKind::Application) => {
                operation.attempts.iter().any(|attempt| attempt.error_code() == Some(word))
            }
            _ => operation.error_code() == Some(word),
        })
    }

    fn application_writes(&self, outcomes: &[Outcome]) -> Evaluated {
        let writes = self.operations().filter(|it| it.kind == ClientKind::Application);
        Evaluated::Number(writes.filter(|it| outcomes.contains(&it.outcome)).count() as i64)
    }
    pub(super) fn acknowledged(&self) -> Evaluated {
        self.application_writes(&[Outcome::Acknowledged])
    }
    pub(super) fn refused(&self) -> Evaluated {
        self.application_writes(&[Outcome::Rejected, Outcome::Unknown])
    }
    /// The acknowledged writes of any client that were lost in this part.
    pub(super) fn lost(&self) -> Evaluated {
        let lost = self.world.history().lost_writes();
        Evaluated::Number(lost.filter(|it| self.includes(it, it.lost_at())).count() as i64)
    }
}
