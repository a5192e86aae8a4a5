//! Builds the explanation that the "Why?" button opens, filled in with values from the open cluster.

mod errors;
mod node_fields;
pub(crate) mod surprise;

use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::why::{Question, error_of, node_line};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::explanation::Explanation;

pub(crate) fn draw(session: &Session) -> Option<Explanation> {
    answer(session, session.run.as_ref()?, session.simulation.why_question.as_ref()?)
}

/// Builds the explanation. It is not inlined, so that it stays out of the code that the first lab needs.
#[inline(never)]
fn answer(session: &Session, run: &Run, question: &Question) -> Option<Explanation> {
    let lang = session.page.lang;
    let (mut explanation, lesson) = match question {
        Question::Tip(description, at) => {
            let tips_then = session.console.tips.all().filter(|it| it.at == *at);
            // The text tells apart the tips of one moment, but it changes with the language.
            let found_tip = tips_then
                .max_by_key(|it| surprise::tip(lang, run, &it.surprise) == *description)?;
            let (mut explanation, lesson) = surprise::draw(lang, run, found_tip);
            explanation.links.extend(lesson.and_then(|it| lesson_link(session, it)));
            return Some(explanation);
        }
        Question::Line(line, at) => match node_line(line) {
            Some(node) => (node_fields::draw(lang, run, &node, *at), "memory"),
            None => errors::draw(lang, run, line, error_of(line), *at),
        },
        Question::Peer(name) => {
            let nodes = run.world().node(session.controls.selected?)?.cluster().topology().nodes;
            let node = nodes.iter().find(|node| run.node_name(node.id) == *name)?;
            (node_fields::draw(lang, run, node, run.world().now()), "memory")
        }
    };
    explanation.links.extend(lesson_link(session, lesson));
    Some(explanation)
}

/// A button that opens a lesson. `None` until the lessons are loaded, and while a lesson is open, since it would end
/// that lesson.
pub(crate) fn lesson_link(session: &Session, id: &str) -> Option<Button> {
    let lesson = session.lessons.named(id).filter(|_| session.screen().follows_run)?;
    let label =
        text(session.page.lang, "explain-lesson", &[("title", lesson.title.as_str().into())]);
    Some(Button::new(label, Message::Lessons(LessonsMessage::Enter(id.into()))))
}
