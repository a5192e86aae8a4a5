//! Effects: what the browser is asked to do, as data ([`Wish`]).

pub use slotlab_protocol::wish::{Kept, Visit, Wish};

/// The effects that the browser has not taken yet, in order.
#[derive(Debug, Default)]
pub(crate) struct Effects(pub(crate) Vec<Wish>);

impl Effects {
    pub(crate) fn push(&mut self, effect: Wish) {
        self.0.push(effect);
    }

    /// Stores a preference in the browser.
    pub(crate) fn persist(&mut self, key: &str, value: impl Into<String>) {
        self.push(Wish::Keep { key: key.into(), value: value.into() });
    }

    /// Takes the effects from this index on. An embedded page stores nothing and leaves the address alone.
    pub(crate) fn take_from(&mut self, index: usize, is_embedded: bool) -> Vec<Wish> {
        let is_lasting = |effect: &Wish| {
            matches!(
                effect,
                Wish::Keep { .. }
                    | Wish::Forget(_)
                    | Wish::Note { .. }
                    | Wish::Address(..)
                    | Wish::Store(_)
            )
        };
        let mut taken = self.0.split_off(index);
        taken.retain(|effect| !(is_embedded && is_lasting(effect)));
        taken
    }
}
