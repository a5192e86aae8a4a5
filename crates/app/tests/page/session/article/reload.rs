//! Tests what an embed restores after a reload of its page, or of its frame alone.

use crate::browser::lessons;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::backend::{Backend, HostMetrics};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, Navigation, Request};
use slotlab_ui_protocol::page::{NarrationPace, Page};
use slotlab_ui_protocol::update::EmbedWork;

/// An embed's backend, and what its page has last heard.
pub(super) struct Frame {
    options: Vec<(String, String)>,
    backend: Backend,
    work: EmbedWork,
    pub(super) replies: Vec<Value>,
}

impl Frame {
    pub(super) fn open(options: &[(&str, &str)]) -> Frame {
        let options = [("embed", "")].iter().chain(options).map(|it| (it.0.into(), it.1.into()));
        Frame::start(options.collect(), None)
    }

    fn start(options: Vec<(String, String)>, note: Option<(String, String)>) -> Frame {
        let (article, session_storage) = (Article::read(&options), note.into_iter().collect());
        let kept = BrowserState { article, session_storage, ..BrowserState::default() };
        let session = Session::start(&kept, Page::default());
        let (backend, _) =
            Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 });
        let start = Navigation::Start(options.clone(), NarrationPace::default());
        let mut frame = Frame { options, backend, work: EmbedWork::Nothing, replies: Vec::new() };
        frame.send(Request::Message(Message::Navigate(start)));
        frame.send(Request::ConnectArticle);
        frame
    }

    /// Opens the frame again, with its lab under this key.
    fn reload(&self, key: &str) -> Frame {
        let EmbedWork::Lab { text, .. } = &self.work else { panic!("{:?}", self.work) };
        Frame::start(self.options.clone(), Some((key.into(), text.clone())))
    }

    fn send(&mut self, request: Request) {
        let update = self.backend.handle(request);
        self.work = update.embed_work.unwrap_or_else(|| self.work.clone());
        self.replies.extend(update.replies.iter().map(|it| it.parse::<Value>().expect("JSON")));
    }

    /// Does something as the reader, and lets a second pass.
    fn press(&mut self, msg: Message) {
        self.send(Request::Message(msg));
        for _ in 0..20 {
            self.send(Request::Message(Message::Frame { elapsed: 50_000 }));
        }
    }

    /// Sends a request of the article. Returns the work after each frame in which it was unanswered.
    pub(super) fn ask(&mut self, request: &Value) -> Vec<EmbedWork> {
        self.replies.clear();
        self.send(Request::Article(request.to_string()));
        let mut meanwhile = Vec::new();
        while self.replies.iter().all(|reply| reply["id"] != request["id"]) {
            assert!(meanwhile.len() < 1000, "{request} is never answered");
            meanwhile.push(self.work.clone());
            self.send(Request::Message(Message::Frame { elapsed: 50_000 }));
        }
        meanwhile
    }

    /// The last line that a command of the page's script prints.
    fn run(&mut self, line: &str) -> Value {
        self.ask(&json!({ "id": 9, "do": "run", "line": line }));
        let reply = self.replies.iter().find(|it| it["id"] == 9).expect("a reply");
        reply["lines"].as_array().and_then(|it| it.last()).expect("a line").clone()
    }

    /// Loads a project with a password in a file that the run reads, and another in one that it does not.
    fn load(&mut self, password: &str) {
        let read = |name| std::fs::read_to_string(format!("../../www/labs/three-masters/{name}"));
        let conf = format!("{}\nmasterauth {password}\n", read("redis.conf").expect("a file"));
        let compose = read("docker-compose.yml").expect("a file");
        let files = [("compose.yml", &*compose), ("redis.conf", &conf), (".env", "KEY=unread\n")];
        let files =
            files.map(|it| json!({ "path": it.0, "status": 200, "data": BASE64.encode(it.1) }));
        self.ask(&json!({ "id": 1, "do": "load", "files": files }));
    }
}

#[test]
fn the_readers_lab_is_restored_without_running_the_authors_script_on_it_again() {
    let mut frame = Frame::open(&[("script", "incr visits"), ("keys", "user:1..30")]);
    frame.press(Message::Frame { elapsed: 0 });
    assert_eq!(frame.work, EmbedWork::Nothing, "a reload plays the author's script again");
    frame.press(Message::Console(ConsoleMessage::RunLine("incr visits".into())));
    for count in 3..5 {
        frame = frame.reload(EmbedWork::SAVED_KEY);
        assert_eq!(frame.run("incr visits"), format!("(integer) {count}"));
        assert!(matches!(frame.work, EmbedWork::Lab { is_scripted: false, .. }));
    }
    assert!(crate::view::of(frame.backend.session()).undo.undo.is_some());
}

#[test]
fn a_project_is_restored_whole_unless_its_author_has_changed_it() {
    let mut frame = Frame::open(&[("src", "")]);
    frame.load("first");
    frame.press(Message::Console(ConsoleMessage::RunLine("set mine 1".into())));
    for (password, mine) in [("first", "\"1\""), ("second", "(nil)")] {
        let mut later = frame.reload(EmbedWork::SAVED_KEY);
        later.load(password);
        assert_eq!(later.run("get mine"), mine);
        assert_eq!(later.run("config get masterauth"), format!("2) \"{password}\""));
        assert_eq!(later.backend.session().editor.files(), &{
            let mut fresh = Frame::open(&[("src", "")]);
            fresh.load(password);
            fresh.backend.session().editor.files().clone()
        });
    }
    assert_eq!(frame.reload(EmbedWork::RESUMED_KEY).run("get mine"), "\"1\"");
}

#[test]
fn a_lab_that_the_pages_script_prepares_is_only_restored_in_its_frame() {
    let mut frame = Frame::open(&[]);
    frame.run("incr visits");
    frame.press(Message::Console(ConsoleMessage::RunLine("incr visits".into())));
    let mut later = frame.reload(EmbedWork::RESUMED_KEY);
    assert_eq!(later.run("get visits"), "\"2\"");
    for frame in [frame, later] {
        assert!(matches!(frame.work, EmbedWork::Lab { is_scripted: true, .. }));
    }
}

#[test]
fn the_figure_of_live_blocks_continues_after_its_frame_has_reloaded() {
    let blocks = ["# redis-cluster\nincr visits"];
    let mut frame = Frame::open(&[("figure", ""), ("script", "incr visits")]);
    for resumed in [false, true, true] {
        frame.ask(&json!({ "id": 1, "do": "article", "blocks": blocks, "resumed": resumed }));
        frame.ask(&json!({ "id": 2, "do": "block", "index": 0 }));
        assert!(matches!(frame.work, EmbedWork::Lab { is_scripted: true, .. }));
        frame = frame.reload(EmbedWork::RESUMED_KEY);
    }
    assert_eq!(frame.run("get visits"), "\"4\"");
}

#[test]
fn the_lab_includes_a_request_exactly_when_it_has_been_answered() {
    let mut frame = Frame::open(&[]);
    let blocks = ["# redis-cluster\nset visits 1"];
    frame.ask(&json!({ "id": 1, "do": "article", "blocks": blocks }));
    frame.ask(&json!({ "id": 2, "do": "block", "index": 0 }));
    let after_first = frame.work.clone();
    assert!(matches!(after_first, EmbedWork::Lab { .. }), "{after_first:?}");

    let meanwhile = frame.ask(&json!({ "id": 3, "do": "run", "line": "blpop nothing 2" }));
    assert!(!meanwhile.is_empty(), "the command must take several frames");
    meanwhile.iter().for_each(|work| assert_eq!(*work, after_first));
    assert!(matches!(&frame.work, EmbedWork::Lab { .. }) && frame.work != after_first);
}

#[test]
fn a_lesson_continues_where_it_was() {
    let book = || Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en"))));
    let mut frame = Frame::open(&[("lesson", "two-masters")]);
    frame.press(book());
    for msg in [
        LessonsMessage::SelectPrediction(1),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
        LessonsMessage::Next,
        LessonsMessage::Hint,
    ] {
        frame.press(Message::Lessons(msg));
    }
    let mut later = frame.reload(EmbedWork::SAVED_KEY);
    later.press(book());
    let at = later.backend.session().lessons.active.as_ref().expect("the lesson is open");
    assert_eq!((at.part, at.phase, at.hints), (1, PartPhase::Working, 1));
}

#[test]
fn the_reader_is_told_only_while_the_lab_cannot_be_saved() {
    let mut frame = Frame::open(&[]);
    for is_saved in [false, true] {
        frame.press(Message::Storage(StorageMessage::FrameSaved(is_saved)));
        assert_eq!(crate::view::of(frame.backend.session()).notice.is_none(), is_saved);
    }
}
