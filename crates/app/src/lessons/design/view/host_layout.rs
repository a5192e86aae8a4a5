//! Places nodes on their hosts: a column for each host, and the nodes of a shard level with each other.

use slotlab_ui_protocol::view::design::LabelSide;
use slotlab_ui_protocol::view::point::Point;

/// The minimum host width for labels beside the nodes, in pixels.
const LABELLED_WIDTH: f64 = 230.0;

/// Whether this many hosts are too narrow for labels beside their nodes.
pub(crate) fn is_compact(width: f64, hosts: usize) -> bool {
    width < LABELLED_WIDTH * hosts as f64
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct HostLayout {
    pub(crate) hosts: usize,
    pub(crate) is_compact: bool,
    /// How many nodes of one shard stand side by side on a host. It is 1 unless the layout is compact.
    pub(crate) per_row: usize,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Place {
    /// The node's centre, in units of columns and rows.
    pub(crate) at: Point,
    pub(crate) label: LabelSide,
    /// The number of nodes in the same row on the same host.
    pub(crate) in_row: usize,
}

impl HostLayout {
    /// Takes each node's column and shard, and returns its place and the total number of rows. Lower shards come first.
    pub(crate) fn place(self, nodes: &[(usize, usize)]) -> (Vec<Place>, usize) {
        let (mut places, mut used_rows) =
            (vec![Place::default(); nodes.len()], vec![0; self.hosts]);
        for shard in 0..=nodes.iter().map(|it| it.1).max().unwrap_or(0) {
            let mut cells = vec![Vec::new(); self.hosts];
            for (index, (host, _)) in nodes.iter().enumerate().filter(|it| it.1.1 == shard) {
                cells[*host].push(index);
            }
            self.place_shard(&mut places, &cells, &mut used_rows);
        }
        (places, used_rows.into_iter().max().unwrap_or(0))
    }

    /// Places a shard below everything already placed on its hosts and on the hosts between them.
    fn place_shard(self, places: &mut [Place], cells: &[Vec<usize>], used_rows: &mut [usize]) {
        let Some(first) = cells.iter().position(|it| !it.is_empty()) else { return };
        let Some(last) = cells.iter().rposition(|it| !it.is_empty()) else { return };
        let per_row = self.per_row;
        let Some(height) = cells.iter().map(|it| it.len().div_ceil(per_row)).max() else { return };
        let Some(&top) = used_rows[first..=last].iter().max() else { return };
        used_rows[first..=last].fill(top + height);
        for (host, cell) in cells.iter().enumerate() {
            let margin = (height - cell.len().div_ceil(per_row)) as f64 / 2.0;
            for (nth, index) in cell.iter().enumerate() {
                let in_row = per_row.min(cell.len() - nth / per_row * per_row);
                // A label is on the side that no link leaves from.
                let (x, label) = match self.is_compact {
                    true => (((nth % per_row) as f64 + 0.5) / in_row as f64, LabelSide::Hidden),
                    false if host == last => (0.3, LabelSide::Right),
                    false if host == first => (0.7, LabelSide::Left),
                    false => (0.5, LabelSide::Below),
                };
                let y = (top + nth / per_row) as f64 + margin + 0.5;
                places[*index] = Place { at: Point { x: host as f64 + x, y }, label, in_row };
            }
        }
    }
}
