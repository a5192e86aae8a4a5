//! The main button of a tour or of the narration, which keeps its place and the focus.

use crate::browser;
use crate::steps::button_content;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::steps::StepButton;
use slotlab_ui_kit::internal::use_context_parts;
use yew::prelude::*;

/// Properties of [`TourBar`].
#[derive(Properties, PartialEq)]
#[non_exhaustive]
pub struct TourBarProps {
    /// Whether a chapter is being narrated.
    pub is_narrating: bool,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The bar, while there is a next step.
#[component]
pub fn TourBar(TourBarProps { is_narrating, lang, on_msg }: &TourBarProps) -> Html {
    let context = use_context_parts();
    let Some(view) = &*context.playground else { return Html::from("") };
    let Some(button) = view.main.clone() else { return Html::from("") };
    let class = classes!(
        "tour-bar",
        view.is_first_tour.then_some("first-tour"),
        is_narrating.then_some("narrating")
    );
    html! {
        <section id="next-step" {class} aria-label={word(*lang, "steps-next")}>
            <MainButton {button} {on_msg} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct MainButtonProps {
    button: StepButton,
    on_msg: Callback<Msg>,
}

#[component]
fn MainButton(MainButtonProps { button, on_msg }: &MainButtonProps) -> Html {
    let was_pressed = use_mut_ref(|| false);
    use_effect_with((), {
        let was_pressed = was_pressed.clone();
        move |()| {
            move || {
                if *was_pressed.borrow() && browser::focus_matches(".tour-button, body") {
                    browser::focus_on(".lead");
                }
            }
        }
    });
    let (msg, on_msg) = (button.msg.clone(), on_msg.clone());
    let onclick = move |event: MouseEvent| {
        was_pressed.replace(true);
        on_msg.emit(Msg::CloseMenu);
        on_msg.emit(msg.clone());
        // Leave the focus in the prompt while the user types, unless the on-screen keyboard would cover the result.
        if browser::is_touch(&event) || !browser::is_typing() {
            browser::focus_on(".tour-button");
        }
    };
    let kind = if button.danger { "danger" } else { "pri" };
    html! {
        <button class={classes!("btn", "tour-button", kind)}
            onmousedown={|event: MouseEvent| event.prevent_default()} {onclick}>{ button_content(button) }</button>
    }
}
