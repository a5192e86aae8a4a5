//! Generates background traffic for existing keys: 200 requests a second, with four reads to one write.
//!
//! Its writes are routed and refused like any other, but change nothing. One that stored a value could arrive after the
//! user has edited or deleted the key.

use bytes::Bytes;
use slotlab_common::model::key_workload::Traffic;
use slotlab_common::primitives::{Argv, Millis};
use std::sync::Arc;

/// The maximum sample size. With more keys, a new sample is taken for each pass.
pub const MAX_SAMPLED_KEYS: usize = 3000;
pub(super) const INTERVAL: Millis = Millis(25);
/// The requests of one tick. The last is the write.
const BATCH: u64 = 5;
/// The number of requests between two checks for new keys.
const CHECK_PERIOD: u64 = 50;
/// A sample serves at least this many requests, unless the number of keys changes.
const MIN_SAMPLE_USES: usize = 200;

/// A key that gets requests.
#[derive(Clone, Debug)]
pub struct SampledKey {
    /// Its name.
    pub name: Bytes,
    /// Whether string commands work on it.
    pub is_string: bool,
}

impl SampledKey {
    /// The command that reads it.
    pub fn read(&self) -> Argv {
        self.command(if self.is_string { "GET" } else { "EXISTS" }, &[])
    }

    /// A write command that neither creates nor changes it.
    pub fn write(&self) -> Argv {
        if self.is_string {
            self.command("SETRANGE", &["0", ""])
        } else {
            self.command("PEXPIREAT", &["0", "GT"])
        }
    }

    fn command(&self, name: &'static str, args: &[&'static str]) -> Argv {
        let args = args.iter().map(|arg| Bytes::from(*arg));
        Argv::new([name.into(), self.name.clone()].into_iter().chain(args))
    }
}

/// Chooses the key and the command of each request.
#[derive(Clone, Debug)]
pub struct TrafficGenerator {
    reads_from_replicas: bool,
    hot_key: Option<SampledKey>,
    /// The other keys.
    sample: Arc<[SampledKey]>,
    position: usize,
    stride: usize,
    uses: usize,
    requests: u64,
    next_check: u64,
}

impl TrafficGenerator {
    pub(super) fn new(traffic: Traffic) -> TrafficGenerator {
        TrafficGenerator {
            reads_from_replicas: traffic.reads_from_replicas,
            hot_key: None,
            sample: Arc::default(),
            position: 0,
            stride: 1,
            uses: 0,
            requests: 0,
            next_check: 0,
        }
    }

    /// True once in each period in which to look for new keys.
    pub fn take_check(&mut self) -> bool {
        let is_due = self.next_check <= self.requests;
        if is_due {
            self.next_check = self.requests + CHECK_PERIOD;
        }
        is_due
    }

    /// Whether every key of the sample has had its turn.
    pub fn is_sample_used(&self) -> bool {
        self.sample.len().max(MIN_SAMPLE_USES) <= self.uses
    }

    /// Replaces the keys that get requests.
    pub fn set_keys(&mut self, hot_key: Option<SampledKey>, sample: Vec<SampledKey>) {
        // A stride near the golden ratio spreads even a few requests evenly, and a coprime one visits every key.
        let count = sample.len();
        self.stride = (count * 618 / 1000..count).find(|it| gcd(*it, count) == 1).unwrap_or(1);
        (self.hot_key, self.sample, self.uses) = (hot_key, sample.into(), 0);
    }

    /// Each command, and whether a replica may serve it.
    pub(super) fn next_batch(&mut self) -> Vec<(Argv, bool)> {
        let from_replicas = self.reads_from_replicas;
        let request = |nth| {
            let key = self.next_key()?;
            Some(if nth == BATCH { (key.write(), false) } else { (key.read(), from_replicas) })
        };
        (1..=BATCH).filter_map(request).collect()
    }

    fn next_key(&mut self) -> Option<&SampledKey> {
        self.requests += 1;
        if self.hot_key.is_some() && self.requests.is_multiple_of(2) {
            return self.hot_key.as_ref();
        }
        self.uses += 1;
        self.position = (self.position + self.stride) % self.sample.len().max(1);
        self.sample.get(self.position).or(self.hot_key.as_ref())
    }
}

fn gcd(a: usize, b: usize) -> usize {
    if b == 0 { a } else { gcd(b, a % b) }
}
