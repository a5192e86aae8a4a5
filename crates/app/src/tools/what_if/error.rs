//! The errors that keep a "What if" tool from producing results, and their messages.

use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::{Error, ScriptError};

#[derive(Clone, Debug)]
pub(super) enum TaskError {
    Analysis(Error),
    /// The declared hosts or zones are invalid. Holds the reason in each language of [`Lang::ALL`].
    Hosts(Vec<String>),
    /// The script cannot be read.
    Script(ScriptError),
}

impl From<Error> for TaskError {
    fn from(error: Error) -> TaskError {
        TaskError::Analysis(error)
    }
}

impl TaskError {
    /// Whether the cluster or the script allows no verdict, rather than a field being wrong or empty.
    pub(super) fn is_no_verdict(&self) -> bool {
        match self {
            TaskError::Analysis(error) => error.no_verdict_reason().is_some(),
            TaskError::Hosts(_) => false,
            TaskError::Script(error) => *error != ScriptError::Empty,
        }
    }

    /// The reason alone: the heading says that there is no verdict.
    pub(super) fn message(&self, lang: Lang) -> String {
        match self {
            TaskError::Analysis(
                Error::InputMismatch(texts)
                | Error::NoWrites(texts)
                | Error::Script(texts)
                | Error::Project(texts),
            )
            | TaskError::Hosts(texts) => texts.get(lang as usize).cloned().unwrap_or_default(),
            TaskError::Analysis(error) => error.message(lang),
            TaskError::Script(error) => error.message(lang),
        }
    }
}
