//! "Drain and remove": `rebalance` with weight 0 for a node, then `del-node`, both typed into the console.

use crate::app::run::Run;
use crate::app::run::host_access::address;
use crate::shapes::spec::ContainerIx;
use crate::timeline::BranchId;
use crate::words::Time;

/// A rebalance that is under way, and the node to remove after it.
#[derive(Debug)]
pub(crate) struct Drain {
    pub(crate) node: ContainerIx,
    branch: BranchId,
    began: Time,
}

/// The commands that remove a node, in order. None if it does not run, is in no cluster or is its only master.
pub(crate) fn commands(run: &Run, node: ContainerIx) -> Option<Vec<String>> {
    let world = run.world();
    let cluster = world.node(node)?.cluster();
    let mut owners = world.service().owners().into_iter();
    let other = owners.find(|other| *other != node && world.node(*other).is_some())?;
    let (entry, id) = (address(world, other), cluster.myself());
    let rebalance = format!("redis-cli --cluster rebalance {entry} --cluster-weight {id}=0");
    let rebalance = (!cluster.me().slots().is_empty()).then_some(rebalance);
    let remove = format!("redis-cli --cluster del-node {entry} {id}");
    (1 < cluster.known()).then(|| rebalance.into_iter().chain([remove]).collect())
}

impl Drain {
    /// Call it after typing the rebalance, which may have begun another branch.
    pub(crate) fn new(run: &Run, node: ContainerIx) -> Drain {
        Drain { node, branch: run.timeline().current_branch(), began: run.world().now() }
    }

    /// Whether the rebalance has ended, or the user has left its branch or gone back before it.
    pub(crate) fn is_over(&self, run: &Run) -> bool {
        !self.is_current(run) || run.busy().is_none()
    }

    fn is_current(&self, run: &Run) -> bool {
        self.branch == run.timeline().current_branch() && self.began <= run.world().now()
    }

    /// The `del-node` command, unless the node still has slots.
    pub(crate) fn last_command(&self, run: &Run) -> Option<String> {
        let left = commands(run, self.node).filter(|_| self.is_current(run))?;
        <[String; 1]>::try_from(left).ok().map(|[remove]| remove)
    }
}
