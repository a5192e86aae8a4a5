//! Tests live code blocks as the page runs them.

use super::reload::Frame;
use serde_json::json;

/// Runs the blocks with these indices on the default lab, and returns what the last one printed.
fn printed(blocks: &[&str], order: &[usize]) -> String {
    let mut frame = Frame::open(&[]);
    let blocks: Vec<_> = blocks.iter().map(|it| format!("# redis-cluster\n{it}")).collect();
    frame.ask(&json!({ "id": 1, "do": "article", "blocks": blocks }));
    for (id, index) in (2..).zip(order) {
        frame.ask(&json!({ "id": id, "do": "block", "index": index }));
    }
    let reply = frame.replies.iter().find(|it| it["id"] == order.len() + 1).expect("a reply");
    let commands = reply["commands"].as_array().expect("it ran");
    commands.iter().map(|it| it["lines"].to_string()).collect()
}

#[test]
fn a_stopped_node_never_answers() {
    let blocks = [
        "127.0.0.1:7002> ping\nPONG\n127.0.0.1:7002> dbsize\n(integer) 0",
        "$ docker stop redis-master-2\n$ sleep 15",
    ];
    for order in [&[1, 0][..], &[0, 1, 0]] {
        let printed = printed(&blocks, order);
        assert!(!printed.contains("PONG") && !printed.contains("integer"), "{printed}");
        assert!(printed.contains("Could not connect to Redis at 127.0.0.1:7002"), "{printed}");
    }
}

#[test]
fn a_stopped_node_without_a_published_port_never_answers() {
    let mut frame = Frame::open(&[("lab", "three-hosts")]);
    let block = "# redis-cluster\n$ docker compose stop host-1a\n$ sleep 30\nhost-1a:6379> ping";
    frame.ask(&json!({ "id": 1, "do": "article", "blocks": [block] }));
    frame.ask(&json!({ "id": 2, "do": "block", "index": 0 }));
    let reply = frame.replies.iter().find(|it| it["id"] == 2).expect("a reply").to_string();
    assert!(reply.contains("Could not connect") && !reply.contains("PONG"), "{reply}");
}

#[test]
fn a_command_is_not_taken_for_the_answer_to_an_earlier_question() {
    let blocks = ["$ redis-cli --cluster reshard 127.0.0.1:7001", "> ping"];
    assert_eq!(printed(&blocks, &[0, 1]), r#"["PONG"]"#);
}

#[test]
fn no_other_node_answers_a_later_prompt_that_is_not_connected() {
    for stop in [
        "$ redis-cli -p 7002 shutdown",
        "$ docker stop redis-master-2",
        "127.0.0.1:7003> ping\nPONG\n$ docker stop redis-master-2\n$ sleep 15",
        "127.0.0.1:7002> shutdown",
    ] {
        // After `shutdown`, Docker restarts the server, which may then answer.
        let printed = printed(&[stop, "not connected> config get port"], &[0, 1]);
        assert!(printed.contains("7002"), "{stop}: {printed}");
        assert!(printed.contains("Could not connect") || stop.contains("shutdown"), "{printed}");
    }
}

#[test]
fn a_prompt_that_is_not_connected_reaches_its_restarted_server() {
    let restart = "$ docker stop redis-master-2\n$ docker start redis-master-2\n$ sleep 5";
    assert_eq!(printed(&[restart, "not connected> ping"], &[0, 1]), r#"["PONG"]"#);
}
