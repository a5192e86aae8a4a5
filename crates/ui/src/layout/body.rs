//! Lays out everything below the header: the tab bar, the text column, the stage, the timeline and the prompt.

use super::bar::{Bar, PANEL_ID};
use super::card::{CardView, announcements, use_retained_focus};
use super::step::{Step, StepTime};
use super::{ScreenProps, stage};
use slotlab_common::i18n::word;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::console::ConsoleView;
use slotlab_ui_panels::failures_panel::FailuresPanel;
use slotlab_ui_panels::files_panel::FilesPanel;
use slotlab_ui_panels::inspector_panel::InspectorPanel;
use slotlab_ui_panels::key_list::KeyListPanel;
use slotlab_ui_panels::keys_panel::KeysPanel;
use slotlab_ui_panels::nodes_panel::NodesPanel;
use slotlab_ui_panels::pin_strip::PinStrip;
use slotlab_ui_protocol::page::{Panel, Topic};
use slotlab_ui_protocol::view::bar::{ControlTab, PanelPlacement};
use slotlab_ui_protocol::view::card::CardPlacement;
use slotlab_ui_protocol::view::moment::Moment;
use slotlab_ui_protocol::view::navigation::SideTab;
use slotlab_ui_protocol::view::outline::Outline;
use slotlab_ui_stage::controls::RingControls;
use slotlab_ui_stage::what_if::WhatIfPanel;
use slotlab_ui_story::banners::Banners;
use slotlab_ui_story::create_steps::StepBar;
use slotlab_ui_story::loupe::LoupeView;
use slotlab_ui_story::navigation::NavigationBar;
use slotlab_ui_story::replay::ReplayPanel;
use slotlab_ui_story::timeline::TimelineRow;
use slotlab_ui_story::topic_text::TopicText;
use yew::prelude::*;

pub(super) fn view(props: &ScreenProps) -> Html {
    let ScreenProps { parts, action_count, refs, .. } = props;
    let (lang, navigation, screen) = (parts.outline.lang, &parts.navigation, *parts.screen);
    let has_panels_in_column = navigation.tabs.contains(&SideTab::Text);
    let is_collapsed = parts.bar.placement == PanelPlacement::Collapsed;
    let open = parts.bar.open.filter(|_| navigation.shows(SideTab::Text) && !is_collapsed);
    let ring_controls = RingControls::new(
        screen.has_node_menu || parts.stage.drawing,
        screen.has_slot_handles && !parts.bar.is_first_screen,
    );
    html! {
        <>
            if shows_bar(parts) { <Bar tabs={screen.tabs} {open} {lang} /> }
            <section class="text-column" aria-label={word(lang, "bar-column")}>
                if has_panels_in_column { { side_panels(props) } }
                { column(parts) }
                { announcements(parts) }
            </section>
            <div class="picture-area">
                <section class="nav-bar" aria-label={word(lang, "views")}>
                    if let Some(loupe) = parts.moment.loupe.as_ref().filter(|_| screen.has_timeline) { <LoupeView loupe={loupe.clone()} /> }
                    <NavigationBar {navigation} in_lesson={!screen.follows_run} {lang} />
                </section>
                <ContextProvider<RingControls> context={ring_controls}>{ stage(parts, *action_count, refs) }</ContextProvider<RingControls>>
                <PinStrip pins={&parts.pins} {lang} />
                // While the client settings fill the column, their replay panel replaces the timeline.
                if parts.main_card.is_none() { { replay(parts) } }
                if screen.has_timeline {
                    <div class="time-area"><TimelineRow timeline={&parts.timeline} transport={*parts.transport} moment={without_loupe(&parts.moment)} {lang}
                        action_marks={&parts.action_marks} flagged={&parts.flagged_writes} track={refs.track.clone()} /></div>
                } else if screen.has_clock {
                    <StepTime parts={parts.clone()} />
                }
                if parts.builder.is_some() { <StepBar builder={&parts.builder} {lang} /> }
            </div>
            if !has_panels_in_column { { side_panels(props) } }
            <FilesPanel open={parts.outline.open.has(Panel::Files)} panel={&parts.files_panel} shared_run={&parts.shared_run} offers={&parts.offers} {screen} {lang} />
            if screen.has_prompt || parts.console.open { <ConsoleView console={&parts.console} {screen} {lang} /> }
        </>
    }
}

/// Whether the bar has something to open. A lone tab whose controls are in the column needs no bar.
fn shows_bar(parts: &Parts) -> bool {
    let is_in_view = parts.bar.open.is_some()
        && parts.bar.placement == PanelPlacement::Column
        && parts.navigation.shows(SideTab::Text);
    usize::from(is_in_view) < parts.screen.tabs.iter().count()
}

/// A node's details and the key list. In a narrow window they take the column's place.
fn side_panels(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let Outline { lang, open, .. } = *parts.outline;
    html! {
        <>
            <InspectorPanel open={open.has(Panel::Node)} inspector={&parts.inspector} nodes={&parts.nodes} {lang} />
            if let Some(list) = &*parts.key_list { <KeyListPanel list={list.clone()} {lang} /> }
        </>
    }
}

/// Whether a lesson's step replaces the card.
pub(super) fn shows_step(parts: &Parts) -> bool {
    parts.lesson_part.is_some()
        && parts.navigation.topic == Topic::Failover
        && parts.application.is_none()
}

/// The open tab's controls and the card, or else the text of a topic.
fn column(parts: &Parts) -> Html {
    let lang = parts.outline.lang;
    if parts.what_if.is_some() {
        let task = parts.outline.article.as_ref().map(|it| it.task.clone());
        return html! { <WhatIfPanel view={&parts.what_if} {task} {lang} /> };
    }
    if parts.main_card.is_none() && !shows_step(parts) {
        return html! { <TopicText parts={parts.clone()} /> };
    }
    html! { <CardColumn parts={parts.clone()} /> }
}

#[component]
fn CardColumn(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let onclick = use_retained_focus();
    let role = if shows_bar(parts) { "tabpanel" } else { "group" };
    let has_card = parts.main_card.iter().any(|it| it.placement == CardPlacement::Column);
    html! {
        <div class="lead has-card" tabindex="-1" {onclick}>
            if parts.screen.follows_run { <Banners parts={parts.clone()} /> }
            if let Some(tab) = parts.bar.open {
                <div id={PANEL_ID} class="tab-panel" {role} aria-label={word(parts.outline.lang, tab.label())}>{ controls(tab, parts) }</div>
            }
            if parts.replay.is_some() {
                { replay(parts) }
            } else if has_card {
                <CardView parts={parts.clone()} />
            }
            if shows_step(parts) { <Step parts={parts.clone()} /> }
        </div>
    }
}

fn replay(parts: &Parts) -> Html {
    html! {
        if parts.replay.is_some() { <ReplayPanel view={&parts.replay} playing={parts.transport.playing} moment={&parts.moment} lang={parts.outline.lang} /> }
    }
}

fn controls(tab: ControlTab, parts: &Parts) -> Html {
    let (lang, sections) = (parts.outline.lang, parts.screen.sections);
    match tab {
        ControlTab::Nodes => {
            html! { <NodesPanel view={&parts.nodes_panel} {sections} {lang} /> }
        }
        ControlTab::Keys => {
            html! { <KeysPanel view={&parts.keys_panel} {sections} {lang} /> }
        }
        ControlTab::Failures => {
            html! { <FailuresPanel view={&parts.failures_panel} {sections} /> }
        }
    }
}

/// The moment without its magnifier, which is drawn above the stage so that it does not shorten the track.
fn without_loupe(moment: &Shared<Moment>) -> Shared<Moment> {
    match moment.loupe {
        Some(_) => Shared::new(Moment { loupe: None, ..(**moment).clone() }),
        None => moment.clone(),
    }
}
