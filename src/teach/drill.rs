//! Drills: questions with luck of their own, to which servers give the answers.
//!
//! Each begins a small cluster, brings something about in it, and asks a node what the learner is asked. Invariant:
//! no answer is written down here; one of the choices is what the node said, and no other choice says the same.

pub use slotlab_seam::msg::drill::Topic;

use crate::cli::args::ReplyFormat;
use crate::cli::format::{as_received, format};
use crate::shapes::{Config, ContainerIx};
use crate::sim::{Action, Entry, What, World};
use crate::words::order::Arrange;
use crate::words::resp::Protocol;
use crate::words::{Millis, Reply, Rng, Seed, Slot, Time};

/// A question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Drill {
    /// What it practises.
    pub topic: Topic,
    /// The id of the question, in the locale files; with `.why` that of what explains the answer.
    pub asks: &'static str,
    /// What those sentences speak of.
    pub args: Vec<(&'static str, String)>,
    /// What is to be read first: what a node printed, or who has which slots.
    pub shown: String,
    /// What can be answered.
    pub choices: Vec<String>,
    /// The place of what is so.
    pub right: usize,
}

/// Things that applications name keys after.
const NAMES: [&str; 8] = ["user", "cart", "order", "session", "page", "lock", "job", "score"];
/// Masters come first, then a replica of each.
const MASTERS: u16 = 3;
/// Every cluster begins at this moment.
const START: Time = Time::from_unix_s(1_726_896_960);

impl Drill {
    /// A question about a topic; another seed asks another one.
    pub fn new(topic: Topic, seed: Seed) -> Drill {
        let mut scene = Scene::new(seed);
        match topic {
            Topic::Route => scene.route(),
            Topic::Tags => scene.tags(),
            Topic::Together => scene.together(),
            Topic::Moving => scene.moving(),
            Topic::Nodes => scene.nodes(),
        }
    }
}

/// A cluster to ask.
struct Scene {
    world: World,
    luck: Rng,
}

impl Scene {
    fn new(seed: Seed) -> Scene {
        /// Ids of servers and the like have lanes below this one.
        const LANE: u64 = 90;
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(1000),
            repl_diskless_sync_delay: 0,
            ..Config::default()
        };
        let ranges = crate::manager::allocate::slot_ranges(MASTERS.into());
        let world = World::ready_with(7001, START, &ranges, MASTERS, &config, seed);
        let mut scene = Scene { world, luck: Rng::new(seed, LANE) };
        scene.pass(Millis(4000));
        scene
    }

    fn pass(&mut self, span: Millis) {
        let until = self.world.now() + span;
        self.world.run_until(until, &mut Vec::<Entry>::new());
    }
    fn below(&mut self, bound: usize) -> usize {
        self.luck.below(bound as u64) as usize
    }
    fn one<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len())]
    }
    /// `cart:4821`
    fn key(&mut self) -> String {
        format!("{}:{}", self.one(&NAMES), 1 + self.below(9999))
    }

    /// What a server answers, as `redis-cli` shows it.
    fn ask(&mut self, node: ContainerIx, words: &[&str]) -> String {
        let argv: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        let mut log: Vec<Entry> = Vec::new();
        let until = self.world.now() + Millis(2000);
        if self.world.apply(&Action::Command { node, argv }, &mut log).is_err() {
            return String::new();
        }
        loop {
            let reply = log.drain(..).find_map(|entry| match &entry.what {
                What::Reply(reply) => Some(reply.clone()),
                _ => None,
            });
            if let Some(reply) = reply {
                let bare = matches!(reply, Reply::Verbatim(_));
                let text =
                    format(&as_received(reply, Protocol::Resp2), ReplyFormat::Standard, bare);
                return String::from_utf8_lossy(&text).trim_end().to_owned();
            }
            if !self.world.step_event(until, &mut log) {
                return String::new();
            }
        }
    }

    fn owner(&self, slot: Slot) -> ContainerIx {
        self.world.service().of(slot).owner.unwrap_or_default()
    }
    fn name(&self, ix: ContainerIx) -> String {
        self.world.spec().container(ix).map(|own| own.service.clone()).unwrap_or_default()
    }
    /// `MOVED 5176 127.0.0.1:7001`, whether or not a node would say it.
    fn leads(&self, word: &str, slot: Slot, to: ContainerIx) -> String {
        format!("(error) {word} {slot} 127.0.0.1:{}", self.name(to))
    }
    /// Who has which slots, a line each.
    fn ranges(&self) -> String {
        let service = self.world.service();
        let line = |span: &crate::sim::service::SlotSpan| {
            let owner = span.owner.map(|ix| self.name(ix)).unwrap_or_default();
            format!("{owner}  {}-{}\n", span.first, span.last)
        };
        service.spans.iter().map(line).collect::<String>().trim_end().to_owned()
    }

    /// The choices in an order that tells nothing; `said` is among them.
    fn drill(
        &mut self,
        (topic, asks): (Topic, &'static str),
        args: Vec<(&'static str, String)>,
        shown: String,
        (said, others): (String, Vec<String>),
    ) -> Drill {
        let mut choices: Vec<String> = others.into_iter().filter(|other| *other != said).collect();
        choices.arrange(Ord::cmp);
        choices.dedup();
        let right = self.below(choices.len() + 1);
        choices.insert(right, said);
        Drill { topic, asks, args, shown, choices, right }
    }

    fn route(&mut self) -> Drill {
        let key = self.key();
        let slot = Slot::of(key.as_bytes());
        let asked = ContainerIx(self.below(usize::from(MASTERS)) as u16);
        let said = self.ask(asked, &["GET", &key]);
        let masters = (0..MASTERS).map(ContainerIx).filter(|ix| *ix != asked);
        let mut others: Vec<String> = masters.map(|ix| self.leads("MOVED", slot, ix)).collect();
        others.push("(nil)".into());
        let owner = self.name(self.owner(slot));
        let args = vec![
            ("key", key),
            ("slot", slot.to_string()),
            ("node", self.name(asked)),
            ("owner", owner),
        ];
        let shown = self.ranges();
        self.drill((Topic::Route, "drill-ask-route"), args, shown, (said, others))
    }

    fn tags(&mut self) -> Drill {
        let (name, number) = (self.one(&NAMES), 10 + self.below(9000));
        let (one, other) =
            (self.one(&["name", "cart", "seen"]), self.one(&["city", "mail", "log"]));
        let key = format!("{{{name}:{number}}}:{one}");
        let together = [
            format!("{{{name}:{number}}}:{other}"),
            format!("{name}:{number}"),
            format!("{other}:{{{name}:{number}}}"),
        ];
        let apart = [
            format!("{name}:{{{number}}}:{one}"),
            format!("{{{name}}}:{number}:{one}"),
            format!("{{{name}:{}}}:{one}", number + 1),
            format!("{name}:{number}:{one}"),
        ];
        let door = ContainerIx(0);
        let slot = self.ask(door, &["CLUSTER", "KEYSLOT", &key]);
        let said = together[self.below(together.len())].clone();
        let apart = apart.into_iter();
        let others: Vec<String> =
            apart.filter(|own| self.ask(door, &["CLUSTER", "KEYSLOT", own]) != slot).collect();
        let tag = format!("{name}:{number}");
        let args = vec![("key", key), ("tag", tag), ("right", said.clone())];
        self.drill((Topic::Tags, "drill-ask-tags"), args, String::new(), (said, others))
    }

    fn together(&mut self) -> Drill {
        let (name, number) = (self.one(&NAMES), 1 + self.below(9999));
        let tagged = self.below(2) == 0;
        let first = format!("{{{name}:{number}}}:a");
        let slot = Slot::of(first.as_bytes());
        let node = self.owner(slot);
        let mut second = format!("{{{name}:{number}}}:b");
        // One node has many slots: that it has both keys is not enough.
        while !tagged && (Slot::of(second.as_bytes()) == slot || self.slot_owner(&second) != node) {
            second = format!("{{{name}:{}}}:b", 1 + self.below(9999));
        }
        for (key, value) in [(&first, "1"), (&second, "2")] {
            self.ask(node, &["SET", key, value]);
        }
        let said = self.ask(node, &["MGET", &first, &second]);
        let slots = [&first, &second].map(|key| Slot::of(key.as_bytes()));
        let others = vec![
            "1) \"1\"\n2) \"2\"".to_owned(),
            "(error) CROSSSLOT Keys in request don't hash to the same slot".to_owned(),
            "1) \"1\"\n2) (nil)".to_owned(),
        ];
        let args = vec![
            ("node", self.name(node)),
            ("command", format!("MGET {first} {second}")),
            ("first", slots[0].to_string()),
            ("second", slots[1].to_string()),
        ];
        let asks = if tagged { "drill-ask-together" } else { "drill-ask-apart" };
        self.drill((Topic::Together, asks), args, String::new(), (said, others))
    }
    fn slot_owner(&self, key: &str) -> ContainerIx {
        self.owner(Slot::of(key.as_bytes()))
    }

    fn moving(&mut self) -> Drill {
        let key = self.key();
        let slot = Slot::of(key.as_bytes());
        let from = self.owner(slot);
        let step = 1 + self.below(usize::from(MASTERS) - 1) as u16;
        let to = ContainerIx((from.0 + step) % MASTERS);
        let (is_there, asks_old) = (self.below(2) == 0, self.below(3) != 0);
        if is_there {
            self.ask(from, &["SET", &key, "42"]);
        }
        let number = slot.to_string();
        let [id_from, id_to] =
            [from, to].map(|ix| self.ask(ix, &["CLUSTER", "MYID"]).trim_matches('"').to_owned());
        self.ask(to, &["CLUSTER", "SETSLOT", &number, "IMPORTING", &id_from]);
        self.ask(from, &["CLUSTER", "SETSLOT", &number, "MIGRATING", &id_to]);
        let (asked, other) = if asks_old { (from, to) } else { (to, from) };
        let said = self.ask(asked, &["GET", &key]);
        let others = vec![
            "\"42\"".to_owned(),
            "(nil)".to_owned(),
            self.leads("ASK", slot, other),
            self.leads("MOVED", slot, other),
        ];
        let args = vec![
            ("key", key),
            ("slot", number),
            ("from", self.name(from)),
            ("to", self.name(to)),
            ("node", self.name(asked)),
        ];
        let asks = match (asks_old, is_there) {
            (true, true) => "drill-ask-moving-here",
            (true, false) => "drill-ask-moving-gone",
            (false, true) => "drill-ask-moving-early",
            (false, false) => "drill-ask-moving-early-none",
        };
        self.drill((Topic::Moving, asks), args, String::new(), (said, others))
    }

    fn nodes(&mut self) -> Drill {
        let all: Vec<ContainerIx> = (0..2 * MASTERS).map(ContainerIx).collect();
        let fails = self.one(&all);
        let _may_be_done = self.world.apply(&Action::KillProcess(fails), &mut Vec::<Entry>::new());
        self.pass(Millis(8000));
        let alive: Vec<ContainerIx> = all.iter().copied().filter(|ix| *ix != fails).collect();
        let asked = self.one(&alive);
        let shown = self.ask(asked, &["CLUSTER", "NODES"]);
        let masters = self.world.service().owners();
        let master = self.one(&masters);
        let id = self.world.node_id(master);
        let follows = |ix: &&ContainerIx| {
            let own = self.world.node_id(**ix);
            self.world.node(**ix).is_some_and(|node| {
                let known = node.cluster().topology().nodes;
                known
                    .iter()
                    .any(|line| Some(line.id) == own && line.master.is_some() && line.master == id)
            })
        };
        let replicas: Vec<ContainerIx> = alive.iter().filter(follows).copied().collect();
        let slot = Slot::new(self.below(usize::from(Slot::COUNT)) as u16).unwrap_or_default();
        let args = vec![
            ("node", self.name(asked)),
            ("master", self.name(master)),
            ("slot", slot.to_string()),
            ("failed", self.name(fails)),
        ];
        let (asks, said) = match (self.below(3), &replicas[..]) {
            (0, [only]) => ("drill-ask-nodes-replica", self.name(*only)),
            (1, _) => ("drill-ask-nodes-slot", self.name(self.owner(slot))),
            _ => ("drill-ask-nodes-fail", self.name(fails)),
        };
        let others = all.iter().map(|ix| self.name(*ix)).collect();
        self.drill((Topic::Nodes, asks), args, shown, (said, others))
    }
}
