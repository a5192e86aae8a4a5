//! State of the pinned keys: which are pinned and which is selected. Their values are part of the run, and their names
//! are in the URL and in the browser's storage.

pub(crate) mod cut_off;
pub(crate) mod request;
mod saved;
pub(crate) mod view;

use crate::address::query;
use crate::formats::part_view::MAX_PINS;
use slotlab_client_tools::key_set::display_name;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::lab_store::LabId;
use std::mem::{replace, take};

const DEFAULT_VALUE: &str = "paid";

/// The lab or lesson part that a set of pins belongs to. Each has its own pins.
#[derive(PartialEq, Eq, Debug, Default)]
pub(crate) struct Scope {
    pub(crate) lab: Option<LabId>,
    pub(crate) part: Option<usize>,
    /// The keys that the lesson pins.
    pub(crate) preset: Vec<Vec<u8>>,
    /// The preset key that is selected initially.
    pub(crate) first: Option<Vec<u8>>,
}

#[derive(Debug, Default)]
pub(crate) struct Pins {
    /// The pinned keys, oldest first. A key need not exist.
    keys: Vec<Vec<u8>>,
    selected: usize,
    /// The replica that Read asks.
    replica: Option<ContainerIx>,
    /// The field "Value", once it is edited.
    pub(crate) typed_value: Option<String>,
    /// Whether Write also sends `WAIT`.
    pub(crate) waits_for_replica: bool,
    /// The pins that the URL requests, kept until its run has opened.
    pub(crate) requested: Option<Vec<Vec<u8>>>,
    scope: Scope,
    /// The pins of the scopes that were left in this visit.
    earlier: Vec<(Scope, Vec<Vec<u8>>)>,
    saved: saved::SavedPins,
}

impl Pins {
    pub(crate) fn selected(&self) -> Option<&[u8]> {
        self.keys.get(self.selected).map(Vec::as_slice)
    }

    pub(crate) fn value(&self) -> &str {
        self.typed_value.as_deref().unwrap_or(DEFAULT_VALUE)
    }

    /// Pins a key, if necessary in place of the oldest, and selects it.
    pub(crate) fn pin(&mut self, key: &[u8]) {
        if self.keys.iter().all(|it| it != key) {
            self.keys.push(key.to_vec());
            self.keys.drain(..self.keys.len().saturating_sub(MAX_PINS));
        }
        self.select(key, None);
    }

    pub(crate) fn select(&mut self, key: &[u8], replica: Option<ContainerIx>) {
        if let Some(index) = self.keys.iter().position(|it| it == key) {
            (self.selected, self.replica) = (index, replica);
        }
    }

    pub(crate) fn unpin(&mut self, key: &[u8]) {
        self.keys.retain(|it| it != key);
        (self.selected, self.replica) = (0, None);
    }

    pub(crate) fn set(&mut self, keys: Vec<Vec<u8>>) {
        (self.keys, self.selected, self.replica) = (keys, 0, None);
    }

    pub(crate) fn enter(&mut self, scope: Scope) {
        if scope == self.scope {
            return;
        }
        let earlier_index = self.earlier.iter().position(|(it, _)| *it == scope);
        let keys =
            earlier_index.map_or_else(|| scope.preset.clone(), |it| self.earlier.swap_remove(it).1);
        self.earlier.push((replace(&mut self.scope, scope), take(&mut self.keys)));
        self.set(keys);
        self.scope.first.clone().into_iter().for_each(|key| self.select(&key, None));
    }

    /// The URL option `pin`, unless the page would open with these pins anyway.
    pub(crate) fn address(&self) -> Option<(&'static str, String)> {
        let keys = self.requested.as_ref().unwrap_or(&self.keys);
        let names: Vec<_> = keys.iter().map(|it| display_name(it)).collect();
        (*keys != self.scope.preset).then(|| ("pin", names.join(" ")))
    }

    /// The `pin` option as query text after `separator`, or an empty string if there is none.
    pub(crate) fn query(&self, separator: char) -> String {
        self.address().map(|it| format!("{separator}{}", query(&[it]))).unwrap_or_default()
    }
}
