//! A diagram with numbered steps: the caption above the picture, and a button for each step below it.

use super::list::ListPanel;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::on_press;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::{Diagram, StepStrip};
use yew::prelude::*;

#[inline(never)]
pub(super) fn view(
    diagram: &Diagram,
    strip: &StepStrip,
    body: Html,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let press = |choice: &Button| on_press(dispatch, choice);
    let step = |(index, step): (usize, &Button)| {
        html! {
            <button key={index} class="btn hop" aria-pressed={step.is_on.to_string()} title={step.label.clone()} onclick={press(step)}>
                <b>{ index + 1 }</b><span>{ &step.label }</span>
            </button>
        }
    };
    let live = if strip.is_announced { "polite" } else { "off" };
    let onkeydown = Callback::from(|event: KeyboardEvent| step_among(&event, ".hop", false));
    html! {
        <div class="diagram requests">
            <div class="hop-caption" aria-live={live} aria-atomic="true">
                <h2>{ &diagram.title }</h2>{ " " }<span>{ &diagram.status }</span>
            </div>
            { body }
            <div class="hop-strip">
                if let Some(play) = &strip.play {
                    <button class="btn hop-play" aria-label={play.label.clone()} onclick={press(play)}>
                        <IconView icon={if play.is_on { Icon::Pause } else { Icon::Play }} /><span>{ &play.label }</span>
                    </button>
                }
                <div class="hops" role="group" aria-label={word(lang, "requests-hops")} {onkeydown}>
                    { for strip.steps.iter().enumerate().map(step) }
                </div>
                <>{ for diagram.buttons.iter().map(|it| buttons::button(it, dispatch)) }</>
            </div>
            if let Some(list) = diagram.list() { <ListPanel list={list.clone()} {lang} /> }
        </div>
    }
}
