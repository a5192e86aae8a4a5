//! Keeps the part of a shell script, Dockerfile or Makefile that the simulation reads, and notes what it names.
//!
//! A script loses its comments, the values of variables that nothing reads, and the arguments of programs that are not
//! simulated. Its lines keep their numbers, because errors cite them.

use super::names::{file_name, is_name, is_name_char, references};
use super::usage::Usage;
use slotlab_client_tools::shell::{is_built_in, outline, program};
use std::ops::Range;

/// The simulated programs that the shell leaves to the terminal, or recognises by their arguments.
const PROGRAMS: &str = "redis-cli redis-server redis-sentinel docker docker-compose read ipconfig pgrep \
    kill pkill killall ruby gem";
/// Programs that only show their input.
const VIEWERS: [&str; 11] =
    ["cat", "echo", "env", "grep", "head", "less", "ls", "more", "printenv", "tail", "wc"];
/// On a line with one of these, a bare word may be a variable.
const BARE_READERS: [&str; 9] =
    ["((", "[[", "${!", "eval ", "let ", "printenv", "ENVIRON", " -e ", "--env"];
const QUOTES: [char; 2] = ['"', '\''];

/// Each range of a text with what replaces it.
type Edits = Vec<(Range<usize>, String)>;

impl Usage {
    /// A typed line.
    pub(super) fn reduce_line(&mut self, line: &str) -> String {
        let reduced = self.edited(line, true);
        if !only_prints(&reduced) {
            self.note_script(&reduced);
        }
        reduced
    }

    pub(super) fn reduce_script(&mut self, text: &str) -> String {
        let reduced = self.edited(text, true);
        self.note_script(&reduced);
        reduced
    }

    /// A container's command as one string, which no shell reads. It may continue the entrypoint.
    pub(super) fn reduce_command(&mut self, text: &str) -> String {
        let reduced = self.edited(text, false);
        self.note_script(&reduced);
        reduced
    }

    /// One argument of a program, which follows `before`.
    pub(super) fn reduce_argument(&mut self, before: &str, word: &str) -> String {
        if is_command_flag(before) || word.trim().contains('\n') {
            return self.reduce_script(word);
        }
        self.note_script(word);
        word.into()
    }

    /// Of an image in which nothing simulated runs, only the base stays.
    pub(super) fn reduce_dockerfile(&mut self, text: &str, is_simulated: bool) -> String {
        let mut kept = String::new();
        for instruction in joined_lines(text) {
            let (keyword, rest) =
                instruction.trim_start().split_once(' ').unwrap_or((&instruction, ""));
            let reduced = match keyword.to_ascii_uppercase().as_str() {
                "FROM" => Some(self.reduce_command(rest)),
                "ARG" | "ENV" if is_simulated || kept.lines().all(|it| it.starts_with("ARG")) => {
                    let (name, value) =
                        rest.trim().split_once(['=', ' ']).unwrap_or((rest.trim(), ""));
                    if rest.matches('=').count() <= 1 {
                        self.keeps_variable(name, value).then(|| rest.into())
                    } else {
                        Some(self.reduce_script(rest))
                    }
                }
                "HEALTHCHECK" | "LABEL" | "MAINTAINER" => None,
                _ if !is_simulated => None,
                "RUN" | "CMD" | "ENTRYPOINT" if !rest.starts_with(['[', '-']) => {
                    Some(self.reduce_script(rest))
                }
                _ => Some(self.reduce_command(rest)),
            };
            kept.extend(
                reduced.map(|rest| format!("{keyword} {rest}").trim_end().to_owned() + "\n"),
            );
        }
        kept
    }

    pub(super) fn reduce_makefile(&mut self, text: &str) -> String {
        let mut kept = String::new();
        for line in joined_lines(text) {
            let assigned = line.split_once('=').map(|(name, value)| {
                (name.trim_start_matches("export ").trim_end_matches([' ', ':', '?', '+']), value)
            });
            if let Some(recipe) = line.strip_prefix('\t') {
                let command = recipe.trim_start_matches(['@', '-', '+']);
                kept.extend([&line[..line.len() - command.len()], &self.reduce_script(command)]);
            } else if assigned
                .filter(|it| is_name(it.0))
                .is_none_or(|(name, value)| self.keeps_variable(name, value))
            {
                let line = line.split_once('#').map_or(line.clone(), |it| format!("{}\n", it.0));
                self.note_script(&line);
                kept += &line;
            }
        }
        kept
    }

    /// `is_script` is false for a text whose first word may be an argument, and in which `#` is an ordinary character.
    fn edited(&mut self, text: &str, is_script: bool) -> String {
        let (parsed, mut edits) = (outline(text), Edits::new());
        let defined =
            text.match_indices("()").filter_map(|it| text[..it.0].split_whitespace().next_back());
        let declared =
            text.split("function ").skip(1).filter_map(|it| it.split([' ', '(', '\n']).next());
        defined.chain(declared).for_each(|name| self.programs.add(name));
        for comment in parsed.comments.into_iter().filter(|_| is_script) {
            if !text[comment.clone()].starts_with("#!") || 0 < comment.start {
                let start = text[..comment.start].trim_end_matches([' ', '\t']).len();
                let end = comment.start + text[comment].trim_end_matches('\r').len();
                edits.push((start..end, String::new()));
            }
        }
        for words in &parsed.commands {
            self.edit_command(text, words, is_script, &mut edits);
        }
        for document in parsed.heredocs {
            self.edit_document(text, document, &mut edits);
        }
        edits.sort_by_key(|it| it.0.start);
        let (mut result, mut copied) = (String::new(), 0);
        for (range, new) in edits {
            if copied <= range.start {
                let lost_lines = text[range.clone()]
                    .matches('\n')
                    .count()
                    .saturating_sub(new.matches('\n').count());
                result.extend([&text[copied..range.start], &new, &"\\\n".repeat(lost_lines)]);
                copied = range.end;
            }
        }
        result + &text[copied..]
    }

    fn edit_command(
        &mut self,
        text: &str,
        words: &[Range<usize>],
        is_script: bool,
        edits: &mut Edits,
    ) {
        let word = |range: &Range<usize>| &text[range.clone()];
        let is_assignment =
            |it: &&Range<usize>| word(it).split_once('=').is_some_and(|it| is_name(it.0));
        let (assignments, words) = words.split_at(words.iter().take_while(is_assignment).count());
        assignments.iter().for_each(|it| self.edit_assignment(text, it, edits));
        let Some(name) = words.first().map(|it| program(word(it))) else { return };
        let is_unknown = is_script
            && 1 < words.len()
            && !self.programs.has(name)
            && !is_simulated(word(&words[0]));
        for (index, range) in words.iter().enumerate().skip(1) {
            let (argument, previous) = (word(range), word(&words[index - 1]));
            let is_redirected = text[range.end..].trim_start().starts_with('>');
            let is_shell = || words[..index].iter().any(|it| program(word(it)).ends_with("sh"));
            if is_unknown && !has_command(argument) {
                self.dropped.insert(argument.trim_matches(QUOTES).into());
                edits.push((
                    text[..range.start].trim_end_matches(' ').len()..range.end,
                    String::new(),
                ));
            } else if ["export", "local", "declare", "readonly", "env", "sudo"].contains(&name)
                || name.starts_with("docker") && ["-e", "--env", "--build-arg"].contains(&previous)
                || name == "echo"
                    && is_redirected
                    && argument
                        .trim_start_matches(QUOTES)
                        .starts_with(|it: char| it.is_ascii_uppercase())
            {
                self.edit_assignment(text, range, edits);
            } else if is_command_flag(previous)
                && is_shell()
                && 2 < argument.len()
                && !argument.contains("\\\"")
            {
                let inside = range.start + 1..range.end - 1;
                let script =
                    argument.strip_prefix(QUOTES).and_then(|it| it.strip_suffix(&argument[..1]));
                edits.extend(
                    script
                        .filter(|it| !it.contains(&argument[..1]))
                        .map(|it| (inside, self.edited(it, true))),
                );
            } else if index == 1 && [".", "source", "sh", "bash"].contains(&name) {
                self.scripts.add(file_name(argument.trim_matches(QUOTES)));
            } else if previous == "--env-file" {
                self.env_files.add(file_name(argument.trim_matches(QUOTES)));
            }
        }
    }

    /// Empties `NAME=value`, with or without quotes around it, if nothing reads that variable.
    fn edit_assignment(&mut self, text: &str, range: &Range<usize>, edits: &mut Edits) {
        let word = &text[range.clone()];
        let Some((name, value)) = word.trim_start_matches(QUOTES).split_once('=') else { return };
        if is_name(name) && !has_command(value) && !self.keeps_variable(name, value) {
            edits.push((range.clone(), format!("{name}=")));
        }
    }

    /// Empties the variables in a here-document, which may be an env file or a Compose file.
    fn edit_document(&mut self, text: &str, document: Range<usize>, edits: &mut Edits) {
        let mut end = document.start;
        for line in text[document].split_inclusive('\n') {
            end += line.len();
            let entry = line.trim_start_matches([' ', '\t', '-']).trim_start_matches("export ");
            let Some((name, value)) = entry.split_once(['=', ':']) else { continue };
            let is_variable = is_name(name) && !name.contains(char::is_lowercase);
            if is_variable && !has_command(value) && !self.keeps_variable(name, value) {
                let start = end - value.len();
                edits.push((start..start + value.trim_end().len(), String::new()));
            }
        }
    }

    /// Notes the variables and files that a script names.
    pub(super) fn note_script(&mut self, text: &str) {
        self.note_variables(text);
        self.note_files(text);
        for line in text.lines() {
            let reads_bare = BARE_READERS.iter().any(|it| line.contains(it));
            let mut before = "";
            for piece in line.split_inclusive(|it| !is_name_char(it)) {
                let word = piece.trim_end_matches(|it| !is_name_char(it));
                let is_assigned = piece.ends_with('=') && !line.contains("((");
                // An index or an offset, as in `${all[i]}`.
                let is_number = piece.ends_with([']', '}', ':']) && line.contains("${");
                if !is_assigned && (reads_bare || is_number) {
                    self.variables.add(word);
                }
                // The name of a variable that is computed, as in `name=PORT_$i`.
                if piece.ends_with("_$") && (text.contains("${!") || text.contains("eval ")) {
                    self.variables.add(&format!("{word}*"));
                }
                match (before, word) {
                    ("for" | "read", _) => self.defined.add(word),
                    (_, "make") => ["Makefile", "makefile", "GNUmakefile"]
                        .iter()
                        .for_each(|it| self.files.add(it)),
                    (_, "build") => self.files.add("Dockerfile"),
                    _ => {}
                }
                before = word;
            }
        }
    }

    pub(super) fn note_variables(&mut self, text: &str) {
        for command in text.split(['\n', ';']) {
            let is_echo = command.trim_start().starts_with("echo ") && !command.contains('|');
            for name in references(command) {
                self.variables.add(name);
                self.references[usize::from(!is_echo)].add(name);
            }
        }
    }

    /// Notes every word as the name of a file. A variable in it stands for any text.
    pub(super) fn note_files(&mut self, text: &str) {
        let mut plain = String::new();
        for (index, piece) in text.split('$').enumerate() {
            let rest = match piece.strip_prefix('{').and_then(|it| it.split_once('}')) {
                _ if index == 0 => piece,
                Some((inside, rest)) => {
                    inside
                        .split_once(['-', '='])
                        .iter()
                        .for_each(|it| self.files.add(file_name(it.1)));
                    rest
                }
                None => piece.trim_start_matches(is_name_char),
            };
            plain.extend([if index == 0 { "" } else { "*" }, rest]);
        }
        for word in plain
            .replace(QUOTES, "")
            .split(|it: char| it.is_whitespace() || ":=,;|&<>()[]{}`".contains(it))
        {
            let name = file_name(word);
            match word.strip_suffix(name).filter(|_| name.trim_matches('*').is_empty()) {
                Some(folder) => self.files.add(&format!("{}/*", file_name(folder))),
                // A bare prefix or suffix, as in `node$i`, is more often a host than a file.
                None if name.contains('*') && !word.contains(['.', '/']) => {}
                None => self.files.add(name),
            }
        }
    }
}

pub(super) fn has_command(word: &str) -> bool {
    word.contains("$(") || word.contains("<(") || word.contains('`')
}

/// Whether it is a shell's `-c`, alone or with other flags.
fn is_command_flag(word: &str) -> bool {
    word.strip_prefix('-').is_some_and(|it| it.contains('c') && it.len() < 5 && is_name(it))
}

/// True also for what may be a script or an argument.
fn is_simulated(word: &str) -> bool {
    let word = word.trim_start_matches("/usr").trim_start_matches("/bin/");
    let name = program(word);
    !word.starts_with(char::is_alphabetic)
        || word.contains(['.', '/', '$', '"', '\'', '\\', '\r'])
        || PROGRAMS.split(' ').any(|it| it == name)
        || is_built_in(name)
}

/// Whether a line only prints files or variables.
fn only_prints(line: &str) -> bool {
    let is_viewer = |command: &str| {
        let mut words = command.split_whitespace();
        let first = words.next().unwrap_or_default();
        VIEWERS.contains(&first)
            || first.starts_with("docker")
                && command.contains(" exec ")
                && words.any(|it| VIEWERS.contains(&it))
    };
    !line.contains(['>', ';', '&', '\n'])
        && !has_command(line)
        && !line.contains("-cli")
        && line.split('|').all(is_viewer)
}

/// The lines without comment lines, each with the lines that continue it.
fn joined_lines(text: &str) -> Vec<String> {
    let mut joined: Vec<String> = Vec::new();
    for line in text.split_inclusive('\n').filter(|it| !it.trim_start().starts_with('#')) {
        match joined.last_mut().filter(|it| it.trim_end().ends_with('\\')) {
            Some(last) => *last += line,
            None => joined.push(line.into()),
        }
    }
    joined
}
