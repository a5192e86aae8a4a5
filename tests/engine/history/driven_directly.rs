//! A node or client that is driven without a world reports lost writes itself.

use super::{Lab, MASTER};
use slotlab::cli::io::{CliAnswer, CliStep, Request, StepOutcome};
use slotlab::model::Fact;
use slotlab::model::writer::Writer;
use slotlab::node::io::{Input, Outbox};
use slotlab::primitives::{Millis, Reply, Time};
use slotlab::sim::workload::{RunningApplication, RunningWriter};
use slotlab::sim::{Action, Application, Entry, Write, WriteOutcome};
use std::net::{Ipv4Addr, SocketAddrV4};

const ADDRESS: SocketAddrV4 = SocketAddrV4::new(Ipv4Addr::LOCALHOST, 7001);

#[test]
fn a_node_reports_the_keys_that_a_full_sync_discards() {
    let mut lab = Lab::new();
    // The large value makes loading take long enough to be observed.
    lab.call(MASTER, &["setrange {score}kept 2000000 x"]);
    lab.wait(500);
    lab.isolate(MASTER);
    lab.call(MASTER, &["set score 1"]);
    lab.wait(6000);
    lab.act(&Action::Heal);
    let loading = (0..20_000).find_map(|_| {
        lab.wait(1);
        lab.world.node(MASTER).filter(|node| node.replication().loading().is_some()).cloned()
    });
    let (mut node, mut out) = (loading.expect("it resynchronizes"), Outbox::default());
    node.step(lab.world.now() + Millis(500), Input::Cron, &mut out);
    lab.wait(1000);

    let is_loss = |fact: &&Fact| matches!(fact, Fact::WriteLost { .. });
    let expected = [&Fact::WriteLost { key: "score".into() }];
    assert_eq!(out.facts.iter().filter(is_loss).collect::<Vec<_>>(), expected);
    let logged: Vec<_> = lab.log.iter().filter_map(Entry::fact).filter(is_loss).collect();
    assert_eq!(logged, expected, "a world reports it only once");
}

/// Serves one list. Push 79 gets no reply, and the four values before push 81 are lost.
fn serve(mut resume: impl FnMut(CliAnswer) -> CliStep) {
    let (mut list, mut pushes, mut answer) = (Vec::new(), 0, CliAnswer::Done);
    while pushes < 90 {
        answer = match resume(answer).then {
            StepOutcome::Ask(Request::Connect { .. }) => CliAnswer::Connected,
            StepOutcome::Ask(Request::Call { argv, .. }) if argv[0] == "RPUSH" => {
                pushes += 1;
                if pushes == 81 {
                    list.truncate(76);
                }
                list.push(Reply::Bulk(argv[2].clone()));
                let length = Reply::Int(list.len() as i64);
                if pushes == 79 { CliAnswer::Done } else { CliAnswer::Reply(length) }
            }
            StepOutcome::Ask(Request::Call { argv, .. }) if argv[0] == "LRANGE" => {
                CliAnswer::Reply(Reply::Array(list[list.len() - 64..].to_vec()))
            }
            StepOutcome::Ask(Request::Call { .. }) => CliAnswer::Reply(Reply::Array(Vec::new())),
            StepOutcome::Ask(_) => CliAnswer::Done,
            StepOutcome::Exit(code) => panic!("it exits with {code}"),
        };
    }
}

fn lost(writes: &[Write]) -> Vec<u32> {
    writes.iter().filter(|write| write.came == WriteOutcome::Lost).map(|write| write.nth).collect()
}

#[test]
fn an_application_reports_each_acknowledged_value_that_is_gone() {
    let application = Application { keys: 1, ..Application::default() };
    let mut client = RunningApplication::new(&application, 0, ADDRESS);
    serve(|answer| client.resume(Time::default(), answer));
    assert_eq!(lost(&client.take_writes()), [77, 78, 80]);
}

#[test]
fn a_writer_reports_each_acknowledged_value_that_is_gone() {
    let (tag, nodes) = ("a".into(), vec![MASTER]);
    let writer = Writer { tag, nodes, interval: Millis(10), wait: 0, credentials: Vec::new() };
    let mut client = RunningWriter::new(writer, 0, vec![ADDRESS]);
    serve(|answer| client.resume(Time::default(), answer));
    assert_eq!(lost(&client.take_writes()), [77, 78, 80]);
}
