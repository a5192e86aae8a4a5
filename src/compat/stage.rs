//! The released functions that draw the ring without a `DataView`. Keys are ticks there, instead of dots.

use crate::app::Session;
use crate::app::picture::stage::view::drawing::{self, Stage};
use crate::app::picture::stage::view::label_layout::LabelLayout;
use crate::app::picture::stage::view::node_text::{LabelSource, NodeDetails};
use crate::app::picture::stage::view::scene::Scene;
use crate::app::picture::stage::view::{node_labels, ring, slot_labels};
use crate::app::simulation::run::view::slot_owners;
use crate::app::view::animation::{self, PictureFrames, PictureOptions};
use crate::primitives::Slot;
use crate::protocol::internal::data::KeyScale;
use crate::protocol::internal::figure::ReelDetails;

/// Draws the stage, and returns the areas that later labels have to avoid.
pub fn draw(scene: &Scene<'_>) -> (Stage, LabelLayout) {
    let runs = &slot_owners::runs(scene.members, scene.service);
    let (mut stage, mut layout) = drawing::unlabelled(scene, runs, crate::sim::Place::Host, &[]);
    stage.tools = super::toolbar::of_scene(scene);
    let details = &|_| NodeDetails::default();
    let labels = LabelSource {
        scene,
        runs,
        part: None,
        hides_counts: false,
        is_figure: false,
        is_about_requests: false,
        fullest: None,
        details,
    };
    node_labels::draw(&labels, &mut stage, &mut layout);
    for named in slot_labels::of_keys(scene.keys) {
        named.draw(scene, &mut stage, &mut layout);
    }
    ring::label_slots(&labels, &mut stage, &mut layout);
    (stage, layout)
}

/// Replays a recording, given as a link or as a file's text, and captures its frames. The error is a sentence for the
/// user.
pub fn reel(recording: &str, look: PictureOptions) -> Result<PictureFrames, String> {
    animation::with_data(recording, look).map(with_ticks)
}

/// Captures the frames for the session's current moment, in the language and theme chosen for the embed.
pub fn session_reel(session: &Session, moves: bool) -> Option<PictureFrames> {
    animation::session_with_data(session, moves).map(with_ticks)
}

fn with_ticks((mut reel, details): (PictureFrames, ReelDetails)) -> PictureFrames {
    for (shot, data) in reel.shots.iter_mut().zip(details.scenes.into_iter().map(|it| it.data)) {
        for dot in data.ring.iter().filter(|it| it.scale == KeyScale::Named).flat_map(|it| &it.dots)
        {
            let (name, slot) = (String::from_utf8_lossy(&dot.key).into_owned(), Slot::of(&dot.key));
            let path = slot_labels::tick(&shot.stage, slot);
            let tip_at = (dot.at.x, dot.at.y);
            shot.stage.keys.push(ring::KeyTick {
                says: name.clone(),
                name,
                slot: slot.number(),
                path,
                tip_at,
            });
        }
    }
    reel
}
