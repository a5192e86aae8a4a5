//! The queue of [`Effect`]s: requests to the browser, such as saving or moving the focus, represented as data.

use slotlab_ui_protocol::effect::Effect;

/// The effects that the browser has not taken yet, in order.
#[derive(Debug, Default)]
pub(crate) struct Effects(pub(crate) Vec<Effect>);

impl Effects {
    pub(crate) fn push(&mut self, effect: Effect) {
        self.0.push(effect);
    }

    /// Stores a preference in the browser.
    pub(crate) fn persist(&mut self, key: &str, value: impl Into<String>) {
        self.push(Effect::SetPreference { key: key.into(), value: value.into() });
    }
}
