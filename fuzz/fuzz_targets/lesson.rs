//! Fuzzes `targets::lesson`.
#![no_main]

slotlab_fuzz::target!("lesson");
