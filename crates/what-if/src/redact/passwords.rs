//! Finds the passwords that a run uses, and replaces each by a numbered placeholder.
//!
//! A password is a value that reaches a server's configuration, `AUTH` or `redis-cli -a`, directly or through variables
//! and files. One that a script assembles keeps its form, with a placeholder for each part.

use super::conf_text::{
    MASK, PASSWORD_DIRECTIVES, PASSWORD_RULES, USER, is_password_directive, quoted, user_lines,
    words,
};
use super::content::{Content, Item, visit_spec};
use super::names::{file_name, references};
use super::report::rejected_passwords;
use super::scan::{Candidate, candidates, is_hash};
use super::script::has_command;
use super::usage::{Names, Usage, redis_name};
use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::inputs::IMAGE_SCRIPTS;
use slotlab_common::model::Config;
use slotlab_common::model::config::AclUser;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// Words that scripts, projects and reports use with their ordinary meaning. A password that equals one of them is not
/// replaced everywhere.
const COMMON_WORDS: &str = "redis valkey docker compose master replica slave default password pass \
    user node nodes host server data test true false done local admin root always postgres mysql \
    redis-cli redis-cluster cluster config auth ping pong hello info";

/// Shorter text around a variable in a password, as in `pw$i`, is not replaced.
const MIN_PART_BYTES: usize = 6;

/// What [`redact`](super::redact) has taken out of a recording. It changes other texts to match.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secrets {
    /// Passwords and hashes. The index is the number of the placeholder.
    passwords: Vec<String>,
    /// Those of them from which a script assembles another.
    parts: Vec<String>,
    /// The names of the project, its containers and its users.
    names: Vec<String>,
    /// The variables and files that are used in the place of a password.
    #[serde(skip)]
    sources: Vec<String>,
    /// Those of them that are only a part of it.
    #[serde(skip)]
    part_sources: Vec<String>,
    #[serde(skip)]
    defined: Names,
    /// The values that were left out.
    #[serde(skip)]
    pub(super) dropped: BTreeSet<String>,
    /// The values that a script only prints.
    #[serde(skip)]
    pub(super) printed: BTreeSet<String>,
}

impl Secrets {
    /// Finds and replaces the passwords.
    pub(super) fn apply(content: &mut Content, mut usage: Usage) -> Secrets {
        let sources = vec!["REDISCLI_AUTH".into()];
        let (defined, dropped, printed) = (usage.defined, usage.dropped, usage.printed);
        let mut secrets = Secrets { sources, defined, dropped, printed, ..Secrets::default() };
        for spec in [content.spec()].into_iter().chain(&usage.specs) {
            let containers = spec.containers.iter().flat_map(|it| [&it.name, &it.service]);
            secrets.names.extend(containers.chain([&spec.project]).cloned());
        }
        IMAGE_SCRIPTS.iter().for_each(|it| secrets.find_in(it));
        // An assignment may come before the use that shows it to be a password.
        let mut known_sources = 0;
        while known_sources < secrets.sources.len() {
            known_sources = secrets.sources.len();
            let mut is_asked = false;
            content.visit(&mut |item| secrets.find(item, &mut is_asked));
        }
        for spec in &mut usage.specs {
            visit_spec(spec, &mut |item| {
                if let Item::Server(_) = item {
                    secrets.find(item, &mut false);
                }
            });
        }
        if secrets.has_passwords() {
            content.visit(&mut |item| secrets.replace_in(item));
        }
        secrets
    }

    pub(super) fn has_passwords(&self) -> bool {
        !self.passwords.is_empty()
    }

    /// `is_asked` says that a program has prompted for a password, so that the next input is one.
    fn find(&mut self, item: Item<'_>, is_asked: &mut bool) {
        let mut add = |password: &str| {
            self.add(password);
            password.to_owned()
        };
        match item {
            Item::Password(password) => self.add(password),
            Item::Command(words) => map_command(words, &mut add),
            Item::Input(text) if !text.is_empty() && std::mem::take(is_asked) => self.add(text),
            Item::Input(text) => {
                text.lines().filter_map(words).for_each(|mut it| map_command(&mut it, &mut add));
            }
            Item::Argv(words) => {
                *is_asked = words.iter().any(|it| it.ends_with("askpass"));
                map_arguments(words, &mut add);
                words.iter().for_each(|it| self.find_in(it));
            }
            Item::Line(line) => {
                self.find_in(line);
                let reads_source = line
                    .split(' ')
                    .any(|word| self.sources.iter().any(|it| it == word.trim_end_matches(';')));
                *is_asked = line.contains("askpass") || line.contains("read ") && reads_source;
            }
            Item::Files(files) => {
                for (path, text) in files {
                    if self.sources.iter().any(|it| it == file_name(path))
                        && !text.trim().contains('\n')
                    {
                        self.add(text.trim());
                    }
                    self.find_in(text);
                }
            }
            Item::Variables(variables) => {
                for (name, value) in variables {
                    if self.is_source(name) {
                        self.add_value(name, value);
                    }
                    self.find_in(value);
                }
            }
            Item::Server(server) => {
                let rejected = server
                    .config_error
                    .iter()
                    .chain(&server.startup_error)
                    .flat_map(|it| rejected_passwords(it));
                passwords(&server.config).into_iter().chain(rejected).for_each(|it| self.add(&it));
                self.names.extend(user_lines(&server.config.others).map(|words| words[0].clone()));
            }
        }
    }

    fn is_source(&self, variable: &str) -> bool {
        let alias = redis_name(variable);
        self.sources.iter().any(|it| it == variable || *it == alias)
    }

    /// Adds the passwords of a script or a project's file.
    pub(super) fn find_in(&mut self, text: &str) {
        for candidate in
            candidates(text, &|it| self.is_source(it)).iter().filter(|it| it.is_certain)
        {
            let is_quoted = text[..candidate.range.start].ends_with('\'');
            let has_variable =
                !is_quoted && references(&candidate.value).any(|it| self.defined.has(it));
            if self.known_at(text, candidate).is_some() {
                continue;
            } else if candidate.is_expanded || has_variable {
                self.add_sources(text, candidate);
            } else {
                self.add_value(&candidate.keyword, &candidate.value);
            }
        }
    }

    /// Notes where a password that is computed comes from.
    fn add_sources(&mut self, text: &str, candidate: &Candidate) {
        let (mut sources, mut is_part): (Vec<&str>, _) = (Vec::new(), false);
        if has_command(&candidate.value) {
            let command =
                text[candidate.range.start..].split([')', '\n']).next().unwrap_or_default();
            let mut words =
                command.split([' ', '(', '`', '<', '"', '\'']).filter(|it| !it.is_empty());
            if words.clone().any(|it| ["echo", "printf"].contains(&it)) {
                sources.extend(references(command).skip(1));
            } else {
                words.next();
                sources.extend(words.filter(|it| it.contains(['/', '.'])).map(file_name));
            }
        } else {
            sources.extend(references(&candidate.value));
            let literals = literal_parts(&candidate.value);
            is_part = 1 < sources.len() || literals.iter().any(|it| !it.is_empty());
            literals
                .into_iter()
                .filter(|it| MIN_PART_BYTES <= it.len())
                .for_each(|it| self.add_part(it));
        }
        is_part |= self.part_sources.contains(&candidate.keyword);
        for source in sources {
            if !self.is_source(source) {
                self.sources.push(source.into());
                self.part_sources.extend(is_part.then(|| source.into()));
            }
        }
    }

    fn add_value(&mut self, source: &str, value: &str) {
        if self.part_sources.iter().any(|it| it == source) {
            self.add_part(value)
        } else {
            self.add(value)
        }
    }

    fn add_part(&mut self, part: &str) {
        if !self.is_ambiguous(part.trim_matches(['-', '_']))
            && !self.parts.iter().any(|it| it == part)
        {
            self.add(part);
            self.parts.push(part.into());
        }
    }

    pub(super) fn add(&mut self, password: &str) {
        if !["", MASK, "..."].contains(&password) && self.passwords.iter().all(|it| it != password)
        {
            self.passwords.push(password.into());
        }
    }

    /// A command, script or file with a placeholder for each of the passwords.
    pub fn replace(&self, text: &str) -> String {
        self.rewrite(text, &|password| self.placeholder(password))
    }

    #[inline(never)]
    fn replace_in(&self, item: Item<'_>) {
        let placeholder = &mut |password: &str| self.placeholder(password);
        let replace_whole = |text: &String| match text.trim() {
            password if self.passwords.iter().any(|it| it == password) => {
                text.replacen(password, &self.placeholder(password), 1)
            }
            _ => self.replace(text),
        };
        match item {
            Item::Password(password) => *password = self.placeholder(password),
            Item::Line(line) => *line = self.replace(line),
            Item::Input(text) => *text = replace_whole(text),
            Item::Files(files) => files.values_mut().for_each(|text| *text = replace_whole(text)),
            Item::Command(words) => self.replace_words(words, |it| map_command(it, placeholder)),
            Item::Argv(words) => self.replace_words(words, |it| map_arguments(it, placeholder)),
            Item::Variables(variables) => {
                for (name, value) in variables {
                    *value = if self.is_source(name) {
                        replace_whole(value)
                    } else {
                        self.replace(value)
                    };
                }
            }
            Item::Server(server) => {
                self.replace_in_config(&mut server.config);
                server
                    .config_error
                    .iter_mut()
                    .chain(&mut server.startup_error)
                    .for_each(|it| *it = self.replace(it));
            }
        }
    }

    /// Replaces each word once: by its position if `by_position` changes it, and otherwise as a text.
    fn replace_words(&self, words: &mut [String], by_position: impl FnOnce(&mut [String])) {
        let before = words.to_vec();
        by_position(words);
        for (word, before) in words.iter_mut().zip(before).filter(|it| *it.0 == it.1) {
            *word = self.replace(&before);
        }
    }

    fn replace_in_config(&self, config: &mut Config) {
        for password in config.requirepass.iter_mut().chain(&mut config.masterauth) {
            *password = self.placeholder(password);
        }
        for (name, value) in &mut config.others {
            if name == USER {
                let rule = |word: String| match word.strip_prefix(PASSWORD_RULES) {
                    Some(password) => quoted(&[&word[..1], &self.placeholder(password)].concat()),
                    None => quoted(&word),
                };
                *value = Vec::from_iter(words(value).into_iter().flatten().map(rule)).join(" ");
            } else if is_password_directive(name) {
                *value = self.placeholder(value);
            }
        }
    }

    /// The numbered placeholder for a password. A password hash becomes the hash of its password's placeholder.
    pub(super) fn placeholder(&self, password: &str) -> String {
        let Some(index) = self.passwords.iter().position(|it| it == password) else {
            return password.into();
        };
        let mut parts = self.parts.iter();
        if !parts.clone().any(|it| it == password) && parts.any(|it| password.contains(it)) {
            let passwords = self
                .passwords
                .iter()
                .map(|it| if self.parts.contains(it) { it.clone() } else { MASK.into() });
            return Secrets { passwords: passwords.collect(), ..self.clone() }.replace(password);
        }
        let numbered = format!("password-{}", index + 1);
        if !is_hash(password) {
            return numbered;
        }
        let plain = self.passwords.iter().find(|plain| hash(plain) == password);
        hash(&plain.map_or(numbered, |plain| self.placeholder(plain)))
    }

    /// The end offset and the value of the known password at a candidate's position, if there is one.
    fn known_at(&self, text: &str, candidate: &Candidate) -> Option<(usize, &str)> {
        let start = candidate.range.start;
        let end = |password: &String| {
            let written =
                spellings(password).into_iter().filter(|it| text[start..].starts_with(it));
            let ends = written.map(|it| start + it.len()).filter(|end| candidate.range.end <= *end);
            ends.max().or((*password == candidate.value).then_some(candidate.range.end))
        };
        self.passwords.iter().filter_map(|password| Some((end(password)?, password.as_str()))).max()
    }

    /// Whether a password is also an ordinary word. It is then replaced only where a password is expected.
    pub(super) fn is_ambiguous(&self, password: &str) -> bool {
        let lower = password.to_ascii_lowercase();
        password.len() < 4
            || password.parse::<u16>().is_ok()
            || COMMON_WORDS.split(' ').any(|word| word == lower)
            || self.names.iter().any(|name| name == password)
    }

    #[inline(never)]
    pub(super) fn rewrite(&self, text: &str, change: &dyn Fn(&str) -> String) -> String {
        if self.passwords.is_empty() {
            return text.into();
        }
        let found = candidates(text, &|it| self.is_source(it));
        let mut places: BTreeMap<usize, (usize, &str)> =
            found.iter().filter_map(|it| Some((it.range.start, self.known_at(text, it)?))).gather();
        for password in self.passwords.iter().filter(|it| !self.is_ambiguous(it)) {
            for spelling in spellings(password) {
                for (start, _) in text.match_indices(&spelling) {
                    let place = (start + spelling.len(), password.as_str());
                    if self.parts.contains(password)
                        || is_whole_word(&text[..start], password, &text[place.0..])
                    {
                        let longest = places.entry(start).or_insert(place);
                        *longest = place.max(*longest);
                    }
                }
            }
        }
        let (mut result, mut copied) = (String::new(), 0);
        for (start, (end, password)) in places {
            if copied <= start {
                result.extend([&text[copied..start], &change(password)]);
                copied = end;
            }
        }
        result + &text[copied..]
    }
}

/// Changes the passwords in a command for a server.
fn map_command(words: &mut [String], change: &mut dyn FnMut(&str) -> String) {
    let lower: Vec<String> = words.iter().take(2).map(|it| it.to_ascii_lowercase()).collect();
    let name = |nth: usize| lower.get(nth).map_or("", String::as_str);
    let follows = |words: &[String], at: usize, distance: usize, keyword: &str| {
        distance <= at && words[at - distance].eq_ignore_ascii_case(keyword)
    };
    for at in 1..words.len() {
        let is_password = match (name(0), name(1)) {
            ("auth", _) => at + 1 == words.len(),
            ("hello", _) => follows(words, at, 2, "auth"),
            ("migrate", _) => {
                6 < at && (follows(words, at, 1, "auth") || follows(words, at, 2, "auth2"))
            }
            ("config", "set") => at % 2 == 1 && is_password_directive(&words[at - 1]),
            ("acl", "setuser") if 2 < at && words[at].starts_with(PASSWORD_RULES) => {
                words[at] = format!("{}{}", &words[at][..1], change(&words[at][1..]));
                false
            }
            _ => false,
        };
        if is_password {
            words[at] = change(&words[at]);
        }
    }
}

/// Changes the passwords in the arguments of `redis-cli` or `redis-server`.
fn map_arguments(words: &mut [String], change: &mut dyn FnMut(&str) -> String) {
    for at in 1..words.len() {
        let option = words[at - 1].as_str();
        if ["-a", "--pass", "--cluster-from-pass"].contains(&option)
            || option.strip_prefix("--").is_some_and(is_password_directive)
        {
            words[at] = change(&words[at]);
        }
    }
    let is_command = |it: &String| {
        ["auth", "hello", "migrate", "config", "acl"].contains(&&*it.to_ascii_lowercase())
    };
    if let Some(start) = words.iter().position(is_command) {
        map_command(&mut words[start..], change);
    }
}

/// The text around the variables of a word.
fn literal_parts(word: &str) -> Vec<&str> {
    let mut pieces = word.split('$');
    let first = pieces.next();
    let rests = pieces.map(|piece| match piece.strip_prefix('{') {
        Some(inside) => inside.split_once('}').map_or("", |it| it.1),
        None => piece.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || it == '_'),
    });
    first.into_iter().chain(rests).map(|it| it.trim_matches(['}', '"', '\\'])).collect()
}

/// A password as it is, and as Compose, a shell and `redis.conf` escape it.
fn spellings(password: &str) -> [String; 5] {
    let quoted = quoted(password);
    [
        password.into(),
        password.replace('$', "$$"),
        password.replace('$', "\\$"),
        password.replace('\'', "'\\''"),
        quoted[1..quoted.len() - 1].into(),
    ]
}

/// Whether a match is a whole word. A password of lower-case letters does not match inside a path or a name, such as
/// `bitnami/redis`.
fn is_whole_word(before: &str, password: &str, after: &str) -> bool {
    let is_plain = password.bytes().all(|byte| byte.is_ascii_lowercase());
    let joins = |c: char| c.is_ascii_alphanumeric() || c == '_' || is_plain && "-/.$".contains(c);
    let after = after.strip_prefix('.').unwrap_or(after);
    (!before.ends_with(joins) || before.ends_with(":-")) && !after.starts_with(joins)
}

fn hash(password: &str) -> String {
    let mut user = AclUser::default();
    user.require_password(Some(password));
    user.passwords.concat()
}

/// The passwords and hashes in a configuration.
pub(crate) fn passwords(config: &Config) -> Vec<String> {
    let rules = user_lines(&config.others).flatten();
    let of_users = rules.filter_map(|rule| rule.strip_prefix(PASSWORD_RULES).map(String::from));
    let all = PASSWORD_DIRECTIVES.iter().filter_map(|name| config.get(name)).chain(of_users);
    all.filter(|password| !password.is_empty()).collect()
}
