//! Fuzzes `targets::page`.
#![no_main]

slotlab_fuzz::target!("page");
