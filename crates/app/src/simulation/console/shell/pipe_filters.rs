//! Pipeline filters for recordings of version 1, which hold a command's unfiltered output. The simulated shell's
//! programs do the filtering.

use slotlab_client_tools::cli::{Note, Output};
use slotlab_client_tools::shell::{Pause, ScriptRun};
use slotlab_common::model::start::StartCommand;

/// A program at the end of a pipe.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Filter {
    /// `grep -F [-i] [-v] -e WORD...`
    Grep {
        /// The strings to search for; a line matches if it contains any.
        words: Vec<String>,
        /// Whether case is ignored (`-i`).
        ignores_case: bool,
        /// Whether only lines that do not match are kept (`-v`).
        is_inverted: bool,
    },
    /// `head -n 5`
    Head(usize),
    /// `tail -n 5`
    Tail(usize),
    /// `wc -l`
    Count,
    /// `sort`
    Sort,
    /// Any program, with its arguments.
    Program(Vec<String>),
}

impl Filter {
    /// Reads a stage of a pipeline.
    pub fn parse(words: &[String]) -> Option<Filter> {
        (!words.is_empty()).then(|| Filter::Program(words.to_vec()))
    }

    /// Runs the filter on these lines and returns its output.
    pub fn apply(&self, lines: Vec<String>) -> Vec<String> {
        let split = |line: &str| line.split(' ').map(str::to_owned).collect::<Vec<_>>();
        let argv = match self {
            Filter::Grep { words, ignores_case, is_inverted } => {
                let flags = format!(
                    "grep -F{}{}",
                    if *ignores_case { "i" } else { "" },
                    if *is_inverted { "v" } else { "" }
                );
                split(&flags)
                    .into_iter()
                    .chain(words.iter().flat_map(|word| ["-e".to_owned(), word.clone()]))
                    .collect()
            }
            Filter::Head(count) => split(&format!("head -n {count}")),
            Filter::Tail(count) => split(&format!("tail -n {count}")),
            Filter::Count => split("wc -l"),
            Filter::Sort => split("sort"),
            Filter::Program(argv) => argv.clone(),
        };
        let input = lines.into_iter().map(|line| line + "\n").collect();
        let mut run =
            ScriptRun::new(StartCommand { argv: argv.clone(), input, ..StartCommand::default() });
        let text = match run.resume() {
            Pause::Ended(_) => run.take_printed().iter().map(Output::text).collect(),
            Pause::Syscall(_) | Pause::LimitExceeded => {
                Note::not_simulated(&argv.join(" ")).plain_line()
            }
        };
        text.lines().map(str::to_owned).collect()
    }
}
