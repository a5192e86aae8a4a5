//! Lays out a design's hosts, nodes and replication links on the design editor's board.

use crate::lessons::design::view::host_layout::{HostLayout, Place, is_compact};
use crate::simulation::run::view::slot_owners::hue;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::design::{Board, BoardHost, BoardNode, LabelSide};
use slotlab_ui_protocol::view::point::Point;
use slotlab_what_if::design::project::host_name;
use slotlab_what_if::design::{Design, DesignNode, Role};

/// The space of a node without a label, in pixels.
const CELL: usize = 46;

/// Builds the board for a design. The nodes have no positions until `arrange` is called.
pub(crate) fn of(lang: Lang, design: &Design) -> Board {
    let host = |host: usize| {
        let count = design.nodes.iter().filter(|it| it.host == host).count();
        let note = text(lang, "board-nodes", &[("count", count.into())]);
        BoardHost { name: host_name(host), note, is_down: false }
    };
    let node = |node: &DesignNode| {
        let is_master = node.role == Role::Master;
        let master = if let Role::Replica(master) = node.role { master } else { None };
        let shard = design.masters().position(|it| it.port == master.unwrap_or(node.port));
        BoardNode {
            id: node.port,
            name: node.port.to_string(),
            host: node.host,
            is_master,
            master,
            class: class(shard, is_master),
            role: role(lang, is_master, master.map(|it| it.to_string())),
            ..BoardNode::default()
        }
    };
    Board {
        hosts: (0..design.hosts).map(host).collect(),
        nodes: design.nodes.iter().map(node).collect(),
        ..Board::default()
    }
}

/// The CSS classes of a node: the colour of its shard, and its role.
pub(super) fn class(shard: Option<usize>, is_master: bool) -> String {
    format!("{} {}", hue(shard), if is_master { "is-master" } else { "is-replica" })
}

pub(super) fn role(lang: Lang, is_master: bool, master: Option<String>) -> String {
    match master {
        Some(master) => text(lang, "build-replica-of", &[("master", master.into())]),
        None => word(lang, if is_master { "board-master" } else { "board-unpaired" }),
    }
}

/// Places the nodes and links for a width in pixels. With `keeps_notes`, masters show their notes even on a narrow
/// board.
pub(crate) fn arrange(board: &mut Board, width: f64, keeps_notes: bool) {
    let hosts = board.hosts.len();
    board.is_compact = is_compact(width, hosts);
    let shard_of =
        |node: &BoardNode| node.master.and_then(|id| board.nodes.iter().position(|it| it.id == id));
    let cell = |(index, it): (usize, &BoardNode)| (it.host, shard_of(it).unwrap_or(index));
    let cells: Vec<_> = board.nodes.iter().enumerate().map(cell).collect();
    let per_row = if board.is_compact { 2 } else { 1 };
    let (places, rows) = HostLayout { hosts, is_compact: board.is_compact, per_row }.place(&cells);
    let rows = rows.max(3);
    for (node, Place { at, label, .. }) in board.nodes.iter_mut().zip(places) {
        node.at = Point { x: 100.0 * at.x / hosts as f64, y: 100.0 * at.y / rows as f64 };
        node.label = label;
        if board.is_compact && keeps_notes && node.is_master {
            node.label = LabelSide::Below;
        }
    }
    let has_line_below = board.nodes.iter().any(|it| it.label == LabelSide::Below);
    board.radii = match rows {
        _ if board.is_compact => (19, 21),
        ..=4 => (25, 30),
        _ => (21, 22),
    };
    let row_height = 2 * board.radii.1 + if has_line_below { 20 } else { 4 };
    board.min_size = (hosts * (2 * CELL + 8), rows * row_height);
    board.links =
        board.nodes.iter().filter_map(|it| Some((link(board, it, it.master?)?, false))).collect();
}

/// The path from a replica to its master. It bends around a node between them, which would look like a chain.
pub(super) fn link(board: &Board, replica: &BoardNode, master: u16) -> Option<String> {
    let (from, to) = (replica.at, board.nodes.iter().find(|it| it.id == master)?.at);
    let is_between = |at: Point| {
        at != from && at != to && from.distance(at) + at.distance(to) < from.distance(to) + 0.3
    };
    let mut control = Point { x: from.x.midpoint(to.x), y: from.y.midpoint(to.y) };
    if board.nodes.iter().any(|it| is_between(it.at)) {
        if (from.x - to.x).abs() < 1.0 {
            let side = if replica.label == LabelSide::Left { 35.0 } else { -35.0 };
            control.x += side / board.hosts.len() as f64;
        } else {
            control.y -= 220.0 * board.radii.1 as f64 / board.min_size.1 as f64;
        }
    }
    Some(format!(
        "M{:.2} {:.2}Q{:.2} {:.2} {:.2} {:.2}",
        from.x, from.y, control.x, control.y, to.x, to.y
    ))
}
