//! Fuzzes `targets::commands`.
#![no_main]

slotlab_fuzz::target!("commands");
