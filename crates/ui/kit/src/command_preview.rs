//! Show commands: the toggle, and the commands of the button that was last hovered, focused or tapped.
//!
//! The state stays in the page, so that hovering sends nothing to the worker.

use crate::icon::{Icon, IconView};
use crate::transfer;
use slotlab_common::i18n::{Lang, word};
use yew::prelude::*;

/// A button's name and commands.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Preview {
    pub(crate) label: String,
    pub(crate) commands: String,
    /// Whether the button was tapped, and runs at the next tap.
    pub(crate) awaits_tap: bool,
}

/// The state of Show commands, as a context.
#[derive(Clone, PartialEq, Debug)]
pub struct CommandPreviewState {
    is_on: bool,
    set_on: UseStateSetter<bool>,
    pub(crate) shown: Option<Preview>,
    pub(crate) show: UseStateSetter<Option<Preview>>,
}

impl CommandPreviewState {
    /// Whether Show commands is on.
    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Closes the preview until the next button is hovered.
    pub fn close(&self) {
        self.show.set(None);
    }
}

/// Holds the state for its children.
#[component]
pub fn CommandPreviewProvider(props: &html::ChildrenProps) -> Html {
    let (is_on, shown) = (use_state_eq(|| false), use_state_eq(|| None));
    let context = CommandPreviewState {
        is_on: *is_on,
        set_on: is_on.setter(),
        shown: (*shown).clone(),
        show: shown.setter(),
    };
    html! { <ContextProvider<CommandPreviewState> {context}>{ props.children.clone() }</ContextProvider<CommandPreviewState>> }
}

/// Properties of [`ShowCommands`].
#[derive(Properties, PartialEq)]
pub struct ShowCommandsProps {
    /// The language.
    pub lang: Lang,
    /// Its CSS classes.
    pub class: Classes,
}

/// The toggle.
#[component]
pub fn ShowCommands(ShowCommandsProps { lang, class }: &ShowCommandsProps) -> Html {
    let state = use_context::<CommandPreviewState>();
    let Some(state) = state else { return Html::from("") };
    let is_on = state.is_on();
    let onclick = move |_| {
        state.close();
        state.set_on.set(!is_on);
    };
    html! {
        <button type="button" class={classes!(class.clone(), "show-commands")} aria-pressed={is_on.to_string()} {onclick}>
            { word(*lang, "commands-show") }
            if is_on { <IconView icon={Icon::Check} /> }
        </button>
    }
}

/// Properties of [`CommandPreview`].
#[derive(Properties, PartialEq)]
pub struct CommandPreviewProps {
    /// The language.
    pub lang: Lang,
}

/// The preview of a button's commands. It stays when the pointer leaves the button, so that Copy can be reached.
#[component]
pub fn CommandPreview(CommandPreviewProps { lang }: &CommandPreviewProps) -> Html {
    let state = use_context::<CommandPreviewState>();
    let Some(state) = state else { return Html::from("") };
    let Some(Preview { label, commands, awaits_tap }) = state.shown.clone() else {
        return Html::from("");
    };
    let text = commands.clone();
    html! {
        <div class="command-preview" role="group" aria-label={word(*lang, "commands-preview")}>
            <b>{ label }if awaits_tap { <small role="alert">{ word(*lang, "commands-tap-again") }</small> }</b>
            <code tabindex="0">{ commands }</code>
            <button class="btn" onclick={move |_| transfer::copy_or_download("commands.txt".into(), text.clone())}>{ word(*lang, "share-code-copy") }</button>
            <button class="ib" aria-label={word(*lang, "close")} onclick={move |_| state.close()}><IconView icon={Icon::Cross} /></button>
        </div>
    }
}
