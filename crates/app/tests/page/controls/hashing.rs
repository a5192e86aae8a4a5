//! The topic "Hash a key". Slots and counts were checked against Redis 7.0.15.

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{Upload, UploadError};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage, ProjectMessage};
use slotlab_ui_protocol::page::{Dialog, Topic};
use slotlab_ui_protocol::view::hashing::{HashView, KeyListView};

struct Tab(Browser, Session);

impl Tab {
    fn new() -> Tab {
        Tab::of(Browser::new())
    }
    fn of(mut browser: Browser) -> Tab {
        let session = browser.load();
        Tab(browser, session)
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.0.send(&mut self.1, msg);
    }
    fn hash(&mut self, msg: HashMessage) -> HashView {
        self.send(Message::Hash(msg));
        view::of(&self.1).hashing.expect("the topic is open")
    }
    fn show(&mut self, key: &str) -> HashView {
        self.hash(HashMessage::Show(key.into()))
    }
    fn list(&mut self, msg: HashMessage) -> KeyListView {
        self.hash(HashMessage::OpenList(true));
        self.hash(msg);
        view::of(&self.1).key_list.expect("the list is open")
    }
    /// The number of keys on each master with slots.
    fn stored(&self) -> Vec<usize> {
        let world = self.1.run.as_ref().expect("it runs").world();
        let count = |ix| world.node(ix).expect("it runs").keyspace().by_age().len();
        world.availability().owners().into_iter().map(count).collect()
    }
}

fn counts(list: &KeyListView) -> Vec<String> {
    list.masters.iter().map(|row| format!("{} {}", row.master.name, row.keys)).collect()
}

#[test]
fn each_step_from_the_key_to_its_master_is_shown() {
    let mut tab = Tab::new();
    assert_eq!(view::of(&tab.1).hashing, None, "a first visit opens on the failover");
    let steps = tab.show("{user42}:cart");
    assert_eq!(steps.parts, ["{", "user42", "}:cart"]);
    assert_eq!(steps.bytes.iter().map(|it| it.value).collect::<Vec<_>>(), b"user42");
    assert_eq!((steps.checksum, steps.bytes[5].checksum, steps.slot), (0x7976, 0x7976, 14710));
    assert_eq!(steps.aria_label, "slot 14710: 7003 serves slots 10923–16383");
    assert_eq!(view::of(&tab.1).stage.keys[0].slot, 14710);
    assert_eq!(tab.stored(), [0, 0, 0], "nothing is written");
}

#[test]
fn the_typed_key_is_there_after_the_tab_was_closed() {
    let mut tab = Tab::new();
    tab.hash(HashMessage::Key(0, "order:7".into()));
    assert_eq!(Tab::of(tab.0).hash(HashMessage::Select(0)).keys[0].0, "order:7");
}

#[test]
fn odd_braces_the_empty_key_and_hangul_are_explained() {
    let mut tab = Tab::new();
    for (key, hashed, slot, note) in [
        ("foo", "foo", 12182, "No hash tag."),
        ("", "", 0, "The empty key"),
        ("foo{}{bar}", "foo{}{bar}", 8363, "braces are empty"),
        ("foo{{bar}}zap", "{bar", 4015, "do not nest"),
        ("foo{bar}{zap}", "bar", 5061, "first pair"),
        ("}{foo", "}{foo", 3840, "not closed"),
    ] {
        let steps = tab.show(key);
        assert_eq!((steps.parts[1].as_str(), steps.slot), (hashed, slot), "{key}");
        assert!(steps.tag_note.contains(note), "{key}: {}", steps.tag_note);
    }
    tab.send(PageMessage::Lang(Lang::Ko));
    let steps = tab.show("키{사용자}");
    assert_eq!((steps.parts[1].as_str(), steps.bytes.len()), ("사용자", 9));
    assert_eq!([0, 1].map(|index| steps.bytes[index].character), [Some('사'), None]);
    assert!(steps.bytes_note.contains("3바이트"));
}

#[test]
fn keys_may_be_used_together_only_in_one_slot() {
    let mut tab = Tab::new();
    assert_eq!(tab.show("{foo}:a").multi_key_note, None);
    tab.hash(HashMessage::Add);
    for (other, is_allowed, why) in
        [("foo", true, "slot 12182"), ("bar", false, "different slots"), ("a", false, "one master")]
    {
        let together =
            tab.hash(HashMessage::Key(1, other.into())).multi_key_note.expect("two keys");
        assert!(together.0 == is_allowed && together.1.contains(why), "{together:?}");
    }
    assert_eq!(tab.hash(HashMessage::Remove(0)).keys, [("a".to_owned(), 15495)]);
}

#[test]
fn the_master_follows_a_failover_and_the_slot_stays() {
    let mut tab = Tab::new();
    tab.show("bar");
    tab.send(Message::Act(Action::KillProcess(ContainerIx(0))));
    assert!(tab.show("bar").master_note.contains("not serving"));
    let later = tab.1.run.as_ref().expect("it runs").world().now().plus_micros(30_000_000);
    tab.send(PlaybackMessage::Seek(later));
    assert_eq!(tab.show("bar").aria_label, "slot 5061: 7004 serves slots 0–5460");
    tab.send(ProjectMessage::OpenLab("by-hand".into()));
    assert_eq!(tab.show("bar").master_note, "No master serves this slot.");
    let list = tab.list(HashMessage::Sample);
    assert_eq!(
        (counts(&list), list.growth, list.write),
        (vec!["unassigned 1,000".into()], None, None)
    );
}

#[test]
fn a_list_shows_its_distribution_and_is_written_as_shown() {
    let mut tab = Tab::new();
    let list = tab.list(HashMessage::Sample);
    assert_eq!(counts(&list), ["7001 313", "7002 268", "7003 419"]);
    let fullest = list.fullest.iter().map(|it| format!("{} {} {}", it.slot, it.label, it.keys));
    assert_eq!(
        fullest.collect::<Vec<_>>(),
        ["13876 {shop1} 150", "1623 {shop2} 50", "14710 {user42} 20"]
    );
    let growth = list.growth.expect("all slots are assigned");
    assert_eq!(growth.schemes.map(|it| it.moved), ["192 keys move", "633 keys move"]);
    assert!(growth.slots_note.contains("4,096"));

    tab.hash(HashMessage::Write);
    tab.0.wait(&mut tab.1, 5);
    assert_eq!(tab.stored(), [313, 268, 419]);
}

#[test]
fn a_key_never_becomes_a_command() {
    let mut tab = Tab::new();
    tab.list(HashMessage::List("a\" \nflushall\n1) \"b\\r\\nflushall\\xff\"\n키 1".into()));
    tab.hash(HashMessage::Write);
    tab.0.wait(&mut tab.1, 2);
    let world = tab.1.run.as_ref().expect("it runs").world();
    for key in [&b"a\""[..], b"flushall", b"b\r\nflushall\xff", "키 1".as_bytes()] {
        let owner = world.availability().of(Slot::of(key)).owner.and_then(|ix| world.node(ix));
        assert!(owner.expect("it runs").keyspace().get(key).is_some(), "{key:?}");
    }
}

#[test]
fn a_list_in_another_format_says_that_each_line_is_one_key() {
    let mut tab = Tab::new();
    for (text, format) in [
        (
            ">>> Calling keys *\n127.0.0.1:7001: user:1000\norder:17\n127.0.0.1:7002: \n127.0.0.1:7003: product:9",
            "--cluster call",
        ),
        ("node-1:6379: a\nb\nc", "--cluster call"),
        ("[\n\"user:1000\",\n\"order:17\",\n\"product:9\"\n]", "JSON"),
        ("$ redis-cli --json keys '*'\n[\"a\",\"b\"]", "JSON"),
        ("{\"key\": \"a\"}\n{\"key\": \"b\"}", "JSON"),
        ("key,type,bytes\nuser:1000,string,12\ncart:{42}:items,hash,300\norder:17,hash,80", "CSV"),
        ("\u{feff}Export\r\n\"a\";\"string\"\r\n\"b\";\"hash\"", "CSV"),
        ("a\t1\nb\t2", "CSV"),
        ("Key\na\nb", "CSV"),
    ] {
        let notes = tab.list(HashMessage::List(text.into())).notes.concat();
        assert!(notes.contains(format) && notes.contains("taken as one key"), "{text}: {notes}");
    }
    for text in [
        "{a}:1\n{a}:2",
        "[a]\nb",
        "1) \"a,b\"\n2) \"c,d\"",
        "a\nb,c\nd",
        "{a,b}:1",
        "user:7001:\n10.0.0.1:7001",
    ] {
        assert_eq!(tab.list(HashMessage::List(text.into())).notes, [""; 0], "{text}");
    }
}

#[test]
fn a_list_beyond_the_limits_says_what_was_skipped() {
    let mut tab = Tab::new();
    let keys: String = (0..100_002).map(|n| format!("key:{n}\n")).collect();
    let list = tab.list(HashMessage::List(format!("127.0.0.1:7001> keys *\nkey:0\n{keys}")));
    assert_eq!((list.count.as_str(), list.text), ("100,000 keys", None));
    let expected = ["The last 2 lines", "1 duplicate", "1 prompt", "too large"];
    assert!(expected.iter().all(|part| list.notes.concat().contains(part)), "{:?}", list.notes);
    assert_eq!(list.write.as_deref(), Some("Write the first 5,000 keys to the cluster"));
    tab.hash(HashMessage::Write);
    tab.0.wait(&mut tab.1, 10);
    assert_eq!((tab.stored().iter().sum::<usize>(), &tab.1.notice), (5_000, &None));
}

#[test]
fn a_dropped_list_survives_the_tab_and_stays_out_of_links() {
    let mut tab = Tab::new();
    let link = |tab: &Tab| tab.1.recording().expect("it runs").to_link();
    let before = link(&tab);
    tab.hash(HashMessage::OpenList(true));
    let file =
        |path: &str, text| Upload { path: path.into(), text, encoding: None, modified: None };
    let files =
        vec![file("keys.txt", Ok("foo\nbar".into())), file("a.png", Err(UploadError::NotText))];
    tab.send(ProjectMessage::Uploads(files));
    assert!(view::of(&tab.1).notice.is_some_and(|notice| notice.contains("a.png")));
    assert_eq!(link(&tab), before);
    let list = Tab::of(tab.0.window()).list(HashMessage::OpenList(true));
    assert_eq!(counts(&list), ["7001 1", "7002 0", "7003 1"]);
}

#[test]
fn a_lesson_opens_in_its_own_topic() {
    let mut tab = Tab::new();
    tab.send(Message::Topic(Topic::Hash));
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("crossslot".into())));
    let view = view::of(&tab.1);
    assert!(view.lesson_part.is_some() && view.hashing.is_none());
}

#[test]
fn compared_keys_are_there_after_the_tab_was_closed() {
    let mut tab = Tab::new();
    tab.hash(HashMessage::Key(0, "order:7".into()));
    for (index, key) in [(1, "removed"), (2, "[\"주문\"]")] {
        tab.hash(HashMessage::Add);
        tab.hash(HashMessage::Key(index, key.into()));
    }
    tab.hash(HashMessage::Remove(1));
    let keys = Tab::of(tab.0).hash(HashMessage::Select(0)).keys;
    assert_eq!(keys.iter().map(|key| &key.0).collect::<Vec<_>>(), ["order:7", "[\"주문\"]"]);
}
