//! Finds the enabled buttons in the view, whichever feature has built them.

use crate::view::View;
use serde_json::{Value, from_value, json};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::figure::FigureMessage;

pub(super) struct Offer {
    pub(super) label: String,
    pub(super) message: Message,
}

/// The enabled buttons of each part of the page that has some. An open menu covers the other parts.
pub(super) fn by_part(view: &View) -> Vec<Vec<Offer>> {
    if let Some(figure) = &view.figure {
        let presses = figure.buttons.iter().cloned().zip((0..).map(FigureMessage::Press));
        let again =
            (figure.restart == Some(true)).then(|| ("Again".into(), FigureMessage::Restart));
        let offer = |(label, it)| Offer { label, message: Message::Figure(it) };
        return vec![presses.chain(again).map(offer).collect()];
    }
    let parts = match &view.node_menu {
        Some(menu) => vec![json!(menu.items)],
        None => vec![
            json!(view.main_card),
            json!(view.hints.sides),
            json!(view.pins),
            json!((&view.keys_panel, &view.nodes_panel, &view.failures_panel)),
            json!((&view.lesson_part, &view.lesson_controls, &view.lesson_input)),
        ],
    };
    parts.iter().map(buttons).filter(|it| !it.is_empty()).collect()
}

pub(super) fn find(view: &View, label: &str) -> Option<Message> {
    by_part(view).into_iter().flatten().find(|it| it.label == label).map(|it| it.message)
}

fn buttons(value: &Value) -> Vec<Offer> {
    match value {
        Value::Array(items) => items.iter().flat_map(buttons).collect(),
        Value::Object(fields) => {
            button(value).map_or_else(|| fields.values().flat_map(buttons).collect(), |it| vec![it])
        }
        _ => Vec::new(),
    }
}

fn button(value: &Value) -> Option<Offer> {
    let label = value["label"].as_str()?.to_owned();
    let message = [&value["message"], &value["msg"]].into_iter().find(|it| !it.is_null())?;
    Some(Offer { label, message: from_value(message.clone()).ok()? })
}
