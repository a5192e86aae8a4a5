//! Fuzzes `targets::hand_in`.
#![no_main]

slotlab_fuzz::target!("hand_in");
