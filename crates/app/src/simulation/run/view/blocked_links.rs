//! Determines which servers cannot reach each other under the network rules. `stage::view::network_rules` draws them.

use super::server_state::{Members, ProcessState};
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Place, Rule, RuleEffect};

/// The network rules and the servers that they apply to, for reachability queries.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct BlockedLinks {
    /// The rules in order of evaluation: the first match wins.
    pub(crate) rules: Vec<Rule>,
    pub(crate) servers: Vec<ContainerIx>,
}

impl BlockedLinks {
    /// The rules and shown servers of a run at its cursor.
    pub fn of(run: &Run) -> BlockedLinks {
        BlockedLinks::new(run.world().rules().cloned().collect(), run.shown_servers().to_vec())
    }
    /// Combines a list of rules with a list of servers.
    pub fn new(rules: Vec<Rule>, servers: Vec<ContainerIx>) -> BlockedLinks {
        BlockedLinks { rules, servers }
    }
    /// Whether a rule lets nothing through somewhere.
    pub(crate) fn stops_traffic(&self) -> bool {
        self.rules.iter().any(|rule| rule_effect(rule) == Some(WallKind::Drop))
    }
    /// Whether no write can get from a master to its replica, even if neither has noticed yet.
    pub(crate) fn stops_replication(
        &self,
        members: &Members,
        replica: usize,
        master: usize,
    ) -> bool {
        let is_down =
            |at: usize| matches!(members.0[at].state, ProcessState::Off | ProcessState::Paused);
        is_down(replica)
            || is_down(master)
            || self.blocks(replica, master)
            || self.blocks(master, replica)
    }
    /// Whether all traffic from the server at index `from` to the one at index `to` is blocked.
    pub fn blocks(&self, from: usize, to: usize) -> bool {
        if self.rules.is_empty() {
            return false;
        }
        let place = |at: usize| self.servers.get(at).map(|&ix| Place::Container(ix));
        let (Some(from), Some(to)) = (place(from), place(to)) else { return false };
        let matches = |rule: &&Rule| {
            let is_forward = rule.from.has(from) && rule.to.has(to);
            let is_reverse = rule.both_ways && rule.from.has(to) && rule.to.has(from);
            rule.port.is_none() && (is_forward || is_reverse)
        };
        let first = self.rules.iter().find(matches);
        matches!(first.and_then(rule_effect), Some(WallKind::Drop))
    }
}

/// The effect of a network rule on the packets that it matches.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum WallKind {
    /// Nothing gets through.
    Drop,
    /// Packets are delayed by this many milliseconds.
    Delay(u64),
    /// Packets are lost at this rate, per mille.
    Loss(u16),
}

impl WallKind {
    /// The delay in milliseconds, or the loss in percent.
    pub(crate) fn amount(self) -> u64 {
        match self {
            WallKind::Drop => 0,
            WallKind::Delay(millis) => millis,
            WallKind::Loss(per_mille) => u64::from(per_mille) / 10,
        }
    }
}

pub(crate) fn rule_effect(rule: &Rule) -> Option<WallKind> {
    match rule.verdict {
        RuleEffect::Drop | RuleEffect::Reject | RuleEffect::Reset => Some(WallKind::Drop),
        RuleEffect::Slow(micros) => Some(WallKind::Delay(micros / 1000)),
        RuleEffect::Lossy(per_mille) => Some(WallKind::Loss(per_mille)),
        RuleEffect::Pass => None,
    }
}
