//! Fuzzes `targets::recording`.
#![no_main]

slotlab_fuzz::target!("recording");
