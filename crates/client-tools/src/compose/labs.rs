//! Built-in example projects.
//!
//! Look one up with [`find`], and get its files with [`BuiltInLab::files`]. Languages differ only in
//! the files' comments: a source line such as `#= create` is replaced by a message from
//! `notes.ftl`.

use slotlab_common::i18n::{Lang, loaded_first, word};
use slotlab_common::model::files::Files;

/// A built-in Compose project.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BuiltInLab {
    /// The name that [`find`] accepts, such as `tutorial-6`.
    pub name: &'static str,
    /// The ID of its title in the locale files.
    pub title: &'static str,
    files: &'static [(&'static str, &'static str)],
}

impl BuiltInLab {
    /// Its files, with English comments.
    pub fn files(&self) -> Files {
        self.files_in(Lang::En)
    }
    /// Its files, with comments in this language.
    pub fn files_in(&self, lang: Lang) -> Files {
        self.files.iter().fold(Files::new(), |files, (path, text)| {
            files.with(path, text.lines().map(|line| localize_line(line, lang)).collect::<String>())
        })
    }
    /// Whether `files` contain all of this project's lines except the comments. Unlike a full comparison, this
    /// downloads no language.
    fn has_lines_in(&self, files: &Files) -> bool {
        self.files.iter().all(|(path, text)| {
            let mut lines = text.lines().filter(|line| !line.contains("#= "));
            files.get(path).is_some_and(|other| lines.all(|line| other.contains(line)))
        })
    }
    /// Its files in each language, with that language's tag. The page's current language comes first.
    pub(crate) fn translations(&self) -> impl Iterator<Item = (&'static str, Files)> {
        loaded_first().map(|lang| (lang.tag(), self.files_in(lang)))
    }
}

macro_rules! project {
    ($name:literal, $title:literal, $($file:literal),+) => {
        BuiltInLab {
            name: $name,
            title: $title,
            files: &[$((
                $file,
                include_str!(concat!(
                    "../../", env!("SLOTLAB_ASSETS"), "/www/labs/", $name, "/", $file
                )),
            )),+],
        }
    };
}

/// The built-in projects: `tutorial-6`, `three-hosts`, `bus-port-forgotten`, `by-hand`,
/// `three-masters` and `three-zones`. The web page opens the first by default.
pub const LABS: &[BuiltInLab] = &[
    project!(
        "tutorial-6",
        "lab-tutorial-6",
        "docker-compose.yml",
        "redis-master-1.conf",
        "redis-master-2.conf",
        "redis-master-3.conf",
        "redis-replica-1.conf",
        "redis-replica-2.conf",
        "redis-replica-3.conf",
        "lab.json"
    ),
    project!("three-hosts", "lab-three-hosts", "docker-compose.yml", "redis.conf", "lab.json"),
    project!(
        "bus-port-forgotten",
        "lab-bus-port-forgotten",
        "docker-compose.yml",
        "redis.conf",
        "lab.json"
    ),
    project!("by-hand", "lab-by-hand", "docker-compose.yml", "redis.conf", "lab.json"),
    project!("three-masters", "lab-three-masters", "docker-compose.yml", "redis.conf", "lab.json"),
    project!("three-zones", "lab-three-zones", "docker-compose.yml", "redis.conf", "lab.json"),
];

/// Returns a line, replacing a `#= id` placeholder with the comment in this language.
fn localize_line(line: &str, lang: Lang) -> String {
    match line.split_once("#= ") {
        Some((indent, id)) => format!("{indent}# {}\n", word(lang, &format!("note-{id}"))),
        None => format!("{line}\n"),
    }
}

/// Translates the comments of an unmodified built-in project. Returns `None` for any other files.
pub fn translated(files: &Files, lang: Lang) -> Option<Files> {
    Some(find_unmodified(files)?.files_in(lang))
}

/// The built-in project that these files are an unmodified copy of, in any language.
pub fn find_unmodified(files: &Files) -> Option<&'static BuiltInLab> {
    let candidates = LABS.iter().filter(|lab| lab.has_lines_in(files));
    loaded_first().find_map(|lang| candidates.clone().find(|lab| lab.files_in(lang) == *files))
}

/// The built-in project with this name. [`LABS`] lists them.
pub fn find(name: &str) -> Option<&'static BuiltInLab> {
    LABS.iter().find(|lab| lab.name == name)
}
