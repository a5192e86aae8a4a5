//! Reads and writes the URL option `keys`: the keys being compared, quoted like the arguments of a `redis-cli` command.

use super::{Hashing, MAX_FIELDS, MAX_KEY_CHARS};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::quote;

impl Hashing {
    /// The option's value; None for a single key.
    pub(crate) fn keys_option(&self) -> Option<String> {
        let arguments: Vec<String> = self.keys.iter().map(|key| argument(key)).collect();
        (1 < arguments.len()).then(|| arguments.join(" "))
    }

    /// Shows the keys of the option. `selected` comes first if it is not among them.
    pub(crate) fn show_keys(
        &mut self,
        option: &str,
        selected: Option<&str>,
        lang: Lang,
    ) -> Result<(), String> {
        let error = || {
            text(
                lang,
                "hash-keys-option",
                &[("max", MAX_FIELDS.into()), ("chars", MAX_KEY_CHARS.into())],
            )
        };
        let arguments = quote::split(option.as_bytes()).ok_or_else(error)?;
        let keys: Result<Vec<_>, _> = arguments.into_iter().map(String::from_utf8).collect();
        let mut keys = keys.map_err(|_| error())?;
        let index = keys.iter().position(|key| Some(key.as_str()) == selected);
        if let (Some(key), None) = (selected, index) {
            keys.insert(0, key.to_owned());
        }
        if !(1..=MAX_FIELDS).contains(&keys.len())
            || keys.iter().any(|key| MAX_KEY_CHARS < key.chars().count())
        {
            return Err(error());
        }
        (self.keys, self.selected) = (keys, index.unwrap_or(0));
        Ok(())
    }
}

fn argument(key: &str) -> String {
    if quote::split(key.as_bytes()).is_some_and(|it| it == [key.as_bytes()]) {
        return key.to_owned();
    }
    let mut quoted = Vec::new();
    quote::quoted(key.as_bytes(), &mut quoted);
    String::from_utf8_lossy(&quoted).into_owned()
}
