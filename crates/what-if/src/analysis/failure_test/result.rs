//! The result of testing one failure, with the actions that reproduce its run.

use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::diagnosis::Diagnosis;
use slotlab_engine::sim::Action;

/// Why a failure was survived, or not.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    /// Every slot was served throughout.
    StaysUp,
    /// The cluster recovers after an outage, and meets every requirement.
    Recovers,
    /// The cluster has no such host, zone or node.
    NoTarget,
    /// Some slots were not served before the failure.
    AlreadyDown,
    /// The cluster does not recover. The result's diagnosis says why.
    StaysDown,
    /// The master with this name has fewer replicas than its clients wait for.
    WaitFails(String),
    /// This many keys are not served although their slots are.
    LostKeys(u32),
    /// This many confirmed writes are gone.
    LostWrites(u32),
    /// A client had no write confirmed for too long.
    SlowWrites {
        /// The time without a confirmed write.
        outage: Millis,
        /// The longest outage that the task allows.
        limit: Millis,
    },
    /// The clients' history does not show that their writes resumed and survived.
    Unconfirmed,
}

/// The result of one failure case: its first run that failed, or else its last run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureResult {
    /// How it ended.
    pub reason: Reason,
    /// The diagnosis of the copy at `end`.
    pub diagnosis: Diagnosis,
    /// The seed from which `fault_at` was chosen.
    pub seed: u64,
    /// The actions that reproduce this run exactly when they are applied to the tested world.
    pub actions: Vec<(Time, Action)>,
    /// The time of the first fault.
    pub fault_at: Time,
    /// When the outcome was certain.
    pub end: Time,
}

impl Reason {
    pub(super) fn passes(&self) -> bool {
        matches!(self, Reason::StaysUp | Reason::Recovers)
    }

    /// The id of the verdict's text, and its arguments.
    fn message(&self) -> (&'static str, Vec<(&'static str, Arg)>) {
        let count = |count: &u32| vec![("count", u64::from(*count).into())];
        // Rounded up, so that an outage never reads as equal to the limit that it exceeds.
        let seconds = |span: &Millis| (span.0.div_ceil(100) as f64 / 10.0).to_string().into();
        match self {
            Reason::StaysUp => ("failure-test-stays-up", Vec::new()),
            Reason::Recovers => ("failure-test-recovers", Vec::new()),
            Reason::NoTarget => ("failure-test-no-target", Vec::new()),
            Reason::AlreadyDown => ("failure-test-already-down", Vec::new()),
            Reason::StaysDown => ("failure-test-stays-down", Vec::new()),
            Reason::WaitFails(name) => ("failure-test-wait", vec![("name", name.as_str().into())]),
            Reason::LostKeys(keys) => ("failure-test-lost-keys", count(keys)),
            Reason::LostWrites(writes) => ("failure-test-lost-writes", count(writes)),
            Reason::SlowWrites { outage, limit } => {
                ("failure-test-slow", vec![("outage", seconds(outage)), ("limit", seconds(limit))])
            }
            Reason::Unconfirmed => ("failure-test-unconfirmed", Vec::new()),
        }
    }
}

impl FailureResult {
    /// Whether every requirement was met with every seed.
    pub fn passed(&self) -> bool {
        self.reason.passes()
    }

    /// A few words, such as "stays down".
    pub fn verdict(&self, lang: Lang) -> String {
        let (id, args) = self.reason.message();
        text(lang, id, &args)
    }

    /// A description of what went wrong. `None` if the case passed, or if the diagnosis explains it.
    pub fn explanation(&self, lang: Lang) -> Option<String> {
        let is_diagnosed = matches!(self.reason, Reason::StaysDown | Reason::AlreadyDown);
        let (id, args) = self.reason.message();
        (!self.passed() && !is_diagnosed).then(|| text(lang, &format!("{id}.why"), &args))
    }
}
