//! Parses the options `keys` and `traffic` of a URL or an embed, which start a lab with data and load.

use super::actions::error_text;
use crate::address::value;
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::keys_panel::TrafficMode;

/// The data that a lab starts with.
#[derive(Debug)]
pub(crate) struct KeysRequest {
    /// A valid text for the field "Add keys".
    pub(crate) keys: Option<String>,
    pub(crate) traffic: TrafficMode,
}

impl KeysRequest {
    /// Parses the options. Returns `None` if neither is set. An error is a message for the user.
    pub(crate) fn read(
        pairs: &[(String, String)],
        lang: Lang,
    ) -> Result<Option<KeysRequest>, String> {
        let option = |name: &str| value(pairs, name).map(str::trim).filter(|it| !it.is_empty());
        // In the hashing steps, `keys` are the keys to compare.
        let keys = option("keys").filter(|_| option("topic") != Some(Topic::Hash.name()));
        if let Some(Err(error)) = keys.map(KeySet::parse) {
            let reason = error_text(lang, &error);
            return Err(text(lang, "address-bad-keys", &[("reason", reason.into())]));
        }
        let traffic = match option("traffic").map(str::to_ascii_lowercase).as_deref() {
            None | Some("off") => TrafficMode::Off,
            Some("even") => TrafficMode::Even,
            Some("hot") => TrafficMode::Hot,
            Some(_) => return Err(word(lang, "address-bad-traffic")),
        };
        if keys.is_none() && traffic == TrafficMode::Off {
            return Ok(None);
        }
        if value(pairs, "course").or(value(pairs, "incident")).or(option("lesson")).is_some() {
            return Err(word(lang, "address-keys-in-lesson"));
        }
        Ok(Some(KeysRequest { keys: keys.map(str::to_owned), traffic }))
    }
}
