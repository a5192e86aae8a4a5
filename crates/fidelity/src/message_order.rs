//! Compares the order of bus messages after an event, such as a failure or a `MEET`, between recorded and simulated
//! runs.
//!
//! It compares the order in which each kind of sender first sends each type of packet, ignoring pings and their
//! replies. Which node detects a failure first, and when, is random.

use super::bus::latency;
use super::lab::{self, Lab, SentPacket};
use super::numbers::{Sample, format_p};
use super::recorded;
use super::statistics;
use serde_json::Value;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::spec::RandomDelay;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, PlaceSet};
use std::collections::BTreeMap;
use std::fmt::Write;

/// The recorded scenarios that contain an event.
pub(crate) const EVENTS: [&str; 11] = [
    "meet_6",
    "kill_master_6_nt2000",
    "kill_master_two_replicas",
    "freeze_thaw_6",
    "partition_heal_6",
    "manual_failover_6",
    "force_failover_6",
    "takeover_6",
    "setslot_node_6",
    "forget_6",
    "publish_6",
];

/// One type of packet from one kind of sender: when it was first sent, and how often.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    /// `FAIL by any node`, `FAILOVER_AUTH_REQUEST by A1` ...
    pub(crate) label: String,
    /// When it was first sent, in milliseconds after the recording's first action.
    pub(crate) first_ms: f64,
    /// How many packets.
    pub(crate) count: usize,
}

/// The steps of a recording.
pub(crate) fn real(scenario: &str) -> Vec<Step> {
    let recording = recorded::bus(scenario);
    let start = marks(&recording)[0].0;
    let packets = recording["messages_without_pings"].as_array().expect("packets");
    steps(packets.iter().map(|packet| {
        let word = |name: &str| packet[name].as_str().unwrap_or_default();
        (
            packet["t"].as_f64().unwrap_or(0.0) - start,
            word("type").to_owned(),
            word("from").to_owned(),
        )
    }))
}

/// The steps of the same scenario in the simulation.
pub(crate) fn simulated_steps(scenario: &str, seed: u64) -> Vec<Step> {
    let recording = recorded::bus(scenario);
    let node_timeout = recording["config"]["node_timeout_ms"].as_u64().expect("a node timeout");
    let members = recorded::members(&recording["nodes"]);
    let config = lab::config(node_timeout);
    let mut lab = match scenario {
        "meet_6" => Lab::without_meeting(&members, &config, RandomDelay::none(), seed, |n| n + 1),
        _ => Lab::build(&members, &config, RandomDelay::none(), seed),
    };
    lab.act(&Action::Latency(latency(&recording)));
    lab.run_with_jitter(3000, 2000);
    lab.collector.records_packets = true;
    let start = lab.world.now();
    let marks = marks(&recording);
    for (at, what) in &marks {
        lab.run_to(start, at - marks[0].0);
        act(&mut lab, what);
    }
    lab.run_to(start, recording["seconds"].as_f64().unwrap_or(5.0) * 1000.0);
    let news = lab.collector.packets.iter().filter(|sent| is_unsolicited(sent));
    let ms = |at: Time| at.micros_since(start) as f64 / 1000.0;
    steps(
        news.map(|sent| {
            (ms(sent.at), kind_name(sent.kind).to_owned(), lab.name(sent.from).to_owned())
        }),
    )
}

fn is_unsolicited(sent: &SentPacket) -> bool {
    sent.kind != MessageKind::Ping && !sent.is_reply
}

fn marks(recording: &Value) -> Vec<(f64, String)> {
    let marks = recording["marks"].as_array().expect("marks");
    let mark = |mark: &Value| Some((mark[0].as_f64()?, mark[1].as_str()?.to_owned()));
    marks.iter().filter_map(mark).collect()
}

/// Performs a recorded action, such as `SIGKILL A`, `heal` or `A1> CLUSTER FAILOVER  =  OK`.
fn act(lab: &mut Lab, what: &str) {
    if let Some((who, command)) = what.split_once("> ") {
        let command = command.split("  =  ").next().unwrap_or(command);
        let line: Vec<String> = command
            .split(' ')
            .map(|word| {
                if lab.members.iter().any(|m| m.name == word) {
                    lab.id(word).to_string()
                } else {
                    word.to_owned()
                }
            })
            .collect();
        lab.send(who, &line.join(" "));
        return;
    }
    let mut words = what.split(' ');
    let (verb, whom) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let action = match verb {
        "SIGKILL" => Action::Kill(lab.ix(whom)),
        "SIGSTOP" => Action::Pause(lab.ix(whom)),
        "SIGCONT" => Action::Resume(lab.ix(whom)),
        "partition" => {
            let alone = lab.ix(whom);
            Action::partition(PlaceSet::of([alone]), PlaceSet::all_but([alone]), true)
        }
        "heal" => Action::Heal,
        _ => panic!("no such mark: {what}"),
    };
    lab.act(&action);
}

/// Groups packets into steps, in order of first occurrence.
fn steps(packets: impl Iterator<Item = (f64, String, String)>) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for (first_ms, kind, from) in packets {
        let label = format!("{kind} by {}", role(&kind, &from));
        match steps.iter_mut().find(|step| step.label == label) {
            Some(step) => step.count += 1,
            None => steps.push(Step { label, first_ms, count: 1 }),
        }
    }
    steps
}

/// The label for a packet's sender, which merges senders that vary at random.
fn role<'a>(kind: &str, from: &'a str) -> &'a str {
    match (kind, from) {
        ("FAIL" | "UPDATE" | "MEET", _) => "any node",
        (_, "A" | "A1" | "B") if kind != "FAILOVER_AUTH_ACK" => from,
        ("FAILOVER_AUTH_REQUEST" | "PONG", "A2") => "A1",
        ("FAILOVER_AUTH_ACK", _) => "masters",
        _ => "others",
    }
}

fn kind_name(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Ping => "PING",
        MessageKind::Pong => "PONG",
        MessageKind::Meet => "MEET",
        MessageKind::Fail => "FAIL",
        MessageKind::Publish => "PUBLISH",
        MessageKind::AuthRequest => "FAILOVER_AUTH_REQUEST",
        MessageKind::AuthAck => "FAILOVER_AUTH_ACK",
        MessageKind::Update => "UPDATE",
        MessageKind::MfStart => "MFSTART",
        MessageKind::PublishShard => "PUBLISHSHARD",
    }
}

/// Whether two runs took the same steps in the same order.
pub(crate) fn same_order(one: &[Step], other: &[Step]) -> bool {
    one.iter().map(|step| &step.label).eq(other.iter().map(|step| &step.label))
}

/// The probability of a simulated order that is at least as rare as the real one.
pub(crate) fn likelihood(real: &[Step], runs: &[Vec<Step>]) -> f64 {
    let order =
        |run: &[Step]| -> Vec<String> { run.iter().map(|step| step.label.clone()).collect() };
    let mut orders: BTreeMap<Vec<String>, usize> = BTreeMap::new();
    runs.iter().for_each(|run| *orders.entry(order(run)).or_default() += 1);
    statistics::fisher_exact(&BTreeMap::from([(order(real), 1)]), &orders)
}

/// The second half of `docs/fidelity/bus.md`.
pub(crate) fn report(seeds: u64) -> String {
    let mut text = String::from(TITLE);
    for scenario in EVENTS {
        let real = real(scenario);
        let runs: Vec<Vec<Step>> = (0..seeds).map(|seed| simulated_steps(scenario, seed)).collect();
        let same = runs.iter().filter(|run| same_order(&real, run)).count();
        let about = recorded::bus(scenario)["about"].as_str().unwrap_or_default().to_owned();
        let p = format_p(likelihood(&real, &runs));
        writeln!(
            text,
            "\n### {scenario}\n\n{about}. Same order in {same} of {seeds} runs; p = {p}.\n"
        )
        .expect("a String");
        if real.is_empty() {
            writeln!(
                text,
                "Only PINGs and their replies, in the recording and in every simulated run: {}.",
                runs.iter().all(Vec::is_empty)
            )
            .expect("a String");
            continue;
        }
        text.push_str(
            "| Message | Real ms | Simulated | p | Real packets | Simulated | p |\n|---|---|---|---|---|---|---|\n",
        );
        for step in &real {
            writeln!(text, "{}", cells(step, &runs)).expect("a String");
        }
        text.push_str(&orders(&real, &runs));
    }
    text
}

/// The table row that compares a real step with its spread in the simulated runs.
fn cells(real: &Step, runs: &[Vec<Step>]) -> String {
    let hits = || runs.iter().flatten().filter(|step| step.label == real.label);
    let (mut ms, mut packets) = (Sample::default(), Sample::default());
    hits().for_each(|step| {
        ms.add(step.first_ms);
        packets.add(step.count as f64);
    });
    let say = |sample: &Sample| sample.spread().map_or("never".to_owned(), |s| s.to_string());
    let p = |real: f64, sample: &Sample| match sample.len() {
        0 => "-".to_owned(),
        _ => format_p(statistics::kolmogorov_smirnov(&[real], &sample.0)),
    };
    let (first, count) = (real.first_ms, real.count as f64);
    format!(
        "| {} | {first:.0} | {} | {} | {count} | {} | {} |",
        real.label,
        say(&ms),
        p(first, &ms),
        say(&packets),
        p(count, &packets)
    )
}

/// Lists the simulated orders that differ from the real one.
fn orders(real: &[Step], runs: &[Vec<Step>]) -> String {
    let mut orders: BTreeMap<String, usize> = BTreeMap::new();
    for run in runs.iter().filter(|run| !same_order(real, run)) {
        let labels: Vec<&str> = run.iter().map(|step| step.label.as_str()).collect();
        *orders.entry(labels.join(", ")).or_default() += 1;
    }
    let lines = orders.iter().map(|(order, n)| format!("\nOrder in {n} of the runs: {order}.\n"));
    lines.collect()
}

const TITLE: &str = "
## Message order

The tables list messages other than PINGs and their replies, in the order in which each type was first sent by each
kind of sender. Times are milliseconds after the action, and simulated values are minimum / median / maximum. The
`p` of an order is the probability of a simulated order that is at least as rare.

Which node detects a failure first is random, so the time of FAIL varies in both real and simulated runs. An UPDATE
is sent only if the slots' old owner sends a packet during the 40 ms in which the new configuration waits for a TCP
acknowledgement. That happened in the one real run of `manual_failover_6` and in three of ten simulated runs,
because during a manual failover the master pings its replica on every cron tick. In that recording the first
packet left 3 ms after the command, which delays the real times by as much.
";
