//! Predicts which slots `redis-cli --cluster rebalance` or `reshard` will move, so that progress can be shown.

use super::sample::Transfer;
use slotlab_client_tools::cli::args::{self, ClusterOptions, atof};
use slotlab_client_tools::manager::balance::{
    SlotShare, compute_balances, distribute_remainder, transfers,
};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{NodeId, SlotSet};
use slotlab_engine::sim::{Action, World};

struct Master {
    ix: ContainerIx,
    id: NodeId,
    slots: SlotSet,
}

/// The transfers of a program that starts now, in their order. None unless its arguments determine them.
#[inline(never)]
pub(super) fn of(world: &World, action: &Action) -> Option<Vec<Transfer>> {
    let (Action::OpenClient { at, argv } | Action::RunJob { at, argv, .. }) = action else {
        return None;
    };
    let options = args::parse(argv).ok()?;
    let command = options.cluster.as_ref()?;
    let address = command.args.join(":").replace("localhost", "127.0.0.1").parse().ok()?;
    let (_, entry) = world.nodes().find(|(ix, _)| world.entry_address(*at, *ix) == address)?;
    // The order in which redis-cli loads the nodes breaks ties.
    let mut ids: Vec<NodeId> = entry.cluster().peers().map(|(_, peer)| peer.id()).collect();
    ids.arrange_by(|id| *id != entry.cluster().myself());
    let master = |id| {
        let ix = world.container_of(id)?;
        let me = world.node(ix)?.cluster().me();
        me.is_master().then(|| Master { ix, id, slots: SlotSet::clone(me.slots()) })
    };
    let mut masters: Vec<Master> = ids.into_iter().filter_map(master).collect();
    let counts = match command.name.as_str() {
        "rebalance" => rebalance(&masters, &options.cluster_options)?,
        "reshard" => vec![reshard(&masters, &options.cluster_options)?],
        _ => return None,
    };
    let transfer = |(from, to, count): (usize, usize, i32)| {
        let slots: SlotSet = masters[from].slots.iter().take(count.try_into().ok()?).collect();
        masters[from].slots = masters[from].slots.without(&slots);
        Some(Transfer { from: masters[from].ix, to: masters[to].ix, slots })
    };
    counts.into_iter().map(transfer).collect()
}

/// Each transfer of a `rebalance`: the source's and the target's index in `masters`, and the slot count.
fn rebalance(masters: &[Master], options: &ClusterOptions) -> Option<Vec<(usize, usize, i32)>> {
    let share = |(node, master): (usize, &Master)| SlotShare {
        node,
        slots: master.slots.len().into(),
        weight: 1.0,
        balance: 0,
    };
    let mut shares: Vec<SlotShare> = masters.iter().enumerate().map(share).collect();
    for word in &options.weights {
        let (prefix, weight) = word.split_once('=')?;
        shares[find(masters, prefix)?].weight =
            Some(atof(weight) as f32).filter(|it| 0.0 <= *it)?;
    }
    shares.retain(|share| options.use_empty_masters || 0 < share.slots);
    let total: f32 = shares.iter().map(|share| share.weight).sum();
    (total.is_normal() && compute_balances(&mut shares, total, options.threshold)).then(|| {
        distribute_remainder(&mut shares);
        shares.arrange_by(|share| share.balance);
        transfers(shares).collect()
    })
}

/// The source, target and slot count of a `reshard`. Only a single source is supported.
fn reshard(masters: &[Master], options: &ClusterOptions) -> Option<(usize, usize, i32)> {
    let (from, to) = (find(masters, options.from.as_ref()?)?, find(masters, options.to.as_ref()?)?);
    (0 < options.slots && from != to).then_some((from, to, options.slots))
}

fn find(masters: &[Master], prefix: &str) -> Option<usize> {
    let prefix = prefix.to_ascii_lowercase();
    masters.iter().position(|master| master.id.to_string().starts_with(&prefix))
}
