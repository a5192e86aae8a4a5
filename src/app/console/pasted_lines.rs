//! Splits pasted or typed text into commands: prompts are removed, and continued lines are joined.
//!
//! Text with prompts is a transcript. Its other lines are output, and are counted but not run.

use super::shell::command::is_for_a_shell;
use crate::shell::is_incomplete;

/// For whom a command is, as far as its prompt says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Reader {
    /// Whoever has the keyboard.
    Any,
    Shell,
    /// `redis-cli`, connected to this `host:port`.
    Redis(String),
}

/// One command, perhaps of several lines.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Command {
    pub(crate) text: String,
    pub(crate) reader: Reader,
}

/// What a text holds.
#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) struct Commands {
    pub(crate) complete: Vec<Command>,
    /// The beginning of a command that needs more lines.
    pub(crate) unfinished: Option<Command>,
    /// How many lines were taken for output.
    pub(crate) skipped: usize,
}

/// The prompt that a line begins with, and the rest. `hash`: whether `# ` is one, rather than a comment.
fn split_prompt(line: &str, hash: bool) -> Option<(Reader, &str)> {
    let line = line.trim_start();
    let (end, sign) = line.char_indices().find(|(_, letter)| "$#%>❯".contains(*letter))?;
    let (before, after) = (&line[..end], &line[end + sign.len_utf8()..]);
    let after = if before.is_empty() && sign == '$' {
        after.strip_prefix('>').unwrap_or(after)
    } else {
        after
    };
    let is_drive = before.trim_start_matches("PS ").get(1..3) == Some(":\\");
    let address = before.split(['[', '(']).next().unwrap_or(before);
    let is_redis = address
        .rsplit_once(':')
        .is_some_and(|(host, port)| !host.contains(' ') && port.parse::<u16>().is_ok());
    let names_machine = before.split_whitespace().count() <= 3 && !is_for_a_shell(before)
        || before
            .split_whitespace()
            .next()
            .is_some_and(|first| first.contains('@') && !first.contains('='))
        || before.starts_with(['/', '~']) && before.ends_with(' ') && sign == '#';
    let first = before.trim_start_matches('(').split([' ', ':']).next().unwrap_or_default();
    let reader = match sign {
        '>' if is_redis => Reader::Redis(address.to_owned()),
        '>' if is_drive => Reader::Shell,
        _ if !after.is_empty() && !after.starts_with(' ') => return None,
        '>' if before.is_empty() || before == "redis" => Reader::Any,
        '#' if before.is_empty() => return hash.then_some((Reader::Shell, after.trim_start())),
        '>' => return None,
        _ if before.is_empty() => Reader::Shell,
        _ if names_machine
            && (first.contains('@') || first.starts_with(['/', '~']) || first.contains("sh-")) =>
        {
            Reader::Shell
        }
        _ => return None,
    };
    Some((reader, after.trim_start()))
}

/// Splits `text`. `begun` is what was typed before it; `for_shell`: whether a shell has the keyboard.
pub(crate) fn split(text: &str, begun: Option<Command>, for_shell: bool) -> Commands {
    let text = text
        .replace(['\u{a0}', '\u{202f}'], " ")
        .replace(['\u{200b}', '\u{feff}'], "")
        .replace("\r\n", "\n");
    let lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let is_root_line = |line: &&str| {
        line.trim_start()
            .strip_prefix("# ")
            .is_some_and(|rest| rest.starts_with("docker") || rest.starts_with("redis-"))
    };
    let hash = lines.iter().any(is_root_line) && !lines.iter().any(|line| is_for_a_shell(line));
    let is_comment = |line: &str| {
        line.trim().is_empty()
            || line.trim_start().starts_with("```")
            || !hash && line.trim_start().starts_with('#')
    };
    let first = lines.iter().find(|line| !is_comment(line));
    let mut is_transcript =
        begun.is_none() && first.is_some_and(|line| split_prompt(line, hash).is_some());
    let mut found = Commands { unfinished: begun, ..Commands::default() };
    for line in lines {
        let mut command = match (found.unfinished.take(), split_prompt(line, hash)) {
            (Some(begun), _) => {
                let line = line
                    .strip_prefix('>')
                    .filter(|_| is_transcript)
                    .map_or(line, |rest| rest.strip_prefix(' ').unwrap_or(rest));
                Command { text: joined(&begun.text, line), ..begun }
            }
            (None, _) if is_comment(line) => continue,
            (None, Some((_, ""))) => continue,
            (None, Some((reader, rest))) => {
                is_transcript |= matches!(reader, Reader::Redis(_));
                Command { text: rest.to_owned(), reader }
            }
            (None, None) if is_transcript => {
                found.skipped += 1;
                continue;
            }
            (None, None) => Command { text: line.to_owned(), reader: Reader::Any },
        };
        let is_shell = match command.reader {
            Reader::Any => for_shell || is_for_a_shell(&command.text),
            Reader::Shell => true,
            Reader::Redis(_) => false,
        };
        // Web pages leave spaces behind a backslash; PowerShell and cmd continue with other signs.
        if let Some(start) = [" \\", " `", " ^"]
            .iter()
            .find_map(|sign| command.text.trim_end().strip_suffix(sign))
            .filter(|_| is_shell)
        {
            command.text = format!("{start} \\");
        }
        if is_shell && is_incomplete(&command.text) {
            found.unfinished = Some(command)
        } else {
            found.complete.push(command)
        }
    }
    found
}

/// A command and its next line. A continued line outside of a here-document becomes one line.
fn joined(begun: &str, line: &str) -> String {
    match begun.strip_suffix(" \\") {
        Some(start) if !begun.contains("<<") => format!("{start} {}", line.trim_start()),
        _ => format!("{begun}\n{line}"),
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
