//! The seed nodes and the password with which the page starts an application.

use crate::simulation::run::Run;
use slotlab_client_tools::client::{ClientConfig, Library};
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_what_if::analysis::credentials;

/// The number of seed addresses that a library is configured with.
const SEEDS: usize = 3;

/// The application with another client and the same workload.
pub(crate) fn with_client(
    run: &Run,
    mut spec: ApplicationSpec,
    config: &ClientConfig,
) -> ApplicationSpec {
    if ClientConfig::of(&spec).preset().library == Library::Slotlab
        && config.preset().library != Library::Slotlab
    {
        let others = run.shown_servers().iter().filter(|ix| !spec.seeds.contains(ix));
        let others: Vec<_> = others.take(SEEDS.saturating_sub(spec.seeds.len())).collect();
        spec.seeds.extend(others);
        if let Some((_, node)) = run.world().nodes().next() {
            spec.credentials = credentials(node.config());
        }
    }
    spec.client = config.clone().into();
    spec
}

/// The application that was last started, or else the default one, with this node as its first seed.
pub(crate) fn restarted_at(run: &Run, node: ContainerIx) -> ApplicationSpec {
    match run.last_application(run.world().now()) {
        Some(start) => with_first_seed(start.spec, node),
        None => ApplicationSpec::new(ClientConfig::default(), vec![node]),
    }
}

pub(crate) fn with_first_seed(mut spec: ApplicationSpec, node: ContainerIx) -> ApplicationSpec {
    spec.seeds.retain(|seed| *seed != node);
    spec.seeds.insert(0, node);
    spec.count = None;
    spec
}
