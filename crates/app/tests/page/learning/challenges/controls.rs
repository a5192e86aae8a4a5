//! Tests that each challenge can be solved at its par score with its own buttons, following the steps in
//! `controls.txt`.

use crate::parallel;
use crate::tab::Tab;
use serde_json::{Value, json};
use slotlab_app::formats::parse_article_line;
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage, SelectionMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::nodes_panel::NodesMessage;

/// The first object in a tree for which a condition holds.
fn find<'a>(value: &'a Value, holds: &dyn Fn(&Value) -> bool) -> Option<&'a Value> {
    match value {
        Value::Object(_) if holds(value) => Some(value),
        Value::Object(fields) => fields.values().find_map(|it| find(it, holds)),
        Value::Array(items) => items.iter().find_map(|it| find(it, holds)),
        _ => None,
    }
}

/// The message of an enabled button in the menu or a panel.
fn button(tab: &Tab, label: &str) -> Option<Message> {
    let page = tab.view();
    let views = json!([page.node_menu, page.nodes_panel, page.failures_panel, page.pins]);
    let button = find(&views, &|it| it["label"] == label && !it["message"].is_null())?;
    serde_json::from_value(button["message"].clone()).ok()
}

fn step(tab: &mut Tab, line: &str, id: &str) {
    let (verb, rest) = line.split_once(' ').unwrap_or((line, ""));
    match verb {
        "menu" => tab.send(SelectionMessage::OpenMenu(tab.node(rest))),
        "press" => {
            tab.send(button(tab, rest).unwrap_or_else(|| panic!("{id}: {line}")));
            tab.send(SelectionMessage::CloseMenu);
        }
        "absent" => assert_eq!(button(tab, rest), None, "{id}"),
        "first" => tab.send(Message::Nodes(NodesMessage::SetFirst(rest.into()))),
        "last" => tab.send(Message::Nodes(NodesMessage::SetLast(rest.into()))),
        "target" => tab.send(Message::Nodes(NodesMessage::SetTarget(tab.node(rest)))),
        "key-by-key" => tab.send(Message::Nodes(NodesMessage::SetKeyByKey(true))),
        // Seconds of wall time, without pressing Play.
        "idle" => tab.browser.wait(&mut tab.session, rest.parse().expect(line)),
        "play" => tab.send(PlaybackMessage::TogglePlay),
        "submit" => tab.send(Message::Lessons(LessonsMessage::RunLine(parse_article_line(line)))),
        "score" => {
            let at = tab.session.lessons.active.as_ref().expect(id);
            assert_eq!(
                at.phase,
                PartPhase::Solved,
                "{id}: {:?}",
                tab.view().lesson_part.map(|it| it.body)
            );
            let best = &json!(at)["best"]["0"];
            assert_eq!(best["score"].to_string(), rest, "{id}");
            assert!(best["work"].is_object(), "{id}: too large to share or to grade");
        }
        "unsolved" => {
            let at = tab.session.lessons.active.as_ref().expect(id);
            assert_eq!(
                (at.phase, &json!(at)["best"]["0"]),
                (PartPhase::Working, &Value::Null),
                "{id}"
            );
        }
        _ => panic!("{id}: {line}"),
    }
}

#[test]
fn the_panels_reach_par_without_haste() {
    let text =
        std::fs::read_to_string("tests/page/learning/challenges/controls.txt").expect("a file");
    let only = std::env::var("ONLY").unwrap_or_default();
    let routes = text.split("\n\n").filter_map(|it| it.split_once('\n'));
    let routes: Vec<_> = routes.filter(|(id, _)| id.contains(&only)).collect();
    parallel::map(&routes, |(id, lines)| {
        let mut tab = Tab::new();
        tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
        tab.send(Message::Lessons(LessonsMessage::Enter((*id).into())));
        lines.lines().for_each(|line| step(&mut tab, line, id));
    });
}
