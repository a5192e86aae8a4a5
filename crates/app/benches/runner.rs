//! The benchmark runner. Run it natively with `cargo editor`, or in wasm under Node with
//! `cargo editor --editor runner --target wasm32-unknown-unknown`.
//!
//! Most figures are the best of several runs, to reduce the effect of other load on the machine.

#[cfg(target_arch = "wasm32")]
#[path = "work/node.rs"]
mod node;
mod work;

/// The wall clock in seconds. Only benchmarks read it.
#[cfg(not(target_arch = "wasm32"))]
fn seconds() -> f64 {
    use std::time::{SystemTime, UNIX_EPOCH};
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0.0, |since| since.as_secs_f64())
}

#[cfg(target_arch = "wasm32")]
fn seconds() -> f64 {
    js_sys::Date::now() / 1000.0
}

/// Memory of this process that is in use, in MiB, if it can be known.
#[cfg(not(target_arch = "wasm32"))]
fn memory_mib() -> Option<f64> {
    let statm = std::fs::read_to_string("/proc/self/statm").ok()?;
    let pages: f64 = statm.split(' ').nth(1)?.parse().ok()?;
    Some(pages * 4096.0 / 1024.0 / 1024.0)
}

#[cfg(target_arch = "wasm32")]
fn memory_mib() -> Option<f64> {
    Some(core::arch::wasm32::memory_size(0) as f64 * 64.0 / 1024.0)
}

/// Runs the benchmarks whose names contain one of the arguments, or all if there are none.
fn measure(arguments: impl Iterator<Item = String>, print: fn(&str)) {
    let wanted: Vec<String> = arguments.filter(|word| !word.starts_with('-')).collect();
    for (name, work) in work::ALL {
        if wanted.is_empty() || wanted.iter().any(|word| name.contains(word.as_str())) {
            print(&format!("{name}: {}", work()));
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    measure(std::env::args().skip(1), |line| println!("{line}"));
}

#[cfg(target_arch = "wasm32")]
fn main() {
    #[wasm_bindgen::prelude::wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(thread_local_v2, js_namespace = process, js_name = argv)]
        static ARGV: js_sys::Array;
    }
    node::begin();
    let arguments = ARGV.with(js_sys::Array::to_vec);
    measure(arguments.iter().skip(2).filter_map(|word| word.as_string()), node::print);
}
