//! Keeps the secrets of a run out of the texts that are printed about it, and out of the options in its address.

use super::conf_text::{
    MASK, PASSWORD_RULES, USER, is_password_directive, map_passwords, mask_name, mask_value,
    name_and_value, parse_directives, words,
};
use super::names::is_yaml;
use super::{Secrets, redact};
use slotlab_client_tools::compose::{Diagnostic, DiagnosticCode};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Seed, Time};
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::Recording;

/// The length from which a value of lower-case letters is not taken for an ordinary word.
const MIN_MASKED_WORD: usize = 12;

impl Secrets {
    /// The secrets of a run with these actions.
    #[inline(never)]
    pub(crate) fn of(spec: &Spec, actions: Vec<Action>) -> Secrets {
        let actions = actions.into_iter().map(|it| (0, it)).collect();
        let (shared, mut secrets) =
            redact(Recording { actions, ..Recording::new(spec.clone(), Seed(0)) });
        let shared = shared.to_json();
        secrets.dropped.retain(|it| !shared.contains(it));
        secrets
    }

    /// A text for display, without passwords and without the values that the simulation has no use for.
    pub fn mask(&self, text: &str) -> String {
        // A short word or a flag, as in `kubectl delete --all`, is also one of the report's own.
        let is_word = |it: &str| {
            it.len() < MIN_MASKED_WORD && it.bytes().all(|it| it.is_ascii_lowercase() || it == b'-')
        };
        let (mut secrets, values) = (self.clone(), self.dropped.iter().chain(&self.printed));
        values.filter(|it| !self.is_ambiguous(it) && !is_word(it)).for_each(|it| secrets.add(it));
        secrets.mask_passwords(text)
    }

    /// A command for the user to run, without its passwords.
    pub(crate) fn mask_passwords(&self, text: &str) -> String {
        let mut secrets = self.clone();
        secrets.find_in(text);
        secrets.rewrite(text, &|_| MASK.into())
    }

    /// Directives with a placeholder for each password. Comments are dropped, as they may hold former passwords.
    #[inline(never)]
    pub fn replace_in_directives(&self, text: &str) -> String {
        let (directives, mut secrets) = (parse_directives(text), self.clone());
        for (name, value) in &directives {
            map_passwords(name, value, &mut |password| {
                secrets.add(password);
                String::new()
            });
        }
        let mut is_changed = text.contains('#');
        let line = |(name, value): &(&str, &str)| {
            let replaced =
                map_passwords(name, value, &mut |password| secrets.placeholder(password));
            let line = format!("{name} {replaced}");
            let is_known = is_password_directive(name) || name.eq_ignore_ascii_case(USER);
            let line = if is_known { line } else { mask_line(&line) };
            is_changed |= line != format!("{name} {value}");
            line
        };
        let lines: Vec<String> = directives.iter().map(line).collect();
        if is_changed {
            lines.join(if text.contains('\n') { "\n" } else { "; " })
        } else {
            text.into()
        }
    }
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

/// Masks a line of `redis.conf` that may be a misspelled password directive.
pub(super) fn mask_unknown_directive(line: &str) -> String {
    let name = name_and_value(line.trim()).0;
    let is_known = is_password_directive(name) || name.eq_ignore_ascii_case(USER);
    let masked = mask_line(line.trim());
    if is_known || masked == line.trim() { line.into() } else { masked + "\n" }
}

/// The passwords in a server's startup error. The server quotes the line that it rejected, so they are in no
/// configuration.
pub(super) fn rejected_passwords(error: &str) -> Vec<String> {
    let in_line = |line: &str| {
        let (lead, rest) = line.split_once('\'')?;
        let quoted = rest.rsplit_once('\'')?.0;
        if lead != ">>> " {
            return Some(vec![quoted.strip_prefix(PASSWORD_RULES)?.into()]);
        }
        let masked = mask_line(quoted);
        let value = quoted.split_once([' ', '=', ':'])?.1;
        let hidden = words(value)
            .unwrap_or_else(|| vec![value.into()])
            .into_iter()
            .filter(|it| !masked.contains(it));
        Some(hidden.map(|it| it.trim_start_matches(PASSWORD_RULES).into()).collect())
    };
    error.lines().filter_map(in_line).flatten().collect()
}

/// Masks the secrets that a project's diagnostics quote.
pub fn mask_diagnostics(diagnostics: &mut [Diagnostic], spec: Option<&Spec>) {
    let empty = || Spec::loopback(Time(0), &Config::default(), &[]);
    let mut secrets = Secrets::of(&spec.cloned().unwrap_or_else(empty), Vec::new());
    for Diagnostic { at, code, args } in diagnostics {
        let quotes_env_file = code
            .is_any(&[DiagnosticCode::EnvLineBroken, DiagnosticCode::InterpolationBroken])
            && !is_yaml(&at.file);
        for (name, value) in args {
            rejected_passwords(value).iter().for_each(|it| secrets.add(it));
            *value = match *name {
                "text" if quotes_env_file => MASK.into(),
                "line" => secrets.mask(&mask_line(value)),
                _ => secrets.mask(value),
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Secrets;

    #[test]
    fn directives_keep_their_meaning_without_their_passwords() {
        let replace_in_directives = |text: &str| Secrets::default().replace_in_directives(text);
        let replaced =
            replace_in_directives("requirepass a;b; masterauth \"a;b\"; user x on >c; hz 5");
        assert_eq!(
            replaced,
            "requirepass password-1; masterauth password-1; user x on >password-2; hz 5"
        );
        assert_eq!(replace_in_directives(&replaced), replaced);
        assert_eq!(
            replace_in_directives("# requirepass old\nrequirepass \"ne"),
            "requirepass \"***"
        );
        assert_eq!(replace_in_directives("hz 5;save ''"), "hz 5;save ''");
    }
}
