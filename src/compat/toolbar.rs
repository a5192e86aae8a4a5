//! The released stage's buttons: add a node, keep writing, partition or heal. The page has them in the bar's tabs.

use crate::app::Session;
use crate::app::controls::partition_draft::PartitionMsg;
use crate::app::lessons::view::lesson_panel::screen::allows;
use crate::app::picture::stage::view::label_layout::Area;
use crate::app::picture::stage::view::scene::Scene;
use crate::app::simulation::run::view::blocked_links::BlockedLinks;
use crate::app::simulation::run::view::server_state::Members;
use crate::i18n::{Lang, word};
use crate::protocol::internal::bar::Section;
use crate::protocol::msg::Msg;
use crate::protocol::view::tool::{Tool, ToolIcon};

/// The state that the buttons depend on.
struct State {
    nodes: usize,
    is_drawing: bool,
    is_writing: bool,
    is_partitioned: bool,
}

pub(super) fn of_scene(scene: &Scene<'_>) -> Vec<Tool> {
    let state = State {
        nodes: scene.members.0.len(),
        is_drawing: scene.drawing.is_some(),
        is_writing: scene.writing,
        is_partitioned: scene.cuts.line().is_some(),
    };
    draw(scene.lang, state)
}

/// The buttons that the open lesson allows. A step's Failures tab has its own for a partition.
pub(super) fn of_session(session: &Session) -> Vec<Tool> {
    let Some(run) = &session.run else { return Vec::new() };
    let state = State {
        nodes: Members::of(run).0.len(),
        is_drawing: session.drawing.is_some(),
        is_writing: session.is_writing(),
        is_partitioned: BlockedLinks::of(run).line().is_some(),
    };
    let is_in_tab = session.class.at.is_some() && session.sections().has(Section::CutNetwork);
    let mut tools = draw(session.page.lang, state);
    tools.retain(|it| {
        allows(session, &it.msg) && !(is_in_tab && matches!(it.msg, Msg::Partition(_)))
    });
    tools
}

/// The buttons, from left to right.
fn draw(lang: Lang, State { nodes, is_drawing, is_writing, is_partitioned }: State) -> Vec<Tool> {
    let tool = |sign, [text, says]: [&str; 2], on, msg| {
        let (text, says) = (word(lang, text), word(lang, says));
        // Voice control needs the visible label in the accessible name.
        let says = if says.starts_with(&text) { says } else { format!("{text}: {says}") };
        Tool { sign, text, below: false, says, on, msg, area: Area::default() }
    };
    let add = tool(ToolIcon::Add, ["lab-add-node", "lab-add-node-says"], None, Msg::AddServer);
    let toggle = Msg::Application(!is_writing);
    let write = tool(ToolIcon::Write, ["lab-writes", "lab-writes-says"], Some(is_writing), toggle);
    let partition = if !is_drawing && is_partitioned {
        tool(ToolIcon::Heal, ["line-heal"; 2], None, Msg::Partition(PartitionMsg::Heal))
    } else {
        let draw = Msg::Partition(PartitionMsg::Draw);
        tool(ToolIcon::Cut, ["line-name", "line-tool"], Some(is_drawing), draw)
    };
    match nodes {
        0 => Vec::new(),
        1 => vec![add, write],
        _ => vec![add, write, partition],
    }
}
