//! Check functions about the servers: their number, their settings, replication lag, and whether the cluster will
//! recover.

use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::{CheckContext, number, text};
use crate::checks::expression::function::ExpressionType::{Bool, Number, Text};
use crate::checks::expression::function::{CheckFunction, function, present_only, with_node_arg};
use slotlab_common::model::ServerEvent;
use slotlab_engine::diagnosis::{Diagnosis, SelfRecovery};
use slotlab_engine::sim::EntrySource;

pub(super) const ROWS: &[CheckFunction] = &[
    present_only(function(
        "nodes",
        &[],
        Number,
        "How many servers the lab has, running or not.",
        |s, _| number(s.world.spec().servers().count()),
    )),
    present_only(function(
        "setting",
        &[Text],
        Text,
        "This directive as CONFIG GET gives it; \"\" unless all running servers agree.",
        |s, a| CheckValue::Text(setting(s, text(a, 0)).unwrap_or_default()),
    )),
    present_only(with_node_arg(function(
        "lag",
        &[Text],
        Number,
        "How many bytes of its master's stream this replica lacks; 0 for a master, no value if either is down.",
        |s, a| lag(s, a).map_or(NO_VALUE, |bytes| CheckValue::Number(bytes as i64)),
    ))),
    with_node_arg(function(
        "election_rank",
        &[Text],
        Number,
        "This replica's rank in its last scheduled election, 0 for the freshest; no value without one.",
        |s, a| {
            election_rank(s, text(a, 0)).map_or(NO_VALUE, |rank| CheckValue::Number(rank.into()))
        },
    )),
    present_only(function(
        "masters_with_eligible_replica",
        &[],
        Number,
        "How many slot owners have a replica that could take over: synced, not paused, announcing its own address, and without cluster-replica-no-failover.",
        |s, _| s.masters_with_eligible_replica(false),
    )),
    present_only(function(
        "masters_with_eligible_remote_replica",
        &[],
        Number,
        "How many slot owners have a replica on another host that could take over.",
        |s, _| s.masters_with_eligible_replica(true),
    )),
    present_only(function(
        "wrong_addresses",
        &[],
        Number,
        "How many running servers are set to announce an address that does not lead to them.",
        |s, _| s.wrong_addresses(),
    )),
    present_only(function(
        "servers_short_of_memory",
        &[Number],
        Number,
        "How many slot owners and replicas of theirs have less than a tenth of maxmemory free, or have no maxmemory and more bytes of keys than this.",
        |s, a| s.servers_short_of_memory(a),
    )),
    present_only(function(
        "stays_down",
        &[],
        Bool,
        "Whether some slots are not served, and waiting will not help.",
        |s, _| {
            let diagnosis = Diagnosis::of(s.world);
            CheckValue::Bool(diagnosis.is_down && diagnosis.self_recovery == SelfRecovery::No)
        },
    )),
];

fn election_rank(context: &CheckContext<'_>, name: &str) -> Option<u32> {
    let replica = EntrySource::Container(context.find(name)?);
    context.entries().rev().filter(|it| it.source == replica).find_map(|it| {
        match it.server_event()? {
            ServerEvent::ElectionScheduled { rank, .. } | ServerEvent::RankUpdated { rank, .. } => {
                Some(*rank)
            }
            _ => None,
        }
    })
}

fn setting(context: &CheckContext<'_>, name: &str) -> Option<String> {
    let mut values = context.world.nodes().map(|(_, node)| node.config().get(name));
    let first = values.next()?;
    if values.all(|it| it == first) { first } else { None }
}

fn lag(context: &CheckContext<'_>, args: &[CheckValue]) -> Option<u64> {
    let replica = context.node(args)?;
    let Some(master) = replica.cluster().my_master() else { return Some(0) };
    let master = context.world.node(context.world.container_of_any_id(master)?)?;
    Some(master.replication().offset().saturating_sub(replica.replication().offset()))
}
