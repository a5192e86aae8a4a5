//! Writes a student's feedback cell in an exported roster: the teacher's text, then `Slotlab: RESULT (DETAILS) LINK`.
//!
//! The cell can come back in the next download, with or without its tags. Slotlab's result and link are then replaced.
//! Invariant: nothing that the teacher wrote is removed.

use crate::protocol::msg::feedback::FEEDBACK;

pub(crate) const RESULT_START: &str = "Slotlab: ";
const RESULT_END: &str = ".)";

/// The parts of a student's feedback, all as plain text.
#[derive(Debug)]
pub(crate) struct ExportedFeedback {
    pub(crate) comment: String,
    pub(crate) result: String,
    pub(crate) details: String,
    pub(crate) link: Option<String>,
}

/// How the system stores feedback.
pub(super) struct FeedbackFormat<'a> {
    pub(super) is_html: bool,
    /// The link's label, and then those that an earlier export may have used.
    pub(super) labels: &'a [String],
}

impl FeedbackFormat<'_> {
    pub(super) fn with_result(&self, cell: &str, feedback: &ExportedFeedback) -> String {
        let ExportedFeedback { comment, result, details, link } = feedback;
        let mut text = self.escape(&format!(
            "{RESULT_START}{result} ({}{RESULT_END}",
            details.trim_end_matches('.')
        ));
        if let Some(link) = link {
            let [link, label] = [link, &self.labels[0]].map(|it| self.escape(it));
            // The student has to copy and paste a link that is only a fragment, so show it as text.
            text += &if self.is_html && !link.starts_with('#') {
                format!(" <a href=\"{link}\">{label}</a>")
            } else {
                format!(" {label}: {link}")
            };
        }
        self.append(&self.with_comment(&self.without_result(cell), comment), &text)
    }

    pub(super) fn with_comment(&self, cell: &str, comment: &str) -> String {
        let text = self.escape(comment.trim());
        if self.visible(cell).contains(&self.visible(&text)) || cell.contains(comment.trim()) {
            return cell.to_owned();
        }
        self.append(cell, &text)
    }

    fn append(&self, cell: &str, text: &str) -> String {
        match (cell.trim(), self.is_html) {
            ("", false) => text.to_owned(),
            (cell, false) => format!("{cell} {text}"),
            (cell, true) if cell.is_empty() || cell.starts_with('<') => {
                format!("{cell}<p>{text}</p>")
            }
            (cell, true) => format!("<p>{cell}</p><p>{text}</p>"),
        }
    }

    fn without_result(&self, cell: &str) -> String {
        let cell = without_link(cell);
        let found = cell.rmatch_indices(RESULT_START).find_map(|(start, _)| {
            let (result, after) = cell[start..].split_once(RESULT_END)?;
            let is_own = result.contains(". (");
            (is_own && !result.contains("</p>")).then(|| (&cell[..start], after.trim_start()))
        });
        let Some((before, after)) = found else { return cell.replace("<p></p>", "") };
        let rest = self.labels.iter().find_map(|label| after.strip_prefix(label.as_str()));
        let after = rest.map_or(after, |it| it.trim_start_matches(':').trim_start());
        format!("{before}{after}").replace("<p></p>", "")
    }

    fn escape(&self, text: &str) -> String {
        let entities = ENTITIES.iter().filter(|_| self.is_html);
        entities.fold(text.to_owned(), |text, (plain, html)| text.replace(plain, html))
    }

    /// The characters that a student sees, however Moodle's editor wrote them.
    fn visible(&self, text: &str) -> String {
        let parts = text.split('<').enumerate().map(|(nth, part)| match part.split_once('>') {
            Some((_, after)) if 0 < nth && self.is_html => after,
            _ => part,
        });
        let unescape = |text: String, (plain, html): &(&str, &str)| text.replace(html, plain);
        ENTITIES.iter().rev().fold(parts.collect(), unescape).split_whitespace().collect()
    }
}

const ENTITIES: [(&str, &str); 5] =
    [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"), ("\"", "&quot;"), ("\n", "<br>")];

/// Removes a feedback link with its `<a>` element, or a bare address.
fn without_link(cell: &str) -> String {
    let mut words = cell.split(|it: char| it.is_whitespace() || "<>\"".contains(it));
    let Some((before, after)) =
        words.find(|it| it.contains(FEEDBACK)).and_then(|it| cell.split_once(it))
    else {
        return cell.to_owned();
    };
    match (before.rsplit_once("<a "), after.split_once("</a>")) {
        (Some((before, tag)), Some((_, after))) if !tag.contains('>') => format!("{before}{after}"),
        _ => format!("{before}{after}"),
    }
}
