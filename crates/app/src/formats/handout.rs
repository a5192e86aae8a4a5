//! Encodes an exercise as a link and parses it back. The link holds the name of a built-in lesson, or the whole file.

use super::Lesson;
use super::whitespace::{trimmed, with_plain_spaces};
use slotlab_engine::timeline::RecordingError;
use slotlab_engine::timeline::link::{pack_version, split_version, unpack_version};
use slotlab_ui_protocol::messages::lessons::EXERCISE;
use slotlab_what_if::checks::LessonError;

/// The version of packed exercise links. The file inside, and its run, have versions of their own.
const VERSION: u32 = 1;
/// The id of an exercise that came with its own file and is not built in.
pub const CUSTOM_ID: &str = "own";
/// The maximum size of an exercise file, in bytes.
const MAX_FILE_BYTES: usize = 400_000;

/// The exercise in a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Handout {
    /// A built-in lesson, by its name.
    BuiltIn(String),
    /// The text of a file. [`parse_exercise`] parses it, or reports why its link cannot be
    /// opened.
    File(String),
}

impl Handout {
    pub(crate) fn of(exercise: &Lesson) -> Handout {
        match exercise.id.as_str() {
            CUSTOM_ID => Handout::File(exercise.text.clone()),
            _ => Handout::BuiltIn(exercise.key().to_owned()),
        }
    }
    /// The link's URL fragment.
    pub fn to_link(&self) -> String {
        match self {
            Handout::BuiltIn(id) => format!("{EXERCISE}{id}"),
            Handout::File(text) => format!("{EXERCISE}{}", pack_version(VERSION, text)),
        }
    }
    /// Reads a link, or a file; None if it is neither.
    pub fn read(text: &str) -> Option<Handout> {
        // A file may mention other exercises' links.
        if is_file(text) {
            return Some(Handout::File(trimmed(text)));
        }
        let (_, rest) = text.split_once(EXERCISE)?;
        if split_version(rest).is_none() {
            let is_part = |c: char| c.is_ascii_alphanumeric() || c == '-';
            let end = rest.find(|c| !is_part(c)).unwrap_or(rest.len());
            return Some(Handout::BuiltIn(rest[..end].to_owned()));
        }
        Some(Handout::File(match unpack_file(rest) {
            Ok(file) => file,
            Err(RecordingError::Damaged) => String::new(),
            Err(_) => format!("{EXERCISE}{rest}"),
        }))
    }
}

/// Parses an exercise from its file or its packed link. It must have a task to solve.
pub fn parse_exercise(text: &str) -> Result<Lesson, LessonError> {
    let lesson = match text.strip_prefix(EXERCISE) {
        Some(packed) => Lesson::parse(CUSTOM_ID, &unpack_file(packed).map_err(link_error)?)?,
        None if text.is_empty() => return Err(link_error(RecordingError::Damaged)),
        None => Lesson::parse(CUSTOM_ID, text)?,
    };
    if lesson.is_exercise() { Ok(lesson) } else { Err(LessonError::new(1, "wrong-no-task")) }
}

/// An exercise's file without its `solution` and `wrong` blocks. Its digest stays the same.
pub(super) fn without_solutions(file: &str) -> String {
    let (mut text, mut is_withheld) = (String::new(), false);
    for line in trimmed(file).split_inclusive('\n') {
        let fence = line.strip_prefix("```").map(str::trim);
        is_withheld |= matches!(fence, Some("solution" | "wrong"));
        if !is_withheld {
            text += line;
        } else if fence == Some("") {
            // Keeps the paragraphs around the block apart.
            text.push('\n');
            is_withheld = false;
        }
    }
    text
}

fn unpack_file(packed: &str) -> Result<String, RecordingError> {
    let (_, file) = unpack_version(packed, VERSION)?;
    if MAX_FILE_BYTES < file.len() {
        return Err(RecordingError::TooLarge { max: MAX_FILE_BYTES });
    }
    String::from_utf8(file).map_err(|_| RecordingError::Damaged)
}

fn link_error(error: RecordingError) -> LessonError {
    match error {
        RecordingError::NewerVersion { version } => LessonError::newer_version(1, version),
        RecordingError::TooLarge { .. } => {
            LessonError::new(1, "wrong-too-large").with("most", MAX_FILE_BYTES / 1000)
        }
        _ => LessonError::new(1, "wrong-link"),
    }
}

/// Whether a text starts with a lesson's front matter. A Compose file may also start with `---`, but has no title.
fn is_file(text: &str) -> bool {
    let mut lines = text.split(['\n', '\r']).map(with_plain_spaces);
    lines.next().is_some_and(|line| line == "---")
        && lines.take_while(|line| line != "---").any(|line| line.starts_with("title:"))
}

#[cfg(test)]
mod tests {
    use super::{Handout, parse_exercise};

    #[test]
    fn a_link_carries_a_name_or_a_file() {
        let known = Handout::BuiltIn("two-masters".into());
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
        assert_eq!(parse_exercise(text).map(|lesson| lesson.title), Ok("One".into()));
        assert!(parse_exercise("---\ntitle: One\n---\n## Part\nRead.\n").is_err());
        assert!(parse_exercise("").is_err());
        let old_mac = Handout::read(&text.replace("\r\n", "\r"));
        assert_eq!(old_mac, Handout::read(text));
    }
}
