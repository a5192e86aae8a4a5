//! Fuzzes `targets::shell`.
#![no_main]

slotlab_fuzz::target!("shell");
