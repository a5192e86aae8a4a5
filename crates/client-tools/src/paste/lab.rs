//! A pasted cluster as a project: a service for each node, which finds its own `nodes.conf`, so that it starts as a
//! real server would after a restart. Who had failed is made and not started.
//!
//! Each node knows what its own view says, or else what the best one does. Everything that is not in the text (keys,
//! timeouts, passwords) is as a fresh server has it, and the compose file says so.

use super::homes::{Homes, MachineAddress, is_long_name, is_name};
use super::note::{PasteNote, list};
use super::{PasteSource, Pasted, PastedView, conf, quarrels, summary::Summary};
use crate::compose::hosts::{self, DeclaredHost};
use crate::compose::lab::LAB_FILE;
use crate::compose::{Files, LabFile};
use crate::say::{Lang, word};
use crate::shapes::message::Flags;
use crate::shapes::topology::NodeLine;
use crate::words::NodeId;
use crate::words::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The most nodes that are played: more than Redis is made for.
pub const MOST_NODES: usize = 1000;
/// Up to so many nodes each has a file of its own, with a line about each; more share one.
const MOST_FILES: usize = 100;
/// What the shared one is called.
const KNOWN: &str = "nodes.conf";

/// A project, and what of the text it does not show.
#[derive(Clone, PartialEq, Debug)]
pub struct PastedProject {
    /// Its files; none if there is nothing to play, and a note says why.
    pub files: Option<Files>,
    /// What is otherwise than in the text.
    pub notes: Vec<PasteNote>,
}

/// A node that gets a container.
struct Member<'a> {
    line: &'a NodeLine,
    service: String,
    home: MachineAddress,
    bus_port: u16,
    is_down: bool,
    /// Whether it is a replica whose master is down and not yet marked as failed. It was running when the master
    /// stopped, so it has the data to take over.
    awaits_failover: bool,
    /// The `nodes.conf` that it alone has.
    conf: Option<String>,
}

/// Makes a project of a cluster; its comments are in this language.
pub fn project(pasted: &Pasted, lang: Lang) -> PastedProject {
    let mut notes = Vec::new();
    let Some(best) = pasted.best() else { return PastedProject { files: None, notes } };
    let nodes = playable(pasted, best, &mut notes);
    if nodes.is_empty() || MOST_NODES < nodes.len() {
        let args = [("count", nodes.len().to_string()), ("most", MOST_NODES.to_string())];
        let id = if nodes.is_empty() { "paste-no-address" } else { "paste-too-large" };
        return PastedProject { files: None, notes: vec![PasteNote::new(0, id, args)] };
    }
    let homes = Homes::new(&nodes.iter().map(|(node, _)| *node).collect::<Vec<_>>(), &mut notes);
    let mut members = members(&nodes, &homes);
    missing(pasted, best, &members, &mut notes);
    let shared = MOST_FILES < members.len();
    for member in &mut members {
        let me = member.line.id;
        let own = pasted.views.iter().find(|view| teller(view) == Some(me));
        if shared && own.is_none() && conf::is_everybodys(best, me) {
            continue;
        }
        let view = own.unwrap_or_else(|| {
            let knows = |view: &&PastedView| view.known.node(me).is_some();
            Some(best).filter(knows).or_else(|| pasted.views.iter().find(knows)).unwrap_or(best)
        });
        member.conf =
            Some(conf::own(view, own.is_none(), teller(best) == Some(me), member.line, &homes));
    }
    let mut files = Files::new()
        .with("docker-compose.yml", compose(pasted, &members, &homes, &notes, lang))
        .with("redis.conf", redis_conf(&members, lang))
        .with("lab.json", lab(pasted, &members, shared));
    if shared {
        files.insert(KNOWN, conf::everybodys(best, &homes));
    } else if let Some(text) = declared_hosts(&members).and_then(|all| hosts::write(&files, &all)) {
        files.insert(LAB_FILE, text);
    }
    for member in &mut members {
        if let Some(text) = member.conf.take() {
            files.insert(&format!("{}/nodes.conf", member.service), text);
        }
    }
    PastedProject { files: Some(files), notes }
}

/// The hosts under the addresses that the text gives them; None if any is a name or a loopback address.
fn declared_hosts(members: &[Member<'_>]) -> Option<Vec<DeclaredHost>> {
    let is_remote = |member: &Member<'_>| {
        member.line.address.ip.parse::<std::net::Ipv4Addr>().is_ok_and(|ip| !ip.is_loopback())
    };
    let host = |nodes: &[Member<'_>]| {
        let services = nodes.iter().map(|member| member.service.clone()).collect();
        DeclaredHost::new(nodes[0].line.address.ip.clone(), String::new(), services)
    };
    members.iter().all(is_remote).then(|| {
        members.chunk_by(|a, b| a.line.address.ip == b.line.address.ip).map(host).collect()
    })
}

fn teller(view: &PastedView) -> Option<NodeId> {
    view.teller().map(|node| node.id)
}

/// The nodes that can have a container, by address, and whether each is down. Of several at one address it is the one
/// that works.
fn playable<'a>(
    pasted: &'a Pasted,
    best: &'a PastedView,
    notes: &mut Vec<PasteNote>,
) -> Vec<(&'a NodeLine, bool)> {
    let tellers: BTreeSet<NodeId> = pasted.views.iter().filter_map(teller).gather();
    let mut known: BTreeMap<NodeId, &NodeLine> = BTreeMap::new();
    for view in std::iter::once(best).chain(&pasted.views) {
        for node in view.known.nodes.iter().filter(|node| !node.flags.has(Flags::HANDSHAKE)) {
            let before = known.entry(node.id).or_insert(node);
            if before.address.ip.is_empty() {
                *before = node;
            }
        }
    }
    let is_down = |node: &NodeLine| {
        node.flags.has(Flags::FAIL.with(Flags::PFAIL).with(Flags::NOADDR))
            && !tellers.contains(&node.id)
    };
    let mut places: BTreeMap<(Option<std::net::Ipv4Addr>, &str, u16), &NodeLine> = BTreeMap::new();
    let mut ghosts = Vec::new();
    for node in known.into_values() {
        let address = &node.address;
        if address.port == 0 {
            ghosts.push(node.id);
            continue;
        }
        let place =
            places.entry((address.ip.parse().ok(), &address.ip, address.port)).or_insert(node);
        if place.id != node.id {
            let newer = (!is_down(node), node.config_epoch) > (!is_down(place), place.config_epoch);
            let ghost = if newer { std::mem::replace(place, node) } else { node };
            ghosts.push(ghost.id);
        }
    }
    if !ghosts.is_empty() {
        let ids = list(ghosts.iter().map(|id| id.to_string()[..8].to_owned()));
        let args = [("count", ghosts.len().to_string()), ("ids", ids)];
        notes.push(PasteNote::new(0, "paste-ghosts", args));
    }
    places.into_values().map(|node| (node, is_down(node))).collect()
}

fn members<'a>(nodes: &[(&'a NodeLine, bool)], homes: &Homes) -> Vec<Member<'a>> {
    let ports: BTreeSet<u16> = nodes.iter().map(|(node, _)| node.address.port).gather();
    let by_port = ports.len() == nodes.len();
    let mut used = BTreeSet::new();
    let is_suspected = |id| {
        let is_it =
            |node: &NodeLine| node.id == id && !node.flags.has(Flags::FAIL.with(Flags::NOADDR));
        nodes.iter().any(|(node, is_down)| *is_down && is_it(node))
    };
    let member = |&(line, is_down): &(&'a NodeLine, bool)| {
        let home = homes.of[&line.address.ip].clone();
        let port = line.address.port;
        let host = hostname(line);
        let short = |name: &str| name.split('.').next().unwrap_or(name).to_lowercase();
        let place = match (&home, host) {
            (_, Some(name)) => short(name),
            (MachineAddress::Name(name), None) => short(name),
            (MachineAddress::Ip(ip) | MachineAddress::Bound(ip), None) => {
                format!("redis-{}", ip.to_string().replace('.', "-"))
            }
            (MachineAddress::Loopback, None) => "redis".into(),
        };
        let mut service = if by_port { format!("redis-{port}") } else { place.clone() };
        if !used.insert(service.clone()) {
            service = format!("{place}-{port}");
            while !used.insert(service.clone()) {
                service.push('b');
            }
        }
        let may_take_over = !is_down && !line.flags.has(Flags::NOFAILOVER);
        let awaits_failover = may_take_over && line.master.is_some_and(is_suspected);
        let bus_port = homes.bus_port(line);
        Member { line, service, home, bus_port, is_down, awaits_failover, conf: None }
    };
    nodes.iter().map(member).collect()
}

/// The hostname that a node announces: its own, or the name that is too long to be its address.
fn hostname(line: &NodeLine) -> Option<&str> {
    let long_name = Some(&*line.address.ip).filter(|name| is_long_name(name));
    let is_valid = |name: &&str| is_name(name) && !name.contains('_') && name.len() < 256;
    line.address.hostname.as_deref().or(long_name).filter(is_valid)
}

/// What the text did not tell, and what is made up for it.
fn missing(pasted: &Pasted, best: &PastedView, members: &[Member<'_>], notes: &mut Vec<PasteNote>) {
    let mut add = |id: &'static str| notes.push(PasteNote::new(0, id, []));
    if best.source != PasteSource::Nodes {
        add("paste-no-epochs");
    }
    let tellers: BTreeSet<NodeId> = pasted.views.iter().filter_map(teller).gather();
    let open = pasted.views.iter().flat_map(|view| &view.known.nodes).flat_map(|node| &node.open);
    if best.source == PasteSource::Nodes
        && open.into_iter().any(|open| !tellers.contains(&open.peer))
    {
        add("paste-open-inferred");
    }
    if members.iter().any(|member| member.is_down) {
        let down = members.iter().filter(|member| member.is_down);
        let names = list(down.map(|member| member.service.clone()));
        notes.push(PasteNote::new(0, "paste-down", [("names", names)]));
    }
    // Redis lets no replica take over that has not heard of its master since its start.
    let is_down = |id| members.iter().any(|member| member.is_down && member.line.id == id);
    let orphans = members.iter().filter(|it| !it.is_down && it.line.master.is_some_and(is_down));
    for (id, takes_over) in [("paste-orphans", false), ("paste-suspected", true)] {
        let those = orphans.clone().filter(|member| member.awaits_failover == takes_over);
        let names = list(those.map(|member| member.service.clone()));
        if !names.is_empty() {
            notes.push(PasteNote::new(0, id, [("names", names)]));
        }
    }
}

/// `shared`: whether the nodes find one file, each as its own.
fn lab(pasted: &Pasted, members: &[Member<'_>], shared: bool) -> String {
    let stopped: Vec<String> =
        members.iter().filter(|it| it.is_down).map(|it| it.service.clone()).collect();
    // Docker leaves them out; here they are made, so that somebody can start them.
    let profiles = if stopped.is_empty() { Vec::new() } else { vec!["down".into()] };
    // Time goes on where the text stands, if that is a moment: 2009 to 2100.
    let pongs = pasted.views.iter().flat_map(|view| &view.known.nodes).map(|it| it.pong_received);
    let last = pongs.max().filter(|ms| (1_230_768_000_000..4_102_444_800_000).contains(ms));
    let start_ms = last.map_or(LabFile::default().start_ms, |ms| ms + 1000);
    let ids = members.iter().filter(|_| shared).map(|it| (it.service.clone(), it.line.id));
    let lab = LabFile {
        project: "cluster".into(),
        start_ms,
        profiles,
        stopped,
        ids: ids.gather(),
        known: if shared { KNOWN.into() } else { String::new() },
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

fn redis_conf(members: &[Member<'_>], lang: Lang) -> String {
    let mut text = String::new();
    comments(&mut text, [word(lang, "paste-conf")]);
    text += "cluster-enabled yes\ncluster-config-file nodes.conf\ncluster-node-timeout 15000\n";
    if would_migrate(members) {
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

fn compose(
    pasted: &Pasted,
    members: &[Member<'_>],
    homes: &Homes,
    notes: &[PasteNote],
    lang: Lang,
) -> String {
    let mut text = String::new();
    comments(&mut text, Summary::of(pasted).map(|summary| summary.told(lang)));
    comments(&mut text, [word(lang, "paste-compose")]);
    if MOST_FILES < members.len() {
        comments(&mut text, [word(lang, "paste-known")]);
    }
    comments(&mut text, notes.iter().chain(&quarrels(pasted)).map(|note| note.told(lang)));
    text += "services:\n";
    let mut machines: BTreeMap<&str, Vec<&Member<'_>>> = BTreeMap::new();
    for member in members {
        let at = if member.home == MachineAddress::Loopback {
            ""
        } else {
            member.line.address.ip.as_str()
        };
        machines.entry(at).or_default().push(member);
    }
    for (nth, inside) in machines.values().enumerate() {
        let network = network(inside[0]);
        let home = &inside[0].home;
        if matches!(home, MachineAddress::Bound(_))
            || inside.len() == 1 && *home != MachineAddress::Loopback
        {
            inside.iter().for_each(|member| service(&mut text, member, &network));
            continue;
        }
        let machine = format!("machine-{}", nth + 1);
        let _infallible = write!(
            text,
            "  {machine}:\n    image: redis:7.0.15\n    command: sleep infinity\n{network}{}",
            ports(inside)
        );
        for member in inside {
            service(&mut text, member, &format!("    network_mode: \"service:{machine}\"\n"));
        }
    }
    if let Some((base, bits)) = homes.subnet {
        let _infallible = write!(
            text,
            "networks:\n  cluster:\n    ipam:\n      config:\n        - subnet: {base}/{bits}\n"
        );
    } else if members.iter().any(|member| matches!(member.home, MachineAddress::Name(_))) {
        text += "networks:\n  cluster: {}\n";
    }
    text
}

/// What clients outside need where all nodes call themselves 127.0.0.1: the same ports there.
fn ports(inside: &[&Member<'_>]) -> String {
    let mut own: BTreeSet<u16> = BTreeSet::new();
    let fits = |member: &&Member<'_>| {
        member.home == MachineAddress::Loopback && own.insert(member.line.address.port)
    };
    if !inside.iter().all(fits) {
        return String::new();
    }
    let pair = |member: &&Member<'_>| {
        let (port, bus) = (member.line.address.port, member.bus_port);
        format!("      - \"{port}:{port}\"\n      - \"{bus}:{bus}\"\n")
    };
    format!("    ports:\n{}", inside.iter().map(pair).collect::<String>())
}

/// How a machine is reached.
fn network(member: &Member<'_>) -> String {
    let pasted = &member.line.address.ip;
    match &member.home {
        MachineAddress::Ip(ip) if is_long_name(pasted) => format!(
            "    networks:\n      cluster:\n        ipv4_address: {ip}\n        aliases: [\"{pasted}\"]\n"
        ),
        MachineAddress::Ip(ip) => {
            format!("    networks:\n      cluster:\n        ipv4_address: {ip}\n")
        }
        MachineAddress::Name(name) => {
            format!("    networks:\n      cluster:\n        aliases: [\"{name}\"]\n")
        }
        MachineAddress::Bound(_) => "    network_mode: host\n".into(),
        MachineAddress::Loopback => String::new(),
    }
}

fn service(text: &mut String, member: &Member<'_>, network: &str) {
    let Member { line, service, home, bus_port, is_down, awaits_failover, conf } = member;
    let address = &line.address;
    let mut command = format!("redis-server /etc/redis.conf --port {}", address.port);
    if Some(*bus_port) != address.port.checked_add(10_000) {
        let _infallible = write!(command, " --cluster-port {bus_port}");
    }
    if let MachineAddress::Bound(ip) = home {
        let _infallible = write!(command, " --bind {ip} --bind-source-addr {ip}");
    }
    if *awaits_failover {
        command += " --cluster-replica-validity-factor 0";
    }
    if line.flags.has(Flags::NOFAILOVER) {
        command += " --cluster-replica-no-failover yes";
    }
    if let MachineAddress::Name(name) = home {
        let _infallible = write!(command, " --cluster-announce-ip {name}");
    }
    if let Some(name) = hostname(line) {
        let _infallible = write!(command, " --cluster-announce-hostname {name}");
    }
    let profile = if *is_down { "    profiles: [down]\n" } else { "" };
    let data = conf.as_ref().map(|_| format!("      - ./{service}:/data\n")).unwrap_or_default();
    let _infallible = write!(
        text,
        "  {service}:\n    image: redis:7.0.15\n    command: {command}\n{profile}    volumes:\n      \
         - ./redis.conf:/etc/redis.conf:ro\n{data}{network}"
    );
}
