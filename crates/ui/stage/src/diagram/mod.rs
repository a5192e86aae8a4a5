//! A diagram on the stage: its title, its picture or tables, and the status line with its controls.

mod list;
mod picture;
mod slot_grid;
mod steps;

pub(crate) use picture::{Picture, exported, shape};
use slotlab_common::i18n::Lang;
use slotlab_ui_kit::buttons::{self, DropDown};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::diagram::{Diagram, Table};
use web_sys::Element;
use yew::prelude::*;

/// Within this many pixels of its end, a growing diagram keeps scrolling to the end.
const NEAR_END: i32 = 48;

/// Properties of [`DiagramView`].
#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    /// The diagram, if one is open.
    pub diagram: Shared<Option<Diagram>>,
    /// The language.
    pub lang: Lang,
}

/// The diagram.
#[component]
pub fn DiagramView(DiagramProps { diagram: shared, lang }: &DiagramProps) -> Html {
    let dispatch = use_dispatch();
    let scroller = use_node_ref();
    let growing = shared.as_ref().filter(|it| it.header.is_some()).map(|it| it.size);
    let onscroll = use_follow_end(&scroller, growing);
    let Some(diagram) = &**shared else { return Html::from("") };
    let menu = |(label, choices): &(String, Vec<_>)| {
        html! { <DropDown key={label.clone()} label={label.clone()} choices={choices.clone()} /> }
    };
    let body = html! {
        <div class="diagram-scroll" ref={scroller} {onscroll} tabindex={diagram.targets.iter().all(picture::is_static).then_some("0")}>
            if 0.0 < diagram.size.0 { <Picture diagram={shared} lang={*lang} /> }
            { for diagram.tables.iter().map(table) }
        </div>
    };
    if let Some(strip) = diagram.steps() {
        return steps::view(diagram, strip, body, *lang, &dispatch);
    }
    html! {
        <div class="diagram">
            if !diagram.title.is_empty() { <h2>{ &diagram.title }</h2> }
            { body }
            if !diagram.title.is_empty() {
                <div class="diagram-foot">
                    <p role="status">{ &diagram.status }</p>
                    <>{ for diagram.menus.iter().map(menu) }</>
                    { for diagram.buttons.iter().map(|it| buttons::button(it, &dispatch)) }
                </div>
            }
        </div>
    }
}

/// Scrolls to the end when `size` changes, unless the user has scrolled away from it. Returns the scroll handler.
#[hook]
fn use_follow_end(scroller: &NodeRef, size: Option<(f64, f64)>) -> Callback<Event> {
    let follows = use_mut_ref(|| true);
    let (element, is_following) = (scroller.clone(), follows.clone());
    use_effect_with(size, move |size| {
        if let Some(element) =
            element.cast::<Element>().filter(|_| size.is_some() && *is_following.borrow())
        {
            element.set_scroll_top(element.scroll_height());
        }
    });
    let element = scroller.clone();
    Callback::from(move |_| {
        if let Some(it) = element.cast::<Element>() {
            follows.replace(it.scroll_height() - it.scroll_top() - it.client_height() < NEAR_END);
        }
    })
}

pub(crate) fn table(table: &Table) -> Html {
    let row = |cells: &Vec<String>| {
        html! {
            <tr>
                { for cells.iter().take(1).map(|cell| html! { <th scope="row">{ cell }</th> }) }
                { for cells.iter().skip(1).map(|cell| html! { <td>{ cell }</td> }) }
            </tr>
        }
    };
    html! {
        <table>
            <caption>{ &table.caption }</caption>
            <thead><tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>{ for table.rows.iter().map(row) }</tbody>
        </table>
    }
}
