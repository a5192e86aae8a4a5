//! Pinned keys. `order:pen` is in slot 3558 of 7001, and `order:hat` in slot 6299 of 7002.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{Dialog, NarrationPace};
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::pins::{CopyRow, PinsMessage, PinsView};

pub(crate) fn strip(tab: &Tab) -> PinsView {
    tab.view().pins.expect("a key is pinned")
}

pub(crate) fn names(tab: &Tab) -> Vec<String> {
    tab.view().pins.into_iter().flat_map(|it| it.keys).map(|it| it.name).collect()
}

pub(crate) fn pin(tab: &mut Tab, key: impl Into<Vec<u8>>) {
    tab.send(Message::Keys(KeysMessage::Select(key.into())));
}

/// Returns the hops, once they are drawn.
pub(crate) fn send(tab: &mut Tab, message: PinsMessage) -> String {
    tab.send(Message::Pins(message));
    tab.send(view::finish_hops());
    view::hops(&tab.session)
}

pub(crate) fn write(tab: &mut Tab, value: &str) -> String {
    send(tab, PinsMessage::TypeValue(value.into()));
    send(tab, PinsMessage::Write)
}

/// The rows of the selected key.
pub(crate) fn rows(tab: &Tab) -> Vec<String> {
    let text = |row: CopyRow| {
        let nodes = row.nodes.into_iter().map(|it| it.tag.name);
        let words = nodes.chain([row.value, row.lost_value, row.state]);
        words.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
    };
    strip(tab)
        .keys
        .into_iter()
        .filter(|it| it.is_selected)
        .flat_map(|it| it.rows)
        .map(text)
        .collect()
}

fn unpaid() -> Tab {
    let mut tab = Tab::at("pin=order:pen");
    assert_eq!(rows(&tab), ["7001 (nil)", "7004 (nil)"]);
    assert_eq!(write(&mut tab, "unpaid"), "7001 SET order:pen, 7001 OK, 7004 copy");
    assert_eq!(rows(&tab), ["7001 unpaid", "7004 unpaid"]);
    tab
}

fn id(tab: &Tab, name: &str) -> String {
    tab.world().node_id(tab.node(name)).expect("it has run").to_string()
}

#[test]
fn a_write_on_a_cut_off_master_is_marked_as_lost_until_the_key_is_written_again() {
    let mut tab = unpaid();
    pin(&mut tab, "order:hat");
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    assert_eq!(names(&tab), ["order:pen", "order:hat"]);
    assert_eq!(write(&mut tab, "paid"), "7001 SET order:pen, 7001 OK, 7004 no copy");
    assert_eq!(rows(&tab), ["7001 paid", "7004 unpaid stale"]);
    assert_has(&format!("{:?}", tab.view().stage.labels), "paid on 7001 only");
    tab.skip(15_000);
    assert_eq!(rows(&tab), ["7004 unpaid paid lost", "7001 paid not the owner"]);
    tab.send(Message::Act(Action::Heal));
    tab.skip(20_000);
    assert_eq!(rows(&tab), ["7004 unpaid paid lost", "7001 unpaid"]);
    assert_has(&send(&mut tab, PinsMessage::Read(None)), r#"7004 "unpaid""#);
    write(&mut tab, "paid");
    assert_eq!(rows(&tab), ["7004 paid", "7001 paid"]);
}

#[test]
fn a_lagging_replica_returns_its_old_value_and_a_stopped_master_has_an_unknown_one() {
    let mut tab = unpaid();
    let [master, replica] = ["7001", "7004"].map(|it| tab.node(it));
    tab.send(Message::Act(Action::partition(
        PlaceSet::of([master]),
        PlaceSet::of([replica]),
        true,
    )));
    write(&mut tab, "paid");
    send(&mut tab, PinsMessage::Select("order:pen".into(), Some(replica)));
    tab.send(strip(&tab).read.and_then(|it| it.message).expect("Read"));
    tab.send(view::finish_hops());
    assert_eq!(view::hops(&tab.session), r#"7004 GET order:pen, 7004 stale: "unpaid""#);
    pin(&mut tab, "{order:pen}:receipt");
    write(&mut tab, "sent");
    assert_eq!(rows(&tab), ["7001 sent", "7004 (nil) missing"]);
    tab.kill("7001");
    assert_eq!(rows(&tab), ["7001 ? unknown", "7004 (nil) missing"]);
    assert_has(
        &send(&mut tab, PinsMessage::Read(None)),
        "MOVED → 7001, 7001 connect, 7001 no connection",
    );
}

#[test]
fn a_key_in_a_migrating_slot_is_shown_and_read_where_it_is() {
    let mut tab = unpaid();
    tab.say(&format!("redis-cli -p 7002 cluster setslot 3558 importing {}", id(&tab, "7001")));
    tab.say(&format!("redis-cli -p 7001 cluster setslot 3558 migrating {}", id(&tab, "7002")));
    assert_eq!(rows(&tab), ["7001 unpaid", "7004 unpaid"]);
    tab.say("redis-cli -p 7001 migrate 127.0.0.1 7002 order:pen 0 5000");
    assert_eq!(rows(&tab), ["7002 unpaid", "7001 (nil) moved", "7005 unpaid"]);
    assert_eq!(
        send(&mut tab, PinsMessage::Read(None)),
        r#"7001 GET order:pen, 7001 ASK → 7002, 7002 ASKING + GET, 7002 "unpaid""#
    );
    tab.kill("7002");
    assert_eq!(rows(&tab), ["7002 ? unknown", "7001 (nil) moved", "7005 unpaid"]);
}

#[test]
fn equal_replicas_share_a_row() {
    let mut tab = unpaid();
    tab.say("redis-cli -p 7004 config set cluster-allow-replica-migration no");
    tab.say("redis-cli -p 7005 config set cluster-allow-replica-migration no");
    tab.say(&format!("redis-cli -p 7005 cluster replicate {}", id(&tab, "7001")));
    tab.skip(10_000);
    assert_eq!(rows(&tab), ["7001 unpaid", "7004 7005 unpaid"]);
}

#[test]
fn other_types_and_long_or_binary_values_are_summarized() {
    let mut tab = unpaid();
    for (line, value, reply) in [
        ("rpush order:pen a b", "list of 2", r#"["a", "b"]"#),
        ("hset order:pen a b", "hash of 1", r#"["a", "b"]"#),
        (r#"set order:pen "\xff\x00""#, "binary, 2 B", r#""\xff\x00""#),
        ("set order:pen abcdefghijklmnopqrstuvwxyz", "abcdefgh… 26 B", "abcdefghijklm"),
        ("set order:pen (nil)", r#""(nil)""#, r#""(nil)""#),
        ("set order:pen soon px 1", "(nil)", "(nil)"),
    ] {
        send(&mut tab, PinsMessage::Delete("order:pen".into()));
        tab.say(line);
        tab.send(view::finish_hops());
        assert_eq!(rows(&tab), [format!("7001 {value}"), format!("7004 {value}")]);
        assert_has(&send(&mut tab, PinsMessage::Read(None)), reply);
        assert_eq!(strip(&tab).write.and_then(|it| it.message).is_some(), line.starts_with("set"));
    }
}

#[test]
fn a_fourth_pin_replaces_the_oldest_and_pinning_does_nothing_to_the_run() {
    let mut tab = unpaid();
    let before = tab.session.bug_report_link();
    for key in ["a", "b", "a", "c"] {
        pin(&mut tab, key);
    }
    assert_eq!(names(&tab), ["a", "b", "c"]);
    for key in ["a", "b", "c"] {
        tab.send(Message::Pins(PinsMessage::Unpin(key.into())));
    }
    assert_eq!((tab.view().pins, tab.session.bug_report_link()), (None, before));
}

#[test]
fn pins_are_in_the_address_and_the_shared_link_and_stay_with_their_lab() {
    let mut tab = unpaid();
    pin(&mut tab, "a b");
    let query = "?pin=order:pen%20%22a%20b%22";
    assert_eq!(tab.view().navigation.query, query);
    tab.send(PageMessage::Dialog(Some(Dialog::Share)));
    assert_has(&tab.view().share.and_then(|it| it.link).expect("a link"), query);
    let mut tab = tab.reopened();
    let pairs = vec![("pin".into(), "order:pen \"a b\"".into())];
    tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
    assert_eq!(rows(&tab), ["7001 unpaid", "7004 unpaid"]);
    tab.send(ProjectMessage::OpenLab("three-masters".into()));
    tab.browser.settle(&mut tab.session);
    assert_eq!(tab.view().pins, None);
    tab.send(UndoMessage::Undo);
    assert_eq!(names(&tab), ["order:pen", "\"a b\""]);
    assert_eq!(names(&crate::controls::keys_panel::embed(&[("pin", "a:1..2")])), ["a:1", "a:2"]);
    for query in ["pin=a b c d", "pin=\"open"] {
        assert_has(&Tab::at(query).view().notice.expect(query), "“pin”");
    }
}

#[test]
fn a_tag_on_a_small_ring_never_stands_alone() {
    let mut tab = Tab::at("keys=user:1..300 {shop}:1..40");
    tab.skip(2_000);
    for height in [230.0, 260.0, 290.0, 320.0] {
        tab.session.page.stage_size = (390.0, height);
        let labels = tab.view().stage.labels;
        assert!(labels.iter().all(|it| it.lines.last().is_none_or(|it| it.text != "{shop}")));
    }
}

#[test]
fn a_return_to_the_plain_address_finds_the_pins() {
    let mut tab = unpaid().reopened();
    tab.navigate(Navigation::Start(Vec::new(), NarrationPace::Quick));
    assert_eq!(rows(&tab), ["7001 unpaid", "7004 unpaid"]);
}
