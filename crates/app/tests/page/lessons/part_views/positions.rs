//! Nodes keep their positions within a part, in every built-in lesson.

use super::pictures::{LAPTOP, PHONE};
use crate::lessons::{begin, does};
use crate::parallel;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{Lesson, Task};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::diagram::{Shape, Target};
use slotlab_ui_protocol::view::point::Point;
use std::collections::BTreeMap;

/// In pixels.
const TOLERANCE: f64 = 1.0;

/// The successive positions of each node, by lesson, part, view, stage width and name.
type Positions = BTreeMap<String, Vec<Point>>;

fn position(target: Target) -> Option<(String, Point)> {
    target.shapes.into_iter().find_map(|shape| match shape {
        Shape::Text(class, at, name) if class.starts_with("mark-name mono") => Some((name, at)),
        _ => None,
    })
}

fn record(session: &mut Session, part: &str, positions: &mut Positions) {
    for size in [LAPTOP, PHONE] {
        session.page.stage_size = size;
        let view = view::of(session);
        let picture = view.diagram.as_ref().map(|_| view.navigation.view);
        let nodes: Vec<_> = match view.diagram {
            Some(diagram) => diagram.targets.into_iter().filter_map(position).collect(),
            None => view.stage.discs.into_iter().map(|disc| (disc.name, disc.at)).collect(),
        };
        for (name, at) in nodes {
            let own = positions.entry(format!("{part} {picture:?} {} {name}", size.0)).or_default();
            if own.last().is_none_or(|last| TOLERANCE < last.distance(at)) {
                own.push(at);
            }
        }
    }
}

fn play(lesson: &Lesson) -> Positions {
    let (mut browser, mut session) = begin(Lang::En, &lesson.id);
    let mut positions = Positions::new();
    for (index, part) in lesson.parts.iter().enumerate() {
        let at = format!("{} {}", lesson.id, index + 1);
        record(&mut session, &at, &mut positions);
        match &part.task {
            Task::Read => {}
            Task::Predict(_) => {
                for msg in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd] {
                    browser.send(&mut session, Message::Lessons(msg));
                    // The hops of a request play in this time.
                    for _ in 0..4 {
                        browser.wait(&mut session, 1);
                        record(&mut session, &at, &mut positions);
                    }
                }
            }
            Task::Exercise(exercise) => {
                for line in exercise.solution.chunks(1) {
                    does(&mut browser, &mut session, line, &at);
                    record(&mut session, &at, &mut positions);
                }
            }
        }
        browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    }
    positions
}

#[test]
fn no_node_moves_within_a_part() {
    let lessons = parallel::map(&crate::lessons::library(), play);
    assert!(lessons.iter().all(|positions| !positions.is_empty()));
    let moved: Vec<String> = (lessons.iter().flatten().filter(|(_, path)| 1 < path.len()))
        .map(|(node, path)| format!("{node}: {:?}", Vec::from_iter(path.iter().map(|it| it.svg()))))
        .collect();
    assert!(moved.is_empty(), "{}", moved.join("\n"));
}
