//! The More menu: entries for the open lesson step, the lab's panels and settings, other pages, help, theme and
//! language.

use crate::more::{Languages, close_and_send, server, theme_switch};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::DropDown;
use slotlab_ui_kit::command_preview::ShowCommands;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, Navigation, PageMessage, PlaybackMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Dialog, Panel, StageKind, Theme, Topic};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::navigation::NavigationView;
use slotlab_ui_protocol::view::screen::ScreenOptions;
use slotlab_ui_protocol::view::transport;
use yew::prelude::*;

/// Properties of [`MoreMenu`].
#[derive(Properties, PartialEq)]
pub struct MoreMenuProps {
    /// What the screen offers.
    pub options: ScreenOptions,
    /// The open topic and view.
    pub navigation: Shared<NavigationView>,
    /// The chosen speed.
    pub speed: PlaybackSpeed,
    /// The language.
    pub lang: Lang,
    /// The current theme.
    pub theme: Theme,
    /// The entries of a lesson's step, which come first.
    pub children: Html,
}

/// An entry, which closes the menu before it sends its message.
pub fn more_entry(icon: Icon, label: &str, msg: Message, dispatch: &Callback<Message>) -> Html {
    html! { <button class="btn" onclick={close_and_send(dispatch, msg)}><IconView {icon} />{ label }</button> }
}

/// The dialog. It takes the focus.
#[component]
pub fn MoreMenu(props: &MoreMenuProps) -> Html {
    let MoreMenuProps { options, lang, theme, children, .. } = props;
    let dispatch = use_dispatch();
    let close = use_node_ref();
    use_focus(&close);
    let (other, icon, id) = theme_switch(*theme);
    let row =
        |icon: Icon, id: &str, msg: Message| more_entry(icon, &word(*lang, id), msg, &dispatch);
    html! {
        <DialogFrame name="more" title={word(*lang, "more-title")} lang={*lang} {close}>
            { children.clone() }
            <h3>{ word(*lang, "more-lab") }</h3>
            { lab_entries(props, &dispatch) }
            { site_entries(props, &dispatch) }
            <div class="more-group">
                { row(Icon::Help, "help-title", Message::Page(PageMessage::Dialog(Some(Dialog::Help)))) }
                { row(icon, id, Message::Page(PageMessage::Theme(other))) }
                if options.has_site_links && options.follows_run { <ShowCommands lang={*lang} class="btn" /> }
                <Languages lang={*lang} />
            </div>
        </DialogFrame>
    }
}

fn lab_entries(props: &MoreMenuProps, dispatch: &Callback<Message>) -> Html {
    let MoreMenuProps { options, navigation, speed: current_speed, lang, .. } = props;
    let row =
        |icon: Icon, id: &str, msg: Message| more_entry(icon, &word(*lang, id), msg, dispatch);
    let speed = |it: PlaybackSpeed| Button {
        is_on: it == *current_speed,
        ..Button::new(
            transport::speed_text(*lang, it),
            Message::Playback(PlaybackMessage::SetSpeed(it)),
        )
    };
    html! {
        <div class="more-group panels">
            if navigation.has_views { { view_entries(props, dispatch) } }
            if options.has_prompt {
                <button class="btn if-small" onclick={close_and_send(dispatch, Message::Console(ConsoleMessage::ShowTab(ConsoleTab::Cli)))}><IconView icon={Icon::Play} />{ word(*lang, "console") }</button>
            }
            if options.has_files { { row(Icon::File, "files", Message::Page(PageMessage::ShowPanel(Panel::Files))) } }
            if options.has_log {
                { row(Icon::Layers, "console-log", Message::Console(ConsoleMessage::ShowTab(ConsoleTab::Log))) }
                { row(Icon::Eye, "more-node", Message::Page(PageMessage::TogglePanel(Panel::Node))) }
            }
            if options.has_start_over {
                <button class="btn" onclick={|_| slotlab_ui_kit::resume::start_over()}><IconView icon={Icon::Start} />{ word(*lang, "lesson-again") }</button>
            }
            if options.has_exits && !options.hides_cause { { dialog_entry(props, options.follows_run, Icon::Share, "share", Dialog::Share, dispatch) } }
            if options.follows_run { { server(&navigation.servers, *lang) } }
            if options.has_timeline {
                <div class="all-speeds"><DropDown label={word(*lang, "speed")} choices={PlaybackSpeed::all().map(speed).collect::<Vec<_>>()} /></div>
            }
        </div>
    }
}

/// The view menu, for a window that has no room for it beside the picture.
fn view_entries(props: &MoreMenuProps, dispatch: &Callback<Message>) -> Html {
    let MoreMenuProps { options, navigation, lang, .. } = props;
    let (open, is_text) = (navigation.view, navigation.is_text);
    let view = |it: &StageKind| {
        let onclick = close_and_send(dispatch, Navigation::View(*it).into());
        html! { <button class="btn" aria-pressed={(*it == open).to_string()} {onclick}>{ word(*lang, it.label()) }</button> }
    };
    html! {
        <div class="more-views if-small" role="group" aria-label={word(*lang, "views")}>
            { for StageKind::ALL.iter().map(view) }
            // A step's own entries have the same switch.
            if options.follows_run {
                <button class="btn" aria-pressed={is_text.to_string()} onclick={close_and_send(dispatch, Navigation::AsText(!is_text).into())}>{ word(*lang, "view-as-text") }</button>
            }
            if !is_text { <button class="btn" onclick={move |_| transfer::save_view(open)}>{ word(*lang, "view-save") }</button> }
        </div>
    }
}

fn site_entries(props: &MoreMenuProps, dispatch: &Callback<Message>) -> Html {
    let MoreMenuProps { options, navigation, lang, .. } = props;
    let row =
        |icon: Icon, id: &str, msg: Message| more_entry(icon, &word(*lang, id), msg, dispatch);
    let topic = |icon: Icon, topic: Topic| row(icon, topic.label(), Message::Topic(topic));
    let (is_site, is_lab) = (options.has_site_links, options.follows_run);
    html! {
        if options.has_exits && (is_site || is_lab) {
            <h3>{ word(*lang, "more-explore") }</h3>
            <div class="more-group">
                if is_site && is_lab { { row(Icon::Play, "more-tour", Message::Page(PageMessage::Steps(true))) } }
                // The tabs also open these topics, but an embed that names a topic may have no tabs.
                if !is_site && navigation.has_topics {
                    { topic(Icon::Magnifier, Topic::Hash) }
                    { topic(Icon::Plus, Topic::Build) }
                    { topic(Icon::Warning, Topic::WhatIf) }
                }
                { dialog_entry(props, true, Icon::Book, "lesson-title", Dialog::Lessons, dispatch) }
                if is_site {
                    if is_lab {
                        <button class="btn" onclick={close_and_send(dispatch, CourseMessage::Challenges.into())}><IconView icon={Icon::Star} />{ word(*lang, "challenges-title") }</button>
                    }
                    { dialog_entry(props, false, Icon::Board, "classroom-open", Dialog::Classroom, dispatch) }
                }
            </div>
        }
    }
}

/// An entry that opens a dialog. With `is_in_header`, CSS hides it when the header has room for the same button.
fn dialog_entry(
    MoreMenuProps { lang, .. }: &MoreMenuProps,
    is_in_header: bool,
    icon: Icon,
    id: &str,
    dialog: Dialog,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <button class={classes!("btn", is_in_header.then_some("in-header"))} onclick={close_and_send(dispatch, Message::Page(PageMessage::Dialog(Some(dialog))))}>
            <IconView {icon} />{ word(*lang, id) }
        </button>
    }
}
