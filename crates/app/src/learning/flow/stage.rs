//! Shows the view that a lesson's part asks for, and runs the part's directives on the cluster and the application.

use crate::Session;
use crate::formats::Lesson;
use crate::formats::part_view::Control;
use crate::picture::diagrams::part_picture::PartPicture;
use crate::simulation::client_side::applications;
use slotlab_client_tools::client::ClientConfig;
use slotlab_engine::script::{ScriptError, ScriptRequest};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::application::ApplicationMessage;

/// Shows the view of the part that is about to begin. A view that the learner chose stays while views can be chosen.
pub(crate) fn show_part(session: &mut Session, lesson: &Lesson, part: usize) {
    let view = &lesson.parts[part].view;
    let can_choose = view.offers(Control::Views) || session.navigation.was_requested;
    session.navigation.picture = PartPicture::default();
    if !can_choose || session.lessons.part_view().is_some_and(|last| last.kind != view.kind) {
        session.navigation.set_view(view.kind);
    }
    session.navigation.requests.follow_key(view.followed_key.as_deref());
}

/// Runs a directive. An application that it starts replaces the running ones.
pub(crate) fn run_directive(session: &mut Session, directive: &str) -> Result<(), ScriptError> {
    let Some(run) = &session.run else { return Ok(()) };
    let ScriptRequest::Apply(actions) = run.directive(directive)? else { return Ok(()) };
    let starts_application =
        actions.iter().any(|action| matches!(action, Action::StartApplication { .. }));
    let replaced = if starts_application { applications(run) } else { Vec::new() };
    for action in replaced.into_iter().map(Action::CloseClient).chain(actions) {
        session.context().act(action);
    }
    Ok(())
}

/// Leaves the lesson and starts a client in the learner's own lab. In the last part this completes the lesson.
#[inline(never)]
pub(crate) fn open_playground(session: &mut Session, config: &ClientConfig) {
    let last =
        session.lessons.open_lesson().filter(|(lesson, at)| at.part + 1 == lesson.parts.len());
    if let Some(parts) = last.map(|(lesson, _)| lesson.parts.len()) {
        session.lesson_handler().note_progress(parts);
    }
    session.leave_lesson();
    session.replay_immediately();
    session.route(Message::Application(ApplicationMessage::Start(config.to_string())));
}
