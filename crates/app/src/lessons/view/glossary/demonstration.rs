//! Builds the button that demonstrates a glossary term which has not occurred in the run yet.
//!
//! A demonstration with several commands offers them one at a time, and the state of the cluster decides which is next.

use crate::simulation::console::terminal::command;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::node::Node;
use slotlab_engine::sim::{Action, ContainerState, Place};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, OperationMessage};

/// An action that demonstrates a term.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Demonstration {
    /// Type this command.
    Type(&'static str),
    /// Kill a master whose replica can take over.
    Kill,
    /// Let a server crash together with its container.
    Crash,
    /// Cut a master off.
    Isolate,
    /// Let a replica take over without a failure.
    ManualFailover,
    /// Move slots to another master.
    Reshard,
    /// Ask a master for a key that belongs to another master, without `-c`.
    QueryNonOwner,
    /// Ask for a key that a migrating slot does not have any more.
    QueryMigratingKey,
    /// Ask for two keys of a migrating slot, of which one is gone already.
    QueryMigratingKeys,
}

/// The key that the tours use. `ABSENT_KEY` is a key in the same slot that does not exist.
const KEY: &str = "score";
const ABSENT_KEY: &str = "{score}:old";

impl Demonstration {
    /// The button's label and message, or `None` if the demonstration is impossible in this cluster.
    pub(crate) fn offer(self, lang: Lang, run: &Run) -> Option<(String, Message)> {
        let act = |id: &str, ix: ContainerIx, action: Action| {
            Some((text(lang, id, &[("who", Arg::from(run.name_of(ix)))]), Message::Act(action)))
        };
        match self {
            Demonstration::Type(line) => Some(run_line_button(lang, line.to_owned())),
            Demonstration::Kill => {
                let ix = master(run)?;
                act("term-kill", ix, Action::KillProcess(ix))
            }
            Demonstration::Crash => {
                let ix = master(run)?;
                act("term-crash", ix, Action::Crash(ix))
            }
            Demonstration::Isolate => {
                let ix = master(run)?;
                Some((
                    text(lang, "term-cut", &[("who", run.name_of(ix).into())]),
                    Message::Operation(OperationMessage::Isolate(ix)),
                ))
            }
            Demonstration::ManualFailover => {
                let ix = run.replica_of(master(run)?)?;
                let argv = vec!["CLUSTER".into(), "FAILOVER".into()];
                act("term-hand-over", ix, Action::Command { node: ix, argv })
            }
            Demonstration::Reshard => Some((
                word(lang, "term-reshard-now"),
                Message::Console(ConsoleMessage::RunLine(reshard(run)?)),
            )),
            Demonstration::QueryNonOwner => {
                let line = query_line(run, non_owner(run)?, &format!("get {KEY}"));
                Some(run_line_button(lang, line))
            }
            Demonstration::QueryMigratingKey => {
                during_migration(lang, run, &format!("get {ABSENT_KEY}"))
            }
            Demonstration::QueryMigratingKeys => {
                let (ix, node) = owner(run)?;
                match node.keyspace().get(KEY.as_bytes()) {
                    None => {
                        Some(run_line_button(lang, query_line(run, ix, &format!("set {KEY} 42"))))
                    }
                    Some(_) => during_migration(lang, run, &format!("mget {KEY} {ABSENT_KEY}")),
                }
            }
        }
    }
}

fn run_line_button(lang: Lang, line: String) -> (String, Message) {
    (
        text(lang, "term-run", &[("line", line.as_str().into())]),
        Message::Console(ConsoleMessage::RunLine(line)),
    )
}

/// Offers to mark the key's slot as migrating, or once it is, to send `query` to the node that still owns it.
fn during_migration(lang: Lang, run: &Run, query: &str) -> Option<(String, Message)> {
    let (ix, node) = owner(run)?;
    let slot = Slot::of(KEY.as_bytes());
    if node.cluster().migrating(slot).is_some() {
        return Some(run_line_button(lang, query_line(run, ix, query)));
    }
    let target = run.world().node_id(non_owner(run)?)?;
    let line = query_line(run, ix, &format!("cluster setslot {slot} migrating {target}"));
    Some((
        text(lang, "term-open-slot", &[("slot", slot.to_string().into())]),
        Message::Console(ConsoleMessage::RunLine(line)),
    ))
}

/// The command line that sends `query` to one node, from a place where its port is reachable.
fn query_line(run: &Run, ix: ContainerIx, query: &str) -> String {
    let (place, argv) = command(run.world().spec(), ix, false);
    let line = format!("redis-cli {} {query}", argv.join(" "));
    match place {
        Place::Host => line,
        Place::Container(_) => format!("docker exec {} {line}", run.container_name(ix)),
    }
}

/// The command that moves a hundred slots from the first master to the second.
fn reshard(run: &Run) -> Option<String> {
    let mut masters = masters(run);
    let (from, to) = (masters.next()?, masters.next()?);
    let id = |ix| run.world().node_id(ix);
    let (place, argv) = command(run.world().spec(), from, false);
    let line = format!(
        "redis-cli --cluster reshard 127.0.0.1:{} --cluster-from {} --cluster-to {} \
         --cluster-slots 100 --cluster-yes",
        argv.last()?,
        id(from)?,
        id(to)?
    );
    Some(match place {
        Place::Host => line,
        Place::Container(_) => format!("docker exec {} {line}", run.container_name(from)),
    })
}

/// Running masters with slots.
fn masters(run: &Run) -> impl Iterator<Item = ContainerIx> {
    let has_slots =
        |node: &Node| !node.cluster().me().is_replica() && !node.cluster().me().slots().is_empty();
    run.shown_servers().iter().copied().filter(move |&ix| {
        run.world().state(ix) == ContainerState::Running
            && run.world().node(ix).is_some_and(has_slots)
    })
}

/// A master whose replica can take over; any, if none has one.
fn master(run: &Run) -> Option<ContainerIx> {
    masters(run).find(|&ix| run.replica_of(ix).is_some()).or_else(|| masters(run).next())
}

/// The master that has the key's slot.
fn owner(run: &Run) -> Option<(ContainerIx, &Node)> {
    let slot = Slot::of(KEY.as_bytes());
    let ix = masters(run).find(|&ix| owns_slot(run, ix, slot))?;
    Some((ix, run.world().node(ix)?))
}

/// A master that does not own the key's slot.
fn non_owner(run: &Run) -> Option<ContainerIx> {
    let slot = Slot::of(KEY.as_bytes());
    masters(run).find(|&ix| !owns_slot(run, ix, slot))
}

fn owns_slot(run: &Run, ix: ContainerIx, slot: Slot) -> bool {
    run.world().node(ix).is_some_and(|node| node.cluster().me().slots().contains(slot))
}
