//! Compares simulated cluster bus traffic with recordings of steady clusters: packets per second and gossip entries per
//! packet. Builds `docs/fidelity/bus.md`.

use super::lab::{self, Lab};
use super::numbers::format_p;
use super::recorded;
use super::statistics;
use serde_json::Value;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::spec::{Latency, RandomDelay};
use slotlab_engine::sim::Action;
use std::fmt::Write;

/// The steady recordings.
pub(crate) const STEADY: [&str; 3] = ["steady_6_nt2000", "steady_6_nt15000", "steady_30_nt2000"];

/// Rates of a steady cluster.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rates {
    /// Pings a second.
    pub(crate) pings: f64,
    /// Pongs a second.
    pub(crate) pongs: f64,
    /// Gossip entries a packet, on average.
    pub(crate) entries: f64,
}

/// The recorded rates of a scenario.
pub(crate) fn real(scenario: &str) -> Rates {
    let recording = recorded::bus(scenario);
    let rate = |kind: &str| recording["per_second"][kind].as_f64().unwrap_or(0.0);
    let histogram = recording["gossip_entries_histogram"].as_object().expect("a histogram");
    let (mut packets, mut entries) = (0.0, 0.0);
    for (size, count) in histogram {
        let count = count.as_f64().unwrap_or(0.0);
        packets += count;
        entries += count * size.parse::<f64>().unwrap_or(0.0);
    }
    Rates { pings: rate("PING"), pongs: rate("PONG"), entries: entries / packets }
}

/// The simulated rates over the recorded duration, one per seed.
pub(crate) fn simulated_rates(scenario: &str, seeds: u64) -> Vec<Rates> {
    let recording = recorded::bus(scenario);
    let node_timeout = recording["config"]["node_timeout_ms"].as_u64().expect("a node timeout");
    let seconds = recording["seconds"].as_f64().expect("how long it was recorded");
    let members = recorded::members(&recording["nodes"]);
    let play = |seed| {
        let mut lab = Lab::build(&members, &lab::config(node_timeout), RandomDelay::none(), seed);
        lab.act(&Action::Latency(latency(&recording)));
        lab.run_with_jitter(2 * node_timeout, 1000);
        lab.collector.records_packets = true;
        lab.run((seconds * 1000.0) as u64);
        let counts = lab.count_packets();
        let rate = |kind| counts.get(&kind).map_or(0.0, |&n| n as f64 / seconds);
        let entries: u64 = lab.collector.packets.iter().map(|sent| u64::from(sent.gossip)).sum();
        Rates {
            pings: rate(MessageKind::Ping),
            pongs: rate(MessageKind::Pong),
            entries: entries as f64 / lab.collector.packets.len() as f64,
        }
    };
    (0..seeds).map(play).collect()
}

/// A latency whose mean round trip equals the recording's. One recording's machine was saturated, and late replies
/// lower the ping rate.
pub(crate) fn latency(recording: &Value) -> Latency {
    let mean_us = recording["round_trip_ms"]["mean"].as_f64().expect("a mean") * 1000.0;
    Latency { base_us: 30, jitter_us: mean_us as u64 - 60 }
}

/// A rate's name, and its accessor.
type RateAccessor = (&'static str, fn(&Rates) -> f64);

/// The rates that are compared.
pub(crate) const RATES: [RateAccessor; 3] = [
    ("PING / s", |rates| rates.pings),
    ("PONG / s", |rates| rates.pongs),
    ("gossip entries per packet", |rates| rates.entries),
];

/// The mean of one rate over several runs.
pub(crate) fn mean(rates: &[Rates], pick: fn(&Rates) -> f64) -> f64 {
    rates.iter().map(pick).sum::<f64>() / rates.len() as f64
}

/// The report `docs/fidelity/bus.md`.
pub(crate) fn report(seeds: u64) -> String {
    let mut text = format!("{TITLE}The simulation uses {seeds} seeds.\n{STEADY_HEAD}");
    for scenario in STEADY {
        let (real, ours) = (real(scenario), simulated_rates(scenario, seeds));
        for (what, pick) in RATES {
            let (real, mean) = (pick(&real), mean(&ours, pick));
            let percent = 100.0 * (mean / real - 1.0);
            let all: Vec<f64> = ours.iter().map(pick).collect();
            let p = format_p(statistics::kolmogorov_smirnov(&[real], &all));
            let (least, most) = all
                .iter()
                .fold((f64::MAX, f64::MIN), |(least, most), &x| (least.min(x), most.max(x)));
            writeln!(
                text,
                "| {scenario} | {what} | {real:.2} | {least:.2} / {mean:.2} / {most:.2} | {percent:+.1} % | {p} |"
            )
            .expect("a String");
        }
    }
    text + &scale() + &super::message_order::report(seeds)
}

/// The report's table of total messages per second in larger clusters, half masters and half replicas.
fn scale() -> String {
    let mut text = String::from(SCALE);
    let rows = recorded::scale();
    for row in rows.as_array().expect("rows") {
        let number = |name: &str| row[name].as_u64().expect("a number");
        let (servers, node_timeout) = (number("servers"), number("node_timeout_ms"));
        let samples: Vec<f64> = row["messages_sent_per_s"]
            .as_array()
            .expect("samples")
            .iter()
            .filter_map(serde_json::Value::as_f64)
            .collect();
        let real = samples.iter().sum::<f64>() / samples.len() as f64;
        let members = recorded::half_replica_members(servers as usize);
        write!(text, "| {servers} | {node_timeout} | {real:.0} |").expect("a String");
        for latency in [Latency::default(), SLOW_LATENCY] {
            let ours = messages_per_s(&members, node_timeout, latency);
            let percent = 100.0 * (ours / real - 1.0);
            write!(text, " {ours:.0} ({percent:+.1} %) |").expect("a String");
        }
        text.push('\n');
    }
    text
}

/// A latency at which replies take 20 ms on average, as from servers that wait for a CPU.
const SLOW_LATENCY: Latency = Latency { base_us: 30, jitter_us: 19_940 };

fn messages_per_s(members: &[recorded::Member], node_timeout: u64, latency: Latency) -> f64 {
    let mut lab = Lab::build(members, &lab::config(node_timeout), RandomDelay::none(), 1);
    lab.act(&Action::Latency(latency));
    lab.run(2 * node_timeout);
    let before = lab.bus_messages();
    let seconds = if node_timeout < 5000 { 10 } else { 30 };
    lab.run(seconds * 1000);
    (lab.bus_messages() - before) as f64 / seconds as f64
}

const SCALE: &str = "
The 30 servers were recorded on a saturated machine: replies took 8.5 ms on average, and 142 ms at the 99th
percentile. Slow replies lower the PING rate, so each cluster is simulated with its recorded mean latency.

## Larger clusters

Messages per second, summed over all servers. The real figures are the servers' own counters, on two cores that
other jobs nearly saturated. The simulation runs with the default latency, and with replies that take 20 ms on
average. At a node timeout of 2 s, the rate depends on that latency. A node is pinged again after 1000 ms: on the
tenth cron tick of 101 ms if its reply took less than 10 ms, and otherwise on the eleventh.

| Servers | Node timeout, ms | Real | Simulated | Simulated, slow replies |
|---|---|---|---|---|
";

const TITLE: &str = "# Cluster bus traffic

Generated by `cargo xtask fidelity`. Each scenario was recorded once, with every packet between Redis 7.0.15
servers on separate loopback addresses. The same cluster is simulated for the same duration. `p` is the
probability that a simulated run is at least as extreme as the recorded one. With a single recording, it is small
only if almost no simulated run resembles it. ";

const STEADY_HEAD: &str = "
## Steady state

| Recording | Quantity | Real | Simulated min / mean / max | Difference | p |
|---|---|---|---|---|---|
";
