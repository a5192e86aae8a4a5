//! A figure: one picture, one caption and the author's buttons.

use super::{ask, pass, screens};
use crate::view;
use serde_json::json;
use slotlab_app::Session;
use slotlab_app::api::{ArticleConnection, ClusterStatus};
use slotlab_ui_protocol::messages::figure::FigureMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use slotlab_ui_protocol::view::figure::FigureView;

pub(super) const LOST_WRITE: &str = "lab=tutorial-6&pin=order:pen&script=set order:pen unpaid&task=Press them.&buttons=\
    Cut off 7001: cut-off 7001 | Pay: set order:pen paid | Heal: wait 15 s; heal; wait 5 s | Read: get order:pen";
const GROWTH: &str =
    "lab=three-masters&keys=user:1..300&buttons=Add a master: add-master | Rebalance: rebalance";
pub(super) const REPLAY: &str =
    "lab=tutorial-6&keys=user:1..300&script=kill 7002; wait 15 s&at=replay";

pub(crate) fn open(options: &str) -> Session {
    let mut session = screens::open(&format!("?embed&figure&{options}"));
    session.update(BrowserMessage::Resized {
        window: (680.0, 480.0),
        stage: (680.0, 380.0),
        track: 0.0,
    });
    while session.is_preparing_article() {
        pass(&mut session, 50);
    }
    session
}

pub(super) fn figure(session: &Session) -> FigureView {
    slotlab_app::view::of(session).figure.expect("a figure")
}

pub(super) fn caption(session: &Session) -> String {
    let caption = figure(session).caption;
    format!("{} {}", caption.title, caption.text).trim().to_owned()
}

pub(super) fn send(session: &mut Session, message: FigureMessage) {
    session.update(Message::Figure(message));
}

/// Plays until the figure pauses, and returns the wall time in milliseconds.
pub(super) fn finish(session: &mut Session) -> u64 {
    let mut millis = 0;
    while session.playback.playing {
        pass(session, 50);
        millis += 50;
        assert!(millis < 120_000, "it does not stop: {}", caption(session));
    }
    millis
}

pub(crate) fn press(session: &mut Session, index: usize) -> String {
    send(session, FigureMessage::Press(index));
    finish(session);
    caption(session)
}

fn state(session: &Session) -> (ClusterStatus, usize) {
    let lost = session.run.as_ref().expect("a run").world().history().lost_writes().count();
    (ClusterStatus::of(session).expect("a run"), lost)
}

#[test]
fn every_view_is_a_figure_without_the_playgrounds_controls_and_time_stands() {
    for view in ["ring", "hosts", "slots", "beliefs", "sequence", "requests"] {
        let mut session = open(&format!("lab=three-hosts&keys=user:1..300&view={view}&task=Look."));
        let before = state(&session);
        pass(&mut session, 3000);
        let shown = slotlab_app::view::of(&session);
        assert_eq!((state(&session), caption(&session)), (before, "Look.".into()), "{view}");
        assert_eq!(shown.diagram.is_some(), view != "ring");
        assert!(shown.screen.is_figure && !shown.screen.has_bar() && shown.keymap.0.is_empty());
        assert!(figure(&session).description.contains("There are 300 keys."));
    }
    assert!(slotlab_app::view::of(&screens::open("?embed&lab=three-hosts")).figure.is_none());
}

#[test]
fn the_alternative_text_has_the_request_and_the_pinned_values_that_are_drawn() {
    for (view, has_request, has_pin) in
        [("ring", true, true), ("requests", true, false), ("hosts", false, false)]
    {
        let session = open(&format!("lab=tutorial-6&pin=user:1&script=set user:1 Ada&view={view}"));
        let text = figure(&session).description;
        let route = "7001 replies MOVED. The client sends SET again, to 7002.";
        assert_eq!(text.contains(route), has_request, "{text}");
        assert_eq!(text.contains("The key user:1 has the value Ada."), has_pin, "{text}");
    }
    let mut session = open(LOST_WRITE);
    assert!(!figure(&session).description.contains("The client"));
    for (index, value) in ["unpaid", "paid", "unpaid"].into_iter().enumerate() {
        press(&mut session, index);
        let text = figure(&session).description;
        assert!(text.contains(&format!("The key order:pen has the value {value}.")), "{text}");
    }
}

#[test]
fn only_a_figure_that_sends_commands_draws_a_client() {
    for (options, has_client) in [
        (GROWTH, false),
        (REPLAY, false),
        (LOST_WRITE, true),
        ("script=get a", true),
        ("traffic=even", true),
    ] {
        assert_eq!(
            !slotlab_app::view::of(&open(options)).stage.client.name.is_empty(),
            has_client,
            "{options}"
        );
    }
}

#[test]
fn four_buttons_lose_a_confirmed_write() {
    let mut session = open(LOST_WRITE);
    assert_eq!(caption(&session), "Press them.");
    let captions = [0, 1, 2, 3].map(|index| press(&mut session, index));
    assert!(captions[0].contains("7001") && captions[1].contains("7001"), "{captions:#?}");
    assert!(captions[2].contains("lost") && captions[3].contains("unpaid"), "{captions:#?}");
    assert_eq!(state(&session).1, 1);
    assert!(
        captions[3].ends_with("The confirmed write SET order:pen paid was lost."),
        "{captions:#?}"
    );
    let rewritten = [1, 3].map(|index| press(&mut session, index));
    assert!(!rewritten[1].contains("lost"), "{rewritten:#?}");
}

#[test]
fn a_script_loses_the_write_that_the_same_buttons_lose() {
    let script =
        "set order:pen unpaid; cut-off 7001; set order:pen paid; wait 15 s; heal; wait 5 s";
    for at in ["", "&at=replay"] {
        let mut session = open(&format!("lab=tutorial-6&pin=order:pen&script={script}{at}"));
        finish(&mut session);
        assert_eq!(state(&session).1, 1, "{at}");
        assert!(caption(&session).contains("lost"), "{}", caption(&session));
    }
}

#[test]
fn the_press_that_loses_the_drawn_write_shows_the_loss_without_the_election() {
    let mut session = open(LOST_WRITE);
    (0..2).for_each(|it| _ = press(&mut session, it));
    send(&mut session, FigureMessage::Press(2));
    let mut captions = Vec::new();
    while session.playback.playing {
        pass(&mut session, 50);
        let packets = view::moment(&session, &view::of(&session)).packets;
        let has_hops = figure(&session).description.contains("SET");
        assert!(!has_hops || packets.flights.is_empty() && packets.arrived.is_empty());
        captions.push(figure(&session).caption.title);
    }
    captions.dedup();
    assert_eq!(captions.last().expect("a caption"), "A confirmed write was lost.");
    assert!(
        captions.iter().all(|it| !it.contains("vote") && !it.contains("FAIL")),
        "{captions:#?}"
    );
}

#[test]
fn a_replay_does_not_deny_its_failover_when_other_masters_become_reachable() {
    let script = "partition 7001 host | rest; wait 15 s; heal; wait 5 s";
    let mut session = open(&format!("lab=tutorial-6&script={script}&at=replay"));
    let phases = figure(&session).player.expect("a player").phases;
    assert!(phases.windows(2).all(|it| it[0] != it[1]), "{phases:?}");
    while session.playback.playing {
        pass(&mut session, 50);
        assert!(!caption(&session).contains("no failover"), "{}", caption(&session));
    }
}

#[test]
fn a_figure_without_keys_counts_slots() {
    for (options, expected) in [("", "5,462 slots"), ("&script=set user:1 Ada", "1 key")] {
        let labels = slotlab_app::view::of(&open(&format!("lab=tutorial-6{options}"))).stage.labels;
        assert!(labels.iter().flat_map(|it| &it.lines).any(|it| it.text == expected), "{options}");
    }
}

#[test]
fn a_figure_of_a_request_with_few_keys_has_no_other_numbers() {
    let texts = |options: &str| -> Vec<String> {
        let labels = slotlab_app::view::of(&open(options)).stage.labels;
        labels.into_iter().flat_map(|it| it.lines).map(|it| it.text).collect()
    };
    let mut few = texts("lab=tutorial-6&script=set user:1 Ada");
    few.sort();
    few.dedup();
    assert_eq!(few, ["1 key", "master", "replica", "user:1"]);
    let many = texts("lab=tutorial-6&keys=user:1..300&script=set user:1 Ada");
    assert!(["95 keys", "5461"].iter().all(|it| many.contains(&(*it).into())), "{many:?}");
}

#[test]
fn the_last_caption_of_a_redirected_request_names_the_redirection() {
    let buttons = "A: send via 7003 get user:1 | B: send via 7002 get user:1";
    let mut session = open(&format!("lab=tutorial-6&view=requests&buttons={buttons}"));
    let captions = [0, 1].map(|index| {
        press(&mut session, index);
        pass(&mut session, 10_000);
        caption(&session)
    });
    assert!(
        captions[0]
            .starts_with("7002 replies. 7003 does not serve slot 10778, so it replied MOVED"),
        "{captions:#?}"
    );
    assert_eq!(captions[1], "7002 replies. The command changed no data.");
}

#[test]
fn a_press_that_cannot_work_says_why_and_changes_nothing() {
    for (options, presses, reason) in [
        (GROWTH, &[1][..], "already balanced"),
        (LOST_WRITE, &[0, 0], "already has this fault"),
        (LOST_WRITE, &[2], "no fault to heal"),
        ("buttons=Kill: wait 1 s; kill 7002; kill 7002", &[0], "7002"),
        ("lab=tutorial-6&buttons=Kill: kill 7009", &[0], "7001, 7002, 7003"),
        ("lab=three-masters&buttons=Kill: kill 7009", &[0], "node-1, node-2, node-3"),
        ("lab=three-masters&buttons=Ask: send to 7002 get a", &[0], "node-1, node-2, node-3"),
        ("lab=three-masters&buttons=Add: add-replica 7002", &[0], "node-1, node-2, node-3"),
    ] {
        let (mut session, (last, earlier)) =
            (open(options), presses.split_last().expect("a press"));
        earlier.iter().for_each(|it| _ = press(&mut session, *it));
        let (before, said) = (state(&session), press(&mut session, *last));
        assert!(figure(&session).caption.is_error && said.contains(reason), "{options}: {said}");
        assert_eq!(state(&session), before, "{options}");
    }
}

/// Every order of three presses, some of them twice.
#[test]
fn the_result_depends_on_the_order_of_the_presses_and_not_on_their_timing() {
    let (mut patient, mut hasty) = (open(LOST_WRITE), open(LOST_WRITE));
    let start = (state(&patient), caption(&patient));
    for number in (0..64).step_by(3).chain([0b10_01_00]) {
        let order = [number % 4, number / 4 % 4, number / 16];
        for index in order {
            assert!(!press(&mut patient, index).is_empty(), "{order:?}");
            send(&mut hasty, FigureMessage::Press(index));
            pass(&mut hasty, 100);
        }
        finish(&mut hasty);
        let work =
            ask(&mut ArticleConnection::default(), &mut hasty, &json!({ "id": 1, "do": "figure" }));
        let mut returned =
            open(&format!("{LOST_WRITE}&{}", work["work"].as_str().expect("a query")));
        finish(&mut returned);
        assert_eq!(
            [state(&hasty), state(&returned)],
            [state(&patient), state(&patient)],
            "{order:?}"
        );
        for session in [&mut patient, &mut hasty] {
            send(session, FigureMessage::Restart);
            assert_eq!((state(session), caption(session)), start, "{order:?}");
        }
    }
}

#[test]
fn a_new_master_gets_a_quarter_of_the_slots_and_again_takes_it_away() {
    let mut session = open(&format!("{GROWTH} | Reset: again"));
    assert_eq!(figure(&session).restart, None);
    assert!(press(&mut session, 0).starts_with("node-4 joined as a master."));
    press(&mut session, 1);
    assert_eq!(state(&session).0.nodes[3].slots, "0-1364 5461-6826 10923-12287");
    press(&mut session, 2);
    assert_eq!(state(&session).0.nodes.len(), 3);
}

#[test]
fn a_button_removes_a_node_that_cannot_be_reached_unless_it_still_owns_slots() {
    for (fault, node, nodes) in [
        ("kill 7001; wait 15 s", 7001, 5),
        ("freeze 7004; wait 15 s", 7004, 5),
        ("cut-off 7001; wait 15 s", 7001, 5),
        ("kill 7001 7004; wait 15 s", 7001, 6),
    ] {
        let buttons = format!("Remove: remove {node}; wait 5 s");
        let mut session = open(&format!("lab=tutorial-6&script={fault}&buttons={buttons}"));
        let said = press(&mut session, 0);
        assert_eq!(slotlab_app::view::of(&session).stage.discs.len(), nodes, "{fault}: {said}");
        assert_eq!(figure(&session).caption.is_error, nodes == 6, "{fault}: {said}");
    }
}

#[test]
fn a_command_without_hops_shows_its_reply() {
    let mut session = open("keys=user:1..300&buttons=Count: dbsize | Wait: wait 2 s");
    assert_eq!(press(&mut session, 0), "dbsize (integer) 95");
    assert_eq!(press(&mut session, 1), "Nothing has changed.");
}

#[test]
fn labels_end_at_a_colon_and_a_bar_may_belong_to_a_script() {
    let buttons = "Split <b>: partition 7001 | rest |\n  user:1 읽기:\n get user:1 |";
    assert_eq!(figure(&open(&format!("buttons={buttons}"))).buttons, ["Split <b>", "user:1 읽기"]);
    for (options, error) in [
        ("?embed&figure&buttons=kill 7001", "has no label"),
        ("?embed&figure&buttons=Kill:", "has no script"),
        (&format!("?embed&figure&buttons={}", "A: dbsize |".repeat(9)), "at most 8"),
        ("?embed&buttons=Kill: kill 7001", "needs the option"),
        ("?embed&figure&topic=hash", "cannot have"),
    ] {
        let notice = slotlab_app::view::of(&screens::open(options)).notice.unwrap_or_default();
        assert!(notice.contains(error), "{options}: {notice}");
    }
}

#[test]
fn a_replay_takes_about_as_long_as_the_exported_animation_and_can_be_scrubbed() {
    let mut session = open(REPLAY);
    let is_up = |session: &Session| state(session).0.nodes[1].up;
    assert!(is_up(&session) && figure(&session).description.ends_with("300 keys."));
    let (played, end) = (finish(&mut session), state(&session));
    assert!(caption(&session).contains("7005"), "{}", caption(&session));
    let look = slotlab_ui_protocol::view::animation::PictureOptions {
        is_animated: true,
        ..Default::default()
    };
    let reel = slotlab_app::view::animation::of_recording(
        &session.recording().expect("a run").to_json(),
        look,
    )
    .expect("it opens");
    let exported: u64 = reel.frames.iter().map(|it| it.duration_ms).sum();
    assert!((exported * 2 / 3..exported * 4 / 3).contains(&played), "{played} and {exported} ms");

    let player = figure(&session).player.expect("a player");
    assert_eq!((player.position, player.phases.len()), (player.length, 5));
    for position in (0..=player.length).step_by(10) {
        send(&mut session, FigureMessage::Seek(position));
        assert_eq!(figure(&session).player.map(|it| it.position), Some(position));
        assert_eq!(is_up(&session), position == 0);
    }
    send(&mut session, FigureMessage::Restart);
    assert!(is_up(&session) && 10_000 < finish(&mut session));
    assert_eq!(state(&session), end);
}

#[test]
fn a_request_of_the_article_lets_time_run_until_the_cluster_is_quiet() {
    let (mut session, mut connection) = (open("keys=user:1..30"), ArticleConnection::default());
    ask(&mut connection, &mut session, &json!({ "id": 1, "do": "act", "what": "kill 7002" }));
    finish(&mut session);
    assert_eq!(state(&session).0.nodes[4].role, "master");
    let reply = ask(&mut connection, &mut session, &json!({ "id": 2, "do": "figure" }));
    assert!(reply["work"].is_null(), "{reply}");
}

#[test]
fn a_block_names_the_lines_that_its_author_has_quoted() {
    let (mut session, mut connection) = (open("lab=tutorial-6"), ArticleConnection::default());
    let block = "# redis-cluster figure\n$ redis-cli -p 7005 info replication\nrole:slave\n...\nmaster_link_status:up";
    ask(&mut connection, &mut session, &json!({ "id": 1, "do": "article", "blocks": [block] }));
    let reply = ask(&mut connection, &mut session, &json!({ "id": 2, "do": "block", "index": 0 }));
    let command = &reply["commands"][0];
    let quoted = command["quoted"].as_array().expect("indices").iter();
    let lines: Vec<_> = quoted
        .filter_map(|it| command["lines"][it.as_u64()? as usize].as_str())
        .map(str::trim)
        .collect();
    assert_eq!(lines, ["role:slave", "master_link_status:up"]);
}

#[test]
fn a_button_for_several_nodes_leaves_out_those_that_need_nothing() {
    let mut session = open("buttons=Kill: kill 7004 | Start all: start 7001 7004; wait 1 s");
    for index in [0, 1] {
        send(&mut session, FigureMessage::Press(index));
        finish(&mut session);
    }
    assert!(state(&session).0.nodes.iter().all(|it| it.up), "{}", caption(&session));
}

#[test]
fn a_semicolon_inside_a_quoted_argument_does_not_split_a_script() {
    for (script, value) in [
        (r#"set a "x; y"; set b 1"#, r#""x; y""#),
        (r#"set a 'x;"y'"#, r#""x;\"y""#),
        (r#"set a "x\";y""#, r#""x\";y""#),
        (r#"set b 'tis; set a "it's""#, r#""it's""#),
    ] {
        let mut session = open(&format!("script={script}&buttons=Read: get a"));
        press(&mut session, 0);
        assert_eq!(
            slotlab_app::simulation::console::view::partial_output(&session).pop().as_deref(),
            Some(value)
        );
    }
}

#[test]
fn a_pinned_key_shows_its_value_at_every_press_and_its_setup_is_not_drawn() {
    for (width, stage) in [(680.0, 380.0), (388.0, 364.0), (356.0, 364.0), (356.0, 318.0)] {
        let mut session = open(LOST_WRITE);
        session.update(BrowserMessage::Resized {
            window: (width, 480.0),
            stage: (width, stage),
            track: 0.0,
        });
        let values = ["unpaid", "unpaid", "paid on 7001 only", "unpaid “paid” was lost"];
        for (index, value) in values.into_iter().enumerate() {
            let view = slotlab_app::view::of(&session);
            let label = view.stage.labels.iter().find(|it| it.lines[0].text == "order:pen");
            let lines: Vec<_> =
                label.expect("a label").lines.iter().map(|it| &it.text[..]).collect();
            assert_eq!(lines[1..].join(" "), value, "at {width}");
            assert!(0 < index || view.data.ring.expect("a ring").client.hops.is_empty());
            press(&mut session, index);
        }
    }
}

#[test]
fn three_pinned_keys_show_their_values_on_a_phone() {
    let script = "set {u}:a one; set {u}:b two; set c three";
    let mut session = open(&format!("pin={{u}}:a {{u}}:b c&script={script}&buttons=Read: get c"));
    session.update(BrowserMessage::Resized {
        window: (356.0, 480.0),
        stage: (356.0, 364.0),
        track: 0.0,
    });
    let labels = slotlab_app::view::of(&session).stage.labels;
    for value in ["one", "two", "three"] {
        assert!(labels.iter().flat_map(|it| &it.lines).any(|it| it.text == value), "{value}");
    }
}
