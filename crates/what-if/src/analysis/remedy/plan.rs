//! Translates a remedy's steps into timed actions for the simulation, and into the shell lines that do the same on real
//! servers.
//!
//! An action and its shell line are always added together, and no line holds a password.

use super::candidates::{has_no_address, running, select};
use super::step::Step;
use crate::analysis::clients::{cli_options, command, credentials};
use crate::hosts::network_owner;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, NodeId, Slot, SlotSet};
use slotlab_engine::diagnosis::{flagged_peers, master_of};
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::{Action, Place, World};
use std::collections::BTreeMap;
use std::net::SocketAddrV4;

/// Enough for a container to start, or for an election to end.
const PAUSE: Millis = Millis::from_s(2);
/// The time allowed for a reply. A shell waits for each reply, but a simulated command does not.
const REPLY_TIME: Millis = Millis(100);
/// With more pairs of nodes than this, one node meets all others.
const MAX_MEETS: usize = 200;

/// An argument of redis-cli.
#[derive(Clone, Debug)]
pub(super) enum Word {
    Text(String),
    Password,
    /// A node's IP address and port. Holds the node and its simulated address.
    IpAndPort(ContainerIx, SocketAddrV4),
    /// The `host:port` of the node that gets the command.
    OwnAddress,
}

/// A node that gets a command.
#[derive(Clone, Debug)]
pub(super) struct Target {
    pub(super) node: ContainerIx,
    /// Its address within its container.
    pub(super) local: SocketAddrV4,
    pub(super) user: Option<String>,
    pub(super) has_password: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Line {
    Sleep(Millis),
    /// A subcommand of `docker`.
    Container(&'static str, ContainerIx),
    Heal,
    /// `CLUSTER MEET` from one node to another, where the real address of either is unknown.
    Meet(ContainerIx, ContainerIx),
    Cli(Vec<Target>, Vec<Word>),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Plan {
    pub(super) actions: Vec<(Millis, Action)>,
    pub(super) lines: Vec<Line>,
    /// The containers that it starts only because others use their network.
    pub(super) network_owners: Vec<ContainerIx>,
    /// The time of the next action.
    pub(super) end: Millis,
}

impl Plan {
    pub(super) fn sleep(&mut self, span: Millis) {
        self.end.0 += span.0;
        self.lines.push(Line::Sleep(span));
    }

    /// Adds a step for the cluster as it is in `world`. Returns false if there is nothing to carry it out on.
    pub(super) fn add(&mut self, world: &World, step: &Step) -> bool {
        let before = self.actions.len();
        match step {
            Step::Wait => return true,
            Step::Start(nodes) => self.start(world, nodes),
            Step::Restart(nodes) => {
                if 0 < before {
                    self.sleep(PAUSE);
                }
                self.containers("restart", Action::Restart, nodes);
            }
            Step::Resume(nodes) => self.containers("unpause", Action::Resume, nodes),
            Step::Heal => {
                self.actions.push((self.end, Action::Heal));
                self.lines.push(Line::Heal);
            }
            Step::Takeover(nodes) => self.send(world, nodes, &["CLUSTER", "FAILOVER", "TAKEOVER"]),
            Step::Force(nodes) => {
                for (index, node) in nodes.iter().enumerate() {
                    // A master has one vote in each epoch.
                    if 0 < index {
                        self.sleep(PAUSE);
                    }
                    self.send(world, &[*node], &["CLUSTER", "FAILOVER", "FORCE"]);
                }
            }
            Step::Set(setting, nodes) => self.set(world, nodes, setting.directive()),
            Step::MasterAuth(nodes) => nodes.iter().for_each(|ix| self.master_auth(world, *ix)),
            Step::Unpause(nodes) => self.send(world, nodes, &["CLIENT", "UNPAUSE"]),
            Step::ResetAddress(nodes) => self.reset_address(world, nodes),
            Step::Meet(nodes) => nodes.iter().for_each(|ix| self.meet(world, *ix, nodes)),
            Step::Fix => self.fix(world),
            Step::CloseSlots(nodes) => nodes.iter().for_each(|ix| self.close_slots(world, *ix)),
            Step::AddSlots => self.cover(world),
            Step::Forget(masters) => masters.iter().for_each(|ix| self.forget(world, *ix)),
        }
        before < self.actions.len()
    }

    fn containers(
        &mut self,
        verb: &'static str,
        action: fn(ContainerIx) -> Action,
        nodes: &[ContainerIx],
    ) {
        for &ix in nodes {
            self.actions.push((self.end, action(ix)));
            self.lines.push(Line::Container(verb, ix));
        }
    }

    /// Starts containers, and before them the stopped containers whose network they use, since a container can only
    /// join the network of a running one. A killed process leaves its network up.
    fn start(&mut self, world: &World, nodes: &[ContainerIx]) {
        let uses = |ix, owner| ix != owner && network_owner(world.spec(), ix) == Some(owner);
        let running = running(world);
        let owners = select(&Vec::from_iter(world.container_ixs()), &|owner| {
            let is_used_by = |nodes: &[ContainerIx]| nodes.iter().any(|ix| uses(*ix, owner));
            !world.is_up(owner) && is_used_by(nodes) && !is_used_by(&running)
        });
        if !owners.is_empty() {
            self.network_owners.extend(owners.iter().filter(|ix| !nodes.contains(ix)));
            self.containers("start", Action::Start, &owners);
            self.sleep(PAUSE);
        }
        self.containers("start", Action::Start, &select(nodes, &|ix| !owners.contains(&ix)));
    }

    fn send(&mut self, world: &World, nodes: &[ContainerIx], words: &[&str]) {
        self.send_as(world, nodes, words, texts(words));
    }

    /// Sends `words` to the nodes, and shows the command as `shown` in its shell line.
    fn send_as(&mut self, world: &World, nodes: &[ContainerIx], words: &[&str], shown: Vec<Word>) {
        self.actions.extend(nodes.iter().map(|ix| (self.end, command(world, *ix, words))));
        self.lines.push(Line::Cli(nodes.iter().map(|ix| target(world, *ix)).collect(), shown));
    }

    fn set(&mut self, world: &World, nodes: &[ContainerIx], [name, value]: [&str; 2]) {
        self.send(world, nodes, &["CONFIG", "SET", name, value]);
    }

    /// Sets a directive on those nodes that have another value.
    fn change(&mut self, world: &World, nodes: &[ContainerIx], [name, value]: [&str; 2]) {
        let current_value = |ix| world.node(ix)?.config().get(name);
        let nodes = select(nodes, &|ix| current_value(ix).unwrap_or_default() != value);
        self.set(world, &nodes, [name, value]);
    }

    fn master_auth(&mut self, world: &World, replica: ContainerIx) {
        let Some(master) = world.node(replica).and_then(|it| world.node(master_of(world, it)?))
        else {
            return;
        };
        let mut login = credentials(master.config());
        let (password, user) = (login.pop(), login.pop().unwrap_or_default());
        self.change(world, &[replica], ["masteruser", &user]);
        let words = ["CONFIG", "SET", "masterauth", password.as_deref().unwrap_or_default()];
        let mut shown = texts(&words);
        if password.is_some() {
            shown[3] = Word::Password;
        }
        self.send_as(world, &[replica], &words, shown);
    }

    fn reset_address(&mut self, world: &World, nodes: &[ContainerIx]) {
        self.change(world, nodes, ["cluster-announce-ip", ""]);
        self.change(world, nodes, ["cluster-announce-port", "0"]);
        self.change(world, nodes, ["cluster-announce-bus-port", "0"]);
        self.end.0 += REPLY_TIME.0;
    }

    /// Sends `CLUSTER MEET` with the new address of `peer`. Gossip spreads an address so slowly that failovers can
    /// happen, so in a small cluster every pair meets.
    fn meet(&mut self, world: &World, peer: ContainerIx, moved: &[ContainerIx]) {
        let running = running(world);
        let mut nodes = select(&running, &|ix| {
            world.node(ix).is_some_and(|it| flagged_peers(world, it, Flags::NOADDR).contains(&peer))
        });
        let has_peers = |ix| world.node(ix).is_some_and(|it| 1 < it.cluster().known_count());
        if nodes.is_empty() && moved.len() * running.len() <= MAX_MEETS {
            nodes = select(&running, &|ix| has_peers(ix) && (ix < peer || !moved.contains(&ix)));
        } else if nodes.is_empty() {
            let first = running.iter().find(|ix| !moved.contains(ix) && has_peers(**ix));
            nodes.extend(first.or(moved.first()).filter(|ix| **ix != peer));
        }
        // A node learns its own new address only from a MEET that it receives.
        if nodes.is_empty() {
            nodes.extend(running.iter().rfind(|ix| **ix != peer && has_peers(**ix)));
        }
        let Some(config) = world.node(peer).map(|it| it.config()) else { return };
        for node in nodes {
            let mut address = world.entry_address(Place::Container(node), peer);
            if let Some(std::net::IpAddr::V4(ip)) = config.bind_source_addr {
                address.set_ip(ip);
            }
            let (ip, port) = (address.ip().to_string(), address.port().to_string());
            let bus_port = (config.cluster_port != 0).then(|| config.cluster_port.to_string());
            let mut words = vec!["CLUSTER", "MEET", &ip, &port];
            words.extend(bus_port.as_deref());
            if has_no_address(world, node) || has_no_address(world, peer) {
                self.actions.push((self.end, command(world, node, &words)));
                self.lines.push(Line::Meet(node, peer));
                continue;
            }
            let mut shown = texts(&words);
            shown.remove(3);
            shown[2] = Word::IpAndPort(peer, address);
            self.send_as(world, &[node], &words, shown);
        }
    }

    fn fix(&mut self, world: &World) {
        let Some(node) = smallest_master(world) else { return };
        let at = Place::Container(node);
        let address = world.local_address(node).to_string();
        let mut words = vec!["--cluster", "fix", &address];
        // redis-cli refuses even if the master that it cannot reach has been replaced.
        let has_failed_master = world.node(node).is_some_and(|it| {
            it.cluster().peers().any(|(_, peer)| peer.is_master() && peer.has_failed())
        });
        if has_failed_master && world.availability().owners().iter().all(|ix| world.is_up(*ix)) {
            words.push("--cluster-fix-with-unreachable-masters");
        }
        let mut argv = cli_options(world, at, node);
        argv.extend(words.iter().map(|word| (*word).to_owned()));
        self.actions.push((self.end, Action::RunJob { at, argv, stdin: None }));
        let mut shown = texts(&words);
        shown[2] = Word::OwnAddress;
        self.lines.push(Line::Cli(vec![target(world, node)], shown));
    }

    fn close_slots(&mut self, world: &World, ix: ContainerIx) {
        let Some(view) = world.node(ix).map(|node| node.cluster()) else { return };
        for (slot, _) in view.all_migrating().chain(view.all_importing()) {
            self.send(world, &[ix], &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"]);
        }
    }

    /// Assigns the slots that have no owner. `ADDSLOTS` works only on a master that knows no owner for the slot; of
    /// those, one with keys in the slot is preferred.
    fn cover(&mut self, world: &World) {
        let masters = masters(world);
        let mut added: BTreeMap<ContainerIx, SlotSet> = BTreeMap::new();
        for span in world.availability().spans.iter().filter(|it| it.status == SlotStatus::Unowned)
        {
            for slot in (span.first.number()..=span.last.number()).filter_map(Slot::new) {
                let rank = |ix: &ContainerIx| {
                    let node = world.node(*ix).filter(|it| it.cluster().owner(slot).is_none())?;
                    Some((
                        !node.keyspace().has_keys_in(slot),
                        node.cluster().me().slots().len(),
                        *ix,
                    ))
                };
                if let Some((.., ix)) = masters.iter().filter_map(rank).min() {
                    added.entry(ix).or_insert(SlotSet::EMPTY).insert(slot);
                }
            }
        }
        added.iter().for_each(|(ix, slots)| self.add_slots(world, *ix, slots));
    }

    fn forget(&mut self, world: &World, master: ContainerIx) {
        let Some(new_owner) = smallest_master(world) else { return };
        let is_master = |id: NodeId| world.container_of_any_id(id) == Some(master);
        // A master that has joined since does not know the lost one.
        let views = [new_owner].into_iter().chain(masters(world)).filter_map(|ix| world.node(ix));
        let mut peers = views.flat_map(|node| node.cluster().peers()).map(|(_, peer)| peer);
        let Some(peer) = peers.find(|peer| is_master(peer.id()) && peer.owns_slots()) else {
            return;
        };
        let knows = |ix| world.node(ix).is_some_and(|it| it.cluster().find(&peer.id()).is_some());
        let nodes = select(&running(world), &knows);
        self.send(world, &nodes, &["CLUSTER", "FORGET", &peer.id().to_string()]);
        self.end.0 += REPLY_TIME.0;
        self.add_slots(world, new_owner, peer.slots());
    }

    /// Assigns slots to a master and bumps its epoch, so that nodes which still know an earlier owner accept the
    /// change.
    fn add_slots(&mut self, world: &World, master: ContainerIx, slots: &SlotSet) {
        let range_ends = slots.ranges().into_iter().flat_map(|(first, last)| [first, last]);
        let range_ends: Vec<String> = range_ends.map(|slot| slot.to_string()).collect();
        let mut words = vec!["CLUSTER", "ADDSLOTSRANGE"];
        words.extend(range_ends.iter().map(String::as_str));
        self.send(world, &[master], &words);
        self.send(world, &[master], &["CLUSTER", "BUMPEPOCH"]);
    }
}

fn texts(words: &[&str]) -> Vec<Word> {
    words.iter().map(|word| Word::Text((*word).to_owned())).collect()
}

fn target(world: &World, node: ContainerIx) -> Target {
    let mut login = world.node(node).map(|it| credentials(it.config())).unwrap_or_default();
    let has_password = login.pop().is_some();
    Target { node, local: world.local_address(node), user: login.pop(), has_password }
}

/// The running masters, without those that have not joined the cluster.
fn masters(world: &World) -> Vec<ContainerIx> {
    select(&running(world), &|ix| {
        let view = world.node(ix).map(|node| node.cluster());
        view.is_some_and(|it| !it.is_replica() && 0 < it.assigned_count())
    })
}

/// The running master with the fewest slots, if possible one that is not cut off.
fn smallest_master(world: &World) -> Option<ContainerIx> {
    let cut_off = world.availability().cut_off;
    let size = |ix| world.node(ix).map(|node| node.cluster().me().slots().len());
    masters(world).into_iter().min_by_key(|ix| (cut_off.contains(ix), size(*ix)))
}
