//! The Learn page. It covers the screen, and prints as a summary of the rules.

mod chapter;
mod on_call;
pub(crate) mod practice;

use crate::challenge_link::{ReceivedDialog, ShareChallengeDialog};
use chapter::Chapter;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::design_editor;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::focus::{focus_element, trap_focus};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input;
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::drill::DrillMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::challenges::{ChallengesDialog, ChallengesMessage, ChallengesView};
use slotlab_ui_protocol::view::design::DesignMessage;
use slotlab_ui_protocol::view::drill::DrillView;
use slotlab_ui_protocol::view::learn::{CourseEnding, LearnView};
use yew::prelude::*;

/// Properties of [`LearnPage`].
#[derive(Properties, PartialEq)]
pub struct LearnPageProps {
    /// The logo, which begins the header.
    pub logo: Html,
    /// The button for the other language.
    pub languages: Html,
    /// The practice question that takes the place of the chapters.
    pub practice: Option<DrillView>,
    /// The chapters and their progress.
    pub learn: Shared<Option<LearnView>>,
    /// Has the dialog of a shared challenge, while that is open.
    pub challenges: Shared<Option<ChallengesView>>,
    /// The language.
    pub lang: Lang,
}

/// The page, or the dialog of a shared challenge in its place.
#[component]
pub fn LearnPage(props: &LearnPageProps) -> Html {
    let LearnPageProps { learn, challenges, lang, .. } = props;
    let dispatch = use_dispatch();
    let lang = *lang;
    let (title, search) = (use_node_ref(), use_node_ref());
    let dialog = challenges.iter().find_map(|it| it.dialog.clone());
    let part =
        learn.as_ref().map(|it| (it.shows_challenges, it.ending.is_some(), it.runbook.is_some()));
    use_effect_with((title.clone(), part, props.practice.is_some(), dialog.is_some()), |it| {
        focus_element(it.0.cast())
    });
    let view = match (dialog, &**learn) {
        (Some(ChallengesDialog::Share(view)), _) => {
            return html! { <ShareChallengeDialog {view} {lang} /> };
        }
        (Some(ChallengesDialog::Received(view)), _) => {
            return html! { <ReceivedDialog {view} {lang} /> };
        }
        (None, Some(view)) => view,
        (None, None) => return Html::from(""),
    };
    let field = search.clone();
    let onkeydown = move |event: KeyboardEvent| {
        trap_focus(&event);
        type_into(&field, &event);
    };
    html! {
        <div class="dialog">
            <div class="learn" role="dialog" aria-modal="true" aria-labelledby="learn-title" {onkeydown}>
                { header(props, &dispatch) }
                <div class="learn-body">
                    { heading(props, view, &title, &search, &dispatch) }
                    { content(props, view, &dispatch) }
                    { footer(props, view) }
                </div>
            </div>
        </div>
    }
}

/// Typing or pasting an error message goes to the search, wherever the focus is.
fn type_into(field: &NodeRef, event: &KeyboardEvent) {
    let (key, is_shortcut) = (event.key(), event.ctrl_key() || event.meta_key());
    if key == "v" || !is_shortcut && key.trim().chars().count() == 1 {
        event.stop_propagation();
        focus_element(field.cast());
    }
}

fn button(
    props: &LearnPageProps,
    id: &str,
    class: &'static str,
    message: impl Into<Message>,
) -> Html {
    let button = Button::new(word(props.lang, id), message.into());
    html! { <ActionButton {button} {class} /> }
}

fn header(props: &LearnPageProps, dispatch: &Callback<Message>) -> Html {
    let LearnPageProps { logo, languages, lang, .. } = props;
    html! {
        <div class="learn-header">
            { logo.clone() }<b>{ word(*lang, "brand") }</b>
            { button(props, "learn-playground", "btn bare to-playground", Message::Challenges(ChallengesMessage::Leave)) }
            { languages.clone() }
            <button class="ib" aria-label={word(*lang, "close")} onclick={dispatch.reform(|_| Message::Page(PageMessage::Dialog(None)))}><IconView icon={Icon::Cross} /></button>
        </div>
    }
}

fn heading(
    props: &LearnPageProps,
    view: &LearnView,
    title: &NodeRef,
    search: &NodeRef,
    dispatch: &Callback<Message>,
) -> Html {
    let LearnPageProps { practice, lang, .. } = props;
    let id = match practice {
        Some(_) => "drill-title",
        None if view.shows_challenges => "challenges-title",
        None if view.runbook.is_some() => "incident-runbook",
        None => "learn-title",
    };
    let oninput = dispatch
        .reform(|event: InputEvent| Message::Lessons(LessonsMessage::Search(input::value(&event))));
    let label = word(*lang, "learn-search");
    html! {
        <div class="learn-top">
            <h2 id="learn-title" tabindex="-1" ref={title}>{ word(*lang, id) }</h2>
            <p class="learn-summary">if practice.is_none() && view.runbook.is_none() { { &view.summary } }</p>
            if practice.is_some() || view.shows_challenges || view.runbook.is_some() {
                { button(props, "learn-all", "btn to-chapters", Message::Challenges(ChallengesMessage::Outline)) }
            } else {
                <input id="learn-search" type="search" ref={search} value={view.search.clone()} {oninput} autocomplete="off" aria-label={label.clone()} placeholder={label} />
                if let Some(button) = view.main.clone() { <ActionButton {button} class="btn pri" /> }
            }
            <p class="learn-status" role="status">{ &view.status }</p>
            if view.can_retry { { button(props, "map-again", "btn learn-retry", Message::Lessons(LessonsMessage::Fetch)) } }
        </div>
    }
}

fn content(props: &LearnPageProps, view: &LearnView, dispatch: &Callback<Message>) -> Html {
    let LearnPageProps { lang, .. } = props;
    if let Some(question) = &props.practice {
        return html! { <div class="drill">{ practice::view(question, *lang, dispatch) }</div> };
    }
    if let Some(found) = &view.search_results {
        return html! { <div class="learn-found">{ chapter::list(found, *lang, dispatch) }</div> };
    }
    let section = view.on_call.as_ref().filter(|_| !view.shows_challenges).map(on_call::section);
    if let Some(runbook) = &view.runbook {
        return html! { <>{ section }{ on_call::runbook(runbook) }</> };
    }
    let comes_first = view.on_call.iter().any(|it| it.comes_first);
    let (above, below) = if comes_first { (section, None) } else { (None, section) };
    let chapters = view
        .chapters
        .iter()
        .enumerate()
        .filter(|it| !view.shows_challenges || !it.1.challenges.is_empty());
    html! {
        <>
            if let Some(it) = &view.ending { { ending(props, it) } }
            { above }
            <div class="learn-chapters">
                for (index, it) in chapters {
                    <Chapter key={index} {index} chapter={it.clone()} shows_challenges={view.shows_challenges} lang={*lang} />
                }
            </div>
            { below }
        </>
    }
}

fn ending(props: &LearnPageProps, ending: &CourseEnding) -> Html {
    html! {
        <div class="learn-banner course-ending">
            <div>
                <h3>{ &ending.title }</h3>
                <p>{ &ending.text }</p>
                if let Some(saved) = &ending.design { <p>{ text(props.lang, "ending-saved", &[("name", saved.name.as_str().into())]) }</p> }
                <p class="row-of">
                    <ActionButton button={ending.main.clone()} class="btn pri" />
                    if ending.design.is_some() { { button(props, "ending-export", "btn", Message::Design(DesignMessage::ExportSaved)) } }
                </p>
            </div>
            if let Some(saved) = &ending.design { <div class="ending-design">{ design_editor::picture(&saved.board) }</div> }
        </div>
    }
}

fn footer(props: &LearnPageProps, view: &LearnView) -> Html {
    let LearnPageProps { practice, lang, .. } = props;
    let print = if view.runbook.is_some() { "incident-runbook-print" } else { "learn-print" };
    html! {
        <p class="row-of learn-footer">
            if !view.shows_challenges { { button(props, "challenges-all", "btn to-challenges", Message::Course(CourseMessage::Challenges)) } }
            if practice.is_none() { { button(props, "drill-open", "btn", Message::Drill(DrillMessage::Begin(None))) } }
            if practice.is_none() && !view.shows_challenges && view.search_results.is_none() {
                <button class="btn" onclick={|_| _ = web_sys::window().map(|it| it.print())}>{ word(*lang, print) }</button>
            }
            { button(props, "map-save", "btn", Message::Lessons(LessonsMessage::SaveProgress)) }
            <ChooseFiles label={word(*lang, "map-load")} accept=".json,application/json" />
            { button(props, "classroom-open", "btn", Message::Page(PageMessage::Dialog(Some(Dialog::Classroom)))) }
            { ManualPage::Course.link(*lang) }
        </p>
    }
}
