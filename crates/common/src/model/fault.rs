//! The faults that can be injected into a node, and the one table of their names. The page, scripts, `check` and
//! `search` all look a fault up here, so a word that one of them knows for a fault works in the others that offer it.

use serde::{Deserialize, Serialize};

/// A fault that can be injected into a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FaultKind {
    /// Kills the server process.
    Kill,
    /// Suspends the server process, which keeps its memory.
    Freeze,
    /// Partitions the node from the other nodes.
    CutOff,
    /// Drops the packets between a replica and its master.
    CutReplication,
    /// Stops the server and starts it again.
    Restart,
    /// Powers off the node's host, with all servers on it.
    LoseHost,
    /// Crashes the server process, so that its restart policy applies.
    Crash,
    /// Delays the packets between a replica and its master.
    SlowReplication,
    /// Stops the node's container, as `docker stop` does.
    StopContainer,
    /// Kills the node's container, as `docker kill` does.
    KillContainer,
    /// Kills the node, deletes its files and restarts it, so that it has no keys and a new ID.
    WipeDisk,
    /// Makes the node's wall clock jump forward.
    ClockAhead,
    /// Makes the node's wall clock jump backward.
    ClockBack,
    /// Restarts the node at another IP address, with its files.
    NewAddress,
    /// Restarts the node at another IP address, without its files.
    NewAddressWithoutDisk,
    /// Restarts all nodes at other IP addresses.
    NewAddressForAll,
}

/// How far the faults `ClockAhead` and `ClockBack` set a clock, in milliseconds.
pub const CLOCK_JUMP_MS: i64 = 60_000;
/// The delay of `SlowReplication`: long enough to read from the replica by hand before a write arrives.
pub const REPLICATION_DELAY_US: u64 = 2_000_000;

/// A row of the table.
#[derive(Clone, Copy, Debug)]
pub struct FaultNames {
    /// The fault that this row names.
    pub kind: FaultKind,
    /// The page's English label as one word. It is also the directive of a script.
    pub name: &'static str,
    /// Other words for it in options, such as `--also pause`.
    pub aliases: &'static [&'static str],
    /// The message ID of its label on the page.
    pub label: &'static str,
}

const fn row(
    kind: FaultKind,
    name: &'static str,
    aliases: &'static [&'static str],
    label: &'static str,
) -> FaultNames {
    FaultNames { kind, name, aliases, label }
}

/// Every fault, in the order of [`FaultKind`] and of a node's menu, where the first ones fill the first page. The
/// variants of `new-address` are arguments of that directive.
pub const FAULTS: &[FaultNames] = &[
    row(FaultKind::Kill, "kill", &["lose"], "action-kill"),
    row(FaultKind::Freeze, "freeze", &["pause"], "act-pause"),
    row(FaultKind::CutOff, "cut-off", &["isolate", "partition"], "act-isolate"),
    row(FaultKind::CutReplication, "cut-replication", &[], "failures-cut-replication"),
    row(FaultKind::Restart, "restart", &[], "act-restart"),
    row(FaultKind::LoseHost, "power-off", &["lose-power"], "action-power"),
    row(FaultKind::Crash, "crash", &[], "action-crash"),
    row(FaultKind::SlowReplication, "slow-replication", &[], "failures-slow-replication"),
    row(FaultKind::StopContainer, "stop", &[], "action-stop"),
    row(FaultKind::KillContainer, "kill-container", &[], "action-kill-container"),
    row(FaultKind::WipeDisk, "wipe-disk", &["lose-disk"], "action-disk"),
    row(FaultKind::ClockAhead, "clock-ahead", &[], "action-clock-ahead"),
    row(FaultKind::ClockBack, "clock-back", &[], "action-clock-back"),
    row(FaultKind::NewAddress, "new-address", &[], "new-address"),
    row(FaultKind::NewAddressWithoutDisk, "new-address", &[], "new-address-no-disk"),
    row(FaultKind::NewAddressForAll, "new-address", &[], "new-address-all"),
];

impl FaultKind {
    /// Its row of the table.
    pub const fn names(self) -> &'static FaultNames {
        &FAULTS[self as usize]
    }

    /// The fault with this name or alias.
    pub fn named(word: &str) -> Option<FaultKind> {
        FAULTS.iter().find(|it| it.name == word || it.aliases.contains(&word)).map(|it| it.kind)
    }
}

#[cfg(test)]
mod tests {
    use super::FAULTS;

    #[test]
    fn the_table_is_in_the_order_of_the_enum() {
        for row in FAULTS {
            assert_eq!(row.kind.names().kind, row.kind);
        }
    }
}
