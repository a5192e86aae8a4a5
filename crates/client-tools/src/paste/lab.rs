//! Generates a Compose project from a pasted cluster. Each node becomes a service with its own `nodes.conf`, so it
//! starts as a real server would after a restart. Failed nodes are created but not started.
//!
//! A node's file comes from its own view, or else from the best view. Whatever the text does not show (keys, timeouts,
//! passwords) has a fresh server's defaults, and the Compose file says so.

use super::address_map::{AddressMap, MachineAddress, Subnet, is_local, is_name, stored_host};
use super::gaps::Gaps;
use super::listing::Listing;
use super::members::{Member, hostname, members, own_views, reporting_node_id, simulated_nodes};
use super::note::{PasteNote, list};
use super::{
    PLAUSIBLE_UNIX_MS, ParsedPaste, PasteSource, PastedView, addresses, attribution, conf,
    disagreements, faults, placement, servers, settings, summary::Summary,
};
use crate::compose::lab::LAB_FILE;
use crate::compose::server_choice::{self, ServerChoice};
use crate::compose::{Files, LabFile, hosts};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::Profile;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::model::variables::{Json, Variables};
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::mem::take;

/// The maximum number of nodes to simulate, which is more than Redis is designed for.
pub const MAX_NODES: usize = 1000;
/// Up to this many nodes, each gets its own `nodes.conf`. Larger clusters share one.
const MAX_FILES: usize = 100;
/// The name of the shared `nodes.conf`.
const SHARED_NODES_CONF: &str = "nodes.conf";

/// A generated project, with notes on how it differs from the pasted text.
#[derive(Clone, PartialEq, Debug)]
pub struct PastedProject {
    /// Its files; `None` if nothing can be simulated, in which case a note says why.
    pub files: Option<Files>,
    /// The ways in which it differs from the text.
    pub notes: Vec<PasteNote>,
}

/// Makes a project of a cluster; its comments are in this language.
pub fn project(pasted: &ParsedPaste, lang: Lang) -> PastedProject {
    Listing::from(pasted.clone()).project(lang)
}

impl Listing {
    /// Makes a project of the cluster, with its hosts and version; its comments are in this language.
    pub fn project(&self, lang: Lang) -> PastedProject {
        let mut notes = Vec::new();
        let (pasted, moved) = &addresses::completed(self);
        let Some(best) = pasted.best() else { return PastedProject { files: None, notes } };
        let nodes = simulated_nodes(pasted, best, &mut notes);
        if nodes.is_empty() || MAX_NODES < nodes.len() {
            let args = [("count", nodes.len().to_string()), ("most", MAX_NODES.to_string())];
            let id = if nodes.is_empty() { "paste-no-address" } else { "paste-too-large" };
            return PastedProject { files: None, notes: vec![PasteNote::new(0, id, args)] };
        }
        let address_map =
            AddressMap::new(&nodes.iter().map(|(node, _)| *node).collect::<Vec<_>>(), &mut notes);
        let mut members = members(pasted, &nodes, &address_map);
        note_missing_details(pasted, best, &members, &mut notes);
        let declared = placement::hosts(self, best, &members, &mut notes);
        let mut gaps = Gaps::find(self, &members, &declared);
        let replies = attribution::attribute(self, &members);
        settings::assign(&replies, self.profile(), &mut members, &mut gaps);
        servers::record_info(&replies, &mut members, &mut gaps);
        servers::record_reachability(pasted, moved, &mut members, &mut gaps);
        faults::record(self, &replies, &mut members);
        servers::record_outage(pasted, &mut members, &mut gaps, &mut notes);
        for member in &mut members {
            member.listed.pod = self.pod_of(member.line).map(|pod| pod.name.clone());
        }
        let common_settings = settings::take_common(&mut members);
        notes.extend(gaps.notes().into_iter().chain(self.version_note()));
        let common = common_view(best, &members);
        write_confs(pasted, &common, &address_map, &mut members, &mut notes);
        let shared = MAX_FILES < members.len();
        let compose = header(&self.pasted, shared, &notes, lang)
            + &services(&members, self.profile(), gaps.stored(), self.supervisor().is_some())
            + &networks(&members, &address_map.subnets);
        let mut files = Files::new()
            .with("docker-compose.yml", compose)
            .with("redis.conf", redis_conf(&members, &common_settings, lang))
            .with(LAB_FILE, lab(pasted, &members, shared));
        if let Some(text) = hosts::write(&files, &declared) {
            files.insert(LAB_FILE, text);
        }
        if self.profile() != Profile::default() {
            files = server_choice::write(&files, ServerChoice::Image);
        }
        if shared {
            files.insert(SHARED_NODES_CONF, conf::shared_conf(&common, &address_map));
        }
        for member in &mut members {
            if !member.settings.is_empty() {
                let text =
                    format!("include /etc/redis.conf\n{}", settings::lines(&member.settings));
                files.insert(&format!("{}.node.conf", member.service), text);
            }
            if let Some(text) = member.conf.take() {
                files.insert(&format!("{}/nodes.conf", member.service), text);
            }
        }
        PastedProject { files: Some(files), notes }
    }

    fn version_note(&self) -> Option<PasteNote> {
        let shown = list(self.versions().into_iter().map(str::to_owned));
        let simulated = format!("{}:{}", self.profile().product(), self.profile().version());
        (!shown.is_empty() && !shown.eq_ignore_ascii_case(&simulated)).then(|| {
            PasteNote::new(
                0,
                "paste-version",
                [("names", shown), ("version", self.profile().to_string())],
            )
        })
    }
}

/// The view for nodes without one of their own. Running nodes get their address back, because `noaddr` applies only to
/// the node that shows it.
fn common_view(best: &PastedView, members: &[Member<'_>]) -> PastedView {
    let mut view = best.clone();
    for node in view.topology.nodes.iter_mut().filter(|node| node.flags.has(Flags::NOADDR)) {
        if let Some(member) = members.iter().find(|it| it.line.id == node.id && !it.is_down) {
            node.flags.remove(Flags::NOADDR);
            node.address.clone_from(&member.line.address);
        }
    }
    view
}

/// Gives a `nodes.conf` to each member that needs its own.
fn write_confs(
    pasted: &ParsedPaste,
    common: &PastedView,
    address_map: &AddressMap,
    members: &mut [Member<'_>],
    notes: &mut Vec<PasteNote>,
) {
    let (views, uses_shared_conf) = (own_views(pasted), MAX_FILES < members.len());
    let addressless = members.iter().filter(|member| member.listed.has_no_address);
    let addressless: Vec<(NodeId, bool)> = addressless.map(|it| (it.line.id, it.is_down)).collect();
    let mut is_partitioned = false;
    for member in members {
        let me = member.line.id;
        let own_view = views.get(&me).copied();
        if uses_shared_conf
            && own_view.is_none()
            && !member.listed.has_no_address
            && conf::can_use_shared_conf(common, me)
        {
            continue;
        }
        let knows = |view: &&PastedView| view.topology.node(me).is_some();
        let view = own_view.or_else(|| std::iter::once(common).chain(&pasted.views).find(knows));
        let is_lost = |(id, is_down): &&(NodeId, bool)| {
            (*is_down || own_view.is_some()) && member.line.master != Some(*id)
        };
        let mut without_address: Vec<NodeId> =
            addressless.iter().filter(is_lost).map(|it| it.0).collect();
        // If a running master had the address of the node that lost its own, one ping would repair that.
        let has_lost_me =
            |node: &&NodeLine| addressless.contains(&(me, false)) && node.master != Some(me);
        without_address.extend(common.reporting_node().filter(has_lost_me).map(|node| node.id));
        let unreachable = &member.unreachable;
        is_partitioned |= !unreachable.is_empty();
        let keeps_suspicions = reporting_node_id(common) == Some(me) || !unreachable.is_empty();
        let view = view.unwrap_or(common);
        member.conf = Some(conf::node_conf(
            view,
            own_view.is_none(),
            keeps_suspicions,
            member.line,
            unreachable,
            &without_address,
            address_map,
        ));
    }
    notes.extend(is_partitioned.then(|| PasteNote::new(0, "paste-closed-port", [])));
}

/// Adds notes about what the text does not show and is therefore inferred.
fn note_missing_details(
    pasted: &ParsedPaste,
    best: &PastedView,
    members: &[Member<'_>],
    notes: &mut Vec<PasteNote>,
) {
    let mut add = |id: &'static str| notes.push(PasteNote::new(0, id, []));
    if best.source != PasteSource::Nodes {
        add("paste-no-epochs");
    }
    let reporters: BTreeSet<NodeId> = pasted.views.iter().filter_map(reporting_node_id).gather();
    let open =
        pasted.views.iter().flat_map(|view| &view.topology.nodes).flat_map(|node| &node.open_slots);
    if best.source == PasteSource::Nodes
        && open.into_iter().any(|open| !reporters.contains(&open.peer))
    {
        add("paste-open-inferred");
    }
    if members.iter().any(|member| member.is_down) {
        let down = members.iter().filter(|member| member.is_down);
        let names = list(down.map(|member| member.service.clone()));
        notes.push(PasteNote::new(0, "paste-down", [("names", names)]));
    }
}

/// Generates `lab.json`. `shared` means that the nodes use one common `nodes.conf`.
fn lab(pasted: &ParsedPaste, members: &[Member<'_>], shared: bool) -> String {
    let stopped: Vec<String> =
        members.iter().filter(|it| it.is_down).map(|it| it.service.clone()).collect();
    // Plain Docker skips this profile. Here its containers are created, so that the user can start them.
    let profiles = if stopped.is_empty() { Vec::new() } else { vec!["down".into()] };
    // Start just after the latest pong in the text, if that is a plausible time.
    let pongs =
        pasted.views.iter().flat_map(|view| &view.topology.nodes).map(|it| it.pong_received);
    let last = pongs.max().filter(|ms| PLAUSIBLE_UNIX_MS.contains(ms));
    let start_ms = last.map_or(LabFile::default().start_ms, |ms| ms + 1000);
    let ids = members.iter().filter(|_| shared).map(|it| (it.service.clone(), it.line.id));
    let lab = LabFile {
        project: "cluster".into(),
        start_ms,
        profiles,
        stopped,
        ids: ids.gather(),
        shared_nodes_conf: if shared { SHARED_NODES_CONF.into() } else { String::new() },
        ..LabFile::default()
    };
    serde_json::to_string_pretty(&lab).unwrap_or_default() + "\n"
}

/// A comment of several sentences, one a line.
fn comments(text: &mut String, sentences: impl IntoIterator<Item = String>) {
    for sentence in sentences {
        let one_line = sentence.replace(['\n', '\r'], " ");
        let _infallible = writeln!(text, "# {one_line}");
    }
}

fn redis_conf(members: &[Member<'_>], common: &[(&'static str, String)], lang: Lang) -> String {
    let mut text = String::new();
    comments(&mut text, [word(lang, "paste-conf")]);
    text += "cluster-enabled yes\ncluster-config-file nodes.conf\n";
    let is_shown = |name: &str| common.iter().any(|it| it.0 == name);
    if !is_shown("cluster-node-timeout") {
        text += "cluster-node-timeout 15000\n";
    }
    text += &settings::lines(common);
    if would_migrate(members) && !is_shown("cluster-allow-replica-migration") {
        comments(&mut text, [word(lang, "paste-conf-no-migration")]);
        text += "cluster-allow-replica-migration no\n";
    }
    text
}

/// Whether one master has no replica and another has a spare one, which Redis's defaults would move within seconds.
fn would_migrate(members: &[Member<'_>]) -> bool {
    let running = || members.iter().filter(|member| !member.is_down).map(|member| member.line);
    let masters = running().filter(|line| line.master.is_none() && !line.slots.is_empty());
    let counts: Vec<usize> = masters
        .map(|master| running().filter(|line| line.master == Some(master.id)).count())
        .collect();
    counts.contains(&0) && counts.iter().any(|count| 1 < *count)
}

fn header(pasted: &ParsedPaste, shared: bool, notes: &[PasteNote], lang: Lang) -> String {
    let mut text = String::new();
    comments(&mut text, Summary::of(pasted).map(|summary| summary.message(lang)));
    comments(&mut text, [word(lang, "paste-compose")]);
    if shared {
        comments(&mut text, [word(lang, "paste-known")]);
    }
    comments(&mut text, notes.iter().chain(&disagreements(pasted)).map(|note| note.message(lang)));
    text
}

/// Generates the `services:` section. The `gaps` are stored in the first server's variables.
fn services(
    members: &[Member<'_>],
    profile: Profile,
    mut gaps: Variables<'_>,
    is_supervised: bool,
) -> String {
    let mut variables = || Variables { is_supervised, ..take(&mut gaps) };
    let (mut text, image) = (String::from("services:\n"), profile.image());
    let mut published = BTreeSet::new();
    let mut machines: BTreeMap<&str, Vec<&Member<'_>>> = BTreeMap::new();
    for member in members {
        let at = if member.machine == MachineAddress::Loopback {
            ""
        } else {
            member.line.address.ip.as_str()
        };
        machines.entry(at).or_default().push(member);
    }
    for (nth, colocated) in machines.values().enumerate() {
        let network = network(colocated) + &ports(colocated, &mut published);
        let machine_address = &colocated[0].machine;
        if matches!(machine_address, MachineAddress::Bound(_))
            || colocated.len() == 1 && *machine_address != MachineAddress::Loopback
        {
            colocated
                .iter()
                .for_each(|member| service(&mut text, member, image, &network, variables()));
            continue;
        }
        let machine = format!("machine-{}", nth + 1);
        let _infallible = write!(
            text,
            "  {machine}:\n    image: {image}\n    command: sleep infinity\n{network}"
        );
        let network = format!("    network_mode: \"service:{machine}\"\n");
        colocated
            .iter()
            .for_each(|member| service(&mut text, member, image, &network, variables()));
    }
    text
}

fn networks(members: &[Member<'_>], subnets: &[Subnet]) -> String {
    if subnets.is_empty() {
        let has_names =
            members.iter().any(|member| matches!(member.machine, MachineAddress::Name(_)));
        return if has_names { "networks:\n  cluster: {}\n".into() } else { String::new() };
    }
    let mut text = String::from("networks:\n  cluster:\n");
    if 1 < subnets.len() {
        // A bridge has only one subnet; this driver routes between several.
        text += "    driver: ipvlan\n    driver_opts:\n      ipvlan_mode: l3\n";
    }
    text += "    ipam:\n      config:\n";
    for Subnet { base, bits, gateway } in subnets {
        let _infallible = writeln!(text, "        - subnet: {base}/{bits}");
        text.extend(gateway.map(|ip| format!("          gateway: {ip}\n")));
    }
    text
}

/// Nodes that are listed as 127.0.0.1 or localhost have the same ports on the host, unless these are `published` already.
fn ports(colocated: &[&Member<'_>], published: &mut BTreeSet<u16>) -> String {
    let fits = |member: &&Member<'_>| {
        let address = &member.line.address;
        let is_on_host = matches!(member.machine, MachineAddress::Bound(_));
        is_local(&address.ip) && !is_on_host && published.insert(address.port)
    };
    if !colocated.iter().all(fits) {
        return String::new();
    }
    let pair = |member: &&Member<'_>| {
        let (port, bus) = (member.line.address.port, member.bus_port);
        format!("      - \"{port}:{port}\"\n      - \"{bus}:{bus}\"\n")
    };
    format!("    ports:\n{}", colocated.iter().map(pair).collect::<String>())
}

/// The network settings for the services of one machine.
fn network(colocated: &[&Member<'_>]) -> String {
    let listed = Some(&*colocated[0].line.address.ip).filter(|name| is_name(name));
    let names = colocated.iter().filter_map(|member| hostname(member.line)).chain(listed);
    let names: BTreeSet<&str> = names.filter(|name| !is_local(name)).gather();
    let names: Vec<String> = names.into_iter().map(quoted).collect();
    let aliases = if names.is_empty() {
        String::new()
    } else {
        format!("        aliases: [{}]\n", names.join(", "))
    };
    match &colocated[0].machine {
        MachineAddress::Ip(ip) => {
            format!("    networks:\n      cluster:\n        ipv4_address: {ip}\n{aliases}")
        }
        MachineAddress::Name(_) => format!("    networks:\n      cluster:\n{aliases}"),
        MachineAddress::Bound(_) => "    network_mode: host\n".into(),
        MachineAddress::Loopback => String::new(),
    }
}

/// One line of text as a YAML string in which Compose replaces no variables.
fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''").replace('$', "$$"))
}

fn service(
    text: &mut String,
    member: &Member<'_>,
    image: &str,
    network: &str,
    variables: Variables<'_>,
) {
    let Member { line, service, machine, bus_port, is_down, no_failover, conf, listed, .. } =
        member;
    let address = &line.address;
    let (file, conf_volume) = match member.settings[..] {
        [] => ("redis", String::new()),
        _ => ("node", format!("      - ./{service}.node.conf:/etc/node.conf:ro\n")),
    };
    let mut command = format!("redis-server /etc/{file}.conf --port {}", address.port);
    if Some(*bus_port) != address.port.checked_add(10_000) {
        let _infallible = write!(command, " --cluster-port {bus_port}");
    }
    if let MachineAddress::Bound(ip) = machine {
        let _infallible = write!(command, " --bind {ip} --bind-source-addr {ip}");
    }
    if *no_failover {
        command += " --cluster-replica-no-failover yes";
    }
    if let MachineAddress::Name(name) = machine {
        let _infallible = write!(command, " --cluster-announce-ip {name}");
    }
    if let Some(name) = hostname(line) {
        let _infallible = write!(command, " --cluster-announce-hostname {name}");
    }
    let profile = if *is_down { "    profiles: [down]\n" } else { "" };
    let data_volume =
        conf.as_ref().map(|_| format!("      - ./{service}:/data\n")).unwrap_or_default();
    let _infallible = write!(
        text,
        "  {service}:\n    image: {image}\n    command: {command}\n{profile}    volumes:\n      \
         - ./redis.conf:/etc/redis.conf:ro\n{conf_volume}{data_volume}{network}    environment:\n"
    );
    let host = stored_host(line);
    let listed = (*listed != ListedServer::default()).then(|| Json::new(listed));
    let variables =
        Variables { listed_address: Some((&host, line.address.port)), listed, ..variables };
    for (name, value) in variables.entries() {
        let _infallible = writeln!(text, "      {name}: {}", quoted(&value));
    }
}
