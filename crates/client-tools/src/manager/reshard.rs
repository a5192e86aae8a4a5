//! `redis-cli --cluster reshard`: moves a number of slots from some masters to another.
//!
//! It prompts for whatever the options leave out. In Redis: `clusterManagerCommandReshard`, `clusterNodeForResharding`.

use super::atomic;
use super::check::{NodeListing, check};
use super::cluster::{ManagedCluster, Move};
use super::load::load_cluster;
use super::move_slot::{MoveStyle, move_slot};
use super::prompt::{Stdin, is_yes};
use super::reshard_plan::plan;
use super::shell::ManagerIo;
use crate::cli::args::atoi;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::SlotSet;
use std::sync::Arc;

/// The buffer sizes for reading a number of slots and a node ID, in bytes.
const SLOT_COUNT_BUFFER: usize = 6;
const NODE_ID_BUFFER: usize = 255;

/// `--cluster reshard`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let (host, port) = io.entry_address(io.job.cluster_args())?;
    let cluster = load_cluster(io, &host, port)?;
    if check(io, &cluster, NodeListing::Show)?.errors > 0 {
        io.replay_log.print_stderr("*** Please fix your cluster problems before resharding\n");
        return Ok(1);
    }
    let mut stdin = Stdin::default();
    let wanted = number_of_slots(io, &mut stdin)?;
    let target = find_target(io, &cluster, &mut stdin)?;
    let sources = find_sources(io, &cluster, target, &mut stdin)?;
    if sources.is_empty() {
        io.replay_log.print_stderr("*** No source nodes given, operation aborted.\n");
        return Ok(1);
    }
    let moves = io.run_cached(|io| {
        let moves: Arc<[(Slot, usize)]> = plan(&cluster, &sources, wanted).into();
        show_plan(io, &cluster, &sources, target, wanted, &moves);
        Ok(moves)
    })?;
    let question = "Do you want to proceed with the proposed reshard plan (yes/no)? ";
    if !io.job.skips_prompts && !is_yes(io, question)? {
        return Ok(1);
    }
    if io.job.options.cluster_options.use_atomic_slot_migration {
        for (source, slots) in by_source(&moves) {
            let moved = atomic::move_slots(
                io,
                [&cluster.nodes[source], &cluster.nodes[target]],
                &slots,
                true,
            )?;
            exit_on_failure(io, moved)?;
        }
        return Ok(0);
    }
    io.for_each_cached(&moves, |io, &(slot, source)| {
        let moved = move_slot(io, &cluster, Move { slot, source, target }, MoveStyle::RESHARD)?;
        exit_on_failure(io, moved)?;
        if io.replay_log.profile().rules().cli_slot_ranges {
            io.plain("#");
        }
        Ok(Some(()))
    })?;
    Ok(0)
}

fn exit_on_failure(io: &mut ManagerIo, moved: Result<(), Option<String>>) -> Flow<()> {
    match moved {
        Ok(()) => return Ok(()),
        Err(Some(error)) => io.error(format!("clusterManagerMoveSlot failed: {error}\n")),
        Err(None) => {}
    }
    io.exit(1)
}

/// The slots that each source gives.
fn by_source(moves: &[(Slot, usize)]) -> impl Iterator<Item = (usize, SlotSet)> {
    moves
        .chunk_by(|a, b| a.1 == b.1)
        .map(|run| (run[0].1, run.iter().map(|(slot, _)| *slot).collect()))
}

fn number_of_slots(io: &mut ManagerIo, stdin: &mut Stdin) -> Flow<i32> {
    let mut wanted = io.job.options.cluster_options.slots;
    // An option is taken as it is, an answer must be in range.
    let must_ask = wanted == 0;
    while must_ask && !(1..=i32::from(Slot::COUNT)).contains(&wanted) {
        let question = "How many slots do you want to move (from 1 to 16384)? ";
        wanted = atoi(&stdin.ask(io, question, SLOT_COUNT_BUFFER)?);
    }
    Ok(wanted)
}

fn find_target(io: &mut ManagerIo, cluster: &ManagedCluster, stdin: &mut Stdin) -> Flow<usize> {
    let id = match &io.job.options.cluster_options.to {
        Some(id) => id.clone(),
        None => loop {
            let answer = stdin.ask(io, "What is the receiving node ID? ", NODE_ID_BUFFER)?;
            if !answer.is_empty() {
                break answer;
            }
        },
    };
    find_master(io, cluster, &id)
}

/// The master with this id; the program ends if there is none.
fn find_master(io: &mut ManagerIo, cluster: &ManagedCluster, id: &str) -> Flow<usize> {
    match cluster.find(id).filter(|&node| !cluster.nodes[node].is_slave) {
        Some(node) => Ok(node),
        None => {
            io.error(format!(
                "*** The specified node ({id}) is not known or not a master, please retry.\n"
            ));
            io.exit(1)
        }
    }
}

fn find_sources(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    target: usize,
    stdin: &mut Stdin,
) -> Flow<Vec<usize>> {
    let all = || cluster.masters().filter(|&node| node != target).collect();
    let mut sources = Vec::new();
    if let Some(from) = &io.job.options.cluster_options.from {
        let mut ids: Vec<&str> = from.split(',').collect();
        // After the last comma there may be nothing.
        ids.pop_if(|last| last.is_empty());
        for id in ids {
            if id == "all" {
                return Ok(all());
            }
            add_source(io, cluster, target, id, &mut sources)?;
        }
        return Ok(sources);
    }
    io.plain(
        "Please enter all the source node IDs.\n  \
         Type 'all' to use all the nodes as source nodes for the hash slots.\n  \
         Type 'done' once you entered all the source nodes IDs.\n",
    );
    loop {
        let question = format!("Source node #{}: ", sources.len() + 1);
        let answer = stdin.ask(io, &question, NODE_ID_BUFFER)?;
        match answer.as_str() {
            "done" => return Ok(sources),
            "all" => return Ok(all()),
            id => add_source(io, cluster, target, id, &mut sources)?,
        }
    }
}

/// Adds a source, or prints an error if it is the target.
fn add_source(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    target: usize,
    id: &str,
    sources: &mut Vec<usize>,
) -> Flow<()> {
    let source = find_master(io, cluster, id)?;
    if source == target {
        io.error("*** It is not possible to use the target node as source node.\n");
    } else {
        sources.push(source);
    }
    Ok(())
}

fn show_plan(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    sources: &[usize],
    target: usize,
    wanted: i32,
    moves: &[(Slot, usize)],
) {
    io.plain(format!("\nReady to move {wanted} slots.\n  Source nodes:\n"));
    for &source in sources {
        io.plain(format!("{}\n", cluster.nodes[source].describe(4)));
    }
    let target = cluster.nodes[target].describe(4);
    io.plain(format!("  Destination node:\n{target}\n  Resharding plan:\n"));
    if io.replay_log.profile().rules().cli_slot_ranges {
        for (source, slots) in by_source(moves) {
            io.plain(format!(
                "    Moving slot range {} from {}\n",
                atomic::ranges(&slots),
                cluster.nodes[source].id
            ));
        }
        return;
    }
    let line = |&(slot, source): &(Slot, usize)| {
        format!("    Moving slot {slot} from {}\n", cluster.nodes[source].id)
    };
    io.plain(moves.iter().map(line).collect::<String>());
}
