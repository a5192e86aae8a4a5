//! A class's plan, on the screen and on paper.

use slotlab_ui_protocol::view::classes::{ClassPlan, PlanChapter, PlanList, PlanScreen};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use yew::prelude::*;

/// Renders a plan and a copy for printing. The copy is a child of the body, because the dialog would clip it to one
/// page.
pub(super) fn plan(plan: &ClassPlan) -> Html {
    let article = html! {
        <article class="class-plan">
            <h3>{ &plan.title }</h3>
            <p class="class-summary">{ &plan.summary }</p>
            <p>{ rich(&plan.intro) }</p>
            { list("h4", &plan.goals) }
            { for plan.chapters.iter().map(chapter) }
            { list("h4", &plan.homework) }
        </article>
    };
    let body = web_sys::window().and_then(|window| window.document()?.body());
    let paper = html! { <div class="class-paper" data-theme="light">{ article.clone() }</div> };
    html! { <>{ article }{ for body.map(|body| create_portal(paper, body.into())) }</> }
}

fn chapter(chapter: &PlanChapter) -> Html {
    html! {
        <div class="class-chapter">
            <h4><span>{ &chapter.time }</span>{ " " }{ &chapter.title }{ " " }<small>{ rich(&chapter.question) }</small></h4>
            if !chapter.screens.is_empty() { <div>{ for chapter.screens.iter().map(screen) }</div> }
            if !chapter.notes.items.is_empty() || !chapter.mistakes.items.is_empty() {
                <div>{ list("h5", &chapter.notes) }{ list("h5", &chapter.mistakes) }</div>
            }
        </div>
    }
}

fn screen(screen: &PlanScreen) -> Html {
    let question = |it: &PlanList| html! { <><p class="class-question">{ rich(&it.title) }</p><ol type="A">{ items(it) }</ol></> };
    html! {
        <>
            <h5>{ &screen.title }</h5>
            { for screen.paragraphs.iter().map(|it| html! { <p>{ rich(it) }</p> }) }
            { for screen.questions.iter().map(question) }
        </>
    }
}

fn list(heading: &'static str, list: &PlanList) -> Html {
    html! { if !list.items.is_empty() { <@{heading}>{ rich(&list.title) }</@><ul>{ items(list) }</ul> } }
}

fn items(list: &PlanList) -> Html {
    list.items.iter().map(|it| html! { <li>{ rich(it) }</li> }).collect()
}

/// Renders rich text with glossary terms as plain words.
pub(super) fn rich(text: &Rich) -> Html {
    let piece = |piece: &RichPiece| match piece {
        RichPiece::Text(text) | RichPiece::Term { text, .. } => Html::from(text.clone()),
        RichPiece::Code(code) => html! { <code>{ code }</code> },
    };
    text.0.iter().map(piece).collect()
}
