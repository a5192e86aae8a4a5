//! Fuzzes `targets::compose`.
#![no_main]

slotlab_fuzz::target!("compose");
