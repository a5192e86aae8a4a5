//! Tests how `slotlab test` compares output by meaning, and how it handles errors that an article does not show, pauses
//! and `--update`.

use super::{assert_failures, block, passes, test};

const RECORDED: &str = include_str!("../../../../tests/articles/recorded.md");
const CREATE: &str = "# redis-cluster lab=by-hand\n\
    $ redis-cli --cluster create $(seq -f 127.0.0.1:%g 7001 7006) --cluster-replicas 1";

/// Runs the commands in one cluster, of which only the first `count` must pass.
#[track_caller]
fn assert_passing(name: &str, commands: &[&str], count: usize) {
    let printed = test(name, &block(&commands.join("\n")), &[]).1;
    let line = |nth: usize| 2 + commands[..nth].iter().flat_map(|it| it.lines()).count();
    assert_failures(&printed, &(count..commands.len()).map(line).collect::<Vec<_>>());
}

#[test]
fn a_real_transcript_passes_and_update_undoes_exactly_its_mutations() {
    let mutations = [
        ("\n\"1798711052104\"", "\n\"1798711052105\""),
        (") \"kiwi\"", ") \"lime\""),
        ("connected 5461-10922", "connected 5461-10921"),
        ("(integer) 16383", "(integer) 16382"),
        ("\"replica\"", "\"master\""),
        ("cluster_known_nodes:6", "cluster_known_nodes:5"),
        ("db0:keys=5", "db0:keys=4"),
        ("role:slave", "role:master"),
        ("127.0.0.1:7101: 6", "127.0.0.1:7101: 7"),
        ("-> 6 keys", "-> 5 keys"),
        ("port=7107,state", "port=7108,state"),
        ("master,fail ", "master "),
    ];
    let wrong = mutations.iter().fold(RECORDED.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    });
    for (text, count) in [(RECORDED, 0), (&wrong, mutations.len())] {
        let (code, printed, after) = test("recorded", text, &["--update"]);
        passes("recorded", &after, &[]);
        let after: String =
            after.split_inclusive('\n').filter(|it| !it.starts_with("# Wait ")).collect();
        let is_counted = printed.contains(&format!(" {count} updated"));
        assert!(code == 0 && is_counted && after == RECORDED, "{printed}");
    }
}

#[test]
fn remarks_omissions_and_the_forms_of_other_versions_are_accepted() {
    let commands = [
        "7001> keys *\n(empty list or set)",
        "7001> set b \"a # b\"\n\nOK (stored)",
        "7001> get b\n// The value:\n\"a # b\"  <- as written",
        "7001> rpush {b}l a b c d\n(integer) 4 # its length",
        "7001> lrange {b}l 0 -1\n(snip)\n2) \"b\"\n[...]",
        "7001> lrange {b}l 0 -1\n1) \"a\"\n... 3 more ...",
        "7001> lrange {b}l 0 -1\n(중략)\n3) \"c\"\n⋮",
        "7001> cluster info\ncluster_state:ok (healthy)\ncluster_size:3 /* masters */\ncluster_nodes_fail:0",
        "$ redis-cli -p 7001 cluster nodes | head -3\n...\n[..] 127.0.0.1:7002@[..]",
        "$ redis-cli -p 7001 cluster nodes | tail -2\n[..] 127.0.0.1:7002@[..]\n...",
        "$ redis-cli -p 7001 --scan | head -1\nb",
        "$ redis-cli -p 7001 --scan | head -1\n{b}l",
        "$ redis-cli -p 7001 sadd {b}s x y; redis-cli -p 7001 smembers {b}s\n(integer) 2\n1) \"y\"\n2) \"x\"",
        "$ redis-cli -p 7001 setex b 900 1; redis-cli -p 7001 ttl b\nOK\n(integer) 897",
        "$ redis-cli -p 7001 get a\n[..] 15495 127.0.0.1:7003",
        "$ redis-cli -p 7001 get a | grep -c MOVED\n1",
        "$ redis-cli -p 7001 cluster nodes | grep myself\n<node-id> ::1:7001@17001 myself,master - 0 0 1 connected 0-5460",
        "7001> role\n...\n2) (integer) 123456\n...",
        "7001> nope a\n(error) ERR unknown command `nope`, with args beginning with: `a`,",
        "$ redis-cli -p 7000 ping || true\n...",
        "$ redis-cli -p 7001 cluster nodes | grep fail",
        "$ for k in a c d; do redis-cli -p 7001 get $k; done\n(error) MOVED 15495 127.0.0.1:7003\n...",
        "$ echo '(error) ERR only text'\n...",
        "$ docker ps --format '{{.ID}} {{.Status}} {{.Names}}'\n\
         0123456789ab Up 2 hours redis-master-2\nba9876543210 Up About a minute redis-master-1\n...",
        "$ docker logs redis-master-1\n2024-09-21 14:36:10 9:M 21 Sep 2024 05:36:10.123 # Cluster state changed: ok",
        "$ docker compose stop redis-replica-1\nStopping redis-replica-1 ... done",
    ];
    assert_passing("accepted", &commands, commands.len());
}

#[test]
fn false_claims_fail() {
    let setup = "7001> set b 1 ex 30\n7001> hset {b}h a 1 b 2\n7001> rpush {b}l a b";
    let commands = [
        setup,
        "7001> get b\n(nil)",
        "7001> dbsize\n(integer) 2",
        "7001> lpush b x\n(integer) 1",
        "7001> cluster info\ncluster_status:ok",
        "7001> info replication\nrol:master",
        "7001> info replication\nconnected_replicas:1",
        "7001> info replicaton\nrepl_backlog_active:1",
        "$ pwd\n/home\ndokcer ps",
        "7001> ttl b\n(integer) 300",
        "7001> ttl b\n(integer) -1",
        "7001> hgetall {b}h\n1) \"a\"\n2) \"2\"\n3) \"b\"\n4) \"1\"",
        "7001> lrange {b}l 0 -1\n1) \"b\"\n2) \"a\"",
        "7001> hkeys {b}h\n1) \"a\"\n2) \"a\"",
        "7001> hkeys {b}h\n...\n9) \"a\"",
        "7001> info replication\nmaster_port:7002",
        "$ docker logs redis-master-1\n1:M 21 Sep 2024 05:36:10.123 # Cluster state changed: fail",
    ];
    assert_passing("false-claims", &commands, 1);
}

#[test]
fn an_error_that_is_not_shown_fails_and_stops_an_update() {
    let commands = [
        "$ redis-cli -p 7000 ping\n[..]",
        "$ redis-cli -p 7000 ping | cat\n...",
        "$ for p in 7000 7001; do redis-cli -p $p ping; done\n...\nPONG",
        "$ for k in a b; do redis-cli -p 7001 set $k 1; done > /dev/null",
        "$ for c in nope redis-master-1; do docker start $c; done\n...",
        "$ docker stop nope && echo ok; echo end\n...",
        "$ redis-cli -p 7001 cluster nodez | grep -c fail\n0",
        "$ redis-cli -p 7001 set a 1 > /dev/null; echo done\ndone",
        "$ echo ping | redis-cli -p 7000\n...",
        "$ redis-cli -p 7001 -a wrong ping\n...",
        "$ cat nope; echo done\n...\ndone",
        "$ python3 a.py | head\n...",
        "$ redis-cli --cluster del-node 127.0.0.1:7001 abc\n...",
        "$ redis-cli --cluster call 127.0.0.1:7001 nope\n...",
        "7001> eval \"return 1+1\" 0\n...",
    ];
    assert_passing("unshown", &commands, 0);
    let text = block(commands[2]);
    let (code, _, after) = test("unshown", &text, &["--update"]);
    assert_eq!((code, after), (1, text));
}

#[test]
fn a_line_that_cannot_be_confirmed_is_reported() {
    let lines = "7001> info clients\npubsub_clients:0\n7001> setex b 900 1\n7001> ttl b\n(integer) 9\n\
        $ docker compose stop redis-replica-1\nContainer redis-replica-1 Started";
    let (code, printed, _) = test("field", &block(lines), &[]);
    assert!(code == 0 && printed.contains("FILE:3: warning: not confirmed"), "{printed}");
    assert_eq!(printed.matches("not confirmed").count(), 3, "{printed}");
}

#[test]
fn a_loop_that_never_ends_is_reported() {
    let text =
        block("# redis-cluster lab=empty\n$ until false; do echo waiting; sleep 30; done\n...");
    let printed = test("endless", &text, &[]).1;
    assert!(printed.contains("has not ended"), "{printed}");
}

#[test]
fn a_sleep_that_is_far_too_short_fails() {
    let commands =
        ["$ docker stop redis-master-3\n$ sleep 1", "$ redis-cli -c -p 7001 set a 1\nOK"];
    assert_passing("short-sleep", &commands, 1);
}

#[test]
fn pauses_and_a_yes_in_the_prose_are_supplied_and_no_write_is_repeated() {
    let lines = format!(
        "{CREATE}\n7001> incr b\n(integer) 1\n$ docker compose stop node-2\n\
         $ redis-cli -p 7001 incr b; redis-cli -p 7001 cluster nodes | grep -c master\n(integer) 2\n4\n\
         7001> get b\n\"2\""
    );
    let (code, printed, _) = test("pauses", &block(&lines), &[]);
    assert!(code == 0 && printed.contains("FILE:3: warning: answered `yes`"), "{printed}");
    assert!(printed.contains("FILE:7: warning: waited "), "{printed}");
    passes(
        "declined",
        &block(&format!("{CREATE}\n...\n> no\n7001> cluster slots\n(empty array)")),
        &[],
    );
}

#[test]
fn another_question_without_an_answer_fails_at_its_command() {
    let text = block("$ redis-cli --cluster reshard 127.0.0.1:7001\n...\n$ echo a\na");
    let (code, printed, _) = test("unanswered", &text, &[]);
    assert!(code == 1 && printed.contains("with its answer: How many slots"), "{printed}");
    assert!(printed.ends_with("1 passed, 1 failed\n"), "{printed}");
}

#[test]
fn update_keeps_remarks_and_shortens_long_output() {
    let text = |slot, numbers| {
        block(&format!(
            "7001> cluster keyslot fig\n\n(integer) {slot}  # first\n$ seq 3000{numbers}"
        ))
    };
    let expected = text(1080, "\n1\n2\n3\n...\n2998\n2999\n3000");
    for before in [&text(1, ""), &expected] {
        assert_eq!(test("minimal", before, &["--update"]).2, expected);
    }
}
