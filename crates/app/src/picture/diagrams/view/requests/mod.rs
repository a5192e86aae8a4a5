//! Draws the Requests view: a client with its slot map, the nodes with their keys, and the hops of one request between
//! them.
//!
//! `scene` and `shards` collect the data. `horizontal`, `vertical` and `fixed` are the layouts, and the other modules
//! draw the parts.

mod arrows;
mod captions;
mod client_card;
mod drawing;
mod fixed;
mod horizontal;
mod keys;
mod lists;
mod node_card;
mod scene;
mod shards;
mod slot_map;
mod tables;
mod vertical;

use super::live::LiveCluster;
use crate::formats::part_view::Control;
use crate::simulation::requests::Requests;
use crate::simulation::requests::hops::Hop;
use crate::simulation::requests::index::is_typed;
use drawing::Drawing;
use scene::Scene;
use slotlab_ui_protocol::messages::requests::{RequestFilter, RequestsMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, StepStrip};

/// In a narrower picture the hops run vertically. In pixels.
const MIN_HORIZONTAL: f64 = 700.0;

#[inline(never)]
pub(super) fn draw(cluster: &LiveCluster, state: &Requests) -> Diagram {
    let (scene, frame) = (Scene::new(cluster, state), cluster.frame);
    let (title, status) = captions::caption(&scene);
    let mut diagram = Diagram { title, status, buttons: buttons(&scene), ..Diagram::default() };
    if frame.is_text {
        diagram.tables = tables::draw(&scene);
    } else {
        let mut drawing = Drawing::default();
        let draw = if frame.width < MIN_HORIZONTAL { vertical::draw } else { horizontal::draw };
        let fixed = frame.is_lesson.then(|| fixed::draw(&scene, &mut drawing)).flatten();
        diagram.size = (frame.width, fixed.unwrap_or_else(|| draw(&scene, &mut drawing)));
        (diagram.shapes, diagram.targets) = drawing.finish();
    }
    diagram.shapes.push(Shape::Steps(Box::new(step_strip(&scene))));
    diagram
        .shapes
        .extend(state.list.as_ref().map(|list| Shape::List(Box::new(lists::draw(&scene, list)))));
    diagram
}

fn step_strip(scene: &Scene) -> StepStrip {
    let position = scene.state.position();
    let is_playing = position.is_some_and(|(_, is_playing)| is_playing);
    let step = |(index, hop): (usize, &Hop)| Button {
        is_on: index + 1 == scene.shown_hops().len(),
        ..Button::new(captions::name(scene, hop), RequestsMessage::Hop(index))
    };
    let label = match position {
        Some((_, true)) => "requests-pause",
        Some((hop, false)) if hop + 1 < scene.hops.len() => "requests-play",
        _ => "requests-again",
    };
    let steps = scene.hops.iter().enumerate().map(step).collect();
    let mut strip = StepStrip { steps, ..StepStrip::default() };
    strip.play = scene
        .operation
        .map(|_| Button { is_on: is_playing, ..scene.choice(label, RequestsMessage::TogglePlay) });
    strip.is_announced =
        position.is_some() || !scene.state.clock.is_running || scene.operation.is_none_or(is_typed);
    // In a lesson the prompt takes the place of the hops.
    if scene.cluster.part.offers(Control::Prompt) {
        (strip.steps, strip.play) = (Vec::new(), None);
    }
    strip
}

fn buttons(scene: &Scene) -> Vec<Button> {
    let has_application = scene.state.index.calls(scene.world.history()).next().is_some();
    let mut buttons = Vec::new();
    if scene.state.position().is_some() {
        buttons.push(scene.choice("requests-present", RequestsMessage::ShowLatest));
    } else if has_application && scene.operation.is_some_and(is_typed) {
        buttons.push(scene.choice("requests-application", RequestsMessage::FollowApplication));
    }
    buttons
        .push(scene.choice("requests-history", RequestsMessage::ListRequests(RequestFilter::All)));
    buttons
}
