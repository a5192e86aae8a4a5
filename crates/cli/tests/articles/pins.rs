//! Tests that an article's cluster adopts the node ids, master-replica pairs and addresses that the article's output
//! shows.

use super::{block, passes, test};
use serde_json::json;
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::page::Page;

const FAILOVER: &str = include_str!("pins/failover.md");

/// Replaces `ID1` to `ID9` by node ids.
fn with_ids(text: &str) -> String {
    (1..=9).fold(text.into(), |text: String, n| {
        text.replace(&format!("ID{n}"), &format!("a{n}").repeat(20))
    })
}

/// A check that shows these lines among others.
fn check(entry: &str, nodes: &[&str]) -> String {
    let grep = |lines: &&str| {
        let (address, more) =
            (lines.split_whitespace().nth(2).expect("an address"), lines.lines().count() - 1);
        format!(
            "$ redis-cli --cluster check {entry} | grep -A{more} '^[MS]: .* {address}'\n{lines}\n"
        )
    };
    with_ids(&nodes.iter().map(grep).collect::<String>())
}

fn replica(id: &str, address: &str, master: &str) -> String {
    format!("S: {id} {address}\n   slots: (0 slots) slave\n   replicates {master}")
}

#[test]
fn transcripts_of_real_servers_pass() {
    passes("pins-membership", include_str!("pins/membership.md"), &[]);
    passes("pins-rebalance", include_str!("pins/rebalance.md"), &[]);
    passes("pins-slots", include_str!("pins/slots.md"), &[]);
    passes("pins-shards", include_str!("pins/shards.md"), &[]);
    for seed in 1..4 {
        passes(
            "pins-failover",
            &FAILOVER.replace("lab=empty", &format!("lab=empty seed={seed}")),
            &[],
        );
    }
}

#[test]
fn a_running_lab_takes_ids_and_pairs_and_keeps_its_script() {
    for port in 7004..=7006 {
        let nodes = check(
            "127.0.0.1:7002",
            &["M: ID1 127.0.0.1:7001", &replica("ID4", &format!("127.0.0.1:{port}"), "ID1")],
        );
        let text = format!("# redis-cluster script=\"set b 1\"\n{nodes}7001> get b\n\"1\"");
        passes("pins-running", &block(&text), &[]);
    }
}

#[test]
fn the_ipv6_loopback_address_names_a_server() {
    let text = with_ids("$ redis-cli --cluster check localhost:7001\n...\nM: ID2 ::1:7002\n...");
    passes("pins-ipv6", &block(&text), &[]);
}

#[test]
fn ids_are_found_without_a_listing() {
    for text in [
        "7001> cluster myid\n\"a1a1a1a1...\"\n7002> cluster forget ID1\nOK",
        "7001> cluster myid\n\"abcdef12[..]\"",
        "7004> cluster reset hard\nOK\n7004> cluster myid\n\"ID1\"",
        "$ docker rm -f redis-replica-1\n...\n$ docker compose up -d redis-replica-1\n...\n$ sleep 5\n\
         $ redis-cli -p 7004 cluster myid\n\"ID1\"\n7001> cluster forget ID1\n(error) ERR Unknown node ID1",
        "$ docker logs redis-master-2 | grep -o 'No cluster.*'\nNo cluster configuration found, I'm ID2",
        "$ docker exec redis-master-1 redis-cli -p 7003 cluster myid\nID3",
        "$ for p in 7001 7002; do redis-cli -p $p cluster myid; done\n\"ID1\"\n\"ID2\"",
        "$ docker compose down -v\n...\n$ docker compose up -d\n...\n$ sleep 5\n$ redis-cli -p 7001 cluster myid\n\"ID1\"",
    ] {
        passes("pins-sources", &block(&with_ids(text)), &[]);
    }
}

#[test]
fn an_impossible_article_fails() {
    let myid = |port: u16, id: &str| format!("{port}> cluster myid\n\"{id}\"\n");
    let follows = |id, port: u16| replica(id, &format!("127.0.0.1:{port}"), "ID1");
    let master = "M: ID1 127.0.0.1:7001";
    for text in [
        myid(7001, "ID1") + &myid(7002, "ID1"),
        myid(7001, "ID1") + &myid(7001, "ID2"),
        myid(7004, "ID1") + "7004> cluster reset hard\nOK\n" + &myid(7004, "ID1"),
        myid(7004, "ID1") + "7004> cluster reset soft\nOK\n" + &myid(7004, "ID2"),
        "7001> cluster forget ID1\nOK".into(),
        check("127.0.0.1:7001", &[master, &follows("ID2", 7002)]),
        check("127.0.0.1:7001", &[master, &follows("ID4", 7004), &follows("ID5", 7005)]),
        // On different addresses, create swaps nothing.
        "# redis-cluster lab=three-hosts\n".to_owned()
            + &check(
                "10.10.1.11:6379",
                &["M: ID1 10.10.1.11:6379", &replica("ID4", "10.10.1.12:6379", "ID1")],
            ),
    ] {
        let (code, printed, _) = test("pins-impossible", &block(&with_ids(&text)), &[]);
        assert!(code == 1 && printed.contains(" 1 failed"), "{text}\n{printed}");
    }
}

#[test]
fn containers_get_the_addresses_of_the_article() {
    let server = "redis-server --cluster-enabled yes";
    let service = |name| {
        format!(
            "  {name}:\n    container_name: {name}\n    image: redis:7.0\n    command: {server}\n"
        )
    };
    let compose = format!("services:\n{}", ["a", "b", "c"].map(service).concat());
    crate::support::temporary_file("articles/pins-project/compose.yml", &compose);
    let commands = with_ids(
        "$ sleep 2\n$ docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' a\n172.22.0.5\n\
         $ docker exec a redis-cli --cluster create 172.22.0.3:6379 172.22.0.4:6379 172.22.0.5:6379 --cluster-yes\n\
         ...\nM: ID1 172.22.0.5:6379\n...\n$ docker restart a\na\n$ sleep 5\n$ docker exec a redis-cli cluster myid\nID1\n\
         $ docker exec a redis-cli -h 172.22.0.5 ping\nPONG\n\
         $ docker exec c redis-cli cluster nodes | grep myself\nID3 172.22.0.3:6379@16379 myself,master - 0 0 1 connected 0-5460",
    );
    let run = format!(
        "$ docker network create n\n...\n$ for c in a b c; do docker run -d --name $c --net n redis:7.0 {server}; done\n..."
    );
    for text in [
        block(&format!("# redis-cluster src=pins-project/compose.yml\n{commands}")),
        block(&format!("# redis-cluster file=compose.yml\n{compose}"))
            + &block(&format!("$ docker compose up -d\n...\n{commands}")),
        block(&format!("# redis-cluster lab=empty\n{run}\n{commands}")),
    ] {
        passes("pins-addresses", &text, &[]);
    }
}

#[test]
fn a_shared_run_keeps_its_pins() {
    let article = Article::read(&[("embed".into(), String::new())]);
    let mut session =
        Session::start(&BrowserState { article, ..BrowserState::default() }, Page::default());
    let mut connection = ArticleConnection::default();
    let blocks = [with_ids("7001> cluster myid\n\"ID1\"")];
    connection
        .receive(&json!({ "id": 1, "do": "article", "blocks": blocks }).to_string(), &mut session);
    connection.receive(r#"{"id":2,"do":"share"}"#, &mut session);
    let link = (0..100).find_map(|_| {
        session.update(Message::Frame { elapsed: 0 });
        connection.take_outgoing(&mut session).iter().find_map(|message| {
            Some(
                serde_json::from_str::<serde_json::Value>(message).ok()?["link"]
                    .as_str()?
                    .to_owned(),
            )
        })
    });
    let text = format!(
        "# redis-cluster run=\"{}\"\n{}",
        link.expect("a link"),
        with_ids("7002> cluster forget ID1\nOK")
    );
    passes("pins-shared", &block(&text), &[]);
}
