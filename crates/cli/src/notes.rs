//! Warnings, hints and errors about the input. `serve` prints them at once; an analysis holds them back until it has
//! printed its result.

use crate::terminal;
use slotlab_client_tools::compose::{Diagnostic, Severity};
use slotlab_common::i18n::Lang;
use std::sync::{Arc, Mutex, PoisonError};

#[derive(Debug)]
pub(crate) struct Note {
    pub(crate) severity: Severity,
    /// `slotlab`, or a place in a file with the severity.
    prefix: String,
    pub(crate) text: String,
    /// The project diagnostic that the note was made from, if any.
    diagnostic: Option<Diagnostic>,
}

impl Note {
    pub(crate) fn line(&self) -> String {
        format!("{}: {}", self.prefix, self.text)
    }
}

/// The destination of notes: standard error, or a buffer that all clones share.
#[derive(Clone, Debug)]
pub(crate) enum Notes {
    Printed,
    Buffered(Arc<Mutex<Vec<Note>>>),
}

impl Notes {
    pub(crate) fn add(&self, severity: Severity, text: String) {
        self.add_at("slotlab".into(), severity, text);
    }

    pub(crate) fn add_at(&self, prefix: String, severity: Severity, text: String) {
        self.push(Note { severity, prefix, text, diagnostic: None });
    }

    pub(crate) fn add_diagnostic(&self, diagnostic: Diagnostic, lang: Lang) {
        let (prefix, text) = (diagnostic.label(), diagnostic.sentences(lang));
        self.push(Note {
            severity: diagnostic.severity(),
            prefix,
            text,
            diagnostic: Some(diagnostic),
        });
    }

    /// Whether a buffered error of the project can explain why a server does not run.
    pub(crate) fn has_server_error(&self) -> bool {
        self.has_error_matching(|it| !it.is_about_creation())
    }

    pub(crate) fn has_error(&self) -> bool {
        self.has_error_matching(|_| true)
    }

    fn has_error_matching(&self, predicate: fn(&Diagnostic) -> bool) -> bool {
        let Notes::Buffered(buffer) = self else { return false };
        let buffer = buffer.lock().unwrap_or_else(PoisonError::into_inner);
        let mut diagnostics = buffer.iter().filter_map(|note| note.diagnostic.as_ref());
        diagnostics.any(|it| it.severity() == Severity::Error && predicate(it))
    }

    /// Removes and returns the project's errors among the buffered notes.
    pub(crate) fn take_errors(&self) -> Vec<Diagnostic> {
        let (errors, others): (Vec<_>, Vec<_>) =
            self.take().into_iter().partition(|note| note.severity == Severity::Error);
        others.into_iter().for_each(|note| self.push(note));
        errors.into_iter().filter_map(|note| note.diagnostic).collect()
    }

    fn push(&self, note: Note) {
        match self {
            Notes::Printed => terminal::log_line(note.line()),
            Notes::Buffered(buffer) => {
                buffer.lock().unwrap_or_else(PoisonError::into_inner).push(note)
            }
        }
    }

    /// Removes and returns all buffered notes.
    pub(crate) fn take(&self) -> Vec<Note> {
        match self {
            Notes::Printed => Vec::new(),
            Notes::Buffered(buffer) => {
                buffer.lock().unwrap_or_else(PoisonError::into_inner).split_off(0)
            }
        }
    }
}
