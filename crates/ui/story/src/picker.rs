//! A dropdown for choosing one item from a list. The simulation pauses while it is open.

use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{focus_child, focused_child, on_focus_leave};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// An item of the list.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PickerItem {
    /// The item's label.
    pub(crate) name: String,
    /// A description below the label; may be empty.
    pub(crate) description: String,
    /// Whether it is the selected item.
    pub(crate) chosen: bool,
    /// The message sent when it is chosen.
    pub(crate) msg: Message,
}

/// Properties of [`Picker`].
#[derive(Properties, PartialEq)]
pub(crate) struct PickerProps {
    /// The picker's CSS class. The list gets the same class with an `s` appended.
    pub(crate) class: &'static str,
    /// The button's visible text.
    pub(crate) button_text: String,
    /// The button's accessible name and tooltip.
    pub(crate) aria_label: String,
    /// The list's accessible name.
    pub(crate) name: String,
    /// The items.
    pub(crate) items: Vec<PickerItem>,
    /// The entries below the items.
    #[prop_or_default]
    pub(crate) actions: Vec<MenuAction>,
}

/// An entry below the choices.
#[derive(Clone, PartialEq)]
pub(crate) struct MenuAction {
    pub(crate) label: String,
    /// None unless it is a switch.
    pub(crate) is_checked: Option<bool>,

    pub(crate) run: Callback<()>,
}

/// The button, and the list if it is open.
#[component]
pub(crate) fn Picker(
    PickerProps { class, button_text: shows, aria_label: spoken, name, items: all, actions }: &PickerProps,
) -> Html {
    let dispatch = use_dispatch();
    let open = use_state(|| false);
    let button = use_node_ref();
    let turn = {
        let (open, dispatch) = (open.clone(), dispatch.clone());
        Callback::from(move |on: bool| {
            open.set(on);
            dispatch.emit(Message::Playback(PlaybackMessage::Hold(on)));
        })
    };
    let onclick = {
        let (turn, open) = (turn.clone(), *open);
        Callback::from(move |_: MouseEvent| turn.emit(!open))
    };
    html! {
        <div class={classes!("picker", *class)}>
            <button class="btn" ref={button.clone()} aria-haspopup="menu" aria-expanded={(*open).to_string()}
                aria-label={spoken.clone()} title={spoken.clone()} {onclick}>
                <span>{ shows }</span><IconView icon={Icon::Down} />
            </button>
            if *open {
                <List class={*class} name={name.clone()} items={all.clone()} actions={actions.clone()} set_open={turn} {button} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    class: &'static str,
    name: String,
    items: Vec<PickerItem>,
    actions: Vec<MenuAction>,
    set_open: Callback<bool>,
    /// The button, which gets the focus back when the list closes.
    button: NodeRef,
}

#[component]
fn List(
    ListProps { class, name, items: all, actions, set_open: turn, button }: &ListProps,
) -> Html {
    let dispatch = use_dispatch();
    let frame = use_node_ref();
    let count = all.len() + actions.len();
    let chosen = all.iter().position(|one| one.chosen).unwrap_or(0);
    {
        let frame = frame.clone();
        use_effect_with((), move |()| focus_child(&frame, chosen));
    }
    let close = {
        let (turn, button) = (turn.clone(), button.clone());
        Callback::from(move |()| {
            turn.emit(false);
            if let Some(button) = button.cast::<HtmlElement>() {
                // This fails only if the button has been removed.
                let _ = button.focus();
            }
        })
    };
    let onkeydown = {
        let (frame, close) = (frame.clone(), close.clone());
        Callback::from(move |event: KeyboardEvent| {
            let here = focused_child(&frame);
            match event.key().as_str() {
                "ArrowDown" => focus_child(&frame, (here + 1) % count),
                "ArrowUp" => focus_child(&frame, (here + count - 1) % count),
                "Home" => focus_child(&frame, 0),
                "End" => focus_child(&frame, count - 1),
                "Escape" | "Tab" => close.emit(()),
                // The focused button handles these keys itself.
                "Enter" | " " => return event.stop_propagation(),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let onfocusout = on_focus_leave(&frame, turn.reform(|()| false));
    html! {
        <div class={format!("menu {class}s")} role="menu" tabindex="-1" aria-label={name.clone()} ref={frame} {onkeydown}
            {onfocusout}>
            <>{ for all.iter().map(|one| {
                let (dispatch, close, msg) = (dispatch.clone(), close.clone(), one.msg.clone());
                let onclick = Callback::from(move |_: MouseEvent| {
                    dispatch.emit(msg.clone());
                    close.emit(());
                });
                html! {
                    <button role="menuitemradio" aria-checked={one.chosen.to_string()} {onclick}>
                        { &one.name }
                        if !one.description.is_empty() { <small>{ &one.description }</small> }
                    </button>
                }
            }) }</>
            { for actions.iter().map(|it| action(it, &close)) }
        </div>
    }
}

fn action(action: &MenuAction, close: &Callback<()>) -> Html {
    let (run, close) = (action.run.clone(), close.clone());
    let onclick = move |_| {
        run.emit(());
        close.emit(());
    };
    let role = if action.is_checked.is_some() { "menuitemcheckbox" } else { "menuitem" };
    html! {
        <button {role} aria-checked={action.is_checked.map(|it| it.to_string())} {onclick}>{ &action.label }</button>
    }
}
