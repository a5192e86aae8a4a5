//! The files panel (CSS class `rail`) of a lab: file tabs, the editor, diagnostics and the Boot button.

use crate::console_tabs::ConsoleTabs;
use crate::editor::Editor;
use crate::files::{FileTabs, FileTools, severity_style};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::buttons;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_overlay_focus;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::ConsoleTab;
use slotlab_ui_protocol::page::{Dialog, Panel};
use slotlab_ui_protocol::view::application::ApplicationOffers;
use slotlab_ui_protocol::view::files_panel::{DiagnosticView, FilesPanelView};
use slotlab_ui_protocol::view::screen::ScreenOptions;
use slotlab_ui_protocol::view::share::SharedRunCard;
use std::cell::Cell;
use yew::prelude::*;

/// Properties of [`FilesPanel`].
#[derive(Properties, PartialEq)]
pub struct FilesPanelProps {
    /// Whether the panel is open.
    pub open: bool,
    /// The files, the open file's text and the diagnostics.
    pub panel: Shared<FilesPanelView>,
    /// Describes the open run, if it is not the user's own.
    pub shared_run: Shared<Option<SharedRunCard>>,
    /// Has the next steps that are offered below the files.
    pub offers: Shared<ApplicationOffers>,
    /// Decides which tabs and buttons are offered.
    pub screen: ScreenOptions,
    /// The language.
    pub lang: Lang,
}

/// The files panel.
#[component]
pub fn FilesPanel(props: &FilesPanelProps) -> Html {
    let FilesPanelProps { open, panel, shared_run, offers, screen, lang } = props;
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let frame = use_node_ref();
    use_overlay_focus(&frame, *open);
    // Render nothing until the panel is first opened, for a faster first screen. After that it stays mounted, so the
    // editor keeps its cursor and undo history.
    let was_open = use_memo((), |()| Cell::new(false));
    was_open.set(was_open.get() || *open || shared_run.is_some());
    if !was_open.get() {
        return Html::from("");
    }
    html! {
        <aside class="rail" tabindex="-1" aria-label={say("lab")} ref={frame}>
            <div class="tabs">
                <ConsoleTabs open={None::<ConsoleTab>} screen={*screen} lang={*lang} />
                <FileTools panel={panel.clone()} lang={*lang} />
                <button class="ib" aria-label={say("rail-toggle")} title={say("rail-toggle")}
                    onclick={dispatch.reform(|_| Message::Page(PageMessage::TogglePanel(Panel::Files)))}><IconView icon={Icon::Cross} /></button>
            </div>
            { shared_run_view(shared_run, *lang, &dispatch) }
            <FileTabs panel={panel.clone()} lang={*lang} />
            <Editor panel={panel.clone()} lang={*lang} />
            { diagnostics_view(panel, *lang, &dispatch) }
            if !offers.in_files.is_empty() {
                <div class="next-step">{ buttons(&offers.in_files, &dispatch) }</div>
            }
            <p class="foot-says" id="boot-says">{ &panel.boot_description }</p>
            <div class="foot">
                <button class="btn pri" id="boot" aria-describedby="boot-says"
                    onclick={dispatch.reform(|_| Message::Project(ProjectMessage::Boot))}>{ &panel.boot_label }</button>
                if screen.has_exits {
                    <button class="ib" aria-label={say("share-open")} title={say("share-open")}
                        onclick={dispatch.reform(|_| Message::Page(PageMessage::Dialog(Some(Dialog::Share))))}><IconView icon={Icon::Share} /></button>
                }
            </div>
        </aside>
    }
}

/// A notice that the open run does not come from the files below, with a button that returns to them.
fn shared_run_view(
    shared_run: &Option<SharedRunCard>,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let Some(card) = shared_run else { return html! {} };
    html! {
        <details class="guest" open={card.replay_check.as_ref().is_some_and(|(is_same, _)| !is_same)}>
            <summary><h2>{ &card.title }</h2></summary>
            <p>{ &card.summary }</p>
            if let Some((is_same, description)) = &card.replay_check {
                <p class={classes!((!is_same).then_some("wrn"))}>
                    <IconView icon={if *is_same { Icon::Check } else { Icon::Warning }} />{ description }
                </p>
            }
            <p class="mut">{ &card.files }</p>
            if let Some(msg) = card.return_message.clone() {
                <button class="btn" onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>{ word(lang, "shared-run-back") }</button>
            }
        </details>
    }
}

/// The diagnostics, collapsed to leave room for the editor. The most severe one is always visible.
fn diagnostics_view(panel: &FilesPanelView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let worst = panel.most_severe.and_then(|nth| panel.diagnostics.get(nth));
    html! {
        <details class="remarks">
            <summary id="remarks">
                <b>{ word(lang, "remarks") }</b>
                if let Some(diagnostic) = worst {
                    <span class={classes!("count", severity_style(diagnostic.severity).1)}>
                        <IconView icon={severity_style(diagnostic.severity).0} />{ panel.diagnostics.len() }
                    </span>
                    <span class="says">{ &diagnostic.message }</span>
                } else {
                    <span class="says">{ word(lang, "remarks-none") }</span>
                }
            </summary>
            <ul>{ for panel.diagnostics.iter().map(|diagnostic| diagnostic_view(diagnostic, dispatch)) }</ul>
        </details>
    }
}

fn diagnostic_view(diagnostic: &DiagnosticView, dispatch: &Callback<Message>) -> Html {
    let (icon, class) = severity_style(diagnostic.severity);
    let (file, line) = (diagnostic.file.clone(), diagnostic.line);
    let onclick = dispatch.reform(move |_: MouseEvent| {
        Message::Project(ProjectMessage::ShowDiagnostic { file: file.clone(), line })
    });
    let create_file = |file: &String| {
        let file = file.clone();
        dispatch.reform(move |_: MouseEvent| {
            Message::Project(ProjectMessage::Files(FileChange::New(file.clone())))
        })
    };
    html! {
        <li>
            <button {onclick}>
                <IconView {icon} {class} />
                <span>
                    <b>{ &diagnostic.message }</b>{ " " }<code class="mut">{ &diagnostic.location }</code>
                    if !diagnostic.help.is_empty() { <small>{ &diagnostic.help }</small> }
                </span>
            </button>
            if let Some((file, description)) = &diagnostic.missing_file {
                <button class="btn make" onclick={create_file(file)}>{ description }</button>
            }
        </li>
    }
}
