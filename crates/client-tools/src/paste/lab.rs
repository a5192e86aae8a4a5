//! A pasted cluster as a project: a service for each node, which finds its own `nodes.conf`, so that it starts as a
//! real server would after a restart. Who had failed is made and not started.
//!
//! Each node knows what its own view says, or else what the best one does. Everything that is not in the text (keys,
//! timeouts, passwords) is as a fresh server has it, and the compose file says so.

use super::gaps::Gaps;
use super::homes::{Homes, MachineAddress, Subnet, is_local, is_name, stored_host};
use super::listing::Listing;
use super::members::{Member, hostname, members, own_views, playable, teller};
use super::note::{PasteNote, list};
use super::{
    PasteSource, Pasted, PastedView, addresses, conf, placement, quarrels, summary::Summary,
};
use crate::compose::lab::LAB_FILE;
use crate::compose::server_choice::{self, ServerChoice};
use crate::compose::{Files, LabFile, hosts};
use crate::internal::variables::Variables;
use crate::say::{Lang, word};
use crate::shapes::Profile;
use crate::shapes::message::Flags;
use crate::shapes::topology::NodeLine;
use crate::words::NodeId;
use crate::words::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::mem::take;

/// The most nodes that are played: more than Redis is made for.
pub const MAX_NODES: usize = 1000;
/// Up to so many nodes each has a file of its own, with a line about each; more share one.
const MAX_FILES: usize = 100;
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

/// Makes a project of a cluster; its comments are in this language.
pub fn project(pasted: &Pasted, lang: Lang) -> PastedProject {
    Listing::from(pasted.clone()).project(lang)
}

impl Listing {
    /// Makes a project of the cluster, with its hosts and version; its comments are in this language.
    #[inline(never)]
    pub fn project(&self, lang: Lang) -> PastedProject {
        let mut notes = Vec::new();
        let pasted = &addresses::completed(&self.pasted, &mut notes);
        let Some(best) = pasted.best() else { return PastedProject { files: None, notes } };
        let nodes = playable(pasted, best, &mut notes);
        if nodes.is_empty() || MAX_NODES < nodes.len() {
            let args = [("count", nodes.len().to_string()), ("most", MAX_NODES.to_string())];
            let id = if nodes.is_empty() { "paste-no-address" } else { "paste-too-large" };
            return PastedProject { files: None, notes: vec![PasteNote::new(0, id, args)] };
        }
        let homes =
            Homes::new(&nodes.iter().map(|(node, _)| *node).collect::<Vec<_>>(), &mut notes);
        let mut members = members(pasted, &nodes, &homes);
        missing(pasted, best, &members, &mut notes);
        let declared = placement::hosts(self, best, &members, &mut notes);
        let gaps = Gaps::find(self, &members, &declared);
        notes.extend(gaps.notes().into_iter().chain(self.version_note()));
        let common = common_view(best, &members);
        write_confs(pasted, &common, &homes, &mut members, &mut notes);
        let shared = MAX_FILES < members.len();
        let compose = header(&self.pasted, shared, &notes, lang)
            + &services(&members, self.profile(), gaps.stored())
            + &networks(&members, &homes.subnets);
        let mut files = Files::new()
            .with("docker-compose.yml", compose)
            .with("redis.conf", redis_conf(&members, lang))
            .with(LAB_FILE, lab(pasted, &members, shared));
        if let Some(text) = hosts::write(&files, &declared) {
            files.insert(LAB_FILE, text);
        }
        if self.profile() != Profile::default() {
            files = server_choice::write(&files, ServerChoice::Image);
        }
        if shared {
            files.insert(KNOWN, conf::everybodys(&common, &homes));
        }
        for member in &mut members {
            if let Some(text) = member.conf.take() {
                files.insert(&format!("{}/nodes.conf", member.service), text);
            }
        }
        PastedProject { files: Some(files), notes }
    }

    fn version_note(&self) -> Option<PasteNote> {
        let shown = list(self.versions().into_iter().map(str::to_owned));
        (!shown.is_empty()).then(|| {
            PasteNote::new(
                0,
                "paste-version",
                [("names", shown), ("version", self.profile().to_string())],
            )
        })
    }
}

/// What the nodes without a view of their own know. A lost address (`noaddr`) is only lost to the node that shows it.
fn common_view(best: &PastedView, members: &[Member<'_>]) -> PastedView {
    let mut view = best.clone();
    for node in view.known.nodes.iter_mut().filter(|node| node.flags.has(Flags::NOADDR)) {
        if let Some(member) = members.iter().find(|it| it.line.id == node.id && !it.is_down) {
            node.flags.remove(Flags::NOADDR);
            node.address.clone_from(&member.line.address);
        }
    }
    view
}

/// Gives a `nodes.conf` to each member that needs its own.
fn write_confs(
    pasted: &Pasted,
    common: &PastedView,
    homes: &Homes,
    members: &mut [Member<'_>],
    notes: &mut Vec<PasteNote>,
) {
    let (views, shared) = (own_views(pasted), MAX_FILES < members.len());
    let is_suspected = |node: &NodeLine| node.flags.has(Flags::FAIL.with(Flags::PFAIL));
    let mut is_partitioned = false;
    for member in members {
        let me = member.line.id;
        let own = views.get(&me).copied();
        if shared && own.is_none() && conf::is_everybodys(common, me) {
            continue;
        }
        let knows = |view: &&PastedView| view.known.node(me).is_some();
        let view = own.or_else(|| std::iter::once(common).chain(&pasted.views).find(knows));
        let suspects_me =
            |id: &NodeId| views.get(id).and_then(|it| it.known.node(me)).is_some_and(is_suspected);
        let suspected = own.iter().flat_map(|view| &view.known.nodes).filter(|it| is_suspected(it));
        let unreachable: Vec<NodeId> = suspected.map(|node| node.id).filter(suspects_me).collect();
        is_partitioned |= !unreachable.is_empty();
        let keeps_suspicions = teller(common) == Some(me) || !unreachable.is_empty();
        let view = view.unwrap_or(common);
        member.conf = Some(conf::own(
            view,
            own.is_none(),
            keeps_suspicions,
            member.line,
            &unreachable,
            homes,
        ));
    }
    notes.extend(is_partitioned.then(|| PasteNote::new(0, "paste-closed-port", [])));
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

fn header(pasted: &Pasted, shared: bool, notes: &[PasteNote], lang: Lang) -> String {
    let mut text = String::new();
    comments(&mut text, Summary::of(pasted).map(|summary| summary.told(lang)));
    comments(&mut text, [word(lang, "paste-compose")]);
    if shared {
        comments(&mut text, [word(lang, "paste-known")]);
    }
    comments(&mut text, notes.iter().chain(&quarrels(pasted)).map(|note| note.told(lang)));
    text
}

/// The first server gets the `gaps`.
fn services(members: &[Member<'_>], profile: Profile, mut gaps: Variables<'_>) -> String {
    let (mut text, image) = (String::from("services:\n"), profile.image());
    let mut published = BTreeSet::new();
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
        let network = network(inside) + &ports(inside, &mut published);
        let home = &inside[0].home;
        if matches!(home, MachineAddress::Bound(_))
            || inside.len() == 1 && *home != MachineAddress::Loopback
        {
            inside
                .iter()
                .for_each(|member| service(&mut text, member, image, &network, take(&mut gaps)));
            continue;
        }
        let machine = format!("machine-{}", nth + 1);
        let _infallible = write!(
            text,
            "  {machine}:\n    image: {image}\n    command: sleep infinity\n{network}"
        );
        let network = format!("    network_mode: \"service:{machine}\"\n");
        inside
            .iter()
            .for_each(|member| service(&mut text, member, image, &network, take(&mut gaps)));
    }
    text
}

fn networks(members: &[Member<'_>], subnets: &[Subnet]) -> String {
    if subnets.is_empty() {
        let has_names = members.iter().any(|member| matches!(member.home, MachineAddress::Name(_)));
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
fn ports(inside: &[&Member<'_>], published: &mut BTreeSet<u16>) -> String {
    let fits = |member: &&Member<'_>| {
        let address = &member.line.address;
        let is_on_host = matches!(member.home, MachineAddress::Bound(_));
        is_local(&address.ip) && !is_on_host && published.insert(address.port)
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
fn network(inside: &[&Member<'_>]) -> String {
    let listed = Some(&*inside[0].line.address.ip).filter(|name| is_name(name));
    let names = inside.iter().filter_map(|member| hostname(member.line)).chain(listed);
    let names: BTreeSet<&str> = names.filter(|name| !is_local(name)).gather();
    let names: Vec<String> = names.into_iter().map(quoted).collect();
    let aliases = if names.is_empty() {
        String::new()
    } else {
        format!("        aliases: [{}]\n", names.join(", "))
    };
    match &inside[0].home {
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
    gaps: Variables<'_>,
) {
    let Member { line, service, home, bus_port, is_down, awaits_failover, no_failover, conf } =
        member;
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
    if *no_failover {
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
        "  {service}:\n    image: {image}\n    command: {command}\n{profile}    volumes:\n      \
         - ./redis.conf:/etc/redis.conf:ro\n{data}{network}    environment:\n"
    );
    let host = stored_host(line);
    let variables = Variables { listed_address: Some((&host, line.address.port)), ..gaps };
    for (name, value) in variables.entries() {
        let _infallible = writeln!(text, "      {name}: {}", quoted(&value));
    }
}

#[doc(hidden)]
pub use self::MAX_NODES as MOST_NODES;
