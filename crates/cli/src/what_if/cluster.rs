//! The cluster that the flags describe, with its hosts and zones.

use super::Failure;
use super::args::WhatIfOptions;
use crate::source::Simulated;
use crate::{boot, state};
use slotlab::compose::Files;
use slotlab::script;
use slotlab::what_if::{Cluster, Host, check_listing, start_cluster};

/// The cluster, and the files that a script finds beside it.
pub(super) fn read(options: &WhatIfOptions) -> Result<(Cluster, Files), Failure> {
    let WhatIfOptions { server, lang, .. } = *options;
    let ((spec, files), create) = match &options.source {
        Simulated::Nodes { count, replicas, empty, port } => {
            let spec = script::loopback_of(server.unwrap_or_default(), *port, *count, &[])?;
            ((spec, Files::new()), (!empty).then(|| boot::create(*port, *count, *replicas)))
        }
        Simulated::Lab(lab) => (boot::lab(lab, server, lang)?, None),
        Simulated::State(paths) => (state::project(paths, server, lang)?, None),
    };
    let world = start_cluster(&spec, create.as_ref());
    check_listing(&world)?;
    let spec = world.spec();
    let hosts = match options.source {
        Simulated::Nodes { .. } => vec![Host::new("127.0.0.1".into(), spec.servers().map(|(ix, _)| ix).collect())],
        _ => Host::of_project(spec, &files),
    };
    let hosts = Host::declare(hosts, spec, &options.hosts, &options.zones, lang)?;
    let mut cluster = options.settings.capture(&world, &hosts)?;
    cluster.use_listed_names();
    Ok((cluster, files))
}
