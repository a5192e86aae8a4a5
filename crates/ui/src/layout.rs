//! The screen's layout: places the header, the stage, the panels and the open dialog.

mod bar;
mod body;
mod card;
mod figure;
mod header;
mod incident;
mod presentation;
mod step;

use crate::incremental_render::take_after;
use slotlab_common::i18n::word;
use slotlab_ui_dialogs::author::AuthorDialog;
use slotlab_ui_dialogs::classroom::ClassroomDialog;
use slotlab_ui_dialogs::exercise::{HandInDialog, OfferDialog};
use slotlab_ui_dialogs::explanation::ExplanationDialog;
use slotlab_ui_dialogs::feedback::FeedbackDialog;
use slotlab_ui_dialogs::grade_changes::GradeChangesDialog;
use slotlab_ui_dialogs::help_dialog::HelpDialog;
use slotlab_ui_dialogs::learn::LearnPage;
use slotlab_ui_dialogs::ledger::Ledger;
use slotlab_ui_dialogs::opening::OpeningDialog;
use slotlab_ui_dialogs::paste::PasteDialog;
use slotlab_ui_dialogs::share::ShareDialog;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::design_editor::DesignStage;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::term::{self, Glossary};
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::logo::Logo;
use slotlab_ui_panels::more::Languages;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::page::{Dialog, Panels, Topic};
use slotlab_ui_protocol::view::bar::{PanelPlacement, Section};
use slotlab_ui_protocol::view::card::CardKind;
use slotlab_ui_protocol::view::navigation::{NavigationView, SideTab};
use slotlab_ui_protocol::view::outline::Outline;
use slotlab_ui_protocol::view::screen::ScreenOptions;
use slotlab_ui_stage::diagram::DiagramView;
use slotlab_ui_stage::embed::EmbedDialog;
use slotlab_ui_stage::key_marks;
use slotlab_ui_stage::node_menu::OpenMenu;
use slotlab_ui_stage::stage::StageView;
use slotlab_ui_story::status::Notice;
use yew::prelude::*;

/// The elements that are measured or painted on.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ScreenRefs {
    pub(super) stage: NodeRef,
    pub(super) track: NodeRef,
    pub(super) canvas: NodeRef,
}

/// Properties of [`Screen`].
#[derive(Properties, PartialEq)]
pub struct ScreenProps {
    /// The view of every part of the screen.
    pub parts: Parts,
    /// The number of user actions so far. A change hides the tooltip.
    #[prop_or_default]
    pub action_count: u64,
    /// The number of components to render; `None` for all.
    #[prop_or_default]
    pub component_limit: Option<usize>,
    /// References to the elements that are measured or painted on.
    #[prop_or_default]
    pub refs: ScreenRefs,
}

/// The screen.
#[component]
pub fn Screen(props: &ScreenProps) -> Html {
    let dispatch = use_dispatch();
    let mut screen = layout(props, &dispatch);
    if let Some(mut keep_count) = props.component_limit {
        take_after(&mut screen, &mut keep_count);
    }
    with_glossary(props, screen)
}

/// The number of outermost components in the screen while no dialog is open.
pub(super) const COMPONENT_COUNT: usize = 17;

/// Wraps `inner` in the glossary context, which lets terms open their explanations.
pub(super) fn with_glossary(ScreenProps { parts, .. }: &ScreenProps, inner: Html) -> Html {
    let context = Glossary { lang: parts.outline.lang, card: parts.term.clone() };
    html! { <ContextProvider<Glossary> {context}>{ inner }</ContextProvider<Glossary>> }
}

pub(super) fn layout(props: &ScreenProps, dispatch: &Callback<Message>) -> Html {
    let ScreenProps { parts, .. } = props;
    if parts.screen.is_figure {
        return html! { <figure::FigureScreen parts={parts.clone()} action_count={props.action_count} refs={props.refs.clone()} /> };
    }
    let lang = parts.outline.lang;
    let class = match &*parts.incident {
        Some(it) => classes!(incident::classes(it), option_classes(*parts.screen)),
        None => screen_classes(parts),
    };
    let is_notice_on_card = parts.main_card.iter().any(|it| it.kind == CardKind::Refusal);
    html! {
        <div {class} onpointermove={Callback::from(term::record_pointer_position)}>
            // A link and not a button, so that a space typed by accident does not activate it.
            <a class="skip to-step" href={if body::shows_step(parts) { "#next-step" } else { "#card" }} onclick={focus_next_step}>{ word(lang, "shell-to-step") }</a>
            <a class="skip" href="#stage">{ word(lang, "skip-to-stage") }</a>
            { header::view(parts, dispatch) }
            if parts.presentation.is_some() { <presentation::Presentation parts={parts.clone()} /> }
            if parts.incident.is_some() {
                <incident::Incident parts={parts.clone()} refs={props.refs.clone()} />
            } else if !presentation::has_text_slide(parts) {
                { body::view(props) }
            }
            if !is_notice_on_card { <Notice notice={&parts.notice} {lang} /> }
            { dialog(props) }
            if let Some(opening) = &*parts.opening {
                <OpeningDialog key={opening.title.clone()} opening={opening.clone()} {lang} />
            }
            if let Some(question) = &*parts.grade_changes { <GradeChangesDialog question={question.clone()} {lang} /> }
        </div>
    }
}

fn screen_classes(parts: &Parts) -> Classes {
    classes!(
        classes(&parts.outline),
        option_classes(*parts.screen),
        layout_classes(&parts.navigation),
        match parts.bar.placement {
            PanelPlacement::Column => "",
            PanelPlacement::Collapsed => "no-column collapsed",
            PanelPlacement::Overlay => "no-column overlay",
        },
        parts.bar.is_first_screen.then_some("first-screen"),
        parts.bar.shows_timeline.then_some("shows-timeline"),
        (*parts.lesson_part)
            .as_ref()
            .filter(|_| body::shows_step(parts))
            .map(|it| step::classes(parts, it)),
        parts.diagram.is_some().then_some("has-diagram")
    )
}

fn has_board(parts: &Parts) -> bool {
    parts.design.iter().any(|it| it.board.is_some())
}

/// The ring, a diagram or the design editor.
pub(super) fn stage(parts: &Parts, action_count: u64, refs: &ScreenRefs) -> Html {
    let (lang, navigation) = (parts.outline.lang, &parts.navigation);
    html! {
        <main class="stage" id="stage" tabindex="-1" ref={refs.stage.clone()} aria-label={word(lang, "stage")}>
            if has_board(parts) {
                <DesignStage design={&parts.design} {lang} />
            } else if parts.diagram.is_some() {
                <DiagramView key={navigation.view.name()} diagram={&parts.diagram} {lang} />
            } else {
                <StageView stage={&parts.stage} packets={&parts.packets} data={&parts.data} node_drag={&parts.node_drag}
                    can_find_key={parts.screen.sections.has(Section::FindKey)} {action_count} {lang} />
            }
            <canvas class="traffic" ref={refs.canvas.clone()} aria-hidden="true" />
            { for parts.hashing.iter().map(|it| key_marks::layer(&it.marks)) }
            if let Some(menu) = &*parts.node_menu { <OpenMenu key={menu.node.0} menu={menu.clone()} {lang} /> }
        </main>
    }
}

/// The dialog that is open.
fn dialog(ScreenProps { parts, .. }: &ScreenProps) -> Html {
    let lang = parts.outline.lang;
    match parts.outline.dialog {
        None => match &*parts.explanation {
            Some(it) => html! { <ExplanationDialog explanation={it.clone()} {lang} /> },
            None => html! {},
        },
        Some(Dialog::Help) => html! { <HelpDialog {lang} /> },
        Some(Dialog::More) => html! { <header::More parts={parts.clone()} /> },
        Some(Dialog::Share) => match &*parts.share {
            Some(share) => html! { <ShareDialog share={share.clone()} {lang} /> },
            None => html! {},
        },
        Some(Dialog::Embed) => match &*parts.embed {
            Some(embed) => {
                html! {
                    <EmbedDialog embed={embed.clone()} frames={&parts.animation} {lang} />
                }
            }
            None => html! {},
        },
        Some(Dialog::Paste) => match &*parts.pasted {
            Some(paste) => html! { <PasteDialog paste={paste.clone()} {lang} /> },
            None => html! {},
        },
        Some(Dialog::Lessons | Dialog::Drill) => {
            let (logo, languages) = (html! { <Logo /> }, html! { <Languages {lang} /> });
            html! { <LearnPage {logo} {languages} practice={(*parts.drill).clone()} learn={&parts.learn} challenges={&parts.challenges} {lang} /> }
        }
        Some(Dialog::Exercise) => match &*parts.offer {
            Some(offer) => {
                html! { <OfferDialog key={offer.title.clone()} offer={offer.clone()} scorm={&parts.scorm} {lang} /> }
            }
            None => html! {},
        },
        Some(Dialog::HandIn) => match &*parts.hand_in {
            Some(hand) => {
                html! { <HandInDialog hand_in={hand.clone()} scorm={&parts.scorm} {lang} /> }
            }
            None => html! { <FeedbackDialog feedback={&parts.feedback} {lang} /> },
        },
        Some(Dialog::Classroom) => match &*parts.classroom {
            Some(classroom) => {
                html! {
                    <ClassroomDialog classroom={classroom.clone()} classes={&parts.classes} hand_out={&parts.hand_out}
                        scorm={&parts.scorm} roster={&parts.roster} feedback={&parts.feedback} {lang} />
                }
            }
            None => html! {},
        },
        Some(Dialog::Author) => match &*parts.author {
            Some(author) => {
                html! { <AuthorDialog author={author.clone()} hand_out={&parts.hand_out} {lang} /> }
            }
            None => html! {},
        },
        Some(Dialog::Ledger) => {
            html! { <Ledger {lang} filter={parts.outline.ledger.clone()} /> }
        }
    }
}

/// Focuses the next button of the tour or lesson. If there is none, CSS hides the skip link.
fn focus_next_step(event: MouseEvent) {
    event.prevent_default();
    browser::focus_on(".main-action, .tour-button, .class .on .pri");
}

fn classes(outline: &Outline) -> Classes {
    let Panels { files, console, node } = outline.open;
    classes!(
        "app",
        "playground",
        outline.is_presenting.then_some("on-wall"),
        outline.has_file_warnings.then_some("warns"),
        files.then_some("has-files"),
        console.then_some("has-console"),
        node.then_some("has-node")
    )
}

/// The CSS classes that hide the parts which the screen options turn off.
fn option_classes(screen: ScreenOptions) -> Classes {
    let unless = |has: bool, class: &'static str| (!has).then_some(class);
    classes!(
        screen.is_framed.then_some("framed"),
        unless(screen.has_text, "ring-alone"),
        unless(screen.has_header, "no-bar"),
        unless(screen.has_clock, "no-time"),
        unless(screen.has_slot_handles, "no-handles"),
        unless(screen.has_prompt, "no-prompt"),
    )
}

/// The CSS classes for the panels' positions and the hidden parts of the page.
fn layout_classes(navigation: &NavigationView) -> Classes {
    let unless_shown =
        |tab: SideTab, class: &'static str| (!navigation.shows(tab)).then_some(class);
    classes!(
        navigation.panel_layout.class(),
        unless_shown(SideTab::Text, "behind-text"),
        unless_shown(SideTab::Node, "behind-node"),
        unless_shown(SideTab::KeyList, "behind-key-list"),
        (navigation.topic == Topic::Build).then_some("builds"),
        (navigation.topic == Topic::WhatIf).then_some("analyses"),
        (!navigation.query.is_empty()).then_some("navigated"),
        navigation.hides_time.then_some("hides-time"),
    )
}
