//! An application that works on the user's own keys: it adds a key set, or sends traffic.
//!
//! It pipelines a batch of calls at each tick, so a node that is down does not delay the others. Its results are
//! counted and not logged.

pub mod adding;
pub mod spec;
pub mod traffic;

use super::application::{ApplicationEffect, FIRST_RNG_STREAM, PAUSE_TIMER};
use crate::client::CachedRange;
use crate::client::machine::pipeline::CallEnd;
use crate::client::machine::{
    CallId, ClientEffect, ClientInput, ClusterClient, NodeLookup, SendPurpose,
};
use crate::client::presets::built_in;
use crate::key_set::KeySet;
use adding::{AddProgress, KeyWriter};
use slotlab_common::model::ContainerIx;
use slotlab_common::model::key_workload::{Access, Traffic};
use slotlab_common::primitives::{Rng, Seed, Time};
use std::collections::VecDeque;
use std::net::SocketAddrV4;
use traffic::TrafficGenerator;

/// No batch begins while this many calls are open.
const MAX_OPEN_CALLS: usize = 1000;

/// A running workload on the user's keys. It has the inputs and outputs of any application.
#[derive(Clone, Debug)]
pub struct KeyProcess {
    seeds: Vec<ContainerIx>,
    client: ClusterClient,
    source: Source,
    effects: VecDeque<ApplicationEffect>,
    ended_calls: Vec<(CallId, CallEnd)>,
}

#[derive(Clone, Debug)]
enum Source {
    Adding(KeyWriter),
    Traffic(TrafficGenerator),
}

impl KeyProcess {
    /// Writes each key once. `seeds` are the addresses of the seed nodes.
    pub fn adding(keys: KeySet, access: &Access, seeds: &[SocketAddrV4], seed: Seed) -> Self {
        Self::new(Source::Adding(KeyWriter::new(keys)), access, seeds, seed)
    }

    /// Sends requests until it is stopped.
    pub fn traffic(traffic: Traffic, access: &Access, seeds: &[SocketAddrV4], seed: Seed) -> Self {
        Self::new(Source::Traffic(TrafficGenerator::new(traffic)), access, seeds, seed)
    }

    fn new(source: Source, access: &Access, seeds: &[SocketAddrV4], seed: Seed) -> Self {
        let policy =
            if access.is_cluster { &built_in::PIPELINE } else { &built_in::STANDALONE_PIPELINE };
        let seeds = seeds.iter().map(|address| (*address).into()).collect();
        let rng = Rng::new(seed, FIRST_RNG_STREAM);
        KeyProcess {
            seeds: access.seeds.clone(),
            client: ClusterClient::new(policy, seeds, &access.credentials, rng),
            source,
            effects: VecDeque::new(),
            ended_calls: Vec::new(),
        }
    }

    /// Reacts to an event.
    pub fn handle(&mut self, now: Time, input: ClientInput) {
        match input {
            ClientInput::Timer(PAUSE_TIMER) => self.tick(now),
            input => self.client.handle(now, input),
        }
        for mut effect in self.client.effects.drain(..) {
            // `ASKING` is no operation of the history, where most of these calls are absent.
            if let ClientEffect::Send(.., purpose @ SendPurpose::Auxiliary) = &mut effect {
                *purpose = SendPurpose::Internal;
            }
            self.effects.push_back(ApplicationEffect::Client(effect));
        }
        if let Source::Adding(writer) = &mut self.source {
            self.client.ended_calls.iter().for_each(|(_, end)| writer.progress.count(end));
        }
        self.ended_calls.append(&mut self.client.ended_calls);
    }

    /// Takes the oldest output. Only calls that belong in the history are announced.
    pub fn next_effect(&mut self) -> Option<ApplicationEffect> {
        self.effects.pop_front()
    }

    /// Takes the calls that have ended.
    pub fn take_ended(&mut self) -> Vec<(CallId, CallEnd)> {
        std::mem::take(&mut self.ended_calls)
    }

    /// Whether a call is open.
    pub fn has_call(&self, call: CallId) -> bool {
        self.client.has_call(call)
    }

    /// Changes the address of a seed node, as DNS would.
    pub fn set_address(&mut self, node: ContainerIx, address: SocketAddrV4) {
        if let Some(index) = self.seeds.iter().position(|seed| *seed == node) {
            self.client.seeds[index] = address.into();
        }
    }

    /// Its cached slot map.
    pub fn cached_map(&self, node_at: NodeLookup<'_>) -> Vec<CachedRange> {
        self.client.cached_map(node_at)
    }

    /// Its progress, if it adds keys.
    pub fn progress(&self) -> Option<&AddProgress> {
        if let Source::Adding(writer) = &self.source { Some(&writer.progress) } else { None }
    }

    /// Stops adding keys. The replies to open calls are still counted.
    pub fn cancel(&mut self) {
        if let Source::Adding(writer) = &mut self.source {
            writer.progress.cancel();
        }
    }

    /// Whether it has no open call, and will begin none.
    pub fn is_finished(&self) -> bool {
        self.client.open_calls() == 0 && self.progress().is_some_and(|it| !it.is_running())
    }

    /// The source of its requests, if it sends traffic.
    pub fn generator(&mut self) -> Option<&mut TrafficGenerator> {
        if let Source::Traffic(generator) = &mut self.source { Some(generator) } else { None }
    }

    fn tick(&mut self, now: Time) {
        let has_room = self.client.open_calls() < MAX_OPEN_CALLS;
        let interval = match &mut self.source {
            Source::Adding(writer) => {
                for command in if has_room { writer.next_batch() } else { Vec::new() } {
                    let call = self.client.pipeline(now, command.clone(), false);
                    if writer.is_recorded() {
                        self.effects.push_back(ApplicationEffect::Called(call, command, None));
                    }
                }
                adding::INTERVAL
            }
            Source::Traffic(generator) => {
                let batch = if has_room { generator.next_batch() } else { Vec::new() };
                for (command, may_use_replica) in batch {
                    self.client.pipeline(now, command, may_use_replica);
                }
                traffic::INTERVAL
            }
        };
        self.client.effects.push(ClientEffect::Timer(PAUSE_TIMER, interval));
    }
}
