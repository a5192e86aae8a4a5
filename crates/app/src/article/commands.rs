//! Splits the lines of an article's code block into commands, their output, and comments.
//!
//! A prompt always begins a command. A line without one is classified by its first word and by the command above it.

use super::compare::{ANY_TEXT, is_inspection, is_omission, is_prose};
use super::header::split_word;
use super::wait::{Timing, WaitComment, final_comments};
use super::{ReadError, plain_line};
use crate::session::block_command::{NOT_CONNECTED, is_redis};
use crate::simulation::console::shell::command::is_shell_command;
use slotlab_client_tools::shell::is_incomplete;
use slotlab_client_tools::shell::prompt::{
    Pattern, Prompt, is_comment, split_prompt, without_continuation_prompt,
};
use slotlab_engine::script::DIRECTIVES;

pub(super) const SHELL: &str = "shell";
pub(super) const MAX_COMMANDS: usize = 2000;
/// Bounds the search for the end of a command, which reads all of it again for each line.
const MAX_CONTINUATION_LINES: usize = 200;

/// A command after a root prompt. `# ` counts as a prompt in a block that has such a line and no other shell command.
static ROOT_COMMAND: Pattern = Pattern::new(
    r"^\s*# +(?:(?:\S*/)?(?:redis|valkey)-(?:cli(?: +-| +ping$| +cluster \w+$|$)|server +(?:--|\S+\.conf))|docker(?:[ -]compose)? [a-z]+(?: +-| +\S+$|$))",
);
/// A line that is a reply, and never a command.
static REPLY: Pattern = Pattern::new(
    r"^\s*(?:(?:OK|PONG|QUEUED|\.+|…)$|\((?:integer|nil|error|empty|double)\b|\([\d.]+s\)|\d+[)#] |-> |>>> |\[(?:OK|ERR|WARNING|\+|\.\.)\])",
);
/// The shape of a Redis command. After a reply, such a line is probably a command even if Redis does not know it.
static REQUEST: Pattern = Pattern::new(r"^(?:\d+ )?(?:[a-z][a-z.]+|[A-Z][A-Z.]+) [^ ]");
/// A shell command even in the midst of a program's output.
static TOOL_CALL: Pattern = Pattern::new(
    r"^(?:(?:sudo|winpty) +)?(?:(?:\S*/)?(?:redis|valkey)-(?:cli(?:$| [-a-zA-Z$\\])|server (?:--|\S+\.conf)|benchmark -|trib\.rb [a-z])|docker(?:-compose)? [-a-uw-z]|sleep \d|(?:cd|mkdir|cat|echo) \S|for \w+ in )",
);
/// Output that a shell would accept: a path, or fields as in `id=3 addr=...`.
static DATA: Pattern =
    Pattern::new(r#"^(?:/[^ .]*$|[a-z]+=(?:"[^"$]*"|[^ $]*) [a-z]+=|\([^ ]*\)$)"#);
/// Commands that the shell does not list among its programs.
static OTHER_COMMAND: Pattern = Pattern::new(
    r"^(?:[Ss]tart-[Ss]leep|timeout|brew|apt|apt-get|yum|gem|npm|pip3?|python3?|ruby|kubectl|helm|ssh|su|systemctl|tar|test -\w|exit|clear|help|pushd|popd|declare|trap|nohup|supervisord|redis-trib\.rb|valkey-benchmark|\[\[? \S+|\{ \S+|\$\{?[A-Za-z_]+\}?)(?: |$)",
);
/// A line of output that includes what the user typed.
static ANSWER: Pattern = Pattern::new(
    r"^\s*(?:[A-Z>].*(?:\? |'yes' to accept\)|assword: )|Source node #|\^C$|(?:yes|no)$)",
);
static COMMENTED_REPLY: Pattern = Pattern::new(
    r#"^(?:[^#]*\s)?(?:#|//) *(?:[=-]+>|→|(?:[Ee]rror|[Oo]utput|[Rr]esult|[Rr]eturns):|(?:\S+(?::|：) *)?(?:(?:OK|PONG|QUEUED|\d+)$|(?:1\) )?"|\((?:integer|nil|error|empty)\b|\[?(?:OK\]|ERR|MOVED \d|CLUSTERDOWN|CROSSSLOT)|(?:role|cluster_\w+):\w))"#,
);
/// A redis-cli that shows a prompt.
static INTERACTIVE_CLI: Pattern = Pattern::new(
    r"^[^|]*-cli(?:\.exe)?(?: +(?:-[hpanu]|--user|--pass) +\S+| +-[c23]| +--raw| +--no-[a-z-]+)*(?: +#.*)?$",
);
static BARE_ANSWER: Pattern = Pattern::new(r"^(?:yes|no|all|done|\d+|[0-9a-f]{40})$");
/// The output of a command with one of these words may quote other commands.
const PRINTERS: &str =
    "cat echo printf grep head tail sed awk history make bash sh help --help logs inspect --format";

/// A command with the output that the article shows for it.
#[derive(Clone, Default, Debug)]
pub struct Command {
    /// The index of its first line.
    pub line: usize,
    /// The prompt before it in that line.
    pub prompt: String,
    /// The command, with continued lines joined.
    pub text: String,
    /// The target that its prompt names: `shell`, a node's `host:port` or port, or nothing.
    pub target: String,
    /// The output lines that the article shows.
    pub output: Vec<String>,
    /// The index of the first output line.
    pub output_line: usize,
    /// Whether its output is checked. False if it has neither a prompt nor output.
    pub is_compared: bool,
    /// A line of the block that holds the output, without the margin of a list or quotation.
    pub source: String,
    /// The index of the `source` line.
    pub source_line: usize,
    /// Whether lines may be missing before and after the output.
    pub is_excerpt: bool,
    /// Whether the output is in several blocks. It then has `...` and empty lines in place of the text between them.
    pub has_split_output: bool,
    /// Whether the next command is only an answer, as in `> yes`.
    pub is_answered_next: bool,
    /// The lines below `vi FILE`, which are the file's content and not output.
    pub typed_lines: Vec<String>,
    /// The id of the message that says why it is not run.
    pub skip_reason: Option<&'static str>,
    /// The rule for how long to wait before it.
    pub timing: Timing,
    /// Whether a comment before it resembles a wait, although none is stated.
    pub has_unclear_wait: bool,
    /// Whether the host in its prompt cannot be the author's machine. It may still be a container.
    pub(crate) is_other_host: bool,
    /// The comments about waiting right above it, such as `# After 10 seconds`.
    pub(super) wait_comments: Vec<WaitComment>,
    /// A comment about waiting at the end of its line.
    pub(super) trailing_wait_comment: Option<WaitComment>,
    /// Whether it is typed into an interactive redis-cli that was started without `-c`.
    pub ignores_redirects: bool,
}

impl Command {
    /// The first line of its text, by which a report names it.
    pub fn first_line(&self) -> &str {
        self.text.lines().next().unwrap_or_default()
    }

    /// The command with its waits and its prompt, and the lines of its output that answer questions.
    pub(super) fn editable(&self) -> String {
        let answers = self.output.iter().filter(|line| ANSWER.is_match(line));
        let mut waits = String::new();
        for WaitComment { text, .. } in &self.wait_comments {
            waits.extend([if is_comment(text) { "" } else { "// " }, text, "\n"]);
        }
        answers
            .fold(format!("{waits}{}{}", self.prompt, self.text), |text, line| text + "\n" + line)
    }

    fn is_shell(&self) -> bool {
        self.target == SHELL || self.target.is_empty() && is_shell_line(&self.text)
    }

    /// Whether a line without a prompt is the next command, rather than more of this one's output.
    fn ends_before(&self, line: &str, next: &str) -> bool {
        let (text, is_shell) = (line.trim_start(), self.is_shell());
        if is_comment(line) || is_reply(line) || line.contains(" not simulated") {
            return false;
        }
        if self.opens_editor() {
            let is_script = self.text.ends_with(".sh") || !self.prompt.is_empty();
            return !is_script && line == text && !line.contains('=') && is_shell_line(line);
        }
        let has_output = self.output.iter().any(|it| !is_comment(it));
        let has_reply = || !next.trim_start().starts_with(['.', '…', '[']) && is_reply(next);
        // Sentences begin with words such as "Set" and "Type" too.
        let name = split_word(line).0;
        let has_one_case = !name.contains(char::is_lowercase) || !name.contains(char::is_uppercase);
        let is_request = has_one_case && is_redis(name);
        if !self.prompt.is_empty() {
            let is_request = is_request && (has_reply() || !is_shell && name != line && has_output);
            return (is_request || TOOL_CALL.is_match(line)) && !self.may_print_commands();
        }
        if is_shell && has_output {
            let is_call = || !is_redis(name) && line.contains(' ') && is_command(line);
            let is_request =
                is_request && (has_reply() || self.output.iter().all(|it| is_reply(it)));
            return is_request || TOOL_CALL.is_match(text) || line == text && is_call();
        }
        let may_ask = self.text.contains("--cluster ") && !self.text.contains('|')
            || BARE_ANSWER.is_match(&self.text);
        let follows_reply = !is_shell
            && self.output.iter().all(|it| is_comment(it) || is_reply(it) && !it.starts_with('.'));
        is_command(text)
            || follows_reply && REQUEST.is_match(text)
            || may_ask && BARE_ANSWER.is_match(text)
            || !is_shell && next.trim_start().starts_with("(error)")
    }

    /// At `not connected>`, redis-cli tries the server of its previous prompt again.
    fn keep_lost_server(&mut self, previous: Option<&Command>) {
        if let Some(previous) =
            previous.filter(|it| !it.is_shell() && !it.text.starts_with("connect "))
            && self.prompt.trim() == NOT_CONNECTED
            && is_redis(split_word(&self.text).0)
        {
            self.target.clone_from(&previous.target);
        }
    }

    fn opens_editor(&self) -> bool {
        file_command(&self.text).is_some_and(|(program, _)| program != "cat")
    }

    /// Removes a trailing comment that the program would take for arguments, unless the article shows that it does.
    fn remove_comment(&mut self) {
        let name = split_word(&self.text).0.to_ascii_lowercase();
        let shows_error = self.output.first().is_some_and(|it| it.contains("(error) ERR "));
        if shows_error
            || ["echo", "sort", "sort_ro"].contains(&name.as_str())
            || self.text.contains('\n')
        {
            return;
        }
        let signs = [" // ", "  -> ", "  <- ", " # "];
        for sign in &signs[..signs.len() - usize::from(self.is_shell())] {
            let end = self.text.find(sign).filter(|end| !is_incomplete(&self.text[..*end]));
            self.text
                .truncate(end.map_or(self.text.len(), |end| self.text[..end].trim_end().len()));
        }
    }

    fn may_print_commands(&self) -> bool {
        let program = self.text.split('|').next().unwrap_or_default().to_ascii_lowercase();
        let prints = |word: &str| word.ends_with(".sh") || PRINTERS.split(' ').any(|it| it == word);
        !program.contains(" -it ") && program.split_whitespace().any(prints)
    }
}

/// The commands in `lines`, of which the first has the index `offset`.
pub(super) fn read(
    lines: &[String],
    offset: usize,
    warnings: &mut Vec<(usize, String)>,
) -> Result<Vec<Command>, ReadError> {
    split(lines, offset, Command::ends_before, warnings)
}

/// The commands of a reader's edit, which has no output other than answers.
pub(super) fn read_edited(text: &str) -> Result<Vec<Command>, ReadError> {
    let lines: Vec<String> = text.split('\n').map(plain_line).collect();
    let is_next: EndsBefore =
        |_, line, _| !is_comment(line) && (!ANSWER.is_match(line) || is_redis(split_word(line).0));
    let commands = split(&lines, 0, is_next, &mut Vec::new())?;
    Ok(commands.into_iter().map(|it| Command { is_compared: false, ..it }).collect())
}

type EndsBefore = fn(&Command, &str, &str) -> bool;

fn split(
    lines: &[String],
    offset: usize,
    ends_before: EndsBefore,
    warnings: &mut Vec<(usize, String)>,
) -> Result<Vec<Command>, ReadError> {
    let has_shell_prompt = |line| prompt_of(line, false).is_some_and(|(target, _)| target == SHELL);
    let is_root = lines.iter().any(|line| ROOT_COMMAND.is_match(line))
        && !lines
            .iter()
            .any(|line| TOOL_CALL.is_match(line.trim_start()) || has_shell_prompt(line));
    let (mut commands, mut next) = (Vec::new(), 0);
    while let Some(source) = lines.get(next) {
        let (line, (target, rest)) =
            (offset + next, prompt_of(source, is_root).unwrap_or(("", source)));
        let (prompt, text) = (&source[..source.len() - rest.len()], rest.trim());
        next += 1;
        if is_comment(text) || text.starts_with('#') {
            continue;
        }
        if prompt.is_empty() && is_reply(text) {
            warnings.push((line, "this output follows no command, so it is not compared".into()));
            continue;
        }
        if prompt.is_empty() && is_prose(text) && !is_command(text) {
            warnings.push((line, "this line is taken for prose, so it is not run".into()));
            continue;
        }
        if commands.len() == MAX_COMMANDS {
            return Err(ReadError::over_limit(line, "cluster", MAX_COMMANDS, "commands"));
        }
        let [prompt, text, target, source] = [prompt, text, target, source].map(str::to_owned);
        let mut command =
            Command { line, prompt, text, target, source, source_line: line, ..Command::default() };
        command.keep_lost_server(commands.last());
        let previous_end = commands.last().map_or(0, |it: &Command| it.output_line - offset);
        command.wait_comments = final_comments(&lines[previous_end..next - 1]);
        if command.is_shell() {
            next += join_lines(&mut command, &lines[next..])?;
        }
        command.output_line = offset + next;
        while let Some(line) = lines.get(next)
            && prompt_of(line, is_root).is_none()
            && !ends_before(&command, line, lines.get(next + 1).map_or("", String::as_str))
        {
            command.output.push(line.clone());
            check_output_limit(&command)?;
            next += 1;
        }
        warnings.extend(commented_reply(&command));
        while command.output.pop_if(|line| is_comment(line)).is_some() {}
        command.is_compared = !command.prompt.is_empty() || !command.output.is_empty();
        command.trailing_wait_comment = trailing_comment(&command.text).and_then(WaitComment::read);
        command.remove_comment();
        if command.opens_editor() {
            (command.typed_lines, command.is_compared) =
                (std::mem::take(&mut command.output), false);
        }
        commands.push(command);
    }
    Ok(commands)
}

/// The warning for a command whose only reply is in a comment. It is not an error, because the comment may describe
/// another case.
fn commented_reply(command: &Command) -> Option<(usize, String)> {
    let mut lines = std::iter::once((command.line, &command.source))
        .chain((command.output_line..).zip(&command.output));
    if !command.output.iter().all(|it| is_comment(it)) {
        return None;
    }
    let (line, _) = lines.find(|it| it.1.contains(['#', '/']) && COMMENTED_REPLY.is_match(it.1))?;
    Some((line, "a reply in a comment is not compared; write it as redis-cli prints it".into()))
}

/// The comment at the end of a command of one line.
fn trailing_comment(text: &str) -> Option<&str> {
    let (command, comment) = text.rsplit_once(" #").or_else(|| text.rsplit_once(" // "))?;
    (!text.contains('\n') && !is_incomplete(command)).then_some(comment)
}

/// Sets [`Command::is_answered_next`].
pub(super) fn link_answers<'a>(commands: impl DoubleEndedIterator<Item = &'a mut Command>) {
    let mut is_answer = false;
    for command in commands.rev() {
        command.is_answered_next =
            std::mem::replace(&mut is_answer, BARE_ANSWER.is_match(&command.text));
    }
}

/// Sets [`Command::ignores_redirects`] after a redis-cli without `-c`, except at prompts that go on to follow a redirect.
pub(super) fn link_clients<'a>(commands: impl DoubleEndedIterator<Item = &'a mut Command>) {
    let (mut later_commands, mut redirected_targets) = (Vec::<&mut Command>::new(), Vec::new());
    for command in commands.rev() {
        if let Some((_, options)) = command.text.split_once("-cli")
            && INTERACTIVE_CLI.is_match(&command.text)
        {
            for next in later_commands.drain(..) {
                next.ignores_redirects = !options.split(' ').any(|it| it == "-c");
            }
            redirected_targets.clear();
        } else if !command.is_shell() {
            let first = command.output.iter().find(|it| !is_comment(it)).map_or("", |it| it.trim());
            if first.starts_with("->") || first.starts_with(ANY_TEXT) || is_omission(first) {
                redirected_targets.push(command.target.clone());
            } else if first.starts_with("(error) MOVED") || first.starts_with("(error) ASK") {
                redirected_targets.retain(|it| *it != command.target);
            }
            if !redirected_targets
                .iter()
                .any(|it| it.ends_with(&command.target) || command.target.ends_with(it))
            {
                later_commands.push(command);
            }
        }
    }
}

/// The program and the file of a command that only shows or edits one file.
pub(super) fn file_command(text: &str) -> Option<(&str, &str)> {
    let (program, name) = split_word(text.trim_start_matches("sudo "));
    let is_plain =
        !name.is_empty() && !name.contains([' ', '<', '>', '|', '$', '*', '{', '"', '\'']);
    (is_plain && ["vi", "vim", "nano", "cat"].contains(&program)).then_some((program, name))
}

/// Rejects overlong output, to bound the work of a comparison.
pub(super) fn check_output_limit(command: &Command) -> Result<(), ReadError> {
    const MAX_OUTPUT_LINES: usize = 6000;
    if MAX_OUTPUT_LINES < command.output.len() {
        let unit = "lines; shorten it with ...";
        return Err(ReadError::over_limit(command.line, "output", MAX_OUTPUT_LINES, unit));
    }
    Ok(())
}

/// The [`Command::target`] of a line with a prompt, and its command.
fn prompt_of(line: &str, is_root: bool) -> Option<(&str, &str)> {
    let target_of = |name: &str| if matches!(name, "shell" | "sh" | "bash") { SHELL } else { "" };
    match split_prompt(line, is_root) {
        Some((Prompt::Redis(address), command)) => Some((address, command)),
        Some((Prompt::Shell | Prompt::Unspaced, command)) => Some((SHELL, command)),
        Some((Prompt::Plain, command)) => Some((target_of(line.split('>').next()?), command)),
        // Without a space after it, or with one before it, only a known command makes `>` a prompt.
        None => {
            let (name, command) = line.split_once('>')?;
            let (name, command) = (name.trim(), command.trim_start());
            let is_prompt =
                matches!(name, "" | "redis" | "valkey" | "shell") && is_command(command);
            is_prompt.then(|| (target_of(name), command))
        }
    }
}

fn is_reply(line: &str) -> bool {
    let text = line.trim_start();
    // Quoted values are checked without a pattern, because they may be too long for one.
    text.starts_with('"') && text.ends_with('"') && !text.replace("\\\"", "").contains("\" ")
        || REPLY.is_match(text)
}

fn is_shell_line(text: &str) -> bool {
    is_shell_command(text)
        || text.starts_with("echo ")
        || text.ends_with(" \\")
        || is_inspection(text)
}

fn is_command(text: &str) -> bool {
    let name = split_word(text).0;
    is_redis(name)
        || DIRECTIVES.iter().any(|it| it.name == name && it.is_live())
        || is_shell_line(text) && !DATA.is_match(text)
        || OTHER_COMMAND.is_match(text)
}

/// Appends the continuation lines of a shell command, and returns their number. A command that never ends gets none.
fn join_lines(command: &mut Command, following: &[String]) -> Result<usize, ReadError> {
    let (mut text, mut joined_count) = (command.text.clone(), 0);
    loop {
        let continued = [" \\", " `", " ^"].iter().find_map(|sign| text.strip_suffix(sign));
        if continued.is_none() && !is_incomplete(&text) {
            command.text = text;
            return Ok(joined_count);
        }
        let Some(line) = following.get(joined_count) else { return Ok(0) };
        if joined_count == MAX_CONTINUATION_LINES {
            return Err(ReadError::over_limit(
                command.line,
                "command",
                joined_count,
                "continuation lines",
            ));
        }
        let line = if command.prompt.is_empty() { line } else { without_continuation_prompt(line) };
        text = match continued.filter(|_| !text.contains("<<")) {
            Some(start) => format!("{} {}", start.trim_end(), line.trim()),
            None => format!("{text}\n{line}"),
        };
        joined_count += 1;
    }
}
