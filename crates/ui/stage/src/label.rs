//! Draws a text label on the stage, with an optional pill background and leader line.

use slotlab_ui_protocol::view::labels::Label;
use yew::prelude::*;

/// Renders a label at the position that the view computed.
pub(crate) fn label(label: &Label) -> Html {
    let area = label.area;
    html! {
        <>
            if let Some((from, to)) = label.leader_line {
                <path class={label.pill.map_or("key-callout".into(), |pill| format!("tail tag-{pill}"))} d={format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)} />
            }
            if let Some(pill) = label.pill {
                <rect class={format!("tag-{pill}")} x={area.x.to_string()} y={area.y.to_string()}
                    width={area.width.to_string()} height={area.height.to_string()}
                    rx={(area.height / 2.0).to_string()} />
            }
            { for label.lines.iter().map(|line| html! {
                <text class={classes!(line.typeface.class(), line.tone, label.anchor.class(), label.pill.is_none().then_some("halo"))}
                    x={format!("{:.1}", line.at.x)} y={format!("{:.1}", line.at.y)}>{ &line.text }</text>
            }) }
        </>
    }
}
