//! An exercise as a link: the name of a lesson that every page has, or the whole file.

pub use slotlab_seam::msg::class::EXERCISE;

use super::{Lesson, LessonFlaw, read};
use crate::timeline::link::{pack, unpack};
/// What an exercise is called that came with its file.
pub const OWN: &str = "own";
/// The longest file.
const LONGEST: usize = 400_000;

/// What a link hands out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Handout {
    /// A lesson, by its name.
    Known(String),
    /// The text of a file.
    File(String),
}

impl Handout {
    /// The end of an address.
    pub fn to_link(&self) -> String {
        match self {
            Handout::Known(id) => format!("{EXERCISE}{id}"),
            Handout::File(text) => format!("{EXERCISE}{}", pack(text)),
        }
    }
    /// Reads a link, or a file; None if it is neither.
    pub fn read(text: &str) -> Option<Handout> {
        let Some((_, rest)) = text.split_once(EXERCISE) else {
            return is_file(text).then(|| Handout::File(plain(text)));
        };
        let is_part = |c: char| c.is_ascii_alphanumeric() || c == '-';
        let end = rest.find(|c| !is_part(c)).unwrap_or(rest.len());
        if !rest[end..].starts_with('.') {
            return Some(Handout::Known(rest[..end].to_owned()));
        }
        let text = unpack(rest).ok().filter(|text| text.len() <= LONGEST);
        Some(Handout::File(text.and_then(|text| String::from_utf8(text).ok()).unwrap_or_default()))
    }
}

/// An exercise from its file. It must have something to do.
pub fn exercise(text: &str) -> Result<Lesson, LessonFlaw> {
    if text.is_empty() {
        return Err(LessonFlaw::new(1, "wrong-link"));
    }
    let lesson = read(OWN, &plain(text))?;
    if lesson.is_exercise() { Ok(lesson) } else { Err(LessonFlaw::new(1, "wrong-no-task")) }
}

/// Whether a text begins as a lesson does. So may a compose file, but it has no title.
fn is_file(text: &str) -> bool {
    let mut lines = text.trim_start_matches('\u{feff}').lines();
    lines.next() == Some("---")
        && lines.take_while(|line| *line != "---").any(|line| line.starts_with("title:"))
}

/// As an editor on any machine writes it.
fn plain(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n")
}

#[cfg(test)]
mod tests {
    use super::{Handout, exercise};

    #[test]
    fn a_link_carries_a_name_or_a_file() {
        let known = Handout::Known("two-masters".into());
        assert_eq!(known.to_link(), "#exercise=two-masters");
        assert_eq!(Handout::read("https://x.org/#exercise=two-masters , please"), Some(known));
        let file = Handout::File("---\ntitle: One\n---\n".into());
        assert_eq!(Handout::read(&file.to_link()), Some(file));
        assert_eq!(Handout::read("good morning"), None);
        assert_eq!(Handout::read("---\nservices:\n  a:\n    image: redis\n"), None);
    }

    #[test]
    fn a_file_of_another_system_is_read_and_one_without_a_task_is_not() {
        let text = "\u{feff}---\r\ntitle: One\r\n---\r\n## Part\r\n```check\r\n- It is so => masters == 2\r\n```\r\n";
        assert_eq!(exercise(text).map(|lesson| lesson.title), Ok("One".into()));
        assert!(exercise("---\ntitle: One\n---\n## Part\nRead.\n").is_err());
        assert!(exercise("").is_err());
    }
}
