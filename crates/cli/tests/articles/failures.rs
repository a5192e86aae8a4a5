//! Tests `slotlab test` on events in the wrong order and on prompts of absent nodes, and which failures its report
//! shows.

use super::project::page;
use super::{block, passes, test};
use serde_json::json;

#[test]
fn update_writes_the_moves_of_slots_in_their_order() {
    let case = include_str!("../../../../tests/cases/articles/reshard-order.fails.md");
    let start = case.split_once("\n...\n").expect("it omits lines").0;
    let text = format!(
        "{start}\nReady to move 3 slots.\nMoving slots 0 to 2 from 127.0.0.1:7001 to 127.0.0.1:7002\n```\n"
    );
    let updated = test("moves", &text, &["--update"]).2;
    let moves = updated
        .lines()
        .filter_map(|it| Some((it.split_once("Moving slot ")?.1.get(..1)?, it.contains(" to "))));
    let expected = [false, true].map(|is_move| ["0", "1", "2"].map(|slot| (slot, is_move)));
    assert_eq!(moves.collect::<Vec<_>>(), expected.concat(), "{updated}");
    assert_eq!(test("moves", &case.replace("-yes\n", "-yes | grep slot\n"), &[]).0, 1);
}

#[test]
fn the_errors_of_a_loop_keep_their_order() {
    let error =
        |port| format!("Could not connect to Redis at 127.0.0.1:{port}: Connection refused");
    let lines =
        format!("$ for p in 1 2; do redis-cli -p $p ping; done\n{}\n{}", error(2), error(1));
    assert_eq!(test("error-order", &block(&lines), &[]).0, 1);
}

#[test]
fn the_events_of_a_log_keep_their_order() {
    let start = "1:S 03 Mar 2024 10:00:00.000 # Starting a failover election for epoch 7.";
    let won = "1:S 03 Mar 2024 10:00:00.002 # Failover election won: I'm the new master.";
    for reader in ["", "\n$ sleep 20\n$ docker logs redis-replica-1"] {
        let text = |first, second| {
            block(&format!(
                "$ sleep 9\n$ docker stop redis-master-1 > /dev/null{reader}\n{first}\n{second}"
            ))
        };
        passes("log-order", &text(start, won), &[]);
        assert_eq!(test("log-order", &text(won, start), &[]).0, 1);
        assert_eq!(test("log-order", &text(won, start), &["--update"]).2, text(start, won));
    }
}

#[test]
fn only_the_server_that_a_prompt_names_answers_among_an_articles_own() {
    for (start, address) in [
        ("lab=empty\n$ redis-server --daemonize yes", "127.0.0.1:7009"),
        (
            "lab=by-hand\n$ for p in 7011; do redis-server --port $p --daemonize yes; done",
            "127.0.0.1:7012",
        ),
        ("lab=empty\n$ docker run -d --name a redis:7.0", "b:6379"),
        ("lab=empty\n$ docker run -d -p 6379:6379 redis:7.0", "172.17.0.9:6379"),
    ] {
        let text =
            |reply: &str| block(&format!("# redis-cluster {start}\n{address}> ping\n{reply}"));
        assert_eq!(test("absent", &text("PONG"), &["--update"]).0, 1, "{address}");
        passes("absent", &text(&format!("Could not connect to Redis at {address}: [..]")), &[]);
    }
}

/// A block that starts three servers with `options`, and makes a cluster of them at `host`.
fn own_cluster(options: &str, host: &str, lines: &str) -> String {
    block(&format!(
        "# redis-cluster lab=empty\n$ for p in 7000 7001 7002; do redis-server --port $p {options} \
         --cluster-enabled yes --cluster-config-file $p.conf --daemonize yes; done\n\
         $ redis-cli --cluster create {host}:7000 {host}:7001 {host}:7002 --cluster-yes\n{lines}"
    ))
}

#[test]
fn no_other_node_answers_a_redis_cli_that_has_lost_its_server() {
    for lines in [
        "127.0.0.1:7000> shutdown\nnot connected>",
        "7000> shutdown\n>",
        "$ redis-cli -p 7000\n> shutdown\nredis>",
        "7000> ping\n$ redis-cli -p 7000 shutdown\n>",
    ] {
        let text = |reply: &str| own_cluster("", "127.0.0.1", &format!("{lines} ping\n{reply}"));
        assert_eq!(test("lost-server", &text("PONG"), &[]).0, 1, "{lines}");
        let error = "Could not connect to Redis at 127.0.0.1:7000: Connection refused";
        passes("lost-server", &text(&format!("{error}\n$ redis-cli -p 7001\n> ping\nPONG")), &[]);
    }
}

#[test]
fn a_running_port_answers_only_at_the_authors_machine() {
    const OPEN: &str = "--protected-mode no";
    for (options, host, prompt, code) in [
        ("", "127.0.0.1", "10.0.0.9:7000>", 1),
        (OPEN, "127.0.0.1", "10.0.0.9:7000>", 0),
        (OPEN, "127.0.0.1", "10.0.0.8:7000> ping\n10.0.0.9:7000>", 1),
        (OPEN, "10.0.0.8", "10.0.0.8:7000>", 0),
        (OPEN, "10.0.0.8", "10.0.0.9:7000>", 1),
    ] {
        let text = own_cluster(options, host, &format!("{prompt} ping\nPONG"));
        assert_eq!(test("other-host", &text, &[]).0, code, "{text}");
    }
}

#[test]
fn no_other_node_answers_in_the_frame_of_such_an_article() {
    let mut send = page(&[("embed", ""), ("lab", "empty")]);
    let text = "# redis-cluster lab=empty\n$ for p in 7000 7001; do redis-server --port $p --daemonize yes; done\n\
        $ redis-cli -p 7001 shutdown\n7001> ping\nPONG\n7009> ping\nPONG\n7000> ping";
    send(json!({ "do": "article", "blocks": [text] }));
    let commands = &send(json!({ "do": "block", "index": 0 }))["commands"];
    for result in [&commands[2], &commands[3]] {
        assert!(result["failed"] == true && result.to_string().contains("refused"), "{result}");
    }
    assert_eq!(commands[4]["lines"], json!(["PONG"]));
}

#[test]
fn a_report_shows_the_first_failure_of_each_cluster_and_counts_the_rest() {
    let text = block("$ docker start a\n> echo b\nx\n> kill 7009") + &block("> ping\nPANG");
    for flags in [&[][..], &["--update"]] {
        let (code, printed, _) = test("first-failure", &text, flags);
        let parts = ["FILE:2: docker", "2 more commands", "FILE:8: ping", " 4 failed"];
        assert!(code == 1 && parts.iter().all(|it| printed.contains(it)), "{printed}");
        assert!(!printed.contains("FILE:3") && !printed.contains("FILE:5"), "{printed}");
    }
}
