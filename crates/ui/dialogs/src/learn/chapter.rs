//! A chapter of the Learn page.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::learn::{LearnChapter, LearnLink, LinkState};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ChapterProps {
    pub(super) index: usize,
    pub(super) chapter: LearnChapter,
    pub(super) shows_challenges: bool,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Chapter(props: &ChapterProps) -> Html {
    let ChapterProps { index, chapter, shows_challenges, lang } = props;
    let dispatch = use_dispatch();
    let links = if *shows_challenges { &chapter.challenges } else { &chapter.steps };
    let done_count =
        links.iter().filter(|it| matches!(it.state, LinkState::Done | LinkState::Par)).count();
    let class = classes!(
        "learn-chapter",
        (done_count == links.len()).then_some("is-done"),
        (chapter.is_current && !shows_challenges).then_some("is-current")
    );
    html! {
        <div {class}>
            <h3><span class="learn-number">{ index + 1 }</span>{ " " }<span>{ &chapter.title }</span>{ " " }<small>{ format!("{done_count}/{}", links.len()) }</small></h3>
            { list(links, *lang, &dispatch) }
            if !shows_challenges { <Related chapter={chapter.clone()} lang={*lang} /> }
        </div>
    }
}

/// Each link on its own line, with its state and its note.
pub(super) fn list(links: &[LearnLink], lang: Lang, dispatch: &Callback<Message>) -> Html {
    let item = |link: &LearnLink| {
        html! {
            <li class={state(link.state).0}>
                <button class="learn-link" onclick={open(link, dispatch)}>
                    { mark(link.state, lang) }
                    <span>{ link.label.to_text() }</span>
                    for text in [&link.summary, &link.note].into_iter().filter(|it| !it.is_empty()) { <small>{ " " }{ text }</small> }
                </button>
            </li>
        }
    };
    html! { <ul class="learn-list">{ for links.iter().map(item) }</ul> }
}

#[derive(Properties, PartialEq)]
struct RelatedProps {
    chapter: LearnChapter,
    lang: Lang,
}

/// The chapter's challenges and its first lesson. More shows all its lessons.
#[component]
fn Related(RelatedProps { chapter, lang }: &RelatedProps) -> Html {
    let dispatch = use_dispatch();
    let expanded = use_state(|| false);
    let (is_open, more) = (*expanded, word(*lang, "learn-more"));
    let short = |link: &LearnLink| {
        html! {
            <button class={classes!("learn-link", state(link.state).0)} title={link.note.clone()} onclick={open(link, &dispatch)}>
                <span>{ link.label.to_text() }</span>if link.state != LinkState::New { { mark(link.state, *lang) } }
            </button>
        }
    };
    html! {
        <div class="learn-related">
            if !chapter.challenges.is_empty() {
                <span>{ word(*lang, "challenges-title") }</span>
                <div>{ for chapter.challenges.iter().map(short) }</div>
            }
            if let Some((first, others)) = chapter.lessons.split_first() {
                <span>{ word(*lang, "learn-deeper") }</span>
                <div>
                    { short(first) }
                    if !others.is_empty() {
                        <button class="learn-more" aria-expanded={is_open.to_string()} aria-label={format!("{more}: {}", chapter.title)}
                            onclick={move |_| expanded.set(!is_open)}>{ &more }<IconView icon={if is_open { Icon::Up } else { Icon::Down }} /></button>
                    }
                </div>
                if is_open { { list(others, *lang, &dispatch) } }
            }
        </div>
    }
}

fn open(link: &LearnLink, dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    let message = link.open.clone();
    dispatch.reform(move |_| message.clone())
}

/// A state's class, and the id of its name for screen readers.
fn state(state: LinkState) -> (&'static str, Option<&'static str>) {
    match state {
        LinkState::New => ("is-new", None),
        LinkState::Current => ("is-current", Some("challenges-continue")),
        LinkState::Done => ("is-done", Some("course-chapter-done")),
        LinkState::Par => ("is-done is-par", Some("play-at-par")),
    }
}

fn mark(link: LinkState, lang: Lang) -> Html {
    let icon = match link {
        LinkState::New => Html::default(),
        LinkState::Current => html! { <IconView icon={Icon::Play} /> },
        LinkState::Done => html! { <IconView icon={Icon::Check} /> },
        LinkState::Par => html! { <IconView icon={Icon::Star} /> },
    };
    let name = state(link)
        .1
        .map(|id| html! { <span class="vh">{ format!(" {} ", word(lang, id)) }</span> });
    html! { <i>{ icon }{ for name }</i> }
}
