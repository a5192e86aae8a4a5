//! Fuzzes `targets::yaml`.
#![no_main]

slotlab_fuzz::target!("yaml");
