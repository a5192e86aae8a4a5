//! Fuzzes `targets::nodes_conf`.
#![no_main]

slotlab_fuzz::target!("nodes_conf");
