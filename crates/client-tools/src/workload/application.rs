//! An application that makes one call at a time through a client, and reports every write.
//!
//! With Slotlab's own client, it reads the end of a list whose length is not the expected one.
//! Stored runs depend on these reads, but the history of operations decides what is lost.

use super::write::{Write, WriteOutcome};
use crate::client::machine::{
    CallId, CallResult, ClientEffect, ClientInput, ClusterClient, NodeLookup,
};
use crate::client::presets::built_in;
use crate::client::{ClientConfig, ClientState, Library, Policy};
use bytes::Bytes;
use slotlab_common::model::ContainerIx;
use slotlab_common::model::action::{ClientId, Place};
use slotlab_common::model::application::{ApplicationSpec, ClientChoice, WorkloadKind};
use slotlab_common::model::writer::Writer;
use slotlab_common::primitives::{Argv, Millis, Reply, Rng, Seed, Slot, Time};
use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddrV4;

/// An application ends after this many writes, which bounds its memory.
const MAX_LIST_WRITES: u32 = 50_000;
pub(super) const MAX_KEY_WRITES: u32 = 1_000_000;
/// This many values at the end of a list are read when one may be missing.
pub(super) const READ_LEN: u32 = 64;
/// The least pause of a [`Writer`] after a failed write.
const WRITER_BACKOFF: Millis = Millis(250);
/// The timer for the pause between calls. The client never uses this number.
pub(super) const PAUSE_TIMER: u32 = 0;
/// The RNG stream of client 0, far from those of containers.
pub(super) const FIRST_RNG_STREAM: u64 = 1 << 32;

/// An output of an [`ApplicationProcess`].
#[derive(Clone, Debug)]
pub enum ApplicationEffect {
    /// An output of its client.
    Client(ClientEffect),
    /// A call begins. A write has a sequence number.
    Called(CallId, Argv, Option<u32>),
    /// The call has returned. A write has a report, and a failure the client's error message.
    Returned(Option<Write>, Option<String>),
    /// The application ends.
    Exit,
}

/// A running application.
#[derive(Clone, Debug)]
pub struct ApplicationProcess {
    spec: ApplicationSpec,
    config: ClientConfig,
    /// The number in the names of its lists, so that two applications never share one.
    number: u32,
    /// Whether the interval includes the call, so that latency does not lower the rate.
    has_fixed_rate: bool,
    client: ClusterClient,
    /// The sequence number of the current or last write.
    sequence: u32,
    stage: Stage,
    lists: BTreeMap<String, ListState>,
    effects: VecDeque<ApplicationEffect>,
}

#[derive(Clone, Debug)]
enum Stage {
    Idle,
    Writing { key: String, sent_at: Time },
    Reading { key: String },
}

/// The state of a list, as inferred from the replies.
#[derive(Clone, Copy, Debug, Default)]
struct ListState {
    length: Option<i64>,
    /// The number of further pushes during which a read would still include a value whose write got no reply.
    uncertain_pushes: u32,
}

impl ApplicationProcess {
    /// `number` is its client ID, and `seeds` are the addresses of the spec's seed nodes.
    pub fn new(spec: ApplicationSpec, number: u32, seeds: &[SocketAddrV4], seed: Seed) -> Self {
        Self::with_policy(&ClientConfig::of(&spec).policy(), spec, number, seeds, seed)
    }

    /// Like `new`, for a [`Writer`].
    pub fn of_writer(writer: Writer, number: u32, seeds: &[SocketAddrV4]) -> Self {
        let spec = ApplicationSpec {
            client: ClientChoice::BuiltIn { timeout: built_in::WRITER_TIMEOUT },
            seeds: writer.nodes,
            workload: WorkloadKind::Push(format!("app{number}:{{{}}}", writer.tag)),
            count: None,
            interval: writer.interval,
            wait: writer.wait,
            credentials: writer.credentials,
        };
        let process = Self::with_policy(&built_in::WRITER, spec, number, seeds, Seed::default());
        ApplicationProcess { has_fixed_rate: true, ..process }
    }

    fn with_policy(
        policy: &Policy,
        spec: ApplicationSpec,
        number: u32,
        seeds: &[SocketAddrV4],
        seed: Seed,
    ) -> Self {
        let rng = Rng::new(seed, FIRST_RNG_STREAM + u64::from(number));
        let seeds = seeds.iter().map(|address| (*address).into()).collect();
        ApplicationProcess {
            client: ClusterClient::new(policy, seeds, &spec.credentials, rng),
            config: ClientConfig::of(&spec),
            spec,
            number,
            has_fixed_rate: false,
            sequence: 0,
            stage: Stage::Idle,
            lists: BTreeMap::new(),
            effects: VecDeque::new(),
        }
    }

    /// The input that starts it.
    pub const START: ClientInput = ClientInput::Timer(PAUSE_TIMER);

    /// Reacts to an event. Its outputs follow from [`ApplicationProcess::next_effect`].
    pub fn handle(&mut self, now: Time, input: ClientInput) {
        match input {
            ClientInput::Timer(PAUSE_TIMER) => self.write(now),
            input => self.client.handle(now, input),
        }
        loop {
            self.effects.extend(self.client.effects.drain(..).map(ApplicationEffect::Client));
            let Some(result) = self.client.result.take() else { return };
            match std::mem::replace(&mut self.stage, Stage::Idle) {
                Stage::Writing { key, sent_at } => self.on_written(now, key, sent_at, result),
                Stage::Reading { key } => self.on_read(key, &result),
                Stage::Idle => {}
            }
        }
    }

    /// Takes the oldest output.
    pub fn next_effect(&mut self) -> Option<ApplicationEffect> {
        self.effects.pop_front()
    }

    /// Whether the client may still send a call's command, even if the call has returned.
    pub fn has_call(&self, call: CallId) -> bool {
        self.client.has_call(call)
    }

    /// Whether it has made all its calls.
    pub fn is_finished(&self) -> bool {
        matches!(self.stage, Stage::Idle)
            && self.spec.count.is_some_and(|count| count <= self.sequence)
    }

    /// Changes the address of a seed node, as DNS would.
    pub fn set_address(&mut self, node: ContainerIx, address: SocketAddrV4) {
        if let Some(index) = self.spec.seeds.iter().position(|seed| *seed == node) {
            self.client.seeds[index] = address.into();
        }
    }

    /// A snapshot of its cached slot map and its pending call.
    #[inline(never)]
    pub fn state(&self, place: Place, node_at: NodeLookup<'_>) -> ClientState {
        let (loads, loaded_at) = self.client.loads();
        ClientState {
            id: ClientId(self.number),
            place,
            spec: self.spec.clone(),
            config: self.config.clone(),
            has_slot_map: self.client.policy().has_slot_map(),
            map: self.client.cached_map(node_at),
            loaded_at,
            loads,
            next_reload: self.client.next_reload(),
            waiting: self.client.pending_call(node_at),
            is_finished: self.is_finished(),
        }
    }

    fn write(&mut self, now: Time) {
        if self.is_finished() {
            return;
        }
        if self.sequence == self.spec.workload.key().map_or(MAX_LIST_WRITES, |_| MAX_KEY_WRITES) {
            return self.effects.push_back(ApplicationEffect::Exit);
        }
        self.sequence += 1;
        let (name, key, value) = match &self.spec.workload {
            WorkloadKind::Lists { keys, seed } => {
                let turn = u64::from(self.sequence) + Rng::new(*seed, 0).next_u64() % 1024;
                (
                    "RPUSH",
                    format!("app{}:{}", self.number, turn % u64::from(*keys)),
                    Some(self.sequence),
                )
            }
            WorkloadKind::Push(key) => ("RPUSH", key.clone(), Some(self.sequence)),
            WorkloadKind::Set(key) => ("SET", key.clone(), Some(self.sequence)),
            WorkloadKind::Incr(key) => ("INCR", key.clone(), None),
        };
        let words = [Bytes::from(name), key.clone().into()].into_iter();
        let command = Argv::new(words.chain(value.map(|value| value.to_string().into())));
        self.stage = Stage::Writing { key, sent_at: now };
        self.call(now, command, Some(self.sequence));
    }

    fn call(&mut self, now: Time, command: Argv, write_sequence: Option<u32>) {
        let wait = write_sequence.map_or(0, |_| self.spec.wait);
        let id = self.client.call(now, command.clone(), Slot::of(&command[1]), wait);
        self.effects.push_back(ApplicationEffect::Called(id, command, write_sequence));
    }

    fn on_written(&mut self, now: Time, key: String, sent_at: Time, result: CallResult) {
        let key_to_read = self.needs_read(&key, &result).then(|| key.clone());
        let interval = self.spec.interval;
        let pause = match result {
            _ if !self.has_fixed_rate => interval,
            CallResult::Ok { .. } => Millis(interval.0.saturating_sub(now.since(sent_at).0).max(1)),
            CallResult::Rejected(_) | CallResult::Unknown(_) => interval.max(WRITER_BACKOFF),
        };
        let (outcome, error) = match result {
            CallResult::Ok { moved_redirects: 0, ask_redirects: 0, .. } => {
                (WriteOutcome::Acknowledged, None)
            }
            CallResult::Ok { moved_redirects, ask_redirects, .. } => {
                (WriteOutcome::Redirected { moved_redirects, ask_redirects }, None)
            }
            CallResult::Rejected(error) => (WriteOutcome::Refused(error.clone()), Some(error)),
            CallResult::Unknown(error) => (WriteOutcome::NoAnswer, error),
        };
        let write = Write {
            sequence: self.sequence,
            slot: Slot::of(key.as_bytes()),
            key,
            sent_at,
            outcome,
        };
        self.effects.push_back(ApplicationEffect::Returned(Some(write), error));
        let Some(key) = key_to_read else { return self.pause(pause) };
        self.call(now, format!("LRANGE {key} -{READ_LEN} -1").as_str().into(), None);
        self.stage = Stage::Reading { key };
    }

    /// A list is read unless it has the expected length and no recent push went unanswered.
    fn needs_read(&mut self, key: &str, result: &CallResult) -> bool {
        if self.spec.workload.key().is_some() || self.config.preset().library != Library::Slotlab {
            return false;
        }
        let list = self.lists.entry(key.to_owned()).or_default();
        if let CallResult::Unknown(_) = result {
            list.uncertain_pushes = READ_LEN;
        }
        let CallResult::Ok { reply: Reply::Int(length), .. } = *result else { return false };
        list.uncertain_pushes = list.uncertain_pushes.saturating_sub(1);
        let is_expected = list.length.replace(length).is_none_or(|before| before + 1 == length);
        !is_expected || 0 < list.uncertain_pushes
    }

    fn on_read(&mut self, key: String, result: &CallResult) {
        if let CallResult::Ok { .. } = result {
            self.lists.entry(key).or_default().uncertain_pushes = 0;
        }
        self.effects.push_back(ApplicationEffect::Returned(None, None));
        self.pause(self.spec.interval);
    }

    fn pause(&mut self, pause: Millis) {
        self.effects.push_back(ApplicationEffect::Client(ClientEffect::Timer(PAUSE_TIMER, pause)));
    }
}
