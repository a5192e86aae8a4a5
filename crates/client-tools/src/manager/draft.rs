//! The first plan of `--cluster create`, computed from the hosts alone.

use super::allocate::{group_by_host, interleave, slot_ranges};
use super::assign::assign;

/// The plan before any replicas are swapped. A node is its index among create's arguments.
pub struct Draft {
    /// Each master with its first and last slot.
    pub masters: Vec<(usize, (u32, u32))>,
    /// The master of each node that is a replica.
    pub master_of: Vec<Option<usize>>,
}

impl Draft {
    /// The plan for nodes on these hosts.
    pub fn new(hosts: &[&str], replicas_per_master: usize) -> Draft {
        let order = interleave(&group_by_host(hosts));
        let (masters, rest) = order.split_at(hosts.len() / (replicas_per_master + 1));
        let assignment = assign(hosts, masters, rest, replicas_per_master);
        let mut master_of = vec![None; hosts.len()];
        for &(replica, master) in assignment.pairs.iter().chain(assignment.extra.iter().flatten()) {
            master_of[replica] = Some(master);
        }
        Draft {
            masters: masters.iter().copied().zip(slot_ranges(masters.len())).collect(),
            master_of,
        }
    }
}
