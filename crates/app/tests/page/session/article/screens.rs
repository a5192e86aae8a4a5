//! Tests that an embed snippet opens the screen that its author saw, and that a topic also applies to the file in
//! `src`.

use super::{ask, pass};
use crate::view;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_client_tools::compose::labs;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::zip;
use slotlab_engine::timeline::link::unpack;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::links::{options, split_fragment};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, Navigation, PageMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, NarrationPace, Page, Topic};

const OUTPUT: &str = "$ redis-cli -a hunter2 --cluster create 10.9.0.1:6379
>>> Performing hash slots allocation on 6 nodes...
Master[0] -> Slots 0 - 5460
Master[1] -> Slots 5461 - 10922
Master[2] -> Slots 10923 - 16383
Adding replica 10.9.0.5:6379 to 10.9.0.1:6379
Adding replica 10.9.0.6:6379 to 10.9.0.2:6379
Adding replica 10.9.0.4:6379 to 10.9.0.3:6379
";

fn decoded(value: &str) -> String {
    let value = value.replace('+', " ");
    percent_encoding::percent_decode_str(&value).decode_utf8().expect("UTF-8").into_owned()
}

/// The options in an address's query and fragment.
pub(crate) fn pairs(address: &str) -> Vec<(String, String)> {
    let (address, link) = address.split_at(address.find('#').unwrap_or(address.len()));
    let pairs = options(address.split_once('?').unwrap_or_default().1, link).into_iter();
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.map(|(name, value)| (name.to_owned(), decoded(value))).collect()
}

pub(crate) fn open(address: &str) -> Session {
    let (pairs, link) = (pairs(address), &address[address.find('#').unwrap_or(address.len())..]);
    let link = Some(split_fragment(link).1).filter(|it| !it.is_empty());
    let kept = BrowserState { article: Article::read(&pairs), link, ..BrowserState::default() };
    let mut session = Session::start(&kept, Page::default());
    session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::default())));
    while session.is_opening() {
        pass(&mut session, 50);
    }
    session
}

/// The address of the frame, and the element.
fn snippets(author: &mut Session) -> (String, String) {
    super::choose_playground(author);
    let embed = view::of(author).embed.expect("it is open");
    author.update(PageMessage::Dialog(None));
    (embed.preview.expect("it fits"), embed.snippets[0].code.clone())
}

#[test]
fn the_embed_dialog_limits_the_tabs_and_keeps_the_last() {
    let mut author = open("?view=ring");
    super::choose_playground(&mut author);
    for index in [0, 1] {
        let message =
            slotlab_app::view::of(&author).embed.expect("the dialog").tabs[index].message.clone();
        author.update(message.expect("it can be left out"));
    }
    let last = slotlab_app::view::of(&author)
        .embed
        .expect("the dialog")
        .tabs
        .pop()
        .expect("there are three");
    assert!(last.is_on && last.message.is_none() && !last.reason.is_empty(), "{last:?}");
    let (address, element) = snippets(&mut author);
    assert!(
        address.contains("&tabs=failures") && element.contains("tabs=\"failures\""),
        "{element}"
    );
}

fn steps(session: &mut Session, msg: CreateStepsMessage) {
    session.update(Message::Build(BuildMessage::Steps(msg)));
}

fn load<'a>(address: &str, files: impl Iterator<Item = (&'a str, &'a str)>) -> Session {
    let file = |(path, text): (&str, &str)| json!({ "path": path, "status": 200, "data": BASE64.encode(text) });
    let files: Vec<Value> = files.map(file).collect();
    let (mut session, request) = (open(address), json!({ "id": 1, "do": "load", "files": files }));
    assert_eq!(ask(&mut ArticleConnection::default(), &mut session, &request), json!({ "id": 1 }));
    session
}

#[test]
fn an_invalid_file_is_named_with_the_reason() {
    for (path, text, expected) in [
        ("web.yml", "services:\n  web:\n    image: nginx\n", "redis-server"),
        ("utf16.yml", "a\0:\0", "save it as UTF-8"),
        ("notes.txt", "<b>Hello</b>", "not a Compose file"),
        ("task.md", "---\ntitle: No task\n---\n", "line 1"),
    ] {
        let file = json!({ "path": path, "status": 200, "data": BASE64.encode(text) });
        let request = json!({ "id": 1, "do": "load", "files": [file] });
        let reply = ask(&mut ArticleConnection::default(), &mut open("?embed"), &request);
        let error = reply["error"].as_str().unwrap_or_default();
        assert!(
            error.split_once(path).is_some_and(|(_, reason)| reason.contains(expected)),
            "{reply}"
        );
    }
}

#[test]
fn a_zip_is_opened_from_the_entries_that_its_host_has_read() {
    let files = labs::find("three-masters").expect("a lab").files();
    let whole =
        zip(&Vec::from_iter(files.iter().map(|(path, text)| (format!("lab/{path}"), text))));
    let reply = |bytes: &[u8]| {
        let file = json!({ "path": "lab.zip", "status": 200, "data": BASE64.encode(bytes) });
        let request = json!({ "id": 1, "do": "load", "files": [file] }).to_string();
        let (mut connection, mut session) = (ArticleConnection::default(), open("?embed"));
        connection.receive_with_zip(
            &request,
            slotlab_upload_reader::read("lab.zip", bytes),
            &mut session,
        );
        (connection.take_outgoing(&mut session).concat(), *session.editor.files() == files)
    };
    assert!(reply(&whole).1);
    assert!(reply(&whole[..40]).0.contains("the zip is damaged"));
}

#[test]
fn a_snippet_opens_the_topic_the_view_and_the_key() {
    for query in [
        "?view=slots",
        "?topic=hash&key=%7B%EA%B0%80%7D%20%26&view=slots",
        "?topic=build&masters=4&replicas=1&hosts=2&timeout=900&moved=7001:2&view=ring",
        "?topic=build&masters=4&replicas=0&hosts=2&create=steps&step=slots",
        "?topic=what-if&seeds=2&tool=compare&values=1,50&vary=latency",
    ] {
        let reader = open(&snippets(&mut open(query)).0);
        assert_eq!(view::of(&reader).navigation.query, query);
        assert_eq!(slotlab_app::view::notice(&reader), None);
        assert!(reader.embed.article.is_some_and(|article| !article.is_ring_only), "{query}");
    }
}

#[test]
fn a_snippet_has_all_compared_keys_and_the_selected_one() {
    use slotlab_ui_protocol::messages::hashing::HashMessage::{Add, Key, Select};
    let mut author = open("?topic=hash&key=a");
    for msg in [Add, Key(1, "{가} \"b\", c\\".into()), Add, Select(1)] {
        author.update(Message::Hash(msg));
    }
    let reader = open(&snippets(&mut author).0);
    assert_eq!(view::of(&reader).hashing, view::of(&author).hashing);
    for bad in ["%22a", "1%202%203%204%205%206"] {
        assert!(
            slotlab_app::view::notice(&open(&format!("?topic=hash&keys={bad}"))).is_some(),
            "{bad}"
        );
    }
}

#[test]
fn a_snippet_and_a_link_open_the_same_step_of_the_same_create() {
    use CreateStepsMessage::{GoToStep, OnThreeHosts, OpenForLab, OpenForLayout, Paste, Rerun};
    for messages in [
        vec![OpenForLayout, GoToStep(1)],
        vec![OpenForLab(String::new()), GoToStep(3)],
        vec![OpenForLab(String::new()), GoToStep(3), Rerun, Rerun],
        vec![OpenForLab(String::new()), OnThreeHosts],
        vec![Paste(OUTPUT.into()), GoToStep(2)],
    ] {
        let mut author = open("?topic=build&masters=5");
        author.update(ConsoleMessage::RunLine("set a 1".into()));
        pass(&mut author, 500);
        messages.iter().for_each(|msg| steps(&mut author, msg.clone()));
        let (picture, frame) = (view::of(&author).diagram, snippets(&mut author).0);
        assert!(picture.is_some() && frame.contains("#run="), "{frame}");
        author.update(PageMessage::Dialog(Some(Dialog::Share)));
        let link = view::of(&author).share.and_then(|share| share.link).expect("it fits");
        for address in [frame, link] {
            assert!(view::of(&open(&address)).diagram == picture, "{messages:?}: {address}");
        }
    }
}

#[test]
fn a_pasted_command_is_not_shared_with_its_output() {
    let mut author = open("?");
    steps(&mut author, CreateStepsMessage::Paste(OUTPUT.into()));
    let frame = snippets(&mut author).0;
    let packed = frame.split('&').find_map(|it| it.strip_prefix("create=")).expect("the output");
    let shared = String::from_utf8(unpack(packed).expect("it unpacks")).expect("UTF-8");
    assert!(shared.contains("10.9.0.5") && !shared.contains("hunter2"), "{shared}");
}

#[test]
fn the_topic_applies_to_the_project_in_src() {
    let files = labs::find("three-masters").expect("a built-in lab").files_in(Lang::En);
    for options in ["topic=build", "topic=build&step=slots&server=valkey:9.1", "topic=hash&key=a"] {
        let mut reader = load(&format!("?embed&src&{options}"), files.iter());
        let built_in = view::of(&open(&format!("?embed&lab=three-masters&create=lab&{options}")));
        let shown = view::of(&reader);
        assert_ne!(shown.navigation.topic, Topic::Failover);
        assert_eq!(shown.navigation.query, built_in.navigation.query);
        assert!(shown.diagram == built_in.diagram, "{options}");
        assert!(!reader.take_effects().iter().any(|effect| matches!(effect, Effect::Focus(_))));
    }
}

#[test]
fn src_may_be_the_output_of_a_create() {
    let shown = view::of(&load("?embed&src&step=draft", [("create.txt", OUTPUT)].into_iter()));
    assert!(shown.navigation.query.ends_with("step=draft"), "{}", shown.navigation.query);
    assert!(format!("{:?}", shown.diagram).contains("10.9.0.5"));
}

#[test]
fn an_unknown_step_or_create_is_reported() {
    for (option, description) in
        [("step=afinity", "affinity"), ("create=1.AAAA", "Share"), ("create=lab,-1", "Share")]
    {
        let notice = slotlab_app::view::notice(&open(&format!("?embed&topic=build&{option}")));
        assert!(notice.as_ref().is_some_and(|it| it.contains(description)), "{option}: {notice:?}");
    }
}

#[test]
fn the_element_has_a_height_only_if_one_is_chosen_and_a_replay_has_no_topic() {
    let mut author = open("?topic=hash&key=a&seed=7");
    let element = snippets(&mut author).1;
    assert!(element.contains(r#"seed="7" topic="hash" data-key="a""#), "{element}");
    assert!(!element.contains("height"), "{element}");
    author.update(ShareMessage::Embed(EmbedMessage::Height(360)));
    author.update(ShareMessage::Embed(EmbedMessage::StartAtBeginning));
    let element = snippets(&mut author).1;
    assert!(element.contains(r#"height="360""#) && !element.contains("topic"), "{element}");
}

#[test]
fn a_node_that_create_lists_by_name_and_then_by_address_counts_once() {
    let shown = view::of(&open("?embed&lab=three-masters&topic=build&step=masters"));
    let text = format!("{:?}", shown.builder);
    assert!(text.contains("3 of 3 nodes"), "{text}");
}

#[test]
fn only_a_snippet_of_the_ring_waits_behind_a_picture_of_the_ring() {
    for (query, is_ring) in
        [("?", true), ("?view=beliefs", false), ("?topic=build&masters=4&step=slots", false)]
    {
        let mut author = open(query);
        let start = if is_ring { r#"start="click""# } else { r#"start="seen""# };
        assert!(snippets(&mut author).1.contains(start), "{query}");
        author.update(ConsoleMessage::RunLine("set a 1".into()));
        pass(&mut author, 500);
        if query.contains("build") {
            // A command leaves the builder.
            steps(&mut author, CreateStepsMessage::OpenForLayout);
        }
        let element = snippets(&mut author).1;
        assert!(element.contains(start), "{element}");
        assert_eq!(element.contains("sketch="), is_ring, "{element}");
    }
}

#[test]
fn a_bad_seed_or_server_is_reported_with_src_too() {
    let files = labs::find("three-masters").expect("a built-in lab").files_in(Lang::En);
    for option in ["seed=x", "server=redis:9"] {
        let notice =
            slotlab_app::view::notice(&load(&format!("?embed&src&{option}"), files.iter()));
        assert!(
            notice.is_some()
                && notice == slotlab_app::view::notice(&open(&format!("?embed&{option}"))),
            "{option}"
        );
    }
}

#[test]
fn the_steps_of_a_lab_without_a_create_have_its_node_ids() {
    let reader = open("?embed&lab=by-hand&seed=7&topic=build&step=check");
    let world = reader.run.as_ref().expect("it runs").world();
    let id = world.nodes().next().expect("a node").1.cluster().myself().to_string();
    assert!(format!("{:?}", view::of(&reader).builder).contains(&id[..8]));
}

#[test]
fn share_says_that_a_pasted_output_reaches_the_web_server() {
    for (msg, is_sent) in [
        (CreateStepsMessage::Paste(OUTPUT.into()), true),
        (CreateStepsMessage::OpenForLayout, false),
    ] {
        let mut author = open("?topic=build");
        steps(&mut author, msg);
        author.update(PageMessage::Dialog(Some(Dialog::Share)));
        assert_eq!(
            view::of(&author).share.expect("it is open").note.contains("web server"),
            is_sent
        );
    }
}
