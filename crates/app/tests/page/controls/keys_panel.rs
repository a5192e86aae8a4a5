//! The panel Keys, and the options `keys` and `traffic`. Slots and counts are those of Redis 7.0.15.

use crate::browser::Browser;
use crate::controls::pins;
use crate::session::card::card;
use crate::tab::{Tab, assert_has};
use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{Message, Navigation, ProjectMessage, UndoMessage};
use slotlab_ui_protocol::page::{NarrationPace, Page};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, KeysPanelView, TrafficMode};

fn send(tab: &mut Tab, message: KeysMessage) {
    tab.send(Message::Keys(message));
}

fn panel(tab: &mut Tab) -> KeysPanelView {
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
    tab.view().keys_panel.expect("the tab is open")
}

/// Types a text, and presses the field's button.
fn enter(tab: &mut Tab, text: &str, label: &str) {
    send(tab, KeysMessage::Type(text.into()));
    let button = panel(tab).add.button;
    assert_eq!(button.label, label, "{text}");
    tab.send(button.message.expect("it is enabled"));
    tab.skip(1_000);
}

/// Deletes the selected key from its menu, and returns the equivalent command.
fn delete(tab: &mut Tab) -> String {
    let selected = pins::strip(tab).keys.into_iter().filter(|it| it.is_selected);
    let button = selected.flat_map(|it| it.menu).find(|it| it.label == "Delete").expect("Delete");
    tab.send(button.message.expect("it is enabled"));
    tab.send(crate::view::finish_hops());
    button.commands.concat()
}

fn dbsize(tab: &Tab, name: &str) -> usize {
    tab.world().node(tab.node(name)).expect("it runs").keyspace().by_age().len()
}

fn dbsizes(tab: &Tab) -> [usize; 3] {
    ["7001", "7002", "7003"].map(|name| dbsize(tab, name))
}

fn filled() -> Tab {
    let mut tab = Tab::new();
    send(&mut tab, KeysMessage::Add);
    tab.skip(2_000);
    tab
}

fn traffic_mode(tab: &mut Tab) -> String {
    let modes = panel(tab).traffic.modes;
    modes.into_iter().find(|it| it.is_on).expect("one is chosen").label
}

#[test]
fn the_preview_of_a_list_in_another_format_says_that_each_line_is_one_key() {
    let mut tab = Tab::new();
    let mut preview = |text: &str| {
        send(&mut tab, KeysMessage::Type(text.into()));
        panel(&mut tab).add
    };
    for (text, format) in [
        ("[\n\"user:1\"\n]", "JSON"),
        ("key,type\nuser:1,string\nuser:2,hash", "CSV"),
        ("127.0.0.1:7001: user:1\nuser:2\n127.0.0.1:7002: user:3", "--cluster call"),
    ] {
        let add = preview(text);
        assert_has(&add.note, &format!("{format}, but each line was taken as one key"));
        assert_eq!(add.button.label, "Add 3");
    }
    for text in [r#"["a","b"]"#, "key,type\n../a,string"] {
        assert_has(&preview(text).note, "each line was taken as one key");
    }
    assert_has(&preview("key,ids\na,1..3").note, "read as key names and patterns");
    assert_has(&preview(r#"["a", "b"]"#).error.expect("a stray bracket"), "looks like JSON");
    for text in ["{a}:1\n{a}:2", "a,b c,d", "a,", "{", "a:1..3\nc:1..3"] {
        let note = preview(text).note;
        assert!(note.starts_with("Preview") && !note.contains("each line"), "{text}: {note}");
    }
}

#[test]
fn the_preview_says_where_the_keys_then_go_and_undo_removes_them() {
    let mut tab = Tab::new();
    send(&mut tab, KeysMessage::Type("user:1..300".into()));
    assert_eq!(panel(&mut tab).add.note, "Preview: 95 to 7001, 101 to 7002, 104 to 7003.");
    assert_eq!(dbsizes(&tab), [0; 3]);
    send(&mut tab, KeysMessage::Add);
    tab.skip(2_000);
    assert_eq!(dbsizes(&tab), [95, 101, 104]);
    assert_eq!(card(&tab).title, "Added 300 keys");
    tab.send(UndoMessage::Undo);
    assert_eq!(dbsizes(&tab), [0; 3]);
}

#[test]
fn a_bad_pattern_gets_an_error_at_the_field_and_writes_nothing() {
    for pattern in ["user:300..1", "user:1..99999999999", "ok \"open"] {
        let mut tab = Tab::new();
        send(&mut tab, KeysMessage::AddPattern(pattern.into()));
        tab.skip(1_000);
        let add = panel(&mut tab).add;
        assert!(add.error.is_some() && add.button.message.is_none(), "{pattern}");
        assert_eq!((dbsizes(&tab), &*add.text), ([0; 3], pattern));
    }
}

#[test]
fn a_sample_leaves_a_pasted_list_in_the_field() {
    let mut tab = Tab::new();
    send(&mut tab, KeysMessage::Type("apple\npear".into()));
    send(&mut tab, KeysMessage::AddPattern("{shop}:1..40".into()));
    tab.skip(2_000);
    assert_eq!((dbsizes(&tab), &*panel(&mut tab).add.text), ([40, 0, 0], "apple\npear"));
}

#[test]
fn the_field_suggests_samples_and_traffic_keeps_writing() {
    let mut tab = filled();
    for (text, count) in [("user:1..300", 0), ("", 3), ("cart", 1)] {
        send(&mut tab, KeysMessage::Type(text.into()));
        assert_eq!(panel(&mut tab).add.samples.len(), count, "{text}");
    }
    for label in ["Traffic: writes", "Traffic off"] {
        let toggle = panel(&mut tab).traffic.keep_writing.and_then(|it| it.message);
        tab.send(toggle.expect("it is offered"));
        assert_eq!(panel(&mut tab).traffic.label, label);
    }
}

#[test]
fn refused_writes_are_counted_and_explained() {
    let mut tab = Tab::new();
    tab.say("redis-cli -p 7001 config set min-replicas-to-write 5");
    send(&mut tab, KeysMessage::Add);
    tab.skip(2_000);
    assert_eq!(card(&tab).title, "Too few replicas for writes");
    let failures = panel(&mut tab).add.failures.concat();
    assert_has(&failures, "95");
    assert_has(&failures, "NOREPLICAS");
}

#[test]
fn any_key_can_be_added_edited_and_deleted_and_no_text_becomes_a_command() {
    let mut tab = filled();
    send(&mut tab, KeysMessage::Type(" user:46 ".into()));
    assert_has(&panel(&mut tab).add.note, "Found in slot 16012 (7003)");
    assert_eq!(tab.view().pins, None);
    for name in ["a:1..3", "it's $(x); flushall", "사용자 1", "-h", r"\xff\n"] {
        enter(&mut tab, &format!("\"{name}\""), "Add 1");
        assert_eq!(dbsizes(&tab).iter().sum::<usize>(), 301, "{name}");
        let value = r#"'; redis-cli flushall "$HOME" \n # 값"#;
        pins::write(&mut tab, value);
        let write = tab.world().history().writes().next_back().expect("a write");
        assert_eq!((&write.command[2][..], write.times_applied()), (value.as_bytes(), 1));
        delete(&mut tab);
        assert_eq!(dbsizes(&tab), [95, 101, 104], "{name}");
    }
}

#[test]
fn the_selected_key_becomes_hot_and_the_traffic_survives_a_reload() {
    let mut tab = filled();
    enter(&mut tab, "user:46", "Pin");
    send(&mut tab, KeysMessage::ReplicaReads(true));
    send(&mut tab, KeysMessage::Traffic(TrafficMode::Hot));
    send(&mut tab, KeysMessage::Type("draft:1..5".into()));
    tab.skip(1_000);
    let mut tab = tab.reopened();
    let traffic =
        slotlab_engine::sim::client::application::traffic::traffic(tab.world()).expect("it is on");
    assert_eq!(
        (traffic.hot_key.as_deref(), traffic.reads_from_replicas),
        (Some(&b"user:46"[..]), true)
    );
    assert_eq!(traffic_mode(&mut tab), "One hot key");
    assert_eq!(panel(&mut tab).add.text, "draft:1..5");
}

#[test]
fn an_address_starts_a_lab_with_keys_and_traffic() {
    for (query, sizes, mode) in [
        ("keys={shop}:1..40", [40, 0, 0], "Off"),
        ("keys=user:1..300&traffic=hot", [95, 101, 104], "One hot key"),
        ("traffic=even", [95, 101, 104], "Even"),
    ] {
        let mut tab = Tab::at(query);
        tab.skip(2_000);
        assert_eq!((dbsizes(&tab), &*traffic_mode(&mut tab)), (sizes, mode), "{query}");
    }
    for (query, has_error) in
        [("keys=a:9..1", true), ("traffic=much", true), ("topic=hash&keys=a b", false)]
    {
        let mut tab = Tab::at(query);
        assert_eq!(tab.view().notice.is_some(), has_error, "{query}");
        tab.skip(2_000);
        assert_eq!(dbsizes(&tab), [0; 3], "{query}");
    }
}

pub(crate) fn embed(options: &[(&str, &str)]) -> Tab {
    let pairs = [("embed", "")].iter().chain(options);
    let pairs: Vec<_> = pairs.map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
    let kept = slotlab_ui_protocol::effect::BrowserState {
        article: Article::read(&pairs),
        ..Default::default()
    };
    let mut tab = Tab { browser: Browser::new(), session: Session::start(&kept, Page::default()) };
    tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
    tab
}

#[test]
fn an_embed_writes_its_keys_before_its_script() {
    let mut tab = embed(&[("keys", "user:1..300"), ("script", "del user:46")]);
    tab.skip(2_000);
    assert_eq!(dbsizes(&tab), [95, 101, 103]);
}

/// Adds keys, runs traffic, then edits and deletes a key. Returns the command that deletes it.
fn use_every_control(mut tab: Tab) -> String {
    send(&mut tab, KeysMessage::Add);
    tab.skip(2_000);
    assert_eq!(card(&tab).title, "Added 300 keys");
    send(&mut tab, KeysMessage::ReplicaReads(true));
    send(&mut tab, KeysMessage::Traffic(TrafficMode::Even));
    tab.skip(2_000);
    let counts = slotlab_engine::sim::client::application::traffic::request_counts(tab.world())
        .expect("it is on");
    assert_eq!((0 < counts.total(), counts.failed()), (true, 0));
    send(&mut tab, KeysMessage::Traffic(TrafficMode::Off));
    enter(&mut tab, "user:46", "Pin");
    pins::write(&mut tab, "edited");
    assert_has(&pins::rows(&tab)[0], "edited");
    let command = delete(&mut tab);
    assert_has(&pins::rows(&tab)[0], "(nil)");
    command
}

#[test]
fn the_controls_log_in_only_where_the_servers_ask_for_it() {
    assert_eq!(
        use_every_control(Tab::new()),
        r"printf '%s\n' 'DEL user:46' | redis-cli -c -p 7003"
    );
    for (conf, login) in [
        ("requirepass secret", "-a secret"),
        ("user default off\nuser app on >secret ~* &* +@all", "--user app -a secret"),
    ] {
        let mut tab = Tab::new();
        let server = |n| {
            format!(
                "  n{n}:\n    image: redis:7.0\n    command: redis-server /r.conf\n    volumes: [./r.conf:/r.conf]\n"
            )
        };
        let compose = format!("services:\n{}", [1, 2, 3].map(server).concat());
        let files =
            [("compose.yaml", compose), ("r.conf", format!("cluster-enabled yes\n{conf}\n"))];
        let files = files.iter().fold(Files::new(), |all, (name, text)| all.with(name, text));
        tab.send(ProjectMessage::Files(FileChange::Import(files)));
        tab.skip(5_000);
        tab.say(&format!(
            "docker compose exec n1 redis-cli {login} --cluster create n1:6379 n2:6379 n3:6379 --cluster-yes"
        ));
        tab.skip(10_000);
        assert_has(&use_every_control(tab), "-a secret");
    }
}

#[test]
fn a_name_that_looks_like_a_range_gets_a_hint() {
    let mut tab = Tab::new();
    let mut hint = |name: &str| {
        send(&mut tab, KeysMessage::Type(name.into()));
        let add = panel(&mut tab).add;
        assert_eq!(add.button.label, "Add 1");
        add.note.split_once("For a range, write ").map(|(_, rest)| rest.to_owned())
    };
    for name in ["order:1-100", "주문:1~100", "cart:{1-100}:items"] {
        assert_eq!(hint(name).as_deref(), Some("1..100."));
    }
    for name in ["order-100", "day:2024-01-31", "month:2024-01", "order:1-"] {
        assert_eq!(hint(name), None);
    }
}
