//! The state of a cluster, as commands to a copy of its world find it.
//!
//! Nothing here may use `World::availability` or a node's fields: the page is computed from those.

use slotlab_common::model::action::{Rule, RuleEffect};
use slotlab_common::model::spec::{ContainerIx, Latency};
use slotlab_common::primitives::{Reply, Slot};
use slotlab_engine::sim::entry::{ExternalReply, Log};
use slotlab_engine::sim::{Action, ContainerState, Entry, Place, World};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::net::SocketAddrV4;
use std::ops::RangeInclusive;

pub(super) const ALL_SLOTS: usize = 16384;
/// Without latency a reply comes at once, unless the server waits for its disk.
const TIMEOUT_US: u64 = 50_000;
/// A resumed server can be blocked this long by the input that has waited for it.
const BACKLOG_US: u64 = 500_000;
/// A reply within this time describes the moment on the page.
const INSTANT_US: u64 = 10;

/// What a client on the host gets for a `SET`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Answer {
    Ok,
    Error,
    /// The server answers `PING`, but the write waits.
    Paused,
    Nothing,
}

/// A line of `CLUSTER NODES`.
#[derive(Debug)]
pub(super) struct NodeLine {
    pub(super) id: String,
    pub(super) flags: String,
    pub(super) master: String,
    /// In Unix ms, or 0 if no ping is unanswered.
    pub(super) ping_sent: u64,
    epoch: u64,
    slots: Vec<RangeInclusive<usize>>,
}

pub(super) struct Cluster {
    copy: World,
    /// `CLUSTER NODES` of each server that answers inside its own container.
    pub(super) tables: BTreeMap<ContainerIx, Vec<NodeLine>>,
    /// For each slot, the server whose claim has the highest config epoch, if it answers.
    pub(super) owners: Vec<Option<ContainerIx>>,
    /// How many slots get each answer.
    pub(super) answers: BTreeMap<Answer, usize>,
}

impl Cluster {
    pub(super) fn observe(world: &World, servers: &[ContainerIx]) -> Cluster {
        let copy = without_latency(world);
        let mut cluster =
            Cluster { copy, tables: BTreeMap::new(), owners: Vec::new(), answers: BTreeMap::new() };
        for &server in servers {
            if let [Reply::Bulk(text) | Reply::Verbatim(text)] =
                &cluster.ask(server, &["CLUSTER NODES".into()])[..]
            {
                let table = String::from_utf8_lossy(text).lines().map(NodeLine::parse).collect();
                cluster.tables.insert(server, table);
            }
        }
        cluster.owners = cluster.find_owners();
        let mut first = 0;
        for range in cluster.owners.chunk_by(PartialEq::eq) {
            let key = key_in(first..=first + range.len() - 1);
            let answer = range[0].map_or(Answer::Nothing, |owner| cluster.set(owner, &key));
            *cluster.answers.entry(answer).or_default() += range.len();
            first += range.len();
        }
        cluster
    }

    pub(super) fn slots(&self, answer: Answer) -> usize {
        self.answers.get(&answer).copied().unwrap_or(0)
    }

    /// The slots that accept a write, now or after a pause.
    pub(super) fn served(&self) -> usize {
        self.slots(Answer::Ok) + self.slots(Answer::Paused)
    }

    pub(super) fn myself(&self, server: ContainerIx) -> Option<&NodeLine> {
        self.tables.get(&server)?.iter().find(|line| line.has("myself"))
    }

    pub(super) fn server_with(&self, id: &str) -> Option<ContainerIx> {
        self.tables.keys().copied().find(|ix| self.myself(*ix).is_some_and(|line| line.id == id))
    }

    /// Sends commands from inside a server's container, in a fresh copy.
    pub(super) fn ask(&self, server: ContainerIx, commands: &[String]) -> Vec<Reply> {
        self.ask_within(TIMEOUT_US, server, commands)
    }

    /// Like [`Cluster::ask`], without waiting for a busy server.
    pub(super) fn ask_now(&self, server: ContainerIx, commands: &[String]) -> Vec<Reply> {
        self.ask_within(INSTANT_US, server, commands)
    }

    /// Whether the server replies, but not at once.
    pub(super) fn is_busy(&self, server: ContainerIx) -> bool {
        let soon = self.copy.now().plus_micros(BACKLOG_US);
        matches!(self.copy.state(server), ContainerState::Asleep(until) if until <= soon)
            || self.tables.contains_key(&server)
                && self.ask_now(server, &["PING".into()]).is_empty()
    }

    /// Sends commands from the host, in a fresh copy.
    pub(super) fn ask_from_host(&self, to: SocketAddrV4, commands: &[String]) -> Vec<Reply> {
        let (mut world, mut replies) = (self.copy.clone(), Replies(Vec::new()));
        let client = world
            .apply(&Action::Dial { to }, &mut ())
            .expect("it can dial")
            .client
            .expect("a client");
        let bytes = (commands.join("\r\n") + "\r\n").into();
        if world.apply(&Action::Bytes { client, bytes }, &mut replies).is_ok() {
            let deadline = world.now().plus_micros(TIMEOUT_US);
            while replies.0.len() < commands.len() && world.step_event(deadline, &mut replies) {}
        }
        replies.0
    }

    /// Pipes commands into `redis-cli` at `place`, in a fresh copy. It follows no redirect.
    pub(super) fn ask_from(
        &self,
        place: Place,
        server: ContainerIx,
        commands: &[String],
    ) -> Vec<Reply> {
        let mut world = self.copy.clone();
        let to = world.entry_address(place, server);
        let argv = ["-h".into(), to.ip().to_string(), "-p".into(), to.port().to_string()].into();
        let job = Action::RunJob { at: place, argv, stdin: Some(commands.join("\n") + "\n") };
        let Some(client) = world.apply(&job, &mut ()).ok().and_then(|it| it.client) else {
            return Vec::new();
        };
        let deadline = world.now().plus_micros(TIMEOUT_US);
        while world.clients().any(|it| it.id == client) && world.step_event(deadline, &mut ()) {}
        let own = world.history().operations().filter(|it| it.client == client && !it.is_auxiliary);
        own.filter_map(|it| it.reply().cloned()).collect()
    }

    fn ask_within(&self, timeout_us: u64, server: ContainerIx, commands: &[String]) -> Vec<Reply> {
        let mut world = self.copy.clone();
        let client = world.open(server);
        commands.iter().for_each(|command| world.send(client, command.as_str()));
        let (deadline, mut replies) = (world.now().plus_micros(timeout_us), Vec::new());
        while replies.len() < commands.len() && world.step_event(deadline, &mut ()) {
            replies.extend(world.replies(client));
        }
        replies
    }

    /// Finds each slot's owner. A server that answers reports its own slots; those of the others come from the views of
    /// servers that answer.
    fn find_owners(&self) -> Vec<Option<ContainerIx>> {
        let lines = self.tables.values().flatten().map(|line| (line, self.server_with(&line.id)));
        let mut claims: Vec<_> =
            lines.filter(|(it, by)| by.is_none() || it.has("myself")).collect();
        claims.sort_by_key(|(line, by)| (line.epoch, Reverse(*by)));
        let mut owners = vec![None; ALL_SLOTS];
        for (line, by) in claims {
            line.slots.iter().for_each(|range| owners[range.clone()].fill(by));
        }
        owners
    }

    fn set(&self, server: ContainerIx, key: &str) -> Answer {
        let (mut world, mut replies) = (self.copy.clone(), Replies(Vec::new()));
        let dial = Action::Dial { to: world.entry_address(Place::Host, server) };
        let client = world.apply(&dial, &mut ()).expect("it can dial").client.expect("a client");
        let bytes = format!("PING\r\nSET {key} 1\r\n").into();
        if world.apply(&Action::Bytes { client, bytes }, &mut replies).is_ok() {
            let deadline = world.now().plus_micros(TIMEOUT_US);
            while replies.0.is_empty() && world.step_event(deadline, &mut replies) {}
            // Both replies leave together, unless the write is paused.
            world.run_until(world.now().plus_micros(INSTANT_US), &mut replies);
        }
        match &replies.0[..] {
            [] => Answer::Nothing,
            [_] => Answer::Paused,
            [.., reply] if reply.as_error().is_some() => Answer::Error,
            _ => Answer::Ok,
        }
    }
}

impl NodeLine {
    fn parse(line: &str) -> NodeLine {
        let fields: Vec<&str> = line.split(' ').collect();
        let range = |text: &&str| {
            let (first, last) = text.split_once('-').unwrap_or((text, text));
            Some(first.parse().ok()?..=last.parse().ok()?)
        };
        NodeLine {
            id: fields[0].into(),
            flags: fields[2].into(),
            master: fields[3].into(),
            ping_sent: fields[4].parse().expect("a time"),
            epoch: fields[6].parse().expect("an epoch"),
            slots: fields[8..].iter().filter_map(range).collect(),
        }
    }

    pub(super) fn has(&self, flag: &str) -> bool {
        self.flags.split(',').any(|own| own == flag)
    }
}

struct Replies(Vec<Reply>);

impl Log for Replies {
    fn entry(&mut self, _: Entry) {}
    fn answer(&mut self, answer: ExternalReply<'_>) {
        self.0.push(answer.reply.clone());
    }
}

/// In this copy a command arrives at the moment that the page shows, or never.
fn without_latency(world: &World) -> World {
    let mut actions = vec![Action::Latency(Latency { base_us: 0, jitter_us: 0 })];
    // Later rules come first, so these shadow the original ones.
    for rule in world.rules() {
        let delays = matches!(rule.verdict, RuleEffect::Slow(_) | RuleEffect::Lossy(_));
        let verdict = if delays { RuleEffect::Pass } else { rule.verdict };
        actions.insert(0, Action::Rule(Rule { verdict, ..rule.clone() }));
    }
    let mut copy = world.clone();
    for action in &actions {
        copy.apply(action, &mut ()).expect("the network can always change");
    }
    copy
}

pub(super) fn slot_of(key: &str) -> usize {
    Slot::of(key.as_bytes()).number().into()
}

pub(super) fn key_in(slots: RangeInclusive<usize>) -> String {
    let mut keys = (0..u32::MAX).map(|number| format!("probe:{number}"));
    keys.find(|key| slots.contains(&slot_of(key))).expect("every slot has a key")
}
