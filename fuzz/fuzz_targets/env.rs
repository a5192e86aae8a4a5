//! Fuzzes `targets::env`.
#![no_main]

slotlab_fuzz::target!("env");
