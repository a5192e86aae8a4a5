//! A node's context menu. Arrow keys move through it, the node's shortcuts work in it, and Escape or a press elsewhere
//! closes it. The focus then returns to the node.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::command_preview::{CommandPreview, CommandPreviewState, ShowCommands};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::on_focus_leave;
use slotlab_ui_kit::keyboard;
use slotlab_ui_kit::popup::place_popup;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::node_menu::{MenuItem, NodeMenu};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// Properties of [`OpenMenu`].
#[derive(Properties, PartialEq)]
pub struct OpenMenuProps {
    /// The menu's title, items and position.
    pub menu: NodeMenu,
    /// The language.
    pub lang: Lang,
}

/// The menu. It takes the focus.
#[component]
pub fn OpenMenu(OpenMenuProps { menu, lang }: &OpenMenuProps) -> Html {
    let dispatch = use_dispatch();
    let frame = use_node_ref();
    let path = use_state(Vec::<usize>::new);
    let previews = use_context::<CommandPreviewState>();
    use_position(&frame, menu.at);
    use_menu_focus(&frame, &menu.title);
    // An action closes the menu first, so that the simulation resumes if it was playing.
    let root = dispatch.clone();
    let act = Callback::from(move |message: Message| {
        root.emit(Message::Selection(SelectionMessage::CloseMenu));
        root.emit(message);
    });
    let open = |to: Vec<usize>| {
        let (path, frame) = (path.clone(), frame.clone());
        // The pressed button is about to be removed, so move the focus to the menu first.
        Callback::from(move |_: MouseEvent| {
            take_focus(&frame);
            path.set(to.clone());
        })
    };
    let item = |(index, item): (usize, &MenuItem)| match item {
        MenuItem::Action(button) => html! {
            <ActionButton button={(**button).clone()} class="menu-item">
                if !path.is_empty() { <small>{ &button.description }</small> }
            </ActionButton>
        },
        MenuItem::Submenu(label, _) => {
            html! { <button class="menu-item step" aria-expanded="false" onclick={open([&path[..], &[index]].concat())}>{ label }</button> }
        }
        MenuItem::Separator => html! { <hr /> },
        MenuItem::ShowCommands => html! { <ShowCommands lang={*lang} class="menu-item" /> },
    };
    html! {
        <div class="menu node-menu" role="dialog" tabindex="-1" aria-labelledby="menu-title" ref={frame.clone()}
            onkeydown={key_handler(&frame, menu, &dispatch, &act)} onfocusout={on_focus_leave(&frame, dispatch.reform(|()| Message::Selection(SelectionMessage::CloseMenu)))}>
            if previews.is_some_and(|it| it.is_on()) { <div class="menu-preview"><CommandPreview lang={*lang} /></div> }
            <header>
                <h2 id="menu-title">{ &menu.title }</h2>
                <p>{ &menu.summary }</p>
            </header>
            if let Some((_, parent)) = path.split_last() {
                <button class="menu-item back" onclick={open(parent.to_vec())}>{ word(*lang, "deeds-back") }</button>
            }
            <ContextProvider<Callback<Message>> context={&act}>
                { for submenu(&menu.items, &path).iter().enumerate().map(item) }
            </ContextProvider<Callback<Message>>>
        </div>
    }
}

/// The items that a path of indices leads to.
fn submenu<'a>(items: &'a [MenuItem], path: &[usize]) -> &'a [MenuItem] {
    path.iter().fold(items, |items, index| match items.get(*index) {
        Some(MenuItem::Submenu(_, inner)) => inner,
        _ => items,
    })
}

/// Keeps the menu above the stage's lower edge, so that it leaves the prompt row free. A taller menu overlaps the upper edge.
#[hook]
fn use_position(frame: &NodeRef, at: (f64, f64)) {
    let frame = frame.clone();
    use_effect(move || {
        if let Some(menu) = frame.cast::<HtmlElement>()
            && let Some(stage) = menu.parent_element()
        {
            let stage = stage.get_bounding_client_rect();
            let lowest = stage.bottom() - f64::from(menu.offset_height()) - 8.0;
            place_popup(&menu, (stage.left() + at.0, lowest.min(stage.top() + at.1)));
        }
    });
}

/// Focuses the menu itself and none of its buttons, so that a stray key press triggers nothing. When the menu closes,
/// the focus returns to the node unless something else has taken it.
#[hook]
fn use_menu_focus(frame: &NodeRef, name: &str) {
    let (frame, name) = (frame.clone(), name.to_owned());
    use_effect_with((), move |()| {
        take_focus(&frame);
        move || browser::focus_node(&name)
    });
}

fn take_focus(frame: &NodeRef) {
    if let Some(menu) = frame.cast::<HtmlElement>() {
        // If this fails, the buttons can still be clicked.
        let _ = menu.focus();
    }
}

fn key_handler(
    frame: &NodeRef,
    menu: &NodeMenu,
    dispatch: &Callback<Message>,
    close_and_send: &Callback<Message>,
) -> Callback<KeyboardEvent> {
    let (frame, shortcuts) = (frame.clone(), menu.shortcuts.clone());
    let (dispatch, close_and_send) = (dispatch.clone(), close_and_send.clone());
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            // No item has the focus yet: the first press focuses one, and the second activates it.
            "Enter" | " " if is_target(&event, &frame) => step(&frame, 1),
            "ArrowDown" => step(&frame, 1),
            "ArrowUp" => step(&frame, -1),
            "Escape" => dispatch.emit(Message::Selection(SelectionMessage::CloseMenu)),
            _ => match shortcuts
                .iter()
                .find(|(shortcut, _)| shortcut.eq_ignore_ascii_case(&keyboard::name(&event)))
            {
                Some((_, message)) if event.alt_key() && !event.ctrl_key() && !event.meta_key() => {
                    close_and_send.emit(message.clone())
                }
                _ => return,
            },
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Whether the menu itself has the focus, and none of its buttons.
fn is_target(event: &KeyboardEvent, frame: &NodeRef) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    target.is_some() && target == frame.cast()
}

/// Moves the focus by `by` buttons, wrapping around.
pub(super) fn step(frame: &NodeRef, by: i32) {
    let buttons = frame
        .cast::<HtmlElement>()
        .and_then(|menu| menu.query_selector_all("button:not(.command-preview *)").ok());
    let Some(buttons) = buttons else { return };
    let active = web_sys::window().and_then(|window| window.document()?.active_element());
    let count = buttons.length() as i32;
    let has_focus = |nth: &i32| {
        let button = buttons.item(nth.unsigned_abs());
        button.is_some_and(|button| active.as_ref().is_some_and(|active| **active == button))
    };
    let next = match (0..count).find(has_focus) {
        Some(nth) => (nth + by).rem_euclid(count),
        None if 0 < by => 0,
        None => count - 1,
    };
    let button = buttons.item(next.unsigned_abs());
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        // This fails only if the menu has been removed.
        let _ = button.focus();
    }
}
