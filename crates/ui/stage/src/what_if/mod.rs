//! The text column of the "What if" topic: the options, progress and results of a failure analysis, and the proposed
//! fix.

mod cases;
mod collapsed;
mod fields;

use crate::diagram::{Picture, table};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::buttons::{DropDown, button, buttons};
use slotlab_ui_kit::copy_status::{CopyStatus, use_copy_status};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::topic_card::TopicCard;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::diagram::Diagram;
use slotlab_ui_protocol::view::what_if::{FixCard, WhatIfView};
use yew::prelude::*;

/// Properties of [`WhatIfPanel`].
#[derive(Properties, PartialEq)]
pub struct WhatIfProps {
    /// The analysis, if the topic is open.
    pub view: Shared<Option<WhatIfView>>,
    /// The task that the embedding article sets for its reader.
    pub task: Option<String>,
    /// The language.
    pub lang: Lang,
}

/// The column.
#[component]
pub fn WhatIfPanel(WhatIfProps { view, task, lang }: &WhatIfProps) -> Html {
    let details = use_node_ref();
    let is_open = use_state(|| false);
    let host_requests = use_host_requests(&details);
    let copied = use_copy_status();
    let root = use_dispatch();
    // Any message clears the note on the last copy.
    let wrapped = use_memo(root, |root| {
        let copied = copied.setter();
        root.reform(move |msg: Message| {
            copied.set(CopyStatus::default());
            msg
        })
    });
    let dispatch = &*wrapped;
    let Some(view) = &**view else { return Html::from("") };
    let (lang, is_full) = (*lang, *is_open || !view.is_collapsible);
    let collapsed = (!is_full).then(|| collapsed::view(view, lang));
    let view = collapsed.as_ref().unwrap_or(view);
    let group = |(index, group)| {
        html! {
            <key={index}>
                { cases::list(group, is_full, lang, dispatch) }
                if index == 0 { <div class="proposed">{ for view.fix.iter().map(|fix| card(fix, &view.fix_warnings, &view.fix_script, lang, dispatch)) }</div> }
            </>
        }
    };
    // Only a report has its options under Details. The fields of the other tools are their question.
    let has_form = view.question.is_some();
    let label = html! {
        if is_full { <div class="questions"><DropDown label={word(lang, "what-if-tools")} choices={view.tools.clone()} /></div> }
    };
    let title = view.question.as_ref().unwrap_or(&view.title).clone();
    let actions = actions(view, lang, dispatch);
    html! {
        <section class="lead has-card" aria-label={word(lang, "topic-what-if")}>
            <>{ for task.iter().filter(|it| !it.is_empty()).map(|task| html! { <p class="task">{ task }</p> }) }</>
            <ContextProvider<Callback<Message>> context={dispatch}>
                <TopicCard class="what-if" {label} title_id="what-if-title" {title} is_open={is_open.clone()} {actions} {lang}>
                    <div>if !has_form { { qualifiers(view) } }</div>
                    if *is_open || has_form || view.groups.is_empty() && view.plot.is_none() && view.story.is_empty() { <p class="sec intro">{ &view.intro }</p> }
                    if *is_open { { assumptions(view, &details, lang, dispatch) } }
                    if *is_open || has_form || view.groups.is_empty() { <div class="controls">{ fields::all(&view.fields, dispatch) }</div> }
                    if view.offers_hosts { { declare_hosts(&is_open, &host_requests, lang) } }
                    { status(view) }
                    <div aria-live="polite">if view.question.as_ref().is_some_and(|it| *it != view.title) { <h2>{ &view.title }</h2> }</div>
                    <div>if has_form { { qualifiers(view) } }</div>
                    <div>{ for view.applied.iter().map(|it| card(it, &view.applied_warnings, &view.applied_script, lang, dispatch)) }</div>
                    <div>{ for view.groups.iter().enumerate().map(group) }</div>
                    <div class="plot">{ for view.plot.iter().map(|it| plot(it, lang)) }</div>
                    <div class="plot">{ for view.table.iter().map(table) }</div>
                    if !view.story.is_empty() { <ol class="found">{ for view.story.iter().map(|(at, step)| html! { <li><b>{ at }</b>{ " " }<span>{ step }</span></li> }) }</ol> }
                    <div>{ for view.notes.iter().map(|note| html! { <p class="note">{ note }</p> }) }</div>
                    { buttons(&view.buttons, dispatch) }
                    <p role="status" class="feedback">{ copied.message("what-if-copied").map(|id| word(lang, id)).unwrap_or_default() }</p>
                    if *is_open { { ManualPage::Check.link(lang) } }
                </TopicCard>
            </ContextProvider<Callback<Message>>>
        </section>
    }
}

fn qualifiers(view: &WhatIfView) -> Html {
    html! { <>{ for view.details.iter().map(|line| html! { <p class="qualifier">{ line }</p> }) }</> }
}

fn actions(view: &WhatIfView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        <>
            if view.fix.as_ref().is_some_and(|fix| !fix.steps.is_empty()) {
                <button class="btn pri" onclick={|_| browser::focus_on(".what-if .proposed h3")}>{ word(lang, "what-if-show-fix") }</button>
            }
            <>{ for view.run.iter().map(|it| button(it, dispatch)) }</>
        </>
    }
}

/// The button that leads to the field for hosts, among the assumptions under Details.
fn declare_hosts(
    is_open: &UseStateHandle<bool>,
    requests: &UseStateHandle<u32>,
    lang: Lang,
) -> Html {
    let (is_open, requests) = (is_open.clone(), requests.clone());
    let onclick = move |_: MouseEvent| {
        is_open.set(true);
        requests.set(*requests + 1);
    };
    html! { <p><button class="btn" {onclick}>{ word(lang, "what-if-declare-hosts") }</button></p> }
}

/// Opens the assumptions in `details` and focuses the field for hosts, whenever the returned number rises.
#[hook]
fn use_host_requests(details: &NodeRef) -> UseStateHandle<u32> {
    let (requests, details) = (use_state(|| 0), details.clone());
    use_effect_with(*requests, move |count| {
        if let Some(details) = details.cast::<web_sys::Element>().filter(|_| 0 < *count) {
            // This fails only for an invalid attribute name.
            _ = details.set_attribute("open", "");
            browser::focus("what-if-field-host");
        }
    });
    requests
}

/// A summary of the settings that the results depend on, which expands into their fields.
fn assumptions(
    view: &WhatIfView,
    details: &NodeRef,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <details ref={details}>
            <summary><b>{ word(lang, "what-if-assumptions") }</b>{ " " }{ &view.settings }</summary>
            <div class="controls">
                { fields::all(&view.assumption_fields, dispatch) }
                <button class="btn" onclick={dispatch.reform(|_| Message::WhatIf(WhatIfMessage::Run))}>{ word(lang, "what-if-run-with") }</button>
            </div>
            <ul>{ for view.assumptions.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
        </details>
    }
}

/// The status and the progress. The numbers are outside the live region, which would announce each change.
fn status(view: &WhatIfView) -> Html {
    html! {
        <div class="status">
            <p role="status" class={classes!(view.is_warning.then_some("wrn"))}>{ &view.status }</p>
            if let Some((done, total, text)) = &view.progress {
                <label><span class="sec">{ text }</span><progress value={done.to_string()} max={total.to_string()} /></label>
            }
        </div>
    }
}

fn plot(diagram: &Diagram, lang: Lang) -> Html {
    html! {
        <>
            <p class="mut">{ &diagram.title }</p>
            <Picture diagram={Shared::new(Some(diagram.clone()))} {lang} />
        </>
    }
}

fn card(
    fix: &FixCard,
    warnings: &[String],
    script: &str,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <section class="fix">
            <h3 tabindex="-1">{ &fix.title }</h3>
            <div role="status">{ for warnings.iter().map(|line| html! { <p class="risk"><IconView icon={Icon::Warning} />{ line }</p> }) }</div>
            if !fix.steps.is_empty() {
                <ol>{ for fix.steps.iter().map(|(what, effect)| html! { <li>{ what }<small>{ effect }</small></li> }) }</ol>
            }
            <div role="status">{ for fix.result.iter().map(|line| html! { <p>{ line }</p> }) }</div>
            { buttons(&fix.buttons, dispatch) }
            if !script.is_empty() { { script_block(script, lang, dispatch) } }
        </section>
    }
}

fn script_block(script: &str, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let on_press = |msg: Message| dispatch.reform(move |_: MouseEvent| msg.clone());
    let (copy, save) = (
        Message::Share(ShareMessage::Copy(script.into())),
        Message::WhatIf(WhatIfMessage::SaveFix(script.into())),
    );
    html! {
        <>
            <pre role="group" tabindex="0" aria-label={word(lang, "what-if-fix-script-label")}>{ script }</pre>
            <p class="row-of">
                <button class="btn" onclick={on_press(copy)}>{ word(lang, "what-if-copy-script") }</button>
                <button class="btn" onclick={on_press(save)}>{ word(lang, "what-if-save-script") }</button>
            </p>
        </>
    }
}
