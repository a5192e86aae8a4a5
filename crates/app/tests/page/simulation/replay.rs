//! Tests replaying a run with one thing changed, such as a client option or the node timeout.

use crate::tab::{Tab, assert_has};
use slotlab_common::model::Profile;
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::application::{ApplicationMessage, ReplayMessage};
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{
    Message, Navigation, PlaybackMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::replay::ReplayView;

const CLUSTER: usize = 0;
const APPLICATION: usize = 1;

fn shown(tab: &Tab) -> ReplayView {
    tab.view().replay.expect("a replay is open")
}

fn replay(tab: &mut Tab, change: &str) -> ReplayView {
    tab.send(ReplayMessage::Change(change.into()));
    tab.send(Message::Frame { elapsed: 0 });
    assert!(shown(tab).is_computing, "one frame does only a piece");
    tab.finish_replay();
    shown(tab)
}

/// In seconds, for the original and the replay; infinite without a recovery.
fn downtimes(tab: &Tab, row: usize) -> [f64; 2] {
    [0, 1].map(|run| match &shown(tab).runs[run].rows[row] {
        row if row.is_ongoing => f64::INFINITY,
        row => row.downtime.trim_end_matches(" s").parse().expect("seconds"),
    })
}

fn failed_over(mut tab: Tab) -> Tab {
    tab.kill("7002");
    tab.skip(12_000);
    tab
}

#[test]
fn two_options_fix_lettuce_and_undo_takes_them_back_one_by_one() {
    let mut tab = failed_over(Tab::writing("lettuce:6.8"));
    tab.set_client_option("RedisURI.timeout", "1 s");
    assert!(downtimes(&tab, APPLICATION)[1].is_infinite());
    tab.set_client_option("enablePeriodicRefresh", "5 s");
    assert_eq!(shown(&tab).runs[0].rows[APPLICATION].downtime, "over 120 s");
    assert!((downtimes(&tab, CLUSTER)[1]..20.0).contains(&downtimes(&tab, APPLICATION)[1]));
    assert_has(&tab.panel().snippet.expect("a snippet").code, "5");
    assert_eq!(tab.running_clients(), ["lettuce:6.8"]);
    let (fixed, now) = (shown(&tab).runs, tab.world().now());
    tab.send(ReplayMessage::ShowOnStage(true));
    assert_eq!(
        (tab.panel().title, tab.world().now()),
        ("Your application is writing again.".into(), now)
    );
    for msg in [Message::Undo(UndoMessage::Undo), Message::Undo(UndoMessage::Undo)] {
        assert!(tab.view().replay.is_some());
        tab.send(msg);
    }
    assert_eq!((tab.view().replay, tab.running_clients()), (None, vec!["lettuce:6.8".into()]));
    tab.send(UndoMessage::Redo);
    tab.send(UndoMessage::Redo);
    tab.finish_replay();
    assert_eq!(shown(&tab).runs, fixed);
}

#[test]
fn a_replay_without_a_difference_is_the_same_run() {
    let mut tab = Tab::writing("jedis");
    tab.say("set b 1");
    let mut tab = failed_over(tab);
    replay(&mut tab, "client:jedis");
    let original = fingerprint(tab.world(), &[]);
    tab.send(ReplayMessage::ShowOnStage(true));
    assert_eq!(fingerprint(tab.world(), &[]), original);
}

#[test]
fn the_node_timeout_changes_the_downtime_even_if_a_command_had_set_it() {
    for is_typed in [false, true] {
        let mut tab = Tab::new();
        if is_typed {
            tab.say("redis-cli --cluster call 127.0.0.1:7001 config set cluster-node-timeout 6000");
        }
        let mut tab = failed_over(tab);
        assert!(replay(&mut tab, "node-timeout:15000").notes.is_empty());
        let [original, longer] = downtimes(&tab, CLUSTER);
        assert!(original < 12.0 && (15.0..26.0).contains(&longer), "{original} {longer}");
    }
}

#[test]
fn switching_the_version_offers_the_failure_on_that_version() {
    for (name, label) in [("valkey:9.1", "Valkey 9.1"), ("redis:8.8", "Redis 8.8")] {
        let mut tab = failed_over(Tab::new());
        tab.send(ProjectMessage::SetServerVersion(name.into()));
        let offer = tab.view().offers.on_new_version;
        tab.choose_entry(offer.as_slice(), &format!("Replay the last failure on {label}"));
        let runs = shown(&tab).runs;
        assert_eq!([&runs[0].setting, &runs[1].setting], ["Redis 7.0", label]);
        assert_has(&runs[1].rows[CLUSTER].outcome, "takes over");
        tab.send(ReplayMessage::ContinueInReplay);
        assert!(!tab.session.is_changed());
        assert_eq!(
            tab.reopened().world().spec().profiles(),
            [name.parse::<Profile>().expect(name)]
        );
    }
}

#[test]
fn writes_are_lost_only_on_the_side_of_the_isolated_master() {
    let mut tab = Tab::writing("default");
    tab.mark(&["7001"]);
    tab.send(Message::Partition(PartitionMessage::Apply));
    let runs = replay(&mut tab, "other-side").runs;
    assert_eq!([0, 1].map(|run| runs[run].rows[CLUSTER].outcome.contains("lost")), [false, true]);
}

#[test]
fn an_action_that_cannot_be_repeated_is_named() {
    let mut tab = failed_over(Tab::new());
    while tab.world().packets().is_empty() {
        tab.send(PlaybackMessage::Seek(tab.world().next_event_time().expect("an event")));
    }
    tab.send(Message::Act(Action::DropPacket(tab.world().packets()[0].0.id)));
    let notes = replay(&mut tab, "node-timeout:2000").notes;
    assert_has(&notes[0], "1 action could not be replayed");
    assert_has(&notes[0], "packet");
}

#[test]
fn the_original_is_saved_and_the_address_brings_the_replay_back() {
    let mut tab = failed_over(Tab::new());
    let runs = replay(&mut tab, "client:jedis").runs;
    tab.send(ReplayMessage::Watch);
    assert_eq!(tab.running_clients(), ["jedis:7.5"]);
    assert_has(&tab.view().navigation.query, "replay=client:jedis:7.5");
    let mut tab = tab.reopened();
    assert!(tab.running_clients().is_empty());
    let pairs = vec![("replay".into(), "client:jedis:7.5".into())];
    tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
    tab.finish_replay();
    assert_eq!(shown(&tab).runs, runs);
}

#[test]
fn acting_in_the_replay_continues_it_and_undo_returns_to_the_original() {
    let mut tab = failed_over(Tab::new());
    replay(&mut tab, "client:jedis");
    tab.send(ReplayMessage::ShowOnStage(true));
    tab.kill("7003");
    assert_eq!((tab.view().replay, tab.running_clients().len()), (None, 1));
    tab.send(UndoMessage::Undo);
    assert!(tab.world().node(tab.node("7003")).is_some());
    tab.send(UndoMessage::Undo);
    assert!(tab.running_clients().is_empty() && tab.world().node(tab.node("7002")).is_none());
}

#[test]
fn what_if_compares_the_same_values() {
    for change in ["node-timeout:2000", "client:lettuce:6.8,RedisURI.timeout=1s"] {
        let mut tab = failed_over(Tab::writing("lettuce:6.8"));
        replay(&mut tab, change);
        tab.send(ReplayMessage::Compare);
        assert_has(&tab.view().navigation.query, "case=lose:node:7002");
        assert!(tab.world().node(tab.node("7002")).is_some(), "it copies the healthy cluster");
    }
}

#[test]
fn a_replay_does_not_rewind_the_original() {
    let mut tab = failed_over(Tab::writing("jedis"));
    tab.skip(150_000);
    let now = tab.world().now();
    replay(&mut tab, "node-timeout:2000");
    tab.send(ReplayMessage::Close);
    assert_eq!(tab.world().now(), now);
}

#[test]
fn the_options_of_a_replay_survive_a_closed_tab() {
    let mut tab = failed_over(Tab::writing("lettuce:6.8"));
    tab.set_client_option("RedisURI.timeout", "1 s");
    let (code, runs) = (tab.panel().snippet.expect("a snippet").code, shown(&tab).runs);
    let mut tab = tab.reopened();
    tab.send(ApplicationMessage::Show(true));
    assert_eq!(tab.panel().snippet.expect("a snippet").code, code);
    tab.choose_entry(&tab.panel().actions, "Replay with one change");
    assert_eq!(shown(&tab).runs, runs);
}

#[test]
fn with_a_library_the_first_replay_tries_stricter_options() {
    let mut tab = failed_over(Tab::writing("lettuce:6.8"));
    tab.choose_entry(&tab.panel().actions, "Replay with one change");
    assert_has(&shown(&tab).runs[1].setting, "enablePeriodicRefresh");
    assert!(downtimes(&tab, APPLICATION)[1] < 20.0);
}

#[test]
fn a_replay_without_full_coverage_keeps_the_other_masters_serving() {
    let mut tab = failed_over(Tab::new());
    let shown = replay(&mut tab, "full-coverage:no");
    assert!(
        shown.notes.is_empty() && format!("{shown:?}").contains("cluster-require-full-coverage no")
    );
    tab.send(ReplayMessage::ContinueInReplay);
    let services = tab.session.run.as_ref().expect("it runs").timeline().availability();
    let least =
        services.iter().skip_while(|it| it.1.served() < 16_384).map(|it| it.1.served()).min();
    assert_eq!(least, Some(16_384 - 5_462));
}
