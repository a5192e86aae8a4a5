//! The functions that `embed/hash/calculator.js` calls. It sets a key and a number of masters, then reads results.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use slotlab_client_tools::manager::allocate::slot_ranges;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use std::cell::RefCell;

thread_local! {
    pub(crate) static KEY: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    /// The first and last slot of each master.
    static RANGES: RefCell<Vec<(u32, u32)>> = const { RefCell::new(Vec::new()) };
}

#[unsafe(no_mangle)]
extern "C" fn clear_key() {
    KEY.with_borrow_mut(Vec::clear);
}

#[unsafe(no_mangle)]
extern "C" fn push_key_byte(byte: u8) {
    KEY.with_borrow_mut(|key| key.push(byte));
}

/// The offset of the hashed part in the key, in bytes.
#[unsafe(no_mangle)]
extern "C" fn hashed_start() -> usize {
    KEY.with_borrow(|key| hash_tag(key).as_ptr().addr() - key.as_ptr().addr())
}

#[unsafe(no_mangle)]
extern "C" fn hashed_length() -> usize {
    KEY.with_borrow(|key| hash_tag(key).len())
}

#[unsafe(no_mangle)]
extern "C" fn key_checksum() -> u16 {
    KEY.with_borrow(|key| checksum(hash_tag(key)))
}

#[unsafe(no_mangle)]
extern "C" fn key_slot() -> u16 {
    KEY.with_borrow(|key| Slot::of(key).number())
}

/// The index of the master that serves the key.
#[unsafe(no_mangle)]
extern "C" fn key_master() -> usize {
    let slot = u32::from(key_slot());
    RANGES.with_borrow(|ranges| ranges.partition_point(|(_, last)| *last < slot))
}

#[unsafe(no_mangle)]
extern "C" fn slot_count() -> u16 {
    Slot::COUNT
}

#[unsafe(no_mangle)]
extern "C" fn set_masters(masters: usize) {
    RANGES.set(slot_ranges(masters));
}

#[unsafe(no_mangle)]
extern "C" fn first_slot(master: usize) -> u32 {
    RANGES.with_borrow(|ranges| ranges[master].0)
}

#[unsafe(no_mangle)]
extern "C" fn last_slot(master: usize) -> u32 {
    RANGES.with_borrow(|ranges| ranges[master].1)
}
