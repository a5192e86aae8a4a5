//! Converts between the editor's `Design` and a `ClusterLayout`, which stores only the differences from the plan of
//! `--cluster create`.

use super::layout::{ClusterLayout, LayoutError, MAX_NODES, MIN_MASTERS, port};
use super::plan::Plan;
use crate::tools::builder::design_edit::master_with_fewest_replicas;
use slotlab_what_if::design::{Design, DesignNode, Role, Setting};

fn planned_role(plan: &Plan, node: usize) -> Option<Role> {
    Some(plan.nodes.get(node)?.master.map_or(Role::Master, |it| Role::Replica(Some(port(it)))))
}

/// The design that results from applying the layout's edits to create's plan.
pub(super) fn design(layout: &ClusterLayout, plan: &Plan) -> Design {
    let mut design = Design::new(layout.hosts);
    design.set(Setting::NodeTimeout, layout.timeout_ms as u32);
    design.nodes.extend((0..MAX_NODES).filter_map(|node| {
        let role = layout.roles.get(&node).copied().unwrap_or(planned_role(plan, node))?;
        Some(DesignNode { port: port(node), host: layout.host_of(node), role })
    }));
    design
}

/// The layout that gives this design. The replicas of a removed master go to the others.
pub(super) fn layout(
    before: &ClusterLayout,
    plan: &Plan,
    mut design: Design,
) -> Result<ClusterLayout, LayoutError> {
    check(&design)?;
    for index in 0..design.nodes.len() {
        if design.nodes[index].role == Role::Replica(None) {
            design.nodes[index].role = Role::Replica(master_with_fewest_replicas(&design));
        }
    }
    let mut layout = before.unedited();
    for node in 0..MAX_NODES {
        let edited = design.node(port(node));
        let role = edited.map(|it| it.role);
        layout.roles.extend((role != planned_role(plan, node)).then_some((node, role)));
        if let Some(edited) = edited {
            layout.move_node(node, edited.host);
        }
    }
    Ok(layout)
}

pub(super) fn check(design: &Design) -> Result<(), LayoutError> {
    if MAX_NODES < design.nodes.len() {
        return Err(LayoutError::TooManyNodes(design.nodes.len()));
    }
    if design.masters().count() < MIN_MASTERS {
        return Err(LayoutError::TooFewMasters);
    }
    design.nodes.iter().try_for_each(|node| match node.role {
        Role::Replica(Some(master)) if design.masters().all(|it| it.port != master) => {
            Err(LayoutError::UnknownRole(format!("{}:{master}", node.port)))
        }
        Role::Master | Role::Replica(_) => Ok(()),
    })
}
