//! Turns a layout into an ordinary Docker Compose project.
//!
//! The swaps of `--cluster create` are random, yet the preview and the project agree: `lab.json` fixes the node ids,
//! and a start time that makes create run in the second that the preview assumed.

use super::layout::{ClusterLayout, port};
use super::plan::{Plan, PlannedNode};
use super::simulation;
use crate::simulation::run::seed::SEED;
use slotlab_client_tools::compose::hosts::{self, DeclaredHost};
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{self, Files, LabFile};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Rng, Seed};
use slotlab_what_if::design::project::{
    Creation, compose_file, host_address, host_name, redis_conf, script, service,
};
use slotlab_what_if::design::{Design, DesignNode, Role};

/// The second of Unix time in which create makes its plan: that of the tutorial.
const PLAN_SECOND: u64 = 1_726_896_968;
/// The RNG stream of the node ids.
const ID_STREAM: u64 = 91;

/// The roles and slots of a layout. A move changes a node's address and nothing else.
pub(super) fn plan(layout: &ClusterLayout) -> Plan {
    let mut rng = Rng::new(Seed(SEED), ID_STREAM);
    let node = |node: usize| {
        let host = host_address(layout.first_host(node));
        PlannedNode::new(&host, &port(node).to_string(), NodeId::random(&mut rng))
    };
    Plan::compute((0..layout.planned_nodes()).map(node).collect(), layout.replicas, PLAN_SECOND)
}

/// The command that makes the plan.
pub(crate) fn create_command(layout: &ClusterLayout, plan: &Plan) -> String {
    let addresses: Vec<String> = plan.nodes.iter().map(PlannedNode::address).collect();
    format!(
        "redis-cli --cluster create {} --cluster-replicas {}",
        addresses.join(" "),
        layout.replicas
    )
}

/// The plan for a design whose roles the user chose, instead of create.
pub(super) fn edited_plan(design: &Design) -> Plan {
    let mut rng = Rng::new(Seed(SEED), ID_STREAM);
    let node = |node: &DesignNode| {
        let master = design.nodes.iter().position(|it| node.role == Role::Replica(Some(it.port)));
        let new = PlannedNode::new(
            &host_address(node.host),
            &node.port.to_string(),
            NodeId::random(&mut rng),
        );
        PlannedNode { slots: design.slots(node.port), draft: master, master, ..new }
    };
    Plan { nodes: design.nodes.iter().map(node).collect(), swaps: None }
}

/// The project's files, with comments in this language.
pub(super) fn files(layout: &ClusterLayout, design: &Design, plan: &Plan, lang: Lang) -> Files {
    let command = create_command(layout, plan);
    let creation = if layout.is_edited() { Creation::Script } else { Creation::Command(&command) };
    let mut files = Files::new()
        .with("docker-compose.yml", compose_file(design, layout.server.image(), creation, lang))
        .with("redis.conf", redis_conf(design));
    let ids = design
        .nodes
        .iter()
        .zip(&plan.nodes)
        .map(|(node, planned)| (service(node.port), planned.id));
    let mut lab = LabFile { project: "cluster".into(), ids: ids.gather(), ..LabFile::default() };
    write_lab(&mut files, &lab, layout, design);
    if layout.is_edited() {
        files.insert("create.sh", script(design, lang));
    } else if let Some(at) =
        compose::read(&files).spec.and_then(|spec| simulation::planned_at(&spec))
    {
        lab.start_ms = lab.start_ms + PLAN_SECOND * 1000 + 500 - at.unix_ms();
        write_lab(&mut files, &lab, layout, design);
    }
    files
}

fn write_lab(files: &mut Files, lab: &LabFile, layout: &ClusterLayout, design: &Design) {
    let declare = |host: usize| {
        let nodes = design.nodes.iter().filter(|node| node.host == host).map(|node| node.port);
        DeclaredHost::new(host_name(host), layout.zone_of(host), nodes.map(service).collect())
    };
    let declared: Vec<DeclaredHost> = (0..layout.hosts).map(declare).collect();
    files.insert(LAB_FILE, serde_json::to_string(lab).unwrap_or_default());
    files.insert(LAB_FILE, hosts::write(files, &declared).unwrap_or_default());
    if layout.server != slotlab_common::model::Profile::default() {
        *files = server_choice::write(files, ServerChoice::Image);
    }
}
