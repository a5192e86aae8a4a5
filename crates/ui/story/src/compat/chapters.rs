//! The row of a failure's chapters. Each box seeks to its chapter, and the current one shows its progress in wall-clock
//! time.

use crate::shared::Shared;
use crate::symbol::Symbol;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::chapters::{ChapterBox, Chapters};
use yew::prelude::*;

/// Properties of [`ChapterRow`].
#[derive(Properties, PartialEq)]
pub struct ChapterRowProps {
    /// The chapters.
    pub chapters: Shared<Chapters>,
    /// The progress through the current chapter, from 0 to 1.
    pub bar: f64,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The row. Its space is reserved before the first failure.
#[component]
pub fn ChapterRow(ChapterRowProps { chapters, bar, lang, on_msg }: &ChapterRowProps) -> Html {
    if chapters.boxes.is_empty() {
        return html! { <div class="chapters" /> };
    }
    html! {
        <nav class="chapters" aria-label={word(*lang, "chapters")}>
            <ol>
                { for chapters.boxes.iter().enumerate().map(|(nth, one)| {
                    let bar = one.is_current.then_some((bar * 200.0).round() as u32);
                    html! { <OneChapter key={nth} chapter={one.clone()} {bar} {on_msg} /> }
                }) }
            </ol>
            <b class="chapter-now" aria-hidden="true">{ &chapters.current }</b>
        </nav>
    }
}

#[derive(Properties, PartialEq)]
struct OneChapterProps {
    chapter: ChapterBox,
    /// The progress from 0 to 200, or `None` if this is not the current chapter.
    bar: Option<u32>,
    on_msg: Callback<Msg>,
}

#[component]
fn OneChapter(OneChapterProps { chapter, bar, on_msg }: &OneChapterProps) -> Html {
    // The accessible name begins with the visible text, so that voice control users can say what they see.
    let label = format!("{} {}. {}", chapter.name, chapter.time, chapter.spoken);
    let inside = html! {
        <>
            <Symbol part={chapter.part} />
            <b>{ &chapter.name }</b>{ " " }
            <time>{ &chapter.time }</time>
            if let Some(bar) = bar {
                <svg class="bar" aria-hidden="true"><rect width={format!("{}%", f64::from(*bar) / 2.0)} height="3" /></svg>
            }
        </>
    };
    let Some((story, place)) = chapter.of else {
        return html! { <li class="to-come" aria-label={chapter.spoken.clone()}>{ inside }</li> };
    };
    let onclick = on_msg.reform(move |_: MouseEvent| Msg::Chapter(story, place));
    html! {
        <li>
            <button aria-label={label} aria-current={bar.map(|_| "step")} title={chapter.name.clone()}
                {onclick}>{ inside }</button>
        </li>
    }
}
