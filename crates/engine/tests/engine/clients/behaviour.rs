//! Client libraries in situations that were not measured, and what the history shows of them.

use super::{Lab, MASTER, REPLICA, libraries};
use slotlab_client_tools::client::WaitReason;
use slotlab_common::model::{ContainerIx, Profile};
use slotlab_common::primitives::{Reply, Slot};
use slotlab_engine::sim::Action;
use slotlab_engine::sim::history::{Operation, Outcome, Response};

/// Configurations that follow any failover, and the most milliseconds that they add to it.
const TUNED: [(&str, u64); 6] = [
    ("lettuce:6 option timeout=1s option period=5s", 16_500),
    ("jedis", 10_500),
    ("redis-py:5 option timeout=1", 1500),
    ("ioredis option socketTimeout=1000", 12_000),
    ("node-redis option socketTimeout=1s", 11_000),
    ("go-redis option period=1 option timeout=1 option DialTimeout=0.5", 13_000),
];

#[test]
fn recovery_follows_the_failover_at_every_node_timeout() {
    for (profile, timeout) in Profile::ALL.iter().zip([500, 5000, 15_000, 60_000]) {
        let start = Lab::of(*profile, timeout, timeout, &[]);
        for fault in ["kill 7002", "pause 7002", "partition 7002 | host 7001 7003 7004 7005 7006"] {
            for (client, lag) in TUNED {
                let mut lab = start.with(client);
                let at = lab.act(fault, timeout);
                while lab.world.availability().of(Slot::of(b"c")).owner != Some(REPLICA) {
                    assert!(lab.world.now().since(at).0 < 200_000, "no failover");
                    lab.wait(200);
                }
                let failover = lab.world.now().since(at).0;
                let downtime = lab.downtime(at, failover + lag);
                assert!(
                    Some(failover - 200) <= downtime,
                    "{client}, {fault}, {failover}: {downtime:?}"
                );
            }
        }
    }
}

#[test]
fn a_queued_call_shows_its_stale_map_and_refused_connections() {
    let mut lab = Lab::new(2000).with("lettuce:6.8");
    lab.act("kill 7002", 80_000);
    assert_eq!(lab.errors(), ["Command timed out after 1 minute(s)"]);
    let state = lab.state();
    assert_eq!(state.range_of(Slot::of(b"c")).and_then(|it| it.node), Some(MASTER));
    assert_eq!((state.loads, state.next_reload), (1, None));
    assert_eq!(state.waiting.map(|it| it.reason), Some(WaitReason::Queued));
    let call = lab.calls().next_back().expect("a call");
    assert_eq!((call.outcome, call.mapped_node()), (Outcome::Waiting, Some(MASTER)));
    let response = call.attempts[0].response.clone().map(|it| it.1);
    assert_eq!(response, Some(Response::ConnectionFailed("Connection refused".into())));
    lab.world.apply(&Action::CloseClient(state.id), &mut ()).expect("it runs");
    assert_eq!(lab.calls().next_back().map(|it| it.outcome), Some(Outcome::Cancelled));
}

#[test]
fn every_library_recovers_when_the_old_master_returns() {
    let start = Lab::new(2000);
    for client in libraries() {
        let mut lab = start.with(client);
        let at = lab.act("kill 7002", 8000);
        lab.act("start 7002", 0);
        assert!(lab.downtime(at, 25_000).is_some(), "{client}");
    }
}

#[test]
fn every_library_follows_a_slot_migration_without_an_error() {
    let (start, target) = (Lab::new(2000), ContainerIx(0));
    let [from, to] = [MASTER, target].map(|it| start.world.node_id(it).expect("it runs"));
    for client in libraries().chain(["default"]) {
        let mut lab = start.with(client);
        let at = lab.world.now();
        for (node, command) in [
            (target, format!("CLUSTER SETSLOT 7365 IMPORTING {from}")),
            (MASTER, format!("CLUSTER SETSLOT 7365 MIGRATING {to}")),
            (MASTER, "MIGRATE 127.0.0.1 7001 c 0 1000".into()),
            (target, format!("CLUSTER SETSLOT 7365 NODE {to}")),
        ] {
            assert_eq!(lab.call(node, &command).as_error(), None);
            lab.wait(500);
        }
        assert_eq!(lab.downtime(at, 0), Some(0), "{client}");
        assert!(lab.calls().flat_map(|it| &it.attempts).any(|it| it.error_code() == Some("ASK")));
        let length = lab.call(target, "LLEN c");
        assert_eq!(length, Reply::Int(lab.count(|it| it.times_applied() == 1) as i64), "{client}");
    }
}

#[test]
fn turning_retries_off_replaces_the_duplicate_with_an_error() {
    for (client, error) in [
        ("jedis option maxAttempts=1", "No more cluster attempts left."),
        ("redis-py option retry=0", "ConnectionError: Connection closed by server."),
        ("ioredis option retryDelayOnFailover=0", "Error: Connection is closed."),
        ("go-redis option MaxRedirects=-1", "EOF"),
    ] {
        let mut lab = Lab::new(15_000).with(client);
        lab.close_before_reply();
        assert_eq!(lab.errors(), [error]);
        assert_eq!(lab.count(Operation::is_duplicated), 0, "{client}");
        assert_eq!(lab.count(Operation::is_failed_but_applied), 1, "{client}");
    }
}

/// Source: `validateWrite` and `writeToDisconnectedBuffer` (DefaultEndpoint.java 6.8.2).
#[test]
fn lettuce_queues_drops_or_rejects_a_call_while_it_is_disconnected() {
    let start = Lab::new(15_000);
    for (options, error) in [
        ("disconnectedBehavior=DEFAULT", None),
        ("replayFilter=on", Some("Command timed out after 2 second(s)")),
        (
            "disconnectedBehavior=on replayFilter=on",
            Some("Currently not connected. Commands are rejected."),
        ),
    ] {
        let mut lab = start.clone();
        let client = format!("'lettuce:6.8 timeout=2s {options}'");
        lab.act(&format!("application client {client} incr c count 2 every 1s"), 950);
        lab.call(MASTER, "CLIENT KILL TYPE normal");
        lab.wait(3000);
        assert_eq!(lab.errors(), error.as_slice(), "{options}");
        assert_eq!(lab.count(|it| it.times_applied() == 0), lab.errors().len(), "{options}");
    }
}

#[test]
fn two_calls_of_incr_can_count_to_three() {
    let mut lab = Lab::new(15_000);
    lab.act("application client jedis incr c count 2 every 1s", 500);
    lab.act("pause 7002", 3000);
    lab.act("resume 7002", 3000);
    assert_eq!(lab.call(MASTER, "GET c"), Reply::bulk("3".to_owned()));
    assert_eq!((lab.calls().count(), lab.count(Operation::is_duplicated)), (2, 1));
    assert!(lab.state().is_finished);
}

#[test]
fn a_reset_fails_the_command_that_a_close_would_replay() {
    let mut lab = Lab::new(15_000).with("lettuce");
    lab.act("pause 7002", 500);
    lab.act("kill 7002", 500);
    assert_eq!(lab.errors(), ["java.net.SocketException: Connection reset"]);
}

#[test]
fn new_commands_postpone_an_idle_timeout_but_not_a_read_timeout() {
    for (client, recovers) in [("node-redis option rejectInFlight=on", false), ("ioredis", true)] {
        let mut lab =
            Lab::new(2000).with(&format!("{client} option socketTimeout=2s option timeout=1s"));
        let at = lab.act("pause 7002", 0);
        assert_eq!(lab.downtime(at, 30_000).is_some(), recovers, "{client}");
        assert_eq!(lab.state().config.policy().reloads_after_timeout(), recovers);
    }
}

#[test]
fn a_stalled_handshake_is_a_failed_connection() {
    let mut lab = Lab::new(15_000).with("jedis");
    lab.act("pause 7002", 4500);
    let attempts = &lab.calls().next_back().expect("a call").attempts;
    let responses: Vec<_> = attempts.iter().filter_map(|it| Some(it.response.clone()?.1)).collect();
    assert_eq!(responses, [Response::NoReply, Response::ConnectionFailed("Read timed out".into())]);
}

#[test]
fn a_client_without_cluster_support_passes_moved_on() {
    let lab = Lab::new(2000).with("standalone count 1");
    assert_eq!(lab.errors(), ["MOVED 7365 127.0.0.1:7002"]);
    assert!(!lab.state().has_slot_map);
}

#[test]
fn every_library_handles_passwords_hostnames_and_wait() {
    for (profile, endpoint) in Profile::ALL.iter().zip(["hostname", "unknown-endpoint"].repeat(2)) {
        let settings = [
            ("requirepass", "x"),
            ("masterauth", "x"),
            ("cluster-announce-hostname", "localhost"),
            ("cluster-preferred-endpoint-type", endpoint),
        ];
        let start = Lab::of(*profile, 2000, 1, &settings);
        for client in libraries() {
            for (arguments, outcome) in [
                ("password x wait 1", Outcome::Acknowledged),
                ("password x wait 2", Outcome::Unknown),
                ("password y", Outcome::Rejected),
                ("", Outcome::Rejected),
            ] {
                let lab = start.with(&format!("{client} count 2 {arguments}"));
                let outcomes: Vec<_> = lab.calls().map(|it| it.outcome).collect();
                assert_eq!(outcomes, [outcome; 2], "{client} {arguments}: {:?}", lab.errors());
            }
        }
    }
}

#[test]
fn a_reload_finds_a_master_at_its_new_address() {
    for (client, _) in TUNED {
        let mut lab = Lab::new(15_000).with(client);
        let at = lab.act("new-address 7002", 0);
        assert!(Some(3000) < lab.downtime(at, 60_000), "{client}: {:?}", lab.errors().last());
    }
}

#[test]
fn writes_to_other_shards_do_not_end_an_outage() {
    let mut lab = Lab::new(2000);
    lab.act("application client go-redis:9.22", 4000);
    let harmless = lab.act("kill 7004", 1000);
    let at = lab.act("kill 7002", 30_000);
    assert_eq!(lab.downtime(at, 0), None);
    assert!(lab.downtime(at, 60_000).is_some_and(|it| 55_000 <= it));
    assert_eq!(lab.world.application_outages(None, harmless, Some(at)), []);
}
