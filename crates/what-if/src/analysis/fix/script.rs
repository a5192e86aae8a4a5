//! Generates the bash script for a fix: a check of the cluster, the commands of each step with their waits, and a final
//! check.
//!
//! The script never contains a password, and contains the user's text only as quoted words.

use super::functions as bash;
use super::new_node::{Launch, NewNode, namespace_of, uses_docker};
use super::step::{Setting, Shards, Step};
use crate::analysis::{Cluster, listing};
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::{Place, World};
use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};

const NODES_PER_LINE: usize = 6;

/// A script variable that holds a node's address, for a node whose address in a simulated copy differs from its real
/// one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct AddressVariable {
    pub(crate) name: String,
    pub(crate) node: ContainerIx,
    /// None if the user has to set it.
    pub(crate) default: Option<String>,
}

pub(super) struct ScriptBuilder<'a> {
    cluster: &'a Cluster,
    world: &'a World,
    new_nodes: &'a [NewNode],
    cli: &'static str,
    /// The shell word by which the script refers to each node.
    words: BTreeMap<ContainerIx, String>,
    pub(super) variables: Vec<AddressVariable>,
}

impl<'a> ScriptBuilder<'a> {
    pub(super) fn new(cluster: &'a Cluster, world: &'a World, new_nodes: &'a [NewNode]) -> Self {
        let (words, variables) = (BTreeMap::new(), Vec::new());
        let mut builder =
            ScriptBuilder { cluster, world, new_nodes, cli: bash::DIRECT_CLI, words, variables };
        if uses_docker(cluster) {
            builder.name_containers()
        } else {
            builder.name_addresses()
        }
        builder
    }

    fn name_containers(&mut self) {
        let (spec, world) = (&self.cluster.spec, self.world);
        let existing = self.cluster.members.iter().filter_map(|member| {
            let outer = spec.container(spec.container(member.ix)?.parent.unwrap_or(member.ix))?;
            let address = world.local_address(member.ix);
            Some((member.ix, &outer.name, *address.ip(), address.port()))
        });
        let added = self.new_nodes.iter();
        let added =
            added.map(|it| (it.ix, &it.container, it.bind.unwrap_or(Ipv4Addr::LOCALHOST), it.port));
        let nodes: Vec<_> = existing.chain(added).collect();
        let is_bound = nodes.iter().any(|(.., ip, _)| *ip != Ipv4Addr::LOCALHOST);
        self.cli = if is_bound { bash::BOUND_DOCKER_CLI } else { bash::DOCKER_CLI };
        for (ix, name, ip, port) in nodes {
            let word =
                if is_bound { format!("{name}/{ip}:{port}") } else { format!("{name}:{port}") };
            self.words.insert(ix, for_shell(&word));
        }
    }

    fn name_addresses(&mut self) {
        let spec = &self.cluster.spec;
        for ix in self.cluster.members.iter().map(|member| member.ix) {
            let simulated = self.world.entry_address(Place::Host, ix);
            let simulated = (simulated.ip().to_string(), simulated.port());
            let listed = listing::address(spec, ix).unwrap_or_else(|| simulated.clone());
            let address = format!("{}:{}", listed.0.trim_matches(['[', ']']), listed.1);
            if listed == simulated
                || namespace_of(spec, ix).is_some_and(|it| it.names.contains(&listed.0))
            {
                self.words.insert(ix, for_shell(&address));
            } else {
                self.add_variable(format!("NODE_{}", self.variables.len() + 1), ix, Some(address));
            }
        }
        for node in self.new_nodes {
            self.add_variable(node.variable.clone(), node.ix, node.address());
        }
    }

    fn add_variable(&mut self, name: String, node: ContainerIx, default: Option<String>) {
        self.words.insert(node, format!("\"${name}\""));
        // An address that needs quotes is masked, or stands for a missing one.
        let default = default.filter(|address| for_shell(address) == *address);
        self.variables.push(AddressVariable { name, node, default });
    }

    /// The nodes as shell words, on continued lines of `NODES_PER_LINE` each.
    fn list(&self, nodes: &[ContainerIx]) -> String {
        let words: Vec<&str> = nodes.iter().map(|ix| self.words[ix].as_str()).collect();
        words.chunks(NODES_PER_LINE).map(|line| line.join(" ")).collect::<Vec<_>>().join(" \\\n  ")
    }

    fn call(&self, function: &str, nodes: &[ContainerIx]) -> String {
        format!("{function} {}\n", self.list(nodes))
    }

    /// The script that carries out the steps, with replica migration off on the `pinned` nodes.
    pub(super) fn fix(&self, steps: &[Step], pinned: &BTreeSet<ContainerIx>) -> String {
        let mut shards = Shards::new(self.cluster, self.world);
        let mut members: Vec<ContainerIx> = self.cluster.members.iter().map(|it| it.ix).collect();
        let mut text = bash::HEADER.to_owned();
        if has_set_step(steps, Setting::MasterAuth) {
            text += bash::MASTER_AUTH;
        }
        for AddressVariable { name, default, .. } in &self.variables {
            text += &match default {
                Some(address) => format!("{name}=${{{name}:-{address}}}\n"),
                None => format!("{name}=${{{name}:?set it to the host:port of that node}}\n"),
            };
        }
        text += &format!("nodes=({})\n{}", self.list(&members), self.functions(steps));
        text.extend((!pinned.is_empty()).then_some(bash::PAUSE_MIGRATION));
        text += "\n# The cluster must still be as it was analysed.\ncheck_nodes\n";
        text += &self.check(&shards);
        text.extend(self.new_nodes.iter().map(|node| self.start(node)));
        if !pinned.is_empty() {
            text += &self.call("\npause_migration", &Vec::from_iter(pinned.iter().copied()));
        }
        for (index, step) in steps.iter().enumerate() {
            shards.apply(self.cluster, step);
            text += &format!("\n# Step {}\n{}", index + 1, self.step(step, &shards, &mut members));
        }
        text.extend((!pinned.is_empty()).then_some("\nresume_migration\n"));
        text + "\n# Final check\n" + &self.check(&shards) + "echo Done.\n"
    }

    /// A script that starts the new nodes in a simulation, as the user would on their hosts.
    pub(super) fn setup(&self) -> String {
        let runs: String = self.new_nodes.iter().map(|node| self.docker_run(node)).collect();
        [bash::HEADER, self.cli, bash::COMMON, &self.read_settings(), &runs, "sleep 2\n"].concat()
    }

    /// The definitions of the shell functions that these steps need.
    fn functions(&self, steps: &[Step]) -> String {
        let has_step = |predicate: fn(&Step) -> bool| steps.iter().any(predicate);
        let launches = |launch| self.new_nodes.iter().any(|node| node.launch == launch);
        let replicates = has_step(|it| matches!(it, Step::Replicate { .. } | Step::Add { .. }));
        let fails_over = has_step(|it| matches!(it, Step::Failover { .. }));
        let meets = has_step(|it| matches!(it, Step::Meet { .. } | Step::Add { .. }));
        let (meet, read_settings) = (self.meet(), self.read_settings());
        let snippets = [
            (true, self.cli),
            (true, bash::COMMON),
            (launches(Launch::Process) || launches(Launch::Container), &read_settings),
            (launches(Launch::Process), bash::START),
            (!self.new_nodes.is_empty(), bash::CHECK_NEW),
            (has_set_step(steps, Setting::AppendOnly), bash::ENABLE_AOF),
            (meets || has_step(|it| matches!(it, Step::CloseSlots { .. })), bash::ADDRESS_OF),
            (meets, &meet),
            (replicates || fails_over, bash::WAIT_FOR_REPLICA),
            (replicates || has_set_step(steps, Setting::AllowFailover), bash::ALLOW_FAILOVER),
            (replicates, bash::REPLICATE),
            (fails_over, bash::FAILOVER),
        ];
        snippets.into_iter().filter(|(is_used, _)| *is_used).map(|(_, text)| text).collect()
    }

    /// The script's `meet` function. `CLUSTER MEET` takes no hostname, so the function resolves one if any node
    /// announces a name.
    fn meet(&self) -> String {
        let mut announced = self.cluster.configs().filter_map(|config| config.announce_ip.as_ref());
        let exec = if uses_docker(self.cluster) { "docker exec \"${1%%[:/]*}\" " } else { "" };
        let resolve =
            format!("  ip=$({exec}getent hosts \"$ip\" | awk 'NR == 1 {{ print $1 }}')\n");
        bash::MEET.join(if announced.any(|it| it.parse::<IpAddr>().is_err()) {
            &resolve
        } else {
            ""
        })
    }

    fn read_settings(&self) -> String {
        let has_users = self.cluster.configs().any(|it| it.others.iter().any(super::is_user));
        bash::READ_SETTINGS.join(if has_users { bash::READ_USERS } else { "" })
    }

    fn check(&self, shards: &Shards) -> String {
        let count = shards.0.len();
        let size = format!(
            "has \"${{nodes[0]}}\" cluster_size:{count}$'\\r' cluster info || stop \"the number of shards is not {count}\"\n"
        );
        shards.0.iter().map(|shard| self.call("check_shard", shard)).chain([size]).collect()
    }

    fn start(&self, node: &NewNode) -> String {
        let check = self.call("check_new", &[node.ix]);
        let start = match node.launch {
            Launch::Manual => return check,
            Launch::Process => {
                self.call("read_settings", &[node.template]) + &self.call("start", &[node.ix])
            }
            Launch::Container => self.docker_run(node),
        };
        format!("\n{start}WAIT_SECONDS=30 wait_for has {} PONG ping\n{check}", self.words[&node.ix])
    }

    fn docker_run(&self, node: &NewNode) -> String {
        let quoted =
            |words: Vec<String>| words.iter().map(|it| for_shell(it)).collect::<Vec<_>>().join(" ");
        let [docker, server] = node.options(self.cluster.is_pasted()).map(quoted);
        let profile = self.cluster.config(node.template).map(|it| it.profile()).unwrap_or_default();
        let repository = profile.image().split(':').next().unwrap_or_default();
        let (template_word, product) =
            (&self.words[&node.template], profile.product().to_lowercase());
        format!(
            "read_settings {template_word}\n\
             version=$(field {template_word} server {product}_version)\n\
             docker run -d {docker} \\\n  \
             \"${{REDIS_IMAGE:-{repository}:$version}}\" {product}-server {server} \"${{settings[@]}}\"\n"
        )
    }

    /// The script lines for one step. `shards` is the layout after the step.
    fn step(&self, step: &Step, shards: &Shards, members: &mut Vec<ContainerIx>) -> String {
        match *step {
            Step::Set { ref nodes, setting } => self.set(nodes, setting),
            Step::CloseSlots { node } => format!(
                "address=$(address_of {} {node})\n\
                 cli {node} --cluster fix \"${{address%@*}}\" </dev/null || stop \"a slot is still open\"\n\
                 wait_for cli {node} --cluster check \"${{address%@*}}\" >/dev/null\n",
                self.words[&self.peer_of(node, members)],
                node = self.words[&node],
            ),
            Step::Meet { node, peer } => {
                self.call("meet", &[node, peer, self.peer_of(peer, members)])
            }
            Step::Failover { node, master } => {
                let others =
                    shards.of(node).iter().copied().filter(|ix| ![node, master].contains(ix));
                self.call("failover", &[node, master].into_iter().chain(others).collect::<Vec<_>>())
            }
            Step::Replicate { node, master } => self.call("replicate", &[node, master]),
            Step::Add { node, master, .. } => {
                let meet = self.call("meet", &[node, master, self.peer_of(master, members)]);
                members.push(node);
                format!("{meet}nodes+=({})\n", self.words[&node])
                    + &self.call("replicate", &[node, master])
            }
            Step::Remove { node } => {
                members.retain(|ix| *ix != node);
                format!(
                    "nodes=({})\n\
                     id=$(id_of {node})\n\
                     run {node} cluster reset\n\
                     for node in \"${{nodes[@]}}\"; do run \"$node\" cluster forget \"$id\"; done\n",
                    self.list(members),
                    node = self.words[&node],
                )
            }
        }
    }

    fn set(&self, nodes: &[ContainerIx], setting: Setting) -> String {
        let line = |ix: &ContainerIx| {
            let set = format!("run {} config set {}\n", self.words[ix], setting.arguments());
            match (setting, self.cluster.member(*ix).and_then(|member| member.master)) {
                (Setting::AppendOnly, _) => self.call("enable_aof", &[*ix]),
                (Setting::MasterAuth, Some(master)) => {
                    set + &self.call("wait_for follows", &[*ix, master])
                }
                (Setting::MasterAuth, None) => set,
                (Setting::AllowFailover, _) => self.call("allow_failover", &[*ix]),
            }
        };
        nodes.iter().map(line).collect()
    }

    /// Another member that has the address of a node, or else that node.
    fn peer_of(&self, node: ContainerIx, members: &[ContainerIx]) -> ContainerIx {
        let reaches_all = |ix| self.cluster.member(ix).is_some_and(|it| it.unreachable.is_none());
        members.iter().copied().find(|ix| *ix != node && reaches_all(*ix)).unwrap_or(node)
    }
}

fn has_set_step(steps: &[Step], wanted: Setting) -> bool {
    steps.iter().any(|step| matches!(step, Step::Set { setting, .. } if *setting == wanted))
}
