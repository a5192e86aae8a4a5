//! Fuzzes `targets::resp`.
#![no_main]

slotlab_fuzz::target!("resp");
