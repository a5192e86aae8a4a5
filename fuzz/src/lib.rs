//! Connects the fuzz targets to libFuzzer. The targets themselves are in `targets`, which `crates/app/tests/fuzzed.rs` also uses.

mod mutate;
mod targets;

pub use mutate::mutate;
pub use targets::Target;

use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};
use std::{env, fs, panic};

static TARGET: OnceLock<Target> = OnceLock::new();
/// The location of the last panic, in a form usable as a file name, and its message.
static PANIC: Mutex<(String, String)> = Mutex::new((String::new(), String::new()));

/// Defines the fuzzer for the target with this name.
#[macro_export]
macro_rules! target {
    ($name:literal) => {
        const TARGET: $crate::Target = $crate::Target::named($name);
        libfuzzer_sys::fuzz_target!(init: $crate::begin(TARGET), |input: &[u8]| $crate::play(input));
        libfuzzer_sys::fuzz_mutator!(|input: &mut [u8], size: usize, most: usize, seed: u32| {
            $crate::mutate(input, size, most, seed)
        });
    };
}

/// Initializes the fuzzer for a target, and writes its seed inputs to the corpus.
pub fn begin(target: Target) {
    _ = TARGET.set(target);
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let corpus = folder("corpus", target.name);
    let seeds = (target.seeds)(&root);
    if env::var_os("FUZZ_EDGES").is_some() {
        mutate::begin_with_edges(&seeds);
    }
    for (nth, seed) in seeds.iter().chain(&target.kept(&root)).enumerate() {
        fs::write(corpus.join(format!("seed-{nth}")), seed).expect("the corpus can be written");
    }
    // libFuzzer's own panic hook ends the run, so the easiest bug to reach would hide all others.
    if env::var_os("FUZZ_GO_ON").is_some() {
        panic::set_hook(Box::new(|panic| {
            let place = panic.location().map(ToString::to_string).unwrap_or_default();
            let place = place.rsplit("src/").next().unwrap_or_default().replace(['/', ':'], "-");
            *PANIC.lock().expect("one thread") = (place, panic.to_string());
        }));
    }
}

/// Runs one input. For each panic location, the shortest input that reaches it is saved.
pub fn play(input: &[u8]) {
    let target = TARGET.get().expect("it has begun");
    if panic::catch_unwind(|| (target.play)(input)).is_ok() {
        return;
    }
    let (place, words) = &*PANIC.lock().expect("one thread");
    let path = folder("artifacts", target.name).join(format!("panic-{place}"));
    match fs::metadata(&path) {
        Ok(before) if before.len() <= input.len() as u64 => return,
        Ok(_) => {}
        Err(_) => eprintln!("{words}"),
    }
    fs::write(path, input).expect("what was found can be written");
}

fn folder(kind: &str, name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(kind).join(name);
    fs::create_dir_all(&folder).expect("a folder can be made");
    folder
}
