//! Writes a student's feedback cell in an exported roster: the teacher's text, then `Slotlab: RESULT (DETAILS) LINK`.
//!
//! The cell can come back in the next download, with or without its tags. Slotlab's result and link are then replaced.
//! Invariant: nothing that the teacher wrote is removed.

use slotlab_ui_protocol::messages::feedback::FEEDBACK;

pub(crate) const RESULT_START: &str = "Slotlab: ";
const RESULT_END: &str = ".)";
/// Stands for the name of a level in a sentence of [`FeedbackWording`].
pub(crate) const ANY_LEVEL: char = '*';

/// The parts of a student's feedback, all as plain text.
#[derive(Debug)]
pub(crate) struct ExportedFeedback {
    pub(crate) comment: String,
    pub(crate) result: String,
    pub(crate) details: String,
    pub(crate) link: Option<String>,
}

/// What an export writes around the teacher's text. The lists have the teacher's language first, and then those that an
/// earlier export may have used. A digit in a sentence stands for any number.
pub(crate) struct FeedbackWording {
    pub(crate) results: Vec<String>,
    pub(crate) details: Vec<String>,
    pub(crate) link_labels: Vec<String>,
    /// The result in a row that keeps a different grade.
    pub(crate) kept_grade: String,
}

/// How the system stores feedback.
pub(super) struct FeedbackFormat<'a> {
    pub(super) is_html: bool,
    pub(super) wording: &'a FeedbackWording,
}

impl FeedbackFormat<'_> {
    pub(super) fn with_result(
        &self,
        cell: &str,
        result: &str,
        feedback: &ExportedFeedback,
    ) -> String {
        let ExportedFeedback { comment, details, link, .. } = feedback;
        let mut text = self.escape(&format!(
            "{RESULT_START}{result} ({}{RESULT_END}",
            details.trim_end_matches('.')
        ));
        if let Some(link) = link {
            let [link, label] = [link, &self.wording.link_labels[0]].map(|it| self.escape(it));
            // The student has to copy and paste a link that is only a fragment, so show it as text.
            text += &if self.is_html && !link.starts_with('#') {
                format!(" <a href=\"{link}\">{label}</a>")
            } else {
                format!(" {label}: {link}")
            };
        }
        self.append(&self.with_comment(&self.without_result(cell), comment), &text)
    }

    /// Whether any part of an earlier result is left, however the teacher has edited it.
    pub(super) fn has_result(&self, cell: &str) -> bool {
        self.split_at_result(cell).is_some()
            || self.split_at_details(cell).is_some()
            || self.wording.link_labels.iter().any(|it| cell.contains(it.as_str()))
    }

    pub(super) fn has_comment(&self, cell: &str, comment: &str) -> bool {
        let text = self.escape(comment.trim());
        self.visible(cell).contains(&self.visible(&text)) || cell.contains(comment.trim())
    }

    pub(super) fn with_comment(&self, cell: &str, comment: &str) -> String {
        // A worksheet has the teacher's text without markup, so `<` in it is a character.
        let is_plain = self.is_html && !cell.contains("</") && !cell.contains("<br");
        let teacher_text = if is_plain { cell.replace('<', "&lt;") } else { cell.to_owned() };
        if self.has_comment(cell, comment) {
            teacher_text
        } else {
            self.append(&teacher_text, &self.escape(comment.trim()))
        }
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

    /// The text before and after the sentence that begins Slotlab's result.
    fn split_at_result<'c>(&self, cell: &'c str) -> Option<(&'c str, &'c str)> {
        cell.rmatch_indices(RESULT_START).find_map(|(start, _)| {
            Some((
                &cell[..start],
                strip_any(&self.wording.results, &cell[start + RESULT_START.len()..])?,
            ))
        })
    }

    /// The text before and after Slotlab's details in parentheses.
    fn split_at_details<'c>(&self, text: &'c str) -> Option<(&'c str, &'c str)> {
        text.match_indices('(').find_map(|(start, _)| {
            let mut rest = strip_any(&self.wording.details, &text[start + 1..])?;
            while let Some(after) = strip_any(&self.wording.details, rest.trim_start()) {
                rest = after;
            }
            Some((&text[..start], rest.strip_prefix(')')?))
        })
    }

    /// Removes only Slotlab's own sentences, so that what the teacher wrote between them stays.
    fn without_result(&self, cell: &str) -> String {
        let unlinked = self.without_link(cell);
        let text = unlinked.as_deref().unwrap_or(cell);
        let (before, after) = self.split_at_result(text).unwrap_or(("", text));
        let (between, after) = self.split_at_details(after).unwrap_or(("", after));
        let after = match unlinked {
            Some(_) => after.trim_start().to_owned(),
            None => self.without_label(after),
        };
        format!("{before}{}{after}", between.trim_start()).replace("<p></p>", "")
    }

    /// Removes the link that has Slotlab's label, if there is one. Any other link is the teacher's.
    fn without_link(&self, cell: &str) -> Option<String> {
        let is_separator = |it: char| it.is_whitespace() || "<>\"".contains(it);
        let labels = || self.wording.link_labels.iter().map(String::as_str);
        cell.rmatch_indices(FEEDBACK).find_map(|(at, _)| {
            let before = cell[..at].trim_end_matches(|it| !is_separator(it));
            let after = cell[at..].trim_start_matches(|it| !is_separator(it));
            match (before.rsplit_once("<a "), after.split_once("</a>")) {
                (Some((before, tag)), Some((text, after))) if !tag.contains('>') => {
                    labels().any(|it| text.ends_with(it)).then(|| format!("{before}{after}"))
                }
                _ => {
                    let before = before.trim_end().strip_suffix(':')?;
                    Some(format!("{}{after}", labels().find_map(|it| before.strip_suffix(it))?))
                }
            }
        })
    }

    /// Removes the label of a link that Moodle's download has lost, unless the teacher has made a sentence of it.
    fn without_label(&self, text: &str) -> String {
        let found = self.wording.link_labels.iter().flat_map(|it| text.match_indices(it.as_str()));
        let mut parts = found.map(|(at, label)| (&text[..at], &text[at + label.len()..]));
        let continues_sentence = |after: &str| {
            let next = after.strip_prefix(' ').unwrap_or(after);
            next.starts_with(|it: char| it.is_lowercase() || ".,!?".contains(it))
        };
        let (before, after) = parts.find(|it| !continues_sentence(it.1)).unwrap_or(("", text));
        format!("{}{}", before.trim_start(), after.trim_start_matches(':').trim_start())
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

/// The text after the first of these sentences that it begins with.
fn strip_any<'t>(sentences: &[String], text: &'t str) -> Option<&'t str> {
    sentences.iter().find_map(|sentence| {
        let (mut rest, mut wanted) = (text, sentence.chars().peekable());
        while let Some(next) = wanted.next() {
            rest = match next {
                ANY_LEVEL => &rest[rest.find(*wanted.peek()?)?..],
                '0'..='9' => strip_number(rest)?,
                _ => rest.strip_prefix(next)?,
            };
        }
        Some(rest)
    })
}

/// The text after the number that it begins with, such as `12` or `12,78`.
fn strip_number(text: &str) -> Option<&str> {
    fn strip_digits(text: &str) -> Option<&str> {
        let rest = text.trim_start_matches(|it: char| it.is_ascii_digit());
        (rest.len() < text.len()).then_some(rest)
    }
    let rest = strip_digits(text)?;
    rest.strip_prefix(['.', ',']).and_then(strip_digits).or(Some(rest))
}
