//! Tests what an embed would restore if a deployment made it reload.

use super::article;
use crate::browser::lessons;
use serde_json::{Value, json};
use slotlab::i18n::Lang;
use slotlab::internal::page::{Backend, Gauges};
use slotlab::protocol::internal::{EmbedWork, Request};
use slotlab::session::Msg;
use slotlab::session::class::ClassMsg;

/// An embed's backend, and what its page has last heard.
pub(super) struct Frame {
    backend: Backend,
    work: EmbedWork,
    pub(super) replies: Vec<Value>,
}

impl Frame {
    pub(super) fn open(options: &[(&str, &str)]) -> Frame {
        let (backend, _) = Backend::new(article(options, &[]), Gauges { wall: || 0, memory: || 0 });
        let mut frame = Frame { backend, work: EmbedWork::Nothing, replies: Vec::new() };
        frame.send(Request::ConnectArticle);
        frame
    }

    fn send(&mut self, request: Request) {
        let update = self.backend.handle(request);
        self.work = update.embed_work.unwrap_or_else(|| self.work.clone());
        self.replies.extend(update.replies.iter().map(|it| it.parse::<Value>().expect("JSON")));
    }

    /// Sends a request of the article. Returns the work after each frame in which it was unanswered.
    pub(super) fn ask(&mut self, request: &Value) -> Vec<EmbedWork> {
        self.send(Request::Article(request.to_string()));
        let mut meanwhile = Vec::new();
        while self.replies.iter().all(|reply| reply["id"] != request["id"]) {
            assert!(meanwhile.len() < 1000, "{request} is never answered");
            meanwhile.push(self.work.clone());
            self.send(Request::Message(Msg::Frame { elapsed: 50_000 }.into()));
        }
        meanwhile
    }
}

#[test]
fn the_link_includes_a_request_exactly_when_it_has_been_answered() {
    let mut frame = Frame::open(&[]);
    let blocks = ["# redis-cluster\nset visits 1"];
    frame.ask(&json!({ "id": 1, "do": "article", "blocks": blocks }));
    frame.ask(&json!({ "id": 2, "do": "block", "index": 0 }));
    let after_first = frame.work.clone();
    assert!(matches!(after_first, EmbedWork::Link(_)), "{after_first:?}");

    let meanwhile = frame.ask(&json!({ "id": 3, "do": "run", "line": "blpop nothing 2" }));
    assert!(!meanwhile.is_empty(), "the command must take several frames");
    meanwhile.iter().for_each(|work| assert_eq!(*work, after_first));
    assert!(matches!(&frame.work, EmbedWork::Link(_)) && frame.work != after_first);
}

#[test]
fn no_link_holds_a_lesson() {
    let mut frame = Frame::open(&[("lesson", "crossslot")]);
    let book = Msg::Class(ClassMsg::Book(Lang::En, Some(lessons("en"))));
    frame.send(Request::Message(book.into()));
    assert_eq!(frame.work, EmbedWork::Unlinkable);
}
