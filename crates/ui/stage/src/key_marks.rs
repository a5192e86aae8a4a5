//! Marks the slots of the hashed keys and of the key list on the ring. The text beside the stage gives the same
//! information.

use slotlab_ui_protocol::view::hashing::RingMarks;
use yew::prelude::*;

/// A layer over the stage. Not inlined, so that it stays out of the code that the first screen needs.
#[inline(never)]
pub fn layer(marks: &RingMarks) -> Html {
    html! {
        <svg class="key-marks" aria-hidden="true">
            { for marks.ticks.iter().map(|(master, path)| html! { <path class={master.hue} d={path.clone()} /> }) }
            <path class="pointer-under" d={marks.pointers.clone()} />
            <path class="pointer" d={marks.pointers.clone()} />
            <text transform={marks.center.translate()} y="5">{ &marks.label }</text>
        </svg>
    }
}
