//! The card "Why is it down?": its causes, and remedies that do what it says.

use crate::tab::{Tab, assert_has};
use slotlab_app::backend::{Backend, HostMetrics};
use slotlab_app::formats::{Assignment, Handout};
use slotlab_app::inspect;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::FrameCadence;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    Message, PageMessage, PlaybackMessage, ProjectMessage, Request, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::diagnosis::{
    CardView, DiagnosisMessage, RemediesView, RemedyResult, RemedyRow,
};
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use std::sync::atomic::{AtomicU64, Ordering};

/// The default lab with 300 keys, so many seconds after two masters without persistence were killed.
fn without_majority(seconds: u64) -> Tab {
    let mut tab = Tab::new();
    for name in ["7001", "7002"] {
        let argv = ["config", "set", "appendonly", "no", "save", ""].map(str::to_owned).to_vec();
        tab.send(Message::Act(Action::Command { node: tab.node(name), argv }));
    }
    tab.skip(100);
    tab.send(Message::Keys(KeysMessage::AddPattern("user:1..300".into())));
    tab.skip(5000);
    tab.kill("7001");
    tab.kill("7002");
    tab.skip(seconds * 1000);
    tab
}

fn send(tab: &mut Tab, message: DiagnosisMessage) {
    tab.send(Message::Diagnosis(message));
}

#[track_caller]
fn card(tab: &Tab) -> CardView {
    tab.view().diagnosis.expect("something is wrong").card.expect("the card is open")
}

#[track_caller]
fn remedies(tab: &Tab) -> RemediesView {
    card(tab).remedies.expect("remedies are offered")
}

fn tried(tab: &mut Tab) -> Vec<RemedyRow> {
    inspect::try_remedies(&mut tab.session);
    remedies(tab).rows
}

#[track_caller]
fn row<'a>(rows: &'a [RemedyRow], title: &str) -> &'a RemedyRow {
    rows.iter().find(|it| it.title == title).unwrap_or_else(|| panic!("no {title}: {rows:#?}"))
}

fn is_trying(tab: &Tab) -> bool {
    remedies(tab).rows.iter().all(|it| it.label == "Trying…")
}

/// The keys that are served and lost ten seconds later.
fn keys_later(tab: &mut Tab) -> (u64, u64) {
    tab.skip(10_000);
    let totals = tab.view().data.totals;
    (totals.served, totals.lost)
}

#[test]
fn after_75_seconds_without_a_majority_each_remedy_does_what_the_card_says() {
    let mut tab = without_majority(75);
    assert_has(&card(&tab).findings[0].cause, "2 of 3 masters");
    assert!(is_trying(&tab));
    assert_has(&tried(&mut tab)[0].title, "without a vote");
    for (title, label, keys, undo) in [
        ("Start 7001 only", "Still down", (0, 95), "7001"),
        ("Start both masters", "Loses 196 keys", (104, 196), "7001, 7002"),
        ("Promote both without a vote", "Works", (300, 0), "2 commands"),
    ] {
        let remedy = row(&tried(&mut tab), title).clone();
        assert_eq!(remedy.label, label);
        send(&mut tab, DiagnosisMessage::Select(remedy.id));
        send(&mut tab, DiagnosisMessage::Apply(remedy.id));
        assert_eq!(keys_later(&mut tab), keys, "{title}");
        assert_has(&tab.view().undo.undo.expect("it can be undone"), undo);
        tab.send(UndoMessage::Undo);
        assert_eq!(tab.view().data.totals.unavailable, 300, "one Undo takes back {title}");
    }
    tab.send(UndoMessage::Redo);
    let mut other = Tab::new();
    other.send(ShareMessage::Open(tab.session.recording().expect("it runs").to_link()));
    other.browser.settle(&mut other.session);
    assert_eq!((other.view().data.totals.served, other.view().diagnosis), (300, None));
}

#[test]
fn next_does_not_deny_a_recovery_that_is_under_way() {
    let mut tab = without_majority(75);
    let id = row(&tried(&mut tab), "Start both masters").id;
    send(&mut tab, DiagnosisMessage::Apply(id));
    for _ in 0..100 {
        tab.send(PlaybackMessage::Next);
        if tab.world().availability().served() == 16384 {
            return;
        }
        assert_eq!(tab.view().notice, None);
        tab.skip(500);
    }
    panic!("the cluster did not recover");
}

#[test]
fn an_ordinary_failover_opens_the_card_only_on_request() {
    let mut tab = Tab::new();
    tab.kill("7001");
    for _ in 0..50 {
        tab.skip(200);
        assert!(tab.view().diagnosis.is_none_or(|it| it.card.is_none() && !it.has_button));
    }
    tab.kill("7002");
    send(&mut tab, DiagnosisMessage::Open);
    assert_has(&card(&tab).findings[0].cause, "7002");
}

#[test]
fn every_tab_has_the_diagnosis_and_show_changes_nothing() {
    let mut tab = without_majority(10);
    tab.send(PageMessage::Lang(Lang::Ko));
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
    assert!(
        tab.view().diagnosis.is_some_and(|it| it.card.is_some() && it.title == "왜 멈췄을까요?")
    );
    let evidence = |tab: &Tab| card(tab).findings[0].evidence[0].clone();
    let (before, id) = (tab.session.recording(), evidence(&tab).id);
    send(&mut tab, DiagnosisMessage::Show(Some(id)));
    let output = evidence(&tab).output.expect("it is shown");
    assert_has(&output, "127.0.0.1:7003> CLUSTER NODES\n");
    assert_has(&output, "master,fail?");
    assert_eq!(tab.session.recording(), before);
}

#[test]
fn results_follow_time_and_changes_and_keep_the_selection() {
    let mut tab = without_majority(10);
    let rows = tried(&mut tab);
    let early = row(&rows, "Start 7001 only");
    assert_eq!(early.label, "Loses 95 keys");
    send(&mut tab, DiagnosisMessage::Select(early.id));
    tab.skip(2000);
    assert_eq!(remedies(&tab).rows, rows, "they stay while they are refreshed");
    assert_has(&remedies(&tab).moment, "made at");
    tab.skip(65_000);
    assert!(is_trying(&tab));
    send(&mut tab, DiagnosisMessage::Apply(early.id));
    assert_eq!(row(&tried(&mut tab), "Start 7001 only").label, "Still down");
    assert_has(&remedies(&tab).notice, "Nothing was done");
    assert!(tab.world().node(tab.node("7001")).is_none());
    assert_eq!(remedies(&tab).selected, Some(early.id));
    tab.kill("7004");
    assert!(is_trying(&tab));
}

#[test]
fn a_press_while_time_runs_takes_effect_once_this_moment_was_tried() {
    let mut tab = without_majority(10);
    let best = tried(&mut tab)[0].id;
    tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto.step(true)));
    tab.play(1);
    send(&mut tab, DiagnosisMessage::Apply(best));
    assert_has(&remedies(&tab).notice, "Trying");
    inspect::try_remedies(&mut tab.session);
    assert_eq!(keys_later(&mut tab), (300, 0));
}

#[test]
fn a_watched_copy_leaves_the_run_as_it_was_even_after_a_reload() {
    let mut tab = without_majority(10);
    let (before, undo) = (tab.session.recording(), tab.view().undo.undo);
    for reloads in [false, true] {
        let id = row(&tried(&mut tab), "Start both masters").id;
        send(&mut tab, DiagnosisMessage::Watch(id));
        tab.browser.settle(&mut tab.session);
        assert_eq!(keys_later(&mut tab), (104, 196));
        assert!(!crate::session::card::card(&tab).is_tour);
        let (title, back) = tab.view().hints.watching.expect("there is a way back");
        assert_has(&title, "Start both masters");
        if reloads {
            tab = tab.reopened();
        } else {
            tab.send(back.message.expect("it is enabled"));
            assert_eq!(remedies(&tab).selected, Some(id));
        }
        assert_eq!((&tab.session.recording(), &tab.view().undo.undo), (&before, &undo));
    }
}

#[test]
fn the_backend_tries_remedies_in_slices_while_time_is_paused() {
    static WALL: AtomicU64 = AtomicU64::new(0);
    let gauges = HostMetrics {
        wall_clock_us: || WALL.fetch_add(20_000, Ordering::Relaxed),
        memory_bytes: || 0,
    };
    let (mut backend, mut update) = Backend::new(without_majority(10).session, gauges);
    let mut frames = 0;
    while update.cadence == FrameCadence::Immediate && frames < 10_000 {
        update = backend.handle(Request::Message(Message::Frame { elapsed: 1000 }));
        frames += 1;
    }
    assert!(1 < frames && update.cadence == FrameCadence::Idle);
    let sent = update.changes.diagnosis.unpack().flatten().and_then(|it| it.card?.remedies);
    assert_eq!(sent.expect("the last frame is drawn").rows[0].result, RemedyResult::Works);
}

#[test]
fn remedies_wait_for_the_rest_of_the_program_and_start_without_a_press() {
    let mut session = without_majority(10).session;
    session.is_program_partial = true;
    let (mut backend, mut update) =
        Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 });
    let card = update.changes.diagnosis.unpack().flatten().and_then(|it| it.card).expect("a card");
    assert!(card.remedies.is_none() && backend.set_partial(true));
    assert_has(&card.notes.concat(), "once the rest of the simulator has loaded");
    assert!(!backend.set_partial(false));
    for _ in 0..10 {
        if update.cadence != FrameCadence::Idle {
            update = backend.handle(Request::Message(Message::Frame { elapsed: 1000 }));
        }
    }
    let sent = update.changes.diagnosis.unpack().flatten().and_then(|it| it.card?.remedies);
    assert_eq!(sent.expect("they were tried").rows[0].result, RemedyResult::Works);
}

fn pasted(listing: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Text(listing.into())));
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Open));
    tab
}

#[test]
fn one_view_gets_the_collecting_command_even_after_another_action() {
    let mut tab =
        pasted(include_str!("../../../../../tests/cases/pasted/two-candidates/state.txt"));
    let first = card(&tab);
    assert!(!first.findings[0].evidence[0].has_output, "a simulated reply is not the user's");
    assert_has(&first.next_step.concat(), "TAKEOVER");
    tab.kill("10.4.1.9");
    tab.skip(1000);
    for card in [first, card(&tab)] {
        assert!(card.remedies.is_none());
        assert_has(&card.command.expect("a command"), "10.4.1.7:6379");
    }
}

#[test]
fn a_fault_that_the_copy_lacks_opens_the_card() {
    for (listing, cause) in [
        (
            include_str!("../../../../../tests/cases/pasted/failed-save/state.txt"),
            "10.4.8.1 could not write",
        ),
        (
            include_str!("../../../../../tests/cases/pasted/split-network/state.txt"),
            "network partition",
        ),
    ] {
        let mut tab = pasted(listing);
        tab.skip(30_000);
        let card = card(&tab);
        assert_has(&card.findings[0].cause, cause);
        assert!(card.remedies.is_none() && card.command.is_none(), "{card:?}");
    }
}

#[test]
fn remedies_for_a_large_listing_wait_for_a_press() {
    let text = include_str!("../../../../../tests/cases/what-if/faults/crash-during-reshard.txt");
    let peer = text.split_once("-<-").expect("an open slot").1.split_at(40).0;
    let open: Vec<String> = (0..101).map(|slot| format!("[{slot}-<-{peer}]")).collect();
    let mut tab = pasted(&text.replacen(" [", &format!(" {} [", open.join(" ")), 1));
    assert!(card(&tab).offers_trials && card(&tab).remedies.is_none());
    send(&mut tab, DiagnosisMessage::Try);
    assert!(!card(&tab).offers_trials && is_trying(&tab));
}

#[test]
fn a_broken_listing_opens_with_the_card_in_its_own_addresses() {
    let listing = include_str!("../../../../../tests/cases/what-if/faults/two-frozen.txt");
    let mut tab = pasted(&listing.replace("127.0.1.", "10.9.8."));
    let best = tried(&mut tab)[0].id;
    send(&mut tab, DiagnosisMessage::Select(best));
    let view = remedies(&tab);
    assert_has(&view.commands.join("\n"), "10.9.8.4");
    let labels = format!("{:?}", tab.view().stage.labels);
    assert!(labels.contains("keys unknown") && !labels.contains("0 keys"), "{labels}");
    send(&mut tab, DiagnosisMessage::Apply(best));
    send(&mut tab, DiagnosisMessage::Open);
    assert!(card(&tab).remedies.is_none(), "with the command in flight, even waiting would work");
    tab.skip(30_000);
    assert_eq!(tab.world().availability().served(), 16384);
}

#[test]
fn an_exercise_has_the_cause_and_no_remedies() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("exercise-planned-failover".into())));
    for master in tab.world().availability().owners().into_iter().take(2) {
        tab.send(Message::Act(Action::KillProcess(master)));
    }
    tab.skip(10_000);
    assert!(tab.session.lessons.active.is_some());
    assert!(tab.view().diagnosis.expect("it is down").has_button);
    send(&mut tab, DiagnosisMessage::Open);
    assert_has(&card(&tab).findings[0].cause, "2 of 3 masters");
    assert_eq!(card(&tab).remedies, None);
    tab.send(LessonScreenMessage::OpenInPlayground);
    send(&mut tab, DiagnosisMessage::Open);
    assert!(tab.session.lessons.active.is_none() && card(&tab).remedies.is_none());
}

#[test]
fn a_withheld_solution_is_no_remedy_in_a_reloaded_copy() {
    let mut homework =
        Assignment::new("Week", vec![Handout::BuiltIn("challenge-no-majority".into())]);
    homework.withholds_solutions = true;
    let (browser, session) =
        crate::classroom::hand_ins::student(&homework.to_link(), "Ada", Lang::En);
    let mut tab = Tab { browser, session };
    tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(0))));
    tab.send(LessonScreenMessage::OpenInPlayground);
    let mut tab = tab.reopened();
    send(&mut tab, DiagnosisMessage::Open);
    assert_eq!(card(&tab).remedies, None);
    assert_has(&card(&tab).notes.concat(), "withholds solutions");
    tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Leave)));
    assert!(card(&tab).remedies.is_some());
}

#[test]
fn reassigning_a_dead_shard_is_no_migration() {
    let mut tab = Tab::new();
    tab.send(Message::Keys(KeysMessage::AddPattern("user:1..30".into())));
    tab.skip(5000);
    tab.kill("7004");
    tab.kill("7001");
    tab.skip(20_000);
    let rows = tried(&mut tab);
    let forget = row(&rows, "Forget 7001 and reassign the slots");
    assert_has(&forget.details[0], "count as lost");
    send(&mut tab, DiagnosisMessage::Apply(forget.id));
    tab.skip(10_000);
    assert_eq!(tab.world().availability().served(), 16384);
    assert!(tab.view().nodes_panel.is_none(), "the tab Nodes would count its keys as moved");
}

#[test]
fn a_listing_without_a_majority_is_neither_empty_nor_half_healthy() {
    let mut tab =
        pasted(include_str!("../../../../../tests/cases/pasted/two-masters-one-down/state.txt"));
    assert_has(&card(&tab).notes.concat(), "stop serving too");
    assert_has(&format!("{:?}", tab.view().data), "A listing shows no keys");
    tab.skip(30_000);
    assert_eq!(tab.world().availability().served(), 0);
}
