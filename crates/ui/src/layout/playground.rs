//! The playground and embeds: the bar and its column, beside the stage, the timeline and the prompt.

use super::bar::{Bar, PANEL_ID, tab_id};
use super::card::{CardView, announcements};
use super::{ScreenProps, side_panels, stage};
use crate::console::ConsoleView;
use crate::create_steps::StepBar;
use crate::navigation::NavigationBar;
use crate::shared::Shared;
use crate::timeline::TimelineRow;
use slotlab_protocol::internal::bar::{ControlTab, PanelPlacement};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::word;
use slotlab_protocol::view::moment::Moment;
use slotlab_protocol::view::navigation::SideTab;
use slotlab_protocol::view::tool::ToolSign;
use slotlab_ui_kit::internal::Parts;
use slotlab_ui_panels::internal::{FailuresPanel, KeysPanel, NodesPanel, PinStrip};
use slotlab_ui_stage::controls::RingControls;
use slotlab_ui_stage::tools::StageTool;
use slotlab_ui_stage::what_if::WhatIfPanel;
use slotlab_ui_story::internal::{Banners, TopicText};
use slotlab_ui_story::loupe::LoupeView;
use slotlab_ui_story::replay::ReplayPanel;
use yew::prelude::*;

/// Everything below the top bar.
pub(super) fn body(props: &ScreenProps) -> Html {
    let ScreenProps { parts, acts, places, on_msg, replacements, .. } = props;
    let (lang, navigation) = (parts.outline.lang, &parts.navigation);
    let has_panels_in_column = navigation.tabs.contains(&SideTab::Text);
    let is_collapsed = parts.bar.placement == PanelPlacement::Collapsed;
    let open = parts.bar.open.filter(|_| navigation.shows(SideTab::Text) && !is_collapsed);
    // It stops and restarts the application that the client settings have started.
    let keep_writing = parts.stage.tools.iter().find(|it| it.sign == ToolSign::Write);
    html! {
        <>
            if parts.screen.has_bar() { <Bar tabs={parts.screen.tabs} {open} {lang} {on_msg} /> }
            <section class="text-column" aria-label={word(lang, "bar-column")}>
                if has_panels_in_column { { side_panels(props) } }
                { replacements.column.clone().unwrap_or_else(|| column(parts, on_msg)) }
                { announcements(parts) }
            </section>
            <section class="nav-bar" aria-label={word(lang, "views")}>
                if let Some(loupe) = &parts.moment.loupe { <LoupeView loupe={loupe.clone()} /> }
                if let Some(tool) = keep_writing.filter(|_| parts.application.is_some()) {
                    <div class="lab-actions"><StageTool tool={tool.clone()} {on_msg} /></div>
                } else {
                    { replacements.toolbar.clone() }
                }
                <NavigationBar {navigation} in_lesson={parts.class.is_some()} {lang} {on_msg} />
            </section>
            <ContextProvider<RingControls> context={RingControls::new(true, !is_first_screen(parts))}>
                { stage(parts, *acts, places, on_msg) }
            </ContextProvider<RingControls>>
            <ReplayPanel playing={parts.transport.playing} moment={&parts.moment} {lang} {on_msg} />
            <PinStrip {lang} {on_msg} />
            if !has_panels_in_column { { side_panels(props) } }
            <div class="time-area"><TimelineRow timeline={&parts.timeline} transport={*parts.transport} moment={without_loupe(&parts.moment)} {lang}
                track={places.track.clone()} {on_msg} /></div>
            if parts.builder.is_some() { <StepBar builder={&parts.builder} {lang} {on_msg} /> }
            <ConsoleView console={&parts.console} {lang} {on_msg} />
        </>
    }
}

/// Whether a new visitor has yet to do anything.
pub(super) fn is_first_screen(parts: &Parts) -> bool {
    parts.playground.iter().any(|it| !it.hidden.is_empty())
}

/// The open tab's controls and the card, or else the text of a topic.
fn column(parts: &Parts, on_msg: &Callback<Msg>) -> Html {
    let lang = parts.outline.lang;
    if parts.what_if.is_some() {
        let task = parts.outline.article.as_ref().map(|it| it.task.clone());
        return html! { <WhatIfPanel view={&parts.what_if} {task} {lang} {on_msg} /> };
    }
    if parts.main_card.is_none() {
        return html! { <TopicText parts={parts.clone()} {on_msg} /> };
    }
    html! {
        <div class="lead has-card" tabindex="-1">
            <Banners parts={parts.clone()} {on_msg} />
            if let Some(tab) = parts.bar.open {
                <div id={PANEL_ID} role="tabpanel" aria-labelledby={tab_id(tab)}>{ controls(tab, parts, on_msg) }</div>
            }
            <CardView parts={parts.clone()} {on_msg} />
        </div>
    }
}

fn controls(tab: ControlTab, parts: &Parts, on_msg: &Callback<Msg>) -> Html {
    let lang = parts.outline.lang;
    match tab {
        ControlTab::Nodes => html! { <NodesPanel view={&parts.nodes_panel} {lang} {on_msg} /> },
        ControlTab::Keys => html! { <KeysPanel view={&parts.keys_panel} {lang} {on_msg} /> },
        ControlTab::Failures => {
            html! { <FailuresPanel view={&parts.failures_panel} {lang} {on_msg} /> }
        }
    }
}

/// The magnifier is above the stage, where it does not shorten the track.
fn without_loupe(moment: &Shared<Moment>) -> Shared<Moment> {
    match moment.loupe {
        Some(_) => Shared::new(Moment { loupe: None, ..(**moment).clone() }),
        None => moment.clone(),
    }
}
