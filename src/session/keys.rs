//! The form with which one writes keys: one, or many that are spread as one likes.
//!
//! What would be written is known before it is sent, so that the page can show where each key goes. Absent:
//! the sending, which is `redis-cli`'s business: one command is typed, many are piped into it.

use serde::{Deserialize, Serialize};

/// How many keys are spread over the slots.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Spread {
    /// One key.
    #[default]
    One,
    /// Many keys; their names spread them evenly.
    Even,
    /// One key that is written again and again: a hot key.
    Hot,
    /// Many keys with one hash tag: all in one slot.
    Tag,
}

impl Spread {
    /// All of them.
    pub const ALL: [Spread; 4] = [Spread::One, Spread::Even, Spread::Hot, Spread::Tag];
}

/// What was filled in, and which key is looked at.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Form {
    /// The key, or what many begin with.
    pub name: String,
    /// The value of a single key.
    pub value: String,
    /// How many are written.
    pub count: u32,
    /// How they are spread.
    pub spread: Spread,
    /// The key whose value is shown.
    pub open: Option<String>,
}

impl Default for Form {
    fn default() -> Form {
        let (name, value) = ("score".into(), "42".into());
        Form { name, value, count: 100, spread: Spread::One, open: None }
    }
}

/// What a person does with keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Deed {
    /// The key has this name, or many begin with this.
    Name(String),
    /// The value.
    Value(String),
    /// How many.
    Count(u32),
    /// How they are spread.
    Spread(Spread),
    /// Writes them.
    Send,
    /// Looks at the value of a key, or at none.
    Open(Option<String>),
    /// Deletes a key.
    Delete(String),
}

/// Never more at once: they are all in the log.
pub const MOST: u32 = 1000;

impl Form {
    /// The names that would be written to, each once, in order.
    pub fn names(&self) -> Vec<String> {
        let name = self.name.trim();
        if name.is_empty() {
            return Vec::new();
        }
        match self.spread {
            Spread::One | Spread::Hot => vec![name.to_owned()],
            Spread::Even => (1..=self.count()).map(|nth| format!("{name}:{nth}")).collect(),
            Spread::Tag => (1..=self.count()).map(|nth| format!("{{{name}}}:{nth}")).collect(),
        }
    }
    /// The commands that would be sent.
    pub fn commands(&self) -> Vec<String> {
        match self.spread {
            Spread::One => self.names().iter().map(|key| set(key, &self.value)).collect(),
            Spread::Hot => {
                let key = word(self.name.trim());
                vec![format!("incr {key}"); self.count() as usize]
            }
            Spread::Even | Spread::Tag => {
                self.names().iter().zip(1..).map(|(key, nth)| set(key, &nth.to_string())).collect()
            }
        }
    }
    fn count(&self) -> u32 {
        self.count.clamp(1, MOST)
    }
    pub(super) fn fill(&mut self, deed: &Deed) {
        match deed {
            Deed::Name(name) => self.name.clone_from(name),
            Deed::Value(value) => self.value.clone_from(value),
            Deed::Count(count) => self.count = (*count).clamp(1, MOST),
            Deed::Spread(spread) => self.spread = *spread,
            Deed::Open(open) => self.open.clone_from(open),
            Deed::Delete(key) if self.open.as_ref() == Some(key) => self.open = None,
            Deed::Delete(_) | Deed::Send => {}
        }
    }
}

fn set(key: &str, value: &str) -> String {
    format!("set {} {}", word(key), word(value))
}

/// A word as `redis-cli` reads it: quoted if it has spaces or quotes, or is empty.
pub fn word(text: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
    if !text.is_empty() && (text.bytes().all(plain) || text.chars().all(char::is_alphanumeric)) {
        return text.to_owned();
    }
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    format!("\"{escaped}\"")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::Slot;
    use std::collections::BTreeSet;

    fn slots(spread: Spread) -> usize {
        let form = Form { name: "cart".into(), spread, ..Form::default() };
        let slots: BTreeSet<Slot> =
            form.names().iter().map(|name| Slot::of(name.as_bytes())).collect();
        slots.len()
    }

    #[test]
    fn many_names_spread_over_the_slots_and_a_hash_tag_keeps_them_in_one() {
        assert!(90 < slots(Spread::Even));
        assert_eq!(slots(Spread::Tag), 1);
        assert_eq!(slots(Spread::Hot), 1);
    }

    #[test]
    fn what_has_spaces_or_quotes_is_quoted() {
        let form = Form { value: "hello \"world\"".into(), ..Form::default() };
        assert_eq!(form.commands(), ["set score \"hello \\\"world\\\"\""]);
    }
}
