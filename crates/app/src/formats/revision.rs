//! Corrected exercises. `replaces:` in the front matter lists the digests of earlier versions, and hand-ins for those
//! are graded with this version's checks. If a built-in lesson now runs other lines, they are graded with its archived
//! version instead.

use super::course::LessonRef;
use super::{Lesson, Part, Task, TypedQuestion};

const KEY: &str = "replaces:";

/// Versions of built-in lessons that ran other lines, by digest. They have only what grading needs.
const ARCHIVED: [(&str, &str); 4] = [
    ("0c7a7f21", include_str!("archived/ask.md")),
    ("7ba8dfc1", include_str!("archived/hashing.md")),
    ("6218ab41", include_str!("archived/minority.md")),
    ("260c8f11", include_str!("archived/replica-placement.md")),
];

impl Lesson {
    /// The version that replays work on the earlier version `digest`, if this one cannot.
    #[inline(never)]
    pub(crate) fn archived(&self, digest: &str) -> Option<Lesson> {
        // `replaces` is in order, and an archived version also grades those before it.
        let mut since = self.replaces().skip_while(|it| *it != digest);
        let (_, text) = since.find_map(|it| {
            ARCHIVED
                .iter()
                .find(|(archived_digest, _)| *archived_digest == LessonRef::decode(it).lesson)
        })?;
        let mut archived = Lesson::parse(self.source_id(), text).ok()?;
        if let Some(parts) = &self.excerpt {
            archived = archived.excerpt(parts)?;
        }
        (!archived.starts_like(self)).then(|| Lesson { title: self.title.clone(), ..archived })
    }

    /// Whether a run that is at `part` of the earlier version `digest` can go on in this version.
    pub(crate) fn continues_run(&self, digest: &str, part: usize) -> bool {
        self.archived(digest).is_none_or(|archived| {
            let parts = archived.parts.get(part).zip(self.parts.get(part));
            archived.setup == self.setup && parts.is_some_and(runs_same_lines)
        })
    }

    /// The digests of the earlier versions.
    pub(crate) fn replaces(&self) -> impl Iterator<Item = &str> {
        self.replaces.iter().map(String::as_str)
    }

    /// The digests of this version and of the earlier ones.
    pub(crate) fn versions(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self.digest.as_str()).chain(self.replaces())
    }

    /// Whether a student's work in `other` replays identically here, because only checks and wording differ.
    pub(crate) fn starts_like(&self, other: &Lesson) -> bool {
        (&self.lab, self.from_boot, self.seed) == (&other.lab, other.from_boot, other.seed)
            && (&self.setup, &self.run, self.server) == (&other.setup, &other.run, other.server)
            && self.has_same_values(other)
            && self.parts.len() == other.parts.len()
            && self.parts.iter().zip(&other.parts).all(runs_same_lines)
            && (0..self.parts.len())
                .all(|it| has_same_order(self.questions(it), other.questions(it)))
    }

    /// This exercise's file, marked as the successor of `earlier` and of all that it replaces.
    pub(crate) fn text_replacing(&self, earlier: &Lesson) -> String {
        let mut digests: Vec<&str> = Vec::new();
        for digest in earlier.replaces().chain([earlier.digest.as_str()]).chain(self.replaces()) {
            if digest != self.digest && !digests.contains(&digest) {
                digests.push(digest);
            }
        }
        self.text_with_replaces(&digests)
    }

    /// This exercise's file with exactly these earlier versions.
    pub(crate) fn text_with_replaces(&self, digests: &[&str]) -> String {
        let (mut text, mut delimiter_count) = (String::new(), 0);
        for line in self.text.lines() {
            let is_delimiter = line.trim() == "---";
            delimiter_count += usize::from(is_delimiter);
            if is_delimiter && delimiter_count == 2 && !digests.is_empty() {
                text += &format!("{KEY} {}\n", digests.join(" "));
            }
            if delimiter_count != 1 || !line.trim_start().starts_with(KEY) {
                text += line;
                text.push('\n');
            }
        }
        text
    }
}

/// Answers are recorded by the index of their question, so a correction may not add, remove or move one.
fn has_same_order(old: &[TypedQuestion], new: &[TypedQuestion]) -> bool {
    let is_like = |a: &TypedQuestion, b: &TypedQuestion| a.text == b.text || a.value == b.value;
    old.len() == new.len()
        && old.iter().zip(new).all(|(before, after)| {
            is_like(before, after) || !old.iter().any(|other| is_like(other, after))
        })
}

/// Whether two parts have the same setup and kind of task, and run the same lines for a prediction.
fn runs_same_lines((a, b): (&Part, &Part)) -> bool {
    a.setup == b.setup
        && match (&a.task, &b.task) {
            (Task::Predict(a), Task::Predict(b)) => a.run == b.run,
            (a, b) => std::mem::discriminant(a) == std::mem::discriminant(b),
        }
}

#[cfg(test)]
mod tests {
    use crate::formats::parse_exercise;

    #[test]
    fn questions_may_be_corrected_but_not_moved() {
        let with = |questions: &str| {
            parse_exercise(&format!("---\ntitle: T\n---\n## P\n```answer\n{questions}\n```\n"))
                .expect("it parses")
        };
        let old = with("- A? => 1\n- B? => 2");
        for (new, is_correction) in [
            ("- A, reworded? => 1\n- B? => 3", true),
            ("- A? => 2\n- B? => 1", true),
            ("- B? => 2", false),
            ("- B? => 2\n- A? => 1", false),
            ("- B, reworded? => 2\n- C? => 3", false),
        ] {
            assert_eq!(old.starts_like(&with(new)), is_correction, "{new}");
        }
    }
}
