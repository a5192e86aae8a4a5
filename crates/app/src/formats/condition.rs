//! The conditions that a task has besides its checks and questions: a score budget, design limits and failure tests. A
//! grade lists them last.

use super::score::Score;
use super::{Lesson, Part};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_what_if::checks::CheckContext;
use slotlab_what_if::design::DesignSpec;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Condition<'a> {
    /// The score is known and within its budget.
    Budget(&'a Score),
    /// The cluster is one that the editor allows.
    Design(&'a DesignSpec),
    Failures,
}

impl Part {
    pub(crate) fn conditions(&self) -> impl Iterator<Item = Condition<'_>> {
        self.score
            .iter()
            .map(Condition::Budget)
            .chain(self.design.iter().map(Condition::Design))
            .chain(self.failures.iter().map(|_| Condition::Failures))
    }
}

impl Lesson {
    /// The wording of a part's goals, questions and conditions, in the order of its grade.
    pub(crate) fn graded_goals(&self, lang: Lang, part: usize) -> Vec<String> {
        let conditions = self.parts.get(part).into_iter().flat_map(Part::conditions);
        self.goal_texts(part).into_iter().chain(conditions.map(|it| it.text(lang))).collect()
    }
}

impl Condition<'_> {
    /// Whether the condition holds. The failure tests are slow, so the caller supplies their verdict as `survives`.
    pub(crate) fn holds(self, context: &CheckContext<'_>, survives: bool) -> bool {
        match self {
            Condition::Budget(score) => score.of(context).is_some_and(|it| score.allows(it)),
            Condition::Design(spec) => spec.check_world(context.world).is_ok(),
            Condition::Failures => survives,
        }
    }

    pub(crate) fn text(self, lang: Lang) -> String {
        match self {
            Condition::Design(_) => word(lang, "condition-design"),
            Condition::Failures => word(lang, "condition-failures"),
            Condition::Budget(score) => {
                let label = ("label", score.label.as_str().into());
                match score.budget {
                    Some(budget) => text(
                        lang,
                        "condition-budget",
                        &[label, ("budget", budget.to_string().into())],
                    ),
                    None => text(lang, "condition-score", &[label]),
                }
            }
        }
    }
}
