//! The state of a figure, and the parsing of its option `buttons`.
//!
//! A figure's run depends only on its options and on the order of the presses, never on when they came.

use super::article_script;
use crate::formats::data_line::DataLine;
use crate::simulation::run::branch_switch::RunMark;
use crate::simulation::run::changes::Baseline;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::view::figure::BUTTON_IDS;

/// The maximum length of a label, in characters.
const MAX_LABEL: usize = 60;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FigureButton {
    pub(crate) label: String,
    pub(crate) lines: Vec<LessonLine>,
}

#[derive(Debug, Default)]
pub(crate) struct Figure {
    pub(crate) buttons: Vec<FigureButton>,
    pub(crate) is_replay: bool,
    /// Whether it waits for the file in `src`.
    pub(crate) awaits_source: bool,
    /// `None` while the lab, its keys and its script are being prepared.
    pub(crate) start: Option<Start>,
    /// The indices of the buttons that have run since the start.
    pub(crate) presses: Vec<usize>,
    pub(crate) last_press: Option<Press>,
    pub(crate) timing: Timing,
    /// Whether the article's script has changed the run, so that the presses no longer describe it.
    pub(crate) is_script_driven: bool,
    /// The wall time until which playback waits, at a replay's first moment or at a refusal, in microseconds.
    pub(crate) paused_until: u64,
    /// Whether the caption shows a refusal only until `paused_until`, because the previous press still plays.
    pub(crate) is_refusal_brief: bool,
}

/// The state before any press.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Start {
    /// The first moment that is shown. Only in a replay is it before `end`.
    pub(crate) at: Time,
    /// The end of the script.
    pub(crate) end: Time,
    pub(crate) mark: RunMark,
}

#[derive(Debug)]
pub(crate) struct Press {
    /// The moment at which it began.
    pub(crate) before: Baseline,
    /// Its last command and the reply, if it has one.
    pub(crate) reply: Option<[String; 2]>,
}

/// How long simulated time runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Timing {
    /// Until the end of the script or of the last press.
    Until(Time),
    /// After a request of the article's script: at least until this moment, and then while something is going on.
    WhileEventful(Time),
    /// As in any embed.
    #[default]
    Free,
}

impl Figure {
    /// Whether a button sends commands, so that the client belongs in the picture from the beginning.
    pub(crate) fn sends_commands(&self) -> bool {
        sends_commands(&self.buttons)
    }

    /// The end of the script, if its commands only prepare what the buttons send.
    pub(crate) fn end_of_setup(&self) -> Option<Time> {
        self.start.filter(|_| self.sends_commands() && !self.is_replay).map(|it| it.end)
    }

    /// The moment at which time stops, if that is known.
    pub(crate) fn end(&self) -> Option<Time> {
        if let Timing::Until(end) = self.timing { Some(end) } else { None }
    }
}

pub(crate) fn sends_commands(buttons: &[FigureButton]) -> bool {
    buttons.iter().flat_map(|it| &it.lines).any(|line| {
        matches!(line, LessonLine::Type(_) | LessonLine::Application)
            || matches!(DataLine::of(line), Some(DataLine::Send(_) | DataLine::Traffic(_)))
    })
}

/// Parses `Label: script | Label: script`. The error is a sentence for the author.
///
/// `embed/parts/figure-element.js` finds the labels by the same rule.
pub(crate) fn parse_buttons(option: &str, lang: Lang) -> Result<Vec<FigureButton>, String> {
    let option = option.trim().trim_matches('|');
    let mut labelled_scripts: Vec<(&str, String)> = Vec::new();
    for piece in
        article_script::split_unquoted(option, '|').into_iter().filter(|_| !option.is_empty())
    {
        match (split_label(piece), labelled_scripts.last_mut()) {
            (Some((label, script)), _) => labelled_scripts.push((label, script.to_owned())),
            // This bar belongs to the script, as in `partition A | B`.
            (None, Some((_, script))) => script.extend(["|", piece]),
            (None, None) => return Err(error(lang, "figure-no-label", piece)),
        }
    }
    if BUTTON_IDS.len() < labelled_scripts.len() {
        return Err(text(lang, "figure-too-many-buttons", &[("limit", BUTTON_IDS.len().into())]));
    }
    let button = |(label, script): (&str, String)| {
        let label = label.split_whitespace().collect::<Vec<_>>().join(" ");
        let lines = article_script::lines(&script, lang)?;
        match label.chars().count() {
            0 => Err(error(lang, "figure-no-label", &script)),
            length if MAX_LABEL < length => Err(error(lang, "figure-long-label", &label)),
            _ if lines.is_empty() => Err(error(lang, "figure-no-script", &label)),
            _ => Ok(FigureButton { label, lines }),
        }
    };
    labelled_scripts.into_iter().map(button).collect()
}

/// A label ends at the first colon before a space, and has no semicolon.
fn split_label(piece: &str) -> Option<(&str, &str)> {
    let ends_label = |at: &usize| piece[at + 1..].chars().next().is_none_or(char::is_whitespace);
    let at = piece.match_indices(':').map(|(at, _)| at).find(ends_label)?;
    Some((&piece[..at], &piece[at + 1..])).filter(|(label, _)| !label.contains(';'))
}

fn error(lang: Lang, id: &str, quoted: &str) -> String {
    let quoted: String = quoted.trim().chars().take(40).collect();
    text(lang, id, &[("text", quoted.into()), ("limit", MAX_LABEL.into())])
}
