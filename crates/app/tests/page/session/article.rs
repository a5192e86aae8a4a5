//! Tests the page embedded in an article: the author's options, and the message API through which the article's script
//! controls it.

mod blocks;
mod figure_dialog;
mod figure_failover;
pub(super) mod figures;
mod limits;
mod options;
mod reload;
pub(super) mod screens;

use crate::browser::lessons;
use crate::view;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::formats::HandIn;
use slotlab_common::i18n::Lang;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::primitives::Millis;
use slotlab_engine::node::commands;
use slotlab_engine::script::{DIRECTIVES, Directive};
use slotlab_engine::sim::{Action, Application, Place, PlaceSet};
use slotlab_ui_protocol::article::{Article, Control};
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, PageMessage, PlaybackMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, Page, Panel};
use slotlab_ui_protocol::view::article::{Snippet, SnippetPreparation};
use std::collections::BTreeMap;

/// A session as embedded in an article, with `pairs` as the query parameters after `?embed`.
fn article(pairs: &[(&str, &str)], always: &[(&str, &str)]) -> Session {
    let owned = |pairs: &[(&str, &str)]| -> Vec<(String, String)> {
        pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
    };
    let asked = [owned(&[("embed", "")]), owned(pairs)].concat();
    let article = Article::read(&asked).expect("it is embedded");
    let page = Page { address: "https://here/".into(), ..Page::default() };
    let kept = BrowserState {
        local_storage: owned(always).into_iter().collect::<BTreeMap<_, _>>(),
        article: Some(article.clone()),
        ..BrowserState::default()
    };
    Session::start(&kept, article.apply_to_page(page))
}

/// Opens the embed dialog, and makes it write the whole playground instead of a figure.
fn choose_playground(session: &mut Session) {
    session.update(PageMessage::Dialog(Some(Dialog::Embed)));
    session.update(ShareMessage::Embed(EmbedMessage::Compact(false)));
}

fn pass(session: &mut Session, millis: u64) {
    for _ in 0..millis / 50 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

/// Sends a request through the embed API and waits for its response.
fn ask(entry_node: &mut ArticleConnection, session: &mut Session, request: &Value) -> Value {
    entry_node.receive(&request.to_string(), session);
    for _ in 0..400 {
        let told: Vec<Value> = entry_node
            .take_outgoing(session)
            .iter()
            .map(|text| serde_json::from_str(text).expect("JSON"))
            .collect();
        if let Some(answer) = told.into_iter().find(|told| told["id"] == request["id"]) {
            return answer;
        }
        pass(session, 50);
    }
    panic!("nobody answers {request}")
}

#[test]
fn an_article_shows_its_own_lab_and_saves_no_record() {
    let own = r#"{"files":{"docker-compose.yml":"services: {}"},"name":"mine"}"#;
    let wanted =
        [("lab", "three-hosts"), ("panels", "node"), ("task", "Kill <b>one</b>."), ("steps", "no")];
    let mut session = article(&wanted, &[("lab.1", own), ("lang", "ko")]);
    let shown = view::of(&session);
    assert_eq!(session.labs.used_labs().len(), 0, "the reader's own labs are not the article's");
    assert!(session.page.open.has(Panel::Node) && view::tour(&session).is_none());
    assert!(shown.stage.discs.iter().any(|disc| disc.name.contains("host")), "the author's lab");
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 3000);
    session.update(BrowserMessage::Leave);
    let keeps = |effect: &Effect| {
        matches!(
            effect,
            Effect::SetPreference { .. }
                | Effect::RemovePreference(_)
                | Effect::SetTabValue { .. }
                | Effect::UpdateHistory(..)
                | Effect::Store(_)
        )
    };
    assert_eq!(session.take_effects().iter().find(|effect| keeps(effect)), None);
}

#[test]
fn an_unknown_lab_in_an_embed_lists_the_known_ones() {
    let session = article(&[("lab", "tutorail")], &[]);
    let notice = view::of(&session).notice.expect("it is said");
    assert!(notice.contains("tutorail") && notice.contains("tutorial-6"), "{notice}");
    assert!(session.run.is_some(), "and the first lab is there");
}

#[test]
fn a_script_types_kills_watches_and_shares() {
    let mut session = article(&[], &[]);
    let mut entry_node = ArticleConnection::default();
    let first: Value =
        serde_json::from_str(&entry_node.take_outgoing(&mut session)[0]).expect("JSON");
    assert_eq!((&first["event"], &first["version"]), (&json!("ready"), &json!(1)));
    assert_eq!(first["state"]["cluster"], "ok");
    let mut talk = |request: Value| ask(&mut entry_node, &mut session, &request);
    let printed = talk(json!({ "id": 1, "do": "run", "line": "set score 42" }));
    assert_eq!(printed, json!({ "id": 1, "lines": ["OK"], "open": false }));
    assert_eq!(talk(json!({ "id": 2, "do": "act", "what": "kill 7001" })), json!({ "id": 2 }));
    let state = talk(json!({ "id": 3, "do": "state" }));
    let dead = &state["state"]["nodes"][0];
    assert_eq!(
        *dead,
        json!({ "name": "7001", "role": "master", "up": false, "of": null, "slots": "0-5460" })
    );
    assert_eq!(state["state"]["cluster"], "part");
    assert_eq!(talk(json!({ "id": 4, "do": "seek", "to": 20 })), json!({ "id": 4 }));
    let state = talk(json!({ "id": 5, "do": "state" }));
    assert_eq!((&state["state"]["cluster"], &state["state"]["at"]), (&json!("ok"), &json!(20.0)));
    let link = talk(json!({ "id": 6, "do": "share" }));
    assert!(
        link["link"].as_str().is_some_and(|link| link.starts_with("https://here/#run=2.")),
        "{link}"
    );
}

#[test]
fn a_script_hears_of_every_step_once() {
    let mut session = article(&[], &[]);
    let mut entry_node = ArticleConnection::default();
    entry_node.receive(r#"{"id":1,"do":"run","line":"set score 42"}"#, &mut session);
    let mut steps = Vec::new();
    for _ in 0..60 {
        pass(&mut session, 50);
        let told = entry_node.take_outgoing(&mut session);
        let told = told.iter().map(|text| serde_json::from_str::<Value>(text).expect("JSON"));
        steps.extend(told.filter(|told| told["event"] == "step").map(|told| told["nth"].clone()));
    }
    assert_eq!(steps, [json!(1)]);
}

#[test]
fn an_invalid_request_is_answered_with_its_cause() {
    let mut session = article(&[], &[]);
    let mut entry_node = ArticleConnection::default();
    let mut error = |text: &str| {
        entry_node.receive(text, &mut session);
        let told = entry_node.take_outgoing(&mut session);
        let told = told.iter().map(|text| serde_json::from_str::<Value>(text).expect("JSON"));
        let answer = told.into_iter().find(|told| told.get("id").is_some()).expect("an answer");
        (answer["id"].clone(), answer["error"].as_str().unwrap_or_default().to_owned())
    };
    let (id, why) = error(r#"{"id":7,"do":"dance"}"#);
    assert!(id == 7 && why.contains("dance") && why.contains("run"), "{why}");
    assert!(error(r#"{"id":8,"do":"act","what":"kill 9999"}"#).1.contains("9999"));
    assert!(error("kill them all").1.contains("expected"));
    assert!(
        error(&format!(r#"{{"id":9,"do":"run","line":"{}"}}"#, "x".repeat(70_000)))
            .1
            .contains("65536 bytes")
    );
    let (_, why) = error(&format!(r#"{{"id":10,"do":"press","label":"{}"}}"#, "x".repeat(1 << 20)));
    assert!(why.contains("1048576 bytes"), "{why}");
}

#[test]
fn every_place_where_people_write_gets_what_it_lets_in() {
    let page = Page { address: "https://here/lab/index.html".into(), ..Page::default() };
    let mut session = Session::start(&BrowserState::default(), page);
    choose_playground(&mut session);
    let mut ways = || -> BTreeMap<&str, Snippet> {
        session.update(PageMessage::Dialog(Some(Dialog::Embed)));
        let ways = view::of(&session).embed.expect("it is open").snippets;
        session.update(PageMessage::Dialog(None));
        session.update(ConsoleMessage::RunLine("set score 42".into()));
        ways.into_iter().map(|way| (way.platform, way)).collect()
    };
    let untouched = ways();
    let html = &untouched["HTML"].code;
    assert!(html.contains("src=\"https://here/lab/embed.js\""), "{html}");
    assert!(html.contains("lab=\"tutorial-6\""), "{html}");
    assert!(html.contains("home=\"https://here/lab/\""), "each snippet names its version: {html}");
    assert!(!html.contains("module"), "a module does not know where it came from");
    assert_eq!(
        untouched["Notion"].code,
        "https://here/lab/?embed&lab=tutorial-6&lang=en&start=click"
    );
    let touched = ways();
    assert!(touched["HTML"].code.contains("run=\"#run=2."), "{}", touched["HTML"].code);
    assert_eq!(touched["Tistory"].code, touched["HTML"].code);
    let frame = &touched["iframe"].code;
    assert!(frame.contains("style=\"height: 520px\""), "{frame}");
    assert!(
        frame.contains("/?embed&amp;lang=en&amp;sketch=arc+") && frame.contains("click#run=2."),
        "{frame}"
    );
    let SnippetPreparation::CodePen(pen) = &touched["Velog"].preparation else {
        panic!("Velog takes frames of CodePen")
    };
    let pen: Value = serde_json::from_str(pen).expect("JSON");
    assert!(pen["html"].as_str().is_some_and(|html| html.contains("#run=2.")), "{pen}");
    let picture = &touched["GitHub"].code;
    assert!(
        picture.starts_with("[![") && picture.contains("(https://here/lab/#run=2."),
        "{picture}"
    );
}

#[test]
fn a_link_to_localhost_has_a_warning() {
    let only_here = |address: &str| {
        let page = Page { address: address.into(), ..Page::default() };
        let mut session = Session::start(&BrowserState::default(), page);
        session.update(PageMessage::Dialog(Some(Dialog::Share)));
        view::of(&session).share.expect("it is open").link_warning.is_some()
    };
    assert!(only_here("file:///home/me/slotlab.html") && only_here("http://127.0.0.1:8080/"));
    assert!(!only_here("https://localhost.example/v0.2/"), "a name that begins like it");
}

#[test]
fn a_learning_system_hears_how_much_of_an_exercise_is_solved() {
    let link = "#exercise=clusterdown";
    let asked = vec![("embed".to_owned(), String::new())];
    let article = Article::read(&asked).expect("it is embedded");
    let kept = BrowserState {
        link: Some(link.into()),
        article: Some(article.clone()),
        ..BrowserState::default()
    };
    let mut session = Session::start(&kept, article.apply_to_page(Page::default()));
    let mut entry_node = ArticleConnection::default();
    let told = |entry_node: &mut ArticleConnection, session: &mut Session| -> Vec<Value> {
        let told = entry_node.take_outgoing(session);
        told.iter().map(|text| serde_json::from_str(text).expect("JSON")).collect()
    };
    entry_node.receive(r#"{"id":1,"do":"begin","name":"Kim, Ada"}"#, &mut session);
    assert!(
        told(&mut entry_node, &mut session).iter().all(|told| told["id"] != 1),
        "no lessons yet"
    );
    session.update(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en")))));
    let first = told(&mut entry_node, &mut session);
    assert!(first.contains(&json!({ "id": 1 })), "{first:?}");
    let work = first.iter().find(|told| told["event"] == "work").expect("it has begun");
    assert_eq!(work["solved"], 0);
    let hand = HandIn::read(work["handIn"].as_str().expect("a text")).expect("it can be read");
    assert_eq!(hand.name, "Kim, Ada");
}

#[test]
fn the_faults_of_a_code_block_are_no_commands_of_redis() {
    let (mut entry_node, mut session) = (ArticleConnection::default(), article(&[], &[]));
    let faults = "kill kill-container crash stop start restart pause resume lose-disk new-address \
                  partition one-way heal slow lossy term lose-power clock add reject lift";
    for name in faults.split(' ') {
        let text = format!("{name} nowhere");
        let line = json!({ "text": text, "target": "", "output": [] });
        let run =
            ask(&mut entry_node, &mut session, &json!({ "id": 1, "do": "run", "line": line }));
        let act =
            ask(&mut entry_node, &mut session, &json!({ "id": 2, "do": "act", "what": text }));
        assert_eq!((&run["error"], &run["lines"][0]), (&act["error"], &Value::Null), "{name}");
        let known = DIRECTIVES.iter().find(|directive| directive.name == name);
        assert!(known.is_some_and(Directive::is_live), "{name} is nothing that can be done");
        assert!(commands::find(name.as_bytes()).is_none(), "{name} is for redis-cli");
    }
}

/// The pending embed API events with this name.
fn events(entry_node: &mut ArticleConnection, session: &mut Session, name: &str) -> Vec<Value> {
    let told = entry_node.take_outgoing(session).into_iter();
    let told = told.map(|text| serde_json::from_str::<Value>(&text).expect("JSON"));
    told.filter(|told| told["event"] == name).collect()
}

#[test]
fn an_embed_opens_at_the_requested_moment_of_its_script() {
    let script = ("script", "set score 42; kill 7001; wait 20 s");
    let mut session = article(&[script, ("at", "2.5")], &[]);
    let state = &events(&mut ArticleConnection::default(), &mut session, "ready")[0]["state"];
    assert_eq!(
        [&state["at"], &state["cluster"], &state["playing"]],
        [&json!(2.5), &json!("part"), &json!(false)]
    );

    let get = json!({ "id": 1, "do": "run", "line": "get score" });
    let printed = ask(&mut ArticleConnection::default(), &mut article(&[script], &[]), &get);
    assert!(printed["lines"].to_string().contains("42"), "{printed}");
}

#[test]
fn an_invalid_option_is_reported_once_with_its_place_and_cause() {
    for (option, description) in [
        (("script", "set a 1; kill 9999"), "Line 2"),
        (("script", "wait 400 s; wait 400 s"), "600 s"),
        (("at", "NaN"), "not a valid time"),
        (("lesson", "two-master"), "two-masters"),
    ] {
        let (mut session, mut entry_node) = (article(&[option], &[]), ArticleConnection::default());
        session.update(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en")))));
        let told = events(&mut entry_node, &mut session, "error");
        assert!(
            told.len() == 1 && told[0].to_string().contains(description),
            "{option:?}: {told:?}"
        );
        assert!(events(&mut entry_node, &mut session, "error").is_empty());
    }
}

#[test]
fn an_article_hears_what_its_reader_predicted_and_solved() {
    let (mut session, mut entry_node) =
        (article(&[("lesson", "two-masters")], &[]), ArticleConnection::default());
    assert!(session.take_effects().contains(&Effect::FetchLessons(Lang::En)));
    for step in [
        LessonsMessage::Fetched(Lang::En, Some(lessons("en"))),
        LessonsMessage::SelectPrediction(0),
        LessonsMessage::ConfirmPrediction,
    ] {
        session.update(Message::Lessons(step));
    }
    assert!(
        events(&mut entry_node, &mut session, "predicted").is_empty(),
        "not before it was seen"
    );
    session.update(Message::Lessons(LessonsMessage::SkipToEnd));
    let predicted = json!({ "event": "predicted", "lesson": "two-masters", "part": 1, "guess": 1, "happened": 3 });
    assert_eq!(events(&mut entry_node, &mut session, "predicted"), [predicted]);
    session.update(Message::Lessons(LessonsMessage::Next));
    entry_node.receive(r#"{"id":1,"do":"act","what":"start 7001"}"#, &mut session);
    pass(&mut session, 60_000);
    let passed = json!({ "event": "passed", "lesson": "two-masters", "part": 2, "hints": 0 });
    assert_eq!(events(&mut entry_node, &mut session, "passed"), [passed]);
}

#[test]
fn embed_options_are_escaped_in_every_snippet() {
    let mut session = article(&[], &[]);
    session.update(PageMessage::Dialog(Some(Dialog::Embed)));
    for pick in [
        EmbedMessage::Control(Control::Bar),
        EmbedMessage::Story,
        EmbedMessage::Task("\"><b>&#".into()),
        EmbedMessage::Lang(None),
    ] {
        session.update(ShareMessage::Embed(pick));
    }
    let embed = view::of(&session).embed.expect("it is open");
    let asked = "lab=tutorial-6&view=ring&controls=tools,time,prompt&task=%22%3E%3Cb%3E%26%23";
    assert_eq!(embed.preview, Some(format!("https://here/?embed&{asked}&height=auto&start=now")));
    let html = &embed.snippets[0].code;
    assert!(html.contains(r#"controls="tools,time,prompt" task="&quot;>&lt;b>&amp;#">"#), "{html}");
    assert!(!embed.can_animate, "nothing has failed");
}

#[test]
fn a_replay_plays_by_itself_and_does_not_give_its_end_away() {
    let mut session =
        article(&[("script", "wait 9 s; kill 7001; wait 90 s"), ("at", "replay")], &[]);
    let first = view::of(&session);
    assert!(
        view::summary(&session).is_none()
            && view::tour(&session).is_none()
            && first.transport.playing
    );
    pass(&mut session, 2_500);
    assert!(view::chapter(&session).is_some(), "chapter by chapter");
    pass(&mut session, 30_000);
    assert!(view::summary(&session).is_some_and(|card| card.title.contains("7004")));
    let run = session.run.as_ref().expect("it runs");
    assert_eq!(run.world().now(), run.timeline().horizon(), "who types now is not in the past");
}

#[test]
fn a_part_of_a_lesson_never_begins_in_the_past() {
    let mut session = article(&[("lesson", "moved")], &[]);
    for step in [
        LessonsMessage::Fetched(Lang::En, Some(lessons("en"))),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
    ] {
        session.update(Message::Lessons(step));
    }
    session.update(PlaybackMessage::SeekBy(50_000));
    session.update(Message::Lessons(LessonsMessage::Next));
    session.update(ConsoleMessage::RunLine("set a 1".into()));
    assert!(view::of(&session).timeline.branches.is_empty(), "there is one run");
}

#[test]
fn a_replay_and_a_lesson_show_their_own_beginning_until_they_are_wanted() {
    let mut session = article(&[("script", "wait 9 s; kill 7001; wait 20 s")], &[]);
    choose_playground(&mut session);
    session.update(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en")))));
    let mut sketch = |pick| {
        session.update(ShareMessage::Embed(pick));
        let html = view::of(&session).embed.expect("it is open").snippets[0].code.clone();
        html.split("sketch=\"")
            .nth(1)
            .and_then(|rest| rest.split('"').next())
            .expect(&html)
            .to_owned()
    };
    assert!(sketch(EmbedMessage::StartAtMoment).contains("fail"));
    let replay = sketch(EmbedMessage::StartAtBeginning);
    assert!(replay.contains("7001") && !replay.contains("fail"), "{replay}");
    assert_ne!(sketch(EmbedMessage::Lesson("docker-ports".into())), replay);
}

#[test]
fn the_article_hears_of_a_lost_write_and_of_rewinding_before_it() {
    let (mut entry_node, mut session) = (ArticleConnection::default(), article(&[], &[]));
    let mut counts = |session: &mut Session| -> Vec<Value> {
        let events = entry_node.take_outgoing(session).into_iter();
        let events = events.map(|text| serde_json::from_str::<Value>(&text).expect("JSON"));
        events.filter(|it| it["event"] == "lost").map(|it| it["count"].clone()).collect()
    };
    let run = session.run.as_ref().expect("it runs");
    let (node, start) = (run.servers()[0], run.world().now() + Millis::from_s(10));
    session.update(PlaybackMessage::Seek(start));
    session.update(Message::Act(Action::partition(
        PlaceSet::of([node]),
        PlaceSet::all_but([node]),
        true,
    )));
    let argv = ["set", "score", "1"].map(String::from).into();
    session.update(Message::Act(Action::Command { node, argv }));
    session.update(PlaybackMessage::Seek(start + Millis::from_s(1)));
    assert!(counts(&mut session).is_empty());
    session.update(PlaybackMessage::Seek(start + Millis::from_s(15)));
    assert_eq!(counts(&mut session), [1]);
    session.update(PlaybackMessage::Seek(start));
    assert_eq!(counts(&mut session), [0]);
}
