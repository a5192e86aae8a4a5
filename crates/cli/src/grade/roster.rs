//! The roster of `slotlab grade`: its options and its file.

use super::inputs;
use crate::flags::{Flags, number, option, path, repeated, switch};
use clap::{Arg, ArgGroup, value_parser};
use slotlab_app::classroom::gradebook::Grader;
use slotlab_app::classroom::roster_upload;
use slotlab_app::classroom::view::command_line::roster;
use slotlab_app::classroom::view::gradebook::roster_errors;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::roster::{ColumnRole, RosterChoice};
use std::path::PathBuf;

/// How the roster is read and written.
#[derive(Clone, Debug)]
pub(crate) struct RosterArgs {
    /// The roster's file, or `None` if the roster is among the hand-ins.
    pub(super) file: Option<PathBuf>,
    choices: Vec<RosterChoice>,
    /// Whether it is printed with scores, instead of the gradebook.
    pub(super) upload: bool,
    /// Whether the scores replace existing grades in the roster that differ from them.
    pub(super) overwrite: bool,
}

impl RosterArgs {
    pub(crate) fn args() -> [Arg; 7] {
        [
            path(option("roster", "FILE", "The expected students: CSV, .xlsx, or one per line")),
            repeated("column", "ROLE=HEADER", "Choose a roster column, such as id=3; repeatable")
                .value_parser(column)
                .requires("has-roster"),
            option("header-row", "N", "The roster's header row, or 0 for none")
                .value_parser(value_parser!(usize))
                .requires("has-roster"),
            switch("upload", "Print the roster with scores, for Moodle or Canvas"),
            switch(
                "overwrite",
                "Replace the roster's grades that differ from the scores in --upload",
            )
            .requires("upload"),
            option(
                "points",
                "N",
                "The points for a full score in --upload, at most the file's maximum",
            )
            .requires("upload"),
            option(
                "thresholds",
                "N,N",
                "The lowest percentage for each grade of a named scale but the first",
            )
            .value_delimiter(',')
            .value_parser(number(1usize, 100))
            .requires("upload"),
        ]
    }

    /// `--upload` alone finds the roster among the hand-ins.
    pub(crate) fn group() -> ArgGroup {
        ArgGroup::new("has-roster").args(["roster", "upload"]).multiple(true)
    }

    pub(crate) fn read(flags: Flags<'_>) -> Option<RosterArgs> {
        let header = flags.get("header-row").map(RosterChoice::HeaderRow);
        let points = flags.get("points").map(RosterChoice::Points);
        let levels = (0..=u8::MAX).zip(flags.all::<usize>("thresholds"));
        let levels = levels.map(|(level, percent)| RosterChoice::Threshold(level, Some(percent)));
        let choices =
            header.into_iter().chain(flags.all("column")).chain(points).chain(levels).collect();
        let args = RosterArgs {
            file: flags.get("roster"),
            choices,
            upload: flags.value("upload"),
            overwrite: flags.value("overwrite"),
        };
        (args.file.is_some() || args.upload).then_some(args)
    }

    /// Gives the grader its roster and the uploads, with the hand-ins in a worksheet's rows.
    pub(super) fn load(
        &self,
        lang: Lang,
        grader: &mut Grader,
        mut uploads: Vec<Upload>,
    ) -> Result<(), String> {
        let Some(file) = &self.file else {
            grader.add(&uploads);
            if !roster::adopt(grader, &uploads) {
                return Err("--upload needs exactly one roster: name it with --roster FILE".into());
            }
            return self.configure(lang, grader);
        };
        let sheets = inputs::sheets_of(file)?;
        if !grader.load_roster(&sheets) {
            return Err(roster_errors(lang, grader).join("\n"));
        }
        self.configure(lang, grader).map_err(|error| format!("{}: {error}", file.display()))?;
        let worksheet = roster_upload::worksheet_with_hand_ins(grader, &sheets);
        let is_new = |sheet: &&Upload| uploads.iter().all(|it| it.text != sheet.text);
        let worksheet = worksheet.filter(is_new).cloned();
        uploads.extend(worksheet);
        grader.add(&uploads);
        roster::mark_used(grader, &uploads, &sheets);
        Ok(())
    }

    fn configure(&self, lang: Lang, grader: &mut Grader) -> Result<(), String> {
        self.choices.iter().for_each(|choice| grader.configure_roster(choice.clone()));
        match &roster_errors(lang, grader)[..] {
            [] => Ok(()),
            errors => Err(format!("{}\n{}", errors.join("\n"), usage())),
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
