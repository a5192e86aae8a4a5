//! The released text column beside the stage. It shows one subject at a time, such as a lesson, a topic, the narration
//! or the tour, chosen by priority.

use crate::actions::ActionRows;
use crate::banners::BannerSource;
use crate::builder::Builder;
use crate::class::ClassPanel;
use crate::course::CourseOffer;
use crate::diagnosis::DiagnosisCard;
use crate::hashing::HashSteps;
use crate::hints::{client_side, pace_buttons};
use crate::narration::NarrationView;
use crate::partition::PartitionNoteView;
use crate::shared::Shared;
use crate::status::Status;
use crate::steps::{NextStep, StepsList};
use crate::story_card::StoryCardView;
use crate::term::RichText;
use crate::{application, browser};
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::internal::Message;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::NarrationPace;
use slotlab_protocol::view::actions::Advice;
use slotlab_protocol::view::builder::BuildView;
use slotlab_protocol::view::caption::Caption;
use slotlab_protocol::view::class::ClassView;
use slotlab_protocol::view::hashing::HashView;
use slotlab_protocol::view::hints::Hints;
use slotlab_protocol::view::narration::Narration;
use slotlab_protocol::view::partition::PartitionNote;
use slotlab_protocol::view::share::GuestCard;
use slotlab_protocol::view::steps::StepsView;
use slotlab_protocol::view::story_card::StoryCard;
use slotlab_ui_kit::internal::{ContextParts, use_context_parts, use_dispatch};
use yew::prelude::*;

/// Properties of [`Lead`].
#[derive(Clone, Properties, PartialEq)]
pub struct LeadProps {
    /// The task that the embedding article sets for its reader.
    pub task: Option<String>,
    /// Whether the author has a draft exercise to return to.
    #[prop_or_default]
    pub drafting: bool,
    /// Whether there is an assignment to go back to.
    #[prop_or_default]
    pub has_assignment: bool,
    /// The open lesson, which replaces the other content.
    pub class: Shared<Option<ClassView>>,
    /// The topic "Hash a key", while it is open.
    #[prop_or_default]
    pub hashing: Option<Shared<Option<HashView>>>,
    /// The topic "Build a cluster", while it is open.
    #[prop_or_default]
    pub builder: Option<Shared<Option<BuildView>>>,
    /// The notes above the narration.
    #[prop_or_default]
    pub hints: Option<Shared<Hints>>,
    /// The narration's pace, where it can be chosen.
    #[prop_or_default]
    pub pace: Option<NarrationPace>,
    /// Describes the open run, if it is not the user's own.
    pub guest: Shared<Option<GuestCard>>,
    /// Advice that needs the user's action: about a new server, or about problems in a pasted cluster.
    pub advice: Shared<Option<Advice>>,
    /// The chapter of a failure that is being narrated.
    pub telling: Shared<Option<Narration>>,
    /// The summary of the last narrated failure.
    pub card: Shared<Option<StoryCard>>,
    /// The steps of the introductory tour, unless it was closed.
    pub steps: Shared<Option<StepsView>>,
    /// The explanation of a partition line, if there is one.
    pub partition: Shared<Option<PartitionNote>>,
    /// The caption that describes the latest event.
    pub caption: Shared<Caption>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The text column.
#[component]
pub fn Lead(props: &LeadProps) -> Html {
    let dispatch = use_dispatch(&props.on_msg);
    let LeadProps { telling, task, lang, on_msg, .. } = props;
    let context = use_context_parts();
    use_scroll_to_top(
        context.application.is_none().then(|| subject(props)),
        has_diagnosis(&context),
    );
    let hashing = hash_view(props);
    if let Some(builder) = props.builder.as_ref().filter(|it| it.is_some()) {
        return html! {
            <section class="lead" aria-label={word(*lang, "lead")}>
                { for task.iter().filter(|it| !it.is_empty()).map(|task| html! { <p class="task">{ task }</p> }) }
                <Builder {builder} lang={*lang} {on_msg} />
            </section>
        };
    }
    if let (Some(class), None) = (&*props.class, hashing) {
        let telling = telling.clone();
        return html! {
            <section class="lead" aria-label={word(*lang, "lead")}>
                <ClassPanel class={class.clone()} {telling} lang={*lang} {on_msg} />
            </section>
        };
    }
    narration(props, &context, &dispatch)
}

/// Scrolls to the top for each new subject, unless the learner is reading something else.
#[hook]
fn use_scroll_to_top(subject: Option<String>, is_reading: bool) {
    use_effect_with(subject, move |_| {
        if !is_reading {
            browser::to_top();
        }
    });
}

fn has_diagnosis(context: &ContextParts) -> bool {
    context.diagnosis.iter().any(|it| it.card.is_some())
}

/// The column outside lessons and the builder.
fn narration(props: &LeadProps, context: &ContextParts, dispatch: &Callback<Message>) -> Html {
    let LeadProps { telling, card, caption, lang, on_msg, .. } = props;
    let told = drawing_note(props).is_some()
        || context.application.is_some()
        || hash_view(props).is_none() && (telling.is_some() || card.is_some());
    let has_progress = context.course.progress.iter().any(|(done, _)| 0 < *done);
    html! {
        <section class={classes!("lead", told.then_some("told"), has_progress.then_some("has-progress"))} tabindex="-1" aria-label={word(*lang, "lead")}>
            { banners(props, context, dispatch) }
            { advice_and_notes(props) }
            { story(props, context, dispatch) }
            <DiagnosisCard lang={*lang} {on_msg} />
            <Status {caption} />
            if offers_course(props, context) { <CourseOffer lang={*lang} {on_msg} /> }
        </section>
    }
}

fn hash_view(props: &LeadProps) -> Option<&HashView> {
    props.hashing.as_deref()?.as_ref()
}

fn drawing_note(props: &LeadProps) -> Option<&PartitionNote> {
    props.partition.as_ref().filter(|note| note.drawing)
}

fn shown_hints(props: &LeadProps) -> Option<&Hints> {
    props.hints.as_deref().filter(|_| hash_view(props).is_none())
}

fn banners(props: &LeadProps, context: &ContextParts, dispatch: &Callback<Message>) -> Html {
    let banners = BannerSource {
        task: props.task.as_deref(),
        guest: &props.guest,
        hints: shown_hints(props),
        has_assignment: props.has_assignment,
        is_drafting: props.drafting,
        lang: props.lang,
    };
    banners.view(context, &props.on_msg, dispatch)
}

/// Lost writes, and notes on the cluster.
fn notes(hints: &Hints) -> Html {
    html! {
        <div class="cluster-notes">
            if let Some(text) = &hints.lost_writes { <p class="lost" role="alert"><RichText text={text.clone()} /></p> }
            { for hints.notes.iter().map(|text| html! { <p role="status"><RichText text={text.clone()} /></p> }) }
        </div>
    }
}

fn advice_and_notes(props: &LeadProps) -> Html {
    let LeadProps { advice, telling, on_msg, .. } = props;
    let (draws, hints) = (drawing_note(props), shown_hints(props));
    html! {
        <>
            if let Some(advice) = advice.as_ref().filter(|_| draws.is_none() && telling.is_none()) {
                <div class="advice" role="status">
                    <p>{ &advice.says }</p>
                    <ActionRows deeds={advice.deeds.clone()} {on_msg} />
                </div>
            }
            { for hints.filter(|_| draws.is_none()).map(notes) }
        </>
    }
}

/// The main content: the subject with the highest priority.
fn story(props: &LeadProps, context: &ContextParts, dispatch: &Callback<Message>) -> Html {
    let LeadProps { advice, telling, card, steps, partition, lang, on_msg, .. } = props;
    let steps = steps.as_ref();
    let (hashing, draws, hints) = (hash_view(props), drawing_note(props), shown_hints(props));
    html! {
        <>
            { for hints.map(|hints| client_side(hints, *lang, on_msg)) }
            if let Some(note) = draws {
                <PartitionNoteView note={note.clone()} {on_msg} />
            } else if let Some(view) = hashing {
                <HashSteps view={view.clone()} lang={*lang} {on_msg} />
            } else if let Some(view) = &*context.application {
                <application::ApplicationCard view={view.clone()} sides={Html::default()} lang={*lang} {on_msg} />
            } else if telling.is_some() {
                <NarrationView {telling} lang={*lang} on_msg={on_msg.clone()} />
                { for props.pace.map(|pace| pace_buttons(pace, context.playground.is_none(), *lang, on_msg)) }
            } else if card.is_some() {
                <StoryCardView {card} lang={*lang} {on_msg} />
                { next_step(steps, *lang, on_msg) }
            } else if let Some(note) = &**partition {
                <PartitionNoteView note={note.clone()} {on_msg} />
                { next_step(steps, *lang, on_msg) }
            } else if let (Some(steps), None) = (steps, &**advice) {
                <StepsList steps={steps.clone()} lang={*lang} {on_msg} />
            }
            if draws.is_none() && !context.offers.libraries.is_empty() { { application::picker(&context.offers.libraries, *lang, on_msg, dispatch) } }
        </>
    }
}

/// Whether to offer the course, which is only while nothing else needs attention.
fn offers_course(props: &LeadProps, context: &ContextParts) -> bool {
    context.playground.is_some()
        && context.application.is_none()
        && props.hashing.as_deref().is_none_or(Option::is_none)
        && props.telling.is_none()
        && props.partition.is_none()
        && props.advice.is_none()
        && !has_diagnosis(context)
}

/// The tour's next step, shown below other content so that a started tour can continue.
fn next_step(steps: Option<&StepsView>, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    html! { if let Some(steps) = steps.filter(|it| it.goes_on) { <NextStep steps={steps.clone()} {lang} {on_msg} /> } }
}

/// A key that identifies the column's subject. When it changes, the column scrolls to the top.
fn subject(
    LeadProps { class, telling, card, steps, partition, hashing, builder, .. }: &LeadProps,
) -> String {
    if builder.as_deref().is_some_and(Option::is_some) {
        return "builder".into();
    }
    if hashing.as_deref().is_some_and(Option::is_some) {
        return "hashing".into();
    }
    if let Some(class) = &**class {
        // Seeking to a moment of the outcome leaves this key unchanged, and so keeps the scroll position.
        let way = class.main.as_ref().map(|main| main.label.as_str());
        return format!("{} {}", class.title, way.unwrap_or_default());
    }
    let drawing = partition.iter().any(|note| note.drawing);
    let chapter = telling.iter().map(|telling| telling.title.clone()).filter(|_| !drawing);
    // A summary card is identified by its story, because its title changes when a figure seeks to its moment.
    let told = chapter.chain(card.iter().map(|card| format!("card {}", card.story)));
    let line = partition.iter().map(|_| "line".to_owned());
    let calm = line.chain(steps.iter().map(|steps| steps.nth.clone()));
    told.chain(calm).next().unwrap_or_default()
}
