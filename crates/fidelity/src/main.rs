//! Measures how closely the simulator matches real servers, and writes the reports in `docs/fidelity/`.
//!
//! `cargo xtask fidelity` runs it. The real figures come from recordings of Redis 7.0.15 (summarized in
//! `tests/oracle/{bus,failover}`), and the simulated ones from the same scenarios with many seeds.
//! `cargo xtask fidelity 50` uses fewer seeds.

#[cfg(test)]
mod bounds;
mod bus;
mod experiments;
mod failover;
#[cfg(test)]
#[path = "../../../tests/support/harness.rs"]
mod harness;
mod lab;
mod ledger;
mod logs;
mod measures;
mod message_order;
mod numbers;
mod recorded;
#[cfg(test)]
#[path = "../../../tests/support/recordings.rs"]
mod recordings;
mod report;
mod statistics;
mod valkey;

use std::path::Path;

fn main() -> std::io::Result<()> {
    let seeds = std::env::args().nth(1).and_then(|word| word.parse().ok()).unwrap_or(200);
    go_to_root();
    let folder = Path::new("docs/fidelity");
    std::fs::create_dir_all(folder)?;
    let reports = [
        ("bus.md", bus::report(seeds)),
        ("failover.md", report::report(seeds)),
        ("logs.md", logs::report()),
        ("valkey.md", valkey::report(seeds)),
    ];
    for (name, report) in reports {
        std::fs::write(folder.join(name), report)?;
        println!("wrote docs/fidelity/{name}");
    }
    // The ledger comes last, because it reads the experiments from these reports.
    for (path, text) in ledger::files() {
        std::fs::write(path, text)?;
        println!("wrote {path}");
    }
    Ok(())
}

/// Changes to the repository's root, to which the ledger's paths are relative.
fn go_to_root() {
    std::env::set_current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
        .expect("it was built there");
}
