//! Fuzzes `targets::restore`.
#![no_main]

slotlab_fuzz::target!("restore");
