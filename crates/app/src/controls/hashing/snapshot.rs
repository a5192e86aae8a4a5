//! Saves and restores the typed keys and the key list for Undo and the browser's Back.

use super::Hashing;
use crate::simulation::context::Context;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use std::sync::Arc;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct HashSnapshot {
    keys: Vec<String>,
    list: Arc<str>,
}

impl Hashing {
    pub(crate) fn snapshot(&self) -> HashSnapshot {
        let list = self.text.as_deref().map_or_else(|| self.long_text.clone(), Arc::from);
        HashSnapshot { keys: self.keys.clone(), list }
    }

    pub(crate) fn restore_snapshot(&mut self, snapshot: &HashSnapshot, cx: &mut Context<'_>) {
        if self.snapshot().list != snapshot.list {
            self.set_list(snapshot.list.to_string(), cx);
            self.is_list_open = true;
        }
        self.keys.clone_from(&snapshot.keys);
        self.selected = self.selected.min(self.keys.len() - 1);
        self.save_keys(cx);
    }

    /// Shows the key named in a URL, and keeps the other fields.
    pub(crate) fn return_to(&mut self, key: &str, cx: &mut Context<'_>) {
        match self.keys.iter().position(|typed| typed == key) {
            Some(index) => self.selected = index,
            None => self.update(HashMessage::Key(self.selected, key.into()), cx),
        }
    }
}
