//! Tests failure detection, automatic failover, and the return of failed nodes.

use super::TestCluster;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::model::server_event::Denial;

fn failed_over(ring: &TestCluster) -> bool {
    ring.view(3).me().is_master() && ring.all(super::Cluster::state_ok)
}

#[test]
fn a_dead_master_is_replaced_by_its_replica() {
    let mut ring = TestCluster::cluster(3, 3, 11, 5000);
    let dead = ring.id(0);
    ring.kill(0);
    let took = ring.run_until(failed_over);
    assert!((5500..9500).contains(&took), "real clusters take 7.6 to 9.0 s; this took {took} ms");
    assert_eq!(ring.reporters(|fact| matches!(fact, ServerEvent::ElectionWon { .. })), [3]);
    assert_eq!(ring.view(3).me().slots().len(), 5462);
    assert!(ring.all(|view| view.peers().any(|(_, peer)| peer.id() == dead && peer.has_failed())));
}

#[test]
fn the_old_master_returns_as_a_replica_of_its_successor() {
    let mut ring = TestCluster::cluster(3, 3, 12, 2000);
    ring.kill(0);
    ring.run_until(failed_over);
    ring.start(0, 99);
    ring.run_until(|ring| ring.view(0).is_replica());
    ring.run(3000);
    let (old, new) = (ring.id(0), ring.id(3));
    assert_eq!(ring.view(0).my_master(), Some(new));
    assert!(ring.all(|view| view.find(&old).is_some_and(|ix| {
        let peer = view.peer(ix);
        peer.is_replica() && !peer.has_failed() && peer.slots().is_empty()
    })));
}

#[test]
fn a_frozen_master_learns_of_its_fall_when_it_wakes() {
    let mut ring = TestCluster::cluster(3, 3, 13, 2000);
    ring.freeze(0);
    ring.run_until(|ring| ring.view(3).me().is_master());
    ring.run(2000);
    assert!(ring.view(0).me().is_master(), "it knows nothing");
    ring.thaw(0);
    let took = ring.run_until(|ring| ring.view(0).is_replica());
    assert!(took < 50, "one exchange is enough, not {took} ms");
}

#[test]
fn without_a_majority_suspicion_stays_suspicion() {
    let mut ring = TestCluster::cluster(3, 3, 14, 2000);
    ring.kill(0);
    ring.kill(1);
    ring.run(20_000);
    assert!(ring.reporters(|fact| matches!(fact, ServerEvent::Fail { .. })).is_empty());
    assert!(!ring.view(2).state_ok());
    let suspects = ring.view(2).peers().filter(|(_, peer)| peer.flags().has(Flags::PFAIL)).count();
    assert_eq!(suspects, 2);
}

#[test]
fn an_unreplaced_master_is_cleared_of_fail_after_two_timeouts() {
    let mut ring = TestCluster::cluster(3, 0, 15, 2000);
    ring.freeze(0);
    ring.run_until(|ring| !ring.view(1).state_ok());
    ring.thaw(0);
    ring.run(3000);
    assert!(!ring.view(1).state_ok(), "it answers, and is still FAIL");
    ring.run(3500);
    assert!(ring.all(super::Cluster::state_ok));
    assert!(ring.facts.iter().any(|(_, _, fact)| matches!(fact, ServerEvent::FailCleared { .. })));
}

#[test]
fn of_two_replicas_one_wins_and_the_other_follows_it() {
    let mut ring = TestCluster::cluster(3, 6, 16, 2000);
    ring.kill(0);
    ring.run_until(|ring| {
        ring.all(super::Cluster::state_ok)
            && [3, 6].iter().any(|&ix| ring.view(ix).me().is_master())
    });
    ring.run(1000);
    let won = ring.reporters(|fact| matches!(fact, ServerEvent::ElectionWon { .. }));
    let [winner] = won[..] else { panic!("one election is won, not {won:?}") };
    let loser = 9 - winner;
    assert_eq!(ring.view(loser).my_master(), Some(ring.id(winner)));
}

#[test]
fn a_minority_master_stops_and_waits_before_it_serves_again() {
    let mut ring = TestCluster::cluster(3, 3, 17, 2000);
    for other in 1..6 {
        ring.cut(0, other);
    }
    let took = ring.run_until(|ring| !ring.view(0).state_ok());
    assert!((2000..3500).contains(&took), "it stops after a timeout and a half, not {took} ms");
    ring.run_until(failed_over_without_the_first);
    ring.heal();
    ring.run_until(|ring| ring.view(0).is_replica());
}

fn failed_over_without_the_first(ring: &TestCluster) -> bool {
    ring.view(3).me().is_master() && (1..6).all(|ix| ring.view(ix).state_ok())
}

#[test]
fn a_voter_refuses_a_second_vote_about_one_master() {
    let mut ring = TestCluster::cluster(3, 3, 18, 5000);
    ring.kill(0);
    ring.run_until(failed_over);
    let voters = ring.reporters(|fact| matches!(fact, ServerEvent::Voted { .. }));
    assert_eq!(voters.len(), 2, "both other masters vote: {voters:?}");
    let denials = ring.facts.iter().filter_map(|(_, ix, fact)| match fact {
        ServerEvent::VoteDenied { why, .. } => Some((*ix, *why)),
        _ => None,
    });
    for (ix, why) in denials {
        assert_eq!(why, Denial::VoterIsReplica, "node {ix}");
    }
}
