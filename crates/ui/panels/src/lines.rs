//! Renders a console's lines in blocks, so that appending a line renders only the last block again.

use crate::why;
use slotlab_common::primitives::Time;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::view::console::{Console, ConsoleLine, StyledSpan};
use slotlab_ui_protocol::view::rich::Rich;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of lines in a block.
const LINES_PER_BLOCK: usize = 100;

/// Properties of [`Lines`].
#[derive(Properties, PartialEq)]
pub(crate) struct LinesProps {
    /// The console whose lines are shown.
    pub(crate) console: Shared<Console>,
    /// Receives the time of a log line that is pressed.
    pub(crate) on_seek: Callback<Time>,
}

/// Renders all lines of the console.
#[component]
pub(crate) fn Lines(LinesProps { console, on_seek }: &LinesProps) -> Html {
    let blocks = console.lines.len().div_ceil(LINES_PER_BLOCK);
    non_empty(html! {
        { for (0..blocks).map(|nth| html! {
            <Block key={nth} index={nth} console={console.clone()} {on_seek} />
        }) }
    })
}

#[derive(Properties)]
struct BlockProps {
    index: usize,
    console: Shared<Console>,
    on_seek: Callback<Time>,
}

impl BlockProps {
    fn lines(&self) -> &[ConsoleLine] {
        self.console.lines.chunks(LINES_PER_BLOCK).nth(self.index).unwrap_or_default()
    }
}

impl PartialEq for BlockProps {
    /// Compares only this block's lines; `on_seek` always does the same.
    fn eq(&self, other: &BlockProps) -> bool {
        self.lines() == other.lines()
    }
}

#[component]
fn Block(props: &BlockProps) -> Html {
    html! { <div class="block">{ for props.lines().iter().map(|line| view(line, &props.on_seek)) }</div> }
}

/// The key handler for the output. It stops scrolling keys from reaching the page, where they would move the timeline.
/// The log's lines are a single tab stop, and the arrow keys move between them.
pub(super) fn key_handler(body: &NodeRef) -> Callback<KeyboardEvent> {
    let body = body.clone();
    Callback::from(move |event: KeyboardEvent| {
        let down = match event.key().as_str() {
            "ArrowDown" => Some(true),
            "ArrowUp" => Some(false),
            "Home" | "End" | "PageUp" | "PageDown" => None,
            _ => return,
        };
        event.stop_propagation();
        if down.is_some_and(|down| focus_adjacent_line(&body, down)) {
            event.prevent_default();
        }
    })
}

/// Focuses the last log line. After a jump to a line's time that line is the last, because later ones are not shown.
pub(super) fn focus_last_line(body: &NodeRef) {
    let lines =
        body.cast::<HtmlElement>().and_then(|body| body.query_selector_all("button.row").ok());
    let last = lines.and_then(|lines| lines.item(lines.length().checked_sub(1)?));
    if let Some(line) = last.and_then(|line| line.dyn_into::<HtmlElement>().ok()) {
        // This fails only if the panel has been removed.
        let _ = line.focus();
    }
}

/// Focuses the next or the previous log line, or the last if none has the focus. Returns false if no line is focused.
fn focus_adjacent_line(body: &NodeRef, down: bool) -> bool {
    let Some(body) = body.cast::<HtmlElement>() else { return false };
    let Ok(lines) = body.query_selector_all("button.row") else { return false };
    let active = body.owner_document().and_then(|it| it.active_element());
    let line = |nth: u32| lines.item(nth)?.dyn_into::<HtmlElement>().ok();
    let is_active = |nth: &u32| {
        line(*nth).is_some_and(|line| {
            active.as_ref().is_some_and(|focused| line.is_same_node(Some(focused)))
        })
    };
    let Some(last) = lines.length().checked_sub(1) else { return false };
    let next = match ((0..=last).find(is_active), down) {
        (None, _) => last,
        (Some(nth), true) => (nth + 1).min(last),
        (Some(nth), false) => nth.saturating_sub(1),
    };
    line(next).is_some_and(|it| it.focus().is_ok())
}

/// Renders one line. A log line is a button that seeks to its time.
fn view(line: &ConsoleLine, on_seek: &Callback<Time>) -> Html {
    let body = html! { <><time>{ &line.time }</time>{ text(line) }</> };
    if line.class != "say" {
        return html! { <div class="l">{ body }{ why::button_for_line(line) }</div> };
    }
    let at = line.at;
    html! {
        <button class="l row" tabindex="-1" onclick={on_seek.reform(move |_: MouseEvent| at)}>{ body }</button>
    }
}

/// Renders a line's prompt and text. In a Redis error, glossary terms get their explanations.
pub(super) fn text(line: &ConsoleLine) -> Html {
    let content: Html = match line.class {
        "bad" => with_terms(&line.spans),
        _ => line.spans.iter().map(span).collect(),
    };
    html! {
        <span><span class="prompt">{ &line.prompt }</span><span class={line.class}>{ content }</span></span>
    }
}

fn with_terms(spans: &[StyledSpan]) -> Html {
    spans.iter().map(|span| html! { <RichText text={Rich::of(&span.text)} /> }).collect()
}

fn span(StyledSpan { text, style: ink }: &StyledSpan) -> Html {
    match ink.class() {
        None => html! { text },
        Some(class) => html! { <b {class}>{ text }</b> },
    }
}
