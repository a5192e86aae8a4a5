//! The cluster that the flags describe, with its hosts and zones.

use super::Failure;
use super::args::WhatIfOptions;
use crate::boot::{self, Lab};
use crate::setup::{Setup, read_script};
use crate::source::Simulated;
use crate::state;
use slotlab::compose::{Caller, Files};
use slotlab::script;
use slotlab::what_if::{Cluster, Host, Script, check_listing, start_cluster};

/// The cluster, and the script of `--during`.
pub(super) fn read(options: &WhatIfOptions) -> Result<(Cluster, Option<Script>), Failure> {
    let WhatIfOptions { server, lang, .. } = *options;
    let setup = options.setup.as_deref();
    let generated = |(spec, files)| {
        Setup::read(setup, lang).map(|setup| Lab { spec, files, caller: Caller::default(), setup })
    };
    let (Lab { spec, mut files, caller, setup }, create) = match &options.source {
        Simulated::Nodes { count, replicas, empty, port } => {
            let spec = script::loopback_of(server.unwrap_or_default(), *port, *count, &[])?;
            (
                generated((spec, Files::new()))?,
                (!empty).then(|| boot::create(*port, *count, *replicas)),
            )
        }
        Simulated::Lab(lab) => (boot::lab(lab, server, setup, lang)?, None),
        Simulated::State(paths) => (generated(state::project(paths, server, lang)?)?, None),
    };
    let mut world = start_cluster(&spec, create.as_ref());
    check_listing(&world)?;
    if let Some(setup) = setup {
        setup.prepare(&mut world)?;
        files = Script::files_after(&world, &files);
    }
    let during =
        options.during.as_ref().map(|path| read_script(path, &files, &caller, lang)).transpose()?;
    let spec = world.spec();
    let hosts = match options.source {
        Simulated::Nodes { .. } => {
            vec![Host::new("127.0.0.1".into(), spec.servers().map(|(ix, _)| ix).collect())]
        }
        _ => Host::of_project(spec, &files),
    };
    let hosts = Host::declare(hosts, spec, &options.hosts, &options.zones, lang)?;
    let mut cluster = options.settings.capture(&world, &hosts)?;
    cluster.use_listed_names();
    Ok((cluster, during))
}
