//! Tests the page by rendering it to HTML without a browser.

use futures::executor::block_on;
use slotlab_app::Session;
use slotlab_app::backend::{Backend, HostMetrics};
use slotlab_app::labs::editor::Editor;
use slotlab_app::labs::view::sidebar;
use slotlab_app::view::{self, View};
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui::layout::{Screen, ScreenProps};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::files_panel::{FilesPanel, FilesPanelProps};
use slotlab_ui_protocol::Hello;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PageMessage, SelectionMessage,
};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::console::ConsoleLine;
use slotlab_ui_protocol::view::inspector::TabView;

/// The first page a learner sees, as the server would send it.
fn html(hello: Hello) -> String {
    html_of(Session::start(&hello.browser_state, hello.page))
}

fn html_of(session: Session) -> String {
    let (_, up) = Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 });
    let parts = Parts::new(&up.changes).expect("the first answer has all parts");
    let props = yew::props!(ScreenProps { parts });
    let renderer = yew::LocalServerRenderer::<Screen>::with_props(props).hydratable(false);
    block_on(renderer.render())
}

fn first_visit(lang: Lang) -> Hello {
    Hello { browser_state: BrowserState::default(), page: Page { lang, ..Page::default() } }
}

/// The tutorial after `seconds` at real-time speed.
fn after(seconds: u64) -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    pass(&mut session, seconds);
    session
}

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

fn names(view: &View) -> Vec<&str> {
    let mut names: Vec<&str> = view.stage.discs.iter().map(|disc| disc.name.as_str()).collect();
    names.sort_unstable();
    names
}

#[test]
fn the_first_screen_is_alive_without_a_click() {
    let mut session = after(10);
    session.update(Message::Console(ConsoleMessage::ShowTab(
        slotlab_ui_protocol::page::ConsoleTab::Compose,
    )));
    let view = view::of(&session);
    assert_eq!(names(&view), ["7001", "7002", "7003", "7004", "7005", "7006"]);
    assert_eq!(view.top_bar.state, "Cluster ok");
    let printed: Vec<String> = view.console.lines.iter().map(ConsoleLine::text).collect();
    assert!(printed.iter().any(|line| line == "[OK] All 16384 slots covered."), "{printed:?}");
}

#[test]
fn the_prerendered_text_matches_the_program() {
    let index = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../index.html"))
        .expect("UTF-8");
    for lang in Lang::ALL {
        let session = Session::start(&BrowserState::default(), Page { lang, ..Page::default() });
        let card = view::of(&session).main_card.expect("a first visit has a tour");
        for sentence in [card.title, card.text.to_text()] {
            assert!(index.contains(&format!(">{sentence}<")), "{}: {sentence}", lang.tag());
        }
    }
}

#[test]
fn no_markup_needs_what_the_policy_forbids() {
    let html = html(first_visit(Lang::En));
    assert!(!html.contains(" style="), "an inline style");
    assert!(!html.contains("<script"), "an inline script");
}

#[test]
fn every_control_has_a_name_in_both_languages() {
    for lang in Lang::ALL {
        let html = html(first_visit(lang));
        for button in html.split("<button").skip(1) {
            let (tag, rest) = button.split_once('>').expect("a tag ends");
            let (inner, _) = rest.split_once("</button>").expect("a button ends");
            let text: String = without_tags(inner);
            let named = tag.contains("aria-label=\"") || !text.trim().is_empty();
            assert!(named, "{}: <button{tag}>", lang.tag());
        }
    }
}

#[test]
fn typed_text_is_never_markup() {
    let text = "services: {}\n# </textarea></script><img src=x onerror=alert(1)>\n";
    let editor = Editor::new(Files::new().with("docker-compose.yml", text));
    let session = Session::new(editor, Page::default());
    let props = FilesPanelProps {
        open: true,
        panel: Shared::new(sidebar::draw(&session)),
        shared_run: Shared::new(None),
        offers: Shared::default(),
        screen: Default::default(),
        lang: Lang::En,
    };
    let renderer = yew::LocalServerRenderer::<FilesPanel>::with_props(props).hydratable(false);
    let html = block_on(renderer.render());
    assert!(!html.contains("<img"), "an element came out of a comment");
    assert!(html.contains("&lt;img"), "the text is gone");
}

#[test]
fn the_inspector_says_what_the_node_itself_would_print() {
    let mut session = after(10);
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Selection(SelectionMessage::Select(second)));
    let inspector = view::of(&session).inspector.expect("one is selected");
    let TabView::Nodes { rows, text } = inspector.body else { panic!("the nodes come first") };
    assert_eq!(rows.len(), 6);
    let mine = text.lines().find(|line| line.contains(" myself,master ")).expect("its own line");
    assert!(mine.starts_with("0fae62ed32710043f84f23cb850217351381f7f2 127.0.0.1:7002@17002 "));
    assert!(mine.ends_with(" 2 connected 5461-10922"), "{mine}");
}

#[test]
fn the_inspector_shows_the_servers_own_log() {
    let mut session = after(10);
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Selection(SelectionMessage::Select(second)));
    session.update(Message::Page(PageMessage::Inspector(
        slotlab_ui_protocol::page::InspectorTab::Log,
    )));
    let inspector = view::of(&session).inspector.expect("one is selected");
    let TabView::Log { lines, text } = inspector.body else { panic!("the log is open") };
    assert!(lines.iter().all(|(_, said)| !said.contains("Ready to accept")), "{lines:?}");
    let own: Vec<&str> = text.lines().collect();
    assert!(own[0].ends_with("# oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo"), "{text}");
    assert!(text.contains(
        " * No cluster configuration found, I'm 0fae62ed32710043f84f23cb850217351381f7f2\n"
    ));
    assert!(
        own.iter()
            .any(|line| line.starts_with("1:M ") && line.ends_with("# Cluster state changed: ok"))
    );
}

#[test]
fn a_dead_master_is_seen_suspected_and_replaced() {
    let mut session = after(10);
    let ix = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Selection(SelectionMessage::Select(ix)));
    session.update(Message::Act(Action::KillProcess(ix)));
    let disc = |session: &Session| {
        let view = view::of(session);
        let disc = view.stage.discs.into_iter().find(|disc| disc.ix == ix);
        disc.expect("7001 stands where it stood").class
    };
    assert!(disc(&session).contains("off"), "{}", disc(&session));
    pass(&mut session, 12);
    assert!(disc(&session).contains("fail"), "{}", disc(&session));
}

#[test]
fn only_the_old_and_the_new_master_change_places() {
    let mut session = after(10);
    let places = |session: &Session| {
        let stage = view::of(session).stage;
        stage.discs.iter().map(|disc| (disc.ix, disc.at.svg())).collect::<Vec<_>>()
    };
    let before = places(&session);
    let ix = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Act(Action::KillProcess(ix)));
    pass(&mut session, 15);
    let after = places(&session);
    assert_eq!((after[0].0, after[1].0), (before[1].0, before[0].0));
    assert_eq!((&after[0].1, &after[1].1), (&before[0].1, &before[1].1));
    assert_eq!(before[2..], after[2..]);
}

#[test]
fn a_redirection_is_shown_as_the_terminal_shows_it() {
    let mut session = after(10);
    session.update(Message::Console(ConsoleMessage::FollowRedirects(true)));
    session.update(Message::Console(ConsoleMessage::ShowTab(
        slotlab_ui_protocol::page::ConsoleTab::Cli,
    )));
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Console(ConsoleMessage::OpenTerminal(second)));
    for line in ["set hello world", "get hello"] {
        session.update(Message::Console(ConsoleMessage::Input(line.into())));
        session.update(Message::Console(ConsoleMessage::Submit));
        pass(&mut session, 1);
    }
    let console = view::of(&session).console;
    let lines: Vec<String> =
        console.lines.iter().map(|line| format!("{}{}", line.prompt, line.text())).collect();
    assert_eq!(
        lines,
        [
            "127.0.0.1:7002> set hello world",
            "-> Redirected to slot [866] located at 127.0.0.1:7001",
            "OK",
            "127.0.0.1:7001> get hello",
            "\"world\"",
        ]
    );
    assert_eq!(console.prompt.prompt, "127.0.0.1:7001> ");
}

#[test]
fn files_that_cannot_run_give_a_notice() {
    let editor = Editor::new(Files::new().with("docker-compose.yml", "\t: [broken"));
    let session = Session::new(editor, Page::default());
    let view = view::of(&session);
    assert!(view.notice.is_some());
    assert_eq!(sidebar::draw(&session).text, "\t: [broken");
}

fn without_tags(html: &str) -> String {
    html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect()
}

#[test]
fn a_lost_packet_is_a_cross_between_its_nodes() {
    let mut session = after(10);
    let ix = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Operation(OperationMessage::Isolate(ix)));
    pass(&mut session, 1);
    let view = view::of(&session);
    let ghosts = moment(&session, &view).packets.arrived;
    let lost: Vec<_> = ghosts.iter().filter(|ghost| ghost.is_dropped).collect();
    assert!(!lost.is_empty(), "nothing was lost in a second of isolation");
    let home = view.stage.discs.iter().find(|disc| disc.ix == ix).expect("7001").at;
    let mut keys: Vec<_> = ghosts.iter().map(|ghost| ghost.key).collect();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys.len(), ghosts.len(), "a packet that is lost twice leaves two crosses");
    for ghost in lost {
        let far = (ghost.at.x - home.x).hypot(ghost.at.y - home.y);
        assert!(40.0 < far, "it died at the door of 7001: {far}");
    }
}

#[test]
fn the_menu_of_a_node_offers_what_can_be_done_and_stops_time_meanwhile() {
    let mut session = after(10);
    let ix = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Selection(SelectionMessage::OpenMenu(ix)));
    assert!(!session.playback.playing, "time runs under an open menu");
    let menu = format!("{:?}", view::of(&session).node_menu.expect("it is open").items);
    assert!(["Kill", "Freeze", "Cut off"].iter().all(|it| menu.contains(it)), "{menu}");
    session.update(Message::Selection(SelectionMessage::CloseMenu));
    assert!(session.playback.playing, "it goes on where it was");
    assert!(view::of(&session).node_menu.is_none());
}

#[test]
fn a_packet_is_named_with_its_ends() {
    let mut session = after(10);
    let ix = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Operation(OperationMessage::Isolate(ix)));
    let gossip = (0..400).find_map(|_| {
        session.update(Message::Frame { elapsed: 50_000 });
        let ghosts = moment(&session, &view::of(&session)).packets.arrived;
        let mut titles = ghosts.into_iter().map(|ghost| ghost.title);
        titles.find(|title| title.starts_with("PING ") || title.starts_with("PONG "))
    });
    let ends: Vec<&str> = gossip.as_ref().expect("lost gossip is drawn").split(' ').collect();
    assert!(ends[1].starts_with("700") && ends[2] == "→" && ends[3].starts_with("700"), "{ends:?}");
}

#[test]
fn a_long_name_is_drawn_beside_its_disc() {
    let two = "services:\n  \
        first-of-them: {image: redis, command: redis-server --cluster-enabled yes}\n  \
        second-of-them: {image: redis, command: redis-server --cluster-enabled yes}\n";
    let editor = Editor::new(Files::new().with("compose.yaml", two));
    let stage = view::of(&Session::new(editor, Page::default())).stage;
    for name in ["first", "second"] {
        let lines = || stage.labels.iter().flat_map(|label| &label.lines);
        assert!(stage.discs.iter().any(|disc| disc.name == name), "{name}");
        assert!(
            stage.discs.iter().all(|disc| disc.typeface.is_some())
                || lines().any(|line| line.text == name),
            "{name} is nowhere"
        );
    }
    let ports = view::of(&after(1));
    assert!(ports.stage.discs.iter().all(|disc| disc.typeface.is_some()), "7001 has room");
}

/// The parts of the view that change on every frame.
fn moment(
    session: &Session,
    view: &slotlab_app::view::View,
) -> slotlab_ui_protocol::view::moment::Moment {
    slotlab_app::view::frame::draw(session, &view.stage, &view.taken, &view.timeline)
}
