//! Builds the caption that describes the cluster before the user has done anything.

use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text};

/// Describes the running servers and whether they form a cluster, while time waits for the learner at the run's zero.
pub fn description(session: &Session) -> Option<String> {
    let run = session.run.as_ref().filter(|_| session.simulation.awaits_first_action)?;
    (run.world().now() == run.zero()).then(|| describe_cluster(session.page.lang, run))
}

/// Whether a running server has not joined a cluster, or finds it down.
pub(crate) fn has_node_without_cluster(run: &Run) -> bool {
    let mut nodes = run.shown_servers().iter().filter_map(|&ix| run.world().node(ix));
    nodes.any(|it| !it.cluster().state_ok())
}

pub(crate) fn describe_cluster(lang: Lang, run: &Run) -> String {
    let nodes = || run.shown_servers().iter().filter_map(|&ix| run.world().node(ix));
    let is_formed = 0 < nodes().count() && !has_node_without_cluster(run);
    let replicas = nodes().filter(|node| node.cluster().me().is_replica()).count();
    let (up, all) = (nodes().count(), run.shown_servers().len());
    let has_stopped =
        run.world().spec().containers.iter().any(|container| container.starts_stopped);
    let (id, masters) = match (is_formed, up) {
        _ if has_stopped => ("begins-down", up),
        (_, 0) => ("begins-empty", 0),
        (true, _) => ("begins-whole", up - replicas),
        (false, _) => ("begins-apart", up),
    };
    text(
        lang,
        id,
        &[("masters", Arg::from(masters)), ("replicas", replicas.into()), ("all", all.into())],
    )
}
