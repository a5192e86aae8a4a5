//! Tests articles that define their own project: the empty lab, file and output blocks, `src`, and the embedded frame's
//! requests.

use super::{passes, test};
use crate::support::temporary_file;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::{NarrationPace, Page};

const COMPOSE: &str = "services:\n  a:\n    image: redis:7.0\n    command: redis-server /a.conf\n    \
                       ports: ['7001:7001']\n    volumes: ['./a.conf:/a.conf']";
const CONF: &str = "file=a.conf\nport 7001\ncluster-enabled yes\nhz 17";
const HZ: &str = "\n$ redis-cli -p 7001 config get hz\n1) \"hz\"\n2) \"17\"";

/// Each text begins with its block's options.
fn article(blocks: &[&str]) -> String {
    blocks.iter().map(|it| format!("```sh\n# redis-cluster {it}\n```\n")).collect()
}

#[test]
fn printed_files_are_where_the_commands_need_them() {
    let (compose, up) = (&format!("file=compose.yml\n{COMPOSE}"), "\n$ docker compose up -d");
    let (other, start) = (&CONF.replace("17", "5"), "\nredis-server a.conf --daemonize yes");
    let articles: [&[&str]; 12] = [
        &[
            "file=a.conf\n# Create it\nmkdir x\n\ncd x\nsudo  touch  a.conf\nport 7001\nhz 17",
            start,
            HZ,
        ],
        &["file=a.sh\nmkdir x\ntouch x/b\nls x", "\n$ sh a.sh\nb"],
        &[compose, CONF, HZ],
        &[compose, "\n$ docker ps -q | wc -l\n0", up, HZ, CONF],
        &[compose, other, up, CONF, "\n$ docker compose restart", HZ],
        &[CONF, "\nmkdir lab\ncd lab\nvi compose.yml", compose, up, HZ],
        &["file={7000..7001}/a.conf\nport 7000\nhz 17", "\nmkdir 7000 7001\ncd 7001", start, HZ],
        &["file={b,a}.conf\n# b.conf\nport 7000\n# a.conf\nport 7001\nhz 17", start, HZ],
        &["lab=empty\n$ vi a.conf\nport 7001\nhz 17", start, HZ],
        &["lab=empty\n$ cat a.conf\nport 7001\nhz 17", start, HZ],
        &[&CONF.replace("a.conf", "/etc/a.conf"), "\ncd /etc", start, HZ],
        &["file=a.sh\n#!/bin/sh\necho hi", "\n$ chmod +x a.sh\n$ ./a.sh\nhi"],
    ];
    let results = articles.map(|blocks| (blocks, test("files", &article(blocks), &[])));
    let failed: Vec<_> =
        results.iter().filter(|it| it.1.0 != 0).map(|it| (it.0, &it.1.1)).collect();
    assert!(failed.is_empty(), "{failed:#?}");
}

#[test]
fn one_output_may_be_in_several_blocks() {
    let text = article(&["\n$ seq 11 15", "output\n11", "output\n12", "output\n14\n15"]);
    passes("split-output", &text, &[]);
    let wrong = text.replace("\n14", "\n41");
    let (code, printed, after) = test("split-output-wrong", &wrong, &["--update"]);
    assert!(printed.contains("15 - 41") && printed.contains("several blocks"), "{printed}");
    assert_eq!((code, after), (1, wrong));
}

#[test]
fn colour_codes_are_ignored() {
    let text = article(&["\n\x1b[32;1m$\x1b[0m redis-cli -p 7001 ping\n\x1b[1m\x1b[KPONG\x1b[m"]);
    passes("colours", &text, &[]);
    assert_eq!(test("colours-wrong", &text.replace("PONG", "OK"), &[]).0, 1);
}

#[test]
fn the_empty_lab_follows_the_server_flag() {
    let text = "lab=empty\n$ redis-server --daemonize yes\n$ redis-cli info | grep redis_version\nredis_version:8.8.0";
    passes("empty-version", &article(&[text]), &["--server", "redis:8.8"]);
}

#[test]
fn an_output_block_is_compared_and_updated() {
    let text = |value: &str| {
        article(&["\nset b 1\nget b", &format!("output\n\"{value}\""), "output=\"seq 5\"\n2\n3"])
    };
    assert_eq!(test("output", &text("2"), &[]).0, 1);
    assert_eq!(test("output", &text("2"), &["--update"]).2, text("1"));
    assert_eq!(test("output", &text("1").replace("\n3", "\n7"), &[]).0, 1);
}

#[test]
fn src_is_found_where_the_site_publishes_it_and_names_the_project() {
    temporary_file("articles/vite/.vitepress/config.mjs", "");
    for folder in ["public/guide/demo", "guide/beside"] {
        temporary_file(&format!("articles/vite/{folder}/compose.yml"), COMPOSE);
        temporary_file(&format!("articles/vite/{folder}/a.conf"), "port 7001\ncluster-enabled yes");
    }
    for (folder, name, expected, message) in [
        ("demo", "demo", 0, "1 passed"),
        ("demo", "slotlab", 0, "1 passed"),
        ("beside", "beside", 2, "does not publish"),
        ("none", "", 2, "public"),
    ] {
        let text = format!("src=./{folder}/compose.yml\n$ docker stop {name}-a-1\n{name}-a-1");
        let (code, printed, _) = test("vite/guide/a", &article(&[&text]), &[]);
        assert!(code == expected && printed.contains(message), "{printed}");
    }
}

/// Opens the page at an address, and returns a function that sends it a request.
pub(super) fn page(address: &[(&str, &str)]) -> impl FnMut(Value) -> Value + use<> {
    let pairs: Vec<_> = address.iter().map(|it| (it.0.to_owned(), it.1.to_owned())).collect();
    let kept = BrowserState { article: Article::read(&pairs), ..BrowserState::default() };
    let (mut session, mut connection) =
        (Session::start(&kept, Page::default()), ArticleConnection::default());
    session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::stored(None))));
    move |mut request: Value| {
        request["id"] = 1.into();
        connection.receive(&request.to_string(), &mut session);
        loop {
            if let Some(reply) =
                connection.take_outgoing(&mut session).iter().find(|it| it.starts_with("{\"id\""))
            {
                return serde_json::from_str(reply).expect("JSON");
            }
            session.update(Message::Frame { elapsed: 0 });
        }
    }
}

#[test]
fn an_address_names_the_lab_of_the_playground() {
    for (lab, nodes) in [("empty", 0), ("three-masters", 3)] {
        let reply = page(&[("lab", lab)])(json!({ "do": "state" }));
        assert_eq!(reply["state"]["nodes"].as_array().map(Vec::len), Some(nodes), "{reply}");
    }
}

#[test]
fn the_frame_runs_blocks_and_their_edits() {
    let mut send = page(&[("embed", ""), ("lab", "by-hand")]);
    assert!(send(json!({ "do": "block", "index": 0 }))["error"].is_string());
    let refused = send(json!({ "do": "article", "blocks": ["a\nb", "\n# redis-cluster file=/"] }));
    assert!(refused.to_string().contains("block 2, line 2: "), "{refused}");

    let create = "$ redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003";
    let answer = "Can I set the above configuration? (type 'yes' to accept): no";
    let blocks = ["# redis-cluster file=a\n  one", "$ cat a", &format!("{create}\n...\n{answer}")];
    let opened = send(json!({ "do": "article", "blocks": blocks }));
    assert_eq!(opened["blocks"][0], json!({ "kind": "file", "editable": "  one\n" }));
    assert_eq!(opened["blocks"][2]["editable"], format!("{create}\n{answer}"));

    let mut run = |index: usize, text: Option<&str>| {
        send(json!({ "do": "block", "index": index, "text": text }))["commands"].clone()
    };
    assert_eq!(run(0, None), json!([]));
    assert_eq!(run(1, None)[0]["lines"], json!(["  one"]));
    let commands = run(2, Some(&format!("{create} 127.0.0.1:7004\n{answer}\npnig")));
    let printed = commands[0]["lines"].to_string();
    assert!(printed.contains("4 nodes") && printed.contains(answer), "{printed}");
    assert_eq!(commands[1]["failed"], true);
}

#[test]
fn the_frame_explains_a_skipped_command_and_escaped_letters() {
    let mut send = page(&[("embed", "")]);
    send(
        json!({ "do": "article", "blocks": ["> cluster forget <node-id>\n> set b café\n> get b"] }),
    );
    let commands = &send(json!({ "do": "block", "index": 0 }))["commands"];
    assert_eq!(commands[0]["lines"], json!(["Not run, as it has a placeholder."]));
    assert_eq!(commands[2]["lines"], json!([r#""caf\xc3\xa9""#]));
    assert_eq!(commands[2]["notes"], json!(["“café” (as bytes without --raw)"]));
}
