//! The Learn page's section about incidents, and the runbook.

use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::view::incident::{OnCallView, RunbookView};
use yew::prelude::*;

pub(super) fn section(view: &OnCallView) -> Html {
    html! {
        <div class="learn-banner">
            <div><h3>{ &view.title }</h3><p>{ &view.text }</p></div>
            <p class="row-of">for button in &view.buttons { <ActionButton button={button.clone()} class="btn" /> }</p>
        </div>
    }
}

/// Each cause has its own list, which unlike a table row fits a phone.
pub(super) fn runbook(view: &RunbookView) -> Html {
    html! {
        <div class="learn-chapters runbook">
            for row in &view.rows {
                <dl class="learn-chapter">
                    for (name, cell) in view.columns.iter().zip(row) { <dt>{ name }</dt><dd><RichText text={cell.clone()} /></dd> }
                </dl>
            }
        </div>
    }
}
