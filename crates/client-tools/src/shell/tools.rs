//! Simulates the utilities that cluster projects call for files, DNS, ports and time. Text utilities are in `text`.

use super::run::Shell;
use crate::shell::replay_log::{ShellFlow, Syscall, SyscallResult};
use slotlab_common::primitives::Millis;

/// The names of all simulated utilities.
pub(super) const NAMES: [&str; 55] = [
    "sleep", "date", "hostname", "getent", "dig", "nslookup", "host", "nc", "ncat", "ping", "cat",
    "cp", "mv", "rm", "rmdir", "mkdir", "touch", "ls", "mktemp", "tee", "install", "find",
    "basename", "dirname", "realpath", "readlink", "seq", "yes", "id", "whoami", "uname", "nproc",
    "expr", "grep", "egrep", "fgrep", "sed", "awk", "gawk", "mawk", "cut", "tr", "head", "tail",
    "wc", "sort", "uniq", "envsubst", "tac", "rev", "ps", "pidof", "paste", "nl", "column",
];

/// A sleep of this many seconds (about a year) or more lasts for ever.
const MAX_SLEEP_S: f64 = 3e7;

/// Splits arguments into options and operands. `with_value` lists the options that take a value.
pub(super) fn split<'a>(
    words: &'a [String],
    with_value: &str,
) -> (Vec<(char, &'a str)>, Vec<&'a str>) {
    let (mut options, mut operands, mut at) = (Vec::new(), Vec::new(), 0);
    while let Some(word) = words.get(at) {
        at += 1;
        match word.strip_prefix('-').filter(|flags| !flags.is_empty()) {
            Some("-") => {
                operands.extend(words[at..].iter().map(String::as_str));
                break;
            }
            Some(long) if long.starts_with('-') => options.push(('-', &long[1..])),
            Some(flags) => {
                for (start, flag) in flags.char_indices() {
                    let rest = &flags[start + flag.len_utf8()..];
                    if !with_value.contains(flag) {
                        options.push((flag, ""));
                        continue;
                    }
                    let value = if rest.is_empty() {
                        at += 1;
                        words.get(at - 1).map_or("", String::as_str)
                    } else {
                        rest
                    };
                    options.push((flag, value));
                    break;
                }
            }
            None => operands.push(word.as_str()),
        }
    }
    (options, operands)
}

/// A duration such as `1.5` or `2m`, in seconds.
pub(super) fn parse_seconds(span: &str) -> Option<f64> {
    let (number, unit) = match span.chars().last() {
        Some(unit @ ('s' | 'm' | 'h' | 'd')) => (&span[..span.len() - 1], unit),
        _ => (span, 's'),
    };
    let unit_seconds = match unit {
        'm' => 60.0,
        'h' => 3600.0,
        'd' => 86_400.0,
        _ => 1.0,
    };
    Some(number.parse::<f64>().ok()? * unit_seconds)
}

/// Whether a program is known by this name.
pub fn is_program(name: &str) -> bool {
    NAMES.contains(&name)
}

impl Shell<'_> {
    /// Runs a utility and returns its exit code; `None` if it is not simulated.
    #[expect(clippy::too_many_lines, reason = "a table: what each of them does")]
    pub(super) fn tool(&mut self, name: &str, words: &[String]) -> ShellFlow<Option<i32>> {
        if !NAMES.contains(&name) {
            return Ok(None);
        }
        let (options, operands) = split(words, "");
        let has = |wanted: char| options.iter().any(|(option, _)| *option == wanted);
        let first = operands.first().copied().unwrap_or_default();
        let code = match name {
            "cat" => {
                operands
                    .iter()
                    .filter(|it| **it != "-")
                    .for_each(|path| self.check_path(name, path));
                return self.text_tool(name, words);
            }
            "sleep" => self.sleep(&operands)?,
            "date" => return self.date(words),
            // The host has no address until it is asked for one.
            "hostname"
                if self.interactive
                    && self.start.addresses.is_empty()
                    && (has('i') || has('I')) =>
            {
                return Ok(None);
            }
            "hostname" => {
                let start = self.start;
                let text = if has('i') || has('I') {
                    start.addresses.join(" ")
                } else {
                    start.hostname.clone()
                };
                self.print_stdout(&format!("{text}\n"))?;
                0
            }
            "getent" | "dig" | "nslookup" | "host" => self.look_up(name, &operands)?,
            "nc" | "ncat" => return self.netcat(words),
            "ping" => self.ping(words)?,
            "cp" | "mv" | "install" if !has('d') => self.copy(name, &operands)?,
            // A setup script runs a second time, on the files that it has generated.
            "mkdir" if options.is_empty() && !self.interactive => {
                self.make_new_folders(&operands)?
            }
            "mkdir" | "install" => {
                operands.iter().for_each(|path| self.state.make_folder(path));
                0
            }
            "rm" | "rmdir" => {
                let mut code = 0;
                for path in &operands {
                    self.check_path(name, path);
                    if !self.remove_path(path) && !has('f') {
                        self.print_error(&format!(
                            "{name}: cannot remove '{path}': No such file or directory\n"
                        ))?;
                        code = 1;
                    }
                }
                code
            }
            "touch" => {
                operands.iter().for_each(|path| self.state.write(path, "", true));
                0
            }
            "mktemp" => {
                let path = format!("/tmp/tmp.{}", self.state.blocks_entered);
                if has('d') {
                    self.state.make_folder(&path)
                } else {
                    self.state.write(&path, "", false)
                }
                self.print_stdout(&format!("{path}\n"))?;
                0
            }
            "ls" => return self.ls(words),
            "find" => return self.find_files(words),
            "basename" => {
                let name = first.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
                let name = operands.get(1).and_then(|end| name.strip_suffix(end)).unwrap_or(name);
                self.print_stdout(&format!("{name}\n"))?;
                0
            }
            "dirname" => {
                let folder =
                    first.trim_end_matches('/').rsplit_once('/').map_or(".", |(folder, _)| folder);
                self.print_stdout(&format!("{}\n", if folder.is_empty() { "/" } else { folder }))?;
                0
            }
            "realpath" | "readlink" => {
                self.print_stdout(&format!("{}\n", self.state.absolute_path(first)))?;
                0
            }
            "id" | "whoami" | "uname" | "nproc" => {
                let (user, id) = self.user();
                let text = match name {
                    "id" if has('n') => user,
                    "id" if has('u') || has('g') => id.to_string(),
                    "id" => format!("uid={id}({user}) gid={id}({user}) groups={id}({user})"),
                    "whoami" => user,
                    "nproc" => "4".to_owned(),
                    _ => "Linux".to_owned(),
                };
                self.print_stdout(&(text + "\n"))?;
                0
            }
            "ps" | "pidof" => i32::from(self.state.servers == 0),
            _ => return self.text_tool(name, words),
        };
        Ok(Some(code))
    }

    fn sleep(&mut self, spans: &[&str]) -> ShellFlow<i32> {
        if spans.is_empty() && self.interactive {
            return self.print_error("sleep: missing operand\n").map(|()| 1);
        }
        let mut seconds = 0.0;
        for span in spans {
            let Some(number) = parse_seconds(span) else {
                self.print_error(&format!("sleep: invalid time interval '{span}'\n"))?;
                return Ok(1);
            };
            seconds += number;
        }
        if seconds < MAX_SLEEP_S {
            self.syscall(Syscall::Sleep(Millis((seconds.max(0.0) * 1000.0) as u64)))?;
        } else {
            self.syscall(Syscall::BlockForever)?;
        }
        Ok(0)
    }

    /// The first address of a hostname.
    pub(super) fn resolve(&mut self, name: &str) -> ShellFlow<Option<String>> {
        Ok(self.resolve_all(name)?.into_iter().next())
    }

    /// The addresses of a hostname. A scaled service has one for each container.
    fn resolve_all(&mut self, name: &str) -> ShellFlow<Vec<String>> {
        if name == self.start.hostname && !name.is_empty() {
            return Ok(self.start.addresses.iter().take(1).cloned().collect());
        }
        match self.syscall(Syscall::Resolve(name.to_owned()))? {
            SyscallResult::Resolved(Some(addresses)) => {
                Ok(addresses.split(' ').map(str::to_owned).collect())
            }
            _ => Ok(Vec::new()),
        }
    }

    /// `getent hosts a b`, `dig +short a`
    fn look_up(&mut self, program: &str, words: &[&str]) -> ShellFlow<i32> {
        let short = words.contains(&"+short");
        let names = match (program, words) {
            ("getent", [_database, names @ ..]) => names,
            _ => words,
        };
        let mut code = 0;
        for name in names
            .iter()
            .filter(|name| !name.starts_with(['+', '@']) && (program == "getent" || **name != "A"))
        {
            let addresses = self.resolve_all(name)?;
            if addresses.is_empty() {
                code = if program == "getent" { 2 } else { 1 };
            } else if program == "nslookup" {
                self.print_stdout("Server:\t\t127.0.0.11\nAddress:\t127.0.0.11#53\n\n")?;
            }
            for address in addresses {
                let text = match program {
                    "getent" if words.first().is_some_and(|base| base.starts_with("ahosts")) => {
                        format!(
                            "{address:<15} STREAM {name}\n{address:<15} DGRAM  \n{address:<15} RAW    \n"
                        )
                    }
                    "getent" => format!("{address:<15} {name}\n"),
                    "dig" if short => format!("{address}\n"),
                    "dig" => format!("{name}.\t\t\t600\tIN\tA\t{address}\n"),
                    "host" => format!("{name} has address {address}\n"),
                    _ => format!("Name:\t{name}\nAddress: {address}\n"),
                };
                self.print_stdout(&text)?;
            }
        }
        // dig exits with 0 even if it finds nothing.
        Ok(if program == "dig" { 0 } else { code })
    }

    /// Runs `nc -z host port`. Other uses of `nc` are not simulated.
    fn netcat(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let (options, operands) = split(words, "wipqs");
        let [host, port, ..] = operands.as_slice() else { return Ok(None) };
        let Ok(port) = port.parse() else { return Ok(None) };
        if !options.iter().any(|(option, _)| *option == 'z') {
            return Ok(None);
        }
        self.is_open(host, port).map(|open| Some(i32::from(!open)))
    }

    /// Whether a TCP port accepts connections.
    pub(super) fn is_open(&mut self, host: &str, port: u16) -> ShellFlow<bool> {
        let answer = self.syscall(Syscall::ProbePort { host: host.to_owned(), port })?;
        Ok(answer == SyscallResult::Done(true))
    }

    /// `mkdir` without options. Which empty folders an image has is not known, so only one with files is an error.
    fn make_new_folders(&mut self, paths: &[&str]) -> ShellFlow<i32> {
        let mut code = 0;
        for path in paths {
            let prefix = format!("{}/", self.state.absolute_path(path));
            if self.state.files.keys().any(|file| file.starts_with(&prefix)) {
                self.print_error(&format!(
                    "mkdir: cannot create directory '{path}': File exists\n"
                ))?;
                code = 1;
            }
            self.state.make_folder(path);
        }
        Ok(code)
    }

    fn copy(&mut self, name: &str, paths: &[&str]) -> ShellFlow<i32> {
        let Some((to, from)) = paths.split_last() else { return Ok(1) };
        self.check_path(name, to);
        let is_into_folder = self.state.is_folder(to) || 1 < from.len() || to.ends_with('/');
        let mut code = 0;
        for path in from {
            self.check_path(name, path);
            let file_name = path.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
            let to = if is_into_folder {
                format!("{}/{file_name}", to.trim_end_matches('/'))
            } else {
                (*to).to_owned()
            };
            let source = self.state.absolute_path(path);
            let prefix = format!("{source}/");
            let copies: Vec<(String, std::sync::Arc<str>)> = self
                .state
                .files
                .iter()
                .filter(|(path, _)| **path == source || path.starts_with(&prefix))
                .map(|(path, text)| (format!("{to}{}", &path[source.len()..]), text.clone()))
                .collect();
            self.charge_steps(copies.len())?;
            if copies.is_empty() && !self.state.is_folder(path) {
                self.print_error(&format!(
                    "{name}: cannot stat '{path}': No such file or directory\n"
                ))?;
                code = 1;
            }
            if self.state.is_folder(path) {
                self.state.make_folder(&to);
            }
            for (path, text) in copies {
                self.state.write(&path, &text, false);
            }
            if name == "mv" {
                self.remove_path(path);
            }
        }
        Ok(code)
    }
}
