//! Reads a lesson's file.

use super::ask::Expression;
use super::blocks::{BlockKind, LessonBlock, blocks};
use super::client_line::ClientLine;
use super::digest::digest;
use super::error::LessonError;
use super::fill::fill;
use super::part_view::{PartView, set_views};
use super::question;
use super::tokens::span;
use super::values::{SAMPLE, definitions, substitute};
use super::whitespace::{trimmed, with_plain_spaces};
use super::{CHAPTERS, Exercise, LessonLine, ParsedLesson, ParsedPart, Piece, Predict, Task, Why};
use crate::compose::labs::LABS;
use crate::node::commands;
use crate::script::DIRECTIVES;
use crate::shapes::Profile;
use crate::timeline::{Recording, RecordingError};

/// What stands between two fences, by name.
const FENCES: [&str; 12] = [
    "begin", "do", "output", "predict", "check", "hint", "solution", "wrong", "why", "view",
    "values", "answer",
];
/// What the lines at the top say.
const HEAD: [&str; 15] = [
    "version", "id", "title", "chapter", "order", "minutes", "symptoms", "lab", "start", "seed",
    "run", "replaces", "formerly", "server", "keywords",
];
/// The newest version of lesson files that this build reads. A file without a `version` line has version 1.
const VERSION: u32 = 1;

impl ParsedLesson {
    /// Reads the lesson `id`. Line ends, trailing spaces and non-breaking spaces do no harm.
    pub fn parse(id: &str, text: &str) -> Result<ParsedLesson, LessonError> {
        parse(id, &trimmed(text)).or_else(|_| parse(id, &with_plain_spaces(text)))
    }
}

fn parse(id: &str, text: &str) -> Result<ParsedLesson, LessonError> {
    let (head, body) = head_and_body(text)?;
    check_version(head)?;
    let values = definitions(text);
    let lesson =
        parse_substituted(id, substitute(text, &values, SAMPLE)?.as_deref().unwrap_or(text))?;
    Ok(ParsedLesson { digest: digest(head, body), text: text.to_owned(), values, ..lesson })
}

fn head_and_body(text: &str) -> Result<(&str, &str), LessonError> {
    let inner = text.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
    inner.ok_or_else(|| LessonError::new(1, "wrong-head"))
}

/// Reads a file whose drawn values are in place. The lesson has no digest and no `values` yet.
pub(super) fn parse_substituted(id: &str, text: &str) -> Result<ParsedLesson, LessonError> {
    let mut lesson =
        ParsedLesson { id: id.to_owned(), lab: LABS[0].name.into(), ..ParsedLesson::default() };
    let (head, body) = head_and_body(text)?;
    for (line, text) in (2..).zip(head.lines()) {
        said(&mut lesson, line, text)?;
    }
    if lesson.title.is_empty() {
        return Err(LessonError::new(1, "wrong-no-title"));
    }
    let blocks = blocks(body, head.lines().count() + 3)?;
    blocks.iter().try_for_each(|block| put(&mut lesson, block))?;
    set_views(&mut lesson.parts, head, &blocks)?;
    lesson.text = text.to_owned();
    if lesson.parts.is_empty() { Err(LessonError::new(1, "wrong-no-part")) } else { Ok(lesson) }
}

/// Comes before all other lines, which a newer file may use in ways that are errors here.
fn check_version(head: &str) -> Result<(), LessonError> {
    for (line, text) in (2..).zip(head.lines()) {
        if let Some((name, value)) = text.split_once(':')
            && name.trim() == "version"
            && let Ok(version) = value.trim().parse::<u32>()
            && VERSION < version
        {
            return Err(LessonError::newer(line, version.to_string()));
        }
    }
    Ok(())
}

/// A line of the head.
fn said(lesson: &mut ParsedLesson, line: usize, text: &str) -> Result<(), LessonError> {
    let (name, value) =
        text.split_once(':').ok_or_else(|| LessonError::new(line, "wrong-head-line"))?;
    let value = value.trim();
    let number = || {
        let error =
            |_| LessonError::new(line, "wrong-number").with("name", name).with("found", value);
        value.parse::<u32>().map_err(error)
    };
    match name.trim() {
        "version" => _ = number()?,
        "title" => lesson.title = value.to_owned(),
        "chapter" => {
            let place = CHAPTERS.iter().position(|own| *own == value);
            lesson.chapter = place
                .ok_or_else(|| LessonError::unknown(line, "wrong-chapter", value, CHAPTERS))?;
        }
        "order" => lesson.order = number()?,
        "minutes" => lesson.minutes = number()?,
        "symptoms" => {
            lesson.symptoms = value.split('|').map(|own| own.trim().to_owned()).collect();
        }
        "lab" if LABS.iter().any(|lab| lab.name == value) => lesson.lab = value.to_owned(),
        "lab" => {
            let names = LABS.iter().map(|lab| lab.name);
            return Err(LessonError::unknown(line, "wrong-lab", value, names));
        }
        "start" if ["boot", "whole"].contains(&value) => lesson.from_boot = value == "boot",
        "start" => return Err(LessonError::unknown(line, "wrong-start", value, ["boot", "whole"])),
        "seed" => lesson.seed = Some(u64::from(number()?)),
        "run" => {
            let why = |error| match error {
                RecordingError::OtherForm { form } => LessonError::newer(line, form),
                RecordingError::Damaged => LessonError::new(line, "wrong-link"),
                _ => LessonError::new(line, "wrong-run"),
            };
            lesson.run = Some(Box::new(Recording::read(value).map_err(why)?));
        }
        // It only changes the digest.
        "id" => {}
        "replaces" => lesson
            .replaces
            .extend(value.split([' ', ',']).filter(|it| !it.is_empty()).map(str::to_owned)),
        "keywords" => lesson.keywords.extend(value.split('|').map(|it| it.trim().to_owned())),
        "formerly" => _ = lesson.former_goal.get_or_insert(Expression::read(value, line)?),
        name if PartView::FIELDS.contains(&name) => PartView::default().apply(&[(line, text)])?,
        "server" => {
            let names = Profile::ALL.iter().map(|profile| profile.name());
            let unknown = |_| LessonError::unknown(line, "wrong-server", value, names);
            lesson.server.get_or_insert(value.parse().map_err(unknown)?);
        }
        other => {
            return Err(LessonError::unknown(
                line,
                "wrong-name",
                other,
                HEAD.into_iter().chain(PartView::FIELDS),
            ));
        }
    }
    Ok(())
}

fn put(lesson: &mut ParsedLesson, block: &LessonBlock<'_>) -> Result<(), LessonError> {
    let line = block.line;
    match &block.kind {
        BlockKind::Heading(heading) => add_part(lesson, line, heading),
        BlockKind::Fence("begin", lines) if lesson.parts.is_empty() => {
            lesson.begin = script(lines)?
        }
        BlockKind::Fence("values", _) if lesson.parts.is_empty() => {}
        BlockKind::Fence("values", _) => return Err(LessonError::new(line, "wrong-values-place")),
        _ if lesson.parts.is_empty() => {
            return Err(LessonError::new(line, "wrong-no-heading"));
        }
        BlockKind::Paragraph(text) => {
            values(text, line)?;
            add(lesson, Piece::Text(text.clone()));
        }
        BlockKind::Fence(name, lines) => fence(lesson, line, name, lines)?,
    }
    Ok(())
}

/// `Title {#name}`. A name starts with a letter, so that it is never taken for a number. A repeated
/// name stays in the title, because such files were valid before parts had names.
fn add_part(lesson: &mut ParsedLesson, line: usize, heading: &str) {
    let is_name = |name: &str| {
        name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
    };
    let number = (lesson.parts.len() + 1).to_string();
    let named = heading.strip_suffix('}').and_then(|it| it.rsplit_once(" {#"));
    let (title, name) = named
        .filter(|it| is_name(it.1) && lesson.part_named(it.1).is_none())
        .unwrap_or((heading, &number));
    let (name, title) = (name.to_owned(), title.trim_end().to_owned());
    lesson.parts.push(ParsedPart { name, title, line, ..ParsedPart::default() });
}

/// What stands below a task is read once it is done.
fn add(lesson: &mut ParsedLesson, piece: Piece) {
    if let Some(part) = lesson.parts.last_mut() {
        let list = if part.task == Task::Read { &mut part.before } else { &mut part.after };
        list.push(piece);
    }
}

type Lines<'a> = [(usize, &'a str)];

fn fence(
    lesson: &mut ParsedLesson,
    line: usize,
    name: &str,
    lines: &Lines<'_>,
) -> Result<(), LessonError> {
    let piece = match name {
        "do" => Some(Piece::Do(buttons(lines)?)),
        "output" => {
            Some(Piece::Output(lines.iter().map(|(_, text)| text.trim().to_owned()).collect()))
        }
        "why" => Some(Piece::Why(why(line, lines)?)),
        _ => None,
    };
    if let Some(piece) = piece {
        add(lesson, piece);
        return Ok(());
    }
    let Some(part) = lesson.parts.last_mut() else { return Ok(()) };
    let task = match name {
        "predict" => Some(Task::Predict(predict(line, lines)?)),
        "check" => Some(Task::Exercise(check(line, lines)?)),
        "answer" => {
            let questions = question::parse(line, lines)?;
            questions.iter().try_for_each(|it| values(&it.text, it.line))?;
            part.questions.extend(questions);
            Some(Task::Exercise(Exercise::default()))
        }
        _ => None,
    };
    if let Some(task) = task {
        return set_task(part, line, task);
    }
    match (name, &mut part.task) {
        ("begin", _) => part.begin = script(lines)?,
        // Read by `set_views`, once the task is known.
        ("view", _) => {}
        ("hint", Task::Exercise(own)) => own.hints.push(paragraph(lines)),
        ("solution", Task::Exercise(own)) => own.solution = script(lines)?,
        ("wrong", Task::Exercise(own)) => own.wrong = script(lines)?,
        ("hint" | "solution" | "wrong", _) => {
            return Err(LessonError::new(line, "wrong-before-check").with("name", name));
        }
        _ => return Err(LessonError::unknown(line, "wrong-block", name, FENCES)),
    }
    Ok(())
}

/// An `answer` block is an exercise without goals, and may share its part with a `check` block.
fn set_task(part: &mut ParsedPart, line: usize, task: Task) -> Result<(), LessonError> {
    match (&mut part.task, task) {
        (Task::Read, task) => part.task = task,
        (Task::Exercise(own), Task::Exercise(new))
            if own.goals.is_empty() || new.goals.is_empty() =>
        {
            own.goals.extend(new.goals);
            own.rules.extend(new.rules);
        }
        _ => return Err(LessonError::new(line, "wrong-two-tasks")),
    }
    Ok(())
}

fn paragraph(lines: &Lines<'_>) -> String {
    let lines: Vec<&str> = lines.iter().map(|(_, text)| text.trim()).collect();
    lines.join(" ")
}

/// Values in braces are checked when the file is read.
fn values(text: &str, line: usize) -> Result<(), LessonError> {
    let read = |ask: &str| Expression::read_value(ask, line).map(|_| String::new());
    match fill(text, read)? {
        Some(_) => Ok(()),
        None => Err(LessonError::new(line, "wrong-open-brace")),
    }
}

/// `text => check`
fn asked(line: usize, text: &str) -> Result<(String, Expression), LessonError> {
    let (says, ask) = super::tokens::split_at_arrow(text)
        .ok_or_else(|| LessonError::new(line, "wrong-no-arrow"))?;
    values(says, line)?;
    Ok((says.trim().to_owned(), Expression::read(ask, line)?))
}

fn predict(line: usize, lines: &Lines<'_>) -> Result<Predict, LessonError> {
    let mut predict = Predict { question: String::new(), choices: Vec::new(), run: Vec::new() };
    for &(line, text) in lines {
        if let Some(choice) = text.strip_prefix("- ") {
            predict.choices.push(asked(line, choice)?);
        } else if let Some(done) = text.strip_prefix("> ") {
            predict.run.push(one(line, done)?);
        } else if predict.choices.is_empty() {
            predict.question = format!("{} {}", predict.question, text.trim()).trim().to_owned();
        } else {
            return Err(LessonError::new(line, "wrong-predict-line"));
        }
    }
    if predict.choices.len() < 2 || predict.question.is_empty() || predict.run.is_empty() {
        let why = "wrong-predict";
        return Err(LessonError::new(line, why));
    }
    Ok(predict)
}

fn check(line: usize, lines: &Lines<'_>) -> Result<Exercise, LessonError> {
    let mut exercise = Exercise::default();
    for &(line, text) in lines {
        if let Some(goal) = text.strip_prefix("- ") {
            exercise.goals.push(asked(line, goal)?);
        } else if let Some(rule) = text.strip_prefix("! ") {
            exercise.rules.push(asked(line, rule)?);
        } else {
            let why = "wrong-check-line";
            return Err(LessonError::new(line, why));
        }
    }
    if exercise.goals.is_empty() {
        Err(LessonError::new(line, "wrong-no-goal"))
    } else {
        Ok(exercise)
    }
}

fn why(line: usize, lines: &Lines<'_>) -> Result<Why, LessonError> {
    let mut why = Why::default();
    let mut right = None;
    for (_, text) in lines {
        if let Some(says) = text.strip_prefix("> ") {
            why.says = format!("{} {}", why.says, says.trim()).trim().to_owned();
        } else if let Some(choice) = text.strip_prefix("- ").or(text.strip_prefix("* ")) {
            if text.starts_with('*') {
                right = Some(why.choices.len());
            }
            why.choices.push(choice.trim().to_owned());
        } else {
            why.question = format!("{} {}", why.question, text.trim()).trim().to_owned();
        }
    }
    why.right = right.ok_or_else(|| LessonError::new(line, "wrong-no-right"))?;
    Ok(why)
}

fn script(lines: &Lines<'_>) -> Result<Vec<LessonLine>, LessonError> {
    lines.iter().map(|&(line, text)| one(line, text.trim())).collect()
}

/// The lines of a `do` block. Only they may show settings or leave the lesson.
fn buttons(lines: &Lines<'_>) -> Result<Vec<LessonLine>, LessonError> {
    let button = |line: usize, text: &str| match ClientLine::parse(line, text)? {
        Some(ClientLine::Settings(_) | ClientLine::Playground(_)) => {
            Ok(LessonLine::Do(text.to_owned()))
        }
        None if text == EXPORT_LINE => Ok(LessonLine::Do(text.to_owned())),
        Some(ClientLine::Application(_)) | None => one(line, text),
    };
    lines.iter().map(|&(line, text)| button(line, text.trim())).collect()
}

fn one(line: usize, text: &str) -> Result<LessonLine, LessonError> {
    if let Some(typed) = text.strip_prefix("$ ") {
        return Ok(LessonLine::Type(typed.trim().to_owned()));
    }
    let (name, rest) = text.split_once(' ').unwrap_or((text, ""));
    match name {
        "again" => Ok(LessonLine::Again),
        "application" => Ok(match ClientLine::parse(line, text)? {
            Some(_) if !rest.trim().is_empty() => LessonLine::Do(text.to_owned()),
            _ => LessonLine::Application,
        }),
        "settings" | "playground" => {
            Err(LessonError::new(line, "wrong-outside-do").with("name", name))
        }
        WHAT_IF if ["", "compare", "search"].contains(&rest) => Ok(LessonLine::Do(text.to_owned())),
        "wait" => {
            let why = || LessonError::new(line, "wrong-no-span").with("name", name);
            span(rest).map(LessonLine::Wait).ok_or_else(why)
        }
        _ if DIRECTIVES.iter().any(|own| own.name == name && own.is_live()) => {
            Ok(LessonLine::Do(text.to_owned()))
        }
        _ => {
            let live = DIRECTIVES.iter().filter(|own| own.is_live()).map(|own| own.name);
            Err(LessonError::unknown(
                line,
                "wrong-directive",
                name,
                live.chain(["again", "wait", "what-if compare", "what-if search", WHAT_IF]),
            ))
        }
    }
}

/// The line of a `do` block that downloads the lab as a Compose project.
pub(crate) const EXPORT_LINE: &str = "export";

/// The line that opens the topic "What if".
const WHAT_IF: &str = "what-if";

/// The tool that a directive opens, if it is [`WHAT_IF`]; empty for the report.
pub(crate) fn what_if_tool(directive: &str) -> Option<&str> {
    directive.strip_prefix(WHAT_IF).map(str::trim)
}

/// A line as an article writes it, without `$`: what Redis knows is typed, and so is whatever is no directive.
pub fn loose_line(text: &str) -> LessonLine {
    let name = text.split(' ').next().unwrap_or_default();
    let for_redis = |line: &LessonLine| {
        matches!(line, LessonLine::Do(_)) && commands::find(name.as_bytes()).is_some()
    };
    one(1, text)
        .ok()
        // Running it reports what is wrong with its arguments.
        .or_else(|| (name == "application").then(|| LessonLine::Do(text.to_owned())))
        .filter(|line| !for_redis(line))
        .unwrap_or_else(|| LessonLine::Type(text.to_owned()))
}

#[cfg(test)]
mod tests {
    use crate::teach::{LessonLine, Task, read};

    const HEAD: &str = "---\ntitle: One\nchapter: failures\n---\n## Part\n";

    fn wrong(body: &str) -> String {
        read("one", &format!("{HEAD}{body}")).expect_err("it is wrong").to_string()
    }

    #[test]
    fn a_part_has_what_is_read_before_and_after_its_task() {
        let text = "First\nand on.\n\n```predict\nWho?\n- 7004 => promoted(\"7004\")\n- nobody => promotions == 0\n\
            > kill 7001\n> wait 20 s\n```\n\nThen.\n";
        let lesson = read("one", &format!("{HEAD}{text}")).expect("it is right");
        let part = &lesson.parts[0];
        assert_eq!((lesson.chapter, part.before.len(), part.after.len()), (2, 1, 1));
        let Task::Predict(predict) = &part.task else { panic!("it asks") };
        assert_eq!(predict.run, [LessonLine::Do("kill 7001".into()), LessonLine::Wait(20_000_000)]);
        assert_eq!(predict.choices[1].0, "nobody");
    }

    #[test]
    fn a_comment_after_application_is_still_accepted() {
        let begin = |line: &str| format!("```begin\napplication {line}\n```\n");
        let lesson = read("one", &format!("{HEAD}{}", begin("keeps writing"))).expect("it parses");
        assert_eq!(lesson.parts[0].begin, [LessonLine::Application]);
        assert!(wrong(&begin("client letuce")).contains("lettuce:6.8"));
    }

    #[test]
    fn a_wrong_file_says_where_and_why_and_what_was_meant() {
        assert_eq!(
            wrong("```predikt\n```\n"),
            "line 6: there is no block \"predikt\"; did you mean predict?"
        );
        assert_eq!(
            wrong("```check\n- All is well => stat == ok\n```\n"),
            "line 7: there is no check \"stat\"; did you mean state?"
        );
        assert_eq!(
            wrong("```do\nkil 7001\n```\n"),
            "line 7: there is no directive \"kil\"; did you mean kill?"
        );
        assert_eq!(wrong("```hint\nx\n```\n"), "line 6: hint must come after its check");
        assert_eq!(
            wrong("It has {slot(\"a\") slots.\n"),
            "line 6: a value starts with { but has no closing }"
        );
        assert_eq!(wrong("```do\n"), "line 6: this block is not closed");
        let head =
            read("one", "---\ntitle: One\nchapter: failure\n---\n## Part\n").expect_err("it");
        assert_eq!(
            head.to_string(),
            "line 3: there is no chapter \"failure\"; did you mean failures?"
        );
    }
}
