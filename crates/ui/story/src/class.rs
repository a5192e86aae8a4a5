//! The lesson that one goes through, beside the cluster: what is read, what is asked, the way on.

pub mod present;

use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use crate::telling::TellingView;
use crate::term::RichText;
use present::CountedView;
use slotlab_seam::msg::Msg;
use slotlab_seam::msg::class::ClassMsg;
use slotlab_seam::say::{Lang, word};
use slotlab_seam::view::class::{
    Button, CheckView, ClassView, Hint, MomentLink, PartMark, PieceView, TaskView,
};
use slotlab_seam::view::rich::Rich;
use slotlab_seam::view::telling::Telling;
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

/// The panel.
#[component]
pub fn ClassPanel(ClassPanelProps { class, telling, lang, on_msg }: &ClassPanelProps) -> Html {
    let say = |id: &str| word(*lang, id);
    html! {
        <section class="class" aria-labelledby="lesson-title">
            if let Some(nav) = &class.assignment {
                <nav class="assignment-nav" aria-label={say("assignment-title")}>
                    <b>{ &nav.position }</b>{ button(&nav.list, "btn bare", on_msg) }{ button(&nav.next, "btn bare", on_msg) }
                </nav>
            }
            <p class="place">{ &class.place }</p>
            <ol class="parts" aria-label={say("lesson-parts")}>{ for class.parts.iter().zip(1..).map(|(part, nth)| mark(part, nth, on_msg)) }</ol>
            if class.lesson != class.title { <p class="lesson">{ &class.lesson }</p> }
            <h2 id="lesson-title" tabindex="-1">{ &class.title }</h2>
            if matches!(class.body, TaskView::Work { solved: false, .. }) {
                <button class="btn to-prompt" onclick={on_msg.reform(|_: MouseEvent| Msg::Prompt)}>{ say("skip-to-prompt") }</button>
            }
            { for class.before.iter().map(|piece| piece_view(piece, *lang, on_msg)) }
            if !class.warnings.is_empty() {
                <div class="work-warnings" id="work-warnings" role="alert">{ for class.warnings.iter().map(|text| html! { <p>{ text }</p> }) }</div>
            }
            { body(&class.body, telling, *lang, on_msg) }
            <div class="after" id="after">{ for class.after.iter().map(|piece| piece_view(piece, *lang, on_msg)) }</div>
            { how(&class.body, *lang, on_msg) }
            <p class="vh" role="status">{ &class.status }</p>
            <div class="on" id="next-step">
                if let Some(back) = &class.back { { button(back, "btn", on_msg) } }
                { for class.side.iter().map(|side| button(side, "btn bare", on_msg)) }
                if let Some(main) = &class.main { { button(main, "btn pri", on_msg) } }
            </div>
        </section>
    }
}

fn mark(part: &PartMark, nth: usize, on_msg: &Callback<Msg>) -> Html {
    let class = classes!(part.to.is_some().then_some("done"), part.is_skipped.then_some("skipped"));
    let current = part.is_current.then_some("step");
    let label = part.title.clone();
    match part.to.clone() {
        Some(msg) => html! {
            <li {class}><button title={label.clone()} aria-label={label} onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                if part.is_behind && !part.is_skipped { <IconView icon={Icon::Check} /> } else { { nth } }
            </button></li>
        },
        None => {
            html! { <li {class} aria-current={current} title={label.clone()}><span aria-hidden="true">{ nth }</span><span class="vh">{ label }</span></li> }
        }
    }
}

fn button(button: &Button, class: &'static str, on_msg: &Callback<Msg>) -> Html {
    let (msg, works) = (button.msg.clone(), button.works);
    let on_msg = on_msg.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if works {
            on_msg.emit(msg.clone());
        }
    });
    html! { <button {class} aria-disabled={(!works).then_some("true")} {onclick}>{ &button.label }</button> }
}

fn body(
    body: &TaskView,
    telling: &Shared<Option<Telling>>,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let say = |id: &str| word(lang, id);
    match body {
        TaskView::Read => html! {},
        TaskView::Ask { question, choices } => html! {
            <>
                { group(question, choices, ClassMsg::Guess, Some(ClassMsg::Lock), on_msg) }
                <p class="note"><IconView icon={Icon::Eye} /><span>{ say("lesson-nobody-wrote") }</span></p>
            </>
        },
        TaskView::Watch { question, guess } => html! {
            <>
                <div class="pair">
                    <div><span>{ question.to_text() }</span><p><RichText text={guess.clone()} /></p></div>
                </div>
                <TellingView {telling} {lang} />
            </>
        },
        TaskView::Seen { guess, happened, cause, .. } => html! {
            <>
                <div class="pair" id="happened" tabindex="-1">
                    if guess != happened { <div><span>{ say("lesson-guessed") }</span><p><RichText text={guess.clone()} /></p></div> }
                    <div class="was"><span><IconView icon={Icon::Eye} />{ outcome(guess == happened, lang) }</span><p><RichText text={happened.clone()} /></p></div>
                </div>
                if !cause.is_empty() { <p class="stuck">{ cause }</p> }
            </>
        },
        TaskView::Counted { question, choices, counts, other, moments, cause } => html! {
            <CountedView question={question.clone()} choices={choices.clone()} {counts} {other} moments={moments.clone()}
                cause={cause.clone()} {lang} {on_msg} />
        },
        TaskView::Work { solved: true, .. } => html! {
            <p class="solved" id="checks" tabindex="-1"><IconView icon={Icon::Check} />{ say("lesson-solved") }</p>
        },
        TaskView::Work { goals, rules, hints, .. } => html! {
            <>
                { checks(goals, rules, Some("checks"), lang) }
                if !hints.is_empty() {
                    <ol class="hints" id="hints">{ for hints.iter().zip(1..).map(|(one, nth)| hint(one, nth, hints.get(nth), lang, on_msg)) }</ol>
                    <p class="note">{ say("lesson-hints-says") }</p>
                }
            </>
        },
    }
}

fn checks(goals: &[CheckView], rules: &[CheckView], id: Option<&'static str>, lang: Lang) -> Html {
    html! {
        <div class="checks" {id} tabindex={id.map(|_| "-1")}>
            <h3>{ word(lang, "lesson-must") }</h3>
            <ul>{ for goals.iter().map(|one| check(one, true)) }</ul>
            if !rules.is_empty() {
                <h3>{ word(lang, "lesson-stay") }</h3>
                <ul>{ for rules.iter().map(|one| check(one, false)) }</ul>
            }
        </div>
    }
}

/// How what happened came about, or what was reached: below the reason, which is what one is after.
fn how(body: &TaskView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    if let TaskView::Work { goals, rules, solved: true, .. } = body {
        return checks(goals, rules, None, lang);
    }
    let TaskView::Seen { moments, .. } = body else { return html! {} };
    if moments.is_empty() {
        return html! {};
    }
    html! {
        <>
            <h3>{ word(lang, "lesson-how") }{ " " }<small>{ word(lang, "lesson-how-says") }</small></h3>
            <ol class="moments">{ for moments.iter().map(|one| moment(one, on_msg)) }</ol>
        </>
    }
}

/// Answers of which one can be chosen: with arrows, by number, or with a press.
fn group(
    question: &Rich,
    choices: &[(Rich, bool)],
    choose: fn(usize) -> ClassMsg,
    lock: Option<ClassMsg>,
    on_msg: &Callback<Msg>,
) -> Html {
    let (count, chosen) = (choices.len(), choices.iter().any(|(_, chosen)| *chosen));
    let onkeydown = {
        let on_msg = on_msg.clone();
        Callback::from(move |event: KeyboardEvent| {
            let nth = event.key().parse::<usize>().ok().and_then(|nth| nth.checked_sub(1));
            if let Some(nth) = nth.filter(|nth| *nth < count) {
                event.prevent_default();
                on_msg.emit(Msg::Class(choose(nth)));
            } else if let (Some(lock), true, "Enter") = (&lock, chosen, event.key().as_str()) {
                event.prevent_default();
                on_msg.emit(Msg::Class(lock.clone()));
            }
        })
    };
    let name = format!("choice-{}", question.to_text().len());
    html! {
        <fieldset class="choices" {onkeydown}>
            <legend><RichText text={question.clone()} /></legend>
            { for choices.iter().enumerate().map(|(nth, (text, chosen))| html! {
                <label key={nth}>
                    <input type="radio" name={name.clone()} checked={*chosen}
                        onchange={on_msg.reform(move |_: Event| Msg::Class(choose(nth)))} />
                    <span><RichText text={text.clone()} /></span>
                    <kbd aria-hidden="true">{ nth + 1 }</kbd>
                </label>
            }) }
        </fieldset>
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

fn hint(hint: &Hint, nth: usize, next: Option<&Hint>, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let is_last = hint.says.is_some() && next.is_none_or(|next| next.says.is_none());
    let title = html! { <><span class="n">{ nth }</span><b>{ &hint.title }</b></> };
    html! {
        <li id={is_last.then_some("last-hint")} tabindex={is_last.then_some("-1")}>
            if let Some(says) = &hint.says {
                <p class="row">{ title }</p>
                { for says.iter().map(|piece| piece_view(piece, lang, on_msg)) }
            } else if hint.is_next {
                <button class="row" onclick={on_msg.reform(|_: MouseEvent| Msg::Class(ClassMsg::Hint))}>
                    { title }<small>{ word(lang, "lesson-show") }</small>
                </button>
            } else {
                <p class="row later">{ title }</p>
            }
        </li>
    }
}

fn piece_view(piece: &PieceView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    match piece {
        PieceView::Text(text) => {
            html! { <p class="prose" onclick={to_prompt(on_msg)}><RichText text={text.clone()} /></p> }
        }
        PieceView::Output(lines) if lines.is_empty() => html! {},
        PieceView::Output(lines) => html! { <pre tabindex="0">{ lines.join("\n") }</pre> },
        PieceView::Do(lines) => html! {
            <ul class="do">{ for lines.iter().map(|(line, msg)| match msg.clone() {
                Some(msg @ Msg::Copy(_)) => html! {
                    <li><button onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                        { line }<IconView icon={Icon::Copy} />
                    </button></li>
                },
                Some(msg) => html! {
                    <li><button onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                        <code>{ line }</code><small>{ word(lang, "step-run") }</small>
                    </button></li>
                },
                None => html! { <li class="mut">{ line }</li> },
            }) }</ul>
        },
        PieceView::Why { question, choices, says } => html! {
            <div class="why" id="why" tabindex="-1">
                { group(question, choices, ClassMsg::Why, None, on_msg) }
                if let Some((right, says)) = says {
                    <p id="why-says" role="status"><b>{ verdict(*right, lang) }</b>{ " " }<RichText text={says.clone()} /></p>
                }
            </div>
        },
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

fn verdict(right: bool, lang: Lang) -> String {
    let id = if right { "lesson-yes" } else { "lesson-no" };
    word(lang, id)
}

fn outcome(as_guessed: bool, lang: Lang) -> String {
    let id = if as_guessed { "lesson-as-guessed" } else { "lesson-happened" };
    word(lang, id)
}
