//! Generates an ordinary Compose project from a cluster design.
//!
//! Each host is a container that only holds an IP address, and its nodes share that container's network.

use super::{Design, DesignNode, Role, Setting};
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::Profile;

/// The hosts' network. Docker takes its first address for the gateway.
const SUBNET: &str = "10.20.0.0/24";

/// How a project creates its cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Creation<'a> {
    /// With this `redis-cli --cluster create`.
    Command(&'a str),
    /// With `create.sh`.
    Script,
    /// With `create.sh`, and each node names its host in `SLOTLAB_HOST`, so that no `lab.json` is needed.
    Labelled,
}

/// The name of the host with this index: `host-1` for index 0.
pub fn host_name(host: usize) -> String {
    format!("host-{}", host + 1)
}

/// The IPv4 address of the host with this index: `10.20.0.11` for index 0.
pub fn host_address(host: usize) -> String {
    format!("10.20.0.{}", host + 11)
}

/// The name of the Compose service of the node with this port, such as `redis-7000`.
pub fn service(port: u16) -> String {
    format!("redis-{port}")
}

impl Design {
    /// The design's Compose project, with comments in this language. `WAIT` belongs to the application, so it is in no
    /// file.
    pub fn files(&self, lang: Lang) -> Files {
        let image = Profile::default().image();
        Files::new()
            .with("docker-compose.yml", compose_file(self, image, Creation::Labelled, lang))
            .with("redis.conf", redis_conf(self))
            .with("create.sh", script(self, lang))
    }
}

/// The text of the `redis.conf` that all nodes of the design share.
pub fn redis_conf(design: &Design) -> String {
    let text = format!(
        "cluster-enabled yes\ncluster-config-file nodes.conf\ncluster-node-timeout {}\nappendonly yes\n",
        design.get(Setting::NodeTimeout)
    );
    match design.get(Setting::MinReplicas) {
        0 => text,
        count => format!("{text}min-replicas-to-write {count}\n"),
    }
}

/// The text of the design's Compose file, with a service for each host and node, and comments in `lang`.
pub fn compose_file(design: &Design, image: &str, creation: Creation<'_>, lang: Lang) -> String {
    let mut text = format!(
        "# {}\nx-node: &node\n  image: {image}\n  volumes:\n    - ./redis.conf:/etc/redis.conf:ro\n\nservices:\n",
        word(lang, "build-file-hosts")
    );
    for host in 0..design.hosts {
        let (name, address) = (host_name(host), host_address(host));
        text += &format!(
            "  {name}:\n    image: {image}\n    command: sleep infinity\n    networks:\n      cluster:\n        \
             ipv4_address: {address}\n"
        );
    }
    for node in &design.nodes {
        let (name, port, host) = (service(node.port), node.port, host_name(node.host));
        text += &format!(
            "  {name}:\n    <<: *node\n    command: redis-server /etc/redis.conf --port {port}\n    \
             network_mode: \"service:{host}\"\n"
        );
        if creation == Creation::Labelled {
            text += &format!("    environment:\n      SLOTLAB_HOST: {host}\n");
        }
    }
    text += &format!(
        "  create:\n    image: {image}\n    networks:\n      - cluster\n    depends_on:\n"
    );
    text.extend(design.nodes.iter().map(|node| format!("      - {}\n", service(node.port))));
    text += &match creation {
        Creation::Command(command) => {
            format!("    command: >-\n      sh -c \"sleep 3 && {command} --cluster-yes\"\n")
        }
        Creation::Script | Creation::Labelled => {
            "    volumes:\n      - ./create.sh:/create.sh:ro\n    command: sh /create.sh\n".into()
        }
    };
    text + &format!(
        "\nnetworks:\n  cluster:\n    ipam:\n      config:\n        - subnet: {SUBNET}\n"
    )
}

/// A shell script with the commands that `--cluster create` would send, but with the design's roles.
pub fn script(design: &Design, lang: Lang) -> String {
    let cluster_command =
        |it: &DesignNode| format!("redis-cli -h {} -p {} cluster", host_address(it.host), it.port);
    let mut lines = vec![format!("# {}", word(lang, "build-file-script")), "sleep 3".into()];
    for (index, node) in design.nodes.iter().enumerate() {
        if let Some((first, last)) = design.slots(node.port) {
            lines.push(format!("{} addslotsrange {first} {last}", cluster_command(node)));
        }
        lines.push(format!("{} set-config-epoch {}", cluster_command(node), index + 1));
    }
    if let Some((first, others)) = design.nodes.split_first() {
        let (address, port) = (host_address(first.host), first.port);
        lines.extend(
            others.iter().map(|node| format!("{} meet {address} {port}", cluster_command(node))),
        );
    }
    // Wait until the replicas know all slots: a spare replica that learns of a master's slots late may take it for an
    // orphaned master and migrate.
    let replicas =
        |port| design.nodes.iter().filter(|it| it.role == Role::Replica(Some(port))).count();
    if design.masters().any(|master| 1 < replicas(master.port)) {
        lines.extend(design.nodes.iter().filter(|it| it.role != Role::Master).map(|node| {
            format!(
                "until {} info | grep -q cluster_state:ok; do sleep 1; done",
                cluster_command(node)
            )
        }));
    }
    for node in &design.nodes {
        if let Role::Replica(Some(port)) = node.role
            && let Some(master) = design.node(port)
        {
            let replicate = format!(
                "{} replicate \"$({} myid)\"",
                cluster_command(node),
                cluster_command(master)
            );
            lines.push(format!("until {replicate} | grep -q OK; do sleep 1; done"));
        }
    }
    lines.join("\n") + "\n"
}
