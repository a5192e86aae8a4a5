//! Builds the contents of the header and the More menu for the open lab, lesson or presentation.

use super::{ScreenProps, has_board, presentation};
use slotlab_common::i18n::word;
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::header::Header;
use slotlab_ui_panels::lab_store::LabButton;
use slotlab_ui_panels::more::server;
use slotlab_ui_panels::more_menu::{MoreMenu, more_entry};
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, Navigation, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::{Dialog, Topic};
use slotlab_ui_protocol::view::bar::BarMessage;
use slotlab_ui_protocol::view::lesson_part::{LessonPartView, PartMark};
use slotlab_ui_protocol::view::outline::Outline;
use yew::prelude::*;

pub(super) fn view(parts: &Parts, dispatch: &Callback<Message>) -> Html {
    let (lang, navigation) = (parts.outline.lang, &parts.navigation);
    let (location, action) = match (&*parts.presentation, &*parts.lesson_part) {
        (Some(it), _) => (presentation::position(it), Some(presentation::end_button(it, dispatch))),
        (None, Some(lesson_part)) => (
            position(parts, lesson_part, dispatch),
            match &*parts.incident {
                Some(it) => Some(
                    html! { for button in it.link.iter() { <ActionButton name={button.label.clone()} button={button.clone()} class="btn bare to-share" icon={Icon::Share} /> } },
                ),
                None => parts.screen.has_exits.then(|| open_copy_button(parts, dispatch)),
            },
        ),
        (None, None) => {
            let servers =
                if navigation.topic == Topic::Build { &navigation.servers[..] } else { &[] };
            let location =
                html! { <><LabButton labs={&parts.labs} {lang} />{ server(servers, lang) }</> };
            (location, None)
        }
    };
    let clock = html! { if has_clock(parts) { <HeaderClock parts={parts.clone()} /> } };
    html! { <Header top={&parts.top_bar} undo={&parts.undo} diagnosis={&parts.diagnosis} options={*parts.screen} {location} {action} {clock} {lang} /> }
}

/// Whether the screen has a row with Play and the clock.
fn has_clock(parts: &Parts) -> bool {
    let in_step = parts.lesson_controls.iter().any(|it| it.has_clock) && !has_board(parts);
    (parts.screen.has_timeline || parts.screen.has_clock && in_step) && !parts.navigation.hides_time
}

/// Play, and the clock as a button that opens the timeline. CSS shows them only where the timeline gives way.
#[component]
fn HeaderClock(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let dispatch = use_dispatch();
    let (lang, is_playing) = (parts.outline.lang, parts.transport.playing);
    let toggle = dispatch.reform(|_| Message::Bar(BarMessage::ToggleTimeline));
    let (icon, id) = if is_playing { (Icon::Pause, "go-pause") } else { (Icon::Play, "go-play") };
    html! {
        <div class="header-clock">
            <button class="ib" aria-label={word(lang, id)} title={word(lang, id)} onclick={dispatch.reform(|_| Message::Playback(PlaybackMessage::TogglePlay))}><IconView {icon} class="solid" /></button>
            <button class={classes!("to-timeline", parts.moment.is_in_past.then_some("is-past"))} title={word(lang, "timeline")}
                aria-expanded={parts.bar.shows_timeline.to_string()} onclick={toggle}><span class="vh">{ word(lang, "timeline") }{ " " }</span>{ &parts.moment.clock }</button>
        </div>
    }
}

#[inline(never)]
fn open_copy_button(parts: &Parts, dispatch: &Callback<Message>) -> Html {
    let label = word(parts.outline.lang, "lesson-open-playground");
    html! {
        <button class="btn bare to-playground" aria-label={label.clone()} title={label.clone()} onclick={dispatch.reform(|_| LessonScreenMessage::OpenInPlayground.into())}>
            <IconView icon={Icon::Window} /><span>{ label }</span>
        </button>
    }
}

/// The open chapter, challenge or lesson, as a button that opens the list that it belongs to.
#[inline(never)]
fn position(parts: &Parts, class: &LessonPartView, dispatch: &Callback<Message>) -> Html {
    let challenge = parts.lesson_controls.iter().find_map(|it| it.challenge.as_ref());
    let open_lessons = Some(Message::Page(PageMessage::Dialog(Some(Dialog::Lessons))));
    let (prefix, title, open_list, detail) =
        match (&parts.course.header, &class.assignment, challenge) {
            (Some(it), ..) => {
                (&*it.prefix, &it.button.label, it.button.message.clone(), &*it.detail)
            }
            (_, Some(nav), _) => {
                (&*nav.position, &class.lesson, nav.list.message.clone(), &*class.position)
            }
            (_, _, Some(it)) => (&*it.position, &it.mechanism, open_lessons, ""),
            _ => ("", &class.lesson, open_lessons, &*class.position),
        };
    let hint = if class.assignment.is_some() { "assignment-back" } else { "lesson-title" };
    let name = html! { <>if !prefix.is_empty() { <span>{ prefix }</span> }<b>{ title }</b></> };
    html! {
        <>
            if is_only_lesson(&parts.outline) || !parts.screen.has_exits && class.assignment.is_none() {
                <p class="lesson-name">{ name }</p>
            } else {
                <button class="btn bare lesson-name" title={word(parts.outline.lang, hint)} aria-haspopup="dialog" onclick={filter_messages(dispatch, move |_| open_list.clone())}>
                    { name }<IconView icon={Icon::Down} />
                </button>
            }
            if !detail.is_empty() { <span class="lesson-place">{ detail }</span> }
            if parts.course.header.is_some() { <span class="course-step">{ &parts.course.step }</span> }
        </>
    }
}

/// Whether an embedding article fixed the lesson, so that there is no list or lab to go back to.
fn is_only_lesson(outline: &Outline) -> bool {
    outline.article.as_ref().is_some_and(|article| !article.lesson.is_empty())
}

#[component]
pub(super) fn More(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let dispatch = use_dispatch();
    let Outline { lang, theme, .. } = *parts.outline;
    html! {
        <MoreMenu options={*parts.screen} navigation={&parts.navigation} speed={parts.transport.speed} {lang} {theme}>
            <>{ for parts.lesson_part.iter().map(|class| step_entries(parts, class, &dispatch)) }</>
        </MoreMenu>
    }
}

/// The More menu's entries for a lesson: the actions of the open step, then a list of the steps.
#[inline(never)]
fn step_entries(parts: &Parts, class: &LessonPartView, dispatch: &Callback<Message>) -> Html {
    let lang = parts.outline.lang;
    let row = |icon: Icon, id: &str, msg: Message| more_entry(icon, &word(lang, id), msg, dispatch);
    let step = |part: &PartMark| {
        let icon = if part.is_visited && !part.is_skipped { Icon::Check } else { Icon::Next };
        Some(more_entry(icon, &part.title, part.message.clone()?, dispatch))
    };
    let steps: Vec<Html> = match &*parts.presentation {
        Some(view) => presentation::slide_buttons(view, dispatch),
        None if parts.course.header.is_some() => Vec::new(),
        None => class.parts.iter().filter_map(step).collect(),
    };
    let current = class.parts.iter().position(|part| part.is_current).unwrap_or(0);
    let is_table = parts.navigation.is_text;
    let hand_in = Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::HandIn));
    html! {
        <>
            <div class="more-group step">
                if class.assignment.is_some() { { row(Icon::Check, "hand-in", hand_in.clone()) } }
                { row(Icon::Undo, "lesson-part-again", Message::Lessons(LessonsMessage::GoToPart(current))) }
                if !parts.screen.hides_cause {
                    { row(Icon::Menu, if is_table { "lesson-as-picture" } else { "lesson-as-table" }, Message::Navigate(Navigation::AsText(!is_table))) }
                    if parts.screen.has_exits { { row(Icon::Window, "lesson-open-playground", LessonScreenMessage::OpenInPlayground.into()) } }
                }
                if let Some(nav) = &class.assignment {
                    if let Some(next) = nav.next.message.clone().filter(|it| *it != hand_in) { { more_entry(Icon::Next, &nav.next.label, next, dispatch) } }
                    if let Some(list) = nav.list.message.clone() { { row(Icon::Left, "assignment-back", list) } }
                } else if parts.screen.has_exits && !is_only_lesson(&parts.outline) {
                    { row(Icon::Left, "lesson-back", Message::Lessons(LessonsMessage::Leave)) }
                }
            </div>
            if !steps.is_empty() { <h3>{ word(lang, "lesson-parts") }</h3><div class="more-group">{ for steps }</div> }
        </>
    }
}
