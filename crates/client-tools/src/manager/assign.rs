//! Replica assignment, first draft: each master takes the next free nodes, preferably on other hosts.
//!
//! These pairs are redis-cli's `Adding replica` lines. No choice looks ahead, so the last master may find
//! only nodes of its own host; `affinity.rs` then tries to repair that.
//!
//! Invariants: nothing is random; no node is assigned twice.
//! In Redis: the second half of `clusterManagerCommandCreate`.

/// `(replica, master)`. A node is its index among the addresses given to `--cluster create`.
pub type Pair = (usize, usize);

/// The draft, in the order in which the pairs were made.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assignment {
    /// The requested replicas of each master, as far as there are nodes.
    pub pairs: Vec<Pair>,
    /// At most one more replica for each master; `None` if no node was left over.
    pub extra: Option<Vec<Pair>>,
}

/// Gives each of `masters` its replicas out of `candidates`. `hosts[node]` is the host of a node.
pub fn assign(
    hosts: &[&str],
    masters: &[usize],
    candidates: &[usize],
    replicas_per_master: usize,
) -> Assignment {
    let mut free = FreeNodes::new(hosts, candidates);
    let pairs = free.assign_to(masters, replicas_per_master);
    // There is only one extra round: nodes that are still free after it stay masters without slots.
    let extra =
        (!free.nodes.is_empty()).then(|| free.assign_to(masters, replicas_per_master.min(1)));
    Assignment { pairs, extra }
}

/// The nodes that have no role yet, in the order in which masters consider them.
struct FreeNodes<'a> {
    hosts: &'a [&'a str],
    nodes: Vec<usize>,
}

impl<'a> FreeNodes<'a> {
    /// Masters and candidates usually both come in host order: A, B, C. Then A and B would take each other's
    /// candidates and leave C its own. Rotated to B, C, A, every master gets one from the next host.
    fn new(hosts: &'a [&'a str], candidates: &[usize]) -> FreeNodes<'a> {
        let mut nodes = candidates.to_vec();
        if !nodes.is_empty() {
            nodes.rotate_left(1);
        }
        FreeNodes { hosts, nodes }
    }

    /// A master gets all its replicas before the next master gets any.
    fn assign_to(&mut self, masters: &[usize], replicas_per_master: usize) -> Vec<Pair> {
        let mut pairs = Vec::new();
        for &master in masters {
            for _ in 0..replicas_per_master.min(self.nodes.len()) {
                pairs.push((self.take_replica_for(master), master));
            }
        }
        pairs
    }

    /// Takes the first node that would survive a failure of the master's host, or else the first node.
    fn take_replica_for(&mut self, master: usize) -> usize {
        let is_on_other_host = |&node: &usize| self.hosts[node] != self.hosts[master];
        let position = self.nodes.iter().position(is_on_other_host).unwrap_or(0);
        self.nodes.remove(position)
    }
}

#[cfg(test)]
mod tests {
    use super::assign;

    #[test]
    fn on_one_host_the_rotation_shows() {
        let draft = assign(&["h"; 7], &[0, 1, 2], &[3, 4, 5, 6], 1);
        assert_eq!(draft.pairs, [(4, 0), (5, 1), (6, 2)]);
        assert_eq!(draft.extra, Some(vec![(3, 0)]));
    }

    #[test]
    fn replicas_go_to_other_hosts_first() {
        let hosts = ["a", "a", "b", "b", "c", "c"];
        let draft = assign(&hosts, &[0, 2, 4], &[1, 3, 5], 1);
        assert_eq!(draft.pairs, [(3, 0), (5, 2), (1, 4)]);
        assert_eq!(draft.extra, None);
    }

    #[test]
    fn more_spares_than_masters_leave_empty_masters() {
        let draft = assign(&["h"; 23], &[0, 1, 2], &(3..23).collect::<Vec<_>>(), 5);
        assert_eq!(draft.extra.map(|pairs| pairs.len()), Some(3));
    }
}
