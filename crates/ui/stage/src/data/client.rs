//! Draws what the client sends: its streams below the nodes, and the hops of a request above them.

use crate::diagram::shape;
use slotlab_ui_protocol::view::data::{ClientDrawing, HopAnimation, StreamBand};
use slotlab_ui_protocol::view::point::Point;
use yew::prelude::*;

/// The streams, and the client's map on top of them.
pub(super) fn streams(client: &ClientDrawing) -> Html {
    let band = |it: &StreamBand| {
        let state = it.is_failing.then_some("failing");
        html! {
            <g key={format!("{} {}", it.node.0, it.is_failing)} transform={it.transform.clone()}>
                <path class={classes!("stream", it.hue, state)} d={format!("M0 0H{:.1}", it.length)} stroke-width={it.width.to_string()} />
                <path class={classes!("stream-marks", it.hue, state, client.is_flowing.then_some("flowing"))} d={it.marks.clone()} />
            </g>
        }
    };
    html! {
        <>
            <>{ for client.streams.iter().map(band) }</>
            <>{ for client.map.iter().map(shape) }</>
        </>
    }
}

pub(super) fn hops(client: &ClientDrawing) -> Html {
    let arrived_count =
        client.hops.len() - usize::from(client.hop_animation.is_some()).min(client.hops.len());
    let (done, ahead) = client.hops.split_at(arrived_count);
    let moves_label = client.hop_animation.as_ref().is_some_and(|it| it.moves_label);
    let labelled = if moves_label { done } else { &client.hops[..] };
    html! {
        <>
            <>{ for done.iter().flat_map(|it| &it.arrows).map(shape) }</>
            <>{ for labelled.iter().flat_map(|it| &it.label).map(shape) }</>
            if let Some(it) = &client.hop_animation {
                <g class="hop-ahead">{ for ahead.iter().flat_map(|it| &it.arrows).map(shape) }</g>
                <>{ for it.paths.iter().enumerate().map(|(index, path)| hop_animation(it, index, *path)) }</>
            }
        </>
    }
}

/// The style sheet moves a group by one unit. The transforms around it make that unit the hop's path, and those inside
/// undo them for the label.
fn hop_animation(animation: &HopAnimation, index: usize, (from, to): (Point, Point)) -> Html {
    let (length, degrees) =
        (from.distance(to).max(1.0), (to.y - from.y).atan2(to.x - from.x).to_degrees());
    let class = classes!(
        "hop-travel",
        animation.is_slow.then_some("slow"),
        animation.is_fast.then_some("fast")
    );
    html! {
        <g key={format!("{:?} {index}", animation.id)} transform={format!("{} rotate({degrees:.1}) scale({length:.1})", from.translate())}>
            <g {class}>
                <g transform={format!("scale({:.6}) rotate({:.1})", 1.0 / length, -degrees)}>{ for animation.shapes.iter().map(shape) }</g>
            </g>
        </g>
    }
}
