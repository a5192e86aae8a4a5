//! Programs that work on text, line by line.

use super::budget::{WIDEST, afford};
use super::regex::Regex;
use super::run::Shell;
use super::tape::{ShellFlow, Syscall};
use super::tools::split;
use super::{awk, sed};
use crate::words::order::Arrange;

/// The most lines that a program makes out of nothing.
const MOST_LINES: u64 = 20_000;
/// How often `yes` says it: whoever asks asks less often.
const YES: usize = 16;

impl Shell<'_> {
    /// What a program reads: these files, or else its input. `None`: one is missing, and it said so.
    fn text_of(&mut self, program: &str, paths: &[&str]) -> ShellFlow<Option<String>> {
        if paths.is_empty() {
            return Ok(Some(std::mem::replace(&mut self.state.input, "".into()).to_string()));
        }
        let mut all = String::new();
        for path in paths {
            let path = if *path == "-" { "/dev/stdin" } else { path };
            let Some(text) = self.state.read(path) else {
                self.err(&format!("{program}: {path}: No such file or directory\n"))?;
                return Ok(None);
            };
            self.spend(text.len() / 64)?;
            all += &text;
        }
        Ok(Some(all))
    }

    /// The exit code of a program that works on text; `None` if it is not known.
    #[expect(clippy::too_many_lines, reason = "a table: what each of them does")]
    pub(super) fn text_tool(&mut self, name: &str, words: &[String]) -> ShellFlow<Option<i32>> {
        match name {
            "grep" | "egrep" | "fgrep" => return self.grep(name, words),
            "sed" => return self.sed(words),
            "awk" | "gawk" | "mawk" => return self.awk(words),
            "seq" => return self.seq(words).map(Some),
            "expr" => return self.expr(words).map(Some),
            _ => {}
        }
        let with_value = match name {
            "cut" => "dfcb",
            "head" | "tail" => "nc",
            "sort" => "kt",
            _ => "",
        };
        let (options, others) = split(words, with_value);
        let value = |wanted: char| {
            options.iter().find(|(option, _)| *option == wanted).map(|(_, value)| *value)
        };
        let has = |wanted: char| value(wanted).is_some();
        let text = match name {
            "yes" => {
                let word = if words.is_empty() { "y".into() } else { words.join(" ") };
                let text = format!("{word}\n").repeat(YES);
                self.out(&text)?;
                return Ok(Some(0));
            }
            "tr" | "tee" | "envsubst" => self.text_of(name, &[])?,
            // The old way to say how many: `head -1`.
            "tail" if has('f') || has('F') => {
                self.ask(Syscall::Forever)?;
                None
            }
            _ => self.text_of(name, &others)?,
        };
        let Some(text) = text else { return Ok(Some(1)) };
        let lines = || text.lines();
        let joined =
            |lines: Vec<&str>| lines.iter().map(|line| format!("{line}\n")).collect::<String>();
        let count = || {
            let old = options
                .iter()
                .map(|(option, _)| *option)
                .filter(char::is_ascii_digit)
                .collect::<String>();
            value('n').unwrap_or(if old.is_empty() { "10" } else { &old }).to_owned()
        };
        let said = match name {
            "cat" => text,
            "tee" => {
                others.iter().for_each(|path| self.state.write(path, &text, has('a')));
                text
            }
            "envsubst" => self.filled(&text, others.first().copied()),
            "tr" => translated(&text, has('d'), has('s'), &others),
            "head" => {
                let count = count();
                let all: Vec<&str> = lines().collect();
                let most = match count.strip_prefix('-') {
                    Some(less) => all.len().saturating_sub(less.parse().unwrap_or(0)),
                    None => count.parse().unwrap_or(10),
                };
                joined(all.into_iter().take(most).collect())
            }
            "tail" => {
                let count = count();
                let all: Vec<&str> = lines().collect();
                let from = match count.strip_prefix('+') {
                    Some(from) => from.parse::<usize>().unwrap_or(1).saturating_sub(1),
                    None => all.len().saturating_sub(count.parse().unwrap_or(10)),
                };
                joined(all.into_iter().skip(from).collect())
            }
            "wc" => {
                let counts = [
                    ('l', text.matches('\n').count()),
                    ('w', text.split_whitespace().count()),
                    ('c', text.len()),
                ];
                let all = !has('l') && !has('w') && !has('c');
                let wanted = counts.iter().filter(|(option, _)| all || has(*option));
                wanted.map(|(_, count)| count.to_string()).collect::<Vec<_>>().join(" ") + "\n"
            }
            "sort" => {
                let mut all: Vec<&str> = lines().collect();
                let number = |line: &&str| {
                    line.trim()
                        .split(|c: char| !c.is_ascii_digit())
                        .next()
                        .and_then(|n| n.parse::<u64>().ok())
                };
                if has('n') {
                    all.arrange_by(number)
                } else {
                    all.arrange(Ord::cmp)
                }
                if has('u') {
                    all.dedup();
                }
                if has('r') {
                    all.reverse();
                }
                joined(all)
            }
            "uniq" => {
                let mut all: Vec<&str> = lines().collect();
                all.dedup();
                joined(all)
            }
            "tac" => joined(lines().rev().collect()),
            "rev" => lines().map(|line| line.chars().rev().collect::<String>() + "\n").collect(),
            "cut" => {
                let between = value('d').unwrap_or("\t");
                let (list, letters) = match value('f') {
                    Some(list) => (list, false),
                    None => (value('c').or(value('b')).unwrap_or("1"), true),
                };
                lines().map(|line| cut(line, between, list, letters) + "\n").collect()
            }
            _ => return Ok(None),
        };
        self.out(&said)?;
        Ok(Some(0))
    }

    /// What `envsubst` makes of a text: only variables that programs see, only those that are asked for.
    fn filled(&self, text: &str, only: Option<&str>) -> String {
        let environment = self.state.environment();
        let mut out = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            out += before;
            let braced = after.starts_with('{');
            let start = usize::from(braced);
            let len = after[start..]
                .find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                .unwrap_or(after.len() - start);
            let name = &after[start..start + len];
            let closed = !braced || after[start + len..].starts_with('}');
            let wanted = only.is_none_or(|only| {
                only.contains(&format!("${name}")) || only.contains(&format!("${{{name}}}"))
            });
            if !closed || !wanted || !super::parse::is_name(name) {
                out.push('$');
                rest = after;
                continue;
            }
            out += environment.get(name).map_or("", String::as_str);
            rest = &after[start + len + start..];
        }
        out + rest
    }

    fn grep(&mut self, name: &str, words: &[String]) -> ShellFlow<Option<i32>> {
        let (options, mut others) = split(words, "emABC");
        let has = |wanted: char| options.iter().any(|(option, _)| *option == wanted);
        let given: Vec<&str> =
            options.iter().filter(|(option, _)| *option == 'e').map(|(_, value)| *value).collect();
        let wanted = if given.is_empty() {
            if others.is_empty() {
                return Ok(Some(2));
            }
            others.remove(0).to_owned()
        } else {
            given.join(if has('E') { "|" } else { "\\|" })
        };
        let Some(text) = self.text_of(name, &others)? else { return Ok(Some(2)) };
        let literal = has('F') || name == "fgrep";
        let extended = has('E') || has('P') || name == "egrep";
        let Some(regex) =
            Regex::new(&wanted, extended, has('i')).or_else(|| Regex::new("", true, false))
        else {
            return Ok(None);
        };
        let whole = |line: &str| !has('x') || line == wanted;
        let mut hits = Vec::new();
        for line in text.lines() {
            self.spend(1)?;
            let hit = if literal { line.contains(&wanted) } else { regex.is_in(line) };
            if (hit && whole(line)) != has('v') {
                hits.push(line);
            }
        }
        if let Some((_, most)) = options.iter().find(|(option, _)| *option == 'm') {
            hits.truncate(most.parse().unwrap_or(usize::MAX));
        }
        let said = if has('q') {
            String::new()
        } else if has('c') {
            format!("{}\n", hits.len())
        } else if has('o') && !literal {
            let parts = hits.iter().flat_map(|line| matches(&regex, line));
            parts.map(|part| part + "\n").collect()
        } else {
            hits.iter().map(|line| format!("{line}\n")).collect()
        };
        self.out(&said)?;
        Ok(Some(i32::from(hits.is_empty())))
    }

    fn sed(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let in_place = |word: &&String| word.starts_with("-i") || word.as_str() == "--in-place";
        let edits = words.iter().any(|word| in_place(&word));
        let words: Vec<String> = words.iter().filter(|word| !in_place(word)).cloned().collect();
        let (options, mut others) = split(&words, "ef");
        let has = |wanted: char| options.iter().any(|(option, _)| *option == wanted);
        let mut script = String::new();
        for (option, value) in &options {
            match option {
                'e' => script += &format!("{value}\n"),
                'f' => script += &self.state.read(value).unwrap_or_default(),
                _ => {}
            }
        }
        if script.is_empty() && !others.is_empty() {
            script = others.remove(0).to_owned();
        }
        let Some(commands) = sed::read(&script, has('E') || has('r')) else { return Ok(None) };
        let groups: Vec<Vec<&str>> =
            if edits { others.iter().map(|path| vec![*path]).collect() } else { vec![others] };
        for paths in groups {
            let Some(text) = self.text_of("sed", &paths)? else { return Ok(Some(2)) };
            self.spend(text.lines().count() * commands.len())?;
            let said = sed::run(&commands, &text, has('n'))?;
            match paths.first().filter(|_| edits) {
                Some(path) => {
                    self.spend(said.len() / 64)?;
                    self.state.write(path, &said, false);
                }
                None => self.out(&said)?,
            }
        }
        Ok(Some(0))
    }

    fn awk(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let (options, others) = split(words, "Fvf");
        let Some((script, paths)) = others.split_first() else { return Ok(None) };
        let between = options.iter().find(|(option, _)| *option == 'F').map(|(_, value)| *value);
        let set = options
            .iter()
            .filter(|(option, _)| *option == 'v')
            .filter_map(|(_, value)| value.split_once('='));
        let Some(program) = awk::read(script) else { return Ok(None) };
        let begins_only = program.reads_nothing();
        let text = if begins_only { Some(String::new()) } else { self.text_of("awk", paths)? };
        let Some(text) = text else { return Ok(Some(2)) };
        self.spend(text.lines().count() * 4)?;
        let Some((said, code)) = awk::run(&program, &text, between, set) else { return Ok(None) };
        self.out(&said)?;
        Ok(Some(code))
    }

    fn seq(&mut self, words: &[String]) -> ShellFlow<i32> {
        let (mut between, mut format, mut numbers) = ("\n".to_owned(), None, Vec::new());
        let mut wide = false;
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match word.as_str() {
                "-s" => between = words.next().cloned().unwrap_or_default(),
                "-f" => format = words.next().cloned(),
                "-w" => wide = true,
                _ => numbers.push(word.as_str()),
            }
        }
        let number = |at: usize| numbers.get(at).and_then(|text| text.parse::<i64>().ok());
        let (Some(first), second, third) = (number(0), number(1), number(2)) else { return Ok(1) };
        let (from, step, to) = match (second, third) {
            (None, _) => (1, 1, first),
            (Some(to), None) => (first, 1, to),
            (Some(step), Some(to)) => (first, step, to),
        };
        if step == 0 || MOST_LINES < to.abs_diff(from) / step.unsigned_abs() {
            return Ok(1);
        }
        let width = if wide { numbers.iter().map(|text| text.len()).max().unwrap_or(0) } else { 0 };
        let width = width.min(WIDEST);
        let values = std::iter::successors(Some(from), |value| value.checked_add(step))
            .take_while(|value| if 0 < step { *value <= to } else { to <= *value });
        let (mut text, mut bytes) = (Vec::new(), 0);
        for value in values {
            let line = match &format {
                Some(format) => super::print::printf(&[format.clone(), value.to_string()]),
                None => format!("{value:0width$}"),
            };
            bytes += line.len() + between.len();
            afford(bytes)?;
            text.push(line);
        }
        if !text.is_empty() {
            self.out(&(text.join(&between) + "\n"))?;
        }
        Ok(0)
    }

    /// `expr 1 + 2`
    fn expr(&mut self, words: &[String]) -> ShellFlow<i32> {
        let said = match words {
            [left, sign, right] if sign == "=" || sign == "!=" => {
                i64::from((left == right) == (sign == "=")).to_string()
            }
            [text, sign, wanted] if sign == ":" => {
                let letters: Vec<char> = text.chars().collect();
                let found = Regex::new(&format!("^{wanted}"), false, false)
                    .and_then(|regex| regex.find(&letters, 0));
                match found.as_deref() {
                    Some([_, Some((from, to)), ..]) => letters[*from..*to].iter().collect(),
                    Some([Some((from, to)), ..]) => (to - from).to_string(),
                    _ => "0".into(),
                }
            }
            _ => super::number::value(&mut self.state, &words.join(" ")).unwrap_or(0).to_string(),
        };
        self.out(&format!("{said}\n"))?;
        Ok(i32::from(said == "0" || said.is_empty()))
    }
}

/// All matches in a line.
fn matches(regex: &Regex, line: &str) -> Vec<String> {
    let letters: Vec<char> = line.chars().collect();
    let (mut all, mut at) = (Vec::new(), 0);
    while let Some((from, to)) = regex.find(&letters, at).and_then(|found| found[0]) {
        if from < to {
            all.push(letters[from..to].iter().collect());
        }
        at = to.max(from + 1);
        if letters.len() < at {
            break;
        }
    }
    all
}

/// `1,3-5`: whether it names this number.
fn names(list: &str, number: usize) -> bool {
    list.split(',').any(|range| match range.split_once('-') {
        None => range.parse() == Ok(number),
        Some((from, to)) => {
            from.parse().unwrap_or(1) <= number && number <= to.parse().unwrap_or(usize::MAX)
        }
    })
}

fn cut(line: &str, between: &str, list: &str, letters: bool) -> String {
    if letters {
        return line
            .chars()
            .zip(1..)
            .filter(|(_, at)| names(list, *at))
            .map(|(letter, _)| letter)
            .collect();
    }
    if between.is_empty() || !line.contains(between) {
        return line.to_owned();
    }
    let kept =
        line.split(between).zip(1..).filter(|(_, at)| names(list, *at)).map(|(part, _)| part);
    kept.collect::<Vec<_>>().join(between)
}

/// `tr a-z A-Z`, `tr -d '\n'`, `tr -s ' '`
fn translated(text: &str, deletes: bool, squeezes: bool, sets: &[&str]) -> String {
    let sets: Vec<Vec<char>> = sets.iter().map(|set| letters(set)).collect();
    let empty = Vec::new();
    let (from, to) = (sets.first().unwrap_or(&empty), sets.get(1).unwrap_or(&empty));
    let mut out = String::new();
    for letter in text.chars() {
        let at = from.iter().position(|other| *other == letter);
        let new = match at {
            Some(_) if deletes => continue,
            Some(at) => to.get(at).or(to.last()).copied().unwrap_or(letter),
            None => letter,
        };
        if squeezes && at.is_some() && out.ends_with(new) {
            continue;
        }
        out.push(new);
    }
    out
}

/// `a-z`, `\n`, `[:upper:]`
fn letters(set: &str) -> Vec<char> {
    let set =
        set.replace("[:upper:]", "A-Z").replace("[:lower:]", "a-z").replace("[:digit:]", "0-9");
    let set = set.replace("[:space:]", " \t\n\r").replace("[:blank:]", " \t");
    let mut all: Vec<char> = Vec::new();
    let mut rest = set.chars().peekable();
    while let Some(letter) = rest.next() {
        let letter = match letter {
            '\\' => super::syntax::unescaped(rest.next().unwrap_or('\\')),
            '-' if !all.is_empty() && rest.peek().is_some() => {
                let (from, to) = (*all.last().unwrap_or(&'-'), rest.next().unwrap_or('-'));
                all.extend((from..=to).skip(1).take(256));
                continue;
            }
            other => other,
        };
        all.push(letter);
    }
    all
}
