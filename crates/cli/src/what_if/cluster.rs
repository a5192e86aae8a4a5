//! Starts and captures the cluster that an analysis's flags describe, with its hosts and zones.

use super::Failure;
use super::args::{Tool, WhatIfOptions};
use crate::boot::{self, Lab};
use crate::notes::Notes;
use crate::setup::{Setup, read_script};
use crate::source::ClusterSource;
use crate::state;
use slotlab_client_tools::compose::{Caller, Files};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::script;
use slotlab_engine::sim::{Action, World};
use slotlab_what_if::analysis::outage::{
    Outage, creation_error, missing_servers, start_error, with_settings,
};
use slotlab_what_if::analysis::{Cluster, Host, Script, check_listing, start_cluster};

/// `redis-cli --cluster create` refuses fewer.
const MIN_MASTERS: u32 = 3;

/// The cluster, and the script of `--during`. For `check`, `outage` gets what is wrong with the cluster, also on an error.
pub(super) fn read(
    options: &WhatIfOptions,
    outage: &mut Option<Outage>,
) -> Result<(Cluster, Option<Script>), Failure> {
    let WhatIfOptions { server, lang, .. } = *options;
    let setup = options.setup.as_deref();
    let with_setup = |(spec, files)| {
        Setup::read(setup, lang).map(|setup| Lab { spec, files, caller: Caller::default(), setup })
    };
    let (Lab { mut spec, mut files, caller, setup }, create) = match &options.source {
        ClusterSource::Nodes { count, replicas, empty, port } => {
            if !empty && setup.is_none() {
                check_count(*count, *replicas)?;
            }
            let spec = script::loopback_of(server.unwrap_or_default(), *port, *count, &[])?;
            (
                with_setup((spec, Files::new()))?,
                (!empty).then(|| boot::create(*port, *count, *replicas)),
            )
        }
        ClusterSource::Lab(lab) => {
            (boot::read_lab(lab, server, setup, lang, &options.notes)?, None)
        }
        ClusterSource::State(paths) => {
            (with_setup(state::read(paths, server, lang, &options.notes)?)?, None)
        }
    };
    options.settings.override_pasted(&mut spec);
    let mut world = start_cluster(&spec, create.as_ref());
    let (missing, started_at) = (missing_servers(&world), world.now());
    let listing_check = check_listing(&world);
    let setup = setup.filter(|_| listing_check.is_ok()).map(|it| it.with_notes(&options.notes));
    if let Some(setup) = &setup {
        setup.prepare(&mut world)?;
        files = Script::files_after(&world, &files);
    }
    if matches!(options.source, ClusterSource::Lab(_)) {
        // The setup script may start a server, or stop one on purpose.
        let missing = missing.into_iter().find(|ix| world.node(*ix).is_none());
        let lacks_cluster = setup.is_none() && world.availability().owners().is_empty();
        explain_start(options, &spec, started_at, missing, lacks_cluster);
    }
    if matches!(options.tool, Tool::Check { .. }) {
        *outage = diagnose(&world, &spec, create.as_ref(), setup, options);
    }
    listing_check?;
    let during =
        options.during.as_ref().map(|path| read_script(path, &files, &caller, lang)).transpose()?;
    let spec = world.spec();
    let hosts = match options.source {
        ClusterSource::Nodes { .. } => {
            vec![Host::new("127.0.0.1".into(), spec.servers().map(|(ix, _)| ix).collect())]
        }
        _ => Host::of_project(spec, &files),
    };
    let hosts = Host::declare(hosts, spec, &options.hosts, &options.zones, lang)?;
    let mut cluster = options.settings.capture(&world, &hosts)?;
    cluster.use_listed_names();
    Ok((cluster, during))
}

/// Diagnoses the world that `spec` has led to, or another start with the settings of `--conf`.
fn diagnose(
    world: &World,
    spec: &Spec,
    create: Option<&Action>,
    setup: Option<Setup>,
    options: &WhatIfOptions,
) -> Option<Outage> {
    let outage = Outage::of(world);
    // For a listing, `--conf` supplies the real settings. For a working project it is only hypothetical.
    let applies = outage.is_some() || matches!(options.source, ClusterSource::State(_));
    let Some(spec) = with_settings(spec, &options.settings.settings).filter(|_| applies) else {
        return outage;
    };
    let mut world = start_cluster(&spec, create);
    // The script's warnings were noted in its first run.
    let setup = setup.map(|it| it.with_notes(&Notes::Buffered(Default::default())));
    match setup.map(|it| it.prepare(&mut world)) {
        Some(Err(_)) => outage,
        Some(Ok(())) | None => Outage::of(&world),
    }
}

/// Adds the error that only the simulation shows, unless one of the project's files explains it.
fn explain_start(
    options: &WhatIfOptions,
    spec: &Spec,
    until: Time,
    missing: Option<ContainerIx>,
    lacks_cluster: bool,
) {
    let error = match missing {
        Some(server) if !options.notes.has_server_error() => Some(start_error(spec, server, until)),
        _ if lacks_cluster && !options.notes.has_error() => creation_error(spec, until),
        _ => None,
    };
    error.into_iter().for_each(|it| options.notes.add_diagnostic(it, options.lang));
}

fn check_count(count: u16, replicas: u16) -> Result<(), String> {
    let needed = MIN_MASTERS * (u32::from(replicas) + 1);
    if u32::from(count) < needed {
        return Err(format!(
            "--nodes {count} is too few: create needs at least {MIN_MASTERS} masters, \
             which is {needed} nodes with --replicas {replicas}"
        ));
    }
    Ok(())
}
