//! An exercise that was handed out, as a student sees it: the name that is asked for, and what is handed in.

use crate::say::{Arg, text, word};
use crate::session::class::{ClassMsg, Given};
use crate::session::page::Dialog;
use crate::session::{Msg, Session};
use crate::teach::{Part, Task};
use serde::{Deserialize, Serialize};

/// What is said before it begins.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Offer {
    /// The exercise's title; what is wrong, if it cannot begin.
    pub title: String,
    /// How long it takes, and what its parts are.
    pub says: String,
    /// The name that was said last.
    pub name: String,
    /// Whether it can begin.
    pub works: bool,
}

/// What is handed in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandInView {
    /// Whose it is, and for what.
    pub title: String,
    /// What is done, and what is not.
    pub tasks: Vec<HandedTask>,
    /// The address that carries it,
    pub link: String,
    /// and the letters alone.
    pub code: String,
}

/// A part that is marked.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandedTask {
    /// The part's title.
    pub title: String,
    /// The way back to it; None if it is solved.
    pub back: Option<Msg>,
}

/// An exercise that was opened and not begun.
pub fn offer(session: &Session) -> Option<Offer> {
    if session.page.dialog != Some(Dialog::Exercise) {
        return None;
    }
    let lang = session.page.lang;
    let class = &session.class;
    let name = class.student.clone();
    let none = |title: &str, says: String| Offer {
        title: word(lang, title),
        says,
        name: name.clone(),
        works: false,
    };
    if let Some(flaw) = &class.flaw {
        return Some(none("exercise-wrong", flaw.to_string()));
    }
    let Some(lesson) = class.offer() else {
        let (title, says) = match (class.lessons().is_empty(), class.failed) {
            (true, false) => ("exercise-title", "map-loading"),
            (true, true) => ("exercise-wrong", "map-failed"),
            (false, _) => ("exercise-wrong", "exercise-unknown"),
        };
        return Some(none(title, word(lang, says)));
    };
    let parts = lesson.parts.iter().map(|part| part.title.as_str());
    let says = parts.filter(|title| *title != lesson.title).collect::<Vec<_>>().join(" · ");
    Some(Offer { title: lesson.title.clone(), says, name, works: true })
}

/// What will be handed in, while it is shown.
pub fn hand_in(session: &Session) -> Option<HandInView> {
    if session.page.dialog != Some(Dialog::HandIn) {
        return None;
    }
    let (given, (lesson, at)) = (session.given()?, session.class.lesson()?);
    let code = given.hand.to_text();
    let args =
        [("name", Arg::from(given.hand.name.as_str())), ("title", lesson.title.as_str().into())];
    let tasks = lesson.parts.iter().enumerate();
    let tasks = tasks.filter(|(_, part)| matches!(part.task, Task::Exercise(_)));
    let task = |(nth, part): (usize, &Part)| {
        // The part that is open goes on where it is.
        let back = if nth == at.part { Msg::Dialog(None) } else { Msg::Class(ClassMsg::Part(nth)) };
        HandedTask { title: part.title.clone(), back: (!given.has_solved(nth)).then_some(back) }
    };
    Some(HandInView {
        title: text(session.page.lang, "hand-in-whose", &args),
        tasks: tasks.map(task).collect(),
        link: format!("{}#{code}", session.page.address),
        code,
    })
}

/// What stands above a part: whose run it is.
pub(super) fn place(session: &Session, given: &Given) -> String {
    let args = [("name", given.hand.name.as_str().into())];
    text(session.page.lang, "exercise-of", &args)
}
