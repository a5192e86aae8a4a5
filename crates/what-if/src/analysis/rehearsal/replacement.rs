//! Suggests a replacement for a script line that uses `ssh`, `systemctl`, `service`, `kubectl` or `docker cp`, which
//! are not simulated.

use crate::analysis::{Cluster, listing};
use slotlab_client_tools::shell::{literal_command, program};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::{Container, ContainerIx};
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::World;

/// The maximum number of containers that a hint names.
const MAX_CONTAINERS: usize = 9;
/// The options that are followed by a value.
const SSH_OPTIONS: &str = "-b -c -E -F -i -J -l -o -p -S";
const OTHER_OPTIONS: &str = "-n --namespace -c --container --context --kubeconfig --grace-period --timeout --for -l --selector -s --signal -u";
/// The replacement for a command that waits until a pod is ready.
const WAIT: &str = "sleep 30";

/// The hint to append to the error for a program that is not simulated. The suggested line comes last, indented on a
/// line of its own.
pub(super) fn hint(
    lang: Lang,
    cluster: &Cluster,
    world: &World,
    call: &[String],
    has_variables: bool,
) -> String {
    let words: Vec<&str> = call.iter().map(String::as_str).collect();
    let name = words.first().map_or("", |it| program(it));
    let is_copy = name.starts_with("docker") && words.contains(&"cp");
    if !is_copy && !["ssh", "systemctl", "service", "kubectl"].contains(&name) {
        return String::new();
    }
    if !world.has_docker() {
        return format!(" {}", word(lang, "what-if-script-instead.no-docker"));
    }
    let all_nodes: Vec<_> = cluster.members.iter().map(|it| it.ix).collect();
    let mut mapper = Mapper { cluster, world, is_guess: false };
    let (id, line) =
        match if is_copy { copy_out(&words) } else { mapper.command(&all_nodes, &words) } {
            Some(line) if is_copy => ("what-if-script-instead.copy", line),
            Some(line) if mapper.is_guess => ("what-if-script-instead.guess", line),
            Some(line) if name == "kubectl" && line.contains("docker restart") => {
                ("what-if-script-instead.pod", line)
            }
            Some(line) => ("what-if-script-instead", line),
            None if is_copy => return String::new(),
            None => ("what-if-script-instead.unknown", mapper.docker("restart", &all_nodes[..1])),
        };
    let names =
        if has_variables || mapper.is_guess { containers(lang, cluster) } else { String::new() };
    format!("{names} {}\n    {line}", word(lang, id))
}

/// A sentence, after a space, with the containers of pasted nodes, which the user cannot know.
pub(in crate::analysis) fn containers(lang: Lang, cluster: &Cluster) -> String {
    if !cluster.is_pasted() {
        return String::new();
    }
    let labels = cluster.members.iter().filter_map(|it| {
        let container = cluster.spec.container(it.ix)?;
        Some(format!(
            "{} ({})",
            container.name,
            ListedServer::of(container).pod.as_ref().unwrap_or(&it.name)
        ))
    });
    let mut names: Vec<String> = labels.take(MAX_CONTAINERS).collect();
    names.extend((MAX_CONTAINERS < cluster.members.len()).then(|| "…".into()));
    format!(" {}", text(lang, "what-if-script-containers", &[("names", names.join(", ").into())]))
}

/// Replaces a copy out of a container with `true`, since it changes nothing in the container.
fn copy_out(words: &[&str]) -> Option<String> {
    matches!(words, [.., from, to] if from.contains(':') && !to.contains(':'))
        .then(|| "true".into())
}

/// The words from the first one that is neither an option nor its value.
fn after_options<'a>(mut words: &'a [&'a str], with_value: &str) -> &'a [&'a str] {
    while let Some(option) = words.first().filter(|it| it.starts_with('-')) {
        let count = 1 + usize::from(with_value.split(' ').any(|it| it == *option));
        words = words.get(count..).unwrap_or_default();
    }
    words
}

fn operands<'a>(mut words: &'a [&'a str]) -> Vec<&'a str> {
    let mut all = Vec::new();
    while let [first, rest @ ..] = after_options(words, OTHER_OPTIONS) {
        all.push(*first);
        words = rest;
    }
    all
}

struct Mapper<'a> {
    cluster: &'a Cluster,
    world: &'a World,
    /// Whether the input does not show which node is meant.
    is_guess: bool,
}

impl Mapper<'_> {
    /// Translates a command that runs on the machine of `nodes`, which must not be empty, into one that is simulated.
    fn command(&mut self, nodes: &[ContainerIx], words: &[&str]) -> Option<String> {
        let (name, args) = words.split_first()?;
        match (program(name), &operands(args)[..]) {
            ("sudo", _) => self.command(nodes, after_options(args, "-u")),
            ("ssh", _) => self.ssh(args),
            ("kubectl", _) => self.kubectl(nodes, args),
            ("reboot", _) | ("systemctl", ["reboot"]) => Some(self.docker("restart", nodes)),
            ("systemctl", ["daemon-reload"]) => Some("true".into()),
            ("systemctl" | "docker", [verb, units @ ..]) => self.units(nodes, verb, units),
            ("service", [unit, verb]) => self.units(nodes, verb, &[unit]),
            ("sleep", [time]) => Some(format!("sleep {}", for_shell(time))),
            ("redis-cli" | "valkey-cli", _) => {
                let node =
                    nodes.iter().find(|ix| args.contains(&&*self.port(**ix))).unwrap_or(&nodes[0]);
                let args: Vec<_> = args.iter().map(|it| for_shell(it)).collect();
                Some(format!("{} redis-cli {}", self.docker("exec", &[*node]), args.join(" ")))
            }
            _ => None,
        }
    }

    fn ssh(&mut self, args: &[&str]) -> Option<String> {
        let (target, rest) = after_options(args, SSH_OPTIONS).split_first()?;
        let nodes = self.named(target.rsplit('@').next()?);
        let remote = after_options(rest, SSH_OPTIONS).join(" ");
        let parts = remote
            .split("&&")
            .flat_map(|it| it.split([';', '\n']))
            .filter(|it| !it.trim().is_empty());
        let mut lines = Vec::new();
        for part in parts {
            let words =
                literal_command(part).filter(|it| it.iter().all(|word| program(word) != "ssh"))?;
            lines
                .push(self.command(&nodes, &words.iter().map(String::as_str).collect::<Vec<_>>())?);
        }
        (!lines.is_empty()).then(|| lines.join("; "))
    }

    /// Translates a verb on service units, such as `restart redis@7001`, for the nodes that the units name.
    fn units(&mut self, nodes: &[ContainerIx], verb: &str, units: &[&str]) -> Option<String> {
        let mut chosen = Vec::new();
        for unit in units {
            let has_port = |ix: &ContainerIx| {
                unit.split(|it: char| !it.is_ascii_digit()).any(|it| it == self.port(*ix))
            };
            let mut matching: Vec<_> = nodes.iter().copied().filter(has_port).collect();
            if matching.is_empty() && (unit.contains("redis") || unit.contains("valkey")) {
                matching = nodes.to_vec();
            }
            let first =
                *matching.iter().find(|ix| self.port(**ix) == "6379").or(matching.first())?;
            self.is_guess |= 1 < matching.len();
            chosen.extend(if unit.contains('*') { matching } else { vec![first] });
        }
        let first = *chosen.first()?;
        match verb {
            "restart" | "stop" | "start" | "kill" => Some(self.docker(verb, &chosen)),
            "status" | "is-active" => {
                self.command(&[first], &["redis-cli", "-p", &self.port(first), "ping"])
            }
            _ => None,
        }
    }

    fn kubectl(&mut self, all_nodes: &[ContainerIx], args: &[&str]) -> Option<String> {
        let (kubectl_args, pod_command) =
            args.split_at(args.iter().position(|it| *it == "--").unwrap_or(args.len()));
        let words: Vec<&str> =
            operands(kubectl_args).into_iter().flat_map(|it| it.split('/')).collect();
        let is_kind = |word: &str| ["pod", "pods", "po"].contains(&word);
        match &words[..] {
            ["delete", kind, names @ ..] if is_kind(kind) && !names.is_empty() => {
                let nodes: Vec<_> =
                    names.iter().filter(|it| !is_kind(it)).flat_map(|it| self.named(it)).collect();
                Some(self.docker("restart", &nodes))
            }
            ["drain", worker] => {
                let nodes = self.named(worker);
                Some(self.docker("restart", &nodes))
            }
            ["exec", .., pod] => {
                let nodes = self.named(pod);
                self.command(&nodes, pod_command.get(1..)?)
            }
            // A StatefulSet restarts its pods from the highest ordinal down.
            ["rollout", "restart", ..] => {
                let mut nodes = all_nodes.to_vec();
                nodes.arrange_by(|ix| self.pod(*ix).map(|it| (it.len(), it)));
                nodes.reverse();
                Some(format!(
                    "for pod in {}; do docker restart $pod; {WAIT}; done",
                    self.names(&nodes)
                ))
            }
            ["wait", ..] | ["rollout", "status", ..] => Some(WAIT.into()),
            ["cordon" | "uncordon", ..] => Some("true".into()),
            ["get", kind, ..] if is_kind(kind) => Some("docker ps".into()),
            ["cp", ..] => copy_out(&operands(kubectl_args)),
            _ => None,
        }
    }

    /// The nodes of the host or pod with this name. If there are none, returns the first node and marks the result as a
    /// guess.
    fn named(&mut self, name: &str) -> Vec<ContainerIx> {
        let cluster = self.cluster;
        let is_called = |ix: &ContainerIx| {
            let names = [
                self.pod(*ix),
                listing::address(&cluster.spec, *ix).map(|it| it.0),
                cluster.config(*ix).and_then(|it| it.announce_hostname.clone()),
                cluster.hosts.iter().find(|it| it.servers.contains(ix)).map(|it| it.name.clone()),
                Some(self.container(*ix).service.clone()),
                Some(self.world.local_address(*ix).ip().to_string()),
            ];
            names.iter().flatten().any(|it| it == name || it.split('.').next() == Some(name))
        };
        let nodes: Vec<_> = cluster.members.iter().map(|it| it.ix).filter(is_called).collect();
        self.is_guess |= nodes.is_empty();
        if nodes.is_empty() { vec![cluster.members[0].ix] } else { nodes }
    }

    fn docker(&self, verb: &str, nodes: &[ContainerIx]) -> String {
        format!("docker {verb} {}", self.names(nodes))
    }

    fn names(&self, nodes: &[ContainerIx]) -> String {
        let mut names: Vec<_> =
            nodes.iter().map(|ix| for_shell(&self.container(*ix).name)).collect();
        names.dedup();
        names.join(" ")
    }

    /// The container that Docker runs a node in.
    fn container(&self, ix: ContainerIx) -> &Container {
        let container_at = |ix: ContainerIx| &self.cluster.spec.containers[usize::from(ix.0)];
        container_at(container_at(ix).parent.unwrap_or(ix))
    }

    fn pod(&self, ix: ContainerIx) -> Option<String> {
        ListedServer::of(self.container(ix)).pod
    }

    fn port(&self, ix: ContainerIx) -> String {
        self.cluster.config(ix).map_or(0, |it| it.port).to_string()
    }
}
