//! State of the "Hash a key" topic: the typed keys whose hashing is shown step by step, and a pasted key list.

mod address;
mod growth;
mod key_list;
pub(crate) mod list_format;
pub(crate) mod snapshot;
pub(crate) mod view;

use crate::controls::keys::actions::add_keys;
use crate::simulation::context::Context;
use crate::warnings::SkipReason;
use key_list::KeyList;
use slotlab_common::model::files::Upload;
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::hashing::HashMessage;

const MAX_FIELDS: usize = 5;
/// The longest key in a field, in characters.
const MAX_KEY_CHARS: usize = 1_000;
/// The maximum size in bytes of a list that is editable and saved. The limit leaves the browser's storage to the labs.
const MAX_SAVED_LIST: usize = 100_000;
const STORAGE_KEY: &str = "key-list";
/// The storage key of the typed keys, a JSON array.
const TYPED_KEYS: &str = "hash-keys";
/// The storage key of a single typed key. It is read if there is no array.
const TYPED_KEY: &str = "hash-key";

#[derive(Debug)]
pub(crate) struct Hashing {
    /// The key in each input field. Never empty.
    keys: Vec<String>,
    selected: usize,
    pub(crate) is_list_open: bool,
    /// The list's text; None if it is longer than [`MAX_SAVED_LIST`].
    text: Option<String>,
    /// The text of a longer list, for Undo.
    long_text: std::sync::Arc<str>,
    /// Parsed on first use, so that a saved list does not delay the first lab.
    list: std::cell::OnceCell<KeyList>,
}

impl Default for Hashing {
    fn default() -> Hashing {
        Hashing {
            keys: vec!["{user42}:cart".into()],
            selected: 0,
            is_list_open: false,
            text: Some(String::new()),
            long_text: Default::default(),
            list: Default::default(),
        }
    }
}

impl Hashing {
    /// Creates the state from the keys and the list saved in this browser.
    pub(crate) fn restore(browser: &BrowserState) -> Hashing {
        let text = browser.local_storage.get(STORAGE_KEY).cloned().unwrap_or_default();
        let defaults = Hashing::default();
        let saved =
            browser.local_storage.get(TYPED_KEYS).and_then(|it| from_json::<Vec<String>>(it).ok());
        let keys = saved
            .filter(|keys| (1..=MAX_FIELDS).contains(&keys.len()))
            .or_else(|| Some(vec![browser.local_storage.get(TYPED_KEY)?.clone()]))
            .unwrap_or_else(|| defaults.keys.clone());
        Hashing { keys, text: Some(text), ..defaults }
    }

    /// The key whose steps are shown.
    pub(crate) fn key(&self) -> &str {
        &self.keys[self.selected]
    }

    pub(crate) fn update(&mut self, msg: HashMessage, cx: &mut Context<'_>) {
        match msg {
            HashMessage::Show(key) | HashMessage::Key(_, key)
                if MAX_KEY_CHARS < key.chars().count() =>
            {
                let error = slotlab_common::i18n::text(
                    cx.page.lang,
                    "hash-key-too-long",
                    &[("chars", MAX_KEY_CHARS.into())],
                );
                *cx.notice = Some(crate::Notice::InvalidOption(error));
            }
            HashMessage::Show(key) => {
                (self.keys, self.selected) = (vec![key], 0);
                cx.effects.push(Effect::ResetTextScroll);
            }
            HashMessage::Key(index, key) if index < self.keys.len() => {
                (self.keys[index], self.selected) = (key, index);
                self.save_keys(cx);
            }
            HashMessage::Select(index) if index < self.keys.len() => self.selected = index,
            HashMessage::Add if self.keys.len() < MAX_FIELDS => {
                self.selected = self.keys.len();
                self.keys.push(String::new());
                cx.effects.push(Effect::Focus("hash-key"));
            }
            HashMessage::Remove(index) if index < self.keys.len() && 1 < self.keys.len() => {
                self.keys.remove(index);
                self.selected = index.saturating_sub(1);
                self.save_keys(cx);
                cx.effects.push(Effect::Focus("hash-key"));
            }
            HashMessage::OpenList(is_open) => {
                self.is_list_open = is_open;
                cx.effects.push(Effect::Focus(if is_open { "key-list" } else { "key-list-open" }));
            }
            HashMessage::List(text) => self.set_list(text, cx),
            HashMessage::Sample => self.set_list(key_list::sample(), cx),
            HashMessage::Write => self.write(cx),
            _ => {}
        }
    }

    /// Replaces the list with the contents of the readable files, if there are any. Returns the skipped files.
    pub(crate) fn take_uploads(
        &mut self,
        uploads: Vec<Upload>,
        cx: &mut Context<'_>,
    ) -> Vec<(String, SkipReason)> {
        let (mut texts, mut skipped) = (Vec::new(), Vec::new());
        for Upload { path, text, .. } in uploads {
            match text {
                Ok(text) => texts.push(text),
                Err(error) => skipped.push((path, SkipReason::Unreadable(error))),
            }
        }
        if !texts.is_empty() {
            self.set_list(texts.join("\n"), cx);
        }
        skipped
    }

    fn save_keys(&self, cx: &mut Context<'_>) {
        cx.effects.persist(TYPED_KEYS, serde_json::to_string(&self.keys).unwrap_or_default());
    }

    fn list(&self) -> &KeyList {
        self.list.get_or_init(|| KeyList::parse(self.text.as_deref().unwrap_or_default()))
    }

    fn set_list(&mut self, text: String, cx: &mut Context<'_>) {
        self.list = KeyList::parse(&text).into();
        self.long_text = if MAX_SAVED_LIST < text.len() { text.as_str() } else { "" }.into();
        self.text = Some(text).filter(|text| text.len() <= MAX_SAVED_LIST);
        match self.text.as_deref() {
            None | Some("") => cx.effects.push(Effect::RemovePreference(STORAGE_KEY.into())),
            Some(text) => cx.effects.persist(STORAGE_KEY, text),
        }
    }

    fn write(&self, cx: &mut Context<'_>) {
        if let Some(Ok(keys)) = &self.list().to_write {
            add_keys(cx, keys.clone());
        }
    }
}
