//! Keeps passwords out of reports, links and recordings.
//!
//! In text for display, passwords are masked. In anything that is simulated again, each password is replaced by a
//! numbered placeholder, so that a login succeeds or fails as before. Passwords that a script computes or assembles
//! from parts are not detected.

mod scan;
#[cfg(test)]
mod tests;

use super::conf_text::{
    MASK, PASSWORD_DIRECTIVES, PASSWORD_RULES, USER, is_password_directive, map_passwords,
    mask_name, mask_value, name_and_value, parse_directives, quoted, user_lines,
};
use super::{Cluster, Script};
use crate::compose::Remark;
use crate::model::config::AclUser;
use crate::model::spec::Program;
use crate::model::{Config, Spec};
use crate::primitives::order::Gather;
use scan::{Candidate, candidates, is_hash, is_secret_name, may_be_secret};
use std::collections::BTreeMap;

/// Words that scripts, projects and reports use with their ordinary meaning. A password that equals one of them is not
/// replaced everywhere.
const COMMON_WORDS: &str = "redis valkey docker compose master replica slave default password pass \
    user node nodes host server data test true false done local admin root always postgres mysql \
    redis-cli redis-cluster cluster config auth ping pong hello info";

/// The passwords of a cluster and its scripts.
#[derive(Clone, Default)]
pub(crate) struct Secrets {
    /// Passwords and hashes. The index is the number of the placeholder.
    passwords: Vec<String>,
    /// The variables that are used in the place of a password.
    variables: Vec<String>,
    /// The names of containers and users.
    names: Vec<String>,
}

impl Secrets {
    pub(crate) fn of(cluster: &Cluster) -> Secrets {
        let mut secrets = Secrets::default().with_spec(&cluster.spec);
        let at_startup =
            cluster.runtime_settings.0.iter().filter(|(_, name, _)| is_password_directive(name));
        at_startup.for_each(|(.., password)| secrets.add(password));
        secrets
    }

    #[inline(never)]
    fn with_spec(mut self, spec: &Spec) -> Secrets {
        for container in &spec.containers {
            self.names.extend([container.name.clone(), container.service.clone()]);
            if let Program::Server(server) = &container.program {
                passwords(&server.config).iter().for_each(|password| self.add(password));
                self.names.extend(user_lines(&server.config.others).map(|words| words[0].clone()));
            }
            for (name, value) in &container.variables {
                if is_secret_name(name) && may_be_secret(value) {
                    self.add(value);
                } else {
                    self = self.with_script(value);
                }
            }
        }
        self
    }

    /// Adds the passwords of a script or a project's file. Add all texts before replacing in any.
    #[inline(never)]
    pub(crate) fn with_script(mut self, text: &str) -> Secrets {
        // An assignment comes before the use that shows it to be a password, and may name a further variable.
        for _ in 0..4 {
            let known_variables = self.variables.len();
            for found in candidates(text, &self.variables).iter().filter(|it| it.is_certain) {
                if self.known_at(text, found).is_some() {
                    continue;
                }
                if !found.is_expanded {
                    self.add(&found.value);
                    continue;
                }
                let name = found.value.trim_start_matches(['$', '{']);
                let name = name.split(|c: char| !c.is_alphanumeric() && c != '_').next();
                let name = name.map(String::from).filter(|it| !self.variables.contains(it));
                self.variables.extend(name);
            }
            if self.variables.len() == known_variables {
                break;
            }
        }
        self
    }

    fn add(&mut self, password: &str) {
        if !["", MASK, "..."].contains(&password) && self.passwords.iter().all(|it| it != password)
        {
            self.passwords.push(password.into());
        }
    }

    /// A text for display, with the known passwords masked.
    pub(crate) fn mask(&self, text: &str) -> String {
        self.rewrite(text, &|_| MASK.into())
    }

    /// A script or a project's file with a placeholder for each password.
    pub(crate) fn replace(&self, text: &str) -> String {
        let all = self.clone().with_script(text);
        all.rewrite(text, &|password| all.placeholder(password))
    }

    /// A copy that behaves the same, with a placeholder for each password.
    #[inline(never)]
    pub(crate) fn cluster(&self, cluster: &Cluster) -> Cluster {
        let (all, mut copy) = (self.clone().with_spec(&cluster.spec), cluster.clone());
        for container in &mut copy.spec.containers {
            for (name, value) in &mut container.variables {
                let holds_password = is_secret_name(name) || all.variables.contains(name);
                *value = if holds_password && all.passwords.contains(value) {
                    all.placeholder(value)
                } else {
                    all.rewrite(value, &|password| all.placeholder(password))
                };
            }
            // A captured cluster has no jobs.
            let Program::Server(server) = &mut container.program else { continue };
            all.replace_in_config(&mut server.config);
            for text in server.fatal.iter_mut().chain(&mut server.aborts) {
                *text =
                    text.split_inclusive('\n').map(|line| all.mask_startup_error(line)).collect();
            }
        }
        for (_, name, value) in &mut copy.runtime_settings.0 {
            if is_password_directive(name) {
                *value = all.placeholder(value);
            }
        }
        copy
    }

    fn replace_in_config(&self, config: &mut Config) {
        for password in config.requirepass.iter_mut().chain(&mut config.masterauth) {
            *password = self.placeholder(password);
        }
        for (name, value) in &mut config.others {
            if name == USER {
                *value = map_passwords(name, value, &mut |password| self.placeholder(password));
            } else if is_password_directive(name) {
                *value = self.placeholder(value);
            }
        }
    }

    /// Masks a line of a server's startup error. The server quotes the line that it rejected, so that password is in no
    /// known configuration.
    fn mask_startup_error(&self, line: &str) -> String {
        match line.split_once('\'').and_then(|(lead, rest)| Some((lead, rest.rsplit_once('\'')?))) {
            Some((">>> ", (directive, end))) => format!(">>> '{}'{end}", mask_line(directive)),
            Some((lead, (rule, end))) if rule.starts_with(PASSWORD_RULES) => {
                format!("{lead}'{MASK}'{end}")
            }
            _ => self.mask(line),
        }
    }

    /// The numbered placeholder for a password. A password hash becomes the hash of its password's placeholder.
    fn placeholder(&self, password: &str) -> String {
        let Some(index) = self.passwords.iter().position(|it| it == password) else {
            return password.into();
        };
        let numbered = format!("password-{}", index + 1);
        if !is_hash(password) {
            return numbered;
        }
        let plain = self.passwords.iter().find(|plain| hash(plain) == password);
        hash(&plain.map_or(numbered, |plain| self.placeholder(plain)))
    }

    /// The end offset and the value of the known password at a candidate's position, if there is one.
    fn known_at(&self, text: &str, found: &Candidate) -> Option<(usize, &str)> {
        let start = found.range.start;
        let end = |password: &String| {
            let written =
                spellings(password).into_iter().filter(|it| text[start..].starts_with(it));
            let ends = written.map(|it| start + it.len()).filter(|end| found.range.end <= *end);
            ends.max().or((*password == found.value).then_some(found.range.end))
        };
        self.passwords.iter().filter_map(|password| Some((end(password)?, password.as_str()))).max()
    }

    /// Whether a password is also an ordinary word. It is then replaced only where a password is expected.
    fn is_ambiguous(&self, password: &str) -> bool {
        let lower = password.to_ascii_lowercase();
        password.len() < 4
            || password.parse::<u16>().is_ok()
            || COMMON_WORDS.split(' ').any(|word| word == lower)
            || self.names.iter().any(|name| name == password)
    }

    #[inline(never)]
    fn rewrite(&self, text: &str, change: &dyn Fn(&str) -> String) -> String {
        if self.passwords.is_empty() {
            return text.into();
        }
        let found = candidates(text, &self.variables);
        let mut places: BTreeMap<usize, (usize, &str)> =
            found.iter().filter_map(|it| Some((it.range.start, self.known_at(text, it)?))).gather();
        for password in self.passwords.iter().filter(|it| !self.is_ambiguous(it)) {
            for spelling in spellings(password) {
                for (start, _) in text.match_indices(&spelling) {
                    let place = (start + spelling.len(), password.as_str());
                    if is_whole_word(&text[..start], password, &text[place.0..]) {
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

impl Script {
    /// Masks its own passwords, those of its files and those of `spec` in a message about it.
    #[doc(hidden)]
    pub fn mask(&self, spec: &Spec, message: &str) -> String {
        let texts = [&self.text].into_iter().chain(self.files.values());
        texts
            .fold(Secrets::default().with_spec(spec), |all, text| all.with_script(text))
            .mask(message)
    }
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
fn passwords(config: &Config) -> Vec<String> {
    let rules = user_lines(&config.others).flatten();
    let of_users = rules.filter_map(|rule| rule.strip_prefix(PASSWORD_RULES).map(String::from));
    let all = PASSWORD_DIRECTIVES.iter().filter_map(|name| config.get(name)).chain(of_users);
    all.filter(|password| !password.is_empty()).collect()
}

/// Masks the passwords in a line of `redis.conf`, even if its name is misspelled.
pub fn mask_line(line: &str) -> String {
    let (name, value) = name_and_value(line);
    let lower = name.to_ascii_lowercase();
    if !lower.starts_with("tls-auth") && (lower.contains("pas") || lower.contains("auth")) {
        format!("{} {}", mask_name(name), mask_value("requirepass", value)).trim_end().into()
    } else if lower == USER {
        format!("{name} {}", mask_value(name, value))
    } else {
        line.into()
    }
}

/// Masks the passwords that a project's diagnostics quote.
pub fn mask_remarks(diagnostics: &mut [Remark], spec: Option<&Spec>) {
    mask_args(diagnostics.iter_mut().flat_map(|diagnostic| &mut diagnostic.args), spec);
}

/// Masks the passwords in the arguments of diagnostics.
pub fn mask_args<'a>(
    args: impl Iterator<Item = &'a mut (&'static str, String)>,
    spec: Option<&Spec>,
) {
    let secrets = spec.into_iter().fold(Secrets::default(), Secrets::with_spec);
    for (name, value) in args {
        let text = if *name == "line" { mask_line(value) } else { value.clone() };
        *value = secrets.clone().with_script(&text).mask_startup_error(&text);
    }
}

/// Directives with a placeholder for each password. Comments are dropped, as they may hold former passwords.
#[inline(never)]
pub(crate) fn replace_in_directives(text: &str) -> String {
    let (directives, mut secrets) = (parse_directives(text), Secrets::default());
    for (name, value) in &directives {
        map_passwords(name, value, &mut |password| {
            secrets.add(password);
            String::new()
        });
    }
    let mut is_changed = text.contains('#');
    let line = |(name, value): &(&str, &str)| {
        let replaced = map_passwords(name, value, &mut |password| secrets.placeholder(password));
        let line = format!("{name} {replaced}");
        let is_known = is_password_directive(name) || name.eq_ignore_ascii_case(USER);
        let line = if is_known { line } else { mask_line(&line) };
        is_changed |= line != format!("{name} {value}");
        line
    };
    let lines: Vec<String> = directives.iter().map(line).collect();
    if is_changed { lines.join(if text.contains('\n') { "\n" } else { "; " }) } else { text.into() }
}

/// The arguments of AUTH that an application may use, the likeliest first: the default user, the
/// other users that may write, and the replication user. An empty entry needs no AUTH.
///
/// A user whose password is known only as a hash is left out.
#[inline(never)]
pub(super) fn logins(config: &Config) -> Vec<Vec<String>> {
    let (users, known) = (config.users(), passwords(config));
    let replication_user = config.get("masteruser").unwrap_or_default();
    let rank = |user: &AclUser| {
        if user.name == AclUser::DEFAULT {
            may_write(user).then_some(0)
        } else if user.name == replication_user {
            Some(3)
        } else {
            // A user with key patterns may not be able to write the clients' keys.
            may_write(user).then(|| if user.may_access(b"", true, true) { 1 } else { 2 })
        }
    };
    let login = |user: &AclUser| {
        let name = (user.name != AclUser::DEFAULT)
            .then(|| String::from_utf8_lossy(&user.name).into_owned());
        let password = if user.nopass {
            name.as_ref().map(|_| "nopass".to_owned())
        } else {
            Some(known.iter().find(|password| user.accepts(password.as_bytes()))?.clone())
        };
        user.enabled.then(|| name.into_iter().chain(password).collect())
    };
    let ranked = (0..4).flat_map(|nth| users.iter().filter(move |user| rank(user) == Some(nth)));
    ranked.filter_map(login).collect()
}

/// Whether the user may run RPUSH, which the simulated clients send, on some key.
fn may_write(user: &AclUser) -> bool {
    let subjects = ["rpush", "@write", "@list", "@fast"];
    let last = user.commands.iter().rfind(|(_, subject)| subjects.contains(&subject.as_str()));
    last.map_or(user.all_commands, |(is_allowed, _)| *is_allowed)
        && user.key_rules().iter().any(|rule| !rule.starts_with("%R"))
}
