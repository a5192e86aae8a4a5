//! Links to the manual, which is published beside the page.

use slotlab_common::i18n::{Lang, word};
use yew::prelude::*;

/// A page of the manual that the interface links to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "named for their pages, which `file` lists")]
pub enum ManualPage {
    Home,
    Playground,
    Course,
    Hashing,
    Allocation,
    Replicas,
    Failover,
    Teach,
    Grades,
    Embed,
    WriteLessons,
    Check,
    LessonFormat,
    ClassFormat,
    Fidelity,
}

impl ManualPage {
    /// The file in `docs/`.
    fn file(self) -> &'static str {
        match self {
            Self::Home => "index.md",
            Self::Playground => "learn/index.md",
            Self::Course => "learn/course.md",
            Self::Hashing => "learn/hashing.md",
            Self::Allocation => "learn/allocation.md",
            Self::Replicas => "learn/replicas.md",
            Self::Failover => "learn/failover.md",
            Self::Teach => "teach/index.md",
            Self::Grades => "teach/grades.md",
            Self::Embed => "write/embed.md",
            Self::WriteLessons => "write/lessons.md",
            Self::Check => "check/index.md",
            Self::LessonFormat => "reference/lessons.md",
            Self::ClassFormat => "reference/grading.md",
            Self::Fidelity => "reference/fidelity.md",
        }
    }

    /// The page that a lesson's field `manual` names.
    pub fn of_mechanism(name: &str) -> Option<Self> {
        Some(match name {
            "hashing" => Self::Hashing,
            "allocation" => Self::Allocation,
            "replicas" => Self::Replicas,
            "failover" => Self::Failover,
            _ => return None,
        })
    }

    /// The page for a `DialogFrame`'s name.
    pub(crate) fn of_dialog(name: &str) -> Option<Self> {
        Some(match name {
            "help" | "more" => Self::Home,
            "share" | "explanation" => Self::Playground,
            "challenge-link" | "offer" | "hand-in" => Self::Course,
            "desk" => Self::Teach,
            "feedback" => Self::Grades,
            "embed" => Self::Embed,
            "author" => Self::WriteLessons,
            "paste" => Self::Check,
            "ledger" => Self::Fidelity,
            _ => return None,
        })
    }

    /// A link that opens a new tab, so that no work is lost.
    #[inline(never)]
    pub fn link(self, lang: Lang) -> Html {
        if !has_manual() {
            return Html::from("");
        }
        let is_translated = matches!(
            self,
            Self::Home
                | Self::Playground
                | Self::Course
                | Self::Hashing
                | Self::Allocation
                | Self::Replicas
                | Self::Failover
                | Self::Teach
                | Self::Grades
        );
        let folder = if is_translated && lang == Lang::Ko { "ko/" } else { "" };
        let href = format!("manual/{folder}{}.html", self.file().trim_end_matches(".md"));
        let is_format = matches!(self, Self::LessonFormat | Self::ClassFormat);
        let label = word(lang, if is_format { "manual-format" } else { "manual-link" });
        html! { <a class="link manual-link" {href} target="_blank" title={word(lang, "manual-new-tab")}>{ label }</a> }
    }
}

/// `slotlab.html`, which SCORM packages also contain, has no files beside it.
fn has_manual() -> bool {
    cfg!(target_arch = "wasm32") && super::connection::single_file_url().is_none()
}
