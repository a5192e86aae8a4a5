//! The functions that `www/key-preview.js` calls. It sets a field's text as the key, parses it, then reads results.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use crate::exports::KEY;
use slotlab_client_tools::key_set::{KeySet, keys_per_slot};
use slotlab_common::primitives::Slot;
use std::cell::RefCell;

thread_local! {
    static KEYS: RefCell<Option<KeySet>> = const { RefCell::new(None) };
    /// The slots that get keys, in order, each with its number of keys.
    pub(crate) static SLOTS: RefCell<Vec<(Slot, u32)>> = const { RefCell::new(Vec::new()) };
}

/// The number of keys, or 0 if the engine refuses the text or only the engine can read it.
#[unsafe(no_mangle)]
extern "C" fn parse_key_set() -> u32 {
    let keys = KEY.with_borrow(|bytes| {
        let text = str::from_utf8(bytes).ok()?;
        KeySet::parse_without_prompts(text)?.ok()
    });
    SLOTS.set(keys_per_slot(&keys));
    KEYS.set(keys);
    read_key_set(KeySet::count)
}

#[unsafe(no_mangle)]
extern "C" fn used_slots() -> usize {
    SLOTS.with_borrow(Vec::len)
}

#[unsafe(no_mangle)]
extern "C" fn used_slot(index: usize) -> u16 {
    SLOTS.with_borrow(|slots| slots[index].0.number())
}

#[unsafe(no_mangle)]
extern "C" fn keys_in_used_slot(index: usize) -> u32 {
    SLOTS.with_borrow(|slots| slots[index].1)
}

#[unsafe(no_mangle)]
extern "C" fn duplicates() -> u32 {
    read_key_set(KeySet::duplicates)
}

#[unsafe(no_mangle)]
extern "C" fn skipped_lines() -> usize {
    read_key_set(KeySet::skipped_lines)
}

/// The byte at `index` of the range that the user probably meant to type, or 0 past its end.
#[unsafe(no_mangle)]
extern "C" fn intended_range_byte(index: usize) -> u8 {
    read_key_set(KeySet::intended_range)
        .and_then(|it| it.as_bytes().get(index).copied())
        .unwrap_or(0)
}

fn read_key_set<T: Default>(property: fn(&KeySet) -> T) -> T {
    KEYS.with_borrow(|keys| keys.as_ref().map(property).unwrap_or_default())
}
