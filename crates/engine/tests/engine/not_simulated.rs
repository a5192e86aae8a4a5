//! Tests that unsupported features reply "not simulated", and never report success or blame the user.

use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Reply, Seed};
use slotlab_engine::script::loopback;
use slotlab_engine::sim::{Action, Entry, ExternalReply, Log, World};

#[derive(Default)]
struct Replies(Vec<Reply>);

impl Log for Replies {
    fn entry(&mut self, _: Entry) {}
    fn answer(&mut self, answer: ExternalReply<'_>) {
        self.0.push(answer.reply.clone());
    }
}

/// The replies of a standalone server to these lines from an external client.
fn replies(lines: &str) -> Vec<Reply> {
    let directives = [
        ("cluster-enabled", "no"),
        ("enable-debug-command", "yes"),
        ("enable-module-command", "yes"),
        ("latency-monitor-threshold", "100"),
    ];
    let directives = directives.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let mut world = World::new(&loopback(7001, 1, &directives).expect("a spec"), Seed(1));
    let mut replies = Replies::default();
    world.run_until(world.now() + Millis(100), &mut replies);
    let dial = Action::Dial { to: world.local_address(ContainerIx(0)) };
    let client = world.apply(&dial, &mut replies).ok().and_then(|it| it.client).expect("a client");
    let bytes = format!("{lines}\n").into();
    world.apply(&Action::Bytes { client, bytes }, &mut replies).expect("it is connected");
    world.run_until(world.now() + Millis(100), &mut replies);
    replies.0
}

#[test]
fn what_is_absent_says_so() {
    let deep = format!("EVAL 'return {}1{}' 0", "(".repeat(5000), ")".repeat(5000));
    for line in [
        "PSYNC ? -1",
        "SYNC",
        "SELECT 1",
        "SWAPDB 0 1",
        "COPY a b DB 1",
        "FAILOVER",
        "MODULE LOAD /a.so",
        "DEBUG HTSTATS 0",
        "LATENCY LATEST",
        "LATENCY DOCTOR",
        "ACL SETUSER a (+get ~a)",
        "SCRIPT LOAD (((",
        "SCRIPT LOAD 'for i = 1, 2 do end'",
        "EVAL 'return 1 + 1' 0",
        "EVAL 'return 1.5' 0",
        "EVAL 'return 1 --[[ a ]] + 1' 0",
        "EVAL 'return unknown' 0",
        "EVAL 'local a = {1} local b = {a, a}' 0",
        "EVAL '#!lua' 0",
        &deep,
        "CONFIG SET maxmemory-clients 1mb",
        "CONFIG SET repl-diskless-load swapdb",
        "CONFIG SET loglevel debug",
        "CONFIG SET tls-port 7443",
        "CONFIG SET auto-aof-rewrite-min-size 1mb",
    ] {
        let replies = replies(line);
        let error = replies.first().and_then(Reply::as_error).unwrap_or_default();
        assert!(error.contains("not simulated"), "{line}: {replies:?}");
    }
}

#[test]
fn a_program_outside_still_gets_a_snapshot_without_the_stream() {
    let replies = replies("REPLCONF rdb-only 1\nSYNC");
    assert!(matches!(&replies[1], Reply::Bulk(file) if file.starts_with(b"REDIS")), "{replies:?}");
}
