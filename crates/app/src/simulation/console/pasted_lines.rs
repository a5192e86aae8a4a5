//! Splits pasted or typed text into commands: prompts are removed, and continued lines are joined.
//!
//! Text with prompts is a transcript. Its other lines are output, and are counted but not run.

use super::shell::command::is_shell_command;
use slotlab_client_tools::shell::is_incomplete;
use slotlab_client_tools::shell::prompt::{Prompt, without_continuation_prompt};

/// The program that a command is meant for, according to its prompt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Recipient {
    /// The foreground program.
    Any,
    Shell,
    /// `redis-cli`, connected to this `host:port` or port.
    Redis(String),
}

/// One command, perhaps of several lines.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Command {
    pub(crate) text: String,
    pub(crate) recipient: Recipient,
}

/// The result of splitting a text into commands.
#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) struct Commands {
    pub(crate) complete: Vec<Command>,
    /// The beginning of a command that needs more lines.
    pub(crate) unfinished: Option<Command>,
    /// The number of lines that were skipped as output.
    pub(crate) skipped: usize,
}

/// The prompt that a line begins with, and the rest. Without `hash_is_prompt`, `# ` starts a comment.
fn split_prompt(line: &str, hash_is_prompt: bool) -> Option<(Recipient, &str)> {
    let (prompt, command) =
        slotlab_client_tools::shell::prompt::split_prompt(line.trim_start(), hash_is_prompt)?;
    let recipient = match prompt {
        Prompt::Redis(address) => Recipient::Redis(address.to_owned()),
        // Typed lines come here too: `$cli ping` has a variable, and `ls> file` a redirection.
        Prompt::Unspaced if !is_shell_command(command) => return None,
        Prompt::Plain if is_shell_command(&line.replacen('>', " >", 1)) => return None,
        Prompt::Shell | Prompt::Unspaced => Recipient::Shell,
        Prompt::Plain => Recipient::Any,
    };
    Some((recipient, command.trim_start()))
}

/// Splits `text` into commands. `pending` is an unfinished command before it; `for_shell` is true if a shell is in the
/// foreground.
pub(crate) fn split(text: &str, pending: Option<Command>, for_shell: bool) -> Commands {
    let text = text
        .replace(['\u{a0}', '\u{202f}'], " ")
        .replace(['\u{200b}', '\u{feff}'], "")
        .replace("\r\n", "\n");
    let lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let is_tool =
        |text: &str| ["docker", "redis-", "valkey-"].iter().any(|it| text.starts_with(it));
    let is_root_line = |line: &&str| {
        split_prompt(line, false).is_none()
            && split_prompt(line, true).is_some_and(|(_, it)| is_tool(it))
    };
    let hash_is_prompt =
        lines.iter().any(is_root_line) && !lines.iter().any(|line| is_shell_command(line));
    let is_comment = |line: &str| {
        slotlab_client_tools::shell::prompt::is_comment(line)
            && split_prompt(line, hash_is_prompt).is_none()
            || line.trim_start().starts_with("```")
            || !hash_is_prompt && line.trim_start().starts_with('#')
    };
    let first = lines.iter().find(|line| !is_comment(line));
    let mut is_transcript =
        pending.is_none() && first.is_some_and(|line| split_prompt(line, hash_is_prompt).is_some());
    let mut commands = Commands { unfinished: pending, ..Commands::default() };
    for line in lines {
        let mut command = match (commands.unfinished.take(), split_prompt(line, hash_is_prompt)) {
            (Some(pending), _) => {
                let line = if is_transcript { without_continuation_prompt(line) } else { line };
                Command { text: joined(&pending.text, line), ..pending }
            }
            (None, _) if is_comment(line) => continue,
            (None, Some((_, ""))) => continue,
            (None, Some((recipient, rest))) => {
                is_transcript |= matches!(recipient, Recipient::Redis(_));
                Command { text: rest.to_owned(), recipient }
            }
            (None, None) if is_transcript => {
                commands.skipped += 1;
                continue;
            }
            (None, None) => Command { text: line.to_owned(), recipient: Recipient::Any },
        };
        let is_shell = match command.recipient {
            Recipient::Any => for_shell || is_shell_command(&command.text),
            Recipient::Shell => true,
            Recipient::Redis(_) => false,
        };
        // Web pages leave spaces after a backslash; PowerShell and cmd use other continuation characters.
        if let Some(start) = [" \\", " `", " ^"]
            .iter()
            .find_map(|sign| command.text.trim_end().strip_suffix(sign))
            .filter(|_| is_shell)
        {
            command.text = format!("{start} \\");
        }
        if is_shell && is_incomplete(&command.text) {
            commands.unfinished = Some(command)
        } else {
            commands.complete.push(command)
        }
    }
    commands
}

/// A command and its next line. A continued line outside of a here-document becomes one line.
fn joined(command: &str, line: &str) -> String {
    match command.strip_suffix(" \\") {
        Some(start) if !command.contains("<<") => format!("{start} {}", line.trim_start()),
        _ => format!("{command}\n{line}"),
    }
}

#[cfg(test)]
mod tests {
    use super::split;

    fn check(text: &str, wanted: &[&str], skipped: usize) {
        let found = split(text, None, false);
        let commands: Vec<&str> =
            found.complete.iter().map(|command| command.text.as_str()).collect();
        assert_eq!(
            (&commands[..], found.skipped, found.unfinished),
            (wanted, skipped, None),
            "{text}"
        );
    }

    #[test]
    fn prompts_are_removed_and_output_is_not_run() {
        for prompt in [
            "$ ",
            "$> ",
            "# ",
            "% ",
            "> ",
            "me@pc:~/a$ ",
            "me@pc:~/redis-cluster$ ",
            "[root@pc redis]# ",
            "me@mac redis % ",
            "C:\\Work\\a> ",
            "PS C:\\a b>",
            "/data # ",
            "bash-5.1# ",
        ] {
            check(
                &format!("{prompt}docker ps\r\nCONTAINER ID\r\n{prompt}docker kill a\r\n"),
                &["docker ps", "docker kill a"],
                1,
            );
        }
        check(
            "127.0.0.1:7001> set a \"it's\"\nOK\nnode-1:6379(TX)> get a",
            &["set a \"it's\"", "get a"],
            1,
        );
    }

    #[test]
    fn signs_of_a_command_are_no_prompt() {
        for line in [
            "set price 5$ x",
            "echo a@b > file",
            "set me@pc 100% x",
            "cat /etc/hosts # why",
            "set a:1> b",
            "./run.sh # go",
        ] {
            check(line, &[line], 0);
        }
        check("redis-cli\n127.0.0.1:6379> ping\nPONG", &["redis-cli", "ping"], 1);
        check("# docker compose up comes later\ndocker ps", &["docker ps"], 0);
    }

    #[test]
    fn continued_lines_are_one_command() {
        check(
            "redis-cli --cluster create \\ \n  a:1 `\n  b:2\nget a",
            &["redis-cli --cluster create a:1 b:2", "get a"],
            0,
        );
        check(
            "$ for i in 1 2; do\n> echo $i\n> done\n1\n2",
            &["for i in 1 2; do\necho $i\ndone"],
            2,
        );
        check(
            "cat > a <<EOF\n# kept\nport 1\nEOF\nls",
            &["cat > a <<EOF\n# kept\nport 1\nEOF", "ls"],
            0,
        );
        assert!(split("for i in 1 2; do", None, false).unfinished.is_some());
    }
}
