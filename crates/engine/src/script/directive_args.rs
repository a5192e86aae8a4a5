//! Splits a directive into arguments, and parses them as container names, durations and numbers.

use crate::script::ScriptError;
use crate::sim::World;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{duration, quote};
use std::collections::{BTreeSet, VecDeque};

/// About 35 years, so that adding it to a time cannot overflow.
const MAX_DURATION_US: u64 = 1 << 50;

/// A directive's unparsed arguments and its body.
pub(super) struct DirectiveArgs {
    remaining: VecDeque<String>,
    /// The lines under the directive.
    pub(super) body: String,
    /// The raw text after the directive's name.
    pub(super) line: String,
}

impl DirectiveArgs {
    pub(super) fn of(line: &str, body: &str) -> Result<DirectiveArgs, ScriptError> {
        let words = quote::split(line.as_bytes()).ok_or("a quote is not closed")?;
        let text = |word: Vec<u8>| String::from_utf8_lossy(&word).into_owned();
        let raw = line.split_once(' ').map_or("", |(_, rest)| rest).to_owned();
        let remaining = words.into_iter().map(text).collect();
        Ok(DirectiveArgs { remaining, body: body.to_owned(), line: raw })
    }
    pub(super) fn next(&mut self) -> Option<String> {
        self.remaining.pop_front()
    }
    /// Takes the next word. If there is none, returns an empty error, which makes the directive show its usage.
    pub(super) fn require(&mut self) -> Result<String, ScriptError> {
        self.next().ok_or_else(String::new)
    }
    /// Takes the next word if it is this one.
    pub(super) fn eat(&mut self, word: &str) -> bool {
        let is_next = self.remaining.front().is_some_and(|next| next == word);
        if is_next {
            self.remaining.pop_front();
        }
        is_next
    }
    /// All words that are left.
    pub(super) fn rest(&mut self) -> Vec<String> {
        self.remaining.drain(..).collect()
    }
    /// Fails if any argument is left.
    pub(super) fn expect_end(&self) -> Result<(), ScriptError> {
        match self.remaining.front() {
            None => Ok(()),
            Some(word) => Err(format!("what is {word:?}?")),
        }
    }
    pub(super) fn number(&mut self) -> Result<u64, ScriptError> {
        let word = self.require()?;
        word.parse().map_err(|_| format!("{word:?} is not a number"))
    }
    /// A span of time in microseconds: `2s`, `1.5s`, `100ms`, `30us`.
    pub(super) fn duration_us(&mut self) -> Result<u64, ScriptError> {
        parse_duration_us(&self.require()?)
    }
    pub(super) fn container(&mut self, world: &World) -> Result<ContainerIx, ScriptError> {
        container(world, &self.require()?)
    }
}

/// Parses a duration such as `2s`, `1.5s`, `100ms` or `30us` into microseconds.
pub(super) fn parse_duration_us(text: &str) -> Result<u64, ScriptError> {
    let error = || format!("{text:?} is not a span of time such as 2s, 1.5s, 100ms or 30us");
    duration::parse_micros(text, None).filter(|us| *us < MAX_DURATION_US).ok_or_else(error)
}

/// The container with this name, service, port, or address.
pub(super) fn container(world: &World, word: &str) -> Result<ContainerIx, ScriptError> {
    let by_port = || {
        let port: u16 = word.parse().ok()?;
        world.container_ixs().find(|&ix| world.server(ix).is_some_and(|s| s.config.port == port))
    };
    world.find(word).or_else(by_port).ok_or_else(|| {
        let servers = || world.container_ixs().filter_map(|ix| world.server(ix));
        let ports: BTreeSet<u16> = servers().map(|it| it.config.port).collect();
        let has_own_ports = 1 < ports.len() && ports.len() == servers().count();
        let names: Vec<String> = if has_own_ports && word.parse::<u16>().is_ok() {
            ports.iter().map(u16::to_string).collect()
        } else {
            world.container_ixs().map(|ix| world.name(ix).to_owned()).collect()
        };
        format!("there is no {word:?}; there are {}", names.join(", "))
    })
}
