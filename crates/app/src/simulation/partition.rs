//! Converts between a network partition, as the user sees it, and the network rule that implements it.
//!
//! A partition has no state besides its rule, so any rule of the right shape can be read back as a partition, however
//! it was created. Partitions that are still being drawn are in `partition_draft`.

use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Place, PlaceSet, Rule};
use slotlab_ui_protocol::messages::partition::{CutDirection, PartitionEffect, Scope};

/// A network partition, shown as a line on the stage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NetworkPartition {
    /// The nodes that are cut off. For `Scope::Pair`, both nodes of the pair.
    pub cut_off: Vec<ContainerIx>,
    /// Whether the nodes are separated from all others, or only from each other.
    pub scope: Scope,
    /// The directions of traffic that are affected.
    pub direction: CutDirection,
    /// The effect on packets. `None` if the rule has a verdict that the partition controls do not offer.
    pub effect: Option<PartitionEffect>,
}

impl NetworkPartition {
    /// Returns the first of `rules` that is a partition. The rules are expected newest first.
    pub fn latest<'a>(rules: impl Iterator<Item = &'a Rule>) -> Option<NetworkPartition> {
        rules.filter_map(NetworkPartition::of).next()
    }
    /// Reads a rule as a partition. Returns `None` if its groups do not have the shape of one.
    pub fn of(rule: &Rule) -> Option<NetworkPartition> {
        let one_way = |direction| if rule.both_ways { CutDirection::Both } else { direction };
        let (cut_off, scope, direction) = match (&rule.from, &rule.to) {
            (PlaceSet::Only(these), PlaceSet::AllBut(others)) if these == others => {
                (containers(these), Scope::Others, one_way(CutDirection::Out))
            }
            (PlaceSet::AllBut(others), PlaceSet::Only(these)) if these == others => {
                (containers(these), Scope::Others, one_way(CutDirection::In))
            }
            (PlaceSet::Only(from), PlaceSet::Only(to)) => match (&from[..], &to[..]) {
                (&[Place::Container(one)], &[Place::Container(other)]) if one != other => {
                    let direction = if one < other { CutDirection::Out } else { CutDirection::In };
                    (vec![one.min(other), one.max(other)], Scope::Pair, one_way(direction))
                }
                _ => return None,
            },
            _ => return None,
        };
        let effect =
            PartitionEffect::ALL.into_iter().find(|effect| effect.verdict() == rule.verdict);
        Some(NetworkPartition { cut_off, scope, direction, effect })
    }
    /// Returns the network rule that implements this partition.
    pub fn rule(&self) -> Rule {
        let cut_off_nodes = || self.cut_off.iter().copied();
        let (these, others) = match self.scope {
            Scope::Others => (PlaceSet::of(cut_off_nodes()), PlaceSet::all_but(cut_off_nodes())),
            Scope::Pair => {
                (PlaceSet::of(cut_off_nodes().take(1)), PlaceSet::of(cut_off_nodes().skip(1)))
            }
        };
        let (from, to) =
            if self.direction == CutDirection::In { (others, these) } else { (these, others) };
        let verdict = self.effect.unwrap_or_default().verdict();
        Rule { from, to, port: None, verdict, both_ways: self.direction == CutDirection::Both }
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
        for direction in [CutDirection::Both, CutDirection::Out, CutDirection::In] {
            for effect in PartitionEffect::ALL.map(Some) {
                for scope in [Scope::Others, Scope::Pair] {
                    let cut =
                        NetworkPartition { cut_off: servers.to_vec(), scope, direction, effect };
                    assert_eq!(NetworkPartition::of(&cut.rule()), Some(cut));
                }
            }
        }
    }
}
