//! Fuzzes `targets::link`.
#![no_main]

slotlab_fuzz::target!("link");
