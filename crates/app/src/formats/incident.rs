//! The blocks that only an incident has: the `evidence` for its debrief, and its row of the `runbook`.

use super::blocks::Lines;
use super::lesson::Evidence;
use super::{Lesson, Part};
use slotlab_what_if::checks::LessonError;
use slotlab_what_if::checks::tokens::split_at_arrow;

/// The fields of a `runbook` block, in order.
pub(crate) const RUNBOOK_FIELDS: [&str; 4] = ["symptom", "command", "evidence", "repair"];

#[inline(never)]
pub(super) fn evidence(lines: &Lines<'_>) -> Result<Vec<Evidence>, LessonError> {
    let parse = |&(line, text): &(usize, &str)| {
        let (command, words) = (text.strip_prefix("$ ").and_then(split_at_arrow))
            .filter(|it| !it.1.trim().is_empty())
            .ok_or_else(|| LessonError::new(line, "wrong-evidence-line"))?;
        let words = words.split_whitespace().map(str::to_owned).collect();
        Ok(Evidence { command: command.trim().to_owned(), words })
    };
    lines.iter().map(parse).collect()
}

/// The text of each of the [`RUNBOOK_FIELDS`].
#[inline(never)]
pub(super) fn runbook(line: usize, lines: &Lines<'_>) -> Result<Vec<String>, LessonError> {
    let field = |name: &str| {
        let text = lines.iter().find_map(|it| it.1.trim().strip_prefix(name)?.strip_prefix(':'));
        Some(text?.trim().to_owned())
    };
    let fields: Option<Vec<_>> = RUNBOOK_FIELDS.into_iter().map(field).collect();
    fields
        .filter(|it| it.len() == lines.len())
        .ok_or_else(|| LessonError::new(line, "wrong-runbook"))
}

impl Part {
    /// The right cause, if a question asks for it.
    pub(crate) fn cause(&self) -> Option<&str> {
        self.questions.iter().find(|it| it.asks_for_cause)?.literal_answer()
    }
}

impl Lesson {
    /// Whether its first part is an incident.
    pub fn is_incident(&self) -> bool {
        self.parts.first().is_some_and(|it| it.view.is_incident)
    }
}
