//! Fuzzes `targets::terminal`.
#![no_main]

slotlab_fuzz::target!("terminal");
