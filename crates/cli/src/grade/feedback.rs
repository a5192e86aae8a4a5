//! The options of `slotlab grade` for its output: wrong answers, feedback links, and the file to write.

use crate::flags::{Flags, option, path, switch};
use clap::Arg;
use slotlab_app::classroom::gradebook::Grader;
use slotlab_app::classroom::view::gradebook::{
    feedback_csv, wrong_answers_csv, wrong_answers_text,
};
use slotlab_common::i18n::Lang;
use std::path::PathBuf;

#[derive(Clone, Debug, Default)]
pub(crate) struct FeedbackArgs {
    wrong_answers: bool,
    pub(super) links: bool,
    /// The address of the page that opens the links.
    pub(super) site: Option<String>,
    /// Where the output goes instead of stdout.
    pub(super) file: Option<PathBuf>,
}

impl FeedbackArgs {
    pub(crate) fn args() -> [Arg; 4] {
        [
            switch("wrong-answers", "Print the most common wrong answers; all of them with --csv")
                .conflicts_with_all(["gradebook", "upload", "feedback"]),
            switch("feedback", "Print each student's feedback link as CSV")
                .conflicts_with_all(["gradebook", "upload"])
                .requires("site"),
            option("site", "URL", "Your Slotlab page, for links in --feedback and --upload")
                .value_parser(site),
            path(option(
                "output",
                "FILE",
                "Write to this file in UTF-8; PowerShell's > changes the encoding",
            )),
        ]
    }

    pub(crate) fn read(flags: Flags<'_>) -> FeedbackArgs {
        FeedbackArgs {
            wrong_answers: flags.value("wrong-answers"),
            links: flags.value("feedback"),
            site: flags.get("site"),
            file: flags.get("output"),
        }
    }

    /// The text to print instead of the gradebook, if these options ask for one.
    pub(super) fn output(
        &self,
        lang: Lang,
        grader: &Grader,
        csv: bool,
    ) -> Result<Option<String>, String> {
        Ok(match &self.site {
            Some(site) if self.links => Some(feedback_csv(lang, grader, None, site)?),
            _ if self.wrong_answers && csv => Some(wrong_answers_csv(lang, grader, None)),
            _ => self.wrong_answers.then(|| wrong_answers_text(lang, grader)),
        })
    }
}

/// Parses the value of `--site`. Any link to the page, such as the assignment's, is accepted too.
fn site(text: &str) -> Result<String, String> {
    let address = text.split(['?', '#']).next().unwrap_or_default();
    match address.split_once("://") {
        Some(("https" | "http" | "file", rest))
            if !rest.is_empty() && !rest.contains(char::is_whitespace) =>
        {
            Ok(address.to_owned())
        }
        _ => Err("expected an address such as https://example.org/slotlab/".into()),
    }
}
