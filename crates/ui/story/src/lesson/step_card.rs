//! The card of a lesson's step: its text, the task, the run's current event, and the footer buttons.

mod footer;

use super::answer_form::AnswerForm;
use super::present::{self, PollView};
use super::{input_form, play, question};
use crate::challenge_links::ChallengeLinks;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::design_editor::DesignResults;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, ShareMessage};
use slotlab_ui_protocol::view::challenges::ChallengesView;
use slotlab_ui_protocol::view::design::DesignView;
use slotlab_ui_protocol::view::lesson::LessonScreenView;
use slotlab_ui_protocol::view::lesson_controls::LessonControlsView;
use slotlab_ui_protocol::view::lesson_input::LessonInputView;
use slotlab_ui_protocol::view::lesson_part::{
    BlockView, CheckView, Hint, LessonPartView, TaskView,
};
use slotlab_ui_protocol::view::presentation::SlideContent;
use yew::prelude::*;

/// Properties of [`StepCard`].
#[derive(Properties, PartialEq)]
pub struct StepCardProps {
    /// The step's text, task and buttons.
    pub part: LessonPartView,
    /// The step's position, prediction and graded questions.
    pub lesson: Shared<LessonScreenView>,
    /// The step's score, mistake and summary.
    pub controls: Shared<Option<LessonControlsView>>,
    /// The step's input form, if it has one.
    pub input: Shared<Option<LessonInputView>>,
    /// The design that the step tests, if it has one.
    pub design: Shared<Option<DesignView>>,
    /// A challenge's scores and links.
    pub challenges: Shared<Option<ChallengesView>>,
    /// Whether a learning platform hosts the page.
    pub is_hosted: bool,
    /// The run's current event.
    pub event: Html,
    /// The link to Details.
    pub details_link: Html,
    /// The same link, as it is labelled within the step's own details.
    pub run_link: Html,
    /// The part of the step that the current slide shows, in presentation mode.
    pub presented: Option<SlideContent>,
    /// The language.
    pub lang: Lang,
}

/// The card. An open question stays in view while the text above it scrolls.
#[component]
pub fn StepCard(props: &StepCardProps) -> Html {
    let StepCardProps { part, presented, lang, .. } = props;
    let dispatch = use_dispatch();
    let (screen, play) = (&*props.lesson, (*props.controls).clone().unwrap_or_default());
    let follow_up = follow_up(props, &dispatch).filter(|_| screen.shows_follow_up);
    use_focus_follow_up(follow_up.is_some());
    use_scroll_to_mistake(play.mistake.is_some());
    // The follow-up question takes the place of the finished task.
    let shows_task = follow_up.is_none() || part.body == TaskView::Read;
    let render_blocks = |blocks: &[BlockView]| -> Html {
        blocks.iter().map(|it| block_view(it, *lang, &dispatch)).collect()
    };
    let before = if shows_task { &part.before[..] } else { &[] };
    let shows_task = shows_task && matches!(presented, None | Some(SlideContent::Task));
    let is_pinned = |it: &&BlockView| play.pins_task && matches!(it, BlockView::Text(_));
    let (pinned, before) = before.split_at(before.iter().take_while(is_pinned).count());
    // Stores the title of the step whose details are open, so that the next step starts with them closed.
    let details_open_for = use_state(|| None);
    let summary = play.summary.as_ref();
    let has_details = summary.is_some_and(|it| !it.details.is_empty()) && presented.is_none();
    let shows_details = has_details && details_open_for.as_ref() == Some(&part.title);
    let link = has_details.then(|| details_toggle(&details_open_for, shows_details, props));
    html! {
        <section class={classes!("class", summary.map(|_| "has-rule"), shows_details.then_some("shows-details"))} aria-labelledby="lesson-title">
            { heading(props, screen, &play, link.unwrap_or_else(|| props.details_link.clone())) }
            if let Some(summary) = summary.filter(|_| shows_details) { { play::details(summary, &props.run_link, *lang) } }
            if play.pins_task {
                <div class="task-brief" tabindex="0" role="group" aria-labelledby="lesson-title">
                    <div class="before">{ render_blocks(pinned) }</div>
                    { for play.score.iter().filter(|it| it.result.is_empty()).map(|it| play::score(it, *lang)) }
                </div>
            }
            <div class="lesson-body">
                <div class="lesson-text" tabindex="0" role="group" aria-labelledby="lesson-title" aria-live={presented.as_ref().filter(|it| **it != SlideContent::Task).map(|_| "polite")}>
                    if !before.is_empty() { <div class="before">{ render_blocks(before) }</div> }
                    if !part.warnings.is_empty() {
                        <div class="work-warnings" id="work-warnings" role="alert">{ for part.warnings.iter().map(|text| html! { <p>{ text }</p> }) }</div>
                    }
                    if shows_task { { task(props, screen, &play) } }
                    { play::mistake(&play, *lang) }
                    if let Some(SlideContent::Vote(vote)) = &presented { { present::view(vote, &part.body, *lang, &dispatch) } }
                    <ChallengeLinks challenges={&props.challenges} />
                    <div class="after" id="after">{ render_blocks(&part.after) }</div>
                    if let Some(summary) = summary { { play::rule(summary, *lang) }{ play::commands(&play.commands, true, *lang) } }
                    if shows_task {
                        <input_form::InputForm view={&props.input} />
                        if matches!(part.body, TaskView::Exercise { solved: true, .. }) { { props.event.clone() } }
                        <DesignResults design={&props.design} lang={*lang} />
                        if summary.is_none() { { play::commands(&play.commands, false, *lang) } }
                        { below_controls(props, screen, &play, &dispatch) }
                    }
                </div>
                // Outside the scrolling text, so that the event stays visible without pushing the goals out of view.
                if matches!(part.body, TaskView::Exercise { solved: false, .. }) { { props.event.clone() } }
                if let TaskView::Predict { question, choices } = &part.body {
                    { question::open(question, choices, |it| Message::Lessons(LessonsMessage::SelectPrediction(it)), part.main_button.as_ref(), &dispatch) }
                }
                if let Some(follow_up) = follow_up { <div class="why" id="why" tabindex="-1">{ follow_up }</div> }
            </div>
            <p class="vh" role="status">{ &part.status }{ for summary.iter().map(|it| format!(" {}", it.rule.to_text())) }</p>
            { footer::view(props, &dispatch) }
        </section>
    }
}

fn details_toggle(
    details_open_for: &UseStateHandle<Option<String>>,
    is_open: bool,
    props: &StepCardProps,
) -> Html {
    let (setter, next) = (details_open_for.setter(), (!is_open).then(|| props.part.title.clone()));
    html! {
        <button class="link to-details" aria-expanded={is_open.to_string()} onclick={move |_| setter.set(next.clone())}>
            { word(props.lang, if is_open { "card-back" } else { "deeds-details" }) }
        </button>
    }
}

#[hook]
fn use_focus_follow_up(is_shown: bool) {
    use_effect_with(is_shown, |is_shown| {
        if *is_shown && browser::focus_matches("#lesson-main") {
            browser::focus("why");
        }
    });
}

/// A mistake stays at the top of the scrolled text, where it would cover the controls that correct it.
#[hook]
fn use_scroll_to_mistake(is_shown: bool) {
    use_effect_with(is_shown, |is_shown| {
        if *is_shown && !browser::is_typing() {
            browser::scroll_to("checks", true);
        }
    });
}

fn heading(
    StepCardProps { part: class, lang, .. }: &StepCardProps,
    screen: &LessonScreenView,
    play: &LessonControlsView,
    details_link: Html,
) -> Html {
    html! {
        <header>
            <p class="card-label">{ play.challenge.as_ref().map_or(&screen.step, |it| &it.kind) }</p>
            <h2 id="lesson-title" tabindex="-1">{ &class.title }</h2>
            if screen.has_prompt { <a class="btn to-prompt" href="#cli" onclick={skip_to_prompt}>{ word(*lang, "skip-to-prompt") }</a> }
            { details_link }
        </header>
    }
}

fn skip_to_prompt(event: MouseEvent) {
    event.prevent_default();
    browser::focus("cli");
}

fn follow_up(
    StepCardProps { part: class, lang, .. }: &StepCardProps,
    dispatch: &Callback<Message>,
) -> Option<Html> {
    class.before.iter().chain(&class.after).find_map(|piece| {
        let BlockView::FollowUp { question, choices, feedback } = piece else { return None };
        let select = |index| LessonScreenMessage::SelectAnswer(index).into();
        Some(match feedback {
            Some(verdict) => question::explained(question, choices, verdict, *lang),
            None => question::open(question, choices, select, class.main_button.as_ref(), dispatch),
        })
    })
}

fn task(props: &StepCardProps, screen: &LessonScreenView, controls: &LessonControlsView) -> Html {
    let StepCardProps { part, .. } = props;
    let lang = props.lang;
    let answers = screen.prediction.iter().map(|it| question::answered(it, lang));
    match &part.body {
        TaskView::Read | TaskView::Predict { .. } => html! {},
        TaskView::Watch { .. } => html! { <>{ for answers }{ props.event.clone() }</> },
        TaskView::Outcome { .. } => html! { { for answers } },
        TaskView::Poll { question, choices, can_count, is_other_outcome, moments, cause } => {
            html! {
                <PollView question={question.clone()} choices={choices.clone()} {can_count} {is_other_outcome} moments={moments.clone()}
                    cause={cause.clone()} {lang} />
            }
        }
        TaskView::Exercise { solved: true, .. } => play::result(controls.score.as_ref(), lang),
        TaskView::Exercise { goals, rules, .. } => html! {
            <>
                if let Some(score) = controls.score.as_ref().filter(|_| !controls.pins_task) { { play::score(score, lang) } }
                { checks(goals, if controls.pins_task { &[] } else { rules }, Some("checks"), lang) }
                { answer_forms(props, screen) }
            </>
        },
    }
}

/// The last section of an exercise. It is separate so that the controls above keep their elements and the focus when
/// the exercise is solved.
fn below_controls(
    props: &StepCardProps,
    screen: &LessonScreenView,
    play: &LessonControlsView,
    dispatch: &Callback<Message>,
) -> Html {
    let StepCardProps { part, lang, .. } = props;
    let TaskView::Exercise { goals, rules, hints, solved } = &part.body else { return html! {} };
    html! {
        if *solved {
            if !play.pins_task { { checks(goals, rules, None, *lang) } }
            { answer_forms(props, screen) }
        } else {
            if play.pins_task { { checks(&[], rules, None, *lang) } }
            <ol class="hints" id="hints" aria-live="polite">{ for hints.iter().zip(1..).map(|(one, nth)| hint(one, hints.get(nth), *lang, dispatch)) }</ol>
        }
    }
}

/// The graded questions. Their keys reset the fields when the step or the student changes.
#[inline(never)]
fn answer_forms(props: &StepCardProps, screen: &LessonScreenView) -> Html {
    let StepCardProps { part, lang, .. } = props;
    let forms = screen.answer_fields.iter().cloned().enumerate().map(|(index, field)| {
        let key = format!("{} {} {} {index}", field.student, part.lesson, screen.step);
        let precedes_open = screen.answer_fields[index + 1..].iter().any(|it| it.is_open);
        html! { <AnswerForm {key} {index} {field} {precedes_open} is_hosted={props.is_hosted} lang={*lang} /> }
    });
    forms.collect()
}

fn checks(goals: &[CheckView], rules: &[CheckView], id: Option<&'static str>, lang: Lang) -> Html {
    if goals.is_empty() && rules.is_empty() {
        return html! {};
    }
    // A small window shows only the first goal that is not reached, with its number.
    let current = goals.iter().position(|it| !it.holds).unwrap_or(goals.len().saturating_sub(1));
    let args = [("nth", (current + 1).into()), ("of", goals.len().into())];
    let goal = |(index, it)| {
        check(it, true, (index == current).then(|| text(lang, "play-goal-of", &args)))
    };
    html! {
        <div class="checks" {id} tabindex={id.map(|_| "-1")}>
            if !goals.is_empty() {
                <h3>{ word(lang, "lesson-must") }</h3>
                <ul>{ for goals.iter().enumerate().map(goal) }</ul>
            }
            if !rules.is_empty() {
                <h3>{ word(lang, "lesson-stay") }</h3>
                <ul id="rules" tabindex="-1">{ for rules.iter().map(|one| check(one, false, None)) }</ul>
            }
        </div>
    }
}

/// `position` is that of the current goal.
fn check(check: &CheckView, is_goal: bool, position: Option<String>) -> Html {
    let icon = match (check.holds, is_goal) {
        (true, _) => Some(Icon::Check),
        (false, true) => None,
        (false, false) => Some(Icon::Cross),
    };
    let class = classes!(
        check.holds.then_some("holds"),
        (!is_goal).then_some("rule"),
        position.as_ref().map(|_| "is-current")
    );
    html! {
        <li {class}>
            <span class="n">if let Some(icon) = icon { <IconView {icon} /> }</span>
            <span><RichText text={check.text.clone()} /></span>
            <small>{ &check.status }</small>
            if let Some(position) = position { <span class="goal-position" aria-hidden="true">{ position }</span> }
            if !check.current_value.is_empty() { <span class="miss">{ &check.current_value }</span> }
        </li>
    }
}

fn hint(hint: &Hint, next: Option<&Hint>, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let Some(blocks) = &hint.content else { return html! {} };
    let is_last = next.is_none_or(|next| next.content.is_none());
    html! {
        <li id={is_last.then_some("last-hint")} tabindex={is_last.then_some("-1")}>
            <b>{ &hint.title }</b>
            { for blocks.iter().map(|block| block_view(block, lang, dispatch)) }
        </li>
    }
}

fn block_view(block: &BlockView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    match block {
        BlockView::Text(text) => {
            html! { <p class="prose" onclick={copy_to_prompt(dispatch)}><RichText text={text.clone()} /></p> }
        }
        BlockView::Output(lines) if lines.is_empty() => html! {},
        BlockView::Output(lines) => html! { <pre>{ lines.join("\n") }</pre> },
        BlockView::MarkedOutput(lines) => html! {
            <pre>for (line, is_marked) in lines { if *is_marked { <mark>{ line }</mark> } else { { line } }{ "\n" } }</pre>
        },
        BlockView::Commands(lines) => html! {
            <ul class="do">{ for lines.iter().map(|(line, msg)| match msg.clone() {
                Some(msg @ Message::Share(ShareMessage::Copy(_))) => html! {
                    <li><button onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>
                        { line }<IconView icon={Icon::Copy} />
                    </button></li>
                },
                Some(msg) => {
                    let is_command = matches!(&msg, Message::Lessons(LessonsMessage::RunLine(LessonLine::Type(it) | LessonLine::Directive(it))) if it == line);
                    html! {
                        <li><button onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>
                            if is_command { <code>{ line }</code> } else { <span>{ line }</span> }
                            <small>{ word(lang, "step-run") }</small>
                        </button></li>
                    }
                }
                None => html! { <li class="mut">{ line }</li> },
            }) }</ul>
        },
        // `follow_up` renders this below the text.
        BlockView::FollowUp { .. } => html! {},
    }
}

/// A click on a command in the text copies it into the prompt, to be completed or sent. Typing it on a phone would be
/// slow.
fn copy_to_prompt(dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let code =
            event.target_dyn_into::<web_sys::Element>().filter(|it| it.class_name() == "command");
        if let Some(line) = code.and_then(|code| code.text_content()) {
            // The trailing space separates the next argument.
            dispatch.emit(Message::Console(ConsoleMessage::Input(line + " ")));
            dispatch.emit(Message::Console(ConsoleMessage::FocusPrompt));
        }
    })
}
