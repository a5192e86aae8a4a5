//! The "Why is it down?" diagnosis in the card's Details: causes, evidence and remedies.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::result_row::{ResultMark, result_row};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagnosis::{
    CardView, DiagnosisMessage, DiagnosisView, EvidenceView, FindingView, RemediesView,
    RemedyResult, RemedyRow,
};
use yew::prelude::*;

/// Properties of [`DiagnosisCard`].
#[derive(Properties, PartialEq)]
pub struct DiagnosisProps {
    /// The diagnosis, if something is down.
    pub view: Shared<Option<DiagnosisView>>,
    /// The language.
    pub lang: Lang,
}

/// The diagnosis, the button that opens it, or nothing.
#[component]
pub fn DiagnosisCard(DiagnosisProps { view, lang }: &DiagnosisProps) -> Html {
    let send = use_dispatch().reform(Message::Diagnosis);
    let card = view.as_ref().and_then(|it| it.card.as_ref());
    use_effect_with(card.and_then(|it| it.remedies.as_ref()?.selected), |selected| {
        if selected.is_some() {
            browser::apply_focus_effect(&Effect::ScrollIntoView("selected-remedy"));
        }
    });
    let painter = Card { lang: *lang, send: &send };
    match (&**view, card) {
        (Some(view), Some(card)) => painter.open(&view.title, card),
        (Some(view), None) if view.has_button => painter.closed(&view.title),
        _ => Html::from(""),
    }
}

struct Card<'a> {
    lang: Lang,
    send: &'a Callback<DiagnosisMessage>,
}

impl Card<'_> {
    fn press(&self, message: DiagnosisMessage) -> Callback<MouseEvent> {
        self.send.reform(move |_| message.clone())
    }

    #[inline(never)]
    fn closed(&self, title: &str) -> Html {
        html! { <button class="btn to-diagnosis" onclick={self.press(DiagnosisMessage::Open)}><IconView icon={Icon::Help} />{ title }</button> }
    }

    #[inline(never)]
    fn open(&self, title: &str, card: &CardView) -> Html {
        html! {
            <section class="diagnosis" aria-labelledby="diagnosis-title">
                <h2 id="diagnosis-title" tabindex="-1" onfocus={|_: FocusEvent| browser::scroll_to("diagnosis-title", true)}>{ title }</h2>
                if let Some(first) = card.findings.first() { { self.finding(first) } }
                if card.findings.len() > 1 {
                    <details><summary>{ &card.further_findings }</summary>{ for card.findings.iter().skip(1).map(|it| self.finding(it)) }</details>
                }
                <p class="cause"><b>{ &card.waiting }</b></p>
                <>{ for card.notes.iter().map(|it| html! { <p class="panel-note">{ it }</p> }) }</>
                <>{ for card.next_step.iter().map(|it| html! { <p class="cause">{ it }</p> }) }</>
                if let Some(command) = &card.command { { self.command(command) } }
                if card.offers_trials {
                    <button class="btn" onclick={self.press(DiagnosisMessage::Try)}>{ word(self.lang, "down-try") }</button>
                }
                if let Some(view) = &card.remedies { { self.remedies(view) } }
            </section>
        }
    }

    fn command(&self, command: &str) -> Html {
        let copy = Button::new(
            word(self.lang, "down-copy-command"),
            Message::Share(ShareMessage::Copy(command.into())),
        );
        let paste = Button::new(
            word(self.lang, "down-paste-output"),
            Message::Page(PageMessage::Dialog(Some(Dialog::Paste))),
        );
        html! {
            <>
                <pre tabindex="0" role="group" aria-label={word(self.lang, "down-command")}>{ command }</pre>
                <div class="collect-buttons">
                    <ActionButton button={copy} class="btn pri" icon={Icon::Copy} />
                    <ActionButton button={paste} class="btn" />
                </div>
            </>
        }
    }

    fn finding(&self, view: &FindingView) -> Html {
        html! { <><p class="cause">{ &view.cause }</p>{ for view.evidence.iter().map(|it| self.evidence(it)) }</> }
    }

    fn evidence(&self, view: &EvidenceView) -> Html {
        let is_open = view.output.is_some();
        let onclick = self.press(DiagnosisMessage::Show((!is_open).then_some(view.id)));
        html! {
            <div class="evidence">
                <span>{ &view.text }</span>
                if view.has_output {
                    <button aria-expanded={is_open.to_string()} aria-description={view.text.clone()} {onclick}>
                        { word(self.lang, if is_open { "down-hide" } else { "down-show" }) }
                    </button>
                }
                if let Some(output) = &view.output { <pre tabindex="0" role="group" aria-label={view.text.clone()}>{ output }</pre> }
            </div>
        }
    }

    /// The list of remedies. The list and not a row has the focus, so that reordering the rows cannot lose it.
    fn remedies(&self, view: &RemediesView) -> Html {
        let (lang, send) = (self.lang, self.send.clone());
        let ids: Vec<u32> = view.rows.iter().map(|it| it.id).collect();
        let current = ids.iter().position(|id| Some(*id) == view.selected);
        let onkeydown = move |event: KeyboardEvent| {
            if let Some(id) = target(&event, current, ids.len()).and_then(|it| ids.get(it)) {
                send.emit(DiagnosisMessage::Select(*id));
            }
        };
        let commands = view.commands.join("\n");
        let copy = Button::new(
            word(lang, "down-copy"),
            Message::Share(ShareMessage::Copy(commands.clone())),
        );
        html! {
            <div class="remedies">
                <div class="panel-heading"><h3 id="remedies-title">{ word(lang, "down-remedies") }</h3><small>{ &view.moment }</small></div>
                <ul class="results" role="listbox" tabindex="0" aria-labelledby="remedies-title" aria-activedescendant={view.selected.map(row_id)} {onkeydown}>
                    { for view.rows.iter().map(|row| self.row(view, row)) }
                </ul>
                <p class="vh" role="status">{ &view.aria_label }</p>
                if !commands.is_empty() {
                    <ActionButton button={copy} class="btn" icon={Icon::Copy} />
                }
                if view.has_buttons { { self.buttons(view) } }
            </div>
        }
    }

    fn row(&self, view: &RemediesView, row: &RemedyRow) -> Html {
        let is_selected = view.selected == Some(row.id);
        let commands = html! { if is_selected && !view.commands.is_empty() { <pre>{ view.commands.join("\n") }</pre> } };
        html! {
            <li key={row.id} id={row_id(row.id)} role="option" aria-selected={is_selected.to_string()} onclick={self.press(DiagnosisMessage::Select(row.id))}>
                <div id={is_selected.then_some("selected-remedy")}>{ remedy(row, commands) }</div>
            </li>
        }
    }

    fn buttons(&self, view: &RemediesView) -> Html {
        let button = |id, message: fn(u32) -> DiagnosisMessage| Button {
            label: word(self.lang, id),
            message: view.selected.map(|id| Message::Diagnosis(message(id))),
            reason: word(self.lang, "down-select-first"),
            ..Button::default()
        };
        let apply = Button {
            commands: view.commands.clone(),
            ..button("down-apply", DiagnosisMessage::Apply)
        };
        html! {
            <div class={classes!("remedy-buttons", view.selected.map(|_| "has-selection"))}>
                <p role="status">{ &view.notice }</p>
                <ActionButton button={button("down-watch", DiagnosisMessage::Watch)} class="btn pri" icon={Icon::Play} />
                <ActionButton button={apply} class="btn" />
            </div>
        }
    }
}

/// A remedy with its result and its assumptions.
pub fn remedy(row: &RemedyRow, commands: Html) -> Html {
    let mark = match row.result {
        RemedyResult::Trying => ResultMark::Pending,
        RemedyResult::Works => ResultMark::Passing,
        RemedyResult::Doubtful => ResultMark::Doubtful,
        RemedyResult::Fails => ResultMark::Failing,
    };
    let details = html! { <><small>{ row.details.join(" ") }</small>{ commands }</> };
    result_row(mark, Html::from(&row.title), &row.label, details)
}

fn row_id(id: u32) -> String {
    format!("remedy-{id}")
}

/// The index of the row that a key selects. It is `count`, so no row, when Enter moves the focus to the buttons.
fn target(event: &KeyboardEvent, current: Option<usize>, count: usize) -> Option<usize> {
    let index = match event.key().as_str() {
        "ArrowDown" => current.map_or(0, |it| it + 1),
        "ArrowUp" => current.unwrap_or(count).saturating_sub(1),
        "Home" => 0,
        "End" => count.saturating_sub(1),
        "Enter" if current.is_some() => {
            browser::focus_on(".remedy-buttons .pri");
            count
        }
        "Enter" | " " => current.unwrap_or(0),
        _ => return None,
    };
    event.prevent_default();
    Some(index)
}
