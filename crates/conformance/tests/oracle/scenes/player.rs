//! Runs the steps of a scene in the simulator, as `versions/record/scenes.mjs` runs them on real servers.

use crate::recording::ids;
use bytes::Bytes;
use serde_json::Value;
use slotlab_client_tools::cli::OutputStream;
use slotlab_common::model::spec::{ContainerIx, Program, Spec};
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::{Argv, Millis, NodeId, Seed, Time};
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource, Log, Place, World};
use std::collections::BTreeMap;
use std::net::Ipv4Addr;

/// Decades after the recordings, so that a mask which depends on the date fails at once.
const START: Time = Time::from_unix_s(2_500_000_000);

/// Collects the servers' logs and redis-cli's output.
#[derive(Default)]
struct CapturedOutput {
    logs: BTreeMap<ContainerIx, String>,
    printed: [String; 2],
    exit: Option<i32>,
}

impl Log for CapturedOutput {
    fn entry(&mut self, entry: Entry) {
        match (entry.source, &entry.kind) {
            (EntrySource::Container(ix), EntryKind::Logged(line)) => {
                *self.logs.entry(ix).or_default() += &(line.format(entry.at) + "\n")
            }
            (_, EntryKind::Output(output)) => {
                self.printed[usize::from(output.stream == OutputStream::Stderr)] +=
                    &String::from_utf8_lossy(&output.bytes)
            }
            (_, EntryKind::Ended(code)) => self.exit = Some(*code),
            _ => {}
        }
    }
}

pub(super) struct Player {
    config: Config,
    ids: BTreeMap<String, NodeId>,
    seed: u64,
    names: Vec<String>,
    world: World,
    heard: CapturedOutput,
    connections: BTreeMap<String, ClientId>,
}

impl Player {
    pub(super) fn new(profile: Profile, recorded_ids: &Value, seed: u64) -> Player {
        let config = crate::support::engine::recorded_config().with_profile(profile);
        let world = World::new(&Spec::loopback(START, &config, &[]), Seed(seed));
        let (names, heard, connections) = Default::default();
        Player { config, ids: ids(recorded_ids), seed, names, world, heard, connections }
    }

    /// Takes a step and gives its result, if it has one.
    pub(super) fn play(&mut self, step: &str) -> String {
        let (verb, rest) = step.split_once(' ').unwrap_or((step, ""));
        match verb {
            "option" => {
                let (name, value) = rest.split_once(' ').expect("a value");
                self.config.apply(name, &[value]).expect("a directive");
            }
            "servers" => self.start(rest),
            "join" => self.join(),
            "kill" => self.act(rest, Action::Kill),
            "stop" => self.act(rest, Action::Terminate),
            "pause" => self.act(rest, Action::Pause),
            "resume" => self.act(rest, Action::Resume),
            "start" => {
                self.act(rest, Action::Start);
                self.connections.retain(|name, _| name.split('/').next() != Some(rest));
                self.until(&format!("{rest}/stage> PING ~ PONG"));
            }
            "wait" => self.wait(rest.parse().expect("milliseconds")),
            "until" => self.until(rest),
            "send" => {
                self.send(rest);
                self.wait(200);
            }
            "read" => return self.read(rest),
            "mark" => self.heard.logs.clear(),
            "log" => return self.heard.logs.remove(&self.ix(rest)).unwrap_or_default(),
            "file" => {
                return self
                    .world
                    .node(self.ix(rest))
                    .and_then(|node| node.disk().nodes_conf)
                    .unwrap_or_default()
                    .to_string();
            }
            "cli" => return self.run_tool(rest),
            _ => return self.request(step),
        }
        String::new()
    }

    fn ix(&self, name: &str) -> ContainerIx {
        ContainerIx(self.names.iter().position(|own| own == name).expect("a server") as u16)
    }

    fn wait(&mut self, ms: u64) {
        self.world.run_until(self.world.now() + Millis(ms), &mut self.heard);
    }

    fn act(&mut self, names: &str, action: fn(ContainerIx) -> Action) {
        for name in names.split(' ') {
            self.world.apply(&action(self.ix(name)), &mut self.heard).expect("it is possible");
        }
    }

    fn start(&mut self, names: &str) {
        self.names = names.split(' ').map(str::to_owned).collect();
        let addresses: Vec<_> =
            (7001..).take(self.names.len()).map(|port| (Ipv4Addr::LOCALHOST, port)).collect();
        // The tool seeds its choice of replicas with the second.
        let mut spec = Spec::loopback(START + Millis(1000 * self.seed), &self.config, &addresses);
        for (name, container) in self.names.iter().zip(&mut spec.containers) {
            if let Program::Server(server) = &mut container.program {
                server.node_id = Some(self.ids[name]);
            }
        }
        self.world = World::new(&spec, Seed(self.seed));
        self.wait(3000 + 170 * self.seed);
    }

    fn join(&mut self) {
        let members: Vec<String> =
            self.names.iter().filter(|name| name.as_str() < "N").cloned().collect();
        let (masters, replicas): (Vec<_>, Vec<_>) =
            members.iter().partition(|name| name.len() == 1);
        let bound = |nth: usize| (16_384.0 * nth as f64 / masters.len() as f64).round() as u32;
        for (nth, name) in masters.iter().enumerate() {
            self.request(&format!(
                "{name}/stage> CLUSTER ADDSLOTSRANGE {} {}",
                bound(nth),
                bound(nth + 1) - 1
            ));
        }
        for (epoch, name) in (1..).zip(&members) {
            self.request(&format!("{name}/stage> CLUSTER SET-CONFIG-EPOCH {epoch}"));
        }
        for name in &members[1..] {
            self.request(&format!("{name}/stage> CLUSTER MEET 127.0.0.1 7001"));
        }
        for (name, other) in
            members.iter().flat_map(|name| members.iter().map(move |other| (name, other)))
        {
            self.until(&format!("{name}/stage> CLUSTER NODES ~ {{{other}}}"));
        }
        for name in &replicas {
            self.request(&format!("{name}/stage> CLUSTER REPLICATE {{{}}}", &name[..1]));
        }
        for name in &members {
            for replica in &replicas {
                self.until(&format!(
                    "{name}/stage> CLUSTER REPLICAS {{{}}} ~ {{{replica}}}",
                    &replica[..1]
                ));
            }
            self.until(&format!("{name}/stage> CLUSTER INFO ~ cluster_state:ok"));
            self.until(&format!("{name}/stage> INFO replication !~ master_link_status:down"));
        }
        self.wait(1500);
    }

    /// Replaces `{A}` with the ID of node A, and `{@A}` with its address.
    fn expand(&self, text: &str) -> String {
        self.names.iter().zip(7001..).fold(text.to_owned(), |text, (name, port)| {
            text.replace(&format!("{{{name}}}"), &self.ids[name].to_string())
                .replace(&format!("{{@{name}}}"), &format!("127.0.0.1:{port}"))
        })
    }

    fn words(&self, line: &str) -> Vec<String> {
        self.expand(line)
            .split(' ')
            .map(|word| word.replace("\"\"", "").replace("\\x20", " "))
            .collect()
    }

    fn request(&mut self, step: &str) -> String {
        let connection = self.send(step);
        self.read(connection)
    }

    /// Returns the name of the connection.
    fn send<'a>(&mut self, step: &'a str) -> &'a str {
        let (connection, line) = step.split_once("> ").expect("a request");
        let ix = self.ix(connection.split('/').next().unwrap_or_default());
        let client =
            *self.connections.entry(connection.to_owned()).or_insert_with(|| self.world.open(ix));
        self.world.send(client, Argv::new(self.words(line).into_iter().map(Bytes::from)));
        connection
    }

    /// The next reply; empty if none comes.
    fn read(&mut self, connection: &str) -> String {
        let ix = self.ix(connection.split('/').next().unwrap_or_default());
        let deadline = self.world.now() + Millis(10_000);
        loop {
            if let Some((reply, protocol)) = self.world.receive_reply(self.connections[connection])
            {
                return reply.encode(protocol).iter().map(|byte| char::from(*byte)).collect();
            }
            if self.world.node(ix).is_none() || !self.world.step_event(deadline, &mut self.heard) {
                self.connections.remove(connection);
                return String::new();
            }
        }
    }

    fn until(&mut self, condition: &str) {
        let (request, text) = condition.split_once("~ ").expect("a text");
        let (wanted, text) = (!request.ends_with('!'), self.expand(text));
        for _ in 0..2000 {
            if self.request(request.trim_end_matches(['!', ' '])).contains(&text) == wanted {
                return;
            }
            self.wait(20);
        }
        panic!("{}: never {condition}", self.config.profile());
    }

    fn run_tool(&mut self, line: &str) -> String {
        (self.heard.printed, self.heard.exit) = Default::default();
        let job = Action::RunJob { at: Place::Host, argv: self.words(line), stdin: None };
        self.world.apply(&job, &mut self.heard).expect("it starts");
        let deadline = self.world.now() + Millis(30_000);
        while self.heard.exit.is_none() && self.world.step_event(deadline, &mut self.heard) {}
        format!("{}exit {}\n", self.heard.printed.concat(), self.heard.exit.unwrap_or(-1))
    }
}
