//! Parses one live code block of an article, which holds commands, a file, or the output of a command.

use super::commands::{self, Command, SHELL};
use super::file_block::{PrintedFile, expand};
use super::header::{BlockOptions, Header};
use super::wait::{PendingWait, WaitComment, final_comments, mark_comments};
use super::{ReadError, plain_line};

/// The maximum number of live blocks in an article. `embed/blocks.js` has the same limit.
const MAX_BLOCKS: usize = 500;

/// A parsed block.
#[derive(Clone, Debug)]
pub struct Block {
    /// The index of its first line that is not empty.
    pub line: usize,
    /// The options in that line, except those that give its kind.
    pub options: BlockOptions,
    /// The kind of its content.
    pub kind: BlockKind,
    /// Its commands. The last one also gets the lines of a following output block.
    pub commands: Vec<Command>,
    /// Likely mistakes, each with the index of its line.
    pub warnings: Vec<(usize, String)>,
    pub(super) files: Vec<PrintedFile>,
    pub(super) bytes: usize,
    /// The wait left pending by the preceding blocks.
    earlier_wait: PendingWait,
    /// The comments about waiting after its last command.
    final_waits: Vec<WaitComment>,
}

/// The kind of a block's content.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BlockKind {
    /// Commands, with or without their output.
    Commands,
    /// A file of the project, with its text.
    File(String),
    /// The output of the previous block's last command, or of the command that the block's first line names.
    Output,
}

/// Parses a block and appends it to `blocks`. `offset` is the index of its first line in the article.
pub fn push_block(blocks: &mut Vec<Block>, text: &str, offset: usize) -> Result<(), ReadError> {
    if blocks.len() == MAX_BLOCKS {
        return Err(ReadError::over_limit(offset, "article", MAX_BLOCKS, "live blocks"));
    }
    let mut lines: Vec<String> = text.trim_end().split('\n').map(plain_line).collect();
    let first = lines.iter().position(|line| !line.is_empty()).unwrap_or(0);
    let header = Header::read(&lines[first]);
    let (line, start) = (offset + first, first + usize::from(header.is_some()));
    let Header { mut options, stray_word } = header.unwrap_or_default();
    let ignored_warning =
        |word| (line, format!("`{word}` is ignored: write options as name=\"value\""));
    let mut warnings: Vec<_> = stray_word.map(ignored_warning).into_iter().collect();
    // The topic "What if" has an option `file` of its own.
    let is_topic = options.contains_key("topic") || options.contains_key("tool");
    let file = if is_topic { None } else { options.remove("file") };
    if file.is_none() {
        mark_comments(&mut lines);
    }
    let body = &lines[start..];
    let (mut commands, mut files) = (Vec::new(), Vec::new());
    let kind = match (file, options.remove("output")) {
        (Some(_), Some(_)) => {
            return Err(ReadError::at(line, "a block cannot be both `file` and `output`"));
        }
        (Some(name), None) => {
            let text = body.join("\n") + "\n";
            files = expand(&name, &text).map_err(|error| ReadError::at(line, error))?;
            BlockKind::File(text)
        }
        (None, Some(text)) => {
            let command = if text.is_empty() {
                previous_command(blocks).map_err(|error| ReadError::at(line, error))?
            } else {
                commands.push(Command { is_excerpt: true, ..unprinted_command(text, line) });
                &mut commands[0]
            };
            append_output(command, body, offset + start);
            (command.source, command.source_line) = (lines[first].clone(), line);
            command.is_compared = true;
            BlockKind::Output
        }
        (None, None) => {
            commands = commands::read(body, offset + start, &mut warnings)?;
            BlockKind::Commands
        }
    };
    let rest = commands.last().map_or(body, |last| &lines[last.output_line - offset..]);
    let final_waits = final_comments(if matches!(kind, BlockKind::File(_)) { &[] } else { rest });
    blocks.push(Block {
        line,
        options,
        kind,
        commands,
        warnings,
        files,
        bytes: text.len(),
        earlier_wait: PendingWait::default(),
        final_waits,
    });
    Ok(())
}

/// Sets [`Command::timing`] in the blocks of a cluster.
pub(super) fn link_waits(blocks: &mut [Block]) {
    let mut wait = PendingWait::default();
    for block in blocks {
        block.earlier_wait = wait;
        wait.schedule(&mut block.commands);
        block.final_waits.iter().for_each(|it| wait.add_comment(it));
    }
}

impl Block {
    /// The text that a reader can edit: the file, or the commands with their answers.
    pub(crate) fn editable(&self) -> String {
        if let BlockKind::File(text) = &self.kind {
            return text.clone();
        }
        self.commands.iter().map(Command::editable).collect::<Vec<_>>().join("\n")
    }

    /// Parses a reader's edit. Unchanged commands keep the article's output, which determines how long to wait before
    /// them.
    pub(crate) fn edited_commands(&self, text: &str) -> Result<Vec<Command>, ReadError> {
        let mut originals: Vec<_> = self.commands.iter().map(|it| (it.editable(), it)).collect();
        let mut edited = commands::read_edited(text)?;
        for command in &mut edited {
            let text = command.editable();
            if let Some(at) = originals.iter().position(|(original, _)| *original == text) {
                command.clone_from(originals.remove(at).1);
            }
        }
        commands::link_answers(edited.iter_mut());
        let mut wait = self.earlier_wait;
        wait.schedule(&mut edited);
        Ok(edited)
    }

    /// Whether its options name the lab that its cluster starts from.
    pub(super) fn names_lab(&self) -> bool {
        ["lab", "src", "run"].iter().any(|name| self.options.contains_key(*name))
    }
}

/// A shell command that the article does not print.
pub(super) fn unprinted_command(text: String, line: usize) -> Command {
    Command { line, text, prompt: "$ ".into(), target: SHELL.into(), ..Command::default() }
}

/// Adds the lines of an output block, of which the first has the index `line`.
fn append_output(command: &mut Command, lines: &[String], line: usize) {
    if command.output.is_empty() {
        command.output_line = line;
    } else {
        command.has_split_output = true;
        command.output.push("...".into());
        let length = line.saturating_sub(command.output_line).max(command.output.len());
        command.output.resize(length, String::new());
    }
    command.output.extend_from_slice(lines);
}

/// The command to which an output block after `blocks` belongs.
fn previous_command(blocks: &mut [Block]) -> Result<&mut Command, &'static str> {
    let follows_output = blocks.last().is_some_and(|it| it.kind == BlockKind::Output);
    let block =
        blocks.iter_mut().rfind(|it| it.kind != BlockKind::Output || !it.commands.is_empty());
    match block.and_then(|it| it.commands.last_mut()) {
        Some(command) if follows_output || command.output.is_empty() => Ok(command),
        Some(_) => Err("the previous command shows its output already; write output=\"COMMAND\""),
        None => Err("the previous live block has no command; write output=\"COMMAND\""),
    }
}
