//! The released `Screen` component: converts the released `Parts` and renders them with the page's layout.

pub use crate::layout::ScreenRefs;

use crate::layout::{self, Replacements};
use crate::parts::{Parts, use_extra_parts};
use slotlab_protocol::internal::screen::ScreenOptions;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::{Dialog, Panel};
use slotlab_protocol::view::outline::Outline;
use slotlab_ui_dialogs::drill::DrillDialog;
use slotlab_ui_dialogs::help::Help;
use slotlab_ui_dialogs::map::MapView;
use slotlab_ui_kit::internal;
use slotlab_ui_panels::inspector::InspectorView;
use slotlab_ui_panels::toast::ToastView;
use slotlab_ui_stage::tools::StageTool;
use slotlab_ui_story::chapters::ChapterRow;
use slotlab_ui_story::lead::{Lead, LeadProps};
use slotlab_ui_story::tour_bar::TourBar;
use yew::prelude::*;

/// Properties of [`Screen`].
#[derive(Properties, PartialEq)]
pub struct ScreenProps {
    /// The view of every part of the screen.
    pub parts: Parts,
    /// The number of user actions so far. A change hides the tooltip.
    #[prop_or_default]
    pub acts: u64,
    /// The number of components to render; `None` for all.
    #[prop_or_default]
    pub pieces: Option<usize>,
    /// References to the elements that are measured or painted on.
    #[prop_or_default]
    pub places: ScreenRefs,
    /// Receives the user's actions.
    #[prop_or_default]
    pub on_msg: Callback<Msg>,
}

/// The screen.
#[component]
pub fn Screen(props: &ScreenProps) -> Html {
    let ScreenProps { parts, acts, pieces, places, on_msg } = props;
    let (released, parts) =
        (parts, internal::Parts::from_released(parts.clone(), use_extra_parts()));
    let replacements = replacements(released, *parts.screen, on_msg);
    html! { <layout::Screen {parts} {acts} pieces={*pieces} places={places.clone()} {on_msg} {replacements} /> }
}

fn replacements(parts: &Parts, screen: ScreenOptions, on_msg: &Callback<Msg>) -> Replacements {
    let Outline { lang, open, dialog, .. } = *parts.outline;
    Replacements {
        column: parts.what_if.is_none().then(|| column(parts, screen, on_msg)),
        toolbar: Some(lab_actions(parts, screen, on_msg)),
        inspector: Some(html! {
            <InspectorView open={open.has(Panel::Node)} inspector={&parts.inspector} nodes={&parts.nodes} {lang} {on_msg} />
        }),
        dialog: match dialog {
            Some(Dialog::Help) => Some(html! { <Help {lang} deeds={&parts.deeds} {on_msg} /> }),
            Some(Dialog::Lessons) => {
                (*parts.map).clone().map(|map| html! { <MapView {map} {lang} {on_msg} /> })
            }
            Some(Dialog::Drill) => (*parts.drill)
                .clone()
                .map(|drill| html! { <DrillDialog {drill} {lang} {on_msg} /> }),
            _ => None,
        },
    }
}

/// The stage's tool buttons, shown because the released `Parts` has no panels for the tabs.
fn lab_actions(parts: &Parts, screen: ScreenOptions, on_msg: &Callback<Msg>) -> Html {
    if !screen.has_tools || parts.stage.tools.is_empty() || parts.builder.is_some() {
        return html! {};
    }
    html! { for tool in &parts.stage.tools { <StageTool tool={tool.clone()} {on_msg} /> } }
}

fn column(parts: &Parts, screen: ScreenOptions, on_msg: &Callback<Msg>) -> Html {
    let lang = parts.outline.lang;
    html! {
        <>
            <Lead ..lead_props(parts, screen, on_msg) />
            <ChapterRow chapters={&parts.chapters} bar={parts.moment.bar} {lang} {on_msg} />
            <ToastView undo={&parts.undo} {on_msg} />
            <TourBar is_narrating={parts.telling.is_some()} {lang} {on_msg} />
        </>
    }
}

fn lead_props(parts: &Parts, screen: ScreenOptions, on_msg: &Callback<Msg>) -> LeadProps {
    let article = parts.outline.article.as_ref();
    LeadProps {
        task: article.map(|article| article.task.clone()),
        drafting: parts.outline.drafting,
        has_assignment: parts.outline.has_assignment,
        class: parts.class.clone(),
        hashing: Some(parts.hashing.clone()),
        builder: Some(parts.builder.clone()),
        hints: Some(parts.hints.clone()),
        pace: parts.navigation.pace.filter(|_| screen.is_saved),
        guest: parts.guest.clone(),
        advice: parts.advice.clone(),
        telling: parts.telling.clone(),
        card: parts.card.clone(),
        steps: parts.steps.clone(),
        partition: parts.partition.clone(),
        caption: parts.caption.clone(),
        lang: parts.outline.lang,
        on_msg: on_msg.clone(),
    }
}
