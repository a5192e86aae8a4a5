//! A lesson's text column: what is read, the task, and the buttons at its foot.

mod answer_form;
pub mod present;
mod question;

#[doc(hidden)]
pub use crate::hints::client_side;

use crate::browser;
use crate::diagnosis::DiagnosisCard;
use crate::icon::{Icon, IconView};
use crate::input::sometimes;
use crate::shared::Shared;
use crate::telling::TellingView;
use crate::term::RichText;
use answer_form::AnswerForm;
use present::CountedView;
use slotlab_protocol::effect::Effect;
use slotlab_protocol::internal::Message;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::{ClassMsg, LessonLine};
use slotlab_protocol::msg::lesson::LessonMsg;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::class::{
    Button, CheckView, ClassView, Hint, MomentLink, PieceView, TaskView,
};
use slotlab_protocol::view::lesson::LessonScreenView;
use slotlab_protocol::view::telling::Telling;
use slotlab_ui_kit::internal::use_context_parts;
use yew::prelude::*;

/// Properties of [`ClassPanel`].
#[derive(Properties, PartialEq)]
pub struct ClassPanelProps {
    /// The part of the lesson on the screen.
    pub class: ClassView,
    /// The chapter of a failure that is told now.
    pub telling: Shared<Option<Telling>>,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The column. An open question stays in view while the text above it scrolls.
#[component]
pub fn ClassPanel(props: &ClassPanelProps) -> Html {
    let ClassPanelProps { class, lang, on_msg, .. } = props;
    let screen = use_context_parts().lesson;
    let follow_up = follow_up(props).filter(|_| screen.shows_follow_up);
    use_effect_with(follow_up.is_some(), |is_shown| {
        if *is_shown && browser::is_on("#lesson-main") {
            browser::focus("why");
        }
    });
    let has_broken_rule = matches!(&class.body, TaskView::Work { rules, solved: false, .. } if rules.iter().any(|it| !it.holds));
    use_effect_with(has_broken_rule, |is_broken| {
        if *is_broken {
            browser::go_to(&Effect::See("rules"));
        }
    });
    let pieces =
        |all: &[PieceView]| html! { { for all.iter().map(|it| piece_view(it, *lang, on_msg)) } };
    // The follow-up question takes the place of the finished task.
    let shows_task = follow_up.is_none() || class.body == TaskView::Read;
    html! {
        <section class="class" aria-labelledby="lesson-title">
            <div class="lesson-body">
                <div class="lesson-text" tabindex="0" role="group" aria-labelledby="lesson-title">
                    <p class="lesson-step">{ &screen.step }</p>
                    <h2 id="lesson-title" tabindex="-1">{ &class.title }</h2>
                    if screen.has_prompt { <a class="btn to-prompt" href="#cli" onclick={skip_to_prompt}>{ word(*lang, "skip-to-prompt") }</a> }
                    if shows_task { <div class="before">{ pieces(&class.before) }</div> }
                    if !class.warnings.is_empty() {
                        <div class="work-warnings" id="work-warnings" role="alert">{ for class.warnings.iter().map(|text| html! { <p>{ text }</p> }) }</div>
                    }
                    if shows_task { { task(props, &screen) } }
                    <div class="after" id="after">{ pieces(&class.after) }</div>
                    if let (TaskView::Work { goals, rules, solved: true, .. }, true) = (&class.body, shows_task) {
                        { checks(goals, rules, None, *lang) }
                        { answer_forms(props, &screen) }
                    }
                    <DiagnosisCard lang={*lang} {on_msg} />
                </div>
                if let TaskView::Ask { question, choices } = &class.body {
                    { question::open(question, choices, |it| Msg::Class(ClassMsg::Guess(it)), class.main.as_ref(), on_msg) }
                }
                if let Some(follow_up) = follow_up { <div class="why" id="why" tabindex="-1">{ follow_up }</div> }
            </div>
            <p class="vh" role="status">{ &class.status }</p>
            { footer(props, &screen) }
        </section>
    }
}

fn skip_to_prompt(event: MouseEvent) {
    event.prevent_default();
    browser::focus("cli");
}

/// The main button comes first, so that Tab leads to it from the answers.
fn footer(props: &ClassPanelProps, screen: &LessonScreenView) -> Html {
    let ClassPanelProps { class, lang, on_msg, .. } = props;
    let back = class.back.as_ref();
    let label = back.map_or_else(|| word(*lang, "lesson-previous"), |it| it.label.clone());
    html! {
        <div class="on" id="next-step">
            if let Some(main) = &class.main {
                <button class="btn pri" id="lesson-main" aria-disabled={(!main.works).then_some("true")} onclick={press(Some(main), on_msg)}>
                    <span>{ &main.label }</span>
                </button>
            }
            <button class="btn previous" aria-label={label.clone()} title={label} onclick={press(back, on_msg)}
                aria-disabled={back.is_none().then_some("true")} aria-description={back.is_none().then(|| word(*lang, "disabled-first-step"))}>
                <IconView icon={Icon::Down} />
            </button>
            <div class="other-ways">
                if let Some(it) = &screen.time_button { { button(it, "btn bare time-button", on_msg) } }
                <>{ for class.side.iter().map(|it| button(it, "btn bare", on_msg)) }</>
            </div>
        </div>
    }
}

fn press(button: Option<&Button>, on_msg: &Callback<Msg>) -> Callback<MouseEvent> {
    let msg = button.filter(|it| it.works).map(|it| it.msg.clone());
    sometimes(on_msg, move |_: MouseEvent| msg.clone())
}

fn button(button: &Button, class: &'static str, on_msg: &Callback<Msg>) -> Html {
    html! { <button {class} aria-disabled={(!button.works).then_some("true")} onclick={press(Some(button), on_msg)}>{ &button.label }</button> }
}

/// The way back from a lab that "Open in playground" made.
#[inline(never)]
pub(crate) fn return_button(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(|_| Message::Lesson(LessonMsg::Return));
    html! { <p class="to-lesson"><button class="btn" {onclick}><IconView icon={Icon::Left} />{ word(lang, "lesson-return") }</button></p> }
}

fn follow_up(ClassPanelProps { class, lang, on_msg, .. }: &ClassPanelProps) -> Option<Html> {
    class.before.iter().chain(&class.after).find_map(|piece| {
        let PieceView::Why { question, choices, says } = piece else { return None };
        let select = |index| LessonMsg::SelectAnswer(index).into();
        Some(match says {
            Some(verdict) => question::explained(question, choices, verdict, *lang),
            None => question::open(question, choices, select, class.main.as_ref(), on_msg),
        })
    })
}

fn task(props: &ClassPanelProps, screen: &LessonScreenView) -> Html {
    let ClassPanelProps { class, telling, on_msg, .. } = props;
    let lang = props.lang;
    let answers = screen.prediction.iter().map(|it| question::answered(it, lang));
    match &class.body {
        TaskView::Read | TaskView::Ask { .. } => html! {},
        TaskView::Watch { .. } => html! { <>{ for answers }<TellingView {telling} {lang} /></> },
        TaskView::Seen { .. } => html! { { for answers } },
        TaskView::Counted { question, choices, counts, other, moments, cause } => html! {
            <CountedView question={question.clone()} choices={choices.clone()} {counts} {other} moments={moments.clone()}
                cause={cause.clone()} {lang} {on_msg} />
        },
        TaskView::Work { solved: true, .. } => html! {
            <p class="solved" id="checks" tabindex="-1"><IconView icon={Icon::Check} />{ word(lang, "lesson-solved") }</p>
        },
        TaskView::Work { goals, rules, hints, .. } => html! {
            <>
                { checks(goals, rules, Some("checks"), lang) }
                { answer_forms(props, screen) }
                <ol class="hints" id="hints" aria-live="polite">{ for hints.iter().zip(1..).map(|(one, nth)| hint(one, hints.get(nth), lang, on_msg)) }</ol>
            </>
        },
    }
}

/// The key discards an unsent answer when another part or student follows.
#[inline(never)]
fn answer_forms(props: &ClassPanelProps, screen: &LessonScreenView) -> Html {
    let ClassPanelProps { class, lang, on_msg, .. } = props;
    let forms = screen.answer_fields.iter().cloned().enumerate().map(|(index, field)| {
        let key = format!("{} {} {} {index}", class.place, class.lesson, screen.step);
        html! { <AnswerForm {key} {index} {field} lang={*lang} {on_msg} /> }
    });
    forms.collect()
}

fn checks(goals: &[CheckView], rules: &[CheckView], id: Option<&'static str>, lang: Lang) -> Html {
    if goals.is_empty() {
        return html! {};
    }
    html! {
        <div class="checks" {id} tabindex={id.map(|_| "-1")}>
            <h3>{ word(lang, "lesson-must") }</h3>
            <ul>{ for goals.iter().map(|one| check(one, true)) }</ul>
            if !rules.is_empty() {
                <h3>{ word(lang, "lesson-stay") }</h3>
                <ul id="rules" tabindex="-1">{ for rules.iter().map(|one| check(one, false)) }</ul>
            }
        </div>
    }
}

pub(crate) fn moment(moment: &MomentLink, on_msg: &Callback<Msg>) -> Html {
    let msg = moment.msg.clone();
    html! {
        <li key={format!("{} {}", moment.time, moment.text)}>
            <button aria-current={moment.is_current.then_some("true")} onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                <span class="mono">{ &moment.time }</span>
                if moment.is_code { <code>{ &moment.text }</code> } else { <span>{ &moment.text }</span> }
            </button>
        </li>
    }
}

fn check(check: &CheckView, is_goal: bool) -> Html {
    let icon = match (check.holds, is_goal) {
        (true, _) => Some(Icon::Check),
        (false, true) => None,
        (false, false) => Some(Icon::Cross),
    };
    let class = classes!(check.holds.then_some("holds"), (!is_goal).then_some("rule"));
    html! {
        <li {class}>
            <span class="n">if let Some(icon) = icon { <IconView {icon} /> }</span>
            <span><RichText text={check.text.clone()} /></span>
            <small>{ &check.says }</small>
            if !check.miss.is_empty() { <span class="miss">{ &check.miss }</span> }
        </li>
    }
}

fn hint(hint: &Hint, next: Option<&Hint>, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let Some(pieces) = &hint.says else { return html! {} };
    let is_last = next.is_none_or(|next| next.says.is_none());
    html! {
        <li id={is_last.then_some("last-hint")} tabindex={is_last.then_some("-1")}>
            <b>{ &hint.title }</b>
            { for pieces.iter().map(|piece| piece_view(piece, lang, on_msg)) }
        </li>
    }
}

fn piece_view(piece: &PieceView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    match piece {
        PieceView::Text(text) => {
            html! { <p class="prose" onclick={to_prompt(on_msg)}><RichText text={text.clone()} /></p> }
        }
        PieceView::Output(lines) if lines.is_empty() => html! {},
        PieceView::Output(lines) => html! { <pre>{ lines.join("\n") }</pre> },
        PieceView::Do(lines) => html! {
            <ul class="do">{ for lines.iter().map(|(line, msg)| match msg.clone() {
                Some(msg @ Msg::Copy(_)) => html! {
                    <li><button onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                        { line }<IconView icon={Icon::Copy} />
                    </button></li>
                },
                Some(msg) => {
                    let is_command = matches!(&msg, Msg::Class(ClassMsg::Do(LessonLine::Type(it) | LessonLine::Do(it))) if it == line);
                    html! {
                        <li><button onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                            if is_command { <code>{ line }</code> } else { <span>{ line }</span> }
                            <small>{ word(lang, "step-run") }</small>
                        </button></li>
                    }
                }
                None => html! { <li class="mut">{ line }</li> },
            }) }</ul>
        },
        // It has its own place below the text.
        PieceView::Why { .. } => html! {},
    }
}

/// A command within a sentence goes into the prompt when it is pressed, to be finished or sent: on a phone it is long.
fn to_prompt(on_msg: &Callback<Msg>) -> Callback<MouseEvent> {
    let on_msg = on_msg.clone();
    Callback::from(move |event: MouseEvent| {
        let code =
            event.target_dyn_into::<web_sys::Element>().filter(|it| it.class_name() == "command");
        if let Some(line) = code.and_then(|code| code.text_content()) {
            // What is typed next is a word of its own.
            on_msg.emit(Msg::Input(line + " "));
            on_msg.emit(Msg::Prompt);
        }
    })
}
