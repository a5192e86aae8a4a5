//! The summary figures of a failure or an operation. Each time is a link that seeks to that moment.

use slotlab_common::i18n::{Lang, StoryPiece, word};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::view::story_card::{FigureRow, StoryCard};
use yew::prelude::*;

/// Renders when it began, the reason, and the table of figures.
pub fn figures(card: &StoryCard, lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        <div class="figures">
            if !card.began.is_empty() { <p>{ for card.began.iter().map(|piece| part(piece, dispatch)) }</p> }
            if !card.reason.is_empty() { <p>{ &card.reason }</p> }
            if !card.returned.is_empty() { <p>{ for card.returned.iter().map(|piece| part(piece, dispatch)) }</p> }
            <dl>{ for card.rows.iter().map(|row| figure_row(row, dispatch)) }</dl>
            if let Some(key) = &card.key {
                <p class="still">{ word(lang, "card-still-there") }{ " " }{ command_button(&format!("get {key}"), lang, dispatch) }</p>
            }
        </div>
    }
}

/// A click handler that returns to the present and then sends `msg`, because a link may have moved to the past.
fn send_at_present(msg: Message, dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Message::Playback(PlaybackMessage::Now));
        dispatch.emit(msg.clone());
    })
}

/// A button that types a command for the learner.
fn command_button(line: &str, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick =
        send_at_present(Message::Console(ConsoleMessage::RunLine(line.to_owned())), dispatch);
    html! { <button class="link" {onclick}>{ word(lang, "card-run") }{ " " }<code>{ line.to_owned() }</code></button> }
}

/// A fragment of a sentence. One that has a time is a link to that moment.
fn part(piece: &StoryPiece, dispatch: &Callback<Message>) -> Html {
    match piece.at {
        Some(at) => moment_link(&piece.text, at, dispatch),
        None => html! { { &piece.text } },
    }
}

fn moment_link(text: &str, at: Time, dispatch: &Callback<Message>) -> Html {
    let onclick =
        dispatch.reform(move |_: MouseEvent| Message::Playback(PlaybackMessage::Seek(at)));
    html! { <button class="link" {onclick}>{ text.to_owned() }</button> }
}

fn figure_row(row: &FigureRow, dispatch: &Callback<Message>) -> Html {
    html! {
        <div key={row.label.clone()} class={classes!(row.is_current.then_some("here"))}>
            <dt>{ &row.label }</dt>
            <dd>{ match row.at {
                Some(at) => moment_link(&row.value, at, dispatch),
                None => html! { <b>{ &row.value }</b> },
            } }</dd>
            <dd class="mono">{ &row.moment }</dd>
            if !row.explanation.is_empty() { <dd class="why">{ &row.explanation }</dd> }
        </div>
    }
}
