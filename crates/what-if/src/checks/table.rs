//! The table of functions that a lesson's checks can call. `docs/reference/checks.md` is generated from it.
//!
//! In the table's closures, `s` is the `CheckContext` and `a` holds the arguments.

pub mod actions;
mod keys;
mod requests;
mod servers;

pub use crate::checks::expression::function::{CheckFunction, ExpressionType};

use super::topology::NameKind;
use crate::analysis::Scope;
use crate::checks::context::CheckContext;
pub(super) use crate::checks::expression::function::function;
use crate::checks::expression::function::{
    one_of, present_only, with_data_result, with_history, with_node_arg, with_result_name,
};

/// The actions that `used` accepts.
pub const ACTION_NAMES: [&str; 6] = ["FAILOVER", "FORCE", "TAKEOVER", "START", "KILL", "HEAL"];

use ExpressionType::{Bool, Duration, KeyOrSlot, Number, Text};

/// All check functions besides `answered`, `never` and `used`.
pub const TABLE: &[CheckFunction] = &{
    let mut rows = [const { CheckFunction { ..ROWS[0] } }; count_rows(SECTIONS)];
    let mut index = 0;
    while index < rows.len() {
        rows[index] = row(SECTIONS, index);
        index += 1;
    }
    rows
};

const SECTIONS: &[&[CheckFunction]] =
    &[ROWS, keys::ROWS, super::key_checks::ROWS, servers::ROWS, actions::ROWS, requests::ROWS];

const fn count_rows(sections: &[&[CheckFunction]]) -> usize {
    match sections {
        [] => 0,
        [first, rest @ ..] => first.len() + count_rows(rest),
    }
}

const fn row(sections: &[&[CheckFunction]], index: usize) -> CheckFunction {
    match index.checked_sub(sections[0].len()) {
        None => CheckFunction { ..sections[0][index] },
        Some(later) => row(sections.split_at(1).1, later),
    }
}

const ROWS: &[CheckFunction] = &[
    // Functions of the cluster's state.
    one_of(
        &["ok", "partly", "down"],
        function(
            "state",
            &[],
            Text,
            "What clients get: ok for every slot, partly for some, down for none.",
            |s, _| s.state(),
        ),
    ),
    function("serves", &[KeyOrSlot], Bool, "Whether a client can write this key.", |s, a| {
        s.serves(a)
    }),
    function("slots_served", &[], Number, "How many slots are served.", |s, _| s.slots_served()),
    with_result_name(
        NameKind::Node,
        function(
            "master_of",
            &[KeyOrSlot],
            Text,
            "Who owns the slot of this key; \"\" if nobody does.",
            |s, a| s.master_of(a),
        ),
    ),
    with_node_arg(function(
        "slots",
        &[Text],
        Number,
        "How many slots this server owns.",
        |s, a| s.slots(a),
    )),
    function("slot", &[Text], Number, "The slot of this key.", |_, a| CheckContext::slot(a)),
    with_data_result(function(
        "hashed_part",
        &[Text],
        Text,
        "The hash tag of this key, or else the whole key.",
        |_, a| CheckContext::hashed_part(a),
    )),
    present_only(function(
        "keys_in_slot",
        &[KeyOrSlot],
        Number,
        "How many keys this slot has on its master.",
        |s, a| s.keys_in_slot(a),
    )),
    function("masters", &[], Number, "How many servers own slots.", |s, _| s.masters()),
    function(
        "moved_slots",
        &[],
        Number,
        "How many slots have another owner than in the beginning.",
        |s, _| s.moved_slots(),
    ),
    present_only(one_of(
        &["master", "replica", "replaced", "gone"],
        with_node_arg(function(
            "role",
            &[Text],
            Text,
            "What this server is; replaced: a master that has not heard yet of its successor.",
            |s, a| s.role(a),
        )),
    )),
    present_only(with_result_name(
        NameKind::Node,
        with_node_arg(function(
            "follows",
            &[Text],
            Text,
            "This replica's master; \"\" if it is no replica.",
            |s, a| s.follows(a),
        )),
    )),
    present_only(with_result_name(
        NameKind::Node,
        with_node_arg(function(
            "replica_of",
            &[Text],
            Text,
            "The first running replica of this server; \"\" if it has none.",
            |s, a| s.replica_of(a),
        )),
    )),
    present_only(with_result_name(
        NameKind::Host,
        with_node_arg(function("host", &[Text], Text, "The host of this server.", |s, a| {
            s.host(a)
        })),
    )),
    present_only(with_result_name(
        NameKind::Zone,
        with_node_arg(function(
            "zone",
            &[Text],
            Text,
            "The zone of this server; \"\" if it has none.",
            |s, a| s.zone(a),
        )),
    )),
    present_only(with_node_arg(function(
        "replicas",
        &[Text],
        Number,
        "How many replicas copy this server now.",
        |s, a| s.replicas(a),
    ))),
    present_only(function(
        "masters_with_replica",
        &[],
        Number,
        "How many servers that own slots have a running replica, synced or not.",
        |s, _| s.masters_with_replica(),
    )),
    present_only(function(
        "masters_with_remote_replica",
        &[],
        Number,
        "How many servers that own slots have a synced replica on another host.",
        |s, _| s.masters_with_remote_replica(),
    )),
    present_only(function(
        "members",
        &[],
        Number,
        "How many servers the largest cluster has, as its members see it.",
        |s, _| s.members(),
    )),
    present_only(with_node_arg(function(
        "known_by",
        &[Text],
        Number,
        "How many other running servers have this one in their node table.",
        |s, a| s.known_by(a),
    ))),
    present_only(with_node_arg(function(
        "address",
        &[Text],
        Text,
        "The address that this server announces, as ip:port@bus-port.",
        |s, a| s.address(a),
    ))),
    present_only(with_node_arg(function(
        "has",
        &[Text, Text],
        Bool,
        "Whether this server has this key.",
        |s, a| s.has(a),
    ))),
    present_only(with_node_arg(function(
        "reply",
        &[Text, Text],
        Text,
        "What this server would reply to this command, on one line. It changes nothing.",
        |s, a| s.reply(a),
    ))),
    present_only(with_data_result(function(
        "value",
        &[Text],
        Text,
        "What the master of this key has under it; \"\" if nothing.",
        |s, a| s.value_of(a),
    ))),
    present_only(with_node_arg(function(
        "keys",
        &[Text],
        Number,
        "How many keys this server has.",
        |s, a| s.keys(a),
    ))),
    present_only(function(
        "keys_together",
        &[],
        Number,
        "The largest number of keys in one slot.",
        |s, _| s.keys_together(),
    )),
    present_only(function(
        "share_slot",
        &[Text, Text],
        Bool,
        "Whether a key with only the first text in its name shares a slot with a key that has the second.",
        |s, a| s.share_slot(a),
    )),
    present_only(with_node_arg(function(
        "keys_together_on",
        &[Text],
        Number,
        "How many keys the fullest slot of this server has.",
        |s, a| s.keys_together_on(a),
    ))),
    present_only(function(
        "total_keys",
        &[],
        Number,
        "How many keys the running masters have together.",
        |s, _| s.total_keys(),
    )),
    present_only(function(
        "open_slots",
        &[],
        Number,
        "How many slots are on their way to another master.",
        |s, _| s.open_slots(),
    )),
    present_only(function(
        "imported_atomically",
        &[KeyOrSlot],
        Bool,
        "Whether the owner of this slot got it by an atomic slot migration.",
        |s, a| s.imported_atomically(a),
    )),
    present_only(function(
        "node_timeout",
        &[],
        Duration,
        "cluster-node-timeout, as the first server has it.",
        |s, _| s.node_timeout(),
    )),
    present_only(function(
        "masters_together",
        &[],
        Number,
        "The largest number of masters on one host.",
        |s, _| s.masters_together(),
    )),
    present_only(function(
        "survives_any_node",
        &[],
        Bool,
        "Whether the What if report shows a recovery from the loss of each node.",
        |s, _| s.survives(Scope::Node),
    )),
    present_only(function(
        "survives_any_host",
        &[],
        Bool,
        "Whether the What if report shows a recovery from the loss of each host.",
        |s, _| s.survives(Scope::Host),
    )),
    present_only(function(
        "survives_any_zone",
        &[],
        Bool,
        "Whether the What if report shows a recovery from the loss of each zone; no if there are no zones.",
        |s, _| s.survives(Scope::Zone),
    )),
    present_only(function(
        "elements",
        &[Text],
        Number,
        "How many elements this list, set, hash or sorted set has; 0 for any other key.",
        |s, a| s.elements(a),
    )),
    present_only(function(
        "application_client",
        &[],
        Text,
        "The running application's library, such as \"lettuce:6.8\"; \"\" if none runs.",
        |s, _| s.application_client(),
    )),
    present_only(with_result_name(
        NameKind::Node,
        function(
            "mapped_master",
            &[KeyOrSlot],
            Text,
            "The master that the application's cached slot map names; \"\" if none.",
            |s, a| s.mapped_master(a),
        ),
    )),
    present_only(function(
        "application_waiting",
        &[],
        Duration,
        "How long the application's current call has been waiting.",
        |s, _| s.application_waiting(),
    )),
    // Functions of the events since the part began.
    with_node_arg(function(
        "suspected",
        &[Text],
        Bool,
        "Whether a server suspected this one (PFAIL).",
        |s, a| s.suspected(a),
    )),
    with_node_arg(function(
        "failed",
        &[Text],
        Bool,
        "Whether a majority agreed that this server failed (FAIL).",
        |s, a| s.failed(a),
    )),
    with_node_arg(function(
        "started",
        &[Text],
        Bool,
        "Whether this server was started or restarted, by hand or by Docker.",
        |s, a| s.started(a),
    )),
    function("elections", &[], Number, "How often a replica asked for votes.", |s, _| {
        s.elections()
    }),
    with_node_arg(function(
        "promoted",
        &[Text],
        Bool,
        "Whether this replica became a master.",
        |s, a| s.promoted(a),
    )),
    function("promotions", &[], Number, "How many replicas became masters.", |s, _| s.promotions()),
    function("outage", &[KeyOrSlot], Duration, "How long this key was not served.", |s, a| {
        s.outage(a)
    }),
    with_history(function(
        "acknowledged_writes",
        &[],
        Number,
        "How many writes of the application were acknowledged.",
        |s, _| s.acknowledged(),
    )),
    with_history(function(
        "refused_writes",
        &[],
        Number,
        "How many writes of the application were refused or not answered.",
        |s, _| s.refused(),
    )),
    with_history(function(
        "lost_writes",
        &[],
        Number,
        "How many acknowledged writes are known to be gone.",
        |s, _| s.lost(),
    )),
    with_history(function(
        "deleted",
        &[Text],
        Bool,
        "Whether a client deleted or flushed this key without copying it to another server first.",
        |s, a| s.deleted(a),
    )),
    with_history(with_node_arg(function(
        "rejected",
        &[Text, Text],
        Bool,
        "Whether this server rejected a command with this error code, such as NOREPLICAS.",
        |s, a| s.rejected(a),
    ))),
    with_history(function(
        "redirected",
        &[KeyOrSlot, Text],
        Bool,
        "Whether MOVED or ASK named this ip:port for this slot, followed or not.",
        |s, a| s.redirected(a),
    )),
    with_history(function(
        "read",
        &[Text, Text],
        Bool,
        "Whether a client read this key and got this value. Scripts do not count.",
        |s, a| s.read(a),
    )),
    with_history(function(
        "read_from_replica",
        &[Text, Text],
        Bool,
        "Whether a client read this key from a replica and got this value. Scripts do not count.",
        |s, a| s.read_from_replica(a),
    )),
    with_history(function(
        "shard_messages",
        &[],
        Number,
        "How many sharded pub/sub messages subscribers received.",
        |s, _| s.shard_messages(),
    )),
    with_history(function(
        "application_downtime",
        &[],
        Duration,
        "How long the application could not write so far. Combine it with application_recovered.",
        |s, _| s.application_downtime(),
    )),
    with_history(function(
        "application_recovered",
        &[],
        Bool,
        "Whether the application was unable to write, and writes again.",
        |s, _| s.application_recovered(),
    )),
    function(
        "application_restarted",
        &[],
        Bool,
        "Whether an application was started after a slot became unavailable.",
        |s, _| s.application_restarted(),
    ),
    with_history(function(
        "application_error",
        &[],
        Text,
        "The last error that the client library gave the application; \"\" if none.",
        |s, _| s.application_error(),
    )),
    present_only(with_history(function(
        "duplicated_writes",
        &[],
        Number,
        "How many writes of the application were applied more than once.",
        |s, _| s.duplicated(),
    ))),
    present_only(with_history(function(
        "failed_but_applied_writes",
        &[],
        Number,
        "How many writes of the application were applied although the call failed.",
        |s, _| s.failed_but_applied(),
    ))),
    with_history(function(
        "repeated_write",
        &[Text],
        Bool,
        "Whether the last two acknowledged writes to this key were the same command.",
        |s, a| s.repeated_write(a),
    )),
    function(
        "printed",
        &[Text],
        Bool,
        "Whether any program printed this text, even echo.",
        |s, a| s.printed(a),
    ),
];
