//! Ready projects, compiled in: a learner's first cluster, and a few that teach something.
//!
//! Their comments are in the reader's language: a line `#= create` of a file stands for a sentence of
//! `notes.ftl`. Invariant: in every language a file has the same lines but for what its comments say.

use crate::say::{Lang, nearest_first, word};
use crate::shapes::files::Files;

/// A project in `www/labs`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReadyLab {
    /// The folder's name.
    pub name: &'static str,
    /// Id of its title in the locale files.
    pub title: &'static str,
    files: &'static [(&'static str, &'static str)],
}

impl ReadyLab {
    /// Its files, with English comments.
    pub fn files(&self) -> Files {
        self.files_in(Lang::En)
    }
    /// Its files, with comments in this language.
    pub fn files_in(&self, lang: Lang) -> Files {
        self.files.iter().fold(Files::new(), |files, (path, text)| {
            files.with(path, text.lines().map(|line| commented(line, lang)).collect::<String>())
        })
    }
}

macro_rules! project {
    ($name:literal, $title:literal, $($file:literal),+) => {
        ReadyLab {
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

/// All of them; the first is what a newcomer sees: the tutorial that Slotlab grew from.
pub const LABS: &[ReadyLab] = &[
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

/// A line of a file, its comment in this language.
fn commented(line: &str, lang: Lang) -> String {
    match line.split_once("#= ") {
        Some((indent, id)) => format!("{indent}# {}\n", word(lang, &format!("note-{id}"))),
        None => format!("{line}\n"),
    }
}

/// The same files with comments in this language, if they are those of a ready lab that nobody has
/// changed.
pub fn translated(files: &Files, lang: Lang) -> Option<Files> {
    Some(ready(files)?.files_in(lang))
}

/// The ready lab whose files these are, in any language, if nobody has changed them.
pub fn ready(files: &Files) -> Option<&'static ReadyLab> {
    nearest_first().find_map(|lang| LABS.iter().find(|lab| lab.files_in(lang) == *files))
}

/// The project with this name.
pub fn find(name: &str) -> Option<&'static ReadyLab> {
    LABS.iter().find(|lab| lab.name == name)
}
