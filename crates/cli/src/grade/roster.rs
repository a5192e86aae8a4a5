//! The roster of `slotlab grade`: its options and its file.

use super::inputs;
use crate::flags::{Flags, option, path, repeated, switch};
use clap::{Arg, value_parser};
use slotlab::protocol::msg::roster::{ColumnRole, RosterChoice};
use slotlab::say::Lang;
use slotlab::session::gradebook::Grader;
use slotlab::view::gradebook::roster_errors;
use std::path::PathBuf;

/// How the roster is read and written.
#[derive(Clone, Debug)]
pub(crate) struct RosterArgs {
    file: PathBuf,
    choices: Vec<RosterChoice>,
    /// Whether it is printed with scores, instead of the gradebook.
    pub(super) upload: bool,
}

impl RosterArgs {
    pub(crate) fn args() -> [Arg; 5] {
        [
            path(option("roster", "FILE", "The expected students: CSV, .xlsx, or one per line")),
            repeated("column", "ROLE=HEADER", "Choose a roster column, such as id=3; repeatable")
                .value_parser(column)
                .requires("roster"),
            option("header-row", "N", "The roster's header row, or 0 for none")
                .value_parser(value_parser!(usize))
                .requires("roster"),
            switch("upload", "Print the roster with scores, for Moodle or Canvas")
                .requires("roster"),
            option("points", "N", "The points for a full score in --upload").requires("upload"),
        ]
    }

    pub(crate) fn read(flags: Flags<'_>) -> Option<RosterArgs> {
        let header = flags.get("header-row").map(RosterChoice::HeaderRow);
        let points = flags.get("points").map(RosterChoice::Points);
        let choices = header.into_iter().chain(flags.all("column")).chain(points).collect();
        Some(RosterArgs { file: flags.get("roster")?, choices, upload: flags.value("upload") })
    }

    pub(super) fn load(&self, lang: Lang, grader: &mut Grader) -> Result<(), String> {
        if !grader.load_roster(&inputs::sheets_of(&self.file)?) {
            return Err(roster_errors(lang, grader).join("\n"));
        }
        self.choices.iter().for_each(|choice| grader.configure_roster(choice.clone()));
        match &roster_errors(lang, grader)[..] {
            [] => Ok(()),
            errors => Err(format!("{}: {}\n{}", self.file.display(), errors.join("\n"), usage())),
        }
    }
}

fn column(text: &str) -> Result<RosterChoice, String> {
    let (name, header) = text.split_once('=').ok_or_else(usage)?;
    let role = ColumnRole::ALL.iter().find(|role| role.name() == name).ok_or_else(usage)?;
    Ok(RosterChoice::Column(*role, Some(header.to_owned())))
}

fn usage() -> String {
    let roles: Vec<&str> = ColumnRole::ALL.iter().map(|role| role.name()).collect();
    format!("--column ROLE=HEADER or ROLE=NUMBER chooses a column. Roles: {}", roles.join(", "))
}
