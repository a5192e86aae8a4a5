//! State and validation of the "Move slots…" form.

use crate::controls::slot_selection::{DEFAULT_SELECTION_SIZE, eligible_targets, owner};
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::Transfer;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, SlotSet};

#[derive(Debug)]
pub(crate) struct MoveForm {
    pub(crate) first: String,
    pub(crate) last: String,
    pub(crate) target: Option<ContainerIx>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FormError {
    First,
    Last,
    Reversed,
    NoOwner,
    /// The owner of the first slot does not own this one.
    SeveralOwners(ContainerIx, Slot),
    SameMaster(ContainerIx),
    NoTarget,
}

impl MoveForm {
    pub(crate) fn new(first: u16, last: u16, target: Option<ContainerIx>) -> MoveForm {
        MoveForm { first: first.to_string(), last: last.to_string(), target }
    }

    /// Proposes to move some slots of a master to the one with the fewest. A master without slots gets some.
    pub(crate) fn for_master(run: &Run, master: ContainerIx) -> Option<MoveForm> {
        let slots = |ix: ContainerIx| Some(run.world().node(ix)?.cluster().me().slots());
        let count = |ix: &ContainerIx| slots(*ix).map(|it| it.len());
        let others = eligible_targets(run, master).into_iter();
        let (from, to) = if slots(master)?.is_empty() {
            (others.max_by_key(count)?, Some(master))
        } else {
            (master, others.min_by_key(count))
        };
        let (first, last) = *slots(from)?.ranges().first()?;
        Some(MoveForm::new(
            first.number(),
            last.number().min(first.number() + DEFAULT_SELECTION_SIZE - 1),
            to,
        ))
    }

    pub(crate) fn transfer(&self, run: &Run) -> Result<Transfer, FormError> {
        let parse = |text: &str| Slot::new(text.trim().parse().ok()?);
        let first = parse(&self.first).ok_or(FormError::First)?;
        let last = parse(&self.last).ok_or(FormError::Last)?;
        if last < first {
            return Err(FormError::Reversed);
        }
        let slots = SlotSet::of_ranges(vec![(first, last)]);
        let from = owner(run, first).ok_or(FormError::NoOwner)?;
        let owned_slots = run.world().node(from).ok_or(FormError::NoOwner)?.cluster().me().slots();
        if let Some(other) = slots.without(owned_slots).iter().next() {
            return Err(FormError::SeveralOwners(from, other));
        }
        match self.target {
            Some(to) if to == from => Err(FormError::SameMaster(from)),
            Some(to) if eligible_targets(run, from).contains(&to) => {
                Ok(Transfer { from, to, slots })
            }
            _ => Err(FormError::NoTarget),
        }
    }
}

pub(crate) fn error_text(lang: Lang, run: &Run, error: FormError) -> String {
    let name_arg = |ix| ("who", run.name_of(ix).into());
    match error {
        FormError::First => word(lang, "nodes-form-bad-first"),
        FormError::Last => word(lang, "nodes-form-bad-last"),
        FormError::Reversed => word(lang, "nodes-form-reversed"),
        FormError::NoOwner => word(lang, "hand-no-owner"),
        FormError::SeveralOwners(owner, slot) => text(
            lang,
            "nodes-form-owners",
            &[name_arg(owner), ("last", (slot.number() - 1).to_string().into())],
        ),
        FormError::SameMaster(owner) => text(lang, "nodes-form-same", &[name_arg(owner)]),
        FormError::NoTarget => word(lang, "nodes-form-no-target"),
    }
}
