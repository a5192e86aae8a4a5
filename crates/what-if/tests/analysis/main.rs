//! Tests of the analyses and of the scripts that they run. Run one module with `cargo test --test analysis -- remedies::`.

#[path = "../../../../tests/support/layout.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod layout;
#[path = "../../../../tests/support/seeds.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod seeds;

mod pasted_facts;
mod pasted_servers;
mod procedure;
mod procedure_copy;
mod remedies;
mod shell;
mod what_if;
mod what_if_fix;
mod what_if_search;
