//! The released stage's buttons: add a node, keep writing, partition or heal. The page has them in the bar's tabs.

pub use slotlab_protocol::view::tool::{Tool, ToolSign};

use crate::app::controls::partition_draft::PartitionMsg;
use crate::app::stage::view::label_layout::Area;
use crate::app::stage::view::scene::Scene;
use crate::protocol::msg::Msg;
use crate::say::word;

/// The buttons, from left to right.
pub(crate) fn draw(scene: &Scene<'_>) -> Vec<Tool> {
    let tool = |sign, [text, says]: [&str; 2], on, msg| {
        let (text, says) = (word(scene.lang, text), word(scene.lang, says));
        // Voice control needs the visible label in the accessible name.
        let says = if says.starts_with(&text) { says } else { format!("{text}: {says}") };
        Tool { sign, text, below: false, says, on, msg, area: Area::default() }
    };
    let (is_drawing, is_writing) = (scene.drawing.is_some(), scene.writing);
    let add = tool(ToolSign::Add, ["lab-add-node", "lab-add-node-says"], None, Msg::AddServer);
    let toggle = Msg::Application(!is_writing);
    let write = tool(ToolSign::Write, ["lab-writes", "lab-writes-says"], Some(is_writing), toggle);
    let partition = if !is_drawing && scene.cuts.line().is_some() {
        tool(ToolSign::Heal, ["line-heal"; 2], None, Msg::Partition(PartitionMsg::Heal))
    } else {
        let draw = Msg::Partition(PartitionMsg::Draw);
        tool(ToolSign::Cut, ["line-name", "line-tool"], Some(is_drawing), draw)
    };
    match scene.members.0.len() {
        0 => Vec::new(),
        1 => vec![add, write],
        _ => vec![add, write, partition],
    }
}
