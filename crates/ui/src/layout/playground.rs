//! The playground and embeds: the bar and its column, beside the headline, the stage, the timeline and the prompt.

use super::bar::{Bar, PANEL_ID, tab_id};
use super::{ScreenProps, current_step, lab_actions, lead_props, side_panels, stage, text};
use crate::chapters::ChapterRow;
use crate::console::ConsoleView;
use crate::create_steps::StepBar;
use crate::navigation::NavigationBar;
use crate::shared::Shared;
use crate::status::Status;
use crate::timeline::TimelineRow;
use crate::toast::ToastView;
use slotlab_protocol::internal::bar::{ControlTab, PanelPlacement};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::Topic;
use slotlab_protocol::say::word;
use slotlab_protocol::view::moment::Moment;
use slotlab_protocol::view::navigation::SideTab;
use slotlab_protocol::view::tool::ToolSign;
use slotlab_ui_kit::internal::Parts;
use slotlab_ui_panels::internal::{FailuresPanel, KeysPanel, NodesPanel, PinStrip};
use slotlab_ui_stage::controls::RingControls;
use slotlab_ui_stage::tools::StageTool;
use slotlab_ui_story::lead::internal::{
    Banners, CourseCard, DiagnosisCard, Narration, remedy_preview,
};
use slotlab_ui_story::loupe::LoupeView;
use slotlab_ui_story::replay::ReplayPanel;
use slotlab_ui_story::tour_bar::TourBar;
use yew::prelude::*;

/// Everything below the top bar.
pub(super) fn body(props: &ScreenProps) -> Html {
    let ScreenProps { parts, acts, places, on_msg, .. } = props;
    let (lang, navigation) = (parts.outline.lang, &parts.navigation);
    let has_panels_in_column = navigation.tabs.contains(&SideTab::Text);
    let is_collapsed = parts.bar.placement == PanelPlacement::Collapsed;
    let open = parts.bar.open.filter(|_| navigation.shows(SideTab::Text) && !is_collapsed);
    let live = if open == Some(ControlTab::Failures) { "off" } else { "polite" };
    // It stops and restarts the application that the client settings have started.
    let keep_writing = parts.stage.tools.iter().find(|it| it.sign == ToolSign::Write);
    let preview = parts
        .diagnosis
        .as_ref()
        .and_then(|it| it.card.as_ref()?.remedies.as_ref()?.preview.as_ref());
    html! {
        <>
            if parts.screen.has_bar() { <Bar tabs={parts.screen.tabs} {open} {lang} {on_msg} /> }
            <section class="text-column" aria-label={word(lang, "bar-column")}>
                if has_panels_in_column { { side_panels(props) } }
                { parts.bar.open.map_or_else(|| text(parts, on_msg), |tab| tab_panel(tab, parts, on_msg)) }
                if open != Some(ControlTab::Keys) && navigation.topic == Topic::Failover {
                    <ChapterRow chapters={&parts.chapters} bar={parts.moment.bar} {lang} {on_msg} />
                }
                <ToastView undo={&parts.undo} {on_msg} />
                <TourBar is_narrating={parts.telling.is_some()} {lang} {on_msg} />
            </section>
            <section class="nav-bar" aria-label={word(lang, "bar-headline")}>
                <p class="headline" aria-live={live}>{ headline(parts) }</p>
                if let Some(loupe) = &parts.moment.loupe { <LoupeView loupe={loupe.clone()} /> }
                if let Some(tool) = keep_writing.filter(|_| parts.application.is_some()) {
                    <div class="lab-actions"><StageTool tool={tool.clone()} {on_msg} /></div>
                } else if parts.screen.follows_run && parts.screen.tabs.is_empty() {
                    { lab_actions(parts, on_msg) }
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
            if let Some(view) = preview { <aside class="copy-preview" aria-label={word(lang, "down-on-copy")}>{ remedy_preview(view, lang) }</aside> }
            if parts.builder.is_some() { <StepBar builder={&parts.builder} {lang} {on_msg} /> }
            <ConsoleView console={&parts.console} {lang} {on_msg} />
        </>
    }
}

/// Whether a new visitor has yet to do anything.
pub(super) fn is_first_screen(parts: &Parts) -> bool {
    parts.playground.iter().any(|it| !it.hidden.is_empty())
}

fn tab_panel(tab: ControlTab, parts: &Parts, on_msg: &Callback<Msg>) -> Html {
    let (lang, lead) = (parts.outline.lang, lead_props(parts, on_msg));
    let narration = html! { <Narration ..lead.clone() /> };
    let diagnosis = html! { <DiagnosisCard {lang} {on_msg} /> };
    // Keys has no narration of its own, and borrows that of Failures if that tab is left out.
    let is_narrated = tab != ControlTab::Keys || !parts.screen.tabs.has(ControlTab::Failures);
    let panel = match tab {
        ControlTab::Nodes => {
            html! { <NodesPanel view={&parts.nodes_panel} {lang} {on_msg}>{ narration }</NodesPanel> }
        }
        ControlTab::Keys => {
            html! { <><KeysPanel view={&parts.keys_panel} {lang} {on_msg} />if is_narrated { { narration } }</> }
        }
        ControlTab::Failures => {
            html! { <FailuresPanel view={&parts.failures_panel} diagnosis={diagnosis.clone()} {lang} {on_msg}>{ narration }</FailuresPanel> }
        }
    };
    let is_told = tab == ControlTab::Keys || parts.telling.is_some() || parts.card.is_some();
    let has_progress = parts.course.progress.iter().any(|(done, _)| 0 < *done);
    html! {
        <div id={PANEL_ID} class={classes!("lead", is_told.then_some("told"), has_progress.then_some("has-progress"))}
            role="tabpanel" tabindex="-1" aria-labelledby={tab_id(tab)}>
            <Banners lead={lead.clone()} has_notes={!is_narrated} />
            if tab != ControlTab::Failures { { diagnosis } }
            { panel }
            <Status caption={&parts.caption} />
            <CourseCard ..lead />
        </div>
    }
}

/// The narrated chapter, or what the keys show. Failing both, the title of a text that another panel covers.
fn headline(parts: &Parts) -> Html {
    let is_cluster = parts.navigation.topic == Topic::Failover;
    let is_covered = !parts.navigation.shows(SideTab::Text);
    match (&*parts.telling, &parts.data.headline) {
        _ if parts.application.is_some() => {
            html! { <b>{ word(parts.outline.lang, "more-client") }</b> }
        }
        // In Nodes the headline stays with the keys that move.
        (Some(chapter), _) if is_cluster && parts.bar.open != Some(ControlTab::Nodes) => {
            html! { <b>{ &chapter.title }</b> }
        }
        // The second sentence has live counts, which would keep interrupting a screen reader.
        (_, Some(it)) if is_cluster => {
            html! { <><b>{ &it.lead }</b>{ " " }<span aria-live="off">{ &it.rest }</span></> }
        }
        _ if is_covered => html! { <b>{ current_step(parts) }</b> },
        _ if is_cluster => html! {},
        _ => html! { <b>{ word(parts.outline.lang, parts.navigation.topic.label()) }</b> },
    }
}

/// The magnifier is beside the headline, where it neither shortens the track nor covers a label.
fn without_loupe(moment: &Shared<Moment>) -> Shared<Moment> {
    match moment.loupe {
        Some(_) => Shared::new(Moment { loupe: None, ..(**moment).clone() }),
        None => moment.clone(),
    }
}
