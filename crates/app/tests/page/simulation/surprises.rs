//! The remark below a reply that a single server would not give, and its "Why?".

use crate::tab::{Tab, assert_has};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage};
use slotlab_ui_protocol::page::ConsoleTab;
use slotlab_ui_protocol::view::tip::TIP_CLASS;

/// Types the lines as a user does.
fn typed(lab: &str, lines: &[&str]) -> Tab {
    let mut tab = Tab::at(&format!("lab={lab}"));
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    for line in lines {
        tab.send(ConsoleMessage::Input((*line).into()));
        tab.send(ConsoleMessage::Submit);
        tab.skip(3_000);
    }
    tab
}

fn screen(tab: &Tab) -> String {
    tab.view().console.lines.iter().map(|it| it.text() + "\n").collect()
}

/// The remark and its explanation. It is empty without a remark.
fn why(tab: &mut Tab) -> String {
    let Some(line) = tab.view().console.lines.pop().filter(|it| it.class == TIP_CLASS) else {
        return String::new();
    };
    tab.send(Message::Why(Some(Question::Tip(line.text(), line.at))));
    let explanation = tab.view().explanation.expect("an explanation");
    let paragraphs = explanation.paragraphs.iter().map(|it| it.to_text());
    [line.text(), explanation.title].into_iter().chain(paragraphs).collect::<Vec<_>>().join("\n")
}

const BOUND: &str =
    "docker run -d --name one redis:7.0 redis-server --cluster-enabled yes --bind 127.0.0.1";

/// The lab, the typed lines, a part of the reply, and a part of its explanation.
const CASES: [(&str, &[&str], &str, &str); 28] = [
    (
        "tutorial-6",
        &["set a 1", "set b 1", "redis-cli -p 7001 --scan | xargs redis-cli -p 7001 del"],
        "1",
        "It has 0 of the cluster’s 1 key.",
    ),
    (
        "tutorial-6",
        &["set a 1", "set b 1", "redis-cli -p 7001 --scan"],
        "b",
        "1 of the cluster’s 2",
    ),
    (
        "tutorial-6",
        &["redis-cli -c -p 7001 set a 1 && redis-cli -p 7001 dbsize"],
        "0",
        "Only 7001 answered. It has 0 of",
    ),
    (
        "tutorial-6",
        &["set a 1", "redis-cli -p 7001 flushall; redis-cli -p 7001 ping"],
        "PONG",
        "The cluster has 1 left.",
    ),
    ("tutorial-6", &["set a 1", "set b 1", "scan 0"], "", "starts at cursor 0 on each"),
    ("tutorial-6", &["set a 1", "set b 1", "keys -*"], "", "each master in turn"),
    ("tutorial-6", &["config set requirepass x"], "OK", "each of the other nodes"),
    ("tutorial-6", &["set b “{“a”:1}”"], "OK", "between single ones"),
    (
        "tutorial-6",
        &[
            "set a 1",
            "redis-cli --cluster call 127.0.0.1:7001 config set requirepass x",
            "redis-cli -a x -p 7002 dbsize",
        ],
        "0",
        "dbsize --no-auth-warning -a x --cluster-only-masters",
    ),
    (
        "empty",
        &["docker run -d --name one redis:7.0 redis-server /etc/redis.conf", "docker logs one"],
        "can't open config file",
        "under Files",
    ),
    (
        "tutorial-6",
        &[
            "redis-cli --cluster call 127.0.0.1:7001 config set requirepass x",
            "redis-cli -c -p 7001",
            "auth x",
            "get a",
        ],
        "NOAUTH Authentication required",
        "7003 needs a password",
    ),
    ("tutorial-6", &["redis-cli -c -p 7000"], "Connection refused", "such as 127.0.0.1:7001"),
    ("empty", &["redis-server ./redis.conf"], "can't open config file", "under Files"),
    ("tutorial-6", &["sort l by w:*->rank"], "denied in Cluster mode", "other slots"),
    (
        "tutorial-6",
        &["set b 1", "set a 1", "shutdown nosave", "redis-cli -p 7004 dbsize"],
        "1",
        "of the cluster’s 2 keys",
    ),
    (
        "tutorial-6",
        &["set a 1", "set b 2", "set c 3", "keys *"],
        "1) \"c\"",
        "Only 7002 answered. It has 1 of the cluster’s 3 keys.",
    ),
    ("tutorial-6", &["set a 1", "set b 2", "flushall"], "OK", "The cluster has 1 left."),
    (
        "tutorial-6",
        &["config set maxmemory 1gb"],
        "OK",
        "redis-cli --cluster call 127.0.0.1:7001 config set maxmemory 1gb",
    ),
    ("tutorial-6", &["publish news hi"], "(integer) 0", "only the subscribers of 7001"),
    (
        "tutorial-6",
        &["multi", "set a 1", "exec"],
        "ERR EXEC without MULTI",
        "outside the transaction",
    ),
    ("tutorial-6", &["rpush l 1", "sort l by w_*"], "denied in Cluster mode", "other slots"),
    (
        "tutorial-6",
        &["set greeting “hello world”"],
        "ERR syntax error",
        "set greeting \"hello world\"",
    ),
    ("tutorial-6", &["cluster keyslot “user:1”"], "13842", "cluster keyslot \"user:1\""),
    ("tutorial-6", &["redis-cli –p 7001 —raw ping"], "", "redis-cli -p 7001 --raw ping"),
    (
        "tutorial-6",
        &["redis-cli -p 7001", "redis-cli -p 7002 ping"],
        "ERR unknown command 'redis-cli', with args beginning with: '-p' '7002' 'ping'",
        "Type exit first.",
    ),
    (
        "empty",
        &[BOUND, "docker exec one redis-cli -h 172.17.0.2 ping"],
        "Connection refused",
        "bind 0.0.0.0",
    ),
    (
        "empty",
        &["echo 'port 7001 # first node' > a.conf", "redis-server a.conf"],
        "wrong number of arguments",
        "a line of its own",
    ),
    (
        "empty",
        &["redis-server --daemonize yes", "redis-cli cluster info"],
        "cluster support disabled",
        "cluster-enabled yes",
    ),
];

#[test]
fn a_surprising_reply_stays_exact_and_gets_its_cause() {
    for (lab, lines, reply, cause) in CASES {
        let mut tab = typed(lab, lines);
        assert_has(&screen(&tab), reply);
        assert!(why(&mut tab).contains(cause), "{}\n{}", screen(&tab), why(&mut tab));
        tab.send(PageMessage::Lang(Lang::Ko));
        let korean = why(&mut tab);
        assert!(korean.contains("다") && !korean.contains("surprise-"), "{korean}");
    }
}

#[test]
fn an_ordinary_reply_gets_no_remark() {
    let lines = [
        "set note \"she said “hi” – twice\"",
        "set name O’Brien",
        "set range 1–5",
        "for port in 7001 7002 7003; do redis-cli -p $port dbsize; done",
        "set a 1\nfor port in 7001 7002 7003; do redis-cli -p $port --scan; done",
        "set a 1\nredis-cli -p 7001 dbsize; redis-cli -p 7003 keys '*'",
        "set a 1\nredis-cli -p 7001 dbsize; redis-cli -p 7003 info | grep db0",
        "set a 1\nredis-cli -p 7001 flushall; redis-cli --cluster call 127.0.0.1:7001 flushall",
        "redis-cli --cluster call 127.0.0.1:7001 dbsize",
        "redis-cli -p 7002 ping",
        "exec",
        "keys zzz*",
        "flushall",
        "config set cluster-announce-port 7001",
        "redis-cli -p 17001 ping",
        "multi\ndiscard\nget b\nexec",
        "multi\nconnect 127.0.0.1 7002\nget b\nexec",
        "set b 1\nset a 1\nmulti\nflushall",
    ];
    let has_remark = |line: &&str| !why(&mut typed("tutorial-6", &["get a", line])).is_empty();
    assert_eq!(lines.into_iter().filter(has_remark).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(why(&mut typed("empty", &["redis-server --daemonize yes", "redis-cli dbsize"])), "");
}

#[test]
fn text_that_only_looks_like_an_error_gets_no_remark() {
    for text in [
        "ERR This instance has cluster support disabled",
        "Could not connect to Redis at 127.0.0.1:7999: Connection refused",
        ">>> 'port 7001 # first node'",
    ] {
        let (set, write) = (format!("set a \"{text}\""), format!("echo \"{text}\" > a.txt"));
        let echo = format!("echo \"{text}\" | cat");
        for lines in [&[&*echo][..], &[&*set, "get a"], &[&*write, "cat a.txt"]] {
            let mut tab = typed("tutorial-6", lines);
            assert_has(&tab.view().console.lines.pop().expect("a reply").text(), text);
            assert_eq!(why(&mut tab), "");
        }
    }
}

#[test]
fn a_refused_connection_gets_its_remark_in_the_wording_of_valkey_too() {
    let mut tab = typed("tutorial-6&server=valkey:9.1", &["redis-cli -p 7999 ping"]);
    assert_has(&screen(&tab), "Could not connect to Valkey at 127.0.0.1:7999");
    assert_has(&why(&mut tab), "No server in this lab uses that port.");
}

#[test]
fn the_log_of_a_server_gets_its_remark_in_a_script_too() {
    let start = "docker run -d --name one redis:7.0 redis-server /etc/redis.conf";
    assert_has(&why(&mut typed("empty", &[start, "docker logs one | cat"])), "under Files");
}

#[test]
fn the_advised_line_reaches_every_master() {
    let mut tab = typed("tutorial-6", &["set a 1", "set b 2", "set c 3", "flushall"]);
    let advice = why(&mut tab);
    tab.say(advice.rsplit_once("master: ").expect("a line").1);
    assert!(tab.world().nodes().all(|(_, node)| node.keyspace().is_empty()), "{}", screen(&tab));
}

#[test]
fn a_redirection_to_a_containers_address_names_docker_desktop() {
    let mut tab = typed("three-masters", &["exit", "redis-cli -c -h 172.18.0.2 get a"]);
    assert!(why(&mut tab).contains("not with Docker Desktop"), "{}", screen(&tab));
    assert_eq!(why(&mut typed("tutorial-6", &["get a"])), "");
}

#[test]
fn a_replica_that_redirects_a_read_is_said_to_have_a_copy() {
    let mut tab = typed("tutorial-6", &["set b 2", "redis-cli -p 7004", "get b"]);
    let line = tab.view().console.lines.pop().expect("a reply");
    tab.send(Message::Why(Some(Question::Line(line.text(), line.at))));
    let text = tab.view().explanation.expect("an explanation").paragraphs[0].to_text();
    assert_has(&text, "7004 is a replica of 127.0.0.1:7001, and has a copy of slot 3300");
}

#[test]
fn a_remark_stays_below_its_reply_with_the_numbers_of_that_moment() {
    let mut tab = typed("tutorial-6", &["set a 1", "set b 2", "keys *\nset c 3", "dbsize", "ping"]);
    let lines = tab.view().console.lines;
    let places: Vec<_> = (0..lines.len()).filter(|it| lines[*it].class == TIP_CLASS).collect();
    let pairs: Vec<_> = places.iter().map(|it| [lines[*it].text(), lines[it + 1].text()]).collect();
    assert_eq!(
        pairs,
        [
            ["Only 7001 answered. It has 1 of the cluster’s 2 keys.", "set c 3"],
            ["Only 7002 answered. It has 1 of the cluster’s 3 keys.", "ping"],
        ]
    );
    let first = &lines[places[0]];
    tab.send(Message::Why(Some(Question::Tip(first.text(), first.at))));
    assert_eq!(tab.view().explanation.expect("an explanation").line, "keys *");
    tab.say("clear");
    assert!(tab.view().console.lines.iter().all(|it| it.class != TIP_CLASS));
}

#[test]
fn the_counts_are_those_of_the_reply_after_more_keys_are_added() {
    let mut tab = typed("tutorial-6", &["set a 1", "set b 1", "dbsize"]);
    tab.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Directive(
        "add-keys user:1..300".into(),
    ))));
    tab.skip(3_000);
    assert!(tab.world().nodes().all(|(_, node)| 90 < node.keyspace().len()));
    assert_has(&why(&mut tab), "It has 1 of the cluster’s 2 keys.");
}

#[test]
fn the_redis_command_function_is_not_the_shells_keyword() {
    assert_has(&screen(&typed("tutorial-6", &["function list", "ping"])), "PONG");
}

#[test]
fn a_slow_loop_over_all_masters_gets_no_remark_after_its_first_reply() {
    let mut tab = typed("tutorial-6", &["set a 1"]);
    tab.send(ConsoleMessage::Input(
        "for p in 7001 7002 7003; do redis-cli -p $p dbsize; sleep 1; done".into(),
    ));
    tab.send(ConsoleMessage::Submit);
    for _ in 0..10 {
        tab.skip(500);
        assert_eq!(why(&mut tab), "", "{}", screen(&tab));
    }
}

#[test]
fn monitor_gets_its_remark_while_it_runs() {
    assert_has(&why(&mut typed("tutorial-6", &["monitor"])), "7001");
}

#[test]
fn a_command_of_a_background_job_is_not_taken_for_the_next_lines() {
    let job = "for p in 7001 7002 7003; do redis-cli -p $p dbsize; sleep 4; done &";
    assert_eq!(why(&mut typed("tutorial-6", &["set a 1", job, "sleep 2"])), "");
    let later = ["set a 1", "sleep 1 &", "redis-cli -p 7001 dbsize"];
    assert_has(&why(&mut typed("tutorial-6", &later)), "Only 7001 answered");
}
