//! Converts between a network partition, as the user sees it, and the network rule that implements it.
//!
//! A partition has no state besides its rule, so any rule of the right shape can be read back as a partition, however
//! it was created. Partitions that are still being drawn are in `partition_draft`.

pub use slotlab_ui_protocol::msg::partition::{CutDirection, PartitionEffect, Scope};

use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Group, Place, Rule};

/// A network partition, shown as a line on the stage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cut {
    /// The nodes that are cut off. For `Scope::Pair`, both nodes of the pair.
    pub behind: Vec<ContainerIx>,
    /// Whether the nodes are separated from all others, or only from each other.
    pub scope: Scope,
    /// The directions of traffic that are affected.
    pub way: CutDirection,
    /// The effect on packets. `None` if the rule has a verdict that the partition controls do not offer.
    pub harm: Option<PartitionEffect>,
}

impl Cut {
    /// Returns the first of `rules` that is a partition. The rules are expected newest first.
    pub fn latest<'a>(rules: impl Iterator<Item = &'a Rule>) -> Option<Cut> {
        rules.filter_map(Cut::of).next()
    }
    /// Reads a rule as a partition. Returns `None` if its groups do not have the shape of one.
    pub fn of(rule: &Rule) -> Option<Cut> {
        let one_way = |way| if rule.both_ways { CutDirection::Both } else { way };
        let (behind, scope, way) = match (&rule.from, &rule.to) {
            (Group::These(these), Group::AllBut(others)) if these == others => {
                (containers(these), Scope::Others, one_way(CutDirection::Out))
            }
            (Group::AllBut(others), Group::These(these)) if these == others => {
                (containers(these), Scope::Others, one_way(CutDirection::In))
            }
            (Group::These(from), Group::These(to)) => match (&from[..], &to[..]) {
                (&[Place::Container(one)], &[Place::Container(other)]) if one != other => {
                    let way = if one < other { CutDirection::Out } else { CutDirection::In };
                    (vec![one.min(other), one.max(other)], Scope::Pair, one_way(way))
                }
                _ => return None,
            },
            _ => return None,
        };
        let harm = PartitionEffect::ALL.into_iter().find(|harm| harm.verdict() == rule.verdict);
        Some(Cut { behind, scope, way, harm })
    }
    /// Returns the network rule that implements this partition.
    pub fn rule(&self) -> Rule {
        let behind = || self.behind.iter().copied();
        let (these, others) = match self.scope {
            Scope::Others => (Group::of(behind()), Group::all_but(behind())),
            Scope::Pair => (Group::of(behind().take(1)), Group::of(behind().skip(1))),
        };
        let (from, to) =
            if self.way == CutDirection::In { (others, these) } else { (these, others) };
        let verdict = self.harm.unwrap_or_default().verdict();
        Rule { from, to, port: None, verdict, both_ways: self.way == CutDirection::Both }
    }
}

fn containers(places: &[Place]) -> Vec<ContainerIx> {
    let container = |place: &Place| match place {
        Place::Container(ix) => Some(*ix),
        Place::Host => None,
    };
    places.iter().filter_map(container).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_partition_is_read_back_from_its_rule() {
        let servers = [ContainerIx(3), ContainerIx(5)];
        for way in [CutDirection::Both, CutDirection::Out, CutDirection::In] {
            for harm in PartitionEffect::ALL.map(Some) {
                for scope in [Scope::Others, Scope::Pair] {
                    let cut = Cut { behind: servers.to_vec(), scope, way, harm };
                    assert_eq!(Cut::of(&cut.rule()), Some(cut));
                }
            }
        }
    }
}
