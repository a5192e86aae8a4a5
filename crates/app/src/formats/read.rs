//! Parses a lesson's Markdown file, its front matter and its blocks, into a `Lesson`.

use super::blocks::{BlockKind, LessonBlock, Lines, blocks};
use super::challenge::{Challenge, Mechanism};
use super::digest::digest;
use super::editions;
use super::lesson::EMPTY_LAB;
use super::lines::{buttons, script};
use super::part_view::{PartView, set_views};
use super::score::Score;
use super::tasks::{check, check_values, mistakes, predict, why};
use super::values::{SAMPLE, definitions, substitute};
use super::whitespace::{trimmed, with_plain_spaces};
use super::{CHAPTERS, ContentBlock, Exercise, Lesson, Part, Task};
use super::{design_blocks, incident, input, labs, question};
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::model::Profile;
use slotlab_engine::timeline::{Recording, RecordingError};
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::expression::Expression;

/// The names of the fenced blocks.
const BLOCK_NAMES: [&str; 22] = [
    "begin", "do", "output", "predict", "check", "hint", "solution", "wrong", "why", "view",
    "values", "answer", "score", "mistake", "input", "design", "failures", "rule", "command",
    "details", "evidence", "runbook",
];
/// The names of the front matter fields.
const FRONT_MATTER_FIELDS: [&str; 16] = [
    "version", "id", "title", "chapter", "order", "minutes", "symptoms", "lab", "start", "seed",
    "run", "replaces", "formerly", "server", "keywords", "manual",
];
/// The most parts of a lesson. Testing and grading keep a run for each.
const MAX_PARTS: usize = 200;
/// The newest version of lesson files that this build reads. A file without a `version` line has version 1.
const VERSION: u32 = 1;

impl Lesson {
    /// Parses the lesson `id`. Any line endings, trailing spaces and non-breaking spaces are accepted.
    pub fn parse(id: &str, text: &str) -> Result<Lesson, LessonError> {
        parse(id, &trimmed(text)).or_else(|_| parse(id, &with_plain_spaces(text)))
    }
}

fn parse(id: &str, text: &str) -> Result<Lesson, LessonError> {
    let (head, body) = head_and_body(text)?;
    check_version(head)?;
    let values = definitions(text);
    let lesson =
        parse_substituted(id, substitute(text, &values, SAMPLE)?.as_deref().unwrap_or(text))
            .map_err(|error| {
                super::values::formula_error(text, &values, error.line).unwrap_or(error)
            })?;
    // Assignments name a later edition of a built-in lesson by a key of its own.
    let edition = editions::of_lesson(id).position(|it| it == lesson.part_names());
    let edition_key = edition.filter(|it| 0 < *it).map(|it| editions::key(id, it));
    Ok(Lesson { digest: digest(head, body), text: text.to_owned(), values, edition_key, ..lesson })
}

/// Splits a file into its front matter, without the `---` lines, and the rest.
fn head_and_body(text: &str) -> Result<(&str, &str), LessonError> {
    let inner = text.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
    inner.ok_or_else(|| LessonError::new(1, "wrong-head"))
}

/// Reads a file whose drawn values are in place. The lesson has no digest and no `values` yet.
pub(super) fn parse_substituted(id: &str, text: &str) -> Result<Lesson, LessonError> {
    let mut lesson = Lesson { id: id.to_owned(), lab: LABS[0].name.into(), ..Lesson::default() };
    let (head, body) = head_and_body(text)?;
    for (line, text) in (2..).zip(head.lines()) {
        parse_front_matter_line(&mut lesson, line, text)?;
        if lesson.starts_empty() && lesson.server.is_some() {
            return Err(LessonError::new(line, "wrong-empty-server"));
        }
    }
    if lesson.title.is_empty() {
        return Err(LessonError::new(1, "wrong-no-title"));
    }
    let blocks = blocks(body, head.lines().count() + 3)?;
    let mut headings = blocks.iter().filter(|it| matches!(it.kind, BlockKind::Heading(_)));
    if let Some(heading) = headings.nth(MAX_PARTS) {
        return Err(LessonError::new(heading.line, "wrong-part-count").with("most", MAX_PARTS));
    }
    blocks.iter().try_for_each(|block| add_block(&mut lesson, block))?;
    set_views(&mut lesson.parts, head, &blocks)?;
    lesson.text = text.to_owned();
    lesson.challenge = Challenge::parse(head)?;
    let first = lesson.parts.first().ok_or_else(|| LessonError::new(1, "wrong-no-part"))?;
    if lesson.challenge.is_some() && first.score.is_none() {
        return Err(LessonError::new(first.line, "wrong-challenge-score"));
    }
    Ok(lesson)
}

/// Rejects a file of a newer version. This runs first, because such a file's other lines may be errors here.
fn check_version(head: &str) -> Result<(), LessonError> {
    for (line, text) in (2..).zip(head.lines()) {
        if let Some((name, value)) = text.split_once(':')
            && name.trim() == "version"
            && let Ok(version) = value.trim().parse::<u32>()
            && VERSION < version
        {
            return Err(LessonError::newer_version(line, version.to_string()));
        }
    }
    Ok(())
}

/// Parses one front matter line into `lesson`.
fn parse_front_matter_line(
    lesson: &mut Lesson,
    line: usize,
    text: &str,
) -> Result<(), LessonError> {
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
            let chapter_index = CHAPTERS.iter().position(|item| *item == value);
            lesson.chapter = chapter_index
                .ok_or_else(|| LessonError::unknown(line, "wrong-chapter", value, CHAPTERS))?;
        }
        "order" => lesson.order = number()?,
        "minutes" => lesson.minutes = number()?,
        "symptoms" => {
            lesson.symptoms = value.split('|').map(|item| item.trim().to_owned()).collect();
        }
        "lab" if lab_names().any(|name| name == value) => lesson.lab = value.to_owned(),
        "lab" => return Err(LessonError::unknown(line, "wrong-lab", value, lab_names())),
        "manual" => lesson.manual = Some(Mechanism::parse(line, name, value)?),
        "start" if ["boot", "whole"].contains(&value) => lesson.from_boot = value == "boot",
        "start" => return Err(LessonError::unknown(line, "wrong-start", value, ["boot", "whole"])),
        "seed" => lesson.seed = Some(u64::from(number()?)),
        "run" => {
            let why = |error| match error {
                RecordingError::NewerVersion { version } => {
                    LessonError::newer_version(line, version)
                }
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
        name if Challenge::FIELDS.contains(&name) => {}
        "server" => {
            let names = Profile::ALL.iter().map(|profile| profile.name());
            let unknown = |_| LessonError::unknown(line, "wrong-server", value, names);
            lesson.server.get_or_insert(value.parse().map_err(unknown)?);
        }
        other => {
            let known =
                FRONT_MATTER_FIELDS.into_iter().chain(PartView::FIELDS).chain(Challenge::FIELDS);
            return Err(LessonError::unknown(line, "wrong-name", other, known));
        }
    }
    Ok(())
}

fn lab_names() -> impl Iterator<Item = &'static str> + Clone {
    LABS.iter().map(|lab| lab.name).chain(labs::names()).chain([EMPTY_LAB])
}

fn add_block(lesson: &mut Lesson, block: &LessonBlock<'_>) -> Result<(), LessonError> {
    let line = block.line;
    match &block.kind {
        BlockKind::Heading(heading) => add_part(lesson, line, heading),
        BlockKind::Fence("begin", lines) if lesson.parts.is_empty() => {
            lesson.setup = script(lines)?
        }
        BlockKind::Fence("values", _) if lesson.parts.is_empty() => {}
        BlockKind::Fence("values", _) => return Err(LessonError::new(line, "wrong-values-place")),
        _ if lesson.parts.is_empty() => {
            return Err(LessonError::new(line, "wrong-no-heading"));
        }
        BlockKind::Paragraph(text) => {
            check_values(text, line)?;
            add_content(lesson, ContentBlock::Text(text.clone()));
        }
        BlockKind::Fence(name, lines) => fence(lesson, line, name, lines)?,
    }
    Ok(())
}

/// `Title {#name}`. A name starts with a letter, so that it is never taken for a number. A repeated
/// name stays in the title, because such files were valid before parts had names.
fn add_part(lesson: &mut Lesson, line: usize, heading: &str) {
    let is_name = |name: &str| {
        name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
    };
    let number = (lesson.parts.len() + 1).to_string();
    let title_and_name = heading.strip_suffix('}').and_then(|it| it.rsplit_once(" {#"));
    let (title, name) = title_and_name
        .filter(|it| is_name(it.1) && lesson.part_named(it.1).is_none())
        .unwrap_or((heading, &number));
    let (name, title) = (name.to_owned(), title.trim_end().to_owned());
    lesson.parts.push(Part { name, title, line, ..Part::default() });
}

/// Adds content to the last part. Content below a task is shown only once the task is done.
fn add_content(lesson: &mut Lesson, content: ContentBlock) {
    if let Some(part) = lesson.parts.last_mut() {
        let list =
            if part.task == Task::Read { &mut part.above_task } else { &mut part.after_task };
        list.push(content);
    }
}

/// Adds the fenced block `name` to the last part, as content, as its task or as a detail.
fn fence(
    lesson: &mut Lesson,
    line: usize,
    name: &str,
    lines: &Lines<'_>,
) -> Result<(), LessonError> {
    let content = match name {
        "do" => Some(ContentBlock::Do(buttons(lines)?)),
        "output" => Some(ContentBlock::Output(
            lines.iter().map(|(_, text)| text.trim().to_owned()).collect(),
        )),
        "why" => Some(ContentBlock::Why(why(line, lines)?)),
        _ => None,
    };
    if let Some(content) = content {
        add_content(lesson, content);
        return Ok(());
    }
    let Some(part) = lesson.parts.last_mut() else { return Ok(()) };
    let task = match name {
        "predict" => Some(Task::Predict(predict(line, lines)?)),
        "check" => match check(lines)? {
            exercise if exercise.goals.is_empty() && part.failures.is_none() => {
                return Err(LessonError::new(line, "wrong-no-goal"));
            }
            exercise => Some(Task::Exercise(exercise)),
        },
        "failures" => {
            set_once(&mut part.failures, line, name, || design_blocks::failures(line, lines))?;
            Some(Task::Exercise(Exercise::default()))
        }
        "answer" => {
            let questions = question::parse(line, lines)?;
            questions.iter().try_for_each(|it| check_values(&it.text, it.line))?;
            part.questions.extend(questions);
            Some(Task::Exercise(Exercise::default()))
        }
        _ => None,
    };
    match task {
        Some(task) => set_task(part, line, task),
        None => set_detail(part, line, name, lines),
    }
}

/// Parses a block that is neither content nor a task.
fn set_detail(
    part: &mut Part,
    line: usize,
    name: &str,
    lines: &Lines<'_>,
) -> Result<(), LessonError> {
    match (name, &mut part.task) {
        ("begin", _) => part.setup = script(lines)?,
        // Read by `set_views`, once the task is known.
        ("view", _) => {}
        ("hint", Task::Exercise(exercise)) => exercise.hints.push(paragraph(lines)),
        ("solution", Task::Exercise(exercise)) => exercise.solution = script(lines)?,
        ("wrong", Task::Exercise(exercise)) => exercise.wrong_solution = script(lines)?,
        ("mistake", Task::Exercise(_)) => part.mistakes.extend(mistakes(lines)?),
        ("rule", _) => set_once(&mut part.rule, line, name, || Ok(paragraph(lines)))?,
        ("command", _) => part.commands.extend(lines.iter().map(|it| it.1.to_owned())),
        ("details", _) => {
            lines.iter().try_for_each(|(line, text)| check_values(text, *line))?;
            part.details.extend(lines.iter().map(|it| it.1.trim().to_owned()));
        }
        ("evidence", _) => part.evidence.extend(incident::evidence(lines)?),
        ("runbook", _) => {
            set_once(&mut part.runbook, line, name, || incident::runbook(line, lines))?
        }
        ("input", _) => set_once(&mut part.input, line, name, || input::parse(line, lines))?,
        ("design", _) => {
            set_once(&mut part.design, line, name, || design_blocks::design(line, lines))?
        }
        ("score", Task::Exercise(_)) => {
            set_once(&mut part.score, line, name, || Score::parse(line, lines))?
        }
        ("hint" | "solution" | "wrong" | "mistake" | "score", _) => {
            return Err(LessonError::new(line, "wrong-before-check").with("name", name));
        }
        _ => return Err(LessonError::unknown(line, "wrong-block", name, BLOCK_NAMES)),
    }
    Ok(())
}

fn set_once<T>(
    field: &mut Option<T>,
    line: usize,
    name: &str,
    parse: impl FnOnce() -> Result<T, LessonError>,
) -> Result<(), LessonError> {
    if field.is_some() {
        return Err(LessonError::repeated(line, name));
    }
    *field = Some(parse()?);
    Ok(())
}

/// An `answer` or `failures` block is an exercise without goals, and may share its part with a `check` block.
fn set_task(part: &mut Part, line: usize, task: Task) -> Result<(), LessonError> {
    match (&mut part.task, task) {
        (Task::Read, task) => part.task = task,
        (Task::Exercise(current), Task::Exercise(added))
            if current.goals.is_empty() || added.goals.is_empty() =>
        {
            current.goals.extend(added.goals);
            current.rules.extend(added.rules);
        }
        _ => return Err(LessonError::new(line, "wrong-two-tasks")),
    }
    Ok(())
}

fn paragraph(lines: &Lines<'_>) -> String {
    let lines: Vec<&str> = lines.iter().map(|(_, text)| text.trim()).collect();
    lines.join(" ")
}

#[cfg(test)]
mod tests {
    use crate::formats::{Lesson, Task};
    use slotlab_ui_protocol::messages::lessons::LessonLine;

    const HEAD: &str = "---\ntitle: One\nchapter: failures\n---\n## Part\n";

    fn wrong(body: &str) -> String {
        Lesson::parse("one", &format!("{HEAD}{body}")).expect_err("it is wrong").to_string()
    }

    #[test]
    fn a_part_has_what_is_read_before_and_after_its_task() {
        let text = "First\nand on.\n\n```predict\nWho?\n- 7004 => promoted(\"7004\")\n- nobody => promotions == 0\n\
            > kill 7001\n> wait 20 s\n```\n\nThen.\n";
        let lesson = Lesson::parse("one", &format!("{HEAD}{text}")).expect("it is right");
        let part = &lesson.parts[0];
        assert_eq!((lesson.chapter, part.above_task.len(), part.after_task.len()), (2, 1, 1));
        let Task::Predict(predict) = &part.task else { panic!("it asks") };
        assert_eq!(
            predict.run,
            [LessonLine::Directive("kill 7001".into()), LessonLine::Wait(20_000_000)]
        );
        assert_eq!(predict.choices[1].0, "nobody");
    }

    #[test]
    fn a_comment_after_application_is_still_accepted() {
        let begin = |line: &str| format!("```begin\napplication {line}\n```\n");
        let lesson =
            Lesson::parse("one", &format!("{HEAD}{}", begin("keeps writing"))).expect("it parses");
        assert_eq!(lesson.parts[0].setup, [LessonLine::Application]);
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
        let head = Lesson::parse("one", "---\ntitle: One\nchapter: failure\n---\n## Part\n")
            .expect_err("it");
        assert_eq!(
            head.to_string(),
            "line 3: there is no chapter \"failure\"; did you mean failures?"
        );
    }
}
