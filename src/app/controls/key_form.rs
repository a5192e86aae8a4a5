//! State of the form that writes one key or many, and the commands that it generates.
//!
//! The key names are available before anything is sent, so the page can show where each key will go. The caller sends
//! the commands through `redis-cli`: a single command is typed, several are piped.

pub use slotlab_protocol::msg::keys::{KeySpread, KeysMsg};

/// The fields of the key form, and the key that is being inspected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeysForm {
    /// The key name, or the prefix when many keys are written.
    pub name: String,
    /// The value of a single key.
    pub value: String,
    /// The number of writes, unless `spread` asks for a single one.
    pub count: u32,
    /// How the writes are distributed over keys and slots.
    pub spread: KeySpread,
    /// The key whose value is shown.
    pub open: Option<String>,
}

impl Default for KeysForm {
    fn default() -> KeysForm {
        let (name, value) = ("score".into(), "42".into());
        KeysForm { name, value, count: 100, spread: KeySpread::One, open: None }
    }
}

/// The maximum number of writes in one batch, limited because each of them is kept in the log.
pub const MAX: u32 = 1000;

impl KeysForm {
    /// The distinct key names that the form would write, in order.
    pub fn names(&self) -> Vec<String> {
        let name = self.name.trim();
        if name.is_empty() {
            return Vec::new();
        }
        match self.spread {
            KeySpread::One | KeySpread::Hot => vec![name.to_owned()],
            KeySpread::Even => (1..=self.count()).map(|nth| format!("{name}:{nth}")).collect(),
            KeySpread::Tag => (1..=self.count()).map(|nth| format!("{{{name}}}:{nth}")).collect(),
        }
    }
    /// The commands that would be sent.
    pub fn commands(&self) -> Vec<String> {
        match self.spread {
            KeySpread::One => self.names().iter().map(|key| set(key, &self.value)).collect(),
            KeySpread::Hot => {
                let key = quote_argument(self.name.trim());
                vec![format!("incr {key}"); self.count() as usize]
            }
            KeySpread::Even | KeySpread::Tag => {
                self.names().iter().zip(1..).map(|(key, nth)| set(key, &nth.to_string())).collect()
            }
        }
    }
    fn count(&self) -> u32 {
        self.count.clamp(1, MAX)
    }
    pub(crate) fn fill(&mut self, action: &KeysMsg) {
        match action {
            KeysMsg::Name(name) => self.name.clone_from(name),
            KeysMsg::Value(value) => self.value.clone_from(value),
            KeysMsg::Count(count) => self.count = (*count).clamp(1, MAX),
            KeysMsg::Spread(spread) => self.spread = *spread,
            KeysMsg::Open(open) => self.open.clone_from(open),
            KeysMsg::Delete(key) if self.open.as_ref() == Some(key) => self.open = None,
            KeysMsg::Delete(_) | KeysMsg::Send => {}
        }
    }
}

fn set(key: &str, value: &str) -> String {
    format!("set {} {}", quote_argument(key), quote_argument(value))
}

/// Formats `text` as one `redis-cli` argument, quoting it if it is empty or contains spaces or quotes.
pub fn quote_argument(text: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
    if !text.is_empty() && (text.bytes().all(plain) || text.chars().all(char::is_alphanumeric)) {
        return text.to_owned();
    }
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    format!("\"{escaped}\"")
}

#[doc(hidden)]
pub use self::quote_argument as word;

#[doc(hidden)]
pub use self::MAX as MOST;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::primitives::Slot;
    use std::collections::BTreeSet;

    fn slots(spread: KeySpread) -> usize {
        let form = KeysForm { name: "cart".into(), spread, ..KeysForm::default() };
        let slots: BTreeSet<Slot> =
            form.names().iter().map(|name| Slot::of(name.as_bytes())).collect();
        slots.len()
    }

    #[test]
    fn many_names_spread_over_the_slots_and_a_hash_tag_keeps_them_in_one() {
        assert!(90 < slots(KeySpread::Even));
        assert_eq!(slots(KeySpread::Tag), 1);
        assert_eq!(slots(KeySpread::Hot), 1);
    }

    #[test]
    fn arguments_with_spaces_or_quotes_are_quoted() {
        let form = KeysForm { value: "hello \"world\"".into(), ..KeysForm::default() };
        assert_eq!(form.commands(), ["set score \"hello \\\"world\\\"\""]);
    }
}
