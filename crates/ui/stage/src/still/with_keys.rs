//! Renders the frames of a picture together with the keys on the ring.

use super::{DataView, PictureFrames, RenderedFrames, ShotView, props};

/// Renders the captured frames. `data` holds the Redis keys of each frame.
pub fn print(reel: &PictureFrames, data: &[DataView]) -> RenderedFrames {
    let mut print = RenderedFrames::new(reel.look.theme);
    for (index, shot) in reel.shots.iter().enumerate() {
        let renderer =
            yew::LocalServerRenderer::<ShotView>::with_props(props(reel, shot, data.get(index)));
        print.add(shot, &futures::executor::block_on(renderer.hydratable(false).render()));
    }
    print
}
