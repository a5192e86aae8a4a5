//! Runs the simulated `redis-cli` against a scripted cluster or the engine, and captures its output.

use slotlab_client_tools::cli::{
    CliAnswer, CliEnv, CliStep, Output, OutputStream, Request, StepOutcome,
};
use slotlab_client_tools::manager::Process;
use slotlab_common::model::Profile;
use slotlab_common::primitives::Time;

/// A backend that carries out redis-cli's network and timer requests.
pub(crate) trait Cluster {
    /// The backend's current time.
    fn now(&self) -> Time;
    /// Carries out a request. Requests for standard input never reach it.
    fn answer(&mut self, request: &Request) -> CliAnswer;
}

/// Everything a program showed, and its exit code.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Transcript {
    /// Standard output; on a terminal also the prompts and what was typed.
    pub(crate) stdout: String,
    /// Standard error.
    pub(crate) stderr: String,
    /// Both, in order: what a terminal shows.
    pub(crate) screen: String,
    /// The exit code; negative for a signal.
    pub(crate) code: i32,
}

/// Runs `redis-cli` 7.0 with these arguments to its end, with `stdin` piped or typed into it.
pub(crate) fn drive(
    argv: &[String],
    env: CliEnv,
    cluster: &mut impl Cluster,
    stdin: &[u8],
) -> Transcript {
    drive_until(Profile::Redis70, argv, env, cluster, &[stdin.to_vec()], None)
}

/// Like [`drive`], for any version and with input that arrives in chunks. The program is killed once its standard
/// output has `most` bytes.
pub(crate) fn drive_until(
    profile: Profile,
    argv: &[String],
    env: CliEnv,
    cluster: &mut impl Cluster,
    stdin: &[Vec<u8>],
    max_bytes: Option<usize>,
) -> Transcript {
    let mut program = Process::of_version(profile, argv, env);
    let mut transcript = Transcript::default();
    let mut chunks = stdin.iter().map(Vec::as_slice);
    let mut input = chunks.next().unwrap_or_default();
    let mut step = program.start(cluster.now());
    loop {
        let CliStep { output: printed, outcome } = step;
        printed.iter().for_each(|output| transcript.add(output));
        if let Some(max_bytes) = max_bytes.filter(|&max_bytes| max_bytes <= transcript.stdout.len())
        {
            transcript.stdout.truncate(max_bytes);
            return Transcript { code: SIGKILL, ..transcript };
        }
        if input.is_empty() {
            input = chunks.next().unwrap_or_default();
        }
        let answer = match outcome {
            StepOutcome::Exit(code) => return Transcript { code, ..transcript },
            StepOutcome::Request(Request::ReadLine { prompt }) => {
                let line = take_line(&mut input);
                transcript.echo(env, &prompt, line);
                CliAnswer::Line(line.map(|line| line.to_vec().into()))
            }
            StepOutcome::Request(Request::ReadBytes { max_bytes, .. }) => {
                let bytes = take(&mut input, max_bytes);
                // A terminal delivers a whole line and echoes it.
                transcript.echo(env, "", bytes.map(<[u8]>::trim_ascii_end));
                CliAnswer::Line(bytes.map(|bytes| bytes.to_vec().into()))
            }
            StepOutcome::Request(request) => cluster.answer(&request),
        };
        step = program.resume(cluster.now(), answer);
    }
}

/// The exit of a process that was killed.
const SIGKILL: i32 = -9;

fn take_line<'a>(input: &mut &'a [u8]) -> Option<&'a [u8]> {
    if input.is_empty() {
        return None;
    }
    let end = input.iter().position(|&byte| byte == b'\n');
    let line = &input[..end.unwrap_or(input.len())];
    *input = &input[end.map_or(input.len(), |end| end + 1)..];
    Some(line)
}

fn take<'a>(input: &mut &'a [u8], most: usize) -> Option<&'a [u8]> {
    let (taken, rest) = input.split_at(most.min(input.len()));
    *input = rest;
    (!taken.is_empty()).then_some(taken)
}

impl Transcript {
    fn add(&mut self, output: &Output) {
        let text = String::from_utf8_lossy(&output.bytes);
        self.screen += &text;
        match output.stream {
            OutputStream::Stdout => self.stdout += &text,
            OutputStream::Stderr => self.stderr += &text,
        }
    }
    fn echo(&mut self, env: CliEnv, prompt: &str, typed: Option<&[u8]>) {
        if env.stdin_tty {
            let typed =
                typed.map_or(String::new(), |line| format!("{}\n", String::from_utf8_lossy(line)));
            self.screen += &format!("{prompt}{typed}");
        }
    }
}
