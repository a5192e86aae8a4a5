//! One write to the browser's storage, applied the same way by the page and by tests.
//!
//! A tab writes only keys that contain its own id, so it cannot overwrite another tab's data. The copy that it
//! started from is removed afterwards, and only if that copy has not changed since it was read.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The key of the cached grading results, which can be computed again.
pub const CACHE_KEY: &str = "grading-cache";

/// A key-value store such as `localStorage`. Keys have no `slotlab.` prefix.
pub trait StorageBackend {
    /// The value under a key.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a value; false if the store is full or forbidden.
    fn set(&mut self, key: &str, value: &str) -> bool;
    /// Removes a key.
    fn remove(&mut self, key: &str);

    /// Like `set`, but gives up the cache if the value does not fit. A closing page cannot ask the session for space.
    fn set_evicting_cache(&mut self, key: &str, value: &str) -> bool {
        self.set(key, value) || {
            self.remove(CACHE_KEY);
            self.set(key, value)
        }
    }
}

impl StorageBackend for BTreeMap<String, String> {
    fn get(&self, key: &str) -> Option<String> {
        BTreeMap::get(self, key).cloned()
    }
    fn set(&mut self, key: &str, value: &str) -> bool {
        self.insert(key.to_owned(), value.to_owned());
        true
    }
    fn remove(&mut self, key: &str) {
        BTreeMap::remove(self, key);
    }
}

/// Writes a record and removes the copies that it replaces. If the write fails, nothing is removed.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StorageWrite {
    /// The key to write.
    pub key: String,
    /// The value to write; None only removes.
    pub value: Option<String>,
    /// Keys to remove, each only if its value still has this [`checksum`]; None removes it in any case.
    pub remove: Vec<(String, Option<u64>)>,
    /// Whether to report success too, because the previous write of this key failed.
    pub confirm: bool,
}

impl StorageWrite {
    /// Applies the write; false if the backend refused it, and its records are unchanged.
    pub fn apply(&self, backend: &mut dyn StorageBackend) -> bool {
        let read_if_unchanged = |(key, expected): &(String, Option<u64>)| {
            let value = backend.get(key)?;
            expected.is_none_or(|sum| sum == checksum(&value)).then(|| (key.clone(), value))
        };
        let replaced: Vec<(String, String)> =
            self.remove.iter().filter_map(read_if_unchanged).collect();
        let write = |backend: &mut dyn StorageBackend| {
            self.value.as_ref().is_none_or(|value| backend.set_evicting_cache(&self.key, value))
        };
        let is_written = write(backend);
        replaced.iter().for_each(|(key, _)| backend.remove(key));
        // A nearly full store may have space for the new copy only without the old one.
        if is_written || (!replaced.is_empty() && write(backend)) {
            return true;
        }
        replaced.iter().for_each(|(key, value)| _ = backend.set(key, value));
        false
    }
}

/// FNV-1a, cut to the 53 bits that a JSON number holds. Stored records contain it, so it must not change.
pub fn checksum(text: &str) -> u64 {
    let step = |sum: u64, byte: u8| (sum ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    let sum = text.bytes().fold(0xcbf2_9ce4_8422_2325, step);
    (sum ^ (sum >> 53)) & ((1 << 53) - 1)
}
