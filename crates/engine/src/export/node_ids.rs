//! Real servers choose their own node IDs, so `lab.sh` asks for them and replaces the simulated ones in its commands.

use crate::sim::World;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::quote::for_shell;
use std::collections::BTreeMap;

/// The simulated IDs that a script's commands name, with their containers.
#[derive(Default)]
pub(super) struct NodeIds(BTreeMap<NodeId, ContainerIx>);

impl NodeIds {
    /// The command, wrapped in `with_ids` if it names a node.
    pub(super) fn translate(&mut self, world: &World, command: String) -> String {
        let words = command.split(|it: char| !it.is_ascii_hexdigit());
        let ids = words.filter_map(|word| word.parse::<NodeId>().ok());
        let mentioned: Vec<_> =
            ids.filter_map(|id| Some((id, world.container_of_any_id(id)?))).collect();
        if mentioned.is_empty() {
            return command;
        }
        self.0.extend(mentioned);
        format!("with_ids {command}")
    }

    /// The shell functions `read_ids`, which runs before each step, and `with_ids`.
    pub(super) fn functions(&self, world: &World) -> String {
        if self.0.is_empty() {
            return "read_ids() { :; }\n".into();
        }
        let (mut queries, mut replacements) = (String::new(), String::new());
        for (nth, (&id, &ix)) in self.0.iter().enumerate() {
            // A former ID, as before CLUSTER RESET HARD, stands for the container's first one.
            let is_former = world.node_id(ix) != Some(id);
            let value = if is_former { format!("${{id{nth}:-$found}}") } else { "$found".into() };
            queries += &format!("  found=$(node_id {}) && id{nth}={value}\n", client(world, ix));
            replacements += &format!("s/{id}/${{id{nth}:-{id}}}/g;");
        }
        format!(
            r#"# Real servers have other node IDs. They are read before each step, because a stopped server cannot be asked.
node_id() {{ docker exec "$@" cluster myid 2>/dev/null | grep -Ex '[0-9a-f]{{40}}'; }}
read_ids() {{
{queries}}}
with_ids() {{
  for word; do
    shift
    set -- "$@" "$(printf '%s\n' "$word" | sed "{replacements}")"
  done
  "$@"
}}
"#
        )
    }
}

/// The arguments of `docker exec` that connect redis-cli to a container's server.
fn client(world: &World, ix: ContainerIx) -> String {
    let Some(container) = world.spec().container(ix) else { return String::new() };
    let mut words = format!("{} redis-cli", for_shell(&container.name));
    if let Program::Server(server) = &container.program {
        words += &format!(" -p {}", server.config.port);
        words.extend(server.config.requirepass.iter().map(|it| format!(" -a {}", for_shell(it))));
    }
    words
}
