//! Finds the aspects of each server's setup that the simulation does not model ("gaps"), such as tmpfs storage or
//! renamed commands, and records them in the server's container.

use super::dry_run::{SecondStart, dry_run_restart};
use super::launch::{Launch, command_place};
use super::server::BuiltServer;
use super::{BuildInputs, PlannedContainer, paths};
use crate::compose::gaps::{
    GapKind, REQUIRED_COMMANDS, ServerGap, gap_at, is_compatibility_simulated,
};
use crate::compose::model::Project;
use crate::compose::model::mounts::MountSource;
use crate::compose::server_choice::ServerChoice;
use slotlab_common::model::Profile;
use slotlab_common::model::spec::Container;
use slotlab_common::model::variables::{Json, Variables};
use std::collections::BTreeMap;

/// The dummy contents of a server's data files during a dry run of its startup script.
const PLACEHOLDER: &str = "data\n";

pub(super) fn record(
    planned: &[PlannedContainer],
    project: &Project,
    inputs: &BuildInputs,
    containers: &mut [Container],
) {
    // A script's Docker commands compare the releases of the containers that they start.
    let compares_releases =
        inputs.running.is_none() && !matches!(inputs.server, Some(ServerChoice::Fixed(_)));
    let mut releases: Vec<(&str, Profile)> =
        planned.iter().filter(|_| compares_releases).filter_map(release).collect();
    releases.dedup();
    let mut writers: BTreeMap<String, usize> = BTreeMap::new();
    for built in planned.iter().filter_map(|it| it.server.as_ref()) {
        *writers.entry(loaded_file(built)).or_default() += 1;
    }
    let mut restarts = BTreeMap::new();
    for (ix, (it, container)) in planned.iter().zip(containers).enumerate() {
        let Some(built) = it.server.as_ref().filter(|it| it.server.config.cluster_enabled) else {
            continue;
        };
        let key = it.service.lifecycle_key.as_ref();
        let mut gaps = vec![
            renamed_command(built),
            drive_target(it),
            read_only_mount(it, built),
            it.service.file_limit.as_ref().map(|it| gap_at(GapKind::Setting, &it.at, &it.value)),
            unread_config(it, built),
            unseen_setup(it, built),
            outside_network(it, planned).filter(|_| inputs.running.is_none()),
            mixed_versions(it, &releases),
            tmpfs(it, built, project),
            storage(it, built),
            (1 < writers[&loaded_file(built)])
                .then(|| gap_at(GapKind::SharedFiles, &it.service.at, &built.folder)),
            key.map(|key| gap_at(GapKind::Lifecycle, &key.at, &key.value)),
        ];
        if it.start_template.direct_program().is_none() {
            let outer = it.parent_container.unwrap_or(ix);
            let restart = restarts
                .entry(outer)
                .or_insert_with(|| second_start(planned, outer, project, inputs));
            gaps.extend(script_gaps(it, built, restart));
        }
        let gaps: Vec<ServerGap> = gaps.into_iter().flatten().collect();
        if !gaps.is_empty() {
            Variables::update(&mut container.variables, |it| {
                it.server_gaps = Some(Json::new(&gaps))
            });
        }
    }
}

/// A cluster node's image and simulated version.
fn release<'a>(it: &'a PlannedContainer<'_>) -> Option<(&'a str, Profile)> {
    let config = &it.server()?.config;
    config.cluster_enabled.then(|| (it.start_template.image.name.as_str(), config.profile()))
}

fn mixed_versions(it: &PlannedContainer, releases: &[(&str, Profile)]) -> Option<ServerGap> {
    let this_release = release(it)?;
    let other = releases.iter().find(|other| !is_compatibility_simulated(this_release, **other))?;
    let at = it.service.image.as_ref().map_or(&it.service.at, |image| &image.at);
    Some(gap_at(GapKind::Versions, at, &format!("{}, {}", this_release.0, other.0)))
}

fn renamed_command(built: &BuiltServer) -> Option<ServerGap> {
    let (name, at) =
        built.loaded.renamed.iter().find(|it| REQUIRED_COMMANDS.contains(&it.0.as_str()))?;
    Some(gap_at(GapKind::Setting, at, &format!("rename-command {name}")))
}

/// `d:/data` is read as one Windows path, and not as the volume `d` that it was meant to be.
fn drive_target(it: &PlannedContainer) -> Option<ServerGap> {
    let mount = it.service.mounts.iter().find(|mount| mount.target.contains(':'))?;
    Some(gap_at(GapKind::Setting, &mount.at, mount.target.trim_start_matches('/')))
}

/// A configuration that is mounted where only the real Bitnami image looks for it.
fn unread_config(it: &PlannedContainer, built: &BuiltServer) -> Option<ServerGap> {
    let is_config = |path: &str| {
        path.starts_with("/opt/bitnami/")
            && (path.ends_with(".conf") || path.trim_end_matches('/').ends_with("etc"))
    };
    let mount = it.service.mounts.iter().find(|mount| is_config(&mount.target))?;
    let is_unread = built.file.is_none() && built.loaded.place("include").is_none();
    is_unread.then(|| gap_at(GapKind::Setting, &mount.at, &mount.target))
}

/// A server whose image or configuration file is unknown may not start, or may have any settings.
fn unseen_setup(it: &PlannedContainer, built: &BuiltServer) -> Option<ServerGap> {
    let (service, image) = (it.service, &it.start_template.image);
    if built.lacks_config_file && it.has_unknown_program {
        return Some(gap_at(GapKind::Setting, command_place(service), "redis.conf"));
    }
    // A Dockerfile may install Redis in one of Docker's official base images.
    let is_pulled =
        service.build.is_none() && service.image.iter().any(|it| it.value == image.name);
    let is_unknown =
        image.has_unknown_changes || !image.has_redis && (is_pulled || image.name.contains('/'));
    let (at, what) = match (&service.build, &service.image) {
        (None, Some(name)) => (&name.at, format!("image: {}", name.value)),
        (build, _) => (&build.as_ref()?.at, "build".into()),
    };
    is_unknown.then(|| gap_at(GapKind::Setting, at, &what))
}

/// The network of a container outside the project is unknown.
fn outside_network(it: &PlannedContainer, planned: &[PlannedContainer]) -> Option<ServerGap> {
    let mode = it.service.network_mode.as_ref()?;
    let name = mode.value.strip_prefix("container:")?;
    let is_outside = planned.iter().all(|other| other.name != name);
    is_outside.then(|| gap_at(GapKind::Setting, &mode.at, &format!("network_mode: {}", mode.value)))
}

fn is_inside(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The gap if one of the server's data files is on a tmpfs or in `/dev/shm`.
fn tmpfs(it: &PlannedContainer, built: &BuiltServer, project: &Project) -> Option<ServerGap> {
    data_files(built).iter().find_map(|path| {
        let Some((mount, _)) = paths::covering_mount(it.service, path) else {
            return is_inside(path, "/dev/shm").then(|| gap_at(GapKind::Tmpfs, built.place("dir"), "/dev/shm"));
        };
        let is_tmpfs = mount.source == MountSource::Tmpfs
            || matches!(&mount.source, MountSource::Volume(name) if project.tmpfs_volumes.contains(name));
        is_tmpfs.then(|| gap_at(GapKind::Tmpfs, &mount.at, &format!("tmpfs {}", mount.target)))
    })
}

fn read_only_mount(it: &PlannedContainer, built: &BuiltServer) -> Option<ServerGap> {
    let mut mounts = built.paths.iter().filter_map(|path| paths::covering_mount(it.service, path));
    let (mount, _) = mounts.find(|(mount, _)| mount.is_read_only)?;
    Some(gap_at(GapKind::Setting, &mount.at, &format!("{}:ro", mount.target)))
}

/// The gap if the data or `nodes.conf` is on no volume, or if the two are on different mounts.
fn storage(it: &PlannedContainer, built: &BuiltServer) -> Option<ServerGap> {
    let [data, conf] = built.paths.each_ref().map(|path| {
        // Bitnami's Valkey images are simulated with the folder of its Redis images.
        let in_valkey = path.replace("/bitnami/redis/", "/bitnami/valkey/");
        let mount = paths::covering_mount(it.service, path)
            .or_else(|| paths::covering_mount(it.service, &in_valkey));
        let image_volume = is_inside(path, paths::WORKING_DIR).then_some(paths::WORKING_DIR);
        mount.map(|(mount, _)| mount.target.as_str()).or(image_volume)
    });
    if it.service.is_read_only && data.and(conf).is_none() {
        return Some(gap_at(GapKind::Setting, &it.service.at, "read_only"));
    }
    let kind = if data == conf {
        data.is_none().then_some(GapKind::NoVolume)?
    } else {
        GapKind::SplitStorage
    };
    Some(gap_at(kind, built.place("dir"), &format!("dir {}", built.paths[0])))
}

/// The storage path from which a server loads its data.
fn loaded_file(built: &BuiltServer) -> String {
    let config = &built.server.config;
    let names: &[&str] =
        if config.appendonly { &["appenddirname", "appendfilename"] } else { &["dbfilename"] };
    names
        .iter()
        .filter_map(|name| config.get(name))
        .fold(built.folder.clone(), |path, name| path + "/" + &name)
}

/// The paths of the files that a server may read at its start.
fn data_files(built: &BuiltServer) -> [String; 6] {
    let [rdb, folder, aof] = ["dbfilename", "appenddirname", "appendfilename"]
        .map(|name| built.server.config.get(name).unwrap_or_default());
    let dir = built.paths[0].trim_end_matches('/');
    [
        built.paths[1].clone(),
        format!("{dir}/{rdb}"),
        format!("{dir}/{folder}/{aof}.manifest"),
        format!("{dir}/{folder}/{aof}.1.base.rdb"),
        format!("{dir}/{folder}/{aof}.1.incr.aof"),
        // Before Redis 7.
        format!("{dir}/{aof}"),
    ]
}

/// Dry-runs a restart of the script of the container `outer`, with the data files of all its servers present.
fn second_start(
    planned: &[PlannedContainer],
    outer: usize,
    project: &Project,
    inputs: &BuildInputs,
) -> SecondStart {
    let it = &planned[outer];
    let mut start =
        it.start_template.start(paths::mounted(inputs.files, &project.configs, it.service));
    start.hostname = it.service.hostname.clone().unwrap_or_else(|| it.name.clone());
    start.addresses = vec!["127.0.0.1".into()];
    let programs =
        || planned.iter().filter(|other| other.parent_container == Some(outer)).chain([it]);
    for program in programs() {
        if let Launch::Server { files, .. } = &program.launch {
            start.files.extend(files.iter().map(|(path, text)| (path.clone(), text.to_string())));
        }
    }
    let data = programs().filter_map(|program| program.server.as_ref()).flat_map(data_files);
    start.files.extend(data.map(|path| (path, PLACEHOLDER.to_owned())));
    dry_run_restart(start)
}

/// The gaps of a startup script: it deletes data, starts only once, or restarts its server.
fn script_gaps(
    it: &PlannedContainer,
    built: &BuiltServer,
    restart: &SecondStart,
) -> [Option<ServerGap>; 3] {
    let at = command_place(it.service);
    let lost = data_files(built).into_iter().find_map(|path| match restart.files.get(&path) {
        None => Some(format!("rm {path}")),
        Some(text) => (**text != *PLACEHOLDER).then(|| format!("> {path}")),
    });
    [
        lost.as_ref().or(restart.deletion.as_ref()).map(|what| gap_at(GapKind::Deletes, at, what)),
        restart.fails.then(|| gap_at(GapKind::StartsOnce, at, "command")),
        restart.is_supervised.then(|| gap_at(GapKind::Supervised, at, "autorestart")),
    ]
}
