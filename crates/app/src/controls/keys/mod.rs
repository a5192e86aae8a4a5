//! State of the Keys panel: the text in its field and its selection. The keys and the traffic themselves are part of
//! the run.

pub(crate) mod actions;
pub(crate) mod address;
pub(crate) mod requests;
pub(crate) mod view;

use crate::effects::Effects;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_client_tools::key_set::{KeySet, KeySetError, MAX_KEY_BYTES, keys_per_slot};
use slotlab_common::model::key_workload::Traffic;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::key_census::status::KeyState;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::view::keys_panel::TrafficMode;

/// The initial text of the field.
pub(crate) const DEFAULT_PATTERN: &str = "user:1..300";
/// The storage key under which the field's text survives a reload.
const STORAGE_KEY: &str = "add-keys";
/// The maximum size of a stored text, in bytes.
const MAX_STORED: usize = 100_000;

#[derive(Debug)]
pub(crate) struct KeysPanel {
    /// The field's text.
    text: String,
    parsed: Result<KeySet, KeySetError>,
    /// The number of typed keys per slot. Empty once the keys have been added.
    preview: Vec<(Slot, u32)>,
    /// The existing key whose name is typed in the field, until it is pinned.
    pub(crate) selected: Option<Vec<u8>>,
    /// The slots whose keys are listed.
    pub(crate) sector: Option<(Slot, Slot)>,
    /// The setting for replica reads, remembered here while there is no traffic.
    reads_from_replicas: bool,
    /// Text that is typed in a lesson must not replace the playground's stored one.
    pub(crate) is_in_lesson: bool,
    /// The keys and traffic that the page's URL requests, kept until the run has opened.
    pub(crate) requested: Option<address::KeysRequest>,
}

impl Default for KeysPanel {
    fn default() -> KeysPanel {
        KeysPanel::with_text(DEFAULT_PATTERN)
    }
}

impl KeysPanel {
    pub(crate) fn with_text(text: &str) -> KeysPanel {
        KeysPanel {
            text: text.to_owned(),
            parsed: KeySet::parse(text),
            preview: Vec::new(),
            selected: None,
            sector: None,
            reads_from_replicas: false,
            is_in_lesson: false,
            requested: None,
        }
    }

    pub(crate) fn restore(browser: &BrowserState) -> KeysPanel {
        KeysPanel::with_text(
            browser.session_storage.get(STORAGE_KEY).map_or(DEFAULT_PATTERN, String::as_str),
        )
    }

    /// The key whose name is being typed.
    pub(crate) fn selected(&self) -> Option<&[u8]> {
        self.selected.as_deref()
    }

    /// How many of the typed keys each slot would get, in the order of the slots.
    pub(crate) fn preview(&self) -> &[(Slot, u32)] {
        &self.preview
    }

    pub(crate) fn set_text(&mut self, text: String, effects: &mut Effects) {
        self.parsed = KeySet::parse(&text);
        self.preview = keys_per_slot(&self.parsed);
        let value = (text.len() <= MAX_STORED).then(|| text.clone());
        if !self.is_in_lesson {
            effects.push(Effect::SetTabValue { key: STORAGE_KEY.into(), value });
        }
        (self.text, self.selected, self.sector) = (text, None, None);
    }

    pub(crate) fn add(&mut self, cx: &mut Context<'_>) {
        if self.parsed.clone().is_ok_and(|keys| actions::add_keys(cx, keys)) {
            self.preview.clear();
            // Clear a pasted list, or every view would copy it. The run already holds the keys.
            if self.text.contains('\n') {
                self.set_text(String::new(), cx.effects);
            }
        }
    }

    /// Adds a sample. The field shows it, unless that would replace typed text which has not been added.
    pub(crate) fn add_pattern(&mut self, pattern: String, cx: &mut Context<'_>) {
        let has_draft =
            !self.preview.is_empty() || self.parsed.is_err() && !self.text.trim().is_empty();
        match KeySet::parse(&pattern) {
            Ok(keys) if has_draft && pattern != self.text => _ = actions::add_keys(cx, keys),
            _ => {
                self.set_text(pattern, cx.effects);
                self.add(cx);
            }
        }
    }

    /// The field's key, if it names exactly one.
    pub(crate) fn name(&self) -> Option<Vec<u8>> {
        self.parsed.as_ref().ok().filter(|it| it.count() == 1)?.iter().next()
    }

    /// Marks the typed name on the ring. A key that is already there gets no second dot.
    pub(crate) fn find(&mut self, run: Option<&Run>) {
        self.selected = self.name().filter(|key| run.is_some_and(|it| it.find_key(key).is_some()));
        if self.selected.is_some() {
            self.preview.clear();
        }
    }

    pub(crate) fn list_sector(&mut self, first: u16, last: u16) {
        self.sector = Slot::new(first).zip(Slot::new(last)).filter(|_| first <= last);
    }

    pub(crate) fn set_traffic(
        &mut self,
        mode: TrafficMode,
        pinned: Option<&[u8]>,
        cx: &mut Context<'_>,
    ) {
        let Some(run) = cx.run.as_ref() else { return };
        self.reads_from_replicas = self.reads_from_replicas(run);
        let traffic = self.traffic(run, mode, pinned);
        actions::set_traffic(cx, traffic);
    }

    pub(crate) fn set_replica_reads(&mut self, is_on: bool, cx: &mut Context<'_>) {
        self.reads_from_replicas = is_on;
        if let Some(traffic) = cx.run.as_ref().and_then(actions::traffic).cloned() {
            actions::set_traffic(cx, Some(Traffic { reads_from_replicas: is_on, ..traffic }));
        }
    }

    fn reads_from_replicas(&self, run: &Run) -> bool {
        actions::traffic(run).map_or(self.reads_from_replicas, |it| it.reads_from_replicas)
    }

    /// The traffic settings for a mode. `None` for `Off`, and for `Hot` in a cluster without keys.
    fn traffic(&self, run: &Run, mode: TrafficMode, pinned: Option<&[u8]>) -> Option<Traffic> {
        let hot_key = match mode {
            TrafficMode::Off => return None,
            TrafficMode::Even => None,
            TrafficMode::Hot => Some(self.hot_key(run, pinned)?),
        };
        Some(Traffic { hot_key, reads_from_replicas: self.reads_from_replicas(run) })
    }

    /// Chooses the hot key: the first existing one among the typed key, the pinned key, the current hot key and the
    /// field's first key, or else any key.
    fn hot_key(&self, run: &Run, pinned: Option<&[u8]>) -> Option<Vec<u8>> {
        let current = actions::traffic(run).and_then(|it| it.hot_key.clone());
        let typed = self.parsed.as_ref().ok().and_then(|keys| keys.iter().next());
        let exists = |key: &Vec<u8>| {
            key.len() <= MAX_KEY_BYTES
                && run.find_key(key).is_some_and(|it| it.status.state != KeyState::Lost)
        };
        [self.selected.clone(), pinned.map(<[u8]>::to_vec), current, typed]
            .into_iter()
            .flatten()
            .find(exists)
            .or_else(|| {
                let (slot, counts) = run.key_census().slots().find(|(_, it)| 0 < it.existing())?;
                let keys = run.list_keys(slot, slot, counts.lost as usize + 1);
                keys.into_iter()
                    .find(|it| it.state != KeyState::Lost && it.name.len() <= MAX_KEY_BYTES)
                    .map(|it| it.name.to_vec())
            })
    }
}
