//! Check functions about the servers: their number, their settings, replication lag, and whether the cluster will
//! recover.

use slotlab_engine::diagnosis::{Diagnosis, Waiting};
use slotlab_common::model::Fact;
use slotlab_engine::sim::Who;
use crate::checks::ask::NO_VALUE;
use crate::checks::ask::predicate::ExpressionType::{Number, Text, Truth};
use crate::checks::ask::predicate::{Predicate, of_node, present_only, word};
use crate::checks::check_context::{CheckContext, number, text};
use crate::checks::evaluated::Evaluated;

pub(super) const ROWS: &[Predicate] = &[
    present_only(word(
        "nodes",
        &[],
        Number,
        "How many servers the lab has, running or not.",
        |s, _| number(s.world.spec().servers().count()),
    )),
    present_only(word(
        "setting",
        &[Text],
        Text,
        "This directive as CONFIG GET gives it; \"\" unless all running servers agree.",
        |s, a| Evaluated::Text(setting(s, text(a, 0)).unwrap_or_default()),
    )),
    present_only(of_node(word(
        "lag",
        &[Text],
        Number,
        "How many bytes of its master's stream this replica lacks; 0 for a master, no value if either is down.",
        |s, a| lag(s, a).map_or(NO_VALUE, |bytes| Evaluated::Number(bytes as i64)),
    ))),
    of_node(word(
        "election_rank",
        &[Text],
        Number,
        "This replica's rank in its last scheduled election, 0 for the freshest; no value without one.",
        |s, a| election_rank(s, text(a, 0)).map_or(NO_VALUE, |rank| Evaluated::Number(rank.into())),
    )),
    present_only(word(
        "stays_down",
        &[],
        Truth,
        "Whether some slots are not served, and waiting will not help.",
        |s, _| {
            let diagnosis = Diagnosis::of(s.world);
            Evaluated::Truth(diagnosis.is_down && diagnosis.waiting == Waiting::No)
        },
    )),
];

fn election_rank(seen: &CheckContext<'_>, name: &str) -> Option<u32> {
    let replica = Who::Container(seen.find(name)?);
    seen.entries().rev().filter(|it| it.source == replica).find_map(|it| match it.fact()? {
        Fact::ElectionScheduled { rank, .. } | Fact::RankUpdated { rank, .. } => Some(*rank),
        _ => None,
    })
}

fn setting(seen: &CheckContext<'_>, name: &str) -> Option<String> {
    let mut values = seen.world.nodes().map(|(_, node)| node.config().get(name));
    let first = values.next()?;
    if values.all(|it| it == first) { first } else { None }
}

fn lag(seen: &CheckContext<'_>, args: &[Evaluated]) -> Option<u64> {
    let replica = seen.node(args)?;
    let Some(master) = replica.cluster().my_master() else { return Some(0) };
    let master = seen.world.node(seen.world.had_id(master)?)?;
    Some(master.replication().offset().saturating_sub(replica.replication().offset()))
}
