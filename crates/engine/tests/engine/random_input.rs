//! Randomized tests that no Compose file or script makes the reader, the shell or the resulting cluster panic or hang.
//!
//! Projects are assembled from fragments, or made by damaging real ones. `NONSENSE=100000` tries more than the default
//! few thousand, and `NONSENSE_SEED=8` tries others. A failing input is printed in full.

use slotlab_client_tools::compose::{self, Files, labs};
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::i18n::Lang;
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::{Millis, Rng, Seed};
use slotlab_engine::sim::World;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{env, fs, thread};

/// The default number of cases.
const DEFAULT_CASES: u64 = 4000;
/// A timeout that no terminating case reaches, even on a busy machine, where one can take over a minute.
const WAIT_TIMEOUT: Duration = Duration::from_secs(300);
/// How long a project's cluster is simulated. One in `BOOTED` projects is started.
const RUN_TIME: Millis = Millis(1500);
const BOOTED: u64 = 8;
/// The most events simulated for one project. Needing more indicates a slow run, not an endless one.
const MAX_EVENTS: u64 = 20_000;

/// Pieces of scripts.
const SCRIPT: &str = include_str!("random_input/script.txt");

/// Compose keys, which may be put at any depth.
const KEYS: &str = include_str!("random_input/keys.txt");

/// Image names to use as values.
const IMAGES: &str = "redis:7.0.15\nredis\nbitnami/redis-cluster:7.0\nbusybox";
const COMMANDS: &str =
    "redis-server --port 7001 --cluster-enabled yes\nredis-server /redis.conf\nsh /start.sh";
const VALUES: &str = include_str!("random_input/values.txt");

/// Lines of configurations and Dockerfiles.
const LINES: &str = include_str!("random_input/lines.txt");

/// Malformed endings to append to a line.
const TAILS: &str = ":\n |\n >-\n &a\n #\n\t\n'\n{\n]";

/// A random line of `from`, with its escaped newlines expanded.
fn one(rng: &mut Rng, from: &str) -> String {
    let count = from.lines().count() as u64;
    from.lines().nth(rng.below(count) as usize).unwrap_or_default().replace("\\n", "\n")
}

fn script(rng: &mut Rng) -> String {
    let pieces = 1 + rng.below(16);
    (0..pieces).map(|_| one(rng, SCRIPT)).collect::<Vec<_>>().join(" ")
}

/// Appends a random YAML value at this depth: a scalar, a list or a map.
fn value(rng: &mut Rng, depth: usize, out: &mut String) {
    let indent = "  ".repeat(depth);
    match rng.below(if depth < 5 { 10 } else { 5 }) {
        0..5 => *out += &format!(" {}\n", one(rng, VALUES)),
        5 => *out += &format!(" {:?}\n", script(rng)),
        6 => {
            out.push('\n');
            for _ in 0..rng.below(4) {
                *out += &format!("{indent}- {}\n", one(rng, VALUES));
            }
        }
        _ => {
            out.push('\n');
            for _ in 0..rng.below(6) {
                *out += &format!("{indent}{}:", one(rng, KEYS));
                value(rng, depth + 1, out);
            }
        }
    }
}

fn made(rng: &mut Rng) -> String {
    let mut text = String::from("services:\n");
    for name in ["a", "b", "c"].iter().take(1 + rng.below(3) as usize) {
        text += &format!("  {name}:\n    image: {}\n    command:", one(rng, IMAGES));
        match rng.below(3) {
            0 => text += &format!(" sh -c {:?}\n", script(rng)),
            _ => text += &format!(" {}\n", one(rng, COMMANDS)),
        }
        for _ in 0..rng.below(5) {
            text += &format!("    {}:", one(rng, KEYS));
            value(rng, 3, &mut text);
        }
    }
    for _ in 0..rng.below(3) {
        text += &format!("{}:", one(rng, KEYS));
        value(rng, 1, &mut text);
    }
    text
}

/// The text with a few random corruptions.
fn damaged(rng: &mut Rng, text: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for _ in 0..1 + rng.below(5) {
        if lines.is_empty() {
            break;
        }
        let at = rng.below(lines.len() as u64) as usize;
        let other = rng.below(lines.len() as u64) as usize;
        match rng.below(9) {
            0 => _ = lines.remove(at),
            1 => lines.insert(at, lines[other].clone()),
            2 => lines.swap(at, other),
            3 => lines[at].insert_str(0, "  "),
            4 => lines[at] = lines[at].trim_start().to_owned(),
            5 => lines[at].push_str(&one(rng, TAILS)),
            6 => {
                let key = lines[at].split(':').next().unwrap_or_default().to_owned();
                lines[at] = format!("{key}: {}", one(rng, VALUES));
            }
            7 => lines.truncate(at + 1),
            _ => {
                let words: Vec<&str> = lines[at].split(' ').collect();
                let gone = rng.below(words.len() as u64) as usize;
                let kept = words.iter().enumerate().filter(|(nth, _)| *nth != gone);
                lines[at] = kept.map(|(_, word)| *word).collect::<Vec<_>>().join(" ");
            }
        }
    }
    lines.join("\n")
}

/// Every test project and every built-in lab.
fn real() -> Vec<Files> {
    fn read(path: &Path, under: &str, files: &mut Files) {
        for entry in fs::read_dir(path).expect("a folder").flatten() {
            let name = format!("{under}{}", entry.file_name().to_string_lossy());
            if entry.path().is_dir() {
                read(&entry.path(), &format!("{name}/"), files)
            } else {
                files.insert(
                    &name,
                    String::from_utf8_lossy(&fs::read(entry.path()).expect("a file")),
                )
            }
        }
    }
    let mut all: Vec<Files> = labs::LABS.iter().map(labs::BuiltInLab::files).collect();
    for folder in ["../../tests/testdata/compose", "../../tests/testdata/projects"] {
        let mut folders: Vec<_> = fs::read_dir(folder).expect("the folder").flatten().collect();
        folders.sort_by_key(fs::DirEntry::path);
        for folder in folders.iter().filter(|folder| folder.path().is_dir()) {
            let mut files = Files::new();
            read(&folder.path(), "", &mut files);
            all.push(files);
        }
    }
    all
}

fn project(rng: &mut Rng, real: &[Files]) -> Files {
    let lines = |rng: &mut Rng| {
        let count = rng.below(6);
        (0..count).map(|_| one(rng, LINES) + "\n").collect::<String>()
    };
    if rng.below(2) == 0 {
        let mut files = Files::new().with("docker-compose.yml", made(rng));
        for name in ["redis.conf", ".env", "Dockerfile"] {
            if rng.below(2) == 0 {
                files.insert(name, lines(rng));
            }
        }
        files.insert("start.sh", script(rng));
        return files;
    }
    let files = &real[rng.below(real.len() as u64) as usize];
    let mut all = Files::new();
    for (name, text) in files.iter() {
        let is_hurt = rng.below(2) == 0 || name.ends_with("yml");
        all.insert(name, if is_hurt { damaged(rng, text) } else { text.to_owned() });
    }
    all
}

/// Reads a project as the page does, and starts it if `boots` is true.
fn open(files: &Files, boots: bool) {
    let reading = compose::read(files);
    for diagnostic in &reading.diagnostics {
        _ = [Lang::En, Lang::Ko].map(|lang| diagnostic.localize(lang));
    }
    let Some(spec) = reading.spec else { return };
    spec.check().expect("what is read can be built");
    if boots {
        let mut world = World::new(&spec, Seed(1));
        let until = spec.start + RUN_TIME;
        while world.events_handled() < MAX_EVENTS && world.step_event(until, &mut ()) {}
    }
}

/// Runs a script to its end, with a canned result for every external program.
fn run(shell: &str, script: &str) {
    let argv = [shell, "-c", script].map(str::to_owned).into();
    let start = StartCommand {
        argv,
        folder: "/data".into(),
        hostname: "box".into(),
        ..StartCommand::default()
    };
    let mut run = ScriptRun::new(start).into_dry_run();
    for _ in 0..500 {
        match run.resume() {
            Pause::Ended(_) | Pause::LimitExceeded | Pause::Syscall(Syscall::BlockForever) => {
                return;
            }
            Pause::Syscall(Syscall::Resolve(_)) => run.answer(SyscallResult::Resolved(None)),
            Pause::Syscall(Syscall::Cli { .. } | Syscall::Unknown(_)) => {
                run.answer(SyscallResult::success("PONG\n"))
            }
            Pause::Syscall(_) => run.answer(SyscallResult::Done(true)),
        }
    }
}

fn number(name: &str, usual: u64) -> u64 {
    env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(usual)
}

fn words(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().cloned();
    text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned())).unwrap_or_default()
}

/// Tries case after case, and fails with the first that panics or does not end.
fn try_all(cases: u64, mut next: impl FnMut(u64) -> (String, Box<dyn FnOnce()>) + Send + 'static) {
    let (done, tried) = channel();
    let current = Arc::new(Mutex::new(String::new()));
    let shown = current.clone();
    thread::spawn(move || {
        for nth in 0..cases {
            let (told, case) = next(nth);
            shown.lock().expect("nobody panics with it").clone_from(&told);
            let failed = catch_unwind(AssertUnwindSafe(case)).err().map(|panic| words(&*panic));
            if done.send(failed.map(|why| format!("{why}\n{told}"))).is_err() {
                return;
            }
        }
    });
    loop {
        match tried.recv_timeout(WAIT_TIMEOUT) {
            Ok(None) => {}
            Ok(Some(failed)) => panic!("{failed}"),
            Err(RecvTimeoutError::Disconnected) => return,
            Err(RecvTimeoutError::Timeout) => {
                panic!("this does not end:\n{}", current.lock().expect("nobody panics with it"))
            }
        }
    }
}

#[test]
fn no_project_makes_the_reader_or_its_cluster_panic_or_go_on_for_ever() {
    let mut rng = Rng::new(Seed(number("NONSENSE_SEED", 7)), 0);
    let real = real();
    try_all(number("NONSENSE", DEFAULT_CASES) / 2, move |nth| {
        let files = project(&mut rng, &real);
        let told = files.iter().map(|(name, text)| format!("=== {name}\n{text}\n")).collect();
        (told, Box::new(move || open(&files, nth % BOOTED == 0)))
    });
}

#[test]
fn no_line_makes_the_shell_panic_or_go_on_for_ever() {
    let mut rng = Rng::new(Seed(number("NONSENSE_SEED", 7)), 1);
    try_all(number("NONSENSE", DEFAULT_CASES) / 2, move |nth| {
        let (shell, script) = (if nth % 2 == 0 { "sh" } else { "bash" }, script(&mut rng));
        (format!("{shell}: {script}"), Box::new(move || run(shell, &script)))
    });
}
