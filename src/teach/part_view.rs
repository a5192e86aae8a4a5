//! What the stage shows in each part: a view, and the key that the Requests view follows.
//!
//! The front matter sets both for the lesson, and a `view` block overrides them for one part. Neither changes a run, so
//! neither is in the lesson's digest.

use super::blocks::{BlockKind, blocks};
use super::{Lesson, LessonFlaw};
use crate::seam::page::StageKind;

/// The view of one part.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct PartView<'a> {
    pub(crate) kind: StageKind,
    pub(crate) followed_key: Option<&'a str>,
}

impl<'a> PartView<'a> {
    /// This view, changed by lines of the form `view: NAME` or `follow: KEY`.
    pub(super) fn with(mut self, lines: &[(usize, &'a str)]) -> Result<Self, LessonFlaw> {
        for &(line, text) in lines {
            let (name, value) =
                text.split_once(':').ok_or_else(|| LessonFlaw::new(line, "wrong-head-line"))?;
            match (name.trim(), value.trim()) {
                ("view", value) => {
                    let names = StageKind::ALL.iter().map(|kind| kind.name());
                    self.kind = StageKind::named(value)
                        .ok_or_else(|| LessonFlaw::unknown(line, "wrong-view", value, names))?;
                }
                ("follow", key) => self.followed_key = Some(key).filter(|key| !key.is_empty()),
                (name, _) => {
                    return Err(LessonFlaw::unknown(line, "wrong-name", name, ["view", "follow"]));
                }
            }
        }
        Ok(self)
    }
}

impl Lesson {
    /// The view of a part. It is read from the text, because `Part` cannot get another field.
    #[inline(never)]
    pub(crate) fn view_of(&self, part: usize) -> PartView<'_> {
        let mut view = PartView {
            kind: self.front_matter("view").and_then(StageKind::named).unwrap_or_default(),
            followed_key: self.front_matter("follow").filter(|key| !key.is_empty()),
        };
        let mut headings = 0;
        for block in blocks(&self.text, 1).unwrap_or_default() {
            match block.kind {
                BlockKind::Heading(_) => headings += 1,
                BlockKind::Fence("view", lines) if headings == part + 1 => {
                    view = view.with(&lines).unwrap_or(view);
                }
                BlockKind::Fence(..) | BlockKind::Paragraph(_) => {}
            }
        }
        view
    }
}
