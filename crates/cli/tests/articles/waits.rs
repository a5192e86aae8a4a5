//! Tests the waits that an article states, waiting for nodes to join, and the waits that `--update` writes.

use super::project::page;
use super::{block, passes, test};
use serde_json::json;
use slotlab_app::article::block::push_block;
use slotlab_app::article::project::group;
use slotlab_app::article::wait::Timing;

const STOP: &str = "$ docker stop redis-master-2 redis-master-3";
const INFO: &str = "$ redis-cli -p 7001 cluster info";

/// The milliseconds that pass before the last command, apart from `sleep`. None if they are searched for.
fn stated(lines: &str) -> Option<u64> {
    let mut blocks = Vec::new();
    push_block(&mut blocks, lines, 0).expect("a block");
    let projects = group(&blocks, None).expect("a cluster");
    match projects[0].commands().last().expect("a command").timing {
        Timing::Stated(length) => Some(length.0),
        Timing::Searched { .. } => None,
    }
}

#[test]
fn a_comment_states_a_wait_in_many_wordings() {
    let mut wrong = Vec::new();
    for (length, comments) in [
        (
            Some(30_000),
            "Wait 30 seconds|wait 30s|WAIT ~30 SEC.|After 30 seconds|30 seconds later...|sleep 30|\
            Step 2: wait for about thirty seconds|Give the cluster half a minute|Wait 1/2 minute|Wait 20-30 seconds|Pause for 30 s|\
            Wait for 7002 to fail (about 30 seconds)|The timeout is 5 seconds, so wait 30 seconds|Wait 30,000 ms|\
            It is still up after 30 seconds|Let 30 seconds pass|After a 30-second wait|Try again in 30 seconds|\
            After 30 seconds the cluster will be down|30 seconds after the stop|Wait 30 seconds (timeout: 60 s)|\
            Wait for the node timeout (30 seconds)|Wait for the timeout to expire, about 30 seconds|Check in 30 seconds|\
            After the node timeout (30 s)|Wait 30 seconds if you can|30 seconds later the cluster will be down|\
            Give it 30 seconds before you check|30초 후 설정 확인|타임아웃(30초) 대기|노드 타임아웃(30초)이 지나면|잠시(30초) 후|30여 초 후|\
            After the 30-second timeout|After the timeout of 30 s|타임아웃 30초가 지난 후|t+30s|(30 seconds)|In 30 seconds:|Count to 30|\
            30초 대기|30초 후|약 30초 뒤에 확인|30초간 기다립니다|2. 30초가 지난 뒤|삼십 초 정도 기다린다|30초 경과|\
            30초 동안 페일오버를 기다린 다음|타임아웃이 5초이므로 30초 대기|페일오버 대기 (30초)|30초 이후|等待30秒|30秒後",
        ),
        (
            Some(60_000),
            "Wait a minute|One minute later|wait 1m|Wait another minute|1분 후|1분이 지나면|일 분 대기",
        ),
        (
            Some(90_000),
            "Wait 1 minute and 30 seconds|wait 1m30s|After a minute and a half|1분 30초 뒤|1분 반 대기",
        ),
        (Some(25_000), "Wait twenty-five seconds|Wait 25 more seconds|이십오 초 후"),
        (Some(500), "Wait 0.5 seconds|500ms later|0.5초 후|Wait half a second"),
        (
            Some(0),
            "Immediately, with no downtime|Read it right away|즉시 확인|Right after the stop|중지 직후|중지하자마자",
        ),
        (
            None,
            "Wait a few seconds|After the failover|The key expires after 30 seconds|Lock for 5 seconds|\
            Do not wait 30 seconds|Pause the master for 30 seconds|After a second failover|After 1M writes|\
            The client will wait 5 seconds|The password lasts 30 seconds|It does not fail immediately|\
            Right after the failover|Immediately after the replica is promoted|승격 직후|Get all keys at once|바로 이 키|\
            The key is deleted after 10 seconds|Before 10 seconds have passed|Less than 10 seconds later|10초 후 삭제된다|\
            10초 뒤에 사라지는 키|10초가 지나기 전|Sessions end after an hour|Allow 5 requests a minute|\
            Wait for the failover (timeout: 5 s)|TTL(10초) 후 만료|\
            The master is marked failed after 5 seconds|5초 후 장애로 표시된다|Allow 100 ms of latency|This takes 30 seconds|\
            Read it: the new master answers immediately|잠시 후|몇 초 대기|30초 후 만료|노드 2 초기화 후|30초 기다리지 않고",
        ),
    ] {
        let found = comments.split('|').map(|it| (it, stated(&format!("# {it}\n{INFO}"))));
        wrong.extend(found.filter(|it| it.1 != length));
    }
    assert_eq!(wrong, []);
}

#[test]
fn a_wait_counts_once_and_holds_until_the_next_change() {
    for (lines, length) in [
        ("# Wait 30 seconds\n$ sleep 30", Some(0)),
        ("$ sleep 10\n# After 30 seconds", Some(20_000)),
        ("$ sleep 10\n# Wait another 5 seconds", Some(5000)),
        ("$ docker stop a && sleep 1", Some(0)),
        ("$ sleep 1\n7001> ping", Some(0)),
        ("$ sleep 1\n7001> ping\n# After the failover", None),
        ("$ sleep 1\n$ docker stop a", None),
        ("# t+10s\n> ping\n# t+30s", Some(20_000)),
        ("# Wait a few minutes", Some(180_000)),
        ("> blpop a 5\n(nil)\n(5.02s)", None),
        ("> expire a 60 # 1 minute", None),
        ("$ echo '(wait 5 seconds)'\n(wait 5 seconds)", None),
        ("> set a 1 ex 5\n# Wait at least 5 seconds", Some(5000)),
        ("$ docker stop a\n# Wait at least 5 seconds\n$ sleep 6", Some(0)),
        ("$ sleep 1\n> crash 7001", None),
        (
            "$ sleep 1\n> config get port\n> get start\n$ docker ps | grep Up\n$ echo it is up",
            Some(0),
        ),
        ("$ sleep 1\n$ echo cluster failover | redis-cli -p 7004", None),
        ("# Stop both and wait 30 seconds\n$ docker stop a\n$ docker stop b", Some(30_000)),
        ("# Stop it and wait 30 seconds\n$ docker stop a\n$ sleep 30", Some(0)),
        ("# 재시작 후 30초 대기\n$ docker start a", Some(30_000)),
        ("# 중지 후 30초 대기\n$ docker start a", None),
        ("# Wait 30 seconds and stop it\n$ docker stop a", None),
        ("$ docker stop a # then check after 30 seconds", Some(30_000)),
        ("$ docker stop a # 30초 대기 후 확인", Some(30_000)),
        ("$ docker stop a # 30초 대기 후 중지", None),
    ] {
        assert_eq!(stated(&format!("{lines}\n{INFO}")), length, "{lines}");
    }
}

#[test]
fn of_two_opposite_claims_after_a_wait_only_the_true_one_passes() {
    const NEXT_BLOCK: &str = "```\n```redis-cluster";
    for (lines, truth) in [
        (format!("{STOP}\n# Wait 1 second\n{INFO}"), "ok"),
        (format!("{STOP}\n$ sleep 1\n{NEXT_BLOCK}\n{INFO}"), "ok"),
        (format!("{STOP}\n$ sleep 1; redis-cli -p 7001 cluster info"), "ok"),
        (format!("{STOP}\n# 1초 후\n7001> ping\n{INFO}"), "ok"),
        (format!("{STOP}\n// Wait 30 s\n{NEXT_BLOCK}\n{INFO}"), "fail"),
        (format!("{STOP}\n$ /bin/sleep 1\n{INFO}"), "ok"),
        (format!("{STOP}\n$ for i in 1 2; do sleep 1; done\n{INFO}"), "ok"),
        (format!("{STOP}\n(wait 30 seconds)\n{INFO}"), "fail"),
        (format!("{STOP}\n... 30 seconds later ...\n{INFO}"), "fail"),
        (format!("{STOP}\nredis-master-2\nredis-master-3 # wait 30 s\n{INFO}"), "fail"),
        (format!("{STOP}\n# Wait at least 1 second\n{INFO}"), "fail"),
        (format!("{STOP} # wait 30 s\n{INFO}"), "fail"),
        (format!("{STOP}\n{INFO} # 30 s later"), "fail"),
        (format!("{STOP}\n$ # wait 30 s\n{INFO}"), "fail"),
        (format!("{STOP}\n...(30초 후)...\n{INFO}"), "fail"),
    ] {
        for claim in ["ok", "fail"] {
            let text = block(&format!("{lines}\ncluster_state:{claim}"));
            let (code, printed, _) = test("opposite", &text, &["--cluster", "a"]);
            assert_eq!(code, i32::from(claim != truth), "{text}{printed}");
        }
    }
}

#[test]
fn a_wait_beyond_the_limit_is_refused() {
    let (code, printed, _) = test("long-wait", &block("# 2 hours later\n> ping\nPONG"), &[]);
    assert!(code == 2 && printed.contains("at most 600"), "{printed}");
}

#[test]
fn the_frame_waits_too_and_an_edit_keeps_the_wait() {
    for is_edited in [false, true] {
        let mut send = page(&[("embed", "")]);
        let text = format!("{STOP}\n# Wait 30 seconds\n{INFO}\ncluster_state:ok");
        let opened = send(json!({ "do": "article", "blocks": [text] }));
        let edit = opened["blocks"][0]["editable"].as_str().filter(|_| is_edited);
        let edit = edit.map(|it| format!("{it} | head -1"));
        let info = &send(json!({ "do": "block", "index": 0, "text": edit }))["commands"][1];
        assert!(info["lines"][0].to_string().contains("cluster_state:fail"), "{info}");
        assert_eq!(info["waited"], 30_000);
    }
}

#[test]
fn update_writes_the_wait_that_was_needed() {
    for (prompt, flags, comment) in [
        ("$", &["--update"][..], "> # Wait "),
        (">", &["--update", "--korean"], "초 대기\r\n"),
        ("#", &["--update"], "> // Wait "),
    ] {
        let lines = format!(
            "$ docker stop -t 9 redis-master-2 redis-master-3\n...\n{INFO}\ncluster_state:fail"
        );
        let text: String =
            block(&lines.replace('$', prompt)).lines().map(|it| format!("> {it}\r\n")).collect();
        let (code, printed, updated) = test("write-wait", &text, flags);
        assert!(code == 0 && updated.contains(comment), "{printed}{updated}");
        let summary = "FILE: 2 passed, 0 updated\n".to_owned();
        assert_eq!(test("write-wait", &updated, &["--update"]), (0, summary, updated.clone()));
        assert_eq!(test("write-wait", &updated.replace(":fail", ":ok"), &[]).0, 1);
    }
}

#[test]
fn every_kind_of_join_settles_before_the_next_command() {
    let case = include_str!("../../../../tests/cases/articles/join-then-rebalance.md");
    let add = "$ redis-cli --cluster add-node 127.0.0.1:7003 127.0.0.1:7000";
    for join in [
        "7003> cluster meet 127.0.0.1 7000",
        "$ for p in 7003; do redis-cli -p 7001 CLUSTER MEET 127.0.0.1 $p; done",
        &format!("{add}\n$ sleep 0.1"),
        &format!(
            "$ for k in $(seq 40); do redis-cli -c -p 7000 set $k 1; done\n{add}\n```\n```redis-cluster"
        ),
    ] {
        passes("join", &case.replace(add, join), &[]);
    }
    let start = case.split_once(add).expect("it adds a node").0;
    for (count, code) in [(0, 1), (1, 0)] {
        let text = format!(
            "{start}{add} --cluster-slave\n$ redis-cli -p 7002 cluster nodes | grep -c slave\n{count}\n```\n"
        );
        assert_eq!(test("join", &text, &[]).0, code);
    }
    let lines = "7001> cluster meet 127.0.0.1 7999\n$ redis-cli -p 7001 cluster nodes | grep -c handshake\n1";
    passes("join", &block(lines), &[]);
}

#[test]
fn a_comment_that_explains_an_expiry_is_no_wait() {
    for lines in [
        "# 1시간 후 삭제\n> set b 1 ex 3600",
        "> set b 1 ex 60 # give it 60 seconds",
        "> set b 1 ex 5\n# Let it live for a minute\n> expire b 60",
    ] {
        passes("explained-expiry", &block(&format!("{lines}\n> get b\n\"1\"")), &[]);
    }
    assert_eq!(stated("# Wait 10 seconds for the lock\n> set b 1 nx ex 10"), Some(10_000));
}

#[test]
fn a_changed_cluster_settles_after_a_lower_bound() {
    let comments = "Wait at least 5 seconds|5초 이상 대기|After more than 5 seconds|Wait 5+ seconds|\
        Wait 5 seconds and retry until it works|Wait for the 5 second timeout";
    for comment in comments.split('|') {
        assert_eq!(stated(&format!("{STOP}\n# {comment}\n{INFO}")), Some(35_000), "{comment}");
    }
}

#[test]
fn a_comment_that_only_resembles_a_wait_gets_a_warning() {
    for (lines, is_unclear) in [
        ("# Make tea for 30 seconds\n> ping", true),
        ("# Wait a bit\n> ping", true),
        ("# Count to thirty\n> ping", true),
        ("# Take a breath and count to 30\n> ping", true),
        ("# 30까지 센 뒤\n> ping", true),
        ("# Set the retry count to 30\n> ping", false),
        ("# Wait a bit\n$ sleep 1\n> ping", false),
        ("# It expires after 10 seconds\n> set b 1 ex 10", false),
    ] {
        let (code, printed, _) = test("unclear-wait", &block(lines), &[]);
        assert_eq!((code, printed.contains("not read as a wait")), (0, is_unclear), "{lines}");
    }
}

#[test]
fn an_exercise_cannot_wait_longer_than_a_part_lasts() {
    for (lines, line) in [
        ("```begin\nwait 21601 s\n```", 6),
        ("```do\nwait 4 h\nwait 4 h\n```", 7),
        ("```predict\nWho?\n- a => state == ok\n- b => state == down\n> wait 9999999 s\n```", 9),
        ("```check\n- Up => state == ok\n```\n```solution\nwait 9999999 s\n```", 9),
    ] {
        // The unknown block ends a test that accepts the wait.
        let text =
            format!("---\ntitle: Long\n---\n## Part\n{lines}\n```begin\n```\n```unknown\n```\n");
        let (code, printed, _) = test("long-wait", &text, &["--seeds", "1"]);
        assert!(code != 0 && printed.contains("at most 6 hours"), "{printed}");
        assert!(printed.contains(&format!("FILE:{line}:")), "{printed}");
    }
}
