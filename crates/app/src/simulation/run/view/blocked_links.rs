//! Determines which servers cannot reach each other under the network rules. `stage::view::network_rules` draws them.

use super::server_state::{Members, ProcessState};
use crate::simulation::partition::Cut;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Place, Rule, Verdict};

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
    /// The latest partition line, which the user can heal, if there is one.
    pub fn line(&self) -> Option<Cut> {
        Cut::latest(self.rules.iter())
    }
    /// Whether a rule lets nothing through somewhere.
    pub(crate) fn stops_traffic(&self) -> bool {
        self.rules.iter().any(|rule| rule_effect(rule) == Some(WallKind::Stops))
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
            let there = rule.from.has(from) && rule.to.has(to);
            let back = rule.both_ways && rule.from.has(to) && rule.to.has(from);
            rule.port.is_none() && (there || back)
        };
        let first = self.rules.iter().find(matches);
        matches!(first.and_then(rule_effect), Some(WallKind::Stops))
    }
}

/// The effect of a network rule on the packets that it matches.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum WallKind {
    /// Nothing gets through.
    Stops,
    /// Packets are delayed by this many milliseconds.
    Slows(u64),
    /// Packets are lost at this rate, per mille.
    Loses(u16),
}

impl WallKind {
    /// The delay in milliseconds, or the loss in percent.
    pub(crate) fn amount(self) -> u64 {
        match self {
            WallKind::Stops => 0,
            WallKind::Slows(millis) => millis,
            WallKind::Loses(per_mille) => u64::from(per_mille) / 10,
        }
    }
}

pub(crate) fn rule_effect(rule: &Rule) -> Option<WallKind> {
    match rule.verdict {
        Verdict::Drop | Verdict::Reject | Verdict::Reset => Some(WallKind::Stops),
        Verdict::Slow(micros) => Some(WallKind::Slows(micros / 1000)),
        Verdict::Lossy(per_mille) => Some(WallKind::Loses(per_mille)),
        Verdict::Pass => None,
    }
}
