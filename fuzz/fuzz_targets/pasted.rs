//! Fuzzes `targets::pasted`.
#![no_main]

slotlab_fuzz::target!("pasted");
