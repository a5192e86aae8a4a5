//! Saved data: a copy in memory of the records in the browser's storage, and the writes that change them.
//!
//! Invariants: a tab writes only its own keys (see `slotlab_ui_protocol::storage`), so a record can have several copies, which its
//! feature merges or lists side by side. Newer or unreadable data is never replaced or removed. A record that the
//! browser refused stays here, marked as unsaved, and is part of an export.

mod entry;
pub(crate) mod lab_format;
pub(crate) mod lab_records;
pub(crate) mod last_moment;
pub(crate) mod legacy;
pub(crate) mod open_lab;
pub(crate) mod part_snapshots;
pub(crate) mod records;

pub(crate) use entry::{ReadError, RecordKind};

use entry::{PREFIX, RecordHeader, StoredValue};
use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::storage::{StorageWrite, checksum};
use std::collections::{BTreeMap, BTreeSet};

/// The record under a current or a legacy key. None if the key holds no record: a preference such as `lang`.
fn stored_value(key: &str, text: String) -> Option<StoredValue> {
    if key.starts_with(PREFIX) {
        StoredValue::new(key, text)
    } else {
        legacy::stored_value(key, text)
    }
}

/// A value that is saved in the browser.
pub(crate) trait SavedRecord: Serialize + DeserializeOwned + PartialEq {
    const KIND: RecordKind;

    /// Reads a value that Slotlab 0.1.0 stored under `key`.
    fn read_legacy(_key: &str, text: &str) -> serde_json::Result<Self> {
        from_json(text)
    }
    /// Reads the text of a record with an older version than [`RecordKind::version`]; [`data`] unwraps it.
    fn read_older(version: u32, _text: &str) -> serde_json::Result<Self> {
        Err(serde_json::Error::custom(format_args!("no Slotlab wrote version {version}")))
    }
    /// The version of a nested format, such as an undo history, if it is newer than this build reads.
    fn newer_part(&self) -> Option<u32> {
        None
    }
    /// Whether an import of `other` would add nothing to this.
    fn contains(&self, other: &Self) -> bool {
        self == other
    }
    /// Whether losing it would cost enough work to request persistent storage, for which Firefox shows a prompt.
    fn is_valuable(&self) -> bool {
        true
    }
}

/// The data in the stored text of a record.
pub(crate) fn data<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
    #[derive(Deserialize)]
    struct Envelope<T> {
        data: T,
    }
    from_json::<Envelope<T>>(text).map(|envelope| envelope.data)
}

/// One stored copy of a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RecordCopy {
    pub(crate) key: String,
    pub(crate) id: String,
    /// Changes when the content does.
    pub(crate) revision: u64,
    /// When it was saved, in milliseconds since 1970.
    pub(crate) date: u64,
}

/// The records of this browser, as far as this tab knows.
#[derive(Debug, Default)]
pub(crate) struct Storage {
    /// This tab's ID, which is the suffix of every key that it writes.
    tab_id: u64,
    entries: BTreeMap<String, StoredValue>,
    /// Keys whose last write the browser refused.
    unsaved: BTreeSet<String>,
    /// Runs that have too many actions to be saved.
    pub(crate) long_runs: Vec<RunRef>,
    /// While set, writes are computed but not remembered: the page applies them only if it is closed.
    pub(crate) is_preview: bool,
    /// Whether the browser refuses all writes, as opposed to being full.
    pub(crate) is_forbidden: bool,
    /// Whether this tab imported a backup, or saved a record that [`SavedRecord::is_valuable`].
    pub(crate) needs_persistence: bool,
    /// Whether the browser promised not to evict this site's data.
    pub(crate) is_persistent: bool,
    /// How many records the last import added, until the list of labs is closed.
    pub(crate) imported: Option<Result<usize, ReadError>>,
}

impl Storage {
    pub(crate) fn new(stored: &BTreeMap<String, String>, tab_id: u64) -> Storage {
        let entry =
            |(key, text): (&String, &String)| Some((key.clone(), stored_value(key, text.clone())?));
        Storage { tab_id, entries: stored.iter().filter_map(entry).gather(), ..Storage::default() }
    }

    /// Forgets the records that were read. They stay in the browser.
    pub(crate) fn clear(&mut self) {
        self.entries.clear();
    }

    /// The readable copies of a kind that no other copy replaces: the oldest first, this tab's own last.
    pub(crate) fn copies(&self, kind: RecordKind) -> Vec<RecordCopy> {
        let replaced = self.replaced();
        let is_current = |(key, entry): &(&String, &StoredValue)| {
            entry.kind == Some(kind) && entry.error.is_none() && !replaced.contains(key.as_str())
        };
        let mut current: Vec<(&String, &StoredValue)> =
            self.entries.iter().filter(is_current).collect();
        current.arrange_by(|(key, entry)| (self.is_own(key), entry.header.date));
        let copy = |(key, entry): (&String, &StoredValue)| RecordCopy {
            key: key.clone(),
            id: entry.id.clone(),
            revision: entry.revision,
            date: entry.header.date,
        };
        current.into_iter().map(copy).collect()
    }
    /// Every copy of a kind, in the order of [`Storage::copies`].
    pub(crate) fn load<T: SavedRecord>(&mut self) -> Vec<T> {
        loop {
            // A copy that turns out to be damaged stops hiding the one that it replaces, so try again.
            let copies = self.copies(T::KIND);
            if let Some(all) = copies.iter().map(|copy| self.read(&copy.key)).collect() {
                return all;
            }
        }
    }
    /// The record under a key. One that does not parse, or has a newer part, is listed as unreadable from now on.
    pub(crate) fn read<T: SavedRecord>(&mut self, key: &str) -> Option<T> {
        let entry = self.entries.get_mut(key)?;
        let parsed = match entry.header.version {
            _ if entry.is_legacy => T::read_legacy(key, &entry.text),
            version if version < T::KIND.version() => T::read_older(version, &entry.text),
            _ => data(&entry.text),
        };
        entry.error = match &parsed {
            Ok(record) => record.newer_part().map(ReadError::NewerVersion),
            Err(error) => Some(ReadError::Damaged(error.to_string())),
        };
        parsed.ok().filter(|_| entry.error.is_none())
    }
    /// The keys that cannot be opened, with the reason.
    pub(crate) fn unreadable(&self) -> Vec<(&str, &ReadError)> {
        let entries = self.entries.iter();
        entries.filter_map(|(key, it)| Some((key.as_str(), it.error.as_ref()?))).collect()
    }
    /// Every key and value that no other copy replaces.
    pub(crate) fn export(&self) -> BTreeMap<String, String> {
        let replaced = self.replaced();
        let entries = self.entries.iter().filter(|(key, _)| !replaced.contains(key.as_str()));
        entries.map(|(key, entry)| (key.clone(), entry.text.clone())).gather()
    }
    /// The stored text under a key.
    pub(crate) fn text(&self, key: &str) -> Option<&str> {
        self.entries.get(key).map(|entry| entry.text.as_str())
    }
    /// Whether the browser refused a record and has not taken it since.
    pub(crate) fn has_unsaved(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Saves `json` as this tab's copy of a record, in the place of the copies under `replaced`.
    pub(crate) fn write(
        &mut self,
        (kind, id): (RecordKind, &str),
        json: &str,
        replaced: &[String],
        date: u64,
    ) -> StorageWrite {
        let key = kind.key(id, self.tab_id);
        let mut replaces = self.with_ancestors(replaced.iter().chain([&key]));
        replaces.remove(&key);
        let text = RecordHeader { version: kind.version(), date, replaces }.wrap(json);
        self.add(key, text)
    }
    /// Adds a copy from a backup beside those that are here. Its key ends with its checksum, so it overwrites nothing.
    pub(crate) fn import(
        &mut self,
        kind: RecordKind,
        copy: &RecordCopy,
        json: &str,
    ) -> StorageWrite {
        let text =
            RecordHeader { version: kind.version(), date: copy.date, ..RecordHeader::default() }
                .wrap(json);
        self.add(kind.key(&copy.id, checksum(&text)), text)
    }
    /// Adds a value from a backup that this build cannot read, unless it is here. A newer build finds it by its kind.
    pub(crate) fn import_unreadable(&mut self, key: &str, text: &str) -> Option<StorageWrite> {
        let record = key.strip_prefix(PREFIX).and_then(|rest| rest.rsplit_once('.'));
        let record = record.map_or_else(|| format!("unknown.{key}"), |(record, _)| record.into());
        let copy_key = format!("{PREFIX}{record}.{:x}", checksum(text));
        let is_stored = [key, &copy_key].iter().any(|key| self.text(key) == Some(text));
        (!is_stored).then(|| self.add(copy_key, text.to_owned()))
    }
    fn add(&mut self, key: String, text: String) -> StorageWrite {
        let entry = StoredValue::new(&key, text).expect("the key is a record's");
        let write = self.write_effect(&key, &entry);
        if !self.is_preview {
            self.entries.insert(key, entry);
        }
        write
    }
    /// Removes these copies for good, with the older ones that they replace.
    pub(crate) fn delete(&mut self, keys: &[String]) -> StorageWrite {
        let keys = self.with_ancestors(keys.iter());
        let remove = keys.keys().filter_map(|key| self.remove_effect(key)).collect();
        for key in keys.keys().filter(|_| !self.is_preview) {
            self.entries.remove(key);
            self.unsaved.remove(key);
        }
        StorageWrite { remove, ..StorageWrite::default() }
    }
    /// Removes one legacy value that a newer copy replaces, to free space.
    pub(crate) fn delete_migrated(&mut self) -> Option<StorageWrite> {
        let is_saved = |(key, _): &(&String, &StoredValue)| !self.unsaved.contains(*key);
        let saved = self.entries.iter().filter(is_saved);
        let key = saved
            .flat_map(|(_, it)| self.ancestors(it))
            .find(|key| self.entries[*key].is_legacy)?
            .to_owned();
        Some(self.delete(&[key]))
    }
    /// Applies a write or removal by another tab. Returns the kind of record that changed, if the key holds one.
    pub(crate) fn apply_external(&mut self, key: &str, text: Option<&str>) -> Option<RecordKind> {
        let Some(text) = text else {
            // This tab may have written its key again since. A copy that replaces it has removed it here already.
            return if self.is_own(key) { None } else { self.entries.remove(key)?.kind };
        };
        let entry = stored_value(key, text.to_owned())?;
        for key in self.ancestors(&entry).map(str::to_owned).collect::<Vec<_>>() {
            self.entries.remove(&key);
            self.unsaved.remove(&key);
        }
        let kind = entry.kind;
        self.entries.insert(key.to_owned(), entry);
        kind
    }

    /// Records whether the browser accepted the last write of a key.
    pub(crate) fn set_saved(&mut self, key: &str, is_saved: bool) {
        if is_saved {
            self.unsaved.remove(key);
        } else if self.entries.contains_key(key) {
            self.unsaved.insert(key.to_owned());
        }
    }
    /// The writes that retry the refused records.
    pub(crate) fn retry(&self) -> Vec<StorageWrite> {
        let write = |key: &String| Some(self.write_effect(key, self.entries.get(key)?));
        self.unsaved.iter().filter_map(write).collect()
    }

    fn write_effect(&self, key: &str, entry: &StoredValue) -> StorageWrite {
        StorageWrite {
            key: key.to_owned(),
            value: Some(entry.text.clone()),
            remove: self.ancestors(entry).filter_map(|key| self.remove_effect(key)).collect(),
            confirm: self.unsaved.contains(key),
        }
    }
    /// The key to remove, with the checksum of its text if it is not this tab's own key.
    fn remove_effect(&self, key: &str) -> Option<(String, Option<u64>)> {
        let text = &self.entries.get(key)?.text;
        Some((key.to_owned(), (!self.is_own(key)).then(|| checksum(text))))
    }
    /// Whether this tab writes that key.
    pub(crate) fn is_own(&self, key: &str) -> bool {
        let parts = key.strip_prefix(PREFIX).and_then(|rest| rest.rsplit_once('.'));
        parts.is_some_and(|(_, tab)| u64::from_str_radix(tab, 16) == Ok(self.tab_id))
    }
    /// The keys that still hold exactly what `entry` replaces.
    fn ancestors<'a>(&'a self, entry: &'a StoredValue) -> impl Iterator<Item = &'a str> {
        let is_unchanged = |(key, revision): &(&String, &u64)| {
            self.entries.get(*key).is_some_and(|it| it.revision == **revision && it.error.is_none())
        };
        entry.header.replaces.iter().filter(is_unchanged).map(|(key, _)| key.as_str())
    }
    /// The readable ones among these keys and what they replace, each with its revision.
    fn with_ancestors<'a>(&self, keys: impl Iterator<Item = &'a String>) -> BTreeMap<String, u64> {
        let mut revisions = BTreeMap::new();
        for key in keys {
            let Some(entry) = self.entries.get(key).filter(|it| it.error.is_none()) else {
                continue;
            };
            for key in self.ancestors(entry).chain([key.as_str()]) {
                revisions.insert(key.to_owned(), self.entries[key].revision);
            }
        }
        revisions
    }
    /// A copy that turned out to be damaged replaces nothing.
    fn replaced(&self) -> BTreeSet<&str> {
        let readable = self.entries.values().filter(|entry| entry.error.is_none());
        let mut replaced = BTreeSet::new();
        readable.flat_map(|entry| self.ancestors(entry)).for_each(|key| _ = replaced.insert(key));
        replaced
    }
}
