//! Fuzzes `targets::conf`.
#![no_main]

slotlab_fuzz::target!("conf");
