//! Tests the history of client operations: their attempts and outcomes, and its size limit.

use super::{Lab, MASTER, OTHER, REPLICA, text};
use slotlab_common::model::ContainerIx;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::primitives::{Millis, Reply};
use slotlab_engine::sim::history::{ClientKind, Outcome, Response, Survival};
use slotlab_engine::sim::{
    Action, Application, ClientId, EntryKind, Place, PlaceSet, WriteOutcome,
};
use slotlab_engine::timeline::Timeline;

#[test]
fn a_followed_redirection_is_an_attempt_and_an_unfollowed_one_a_rejection() {
    let mut lab = Lab::new();
    lab.cli("-c -p 7002 set score 1");
    let write = lab.last_write();
    let attempts: Vec<_> = write.attempts.iter().map(|it| (it.node, it.error_code())).collect();
    assert_eq!(attempts, [(Some(OTHER), Some("MOVED")), (Some(MASTER), None)]);
    assert_eq!((write.kind, write.outcome), (ClientKind::RedisCli, Outcome::Acknowledged));
    assert_eq!((write.keys(), write.times_applied()), (vec!["score".into()], 1));

    lab.cli("-p 7002 -r 2 set score 1");
    let outcomes: Vec<_> = lab.world.history().writes().skip(1).map(|it| it.outcome).collect();
    assert_eq!(outcomes, [Outcome::Rejected; 2]);
    assert_eq!(lab.world.survival(lab.last_write()), None);
}

#[test]
fn a_refused_connection_rejects_the_write_and_names_the_node() {
    let mut lab = Lab::new();
    lab.act(&Action::Kill(MASTER));
    lab.cli("-c -p 7002 set score 1");
    let write = lab.last_write();
    assert_eq!((write.outcome, write.node()), (Outcome::Rejected, Some(MASTER)));
    assert!(matches!(write.attempts[1].response, Some((_, Response::ConnectionFailed(_)))));
}

#[test]
fn a_write_that_was_given_up_can_still_be_applied() {
    let mut lab = Lab::new();
    let client = lab.world.open(MASTER);
    lab.world.call(client, "PING");
    lab.act(&Action::Pause(MASTER));
    lab.world.send(client, "INCR score");
    lab.wait(500);
    assert_eq!(lab.last_write().outcome, Outcome::Waiting);
    lab.world.close_direct(client);
    assert_eq!((lab.last_write().outcome, lab.last_write().times_applied()), (Outcome::Unknown, 0));
    lab.act(&Action::Resume(MASTER));
    lab.wait(100);
    assert_eq!(lab.call(MASTER, &["GET score"]), Some(Reply::bulk("1")));
    assert_eq!((lab.last_write().outcome, lab.last_write().times_applied()), (Outcome::Unknown, 1));
    assert_eq!(lab.world.survival(lab.last_write()), Some(Survival::Kept));
}

#[test]
fn the_applications_own_reports_agree_with_the_history() {
    let mut lab = Lab::new();
    let application = Application::default();
    lab.act(&ApplicationSpec::built_in(&application, vec![MASTER]).start(Place::Host));
    for fault in [Action::Pause(MASTER), Action::Resume(MASTER), Action::Kill(OTHER)] {
        lab.wait(3000);
        lab.act(&fault);
        lab.wait(6000);
    }
    let reports = lab.log.iter().filter_map(|entry| match &entry.kind {
        EntryKind::Write(write) => match write.outcome {
            WriteOutcome::Acknowledged | WriteOutcome::Redirected { .. } => {
                Some(Outcome::Acknowledged)
            }
            WriteOutcome::Refused(_) => Some(Outcome::Rejected),
            WriteOutcome::NoAnswer => Some(Outcome::Unknown),
            WriteOutcome::Lost => None,
        },
        _ => None,
    });
    let mut outcomes: Vec<_> = lab.world.history().writes().map(|it| it.outcome).collect();
    outcomes.pop_if(|last| *last == Outcome::Waiting);
    assert!(outcomes.contains(&Outcome::Rejected) && outcomes.contains(&Outcome::Unknown));
    assert_eq!(outcomes, reports.collect::<Vec<_>>());
}

fn connect_external(lab: &mut Lab) -> ClientId {
    let dial = Action::Dial { to: lab.world.entry_address(Place::Host, MASTER) };
    lab.world.apply(&dial, &mut ()).expect("it dials").client.expect("a client")
}

fn send_bytes(lab: &mut Lab, client: ClientId, text: String) {
    lab.act(&Action::Bytes { client, bytes: text.into() });
    lab.wait(1);
}

#[test]
fn the_replies_of_a_pipeline_reach_their_own_commands() {
    let mut lab = Lab::new();
    let client = connect_external(&mut lab);
    let lines = [
        ("HELLO 3", Outcome::Acknowledged, 0),
        ("SUBSCRIBE a b", Outcome::Acknowledged, 0),
        ("PUBLISH a hello", Outcome::Acknowledged, 0),
        ("CLIENT REPLY SKIP", Outcome::Unknown, 0),
        ("INCR score", Outcome::Unknown, 1),
        ("LPUSH score x", Outcome::Rejected, 0),
        ("INCR score", Outcome::Acknowledged, 1),
    ];
    send_bytes(&mut lab, client, lines.map(|(line, ..)| format!("{line}\r\n")).concat());
    let history = lab.world.history();
    let found: Vec<_> =
        history.operations().map(|it| (text(it), it.outcome, it.times_applied())).collect();
    assert_eq!(found, lines.map(|(line, outcome, applied)| (line.to_owned(), outcome, applied)));
    assert_eq!(lab.last_write().reply(), Some(&Reply::Int(2)));
    assert_eq!(history.pushes().next_back().expect("a message").items[2], Reply::bulk("hello"));
}

#[test]
fn a_first_pipeline_to_a_replaced_master_is_lost_whole() {
    let mut lab = Lab::new();
    let client = connect_external(&mut lab);
    lab.wait(10);
    let bus =
        Action::partition(PlaceSet::of([MASTER]), PlaceSet::of((1..6).map(ContainerIx)), true);
    lab.act(&bus);
    lab.call(REPLICA, &["CLUSTER FAILOVER TAKEOVER"]);
    send_bytes(&mut lab, client, "SET {score}a 1\r\nSET {score}b 1\r\n".into());
    assert_eq!(lab.lost(), ["SET {score}a 1", "SET {score}b 1"]);
}

#[test]
fn a_rejected_transaction_or_script_is_one_write() {
    let mut lab = Lab::new();
    let early = lab.world.open(MASTER);
    for line in ["MULTI", "INCR score", "INCR score"] {
        lab.world.call(early, line);
    }
    lab.call(MASTER, &["CLUSTER DELSLOTS 0"]);
    lab.world.call(early, "EXEC");
    lab.call(MASTER, &["MULTI", "SET score 1", "SET score 2", "EXEC"]);
    lab.call(MASTER, &["EVAL return 1 score", "EVAL_RO return 1 score"]);
    let writes = lab.world.history().writes();
    assert!(writes.clone().all(|write| write.outcome == Outcome::Rejected));
    assert_eq!(
        writes.map(text).collect::<Vec<_>>(),
        ["EXEC", "SET score 1", "EVAL return 1 score"]
    );
}

#[test]
fn the_oldest_operations_are_dropped_by_size() {
    let mut lab = Lab::new();
    lab.world.set_history_limit(1 << 20);
    let client = connect_external(&mut lab);
    for _ in 0..1000 {
        send_bytes(&mut lab, client, format!("SET score {}\r\n", "x".repeat(4096)));
    }
    let kept = lab.world.history().operations().count();
    assert!((128..=256).contains(&kept), "{kept} operations of 4 KiB in 1 MiB");
    assert_eq!(lab.world.history().dropped(), 1000 - kept as u64);
    lab.act(&Action::Kill(MASTER));
    lab.act(&Action::Start(MASTER));
    lab.wait(1000);
    assert_eq!(lab.lost().len(), kept);
}

#[test]
fn a_replay_has_the_same_history_and_a_branch_keeps_its_own() {
    let mut timeline = Timeline::new(Lab::new().world);
    let (start, application) = (timeline.now(), Application::default());
    timeline.act(ApplicationSpec::built_in(&application, vec![MASTER]).start(Place::Host)).unwrap();
    timeline.seek(start + Millis(9000));
    let (branch, whole) = (timeline.current_branch(), timeline.world().history().clone());
    timeline.seek(start + Millis(2000));
    assert!(timeline.world().history().writes().count() < whole.writes().count());
    timeline.act(Action::Kill(MASTER)).unwrap();
    assert!(timeline.history_of(branch).operations().eq(whole.operations()));
    timeline.switch(branch);
    timeline.seek(start + Millis(9000));
    assert!(timeline.world().history().operations().eq(whole.operations()));
}
