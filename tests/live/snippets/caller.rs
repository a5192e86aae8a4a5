//! Starts a real client process that runs a configuration snippet as printed, followed by a loop of writes.

use crate::support::programs;
use slotlab_client_tools::client::snippet::snippets;
use slotlab_client_tools::client::{ClientConfig, Library};
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};

static STARTED: AtomicUsize = AtomicUsize::new(0);

/// The process is killed when this is dropped.
pub(super) struct Caller {
    process: Child,
    stdout: PathBuf,
    stderr: PathBuf,
}

impl Caller {
    /// Starts writing to a list of its own, whose name begins with `key`.
    pub(super) fn start(config: &ClientConfig, seeds: &[String], key: &str) -> Caller {
        let snippet = snippets(config, seeds).remove(0);
        let folder = programs::library_folder(config.preset());
        let mut command;
        if config.preset().library == Library::RedisPy {
            command = programs::python().expect("Python");
            command.env("PYTHONPATH", &folder).args(["-W", "error::DeprecationWarning", "-c"]);
            command.arg(snippet.code + include_str!("caller.py"));
        } else {
            command = Command::new("node");
            command.args(["--input-type=module", "--eval"]);
            command.arg(snippet.code + include_str!("caller.mjs"));
        }
        let number = STARTED.fetch_add(1, Ordering::Relaxed);
        let [stdout, stderr] = ["out", "err"].map(|stream| {
            let name = format!("slotlab-caller-{}-{number}.{stream}", std::process::id());
            std::env::temp_dir().join(name)
        });
        let create = |path: &PathBuf| File::create(path).expect("a temporary file");
        command.current_dir(folder).env("KEY", format!("{key}{number}"));
        command.stdin(Stdio::piped()).stdout(create(&stdout)).stderr(create(&stderr));
        Caller { process: command.spawn().expect("it starts"), stdout, stderr }
    }

    /// The result of each call so far. Panics if the process has ended.
    pub(super) fn results(&mut self) -> Vec<Result<(), String>> {
        let read = |path: &PathBuf| fs::read_to_string(path).expect("its output");
        let status = self.process.try_wait().expect("a child process");
        assert!(status.is_none(), "the snippet ended: {}", read(&self.stderr));
        let result = |line: &str| match line.split_once(' ')? {
            ("ok", _) => Some(Ok(())),
            (_, error) => Some(Err(error.to_owned())),
        };
        read(&self.stdout).lines().filter_map(result).collect()
    }
}

impl Drop for Caller {
    fn drop(&mut self) {
        // An error here only means that the process or file is already gone.
        _ = self.process.kill();
        _ = self.process.wait();
        _ = fs::remove_file(&self.stdout);
        _ = fs::remove_file(&self.stderr);
    }
}
