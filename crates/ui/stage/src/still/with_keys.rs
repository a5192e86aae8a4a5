//! Renders the frames of a picture together with the keys on the ring.

use super::{PictureFrames, ReelDetails, RenderedFrames, ShotView, props};

/// Renders the captured frames. `details` holds the Redis keys and the diagram of each frame.
pub fn print(reel: &PictureFrames, details: &ReelDetails) -> RenderedFrames {
    let mut print = RenderedFrames::new(reel.look, details);
    for (index, shot) in reel.shots.iter().enumerate() {
        let renderer = yew::LocalServerRenderer::<ShotView>::with_props(props(
            reel,
            shot,
            details.scenes.get(index),
        ));
        print.add(shot, &futures::executor::block_on(renderer.hydratable(false).render()));
    }
    print
}
