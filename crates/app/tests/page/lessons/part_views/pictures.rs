//! What a part's picture shows before and after its answer, also in tables and to a screen reader.

use crate::classroom::hand_ins::student;
use crate::lessons::does;
use crate::tab::{Tab, assert_has};
use slotlab_app::formats::parse_article_line;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::point::Point;

pub(super) const LAPTOP: (f64, f64) = (848.0, 620.0);
pub(super) const PHONE: (f64, f64) = (390.0, 346.0);

/// An exercise in `lab` that begins with `part`.
fn open(lab: &str, part: &str) -> Tab {
    let text = format!(
        "---\ntitle: Pictures\nlab: {lab}\nseed: 1\n---\n## One\n{part}## Two\n```check\n- Done => promotions == 9\n```\n"
    );
    let (browser, mut session) = student(&text, "Ada", Lang::En);
    session.page.stage_size = LAPTOP;
    Tab { browser, session }
}

/// A prediction that runs `lines`, between two `view` blocks.
fn prediction(before: &str, lines: &[&str], after: &str) -> String {
    let lines = lines.join("\n> ");
    format!(
        "```view\n{before}\n```\n```predict\nWell?\n- Yes => state == ok\n- No => state != ok\n> {lines}\n```\n\
         ```view\n{after}\n```\n"
    )
}

fn answer(tab: &mut Tab) {
    tab.send(Message::Lessons(LessonsMessage::ConfirmPrediction));
    tab.send(Message::Lessons(LessonsMessage::SkipToEnd));
    // The hops play once.
    tab.browser.wait(&mut tab.session, 5);
}

/// Each text of the diagram with its classes and its place.
fn texts(tab: &Tab) -> Vec<(String, Point, String)> {
    let diagram = tab.diagram();
    let shapes =
        diagram.shapes.into_iter().chain(diagram.targets.into_iter().flat_map(|it| it.shapes));
    shapes
        .filter_map(|it| {
            if let Shape::Text(class, at, text) = it { Some((class, at, text)) } else { None }
        })
        .collect()
}

fn drawn(tab: &Tab) -> String {
    texts(tab).into_iter().map(|it| it.2).collect::<Vec<_>>().join("\n")
}

fn nodes(tab: &Tab) -> Vec<(Point, String)> {
    texts(tab).into_iter().filter(|it| it.0.contains("mark-name")).map(|it| (it.1, it.2)).collect()
}

/// All that is drawn, spoken or listed.
fn everything(tab: &mut Tab) -> String {
    let view = tab.view();
    let mut all = match view.diagram {
        Some(it) => [it.title, it.status, drawn(tab)]
            .into_iter()
            .chain(it.targets.into_iter().map(|it| it.label))
            .collect(),
        None => {
            [tab.labels(), view.stage.discs.into_iter().map(|it| it.aria_label).collect()].concat()
        }
    };
    all.extend(tab.rows());
    all.join("\n")
}

fn assert_hidden(tab: &mut Tab, secrets: &[&str]) {
    let all = everything(tab);
    secrets.iter().for_each(|secret| assert!(!all.contains(secret), "{secret} in {all}"));
}

#[test]
fn the_hashing_steps_show_their_results_after_the_answer() {
    let before = "view: hash\nfollow: user:1\nkeys: foo\nhide: result";
    let mut tab = open("tutorial-6", &prediction(before, &["wait 1 s"], "hide: none"));
    assert_has(&drawn(&tab), "foo\nslot 12182");
    assert_hidden(&mut tab, &["10778", "7005"]);
    answer(&mut tab);
    for size in [LAPTOP, PHONE] {
        tab.session.page.stage_size = size;
        assert_has(&drawn(&tab), "user:1\nslot 10778");
        assert_has(&everything(&mut tab), "Master: 7002");
    }
}

#[test]
fn in_an_exercise_the_hashing_steps_follow_the_typed_keys() {
    let mut tab = open(
        "tutorial-6",
        "```view\nview: hash\nfollow: foo\n```\n```check\n- Done => promotions == 9\n```\n",
    );
    for (line, title) in [
        ("set {user:1}:a 1", "{user:1}:a is in slot 10778"),
        ("cluster keyslot bar", "bar is in slot 5061"),
    ] {
        tab.say(line);
        tab.skip(100);
        assert_eq!(tab.diagram().title, title);
    }
    assert_has(&drawn(&tab), "{user:1}:a\nslot 10778");
}

#[test]
fn the_ring_fills_with_the_ranges_of_the_typed_create() {
    let create = "$ redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003 127.0.0.1:7004 --cluster-yes";
    let before = "view: create\nonly: 7001 7002 7003 7004";
    let mut tab = open("by-hand", &prediction(before, &[create, "wait 9 s"], "step: slots"));
    assert_hidden(&mut tab, &["–", "7005"]);
    let places = nodes(&tab);
    answer(&mut tab);
    assert_has(&drawn(&tab), "4096–8191");
    assert_eq!(nodes(&tab), places);
}

#[test]
fn pairs_are_hidden_until_the_answer_in_every_picture() {
    for view in ["ring", "hosts", "create\nstep: draft", "create\nstep: final"] {
        let before = format!("view: {view}\nhide: replication");
        let mut tab = open("three-hosts", &prediction(&before, &["wait 1 s"], "hide: none"));
        assert_has(&everything(&mut tab), "host-2b");
        assert_hidden(&mut tab, &["of host"]);
        assert!(tab.view().stage.replication_lines.is_empty());
        answer(&mut tab);
        assert_has(&everything(&mut tab), "of host-1a");
    }
}

#[test]
fn votes_stay_on_the_ring_and_no_node_moves() {
    let mut tab = open(
        "tutorial-6",
        &prediction("keys: user:1", &["kill 7002", "wait 20 s"], "highlight: 7005"),
    );
    let seats = tab.view().stage.positions;
    assert_has(&tab.labels().join("\n"), "user:1\nslot 10778");
    assert_hidden(&mut tab, &["vote", "highlighted"]);
    answer(&mut tab);
    let stage = tab.view().stage;
    assert_eq!(stage.positions, seats);
    assert_has(&stage.aria_label, "7003 voted for 7005");
    assert_eq!(tab.labels().iter().filter(|it| it.contains("vote")).count(), 2);
    let highlighted = stage.discs.iter().filter(|it| it.class.contains("highlighted"));
    assert_eq!(highlighted.map(|it| &it.name).collect::<Vec<_>>(), ["7005"]);
}

#[test]
fn requests_can_be_drawn_before_slots_and_replicas_are_introduced() {
    let view = "view: requests\nhide: slots roles\nonly: 7001 7002 7003";
    let mut tab = open("tutorial-6", &prediction(view, &["$ set user:1 ada", "wait 1 s"], ""));
    answer(&mut tab);
    assert_has(&everything(&mut tab), "7002: user:1 \"ada\"");
    assert_hidden(&mut tab, &["lot", "10778", "MOVED", "master", "eplica", "7005"]);
}

#[test]
fn a_lost_write_is_marked_on_its_dead_master_and_no_node_moves() {
    let lines = [
        "partition 7002 | 7005",
        "$ redis-cli -p 7002 set user:1 new",
        "wait 1 s",
        "kill 7002",
        "wait 15 s",
        "$ redis-cli -p 7005 get user:1",
        "wait 1 s",
    ];
    for size in [LAPTOP, PHONE] {
        let mut tab = open("tutorial-6", &prediction("view: requests\nfollow: user:1", &lines, ""));
        tab.session.page.stage_size = size;
        let places = nodes(&tab);
        answer(&mut tab);
        assert_has(&drawn(&tab), "\"new\"\nlost");
        assert_eq!(nodes(&tab), places);
    }
}

#[test]
fn only_declared_nodes_are_controls() {
    for view in ["hosts", "slots", "beliefs", "requests"] {
        for (controls, count) in [("none", 0), ("nodes", if view == "slots" { 0 } else { 6 })] {
            let diagram =
                open("tutorial-6", &format!("```view\nview: {view}\ncontrols: {controls}\n```\n"))
                    .diagram();
            assert_eq!(
                diagram.targets.iter().filter(|it| !it.class.contains("static")).count(),
                count,
                "{view}"
            );
            assert!(diagram.buttons.is_empty() && diagram.slot_grid.is_none(), "{view}");
            assert!(!format!("{diagram:?}").contains("cursor"), "{view}");
        }
    }
}

#[test]
fn a_node_that_never_ran_is_not_called_a_replica() {
    let tab = open("tutorial-6\nstart: boot", "Text.\n");
    let discs = tab.view().stage.discs;
    assert_eq!(discs.iter().find(|it| it.name == "7001").expect("7001").aria_label, "7001, down");
}

#[test]
fn places_on_the_ring_do_not_reveal_future_roles() {
    let stage = open("tutorial-6\nstart: boot", "```view\nhide: roles\n```\n").view().stage;
    let on_ring = stage
        .discs
        .iter()
        .filter(|it| (it.at.distance(stage.ring.center) - stage.ring.radius).abs() < it.radius);
    assert_eq!(on_ring.count(), 6);
}

#[test]
fn every_picture_fits_above_a_prompt() {
    for view in ["requests", "hosts", "hash", "slots", "create"] {
        let mut tab = open(
            "three-hosts",
            &format!("```view\nview: {view}\nfollow: a\ncontrols: prompt\n```\n"),
        );
        for (size, caption) in [((848.0, 420.0), 56.0), ((390.0, 278.0), 26.0)] {
            tab.session.page.stage_size = size;
            let (width, height) = tab.diagram().size;
            assert!(width <= size.0 && height + caption <= size.1, "{view}: {width} × {height}");
        }
    }
}

#[test]
fn the_ring_shows_which_nodes_got_a_published_message() {
    for (line, receivers) in [("$ publish news a", 5), ("$ spublish news a", 1)] {
        let mut tab =
            open("tutorial-6", &prediction("highlight: 7005\nkeys: news", &[line, "wait 1 s"], ""));
        assert_has(&tab.labels().join("\n"), "replica of 7002");
        answer(&mut tab);
        let count = |note: &str| tab.labels().iter().filter(|it| *it == note).count();
        assert_eq!((count("published"), count("received")), (1, receivers));
    }
}

#[test]
fn beliefs_can_be_limited_to_some_nodes() {
    let mut tab = open("tutorial-6", "```view\nview: beliefs\nonly: 7002 7005\n```\n");
    assert_hidden(&mut tab, &["7001"]);
    assert_has(&tab.rows()[1], "master |");
}

#[test]
fn masters_stay_in_place_when_the_last_slot_is_assigned() {
    let begin = "```begin\n$ redis-cli -p 7001 cluster addslotsrange 0 999\n\
        $ redis-cli -p 7002 cluster addslotsrange 1000 16382\n$ redis-cli -p 7002 cluster meet 127.0.0.1 7001\nwait 6 s\n```\n";
    let task = prediction(
        "only: 7001 7002",
        &["$ redis-cli -p 7002 cluster addslots 16383", "wait 6 s"],
        "",
    );
    let mut tab = open("by-hand", &format!("{begin}{task}"));
    let seats = tab.view().stage.positions;
    answer(&mut tab);
    assert_eq!(tab.view().stage.positions, seats);
}

/// A part of a built-in lesson, counted from 1.
fn built_in(id: &str, part: usize) -> Tab {
    let (browser, session) = crate::lessons::begin(Lang::En, id);
    let mut tab = Tab { browser, session };
    for _ in 1..part {
        answer(&mut tab);
        tab.send(Message::Lessons(LessonsMessage::Next));
    }
    assert_eq!(tab.session.lessons.active.as_ref().map(|at| at.part + 1), Some(part));
    tab.session.page.stage_size = LAPTOP;
    tab
}

fn assert_drawn_and_listed(tab: &mut Tab, fact: &str) {
    for size in [LAPTOP, PHONE] {
        tab.session.page.stage_size = size;
        let all = if tab.view().diagram.is_some() { drawn(tab) } else { tab.labels().join("\n") };
        assert_has(&all, fact);
    }
    assert_has(&format!("{:?}", tab.tables()), fact);
}

#[test]
fn a_fact_of_the_result_appears_after_the_answer() {
    for (id, part, fact) in [
        ("why-three", 1, "knows 0 peers"),
        ("rolling", 1, "outage 5"),
        ("new-address", 1, "10.10.1.13"),
        ("pubsub", 1, "1 subscriber"),
        ("memory", 3, "re-added"),
        ("docker-ports", 3, "bus port 16379"),
        ("redis-and-valkey", 2, "waits 0 ms"),
    ] {
        let mut tab = built_in(id, part);
        assert_hidden(&mut tab, &[fact]);
        answer(&mut tab);
        assert_drawn_and_listed(&mut tab, fact);
    }
}

#[test]
fn a_fact_of_the_question_is_drawn_before_the_answer() {
    assert_drawn_and_listed(&mut built_in("memory", 1), "epoch 3");
    assert_drawn_and_listed(&mut built_in("replica-placement", 1), "10.10.1.12");
    assert_drawn_and_listed(&mut built_in("atomic-migration", 2), "receives snapshot");
}

#[test]
fn the_menu_begins_with_the_actions_that_repair_a_placement() {
    let mut tab = built_in("replica-placement", 3);
    let labels = crate::controls::failures_panel::labels(&mut tab, "host-1b");
    assert_eq!(labels, ["Replicate host-2a", "Replicate host-3a", "More…"]);
}

#[test]
fn the_ring_does_not_name_the_missing_slot() {
    let labels = built_in("slot-allocation", 3).labels();
    assert!(labels.contains(&"12000".into()) && !labels.concat().contains("16383"), "{labels:?}");
}

#[test]
fn the_ring_has_its_keys_unless_they_could_answer_a_question() {
    let begin = "```begin\nadd-keys user:1..300\nwait 5 s\n```\n";
    for (rest, dots) in [
        ("```check\n- Done => promotions == 9\n```\n", 300),
        ("```answer\n- How many? => keys(\"7001\")\n```\n", 0),
        ("```view\nhide: slots\n```\n", 0),
        ("```view\nview: data\nfollow: user:1\nhide: result\n```\n", 0),
    ] {
        let mut tab = open("tutorial-6", &format!("{begin}{rest}"));
        assert_eq!(tab.view().data.ring.expect("a ring").dots.len(), dots, "{rest}");
        assert_eq!(everything(&mut tab).contains("95 keys"), 0 < dots, "{rest}");
    }
}

fn run_line(tab: &mut Tab, line: &str) {
    does(&mut tab.browser, &mut tab.session, &[parse_article_line(line)], line);
}

#[test]
fn memory_fills_until_keys_are_refused() {
    let mut tab = built_in("course-servers", 1);
    assert_drawn_and_listed(&mut tab, "0%");
    run_line(&mut tab, "add-keys a:1..55");
    assert_drawn_and_listed(&mut tab, "55 keys");
    assert_drawn_and_listed(&mut tab, "50%");
    run_line(&mut tab, "add-keys b:1..99");
    assert_drawn_and_listed(&mut tab, "full");
    assert_eq!(tab.diagram().title, "Out of memory: 43 keys did not fit");
}

#[test]
fn the_slot_map_is_stale_until_the_next_write() {
    let mut tab = built_in("course-redirects", 1);
    assert_hidden(&mut tab, &["≠", "MOVED"]);
    run_line(&mut tab, "submit move slot=10778 target=7003");
    assert_has(&drawn(&tab), "7002\n7003\n≠");
    run_line(&mut tab, "submit write");
    tab.browser.wait(&mut tab.session, 5);
    assert_has(&drawn(&tab), "MOVED");
    assert_hidden(&mut tab, &["≠"]);
}

#[test]
fn a_master_without_a_majority_does_not_look_healthy() {
    let mut tab = built_in("zones", 1);
    assert_hidden(&mut tab, &["refuses"]);
    answer(&mut tab);
    assert_has(&drawn(&tab), "7003\nmaster\nrefuses");
}

#[test]
fn crossslot_is_explained_with_both_slots() {
    let mut tab = built_in("crossslot", 1);
    answer(&mut tab);
    assert_drawn_and_listed(&mut tab, "10778");
    assert_drawn_and_listed(&mut tab, "6777");
}

#[test]
fn a_dropped_key_is_drawn_without_the_command_of_the_setup() {
    let mut tab = built_in("ask", 2);
    run_line(
        &mut tab,
        "$ redis-cli -p 7003 cluster setslot 10778 node $(redis-cli -p 7003 cluster myid)",
    );
    run_line(&mut tab, "wait 2 s");
    assert_has(&drawn(&tab), "\"3\"\nlost");
    assert_hidden(&mut tab, &["MSET", "No slot map"]);
}

#[test]
fn two_masters_on_one_host_have_their_own_rows_on_a_phone() {
    let mut tab = built_in("machines", 3);
    tab.session.page.stage_size = PHONE;
    let places = nodes(&tab);
    let y = |name: &str| places.iter().find(|it| it.1 == name).expect("it is drawn").0.y;
    assert!(y("host-2a") + 40.0 < y("host-2b"));
}

/// A lesson on a phone of 390 x 664, where a task leaves the stage this height.
fn on_low_phone(lang: Lang, id: &str, height: f64) -> Tab {
    let (browser, mut session) = crate::lessons::begin(lang, id);
    session.page.stage_size = (PHONE.0, height);
    Tab { browser, session }
}

#[test]
fn on_a_low_phone_the_ring_has_its_slot_boundaries() {
    for lang in Lang::ALL {
        let mut tab = on_low_phone(lang, "challenge-big-tenant", 264.0);
        for height in [239.0, 264.0] {
            tab.session.page.stage_size.1 = height;
            let labels = tab.labels();
            assert!(
                ["5461", "10923"].iter().all(|it| labels.contains(&(*it).into())),
                "{labels:?}"
            );
        }
    }
}

#[test]
fn on_a_low_phone_both_keys_of_a_migrating_slot_are_drawn() {
    let mut tab = on_low_phone(Lang::Ko, "course-migration", 240.0);
    for line in
        ["wait 1 s", "submit move name=user:1", "submit move name={user:1}:cart", "submit finish"]
    {
        run_line(&mut tab, line);
        assert_has(&drawn(&tab), "user:1\n\"ada\"");
        assert_has(&drawn(&tab), "{user:1}:cart\n\"3\"");
        assert!(tab.diagram().size.1 <= 214.0, "it fits below the caption");
    }
}

#[test]
fn on_a_low_phone_the_client_keeps_its_name_and_a_drawn_node_replies() {
    let mut tab = on_low_phone(Lang::Ko, "course-writes", 240.0);
    run_line(&mut tab, "submit cut copies=0 connected=2");
    assert_has(&drawn(&tab), "클라이언트");
    assert_hidden(&mut tab, &["Standalone"]);
    let form = tab.view().lesson_input.expect("a form");
    let reply = form.exchanges[0].replies[0].0.as_str();
    assert!(["7002: OK", "7005: OK"].contains(&reply), "{reply}");
}

#[test]
fn by_default_the_picture_hides_the_answer_to_a_typed_question() {
    let slot =
        "```begin\n$ set user:1 paid\n```\n```answer\n- Which slot? => slot(\"user:1\")\n```\n";
    assert_hidden(&mut open("tutorial-6", slot), &["10778"]);
    let replica = "```answer\n- Which replica? => replica_of(\"7001\")\n```\n";
    assert!(open("tutorial-6", replica).view().stage.replication_lines.is_empty());
    let shown = open("tutorial-6", &format!("```view\nhide: none\n```\n{replica}"));
    assert_eq!(shown.view().stage.replication_lines.len(), 3);
}
