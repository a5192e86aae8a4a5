//! Models `CONFIG REWRITE` in a rehearsal. No input shows who owns a file, so the command is assumed to work wherever
//! the mounts allow it.

use super::snapshot::{Settings, changed_directives};
use crate::analysis::{Cluster, Script};
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::compose::writable::writable_configs;
use slotlab_common::model::config::ConfigFile;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_engine::sim::World;

/// Each service that can rewrite its file, and that file.
fn writable(script: &Script) -> Vec<(String, String)> {
    let files =
        script.files.iter().fold(Files::new(), |all, (path, text)| all.with(path, text.as_str()));
    writable_configs(&files).unwrap_or_default()
}

/// Lets the servers rewrite their configuration files. Servers without a project represent real servers, which each
/// have their own file.
pub(super) fn allow(cluster: &mut Cluster, script: &Script) {
    let has_project = !cluster.is_pasted() && !cluster.spec.is_host_only();
    let services = has_project.then(|| writable(script));
    for container in &mut cluster.spec.containers {
        if let Program::Server(server) = &mut container.program
            && services.as_ref().is_none_or(|all| all.iter().any(|it| it.0 == container.service))
        {
            server.config.file = ConfigFile::Writable;
        }
    }
}

/// Finds a rewritten directive that a real server would not have after a restart, because a command-line option
/// overrides it or the file is shared. Returns a message id, the server and the directive's name.
pub(super) fn conflict(
    world: &World,
    script: &Script,
) -> Option<(&'static str, ContainerIx, &'static str)> {
    let files = writable(script);
    let file_of = |ix| files.iter().find(|it| it.0 == world.name(ix)).map(|it| &it.1);
    let saved_config = |(ix, node)| {
        Some((
            ix,
            Settings::of(node).rewritten.as_deref().unwrap_or(&world.server(ix)?.config).clone(),
        ))
    };
    let saved_configs: Vec<_> = world.nodes().filter_map(saved_config).collect();
    saved_configs.iter().find_map(|(ix, config)| {
        let own_file = file_of(*ix)?;
        changed_directives(&world.server(*ix)?.config, config)
            .into_iter()
            .filter(|it| *it != "databases")
            .find_map(|name| {
                let option = format!("--{name}");
                let has_option =
                    |text: &String| text.split([' ', '"', '\'', ',', '\n']).any(|it| it == option);
                if script.files.values().any(has_option) {
                    return Some(("what-if-untried.option", *ix, name));
                }
                let differs = saved_configs.iter().any(|it| {
                    file_of(it.0) == Some(own_file) && it.1.get(name) != config.get(name)
                });
                differs.then_some(("what-if-untried.shared", *ix, name))
            })
    })
}
