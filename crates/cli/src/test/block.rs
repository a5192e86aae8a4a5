//! Splits a `redis-cluster` code block into its options and commands.
//!
//! `embed/parts/block-reader.js` takes the same steps with the same grammar, and `tests/articles/blocks.txt` tests both.

use super::grammar::{is, pattern, plain_line};
use slotlab::internal::shell::{Prompt, is_comment, split_prompt, without_second_prompt};
use std::collections::BTreeMap;

/// Bounds the search for the end of a command, which reads all of it again for each line.
const MAX_CONTINUATION_LINES: usize = 200;
const SHELL: &str = "shell";

/// The options in a block's first line.
pub(super) type BlockOptions = BTreeMap<String, String>;

pub(super) struct Block {
    /// The index in the file of its first line that is not empty.
    pub(super) line: usize,
    pub(super) has_header: bool,
    pub(super) options: BlockOptions,
    pub(super) commands: Vec<Command>,
}

pub(super) struct Command {
    /// The index of its first line in the file.
    pub(super) line: usize,
    /// That line, with its prompt.
    pub(super) source: String,
    pub(super) text: String,
    /// What its prompt names: `shell`, a node's `host:port` or port, or nothing.
    pub(super) target: String,
    pub(super) output: Vec<String>,
    /// The index of the line after the command.
    pub(super) output_line: usize,
    /// False in a list of commands without prompts and output.
    pub(super) is_compared: bool,
    /// Why it cannot be run.
    pub(super) error: Option<String>,
}

impl Block {
    /// Reads a block that begins in the file's line with the index `offset`.
    pub(super) fn read(text: &str, offset: usize) -> Block {
        let lines: Vec<String> = text.trim_end().split('\n').map(plain_line).collect();
        let first = lines.iter().position(|line| !line.is_empty()).unwrap_or(0);
        let has_header = is("header", &lines[first]);
        let header = if has_header { lines[first].as_str() } else { "" };
        let options = pattern("option").captures_iter(header).map(|found| {
            (found[1].to_owned(), found.iter().skip(2).flatten().map(|it| it.as_str()).collect())
        });
        let start = first + usize::from(has_header);
        let commands = read_commands(&lines[start..], offset + start);
        Block { line: offset + first, has_header, options: options.collect(), commands }
    }
}

fn read_commands(lines: &[String], offset: usize) -> Vec<Command> {
    let has_shell_prompt = |line| prompt_of(line, false).is_some_and(|(target, _)| target == SHELL);
    let is_root = lines.iter().any(|line| is("rootCommand", line))
        && !lines.iter().any(|line| is("shellCommand", line) || has_shell_prompt(line));
    let prompts: Vec<_> = lines.iter().map(|line| prompt_of(line, is_root)).collect();
    let is_transcript = prompts.iter().any(Option::is_some);
    let (mut commands, mut next) = (Vec::new(), 0);
    while let Some(line) = lines.get(next) {
        let (index, has_prompt) = (next, prompts[next].is_some());
        let (target, first) = prompts[next].unwrap_or(("", line));
        let first = first.trim();
        next += 1;
        if is("comment", first) || !has_prompt && is("reply", line) {
            continue;
        }
        let is_shell = target == SHELL || target.is_empty() && is("shellCommand", first);
        let following = if is_shell { &lines[next..] } else { &[] };
        let joined = join_lines(first, following, has_prompt);
        let error = joined.as_ref().err().cloned();
        let (text, taken) = joined.unwrap_or_else(|_| (first.to_owned(), 0));
        next += taken;
        let start = next;
        let is_program =
            is_transcript || is_shell && lines.get(start).is_some_and(|it| is("reply", it));
        let is_output = |it: &str| {
            has_prompt || if is_program { !is("shellCommand", it) } else { is("reply", it) }
        };
        while next < lines.len() && prompts[next].is_none() && is_output(&lines[next]) {
            next += 1;
        }
        while start < next && is_comment(&lines[next - 1]) {
            next -= 1;
        }
        commands.push(Command {
            line: offset + index,
            source: line.clone(),
            text,
            target: target.to_owned(),
            output: lines[start..next].to_vec(),
            output_line: offset + start,
            is_compared: is_transcript || start < next,
            error,
        });
    }
    commands
}

/// The [`Command::target`] of a line with a prompt, and its command.
fn prompt_of(line: &str, is_root: bool) -> Option<(&str, &str)> {
    split_prompt(line, is_root).map(|(prompt, command)| match prompt {
        Prompt::Redis(address) => (address, command),
        Prompt::Shell | Prompt::Unspaced => (SHELL, command),
        Prompt::Plain => ("", command),
    })
}

/// A shell command, and how many of the following lines belong to it. One that never ends has none.
fn join_lines(
    first: &str,
    following: &[String],
    has_prompt: bool,
) -> Result<(String, usize), String> {
    let (mut text, mut taken) = (first.to_owned(), 0);
    while is_unfinished(&text) {
        let Some(line) = following.get(taken) else { return Ok((first.to_owned(), 0)) };
        if taken == MAX_CONTINUATION_LINES {
            return Err(format!(
                "the command exceeds Slotlab's limit of {taken} continuation lines"
            ));
        }
        let line = if has_prompt { without_second_prompt(line) } else { line };
        text = if is("continuation", &text) && !is("hereDocument", &text) {
            format!("{} {}", pattern("continuation").replace(&text, ""), line.trim())
        } else {
            format!("{text}\n{line}")
        };
        taken += 1;
    }
    Ok((text, taken))
}

fn is_unfinished(text: &str) -> bool {
    let end = pattern("hereDocument").captures(text);
    if end.as_ref().is_some_and(|end| !text.lines().any(|line| line.trim() == &end[1])) {
        return true;
    }
    let code = pattern("quoted").replace_all(text, "_");
    let count = |name| pattern(name).find_iter(&code).count();
    is("continuation", text)
        || end.is_none() && is("unfinished", &code)
        || count("compoundEnd") < count("compoundStart")
}

#[cfg(test)]
mod tests {
    use super::Block;

    #[test]
    fn blocks_are_read_as_in_the_table_that_also_tests_the_page() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/articles/blocks.txt");
        let table = std::fs::read_to_string(path).expect("the table exists");
        let cases: Vec<&str> = table.split("\n==== ").skip(1).collect();
        assert!(10 < cases.len());
        for case in cases {
            let (title, case) = case.split_once('\n').expect("a title");
            let (text, expected) = case.split_once("\n----\n").expect("a result");
            for text in [text.to_owned(), text.replace(' ', "\u{a0}").replace('\n', " \r\n")] {
                let block = Block::read(&text, 0);
                let options = block.options.iter().map(|(name, value)| format!("{name}={value}"));
                let commands = block.commands.iter().map(|it| {
                    format!(
                        "[{}] {} ({})",
                        it.target,
                        it.text.replace('\n', "\\n"),
                        it.output.len()
                    )
                });
                let found: Vec<String> = options.chain(commands).collect();
                assert_eq!(found.join("\n"), expected.trim_end(), "{title}");
            }
        }
    }
}
