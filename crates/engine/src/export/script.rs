//! Assembles `lab.sh`: its helpers, the checks that it makes before it starts anything, and the run's steps.
//!
//! Invariant: the script acts only on containers, volumes and files that it has created. It exits if anything that the
//! lab names exists already, so every later step can go by name.

use super::node_ids::NodeIds;
use super::{addresses, steps};
use crate::sim::{Entry, Place, World};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::quote::for_shell;

/// The text of `lab.sh`. `paths` are those of all exported files.
pub(super) fn text(world: &World, entries: &[Entry], paths: &[&str], lang: Lang) -> String {
    let (spec, mut ids) = (world.spec(), NodeIds::default());
    let steps = steps::text(world, entries, &mut ids);
    let files: Vec<String> = paths.iter().map(|path| format!("./{path}")).collect();
    let variables = [
        ("export COMPOSE_PROJECT_NAME", spec.project.clone()),
        ("image", spec.tool_profile(Place::Host).image().to_owned()),
        ("files", files.join("\n")),
        ("taken", word(lang, "export-taken")),
        ("again", word(lang, "export-again")),
        ("shared", word(lang, "export-shared")),
        ("old_compose", word(lang, "export-old-compose")),
    ];
    let variables = variables.map(|(name, value)| format!("{name}={}\n", for_shell(&value)));
    format!(
        "#!/bin/sh\n# {}\n{}{}{}\ncheck_project\n{}docker compose up -d || exit 1\nbegan=$(date +%s)\n{steps}",
        word(lang, "export-script"),
        variables.concat(),
        include_str!("helpers.sh"),
        ids.functions(world),
        checks(world),
    )
}

/// The lines that check the names and addresses which the steps can use.
fn checks(world: &World) -> String {
    let spec = world.spec();
    let containers = spec.containers.iter().map(|it| ("container", &it.name));
    let networks = spec.networks.iter().map(|it| ("network", &it.name));
    let line = |(kind, name): (&str, &String)| format!("check {kind} {}\n", for_shell(name));
    let ports: String = addresses::host_addresses(spec).iter().map(|it| format!(" {it}")).collect();
    let ports = (!ports.is_empty()).then(|| format!("check_ports{ports}\n"));
    containers.chain(networks).map(line).chain(ports).collect()
}
