//! Tests patterns that are common in published tutorials, each with false claims that must still fail. Docker's
//! expected behaviour follows its documentation.

use super::{assert_failures, block, test};

const EMPTY: &str = "# redis-cluster lab=empty";
const COMPOSE: &str = "# redis-cluster file=compose.yml\nservices:\n  node:\n    image: redis:7.0\n    \
    ports: ['7000-7001:6379-6380']\n  job:\n    image: redis:7.0\n    command: redis-cli -h node echo hi";
const CREATE: &str = "redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003";

/// Tests the blocks, in which exactly the commands after `!` must fail, and returns the report.
#[track_caller]
fn check(name: &str, blocks: &[&str]) -> String {
    let text: String = blocks.iter().map(|it| block(it)).collect();
    let (code, printed, _) =
        test(&format!("tutorial-{name}"), &text.replace("\n!", "\n"), &["--cluster", "a"]);
    assert!(code < 2, "{printed}");
    let marked = (1..).zip(text.lines()).filter(|it| it.1.starts_with('!'));
    assert_failures(&printed, &marked.map(|it| it.0).collect::<Vec<_>>());
    printed
}

#[test]
fn compose_1_has_its_own_names_and_table() {
    let table = "$ docker-compose ps\n   Name   Command   State   Ports\n------------
shop_job_1    docker-entrypoint.sh redis ...   Exit 0
shop_node_1   docker-entrypoint.sh redis ...   Up   0.0.0.0:7000->6379/tcp, 0.0.0.0:7001->6380/tcp";
    let lines = "$ docker-compose up -d node\nCreating shop_node_1 ... done
$ docker-compose up job\njob_1  | hi\nshop_job_1 exited with code 0
!$ docker-compose logs job\njob_1  | hi\nshop_job_1 exited with code 1
$ for n in 1; do docker exec shop_node_$n redis-cli ping; done\nPONG
!$ docker exec shop_node_2 redis-cli ping
!$ docker exec shoq_node_1 redis-cli ping";
    let wrong = [("Exit 0", "Up"), (":7001", ":7002")]
        .map(|(old, new)| format!("!{}", table.replace(old, new)));
    check("v1", &[COMPOSE, lines, table, &wrong.join("\n")]);
    let lines = "$ docker compose up -d\n$ docker stop shop-node-1\nshop-node-1\n!$ docker start shop_node_1";
    check("v2", &[COMPOSE, lines]);
}

#[test]
fn an_unused_network_leaves_the_subnet_to_compose() {
    let lines = "$ docker network create spare\n$ docker compose up -d node
$ docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' slotlab-node-1\n172.27.0.2";
    assert!(check("network", &[COMPOSE, lines]).contains("nothing uses this network"));
}

#[test]
fn a_key_expires_in_a_pause_that_the_article_states() {
    let lines = "7001> setex b 5 x\n# 2 seconds later\n!7001> get b\n(nil)\n# 5 seconds later
7001> get b\n(nil)\n7001> setex b 5 x\n7001> get b\n\"x\"";
    check("expiry", &[lines, "!7001> exists b\n(integer) 0", "7001> get b\n(nil)"]);
}

#[test]
fn a_lock_is_not_taken_twice() {
    let lock = "7001> set b x nx ex 5\nOK";
    check("lock", &[lock, &format!("!{lock}\n# Lock for 5 seconds\n!{lock}")]);
}

#[test]
fn other_prompts_lack_the_cluster_option_too() {
    let moved = "7002> get aa\n(error) MOVED 1180 127.0.0.1:7001";
    let lines = format!(
        "$ redis-cli -p 7001\n7002> ping\n{moved}\n!7002> set aa 1\n7003> ping
7003> get aa\n-> Redirected to slot [1180] located at 127.0.0.1:7001\n(nil)
$ redis-cli -c -p 7001\n$ sleep 1\n!{moved}"
    );
    check("moved", &[&lines]);
}

#[test]
fn remarks_are_no_output() {
    let lines = "ping\n# (nil)\nping\n# Error: CLUSTERDOWN\nping # => \"x\"\nping\n# 1) Next\nping";
    let printed = check("remarks", &[lines, "# redis-cluster output\n# Bye", "> ping\n然后"]);
    assert_eq!(printed.matches("a reply in a comment").count(), 3, "{printed}");
    assert!(printed.contains(": 0 passed") && printed.ends_with(" 2 not checked\n"), "{printed}");
}

#[test]
fn a_login_and_a_placeholder_in_brackets_are_not_run() {
    let lines =
        "$ su\nPassword:\n$ sudo -i\n$ redis-cli --cluster del-node 127.0.0.1:7001 [node-id]
> cluster keyslot [ab]";
    assert!(check("login", &[lines]).ends_with(" 3 not checked\n"));
}

#[test]
fn what_is_not_checked_hides_no_wrong_reply() {
    let lines = [
        "# redis-cluster lab=empty\n$ redis-server --cluster-enabled yes --daemonize yes",
        "6379> cluster keyslot b\n结果: (integer) 3300",
        "!6379> cluster keyslot b\n结果: (integer) 330",
        "!6379> ping\n（error） CLUSTERDOWN",
        "!$ redis-cli save; redis-cli --raw echo ''\nOK\n你好",
        "!$ redis-cli cluster keyslot b | jq .\n1",
        "!$ redis-cli cluster addslots 99999 # addslots <slot>",
        "!$ tree\n6379 > cluster keyslot b\n(integer) 1",
    ];
    check("hidden", &lines);
    let lines = "$ sleep 1\n!$ redis-cli --cluster reshard 127.0.0.1:7001 --cluster-from all --cluster-slots 2 \
        --cluster-to $(redis-cli -p 7002 cluster myid) --cluster-yes\nSource nodes:\nM: [..] 127.0.0.1:7002";
    check("source", &[lines]);
}

#[test]
fn a_log_below_another_command_is_awaited() {
    let log = "9:S 03 Mar 2024 10:00:00.000 # Failover election won: I'm the new master.";
    let lines = format!("$ docker stop redis-master-1\n* Connecting to MASTER 10.9.9.9:1\n{log}");
    let printed = check("false-log", &[&format!("!{lines}")]);
    assert!(printed.contains("- * Connecting") && !printed.contains("- 9:S"), "{printed}");
    let printed = check("log", &[&format!("$ redis-cli -p 7001 shutdown\n{log}")]);
    assert!(!printed.contains("not confirmed"), "{printed}");
}

#[test]
fn a_look_at_the_machine_is_not_checked() {
    let lines =
        "ll\ntotal 8\ntree .\n$ ls -l\ntotal 8\n$ ps axu | grep redis\n$ netstat -lnt | grep -E 'a|b'
$ ss -lnt\n$ docker images\n$ ruby --version\nruby 3\n$ docker inspect a | jq '.[] | .Id'
!$ docker inspect b | jq .\n!$ lsof -t -i :6379 | xargs kill\n!$ tree; docker stop b
!$ ps -ef | grep redis\nme 7 1 0 10:02 ? 00:00:00 redis-server *:7009 [cluster]";
    let printed = check("machine", &[&format!("{EMPTY}\ndocker run -d --name a redis:7.0"), lines]);
    assert!(printed.contains(": 0 passed") && printed.ends_with(" 9 not checked\n"), "{printed}");
}

#[test]
fn a_command_that_hangs_fails() {
    let wait = "$ until false; do sleep 50; done";
    let lines = format!(
        "{EMPTY}\n$ docker run -d --name a -p 6379:6379 redis:7.0\n$ docker logs -f a
$ redis-cli subscribe a\n{wait}\n^C\n!{wait}"
    );
    check("hang", &[&lines]);
    let stuck =
        format!("# redis-cluster lab=by-hand\n$ docker compose pause node-3\n!$ {CREATE}\n...");
    assert!(check("stuck", &[&stuck]).contains("has not ended"));
}

#[test]
fn installing_redis_and_templates_are_not_run() {
    let lines = format!(
        "{EMPTY}\nwget https://example.com/redis-7.0.15.tar.gz\ntar xzf redis-7.0.15.tar.gz
cd redis-7.0.15/src\nmake && sudo make install\nredis-cli cluster forget <node-id>\n!make start"
    );
    assert!(check("install", &[&lines]).ends_with(" 4 not checked\n"));
}

#[test]
fn create_may_be_announced_and_shortened() {
    let start = format!("# redis-cluster lab=by-hand\n{CREATE}");
    let lines = format!(
        "$ {CREATE}\n>>> Performing hash slots allocation on 3 nodes...
M: [..] 127.0.0.1:7001\n   slots:[0-5460] (5461 slots) master\n[OK] All 16384 slots covered."
    );
    assert!(check("short", &[&start, &lines]).contains("leaves out"));
    check("false-short", &[&start, &format!("!{}", lines.replace("0-5460", "10923-16383"))]);
}

#[test]
fn prose_in_a_block_is_neither_a_command_nor_a_value() {
    check(
        "prose",
        &["先写入\n7001> set b 1\nOK\n然后读取\n!$ redis-cli -p 7001 --raw get b\n你好"],
    );
}
