//! Parses the lines that a lesson runs: commands, directives and waits.

use super::blocks::Lines;
use super::client_line::ClientLine;
use super::data_line::DataLine;
use super::design_blocks;
use super::hand_in::MAX_PART_US;
use super::node_line::NodeLine;
use slotlab_engine::node::commands;
use slotlab_engine::script::DIRECTIVES;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::tokens::parse_duration;

pub(super) fn script(lines: &Lines<'_>) -> Result<Vec<LessonLine>, LessonError> {
    parse_block(lines, parse_any_line)
}

/// Parses the lines of a block, whose waits must fit into a part.
fn parse_block(
    lines: &Lines<'_>,
    parse: impl Fn(usize, &str) -> Result<LessonLine, LessonError>,
) -> Result<Vec<LessonLine>, LessonError> {
    let mut left_us = MAX_PART_US;
    let parse_within_limit = |&(line, text): &(usize, &str)| {
        let parsed = parse(line, text.trim())?;
        if let LessonLine::Wait(span) = parsed {
            left_us = left_us.checked_sub(span).ok_or_else(|| too_long(line))?;
        }
        Ok(parsed)
    };
    lines.iter().map(parse_within_limit).collect()
}

fn too_long(line: usize) -> LessonError {
    LessonError::new(line, "wrong-long-wait").with("hours", MAX_PART_US / 3_600_000_000)
}

/// The lines of a `do` block. Only they may show settings or leave the lesson.
pub(super) fn buttons(lines: &Lines<'_>) -> Result<Vec<LessonLine>, LessonError> {
    let button = |line: usize, text: &str| match ClientLine::parse(line, text)? {
        Some(ClientLine::Settings(_) | ClientLine::Playground(_)) => {
            Ok(LessonLine::Directive(text.to_owned()))
        }
        None if text == EXPORT_LINE => Ok(LessonLine::Directive(text.to_owned())),
        Some(ClientLine::Application(_)) | None => parse_line(line, text),
    };
    parse_block(lines, button)
}

pub(super) fn parse_line(line: usize, text: &str) -> Result<LessonLine, LessonError> {
    match parse_any_line(line, text)? {
        LessonLine::Wait(span) if MAX_PART_US < span => Err(too_long(line)),
        parsed => Ok(parsed),
    }
}

/// Parses a line without limiting its wait.
fn parse_any_line(line: usize, text: &str) -> Result<LessonLine, LessonError> {
    if let Some(typed) = text.strip_prefix("$ ") {
        return Ok(LessonLine::Type(typed.trim().to_owned()));
    }
    let (name, rest) = text.split_once(' ').unwrap_or((text, ""));
    match name {
        "again" => Ok(LessonLine::Restart),
        "application" => Ok(match ClientLine::parse(line, text)? {
            Some(_) if !rest.trim().is_empty() => LessonLine::Directive(text.to_owned()),
            _ => LessonLine::Application,
        }),
        "settings" | "playground" => {
            Err(LessonError::new(line, "wrong-outside-do").with("name", name))
        }
        WHAT_IF if ["", "compare", "search"].contains(&rest) => {
            Ok(LessonLine::Directive(text.to_owned()))
        }
        "wait" => {
            let make_error = || LessonError::new(line, "wrong-no-span").with("name", name);
            parse_duration(rest).map(LessonLine::Wait).ok_or_else(make_error)
        }
        TEST_LINE if rest.is_empty() => Ok(LessonLine::Directive(text.to_owned())),
        "design" => design_blocks::line(line, rest).map(|_| LessonLine::Directive(text.to_owned())),
        _ if DataLine::parse(line, text)?.is_some() || NodeLine::parse(line, text)?.is_some() => {
            Ok(LessonLine::Directive(text.to_owned()))
        }
        _ if DIRECTIVES.iter().any(|directive| directive.name == name && directive.is_live()) => {
            Ok(LessonLine::Directive(text.to_owned()))
        }
        _ => {
            let live = DIRECTIVES
                .iter()
                .filter(|directive| directive.is_live())
                .map(|directive| directive.name);
            Err(LessonError::unknown(
                line,
                "wrong-directive",
                name,
                live.chain(["again", "wait", "what-if compare", "what-if search", WHAT_IF])
                    .chain(["design", TEST_LINE])
                    .chain(DataLine::NAMES),
            ))
        }
    }
}

/// The line of a `do` block that downloads the lab as a Compose project.
pub(crate) const EXPORT_LINE: &str = "export";

/// The line that tries the failures of the open task.
pub(crate) const TEST_LINE: &str = "test";

/// The line that opens the topic "What if".
const WHAT_IF: &str = "what-if";

/// The tool that a directive opens, if it is [`WHAT_IF`]; empty for the report.
pub(crate) fn what_if_tool(directive: &str) -> Option<&str> {
    directive.strip_prefix(WHAT_IF).map(str::trim)
}

/// Parses a line as an article writes it, without `$`. A Redis command, or anything that is not a directive, is typed
/// into the console.
pub fn parse_article_line(text: &str) -> LessonLine {
    let name = text.split(' ').next().unwrap_or_default();
    let is_redis_command = |line: &LessonLine| {
        matches!(line, LessonLine::Directive(_)) && commands::find(name.as_bytes()).is_some()
    };
    parse_any_line(1, text)
        .ok()
        // Running it reports what is wrong with its arguments.
        .or_else(|| (name == "application").then(|| LessonLine::Directive(text.to_owned())))
        .filter(|line| !is_redis_command(line))
        .unwrap_or_else(|| LessonLine::Type(text.to_owned()))
}
