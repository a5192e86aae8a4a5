//! Builds one page of the Requests view's searchable list: the request history, a node's keys, or the elements of a
//! value.

use super::scene::Scene;
use super::{captions, keys};
use crate::numbers::with_separators;
use crate::simulation::requests::list::{List, PAGE_ROWS, Row, Subject};
use crate::simulation::requests::text;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::requests::{RequestFilter, RequestsMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::SearchList;

const FILTERS: [(RequestFilter, &str); 3] = [
    (RequestFilter::All, "requests-filter-all"),
    (RequestFilter::Typed, "requests-filter-typed"),
    (RequestFilter::Problems, "requests-filter-problems"),
];

pub(super) fn draw(scene: &Scene, list: &List) -> SearchList {
    let mut view = SearchList::default();
    let (id, node, key) = match &list.subject {
        Subject::Requests(active_filter) => {
            let choice = |(filter, id)| Button {
                is_on: filter == *active_filter,
                ..scene.choice(id, RequestsMessage::ListRequests(filter))
            };
            view.filters = FILTERS.map(choice).into();
            ("requests-list", String::new(), String::new())
        }
        Subject::Keys(node) => ("requests-key-list", scene.name(*node), String::new()),
        Subject::Value(node, key) => {
            view.filters =
                vec![scene.choice("requests-all-keys", RequestsMessage::ListKeys(*node))];
            ("requests-value", scene.name(*node), text::argument(key))
        }
    };
    view.title = scene.text(id, &[("node", node.into()), ("key", key.into())]);
    view.label = scene.word(&format!("{id}.search"));
    view.query.clone_from(&list.query);
    let shown = list.rows.iter().skip(list.page * PAGE_ROWS).take(PAGE_ROWS);
    view.rows = shown.filter_map(|it| row(scene, list, it)).collect();
    view.summary = summary(scene, list);
    if 0 < list.last_page() {
        let page = |(id, page): (&str, usize)| {
            let msg = (page != list.page).then(|| RequestsMessage::Page(page).into());
            Button { label: scene.word(id), message: msg, ..Button::default() }
        };
        let (previous, next) = (list.page.saturating_sub(1), list.last_page().min(list.page + 1));
        view.pages = [
            ("requests-previous", previous),
            ("requests-next", next),
            ("requests-last", list.last_page()),
        ]
        .map(page)
        .into();
    }
    view
}

fn summary(scene: &Scene, list: &List) -> String {
    let (first, total) = (list.page * PAGE_ROWS, list.rows.len());
    let args = [
        ("first", with_separators(first + 1).into()),
        ("last", with_separators(total.min(first + PAGE_ROWS)).into()),
        ("total", with_separators(total).into()),
        ("time", scene.time(list.world.now()).into()),
    ];
    let rows = scene.text(if total == 0 { "requests-none-found" } else { "requests-rows" }, &args);
    let is_partial =
        matches!(list.subject, Subject::Requests(_)) && 0 < list.world.history().dropped();
    if is_partial { format!("{rows} {}", scene.word("requests-dropped")) } else { rows }
}

fn row(scene: &Scene, list: &List, row: &Row) -> Option<([String; 3], Option<Message>)> {
    Some(match row {
        Row::Request(number) => {
            let operation = list.world.history().numbered(*number)?;
            let (outcome, _) = captions::outcome(scene, &list.world, operation);
            let result = captions::result(scene, operation);
            let outcome = if result.is_empty() { outcome } else { format!("{outcome}: {result}") };
            let cells =
                [scene.time(operation.started_at), text::command(&operation.command), outcome];
            (cells, Some(RequestsMessage::Follow(*number).into()))
        }
        Row::Key(node, key) => {
            let slot = scene.text("requests-slot", &[("slot", Slot::of(key).to_string().into())]);
            let cells = [slot, text::argument(key), keys::summary(scene, &list.world, *node, key)?];
            (cells, Some(RequestsMessage::ShowValue(*node, key.to_vec()).into()))
        }
        Row::Item(name, item) => ([name.clone(), item.clone(), String::new()], None),
    })
}
