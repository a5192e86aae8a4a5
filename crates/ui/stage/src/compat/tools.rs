//! A button of the released stage: add a node, keep writing, partition or heal.

use crate::icon::{Icon, IconView};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::partition::PartitionMsg;
use slotlab_protocol::view::tool::{Tool, ToolIcon};
use yew::prelude::*;

/// Properties of [`StageTool`].
#[derive(Properties, PartialEq)]
pub struct StageToolProps {
    /// The button's label, icon and message.
    pub tool: Tool,
    /// Receives the button's message.
    pub on_msg: Callback<Msg>,
}

/// The button.
#[component]
pub fn StageTool(StageToolProps { tool, on_msg }: &StageToolProps) -> Html {
    let msg = tool.msg.clone();
    let press = on_msg.reform(move |event: MouseEvent| match &msg {
        // A keyboard press moves the focus to the nodes, where the partition line is drawn with keys.
        Msg::Partition(PartitionMsg::Draw) if event.detail() == 0 => {
            Msg::Partition(PartitionMsg::Key)
        }
        msg => msg.clone(),
    });
    let (class, icon) = match tool.sign {
        ToolIcon::Add => ("add-tool", Some(Icon::Plus)),
        ToolIcon::Write => ("write-tool", Some(Icon::Feed)),
        ToolIcon::Cut => ("line-tool", Some(Icon::Part)),
        ToolIcon::Heal => ("line-tool pri", None),
    };
    html! {
        <button class={classes!("btn", class)} aria-label={tool.says.clone()}
            title={tool.says.clone()} aria-pressed={tool.on.map(|on| on.to_string())} onclick={press}>
            if let Some(icon) = icon { <IconView {icon} /> }
            <span>{ &tool.text }</span>
        </button>
    }
}
