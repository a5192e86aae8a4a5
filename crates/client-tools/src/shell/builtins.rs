//! The shell's builtins, such as `cd`, `export`, `read`, `exit` and `source`.

use super::parse::is_name;
use super::print;
use super::run::Shell;
use crate::shell::replay_log::{ShellFlow, ShellStop, Syscall};
use std::sync::Arc;

impl Shell<'_> {
    /// Runs a builtin and returns its exit code; `None` if `name` is not a builtin.
    #[expect(clippy::too_many_lines, reason = "a table: what each of them does")]
    pub(super) fn builtin(&mut self, name: &str, words: &[String]) -> ShellFlow<Option<i32>> {
        let first = words.first().map_or("", String::as_str);
        let number = || first.parse::<i32>().ok();
        let status = self.state.status;
        let code = match name {
            ":" | "true" => 0,
            "false" => 1,
            "shopt" => self.shopt(words),
            "trap" if self.interactive => self.trap(words),
            "exit" => return Err(ShellStop::Exit(number().unwrap_or(status) & 255)),
            "return" => return Err(ShellStop::Return(number().unwrap_or(status) & 255)),
            "break" => return Err(ShellStop::Break(number().unwrap_or(1).unsigned_abs())),
            "continue" => return Err(ShellStop::Continue(number().unwrap_or(1).unsigned_abs())),
            "echo" => {
                self.print_stdout(&print::echo(words, self.state.is_bash && !self.state.xpg_echo))?;
                0
            }
            "printf" => {
                match words {
                    [flag, name, rest @ ..] if flag == "-v" => {
                        let text = print::printf(rest)?;
                        self.charge_steps(text.len() / 64)?;
                        self.state.set(name, text);
                    }
                    _ => self.print_stdout(&print::printf(words)?)?,
                }
                0
            }
            "test" => i32::from(!self.test(words)?),
            "[" => i32::from(!self.test(words.strip_suffix(&["]".to_owned()]).unwrap_or(words))?),
            "cd" => self.change_dir(first)?,
            "pwd" => {
                self.print_stdout(&format!("{}\n", self.state.folder))?;
                0
            }
            "exec" if words.is_empty() => 0,
            "exec" => {
                let words = if first == "-a" { words.get(2..).unwrap_or_default() } else { words };
                self.call(words)?;
                return Err(ShellStop::Exit(self.state.status));
            }
            "eval" => {
                self.eval(&words.join(" "))?;
                self.state.status
            }
            "." | "source" => return self.source(words).map(Some),
            "export" | "readonly" | "local" | "declare" | "typeset" => {
                self.declare(name == "export", words)?;
                0
            }
            "unset" => {
                for name in words {
                    if name.contains('[') {
                        self.note_unsupported(&format!("unset {name}"));
                    }
                    Arc::make_mut(&mut self.state.variables).remove(name);
                    Arc::make_mut(&mut self.state.functions).remove(name);
                }
                0
            }
            "shift" => {
                let by = number().unwrap_or(1).unsigned_abs() as usize;
                let has_enough = by < self.state.args.len();
                let args = Arc::make_mut(&mut self.state.args);
                args.drain(1..(1 + by).min(args.len()).max(1));
                i32::from(!has_enough)
            }
            "set" => {
                self.set_options(words);
                0
            }
            "let" => {
                let mut value = 0;
                for word in words {
                    value = super::arithmetic::value(&mut self.state, word)?.unwrap_or(0);
                }
                i32::from(value == 0)
            }
            "read" if self.state.reads_terminal => self.read_terminal(words)?,
            "read" => self.read_line(words)?,
            "mapfile" | "readarray" => {
                if self.state.reads_terminal
                    || words.iter().any(|word| word.starts_with('-') && word != "-t")
                {
                    self.note_unsupported(&format!("{name} {}", words.join(" ")));
                }
                let input = self.take_input();
                let name = words.iter().rfind(|word| !word.starts_with('-')).cloned();
                let values = input.lines().map(str::to_owned).collect();
                let variable = super::state::Variable { values: Arc::new(values), exported: false };
                let name = name.unwrap_or_else(|| "MAPFILE".into());
                Arc::make_mut(&mut self.state.variables).insert(name, variable);
                0
            }
            "wait" | "fg" => {
                if 0 < self.state.servers && !self.state.background {
                    self.syscall(Syscall::BlockForever)?;
                }
                0
            }
            "command" | "type" | "which" if name != "command" || first == "-v" || first == "-V" => {
                let mut exit_code = 0;
                for word in words.iter().filter(|word| !word.starts_with('-')) {
                    if self.is_known(word) {
                        self.print_stdout(&format!("/usr/local/bin/{word}\n"))?
                    } else {
                        self.note_unsupported(word);
                        exit_code = 1
                    }
                }
                exit_code
            }
            _ => return Ok(None),
        };
        Ok(Some(code))
    }

    fn change_dir(&mut self, to: &str) -> ShellFlow<i32> {
        let to = match to {
            "" => self.state.get("HOME").unwrap_or("/root").to_owned(),
            "-" => self.state.get("OLDPWD").unwrap_or("/").to_owned(),
            _ => to.to_owned(),
        };
        if !self.state.is_folder(&to) {
            self.check_path("cd", &to);
            self.print_error(&format!("sh: cd: can't cd to {to}: No such file or directory\n"))?;
            return Ok(2);
        }
        let to = self.state.absolute_path(&to);
        let before = std::mem::replace(&mut self.state.folder, to);
        self.state.set("OLDPWD", before);
        Ok(0)
    }

    fn source(&mut self, words: &[String]) -> ShellFlow<i32> {
        let path = words.first().map_or("", String::as_str);
        let Some(text) = self.state.read(path) else {
            self.note_unsupported(&format!("source {path}"));
            self.print_error(&format!("sh: .: {path}: not found\n"))?;
            return if self.state.is_bash { Ok(1) } else { Err(ShellStop::Exit(2)) };
        };
        self.state.status = 0;
        let text = self.script_text(path, &text);
        match self.eval(&text) {
            Err(ShellStop::Return(code)) => Ok(code),
            other => other.map(|()| self.state.status),
        }
    }

    /// Makes variables local, saving their outer values.
    pub(super) fn make_local<'a>(&mut self, words: impl Iterator<Item = &'a String>) {
        for name in words.filter_map(|word| word.split('=').next()).filter(|name| is_name(name)) {
            let outer = self.state.variables.get(name).cloned();
            // In bash a local variable begins without a value.
            let is_local = self
                .state
                .shadowed
                .iter()
                .skip(self.state.first_local.unwrap_or(0))
                .any(|it| it.0 == name);
            if self.state.is_bash
                && !is_local
                && let Some(variable) = Arc::make_mut(&mut self.state.variables).get_mut(name)
            {
                variable.values = Arc::default();
            }
            self.state.shadowed.push((name.to_owned(), outer));
        }
    }

    /// `export A=b C`
    fn declare(&mut self, exports: bool, words: &[String]) -> ShellFlow<()> {
        let exports = exports || words.iter().any(|word| word == "-x");
        let flags = || words.iter().filter(|word| word.starts_with('-'));
        if let Some(flag) = flags().find(|flag| flag.contains(['i', 'n', 'l', 'u', 'p', 'F'])) {
            self.note_unsupported(&format!("declare {flag}"));
        }
        if self.interactive && flags().any(|flag| flag.contains('A')) {
            self.not_simulated("declare -A")?;
            return Err(ShellStop::Exit(self.state.status));
        }
        if exports && words.is_empty() {
            return self.call(&["env".to_owned()]);
        }
        for word in words.iter().filter(|word| !word.starts_with('-')) {
            let (name, value) = match word.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (word.as_str(), None),
            };
            if !is_name(name) {
                continue;
            }
            if let Some(value) = value {
                self.state.set(name, value.to_owned());
            }
            if exports {
                self.state.export(name);
            }
        }
        Ok(())
    }

    /// `read -r a b`: a line of the input, its last name taking the rest.
    pub(super) fn read_line(&mut self, words: &[String]) -> ShellFlow<i32> {
        let (mut names, mut is_array) = (Vec::new(), false);
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match word.strip_prefix('-') {
                Some(flags) => {
                    is_array |= flags.contains('a');
                    if flags.contains(['n', 'd', 'u', 'N']) {
                        self.note_unsupported(&format!("read {word}"));
                    }
                    if flags.ends_with(['p', 't', 'n', 'd', 'u', 'N']) {
                        words.next();
                    }
                }
                None => names.push(word.clone()),
            }
        }
        if names.is_empty() {
            names.push("REPLY".into());
        }
        let input = self.state.input.clone();
        let (line, rest) = input.split_once('\n').unwrap_or((&input, ""));
        self.charge_steps(line.len() / 64 + rest.len() / super::budget::COPIED_BYTES_PER_STEP)?;
        let is_at_eof = !input.contains('\n') && (self.interactive || input.is_empty());
        if !self.state.has_endless_input() {
            self.state.input = rest.into();
        }
        let separators = self.state.get("IFS").unwrap_or(" \t\n").to_owned();
        let is_separator = |letter: char| separators.contains(letter);
        let mut remaining =
            line.trim_matches(|letter: char| letter.is_whitespace() && is_separator(letter));
        if is_array {
            let values = remaining
                .split(is_separator)
                .filter(|word| !word.is_empty())
                .map(str::to_owned)
                .collect();
            let variable = super::state::Variable { values: Arc::new(values), exported: false };
            Arc::make_mut(&mut self.state.variables).insert(names.remove(0), variable);
            return Ok(i32::from(is_at_eof));
        }
        for (at, name) in names.iter().enumerate() {
            let value = match remaining.find(is_separator).filter(|_| at + 1 < names.len()) {
                Some(end) => {
                    let value = &remaining[..end];
                    let after = remaining[end..].chars().next().map_or(0, char::len_utf8);
                    remaining = remaining[end + after..]
                        .trim_start_matches(|c: char| c.is_whitespace() && is_separator(c));
                    value
                }
                None => std::mem::take(&mut remaining),
            };
            self.state.set(name, value.to_owned());
        }
        Ok(i32::from(is_at_eof))
    }
}
