//! Files that come from elsewhere: what they are, and where they belong.
//!
//! Whoever drops files one by one drops them by their names alone. Each goes to where the project misses one of that
//! name, and those that came before their compose file go with it.

use super::opening::{is_cluster, is_compose};
use crate::app::Session;
use crate::app::lessons::Progress;
use crate::app::storage::backup::is_backup;
use crate::app::undo::user_action::Deed;
use crate::compose::lab::LAB_FILE;
use crate::compose::{self, Code, Files, Reading, Remark, Severity};
use crate::seam::msg::Msg;
use crate::seam::page::{Dialog, Panel};
use crate::teach::Handout;
use crate::teach::assignment::ASSIGNMENT;
use crate::teach::hand_in::HAND_IN;

/// The file that a remark misses.
pub fn missing(remark: &Remark) -> Option<String> {
    match remark.code {
        Code::NoComposeFile => Some("docker-compose.yml".into()),
        Code::ConfigMissing | Code::EnvFileMissing | Code::SourceMissing => {
            let file = remark.args.iter().find(|(name, _)| *name == "file");
            file.map(|(_, file)| file.trim_start_matches("./").to_owned())
        }
        _ => None,
    }
}

/// The files that a project misses.
fn misses(reading: &Reading) -> Vec<String> {
    reading.remarks.iter().filter_map(missing).collect()
}

/// Where the project misses a file that ends so, if that is one place.
fn place<'a>(path: &str, missed: &'a [String]) -> Option<&'a String> {
    if let Some(same) = missed.iter().find(|missed| *missed == path) {
        return Some(same);
    }
    let below = format!("/{path}");
    let mut places = missed.iter().filter(|missed| missed.ends_with(&below));
    places.next().filter(|place| places.all(|other| other == *place))
}

/// The same files, each where it is missed.
fn in_place(files: &Files, missed: &[String]) -> Files {
    files.iter().fold(Files::new(), |placed, (path, text)| {
        placed.with(place(path, missed).map_or(path, String::as_str), text)
    })
}

impl Session {
    /// A project, with the files of its own that came before it.
    pub(crate) fn with_loose(&mut self, mut files: Files) -> Files {
        let loose = std::mem::take(&mut self.loose);
        if !loose.is_empty() {
            let missed = misses(&compose::read(&files));
            for (path, text) in in_place(&loose, &missed).iter() {
                if missed.iter().any(|missed| missed == path) {
                    files.insert(path, text);
                }
            }
        }
        files
    }

    /// Somebody's own project, called after its folder. What is wrong with its files is told beside them.
    fn open_project(&mut self, files: Files, name: Option<String>) {
        self.open_files(files);
        if let Some(name) = name {
            self.rename_lab(self.shelf.open().lab, name);
        }
        let mut remarks = self.bench.reading().remarks.iter();
        let fails = remarks.any(|remark| remark.code.severity() == Severity::Error);
        if fails && self.page.has_room_beside() {
            self.page.update(Msg::Show(Panel::Files));
        }
    }

    /// Files that were dropped or pasted: a recording, a project of their own, or more files for this one.
    pub(crate) fn take_files(&mut self, files: Files) {
        let home = files.home().map(str::to_owned);
        let files = files.without_common_folder();
        let all: Vec<(&str, &str)> = files.iter().collect();
        if let [(_, text)] = all[..]
            && is_backup(text)
        {
            return self.import_backup(text);
        }
        // What nodes tell of their cluster is no part of a project. Several of them are read as one text.
        let is_asked = self.page.dialog == Some(Dialog::Paste);
        let tells = |(_, text): &(&str, &str)| (is_asked && !is_compose(text)) || is_cluster(text);
        if !all.is_empty() && files.compose_file().is_none() && all.iter().all(tells) {
            let texts: Vec<&str> = all.iter().map(|(_, text)| *text).collect();
            return self.offer_cluster(&texts.join("\n"));
        }
        if let [(_, text)] = all[..]
            && let Some(progress) = Progress::of_file(text)
        {
            return self.join_progress(progress);
        }
        if let [(path, text)] = all[..] {
            let is_recording = path.ends_with(".json") && path != LAB_FILE;
            // A compose file may have any name on its way here.
            let is_exercise = text.contains(HAND_IN)
                || text.contains(ASSIGNMENT)
                || Handout::read(text).is_some();
            if is_recording || is_exercise || (files.compose_file().is_none() && is_compose(text)) {
                return self.open_recording(text);
            }
        }
        if files.compose_file().is_some() {
            return self.open_project(files, home);
        }
        let before = self.bench.clone();
        files.iter().for_each(|(path, text)| self.loose.insert(path, text));
        let files = in_place(&files, &misses(self.bench.reading()));
        // Or it is a newer one of a file that is there.
        let own: Vec<String> = self.bench.files().iter().map(|(path, _)| path.to_owned()).collect();
        let files = in_place(&files, &own);
        self.bench.join(&files);
        self.changed_files(Deed::Joined(files.iter().count()), before);
    }
}
