//! Fuzzes `targets::zip`.
#![no_main]

slotlab_fuzz::target!("zip");
