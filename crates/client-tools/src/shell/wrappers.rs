//! `env` and `xargs`: programs that run another one with other variables or arguments.

use super::parse;
use super::run::Shell;
use super::tape::ShellFlow;

impl Shell<'_> {
    /// `env A=b program words`
    pub(super) fn with_environment(&mut self, words: &[String]) -> ShellFlow<()> {
        let before = self.state.variables.clone();
        let mut words = words;
        while let [first, rest @ ..] = words {
            match first.split_once('=') {
                Some((name, value)) if parse::is_name(name) => {
                    self.state.set(name, value.to_owned());
                    self.state.export(name);
                }
                _ if first.starts_with('-') => {}
                _ => break,
            }
            words = rest;
        }
        if words.is_empty() {
            let all = self.state.environment().into_iter();
            let text: String = all.map(|(name, value)| format!("{name}={value}\n")).collect();
            self.out(&text)?;
            self.state.status = 0;
        } else {
            self.call(words)?;
        }
        self.state.variables = before;
        Ok(())
    }

    /// `xargs [-r] [-n 1] [-L 1] [-d ,] [-I{}] program words`
    pub(super) fn xargs(&mut self, words: &[String]) -> ShellFlow<()> {
        let (mut at, mut each, mut mark, mut between) = (0, usize::MAX, None, None);
        let (mut by_line, mut may_be_empty) = (false, self.interactive);
        while let Some(flag) = words.get(at).filter(|word| word.starts_with('-')) {
            at += 1;
            let mut value = || match flag.get(2..).filter(|value| !value.is_empty()) {
                Some(value) => value.to_owned(),
                None => {
                    at += 1;
                    words.get(at - 1).cloned().unwrap_or_default()
                }
            };
            match flag.get(..2).unwrap_or_default() {
                "-n" => each = value().parse().unwrap_or(1),
                "-L" => (each, by_line) = (value().parse().unwrap_or(1), true),
                "-I" => mark = Some(value()),
                "-i" => mark = Some("{}".to_owned()),
                "-d" => between = value().replace("\\n", "\n").chars().next(),
                "-0" => between = Some('\0'),
                "-P" => _ = value(),
                "-r" => may_be_empty = false,
                _ if flag == "--no-run-if-empty" => may_be_empty = false,
                _ => return self.unknown(&format!("xargs {flag}")),
            }
        }
        let input = std::mem::replace(&mut self.state.input, "".into());
        let mut command = words.get(at..).unwrap_or_default().to_vec();
        if command.is_empty() {
            command.push("echo".into());
        }
        let items: Vec<&str> = match between {
            Some(between) => input.split_terminator(between).collect(),
            None if by_line || mark.is_some() => {
                input.lines().filter(|line| !line.is_empty()).collect()
            }
            None => input.split_whitespace().collect(),
        };
        let each = if mark.is_some() { 1 } else { each.clamp(1, items.len().max(1)) };
        let mut groups: Vec<&[&str]> = items.chunks(each).collect();
        groups.extend((items.is_empty() && may_be_empty && mark.is_none()).then_some(&[][..]));
        for group in groups {
            let argv = match &mark {
                Some(mark) => {
                    let marks: usize = command.iter().map(|word| word.matches(mark).count()).sum();
                    self.spend(1 + marks.saturating_mul(group[0].len()) / 64)?;
                    command.iter().map(|word| word.replace(mark, group[0])).collect()
                }
                None => {
                    self.spend(command.len())?;
                    let split = |item: &&str| words_of(item, by_line);
                    command.iter().cloned().chain(group.iter().flat_map(split)).collect::<Vec<_>>()
                }
            };
            self.call(&argv)?;
        }
        Ok(())
    }
}

/// The arguments that an item of `xargs` stands for.
fn words_of(item: &str, is_line: bool) -> Vec<String> {
    if is_line {
        item.split_whitespace().map(str::to_owned).collect()
    } else {
        vec![item.to_owned()]
    }
}
