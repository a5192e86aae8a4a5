//! Renders the card in the text column, which explains the run's current state and offers the next actions.

mod details;

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::partition;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::{failures_panel, nodes_panel};
use slotlab_ui_protocol::messages::{Message, PageMessage, SelectionMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{
    ActionStyle, Block, CARD_ID, Card, CardAction, CardKind, CardMessage,
};
use slotlab_ui_story::{diagnosis, hints, voters};
use yew::prelude::*;

/// The id of the card's element within a lesson's step.
pub(super) const EVENT_ID: &str = "step-event";

#[derive(Properties, PartialEq)]
pub(super) struct CardProps {
    pub(super) parts: Parts,
}

#[component]
pub(super) fn CardView(CardProps { parts }: &CardProps) -> Html {
    let dispatch = use_dispatch();
    let is_open = parts.main_card.iter().any(|it| it.details.is_some());
    use_effect_with((parts.main_card.as_ref().map(|it| it.kind), is_open), |_| {
        browser::scroll_panels_to_top()
    });
    let Some(card) = &*parts.main_card else { return Html::from("") };
    let lang = parts.outline.lang;
    let class = classes!(
        "run-card",
        card.kind.class(),
        card.is_tour.then_some("is-tour"),
        is_open.then_some("is-open")
    );
    let may_scroll = is_open || parts.outline.open.files || parts.outline.open.console;
    // The diagnosis in Details lists every remedy, with its own buttons.
    let is_replaced = is_open && card.kind == CardKind::Diagnosis;
    html! {
        <section id={CARD_ID} {class} tabindex="-1" aria-labelledby="card-title">
            { header(card, lang, &dispatch) }
            <div class="card-body" tabindex={may_scroll.then_some("0")}>
                if !is_replaced {
                    // The key makes a new subject's text a new element, so that the old one does not shift.
                    if !card.text.0.is_empty() { <p key={card.title.as_str()} class="card-text"><RichText text={card.text.clone()} /></p> }
                    if let Some(it) = &card.block { <div class="card-block">{ block(it, parts, &dispatch) }</div> }
                }
                <>{ for card.notes.iter().map(|it| html! { <p class="card-note"><RichText text={it.clone()} /></p> }) }</>
                if let Some(it) = &card.details { { details::view(card, it, parts, &dispatch) } }
            </div>
            if !is_replaced && !card.actions.is_empty() {
                <div class="card-actions">{ for card.actions.iter().enumerate().map(|it| action(it, &dispatch)) }</div>
            }
        </section>
    }
}

/// Moves the focus to the card when a pressed button disappears. Returns the click handler that records the press.
#[hook]
pub(super) fn use_retained_focus() -> Callback<MouseEvent> {
    let was_pressed = use_mut_ref(|| false);
    use_effect({
        let was_pressed = was_pressed.clone();
        move || {
            if *was_pressed.borrow()
                && browser::focus_matches("body")
                && !browser::is_unfocused_frame()
            {
                browser::focus_on("#card, .lead:not(:has(#card)) #lesson-title");
            }
            if !browser::focus_matches("#card *, .class .to-details, .step-event *") {
                was_pressed.replace(false);
            }
        }
    });
    Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<web_sys::Element>();
        let card = target.and_then(|it| it.closest("#card, .to-details, .step-event").ok()?);
        was_pressed.replace(card.is_some());
    })
}

fn header(card: &Card, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let is_open = card.details.is_some();
    let close = word(lang, "steps-close");
    html! {
        <header>
            if !card.label.is_empty() { <p class="card-label">{ &card.label }</p> }
            <h2 id="card-title">{ &card.title }</h2>
            if card.kind.has_details() { { details_link(is_open, lang, dispatch) } }
            if card.is_tour {
                <button class="ib tour-close" aria-label={close.clone()} title={close}
                    onclick={dispatch.reform(|_| Message::Page(PageMessage::Steps(false)))}><IconView icon={Icon::Cross} /></button>
            }
        </header>
    }
}

pub(super) fn details_link(is_open: bool, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(move |_| Message::Card(CardMessage::ShowDetails(!is_open)));
    slotlab_ui_kit::topic_card::details_link(is_open, lang, onclick)
}

/// The card as the current event of a lesson's step.
#[inline(never)]
pub(super) fn event(card: &Card, parts: &Parts, dispatch: &Callback<Message>) -> Html {
    html! {
        <section id={EVENT_ID} class={classes!("step-event", card.kind.class(), card.is_running.then_some("is-running"))} aria-labelledby="event-title">
            <h3 id="event-title">{ &card.title }</h3>
            if !card.text.0.is_empty() { <p key={card.title.as_str()}><RichText text={card.text.clone()} /></p> }
            if let Some(it) = &card.block { <div class="card-block">{ block(it, parts, dispatch) }</div> }
            if !card.actions.is_empty() {
                <div class="card-actions">{ for card.actions.iter().enumerate().map(|it| action(it, dispatch)) }</div>
            }
        </section>
    }
}

fn hop(button: &Button, tone: &'static str, dispatch: &Callback<Message>) -> Html {
    let (message, dispatch) = (button.message.clone(), dispatch.clone());
    let onclick = move |_| message.iter().for_each(|it| dispatch.emit(it.clone()));
    html! {
        <li class={tone}><button type="button" aria-pressed={button.is_on.to_string()} {onclick}><span>{ &button.label }</span></button></li>
    }
}

fn block(block: &Block, parts: &Parts, dispatch: &Callback<Message>) -> Html {
    let lang = parts.outline.lang;
    match block {
        Block::Paragraph(text) => html! { <p>{ text }</p> },
        Block::Timings(rows) => html! {
            <dl class="timings">{ for rows.iter().map(|(label, time)| html! { <div><dt>{ label }</dt><dd>{ time }</dd></div> }) }</dl>
        },
        Block::Voters(voters) => voters::voters(voters, lang),
        Block::Hops(hops) => html! {
            <ol class="hop-list">{ for hops.iter().map(|(it, tone)| hop(it, tone.class(), dispatch)) }</ol>
        },
        Block::Comparison(view) => nodes_panel::comparison(view),
        Block::Remedy(row) => diagnosis::remedy(row, Html::default()),
        Block::Choices(buttons) => html! {
            <div class="key-chips">{ for buttons.iter().map(|it| html! { <ActionButton button={it.clone()} class="chip" /> }) }</div>
        },
        Block::ClientSide => hints::side_switch(&parts.hints.sides, lang, dispatch),
        Block::NodeList => parts.failures_panel.iter().map(failures_panel::node_list).collect(),
        Block::PartitionEditor => html! {
            <>
                <>{ for parts.failures_panel.iter().map(|it| failures_panel::quick_cuts(it, lang)) }</>
                <div class="partition drawing">{ for parts.partition.iter().map(|it| partition::editor(it, dispatch)) }</div>
                { hints::side_switch(&parts.hints.sides, lang, dispatch) }
            </>
        },
        Block::MoveForm => {
            let form = parts.nodes_panel.iter().flat_map(|it| &it.form);
            form.map(|it| nodes_panel::move_fields(it, lang, dispatch)).collect()
        }
    }
}

fn action((index, action): (usize, &CardAction), dispatch: &Callback<Message>) -> Html {
    let (class, icon) = match action.style {
        ActionStyle::Main => ("btn pri main-action", None),
        ActionStyle::Danger => ("btn danger main-action", Some(Icon::Power)),
        ActionStyle::Plain => ("btn", None),
        ActionStyle::Course if action.button.is_on => ("btn pri course-offer", None),
        ActionStyle::Course => ("btn course-offer", None),
    };
    // The main button has a constant key, so it keeps its element and the focus. The others are keyed by label, so one
    // never changes its meaning during a press.
    let key = if action.style.is_main() && index == 0 {
        String::new()
    } else {
        format!("{index}{}", action.button.label)
    };
    let (close_menu, is_main) = (dispatch.clone(), action.style.is_main());
    let onclick = move |event: MouseEvent| {
        // An open node menu would keep the simulation paused.
        close_menu.emit(Message::Selection(SelectionMessage::CloseMenu));
        // Leave the focus in the prompt while the user types, unless the on-screen keyboard would cover the result.
        if is_main && (browser::is_touch(&event) || !browser::is_typing()) {
            browser::focus_on(".main-action");
        }
    };
    html! {
        <span {key} {onclick} onmousedown={move |event: MouseEvent| if is_main { event.prevent_default() }}>
            <ActionButton button={action.button.clone()} {class} {icon}>
                if !action.code.is_empty() { { " " }<code>{ &action.code }</code> }
            </ActionButton>
        </span>
    }
}

/// The ARIA live regions. They stay mounted while the card is covered or hidden.
pub(super) fn announcements(parts: &Parts) -> Html {
    let card = parts.main_card.as_ref();
    let urgent = card.filter(|it| it.kind != CardKind::LostWrites).map(|_| &parts.caption.urgent);
    html! {
        <div class="vh announcements">
            <p role="status">{ for card.map(|it| &it.confirmation) }</p>
            <p role="status" id="announcement">{ for card.map(|it| &it.announcement) }</p>
            <p role="alert">{ for urgent }</p>
        </div>
    }
}
