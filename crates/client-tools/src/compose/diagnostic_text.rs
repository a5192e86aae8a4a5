//! Formats a Compose diagnostic as localized text: its message, consequence and fix.

use super::diagnostic::Diagnostic;
use slotlab_common::i18n::{Arg, Lang, text};

/// The localized text of a diagnostic.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiagnosticText {
    /// The message that states the problem.
    pub description: String,
    /// The consequence for the cluster and the suggested fix, where the code has them.
    pub details: Vec<String>,
}

impl Diagnostic {
    /// Its message, consequence and fix as one text.
    pub fn sentences(&self, lang: Lang) -> String {
        let DiagnosticText { description, details } = self.localize(lang);
        // A message may end with quoted program output, which has no full stop.
        let stop = if description.ends_with(char::is_alphanumeric) { "." } else { "" };
        format!("{description}{stop} {}", details.join(" "))
    }

    /// Formats the message, consequence and fix in this language.
    pub fn localize(&self, lang: Lang) -> DiagnosticText {
        let args: Vec<(&str, Arg)> =
            self.args.iter().map(|(name, value)| (*name, Arg::from(value.as_str()))).collect();
        let id = format!("diagnostic-{}", self.code.name());
        let part = |part: &str| {
            let id = format!("{id}.{part}");
            Some(text(lang, &id, &args)).filter(|localized| *localized != id)
        };
        let details = [part("meaning"), part("fix")].into_iter().flatten().collect();
        DiagnosticText { description: text(lang, &id, &args), details }
    }
}
