//! The picture of a failover in a figure, on a phone and in a blog's column.

use super::figures::{LOST_WRITE, REPLAY, caption, figure, finish, open, press, send};
use super::{ask, pass};
use crate::view;
use serde_json::json;
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_ui_protocol::messages::BrowserMessage;
use slotlab_ui_protocol::messages::figure::FigureMessage;
use slotlab_ui_protocol::view::packets::Glyph;

const SIZES: [(f64, f64); 3] = [(680.0, 380.0), (388.0, 364.0), (356.0, 364.0)];

fn open_at(options: &str, stage: (f64, f64)) -> Session {
    let mut session = open(options);
    session.update(BrowserMessage::Resized { window: (stage.0, 480.0), stage, track: 0.0 });
    session
}

fn count(session: &Session, is_match: impl Fn(&str) -> bool) -> usize {
    let labels = slotlab_app::view::of(session).stage.labels;
    labels.iter().flat_map(|it| &it.lines).filter(|it| is_match(&it.text)).count()
}

fn votes(session: &Session) -> usize {
    slotlab_app::view::of(session)
        .stage
        .slot_connectors
        .iter()
        .filter(|it| it.hue == "vote-arrow")
        .count()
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
    for before in [
        "kill 7001; wait 15 s; start 7001; wait 10 s; send to 7001 cluster failover takeover; wait 5 s",
        "partition 7004 | 7003; kill 7001; wait 15 s; heal; wait 1 s",
    ] {
        let script = format!("{before}; send to 7004 cluster failover takeover; wait 30 s");
        let mut session = open(&format!("lab=tutorial-6&keys=user:1..300&script={script}"));
        finish(&mut session);
        assert!(caption(&session).starts_with("7004"), "{}", caption(&session));
        assert_eq!(votes(&session), 0, "{}", caption(&session));
    }
}

#[test]
fn the_votes_lead_to_the_replica_that_was_promoted_last() {
    let script = "freeze 7004; kill 7001; wait 10 s; send to 7005 cluster failover force; wait 10 s; \
        resume 7004; wait 20 s";
    let mut session = open(&format!("lab=tutorial-6&script={script}"));
    finish(&mut session);
    let aria_label = slotlab_app::view::of(&session).stage.aria_label;
    assert!(
        aria_label.contains("7003 voted for 7004. 7005 voted for 7004."),
        "{aria_label} {}",
        caption(&session)
    );
}

#[test]
fn a_replay_that_was_left_while_it_played_plays_again_and_a_paused_one_keeps_its_place() {
    for is_paused in [false, true] {
        let mut session = open(REPLAY);
        pass(&mut session, 3000);
        if is_paused {
            send(&mut session, FigureMessage::TogglePlay);
        }
        let request = json!({ "id": 1, "do": "figure" });
        let reply = ask(&mut ArticleConnection::default(), &mut session, &request);
        let returned = open(&format!("{REPLAY}&{}", reply["work"].as_str().expect("a query")));
        let player = figure(&returned).player.expect("a player");
        assert_eq!((player.is_playing, 0 < player.position), (!is_paused, is_paused));
    }
}

#[test]
fn a_failure_without_keys_has_no_text_in_the_centre() {
    let has_text = |session: &Session| {
        format!("{:?}", slotlab_app::view::of(session).data.ring).contains("hashes")
    };
    assert!(has_text(&open("lab=tutorial-6")));
    let mut session = open("lab=tutorial-6&script=kill 7002; wait 15 s&at=replay");
    pass(&mut session, 3000);
    assert!(!has_text(&session));
}

#[test]
fn a_lost_value_stays_in_the_picture_until_the_key_is_written_again() {
    let script = "cut-off 7001; set order:pen paid; wait 15 s; heal; wait 15 s";
    for size in SIZES {
        let options =
            format!("lab=tutorial-6&pin=order:pen&script={script}&buttons=Pay: set order:pen new");
        let mut session = open_at(&options, size);
        finish(&mut session);
        assert_eq!(count(&session, |it| it == "“paid” was lost"), 1, "{size:?}");
        assert!(figure(&session).description.contains("order:pen, “paid”, was lost."));
        press(&mut session, 0);
        assert_eq!(count(&session, |it| it.contains("lost")), 0, "{size:?}");
    }
}

#[test]
fn an_earlier_loss_is_not_the_caption_of_a_later_fault() {
    let mut session = open(LOST_WRITE);
    let captions = [0, 1, 2, 0, 1, 2].map(|index| press(&mut session, index));
    assert_eq!(
        captions.each_ref().map(|it| it.contains("was lost")),
        [false, false, true, false, false, false],
        "{captions:#?}"
    );
}

#[test]
fn names_of_seven_letters_stay_whole() {
    for size in SIZES.into_iter().chain([(366.0, 364.0)]) {
        let session = open_at("lab=three-hosts&view=ring&script=set user:1 Ada", size);
        assert_eq!(count(&session, |it| it.starts_with("host-")), 6, "{size:?}");
    }
}

#[test]
fn a_second_press_that_cannot_work_says_why_and_lets_the_first_one_play_on() {
    let options = "lab=tutorial-6&buttons=Kill: kill 7002; wait 15 s";
    let (expected, mut session) = (press(&mut open(options), 0), open(options));
    send(&mut session, FigureMessage::Press(0));
    pass(&mut session, 300);
    send(&mut session, FigureMessage::Press(0));
    let moment = session.run.as_ref().unwrap().world().now();
    pass(&mut session, 1000);
    assert_eq!(caption(&session), "7002 is not running.");
    assert_eq!(session.run.as_ref().unwrap().world().now(), moment);
    pass(&mut session, 1500);
    assert_ne!(caption(&session), "7002 is not running.");
    assert!(session.playback.playing && caption(&session) != expected, "{}", caption(&session));
    finish(&mut session);
    assert_eq!(caption(&session), expected);
    assert_eq!(press(&mut session, 0), "7002 is not running.");
}

#[test]
fn a_refusal_of_another_button_stays_after_a_double_press() {
    let mut session = open("lab=tutorial-6&buttons=Kill: kill 7002; wait 15 s | Stop: kill 7002");
    for index in [0, 0, 1] {
        send(&mut session, FigureMessage::Press(index));
        pass(&mut session, 300);
    }
    pass(&mut session, 5000);
    assert_eq!(caption(&session), "7002 is not running.");
}
