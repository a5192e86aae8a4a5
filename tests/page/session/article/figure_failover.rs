//! The picture of a failover in a figure, on a phone and in a blog's column.

use super::figures::{REPLAY, caption, finish, open, press};
use super::pass;
use crate::view;
use slotlab::internal::page;
use slotlab::protocol::view::packets::Glyph;
use slotlab::session::{Msg, Session};

const SIZES: [(f64, f64); 3] = [(680.0, 380.0), (388.0, 364.0), (356.0, 364.0)];

fn open_at(options: &str, stage: (f64, f64)) -> Session {
    let mut session = open(options);
    session.update(Msg::Resized { window: (stage.0, 480.0), stage, track: 0.0 });
    session
}

fn count(session: &Session, is_match: impl Fn(&str) -> bool) -> usize {
    let labels = page::view(session).stage.labels;
    labels.iter().flat_map(|it| &it.lines).filter(|it| is_match(&it.text)).count()
}

fn votes(session: &Session) -> usize {
    page::view(session).stage.stems.iter().filter(|it| it.hue == "vote-arrow").count()
}

#[test]
fn a_replay_begins_with_a_caption_and_names_every_role() {
    for size in SIZES {
        let session = open_at(REPLAY, size);
        assert_eq!(caption(&session), "This is the cluster at the start.");
        let roles = ["master", "replica"].map(|role| count(&session, |it| it == role));
        assert_eq!(roles, [3, 3], "{size:?}");
    }
}

#[test]
fn both_masters_show_how_long_they_have_waited() {
    for size in SIZES {
        let mut session =
            open_at("lab=tutorial-6&keys=user:1..300&script=kill 7002; wait 3 s", size);
        finish(&mut session);
        assert_eq!(count(&session, |it| it.ends_with(" of 5 s")), 2, "{size:?}");
        assert_eq!(count(&session, |it| it.ends_with(" keys")), 3, "{size:?}");
    }
}

#[test]
fn packets_wait_for_their_caption_and_no_broadcast_is_drawn_to_a_replica() {
    let (mut session, mut titles) = (open(REPLAY), Vec::new());
    while session.playback.playing {
        pass(&mut session, 50);
        for flight in view::moment(&session, &view::of(&session)).packets.flights {
            let is_early = flight.glyph == Glyph::Fail && caption(&session).contains("PFAIL");
            assert!(!is_early, "{}", caption(&session));
            titles.push(flight.title);
        }
    }
    let has = |end: &str| titles.iter().any(|it| it.ends_with(end));
    assert!(["7005 → 7001", "7005 → 7003", "7001 → 7005", "7003 → 7005"].into_iter().all(has));
    let is_routine = |it: &String| ["7004", "7006", "PING"].iter().any(|word| it.contains(word));
    assert!(!titles.iter().any(is_routine), "{titles:?}");
}

#[test]
fn the_result_of_a_failover_keeps_its_votes_until_something_else_happens() {
    for size in SIZES {
        let mut session = open_at(REPLAY, size);
        assert_eq!(votes(&session), 0);
        finish(&mut session);
        assert_eq!((votes(&session), count(&session, |it| it == "vote")), (2, 2), "{size:?}");
    }
    let buttons = "A: kill 7002; wait 15 s | B: start 7002; wait 10 s | C: kill 7001 7003; wait 15 s | \
        D: get user:1";
    for later in [1, 2, 3] {
        let mut session = open(&format!("lab=tutorial-6&buttons={buttons}"));
        press(&mut session, 0);
        assert_eq!(votes(&session), 2);
        let said = press(&mut session, later);
        assert_eq!(votes(&session), 0, "{said}");
    }
}

#[test]
fn a_takeover_shows_no_votes_of_an_earlier_election() {
    let script = "kill 7002; wait 15 s; start 7002; wait 10 s; send to 7002 cluster failover takeover; \
        wait 5 s; send to 7005 cluster failover takeover; wait 5 s";
    let mut session = open(&format!("lab=tutorial-6&script={script}"));
    finish(&mut session);
    assert!(caption(&session).contains("7005"), "{}", caption(&session));
    assert_eq!(votes(&session), 0);
}
