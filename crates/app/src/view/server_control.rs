//! The control of the top bar that shows the server version and changes it.

use crate::Session;
use crate::simulation::server_version::choices;
use crate::tools::builder::steps::CreateSteps;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::button::Button;

pub(crate) fn draw(session: &Session) -> Vec<Button> {
    let is_building = session.navigation.topic == Topic::Build;
    if is_building && !session.tools.builder.steps().is_some_and(CreateSteps::is_of_lab) {
        return choices(Some(session.tools.builder.layout().server));
    }
    let profiles =
        session.run.as_ref().map(|run| run.world().spec().profiles()).unwrap_or_default();
    let fixed_button =
        |id| Button { label: word(session.page.lang, id), is_on: true, ..Button::default() };
    let mut buttons = match profiles[..] {
        [] if session.editor.parsed().spec.is_none() => return vec![fixed_button("server-by-tag")],
        [] => return Vec::new(),
        [only] => choices(Some(only)),
        _ => [vec![fixed_button("server-mixed")], choices(None)].concat(),
    };
    if is_building || !session.can_switch_server() {
        buttons.retain(|choice| choice.is_on);
    }
    buttons
}
