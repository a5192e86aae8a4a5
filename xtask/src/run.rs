//! Runs external programs in the repository root, measures their CPU time, and reports failures with the command line.

use std::cell::Cell;
use std::io::{IsTerminal, Read, Write};
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use wait4::Wait4;

use crate::project;

thread_local! {
    static CPU_TIME: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// The CPU time of the programs that this thread has run. On Unix it includes the children that they waited for.
pub(crate) fn cpu_time() -> Duration {
    CPU_TIME.get()
}

/// Runs `work`, and adds the CPU time of the processes that outlive their parents, as a browser's do. It waits for
/// any child that has ended, so no other thread may run a program meanwhile.
#[cfg(target_os = "linux")]
pub(crate) fn counting_orphans<T>(work: impl FnOnce() -> Result<T>) -> Result<T> {
    use nix::sys::resource::{UsageWho, getrusage};
    use nix::sys::time::TimeValLike;
    use nix::sys::wait::{WaitPidFlag, waitpid};

    let children_time = || -> Result<Duration> {
        let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
        let time = usage.user_time() + usage.system_time();
        Ok(Duration::from_micros(time.num_microseconds().try_into()?))
    };
    // An emulator may refuse this. The tests still run then.
    if let Err(error) = nix::sys::prctl::set_child_subreaper(true) {
        crate::progress::note(format_args!("The CPU time omits orphaned processes: {error}"));
    }
    let result = work();
    let before = children_time()?;
    while waitpid(None, Some(WaitPidFlag::WNOHANG)).is_ok_and(|status| status.pid().is_some()) {}
    CPU_TIME.set(cpu_time() + children_time()?.saturating_sub(before));
    result
}

/// Runs `work`. Only Linux lets a process wait for the orphans among its descendants.
#[cfg(not(target_os = "linux"))]
pub(crate) fn counting_orphans<T>(work: impl FnOnce() -> Result<T>) -> Result<T> {
    work()
}

/// A command that runs `program` in the repository root.
pub(crate) fn command(program: &str, arguments: &[&str]) -> Command {
    // On Windows, `Command` finds `node.exe` by its name but not `npm.cmd`.
    let mut command = Command::new(which(program).unwrap_or_else(|| program.into()));
    command.args(arguments).current_dir(project::root());
    command
}

/// Cargo, the same one that started us, with the dependency versions of Cargo.lock. The first argument is the
/// subcommand.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    let program = std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
    command(&program, &locked(arguments))
}

/// `--locked` goes right after the subcommand, ahead of any `--`. `cargo fmt` does not accept it.
fn locked<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    match arguments {
        [] | ["fmt", ..] => arguments.to_vec(),
        [subcommand, rest @ ..] => [&[*subcommand, "--locked"], rest].concat(),
    }
}

/// Runs the command with its output on the terminal. Fails unless it exits successfully.
pub(crate) fn check(mut command: Command) -> Result<()> {
    let status = wait(spawn(&mut command)?)?;
    require_success(&command, status)
}

/// Like `check`, but returns its standard output instead of showing it.
pub(crate) fn output(mut command: Command) -> Result<String> {
    let mut child = spawn(command.stdout(Stdio::piped()))?;
    let text = std::io::read_to_string(child.stdout.take().context("the stream was piped")?)?;
    require_success(&command, wait(child)?)?;
    Ok(text)
}

fn spawn(command: &mut Command) -> Result<Child> {
    command.spawn().with_context(|| format!("cannot run {}", command_line(command)))
}

fn wait(child: Child) -> Result<ExitStatus> {
    let ended = child.wait4()?;
    CPU_TIME.set(cpu_time() + ended.rusage.utime + ended.rusage.stime);
    Ok(ended.status)
}

fn require_success(command: &Command, status: ExitStatus) -> Result<()> {
    if !status.success() {
        bail!("{} failed ({status})", command_line(command));
    }
    Ok(())
}

/// What a program printed on stdout, or nothing if it is missing or failed.
pub(crate) fn try_output(program: &str, arguments: &[&str]) -> Option<String> {
    let output = command(program, arguments).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Where a program is, if it is on the path.
pub(crate) fn which(program: &str) -> Option<PathBuf> {
    which::which(program).ok()
}

/// The output stream to capture.
#[derive(Clone, Copy)]
pub(crate) enum Stream {
    Stdout,
    Stderr,
}

/// Runs the command, echoing and capturing one of its streams. Returns whether it succeeded, and the captured text.
pub(crate) fn run_and_capture(mut command: Command, stream: Stream) -> Result<(bool, String)> {
    match stream {
        Stream::Stdout => command.stdout(Stdio::piped()),
        Stream::Stderr => command.stderr(Stdio::piped()),
    };
    keep_progress(&mut command);
    let mut child = spawn(&mut command)?;
    let mut heard = Vec::new();
    match stream {
        Stream::Stdout => tee(child.stdout.take(), &mut heard, &mut std::io::stdout())?,
        Stream::Stderr => tee(child.stderr.take(), &mut heard, &mut std::io::stderr())?,
    }
    let status = wait(child)?;
    Ok((status.success(), strip_terminal_codes(&String::from_utf8_lossy(&heard))))
}

/// Makes Cargo keep its colours and progress bar in a pipe, if our own output is a terminal.
fn keep_progress(command: &mut Command) {
    if std::io::stderr().is_terminal() {
        command.env("CARGO_TERM_COLOR", "always");
        command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "80");
    }
}

fn tee(from: Option<impl Read>, heard: &mut Vec<u8>, shown: &mut impl Write) -> Result<()> {
    let mut from = from.context("the stream was piped")?;
    let mut buffer = [0; 4096];
    loop {
        let count = from.read(&mut buffer)?;
        if count == 0 {
            return Ok(());
        }
        heard.extend_from_slice(&buffer[..count]);
        shown.write_all(&buffer[..count])?;
        shown.flush()?;
    }
}

/// The text without colours, and without the lines that a progress bar wrote over.
fn strip_terminal_codes(text: &str) -> String {
    let lines = text.lines().map(|line| line.rsplit('\r').next().unwrap_or_default());
    lines.map(|line| format!("{}\n", anstream::adapter::strip_str(line))).collect()
}

fn command_line(command: &Command) -> String {
    let mut words = command.get_program().to_string_lossy().into_owned();
    for argument in command.get_args() {
        words.push(' ');
        words.push_str(&argument.to_string_lossy());
    }
    words
}

#[cfg(test)]
mod tests {
    #[cfg(target_os = "linux")]
    #[test]
    fn the_cpu_time_of_an_orphan_is_counted() {
        use super::{check, command, counting_orphans, cpu_time, output};

        // The test runs in a process of its own, where it cannot wait for the children of other tests.
        if std::env::var_os("SLOTLAB_ISOLATED").is_none() {
            let mut isolated = std::process::Command::new(std::env::current_exe().unwrap());
            isolated.arg("the_cpu_time_of_an_orphan").env("SLOTLAB_ISOLATED", "1");
            assert!(output(isolated).unwrap().contains(" 1 passed"));
            return;
        }
        let script = "(ulimit -t 1; while :; do :; done) & echo $!";
        let work = || {
            let pid = output(command("sh", &["-c", script]))?;
            let is_running = format!("grep -qs '^State:.[^Z]' /proc/{}/status", pid.trim());
            while check(command("sh", &["-c", &is_running])).is_ok() {}
            Ok(())
        };
        counting_orphans(work).unwrap();
        assert!(500 < cpu_time().as_millis(), "{:?}", cpu_time());
    }

    #[test]
    fn every_cargo_command_but_fmt_is_locked() {
        assert_eq!(super::locked(&["clippy", "--", "-D"]), ["clippy", "--locked", "--", "-D"]);
        assert_eq!(super::locked(&["fmt", "--check"]), ["fmt", "--check"]);
    }

    #[test]
    fn colours_and_overwritten_progress_do_not_reach_the_page() {
        let shown = "Building [=>  ]\r\x1b[K\x1b[1;31merror\x1b[0m: no\n";
        assert_eq!(super::strip_terminal_codes(shown), "error: no\n");
    }
}
