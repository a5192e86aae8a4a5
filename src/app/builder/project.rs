//! A layout as an ordinary compose project.
//!
//! A host is a container that only holds an address; its nodes share its network. The preview and the project agree
//! although create's swaps are random: `lab.json` fixes the node ids, and a start time that makes create run in the
//! second that the preview assumed.

use super::layout::{ClusterLayout, SUBNET, host_address, host_name, port};
use super::plan::{Plan, PlannedNode};
use super::simulation;
use crate::app::labs::editor::SEED;
use crate::compose::hosts::{self, DeclaredHost};
use crate::compose::lab::LAB_FILE;
use crate::compose::server_choice::{self, ServerChoice};
use crate::compose::{self, Files, LabFile};
use crate::say::{Lang, word};
use crate::words::order::Gather;
use crate::words::{NodeId, Rng, Seed};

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
    Plan::compute((0..layout.nodes()).map(node).collect(), layout.replicas, PLAN_SECOND)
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

fn service(node: usize) -> String {
    format!("redis-{}", port(node))
}

/// The project's files, with comments in this language.
pub(super) fn files(layout: &ClusterLayout, plan: &Plan, lang: Lang) -> Files {
    let conf = format!(
        "cluster-enabled yes\ncluster-config-file nodes.conf\ncluster-node-timeout {}\nappendonly yes\n",
        layout.timeout_ms
    );
    let mut files = Files::new()
        .with("docker-compose.yml", compose_file(layout, plan, lang))
        .with("redis.conf", conf);
    let ids = plan.nodes.iter().enumerate().map(|(node, planned)| (service(node), planned.id));
    let mut lab = LabFile { project: "cluster".into(), ids: ids.gather(), ..LabFile::default() };
    write_lab(&mut files, &lab, layout);
    if layout.has_moves() {
        files.insert("create.sh", script(layout, plan, lang));
    } else if let Some(at) =
        compose::read(&files).spec.and_then(|spec| simulation::planned_at(&spec))
    {
        lab.start_ms = lab.start_ms + PLAN_SECOND * 1000 + 500 - at.unix_ms();
        write_lab(&mut files, &lab, layout);
    }
    files
}

fn write_lab(files: &mut Files, lab: &LabFile, layout: &ClusterLayout) {
    let declare = |host: usize| {
        let nodes = (0..layout.nodes()).filter(|node| layout.host_of(*node) == host);
        DeclaredHost::new(host_name(host), layout.zone_of(host), nodes.map(service).collect())
    };
    let declared: Vec<DeclaredHost> = (0..layout.hosts).map(declare).collect();
    files.insert(LAB_FILE, serde_json::to_string(lab).unwrap_or_default());
    files.insert(LAB_FILE, hosts::write(files, &declared).unwrap_or_default());
    if layout.server != crate::shapes::Profile::default() {
        *files = server_choice::write(files, ServerChoice::Image);
    }
}

fn compose_file(layout: &ClusterLayout, plan: &Plan, lang: Lang) -> String {
    let image = layout.server.image();
    let mut text = format!(
        "# {}\nx-node: &node\n  image: {image}\n  volumes:\n    - ./redis.conf:/etc/redis.conf:ro\n\nservices:\n",
        word(lang, "build-file-hosts")
    );
    for host in 0..layout.hosts {
        let (name, address) = (host_name(host), host_address(host));
        text += &format!(
            "  {name}:\n    image: {image}\n    command: sleep infinity\n    networks:\n      cluster:\n        \
             ipv4_address: {address}\n"
        );
    }
    for node in 0..layout.nodes() {
        let (name, port, host) = (service(node), port(node), host_name(layout.host_of(node)));
        text += &format!(
            "  {name}:\n    <<: *node\n    command: redis-server /etc/redis.conf --port {port}\n    \
             network_mode: \"service:{host}\"\n"
        );
    }
    text += &format!(
        "  create:\n    image: {image}\n    networks:\n      - cluster\n    depends_on:\n"
    );
    text.extend((0..layout.nodes()).map(|node| format!("      - {}\n", service(node))));
    text += &if layout.has_moves() {
        "    volumes:\n      - ./create.sh:/create.sh:ro\n    command: sh /create.sh\n".to_owned()
    } else {
        format!(
            "    command: >-\n      sh -c \"sleep 3 && {} --cluster-yes\"\n",
            create_command(layout, plan)
        )
    };
    text + &format!(
        "\nnetworks:\n  cluster:\n    ipam:\n      config:\n        - subnet: {SUBNET}\n"
    )
}

/// The commands that create would send, with the roles of the plan at the addresses after the moves.
fn script(layout: &ClusterLayout, plan: &Plan, lang: Lang) -> String {
    let address = |node: usize| host_address(layout.host_of(node));
    let cluster = |node: usize| format!("redis-cli -h {} -p {} cluster", address(node), port(node));
    let mut lines = vec![format!("# {}", word(lang, "build-file-script")), "sleep 3".into()];
    for (node, planned) in plan.nodes.iter().enumerate() {
        let slots = planned
            .slots
            .map(|(first, last)| format!("{} addslotsrange {first} {last}", cluster(node)));
        lines.extend(slots);
        lines.push(format!("{} set-config-epoch {}", cluster(node), node + 1));
    }
    let meet = |node: usize| format!("{} meet {} {}", cluster(node), address(0), port(0));
    lines.extend((1..plan.nodes.len()).map(meet));
    for (node, planned) in plan.nodes.iter().enumerate() {
        lines.extend(planned.master.map(|master| {
            let replicate = format!("{} replicate \"$({} myid)\"", cluster(node), cluster(master));
            format!("until {replicate} | grep -q OK; do sleep 1; done")
        }));
    }
    lines.join("\n") + "\n"
}
