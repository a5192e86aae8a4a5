//! The game elements of a lesson's task: the score, the result, the mistake notice and the equivalent Redis commands.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::lesson_controls::{
    LessonControlsMessage, LessonControlsView, ScoreView, StepSummary,
};
use yew::prelude::*;

/// The largest score scale that is drawn as dots. A larger one is a bar.
const MAX_DOTS: u64 = 12;
/// Commands longer than this many characters are collapsed.
const MAX_OPEN_LENGTH: usize = 110;

pub(super) fn score(view: &ScoreView, lang: Lang) -> Html {
    html! {
        <div class="score-meter" title={word(lang, "play-par-explained")}>
            <b>{ &view.amount }</b><small class="score-label">{ &view.label }</small>
            { meter(view) }
            <small class="score-limits">{ &view.limits }</small>
        </div>
    }
}

fn meter(view: &ScoreView) -> Html {
    let value = view.value.unwrap_or(0);
    let scale_max =
        view.budget.unwrap_or(view.par.saturating_add(view.par / 2 + 2)).max(value).max(1);
    let x = |amount: f64| format!("{:.1}%", 100.0 * amount / scale_max as f64);
    let dot = |nth: u64| html! { <circle class={(nth < value).then_some("used")} cx={x(nth as f64 + 0.5)} cy="11" r="6" /> };
    let width = if scale_max <= MAX_DOTS { scale_max * 18 } else { 160 };
    html! {
        <svg aria-hidden="true" width={width.to_string()} height="22">
            if scale_max <= MAX_DOTS {
                { for (0..scale_max).map(dot) }
            } else {
                <rect y="6" width="100%" height="10" rx="3" /><rect class="used" y="6" width={x(value as f64)} height="10" rx="3" />
            }
            <line x1={x(view.par as f64)} x2={x(view.par as f64)} y2="22" />
        </svg>
    }
}

pub(super) fn result(score: Option<&ScoreView>, lang: Lang) -> Html {
    html! {
        <>
            <p class="solved" id="checks" tabindex="-1">
                <IconView icon={Icon::Check} />{ word(lang, "lesson-solved") }
                if let Some(score) = score { { " " }<span class="par-result">{ &score.result }</span> }
            </p>
            if let Some(view) = score { { self::score(view, lang) } }
            if let Some(msg) = score.and_then(|it| it.retry.clone()) { <ActionButton button={Button::new(word(lang, "play-retry"), msg)} class="btn retry" /> }
        </>
    }
}

/// The mistake notice with its Undo button. The live region is always mounted, so that a screen reader announces new
/// content.
pub(super) fn mistake(view: &LessonControlsView, lang: Lang) -> Html {
    let undo = Message::LessonControls(LessonControlsMessage::UndoMistake);
    html! {
        <div class={classes!("mistake", view.is_progress.then_some("is-progress"))} aria-live="polite">
            if let Some(text) = &view.mistake {
                <p><RichText text={text.clone()} /></p>
                if !view.is_progress { <ActionButton button={Button::new(word(lang, "undo"), undo)} class="btn" /> }
            }
        </div>
    }
}

pub(super) fn rule(summary: &StepSummary, lang: Lang) -> Html {
    html! { <p class="step-rule"><small>{ word(lang, "play-rule") }</small>{ " " }<b><RichText text={summary.rule.clone()} /></b></p> }
}

/// The Details of a finished step. `run_link` opens the details of the run.
pub(super) fn details(summary: &StepSummary, run_link: &Html, lang: Lang) -> Html {
    html! {
        <div class="lesson-text step-details" id="step-details" tabindex="0" role="group" aria-labelledby="lesson-title">
            { for summary.details.iter().map(|it| html! { <p class="prose"><RichText text={it.clone()} /></p> }) }
            <p class="row-of">
                { for summary.manual.iter().filter_map(|it| ManualPage::of_mechanism(it)).map(|it| it.link(lang)) }
                { run_link.clone() }
            </p>
        </div>
    }
}

pub(super) fn commands(lines: &[String], is_summary: bool, lang: Lang) -> Html {
    let (title, code) = (word(lang, "play-commands"), lines.join("\n"));
    html! {
        if MAX_OPEN_LENGTH < code.chars().count() && !is_summary {
            <details class="real-command"><summary>{ title }</summary><pre>{ code }</pre></details>
        } else if !lines.is_empty() {
            <div class="real-command"><small>{ title }</small><pre>{ code }</pre></div>
        }
    }
}
