//! Tests sharing a run and opening a shared one, through the view and its HTML, without a browser.

use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::view::{self, View, keymap};
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use slotlab_engine::sim::{Action, World};
use slotlab_engine::timeline::{Recording, Timeline};
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::{Dialog, Page};
use std::net::{Ipv4Addr, SocketAddrV4};

/// A session with a known page URL, after `seconds` of the tutorial.
fn page(lang: Lang, seconds: u64) -> Session {
    let page = Page { lang, address: "https://here/".into(), ..Page::default() };
    let mut session = Session::new(Editor::tutorial(), page);
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
    session
}

fn open(session: &mut Session, text: String) -> View {
    session.update(Message::Share(ShareMessage::Open(text)));
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 0 });
    }
    view::of(session)
}

#[test]
fn playback_pauses_while_share_is_open() {
    let mut session = page(Lang::En, 2);
    let now = |session: &Session| session.run.as_ref().expect("it runs").world().now();
    let before = now(&session);
    session.update(Message::Page(PageMessage::Dialog(Some(Dialog::Share))));
    session.update(Message::Frame { elapsed: 50_000 });
    assert_eq!(now(&session), before);
    let share = view::of(&session).share.expect("it is open");
    let link = share.link.expect("it is short");
    assert!(link.starts_with("https://here/#run=2."), "{link}");
    assert_eq!(share.note, format!("{} characters", link.len()));
    session.update(keymap::message(&session, "Escape").expect("it closes"));
    session.update(Message::Frame { elapsed: 50_000 });
    assert!(before < now(&session) && view::of(&session).share.is_none());
}

#[test]
fn a_link_opens_the_chapter_that_was_shared() {
    let mut mine = Session::start(&BrowserState::default(), Page::default());
    let first = mine.run.as_ref().expect("it runs").servers()[0];
    mine.update(Message::Act(Action::KillProcess(first)));
    let chapter = |session: &Session| view::of(session).main_card.map(|card| card.title);
    let dead = chapter(&mine);
    while chapter(&mine) == dead {
        mine.update(Message::Frame { elapsed: 50_000 });
    }
    let link = mine.recording().expect("it runs").to_link();
    let mut theirs = Session::start(&BrowserState::default(), Page::default());
    let shown = open(&mut theirs, link);
    assert_eq!(shown.main_card.map(|card| card.title), chapter(&mine));
}

#[test]
fn the_rail_says_whose_run_it_is_and_leads_back() {
    for lang in Lang::ALL {
        let link = {
            let mut session = page(lang, 4);
            session.update(Message::Page(PageMessage::Dialog(Some(Dialog::Share))));
            view::of(&session).share.and_then(|share| share.link).expect("a link")
        };
        let mut session = page(lang, 0);
        let shown = open(&mut session, link);
        let guest = shown.shared_run.expect("it is no run of ours");
        assert_eq!(guest.replay_check.map(|(same, _)| same), Some(true));
        for words in [guest.title, guest.summary, guest.files] {
            assert!(words.contains(' ') && !words.contains('$'), "{words}");
        }
        assert!(!shown.console.lines.is_empty());
        session.update(guest.return_message.expect("there is a lab of one's own"));
        assert!(view::of(&session).shared_run.is_none());
    }
}

#[test]
fn a_run_too_long_for_a_link_is_offered_as_a_file() {
    let mut session = page(Lang::En, 1);
    let mut rng = Rng::new(Seed(1), 1);
    for _ in 0..40 {
        let noise: String = (0..300).map(|_| format!("{:04x}", rng.below(65_536))).collect();
        let node = session.run.as_ref().expect("it runs").servers()[0];
        session.update(Message::Act(Action::Command { node, argv: vec!["ECHO".into(), noise] }));
    }
    session.update(Message::Page(PageMessage::Dialog(Some(Dialog::Share))));
    let share = view::of(&session).share.expect("it is open");
    assert_eq!(share.link, None);
    assert!(share.can_save && share.note.contains("32000"), "{}", share.note);
}

#[test]
fn a_lab_without_a_run_cannot_be_shared() {
    let files =
        slotlab_client_tools::compose::Files::new().with("docker-compose.yml", "services: {}\n");
    let mut session = Session::new(Editor::new(files), Page::default());
    session.update(Message::Page(PageMessage::Dialog(Some(Dialog::Share))));
    let share = view::of(&session).share.expect("it is open");
    assert!(share.link.is_none() && !share.can_save);
}

#[test]
fn a_link_that_cannot_be_opened_gets_a_cause_and_a_fix() {
    let mut session = page(Lang::En, 1);
    let shown = open(&mut session, "https://here/#run=1.AAAA".into());
    let opening = shown.opening.expect("it says why");
    assert_eq!(opening.title, "This recording cannot be opened");
    assert!(!opening.fix.is_empty() && opening.percent.is_none());
    session.update(keymap::message(&session, "Escape").expect("it closes"));
    assert!(view::of(&session).opening.is_none() && session.playback.playing);
}

/// A recording like those of `slotlab serve`: an external client sends commands to a server.
fn served() -> Recording {
    let config = Config { cluster_enabled: false, ..Config::default() };
    let at = [(Ipv4Addr::LOCALHOST, 7001)];
    let spec = Spec::loopback(Time::from_unix_s(1_726_896_960), &config, &at);
    let mut timeline = Timeline::new(World::new(&spec, Seed(1)));
    timeline.seek(timeline.now() + Millis(500));
    let to = SocketAddrV4::new(Ipv4Addr::LOCALHOST, 7001);
    let dialed = timeline.act(Action::Dial { to }).expect("it is possible");
    let client = dialed.client.expect("a connection");
    for said in ["*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$3\r\na b\r\nGET", " k\r\nLPUSH k 1\r\n"] {
        let bytes = said.as_bytes().into();
        timeline.act(Action::Bytes { client, bytes }).expect("it is open");
    }
    timeline.seek(timeline.now() + Millis(500));
    timeline.recording()
}

#[test]
fn the_console_shows_what_programs_outside_said_and_heard() {
    let mut session = page(Lang::En, 0);
    open(&mut session, served().to_json());
    session.update(Message::Console(ConsoleMessage::ShowTab(
        slotlab_ui_protocol::page::ConsoleTab::Cli,
    )));
    let console = view::of(&session).console;
    let lines: Vec<String> =
        console.lines.iter().map(|line| format!("{}{}", line.prompt, line.text())).collect();
    assert_eq!(
        lines,
        [
            "127.0.0.1:7001 #0> SET k \"a b\"",
            "#0 OK",
            "127.0.0.1:7001 #0> GET k",
            "127.0.0.1:7001 #0> LPUSH k 1",
            "#0 \"a b\"",
            "#0 (error) WRONGTYPE Operation against a key holding the wrong kind of value",
        ]
    );
}
