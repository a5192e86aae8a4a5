//! The lesson screen's header and its More menu.

use crate::layout::ScreenProps;
use crate::more::{Languages, leave, theme_switch};
use crate::toast::UndoButton;
use crate::top::Logo;
use slotlab_protocol::internal::lesson_controls::ChallengeHeading;
use slotlab_protocol::internal::presentation::{PresentationMessage, PresentationView};
use slotlab_protocol::internal::{Message, Navigation};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::{AssignmentMsg, ClassMsg};
use slotlab_protocol::msg::lesson::LessonMsg;
use slotlab_protocol::page::{ConsoleTab, Dialog, Panel};
use slotlab_protocol::say::word;
use slotlab_protocol::view::class::{ClassView, PartMark, TaskView};
use slotlab_protocol::view::outline::Outline;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::internal::{Parts, use_dispatch};
use slotlab_ui_story::course::CourseHeader;
use yew::prelude::*;

pub(super) fn view(
    parts: &Parts,
    class: &ClassView,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let say = |id: &str| word(parts.outline.lang, id);
    let challenge = parts
        .lesson_controls
        .iter()
        .find_map(|it| it.challenge.as_ref())
        .filter(|_| class.assignment.is_none());
    html! {
        <header class="lesson-header">
            <div class="brand"><Logo /><h1 class="name">{ say("brand") }</h1></div>
            if let Some(view) = &*parts.presentation {
                { slide_position(view, on_msg) }
            } else if parts.course.header.is_some() {
                <CourseHeader lang={parts.outline.lang} {on_msg} />
            } else if let Some(heading) = challenge {
                { challenge_position(parts, class, heading, on_msg) }
            } else {
                { position(parts, class, on_msg) }
                <span class="grow" />
                <span class="lesson-step">{ &parts.lesson.step }</span>
            }
            if matches!(class.body, TaskView::Work { .. }) { <UndoButton undo={parts.undo.clone()} lang={parts.outline.lang} {on_msg} /> }
            <button class="btn bare to-playground" onclick={dispatch.reform(|_| Message::Lesson(LessonMsg::OpenInPlayground))}>
                <IconView icon={Icon::Window} /><span>{ say("lesson-open-playground") }</span>
            </button>
            <button class="btn bare" id="lesson-more" aria-haspopup="dialog" onclick={on_msg.reform(|_| Msg::Dialog(Some(Dialog::More)))}>
                <IconView icon={Icon::Menu} /><span>{ say("lesson-more") }</span>
            </button>
        </header>
    }
}

fn slide_position(view: &PresentationView, on_msg: &Callback<Msg>) -> Html {
    html! {
        <>
            <p class="lesson-name"><b>{ if view.section.is_empty() { &view.title } else { &view.section } }</b></p>
            <p class="slide-position">
                <meter max={view.slides.len().to_string()} value={(view.slide + 1).to_string()} aria-hidden="true" />{ &view.position }
            </p>
            <span class="grow" />
            <button class="btn bare" id="end-presentation" aria-label={view.end_label.clone()} onclick={on_msg.reform(|_| Msg::Class(ClassMsg::Leave))}>
                <IconView icon={Icon::Cross} /><span>{ &view.end_label }</span>
            </button>
        </>
    }
}

fn slide_buttons(view: &PresentationView, dispatch: &Callback<Message>) -> Vec<Html> {
    let button = |(index, title): (usize, &String)| {
        let onclick = dispatch
            .reform(move |_: MouseEvent| Message::Presentation(PresentationMessage::GoTo(index)));
        html! { <button class="btn" aria-current={(index == view.slide).then_some("step")} {onclick}>{ format!("{}. {title}", index + 1) }</button> }
    };
    view.slides.iter().enumerate().map(button).collect()
}

/// A challenge's number, which opens the list of challenges. A phone has its title here instead of its mechanism.
fn challenge_position(
    parts: &Parts,
    class: &ClassView,
    heading: &ChallengeHeading,
    on_msg: &Callback<Msg>,
) -> Html {
    let name = html! { <><span>{ &heading.position }</span><b class="mechanism">{ &heading.mechanism }</b><b class="challenge-title">{ &class.title }</b></> };
    html! {
        <>
            if is_only_lesson(&parts.outline) {
                <p class="lesson-name">{ name }</p>
            } else {
                <button class="btn bare lesson-name" aria-haspopup="dialog" onclick={on_msg.reform(|_| Msg::Dialog(Some(Dialog::Lessons)))}>
                    { name }<IconView icon={Icon::Down} />
                </button>
            }
            <span class="grow" />
        </>
    }
}

/// The lesson's title, which opens the list that it belongs to, and its steps.
fn position(parts: &Parts, class: &ClassView, on_msg: &Callback<Msg>) -> Html {
    let lang = parts.outline.lang;
    let (title, list) = match &class.assignment {
        Some(nav) => (word(lang, "assignment-back"), nav.list.msg.clone()),
        None => (word(lang, "lesson-title"), Msg::Dialog(Some(Dialog::Lessons))),
    };
    let step = |part: &PartMark| {
        let class =
            classes!(part.is_behind.then_some("done"), part.is_skipped.then_some("skipped"));
        html! { <li {class} aria-current={part.is_current.then_some("step")} title={part.title.clone()}><span class="vh">{ &part.title }</span></li> }
    };
    html! {
        <>
            if is_only_lesson(&parts.outline) {
                <p class="lesson-name"><b>{ &class.lesson }</b></p>
            } else {
                <button class="btn bare lesson-name" {title} aria-haspopup="dialog" onclick={on_msg.reform(move |_| list.clone())}>
                    if let Some(nav) = &class.assignment { <span>{ &nav.position }</span> }
                    <b>{ &class.lesson }</b><IconView icon={Icon::Down} />
                </button>
            }
            <ol class="parts" aria-label={word(lang, "lesson-parts")}>{ for class.parts.iter().map(step) }</ol>
            <p class="place">{ &class.place }</p>
        </>
    }
}

/// A lesson that an article chose has no list and no lab to go back to.
fn is_only_lesson(outline: &Outline) -> bool {
    outline.article.as_ref().is_some_and(|article| !article.lesson.is_empty())
}

#[component]
pub(super) fn LessonMenu(ScreenProps { parts, on_msg, .. }: &ScreenProps) -> Html {
    let close = use_node_ref();
    use_focus(&close);
    let dispatch = use_dispatch(on_msg);
    let Some(class) = &*parts.class else { return Html::from("") };
    let Outline { lang, theme, .. } = *parts.outline;
    let labelled = |icon: Icon, label: &str, msg: Msg| html! { <button class="btn" onclick={leave(on_msg, msg)}><IconView {icon} />{ label }</button> };
    let row = |icon: Icon, id: &str, msg: Msg| labelled(icon, &word(lang, id), msg);
    let step = |part: &PartMark| {
        let icon = if part.is_behind && !part.is_skipped { Icon::Check } else { Icon::Next };
        Some(labelled(icon, &part.title, part.to.clone()?))
    };
    let steps: Vec<Html> = match &*parts.presentation {
        Some(view) => slide_buttons(view, &dispatch),
        None => class.parts.iter().filter_map(step).collect(),
    };
    let current = class.parts.iter().position(|part| part.is_current).unwrap_or(0);
    let (other_theme, theme_icon, theme_id) = theme_switch(theme);
    let is_table = parts.navigation.is_text;
    let hand_in = Msg::Class(ClassMsg::Assignment(AssignmentMsg::HandIn));
    html! {
        <DialogFrame name="more" title={word(lang, "lesson-more")} {lang} {close} {on_msg}>
            if class.assignment.is_some() { { row(Icon::Check, "hand-in", hand_in.clone()) } }
            { row(Icon::Undo, "lesson-part-again", Msg::Class(ClassMsg::Part(current))) }
            { row(Icon::Menu, if is_table { "lesson-as-picture" } else { "lesson-as-table" }, Msg::from(Navigation::AsText(!is_table))) }
            { row(Icon::Window, "lesson-open-playground", LessonMsg::OpenInPlayground.into()) }
            if parts.lesson.has_all_controls {
                { row(Icon::Layers, "console-log", Msg::Console(ConsoleTab::Log)) }
                { row(Icon::Eye, "sheet-node", Msg::Panel(Panel::Node)) }
            }
            { row(Icon::Share, "share-title", Msg::Dialog(Some(Dialog::Share))) }
            { row(Icon::Help, "help-title", Msg::Dialog(Some(Dialog::Help))) }
            if parts.screen.has_site_links { { row(Icon::Board, "desk-open", Msg::Dialog(Some(Dialog::Desk))) } }
            { row(theme_icon, theme_id, Msg::Theme(other_theme)) }
            <Languages {lang} {on_msg} />
            if let Some(nav) = &class.assignment {
                if nav.next.msg != hand_in { { labelled(Icon::Next, &nav.next.label, nav.next.msg.clone()) } }
                { row(Icon::Left, "assignment-back", nav.list.msg.clone()) }
            } else if !is_only_lesson(&parts.outline) {
                { row(Icon::Left, "lesson-back", Msg::Class(ClassMsg::Leave)) }
            }
            if !steps.is_empty() && parts.course.header.is_none() { <h3>{ word(lang, "lesson-parts") }</h3>{ for steps } }
        </DialogFrame>
    }
}
