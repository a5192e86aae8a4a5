//! `slotlab test` on articles and exercises.

mod comparison;
mod failures;
mod figures;
mod pins;
mod project;
mod reading;
mod shell;
mod tutorials;
mod waits;

use crate::support::{slotlab, temporary_file};

const FAILOVER: &str = include_str!("../../../tests/articles/failover.md");

fn block(lines: &str) -> String {
    format!("```redis-cluster\n{lines}\n```\n")
}

/// The exit code, all that was printed, and the file afterwards.
fn test(name: &str, text: &str, flags: &[&str]) -> (i32, String, String) {
    let path = temporary_file(&format!("articles/{name}.md"), text);
    let (code, out, err) = slotlab(&[&["test", &path], flags].concat());
    (code, (out + &err).replace(&path, "FILE"), std::fs::read_to_string(path).expect("it exists"))
}

#[track_caller]
fn passes(name: &str, text: &str, flags: &[&str]) {
    let (code, printed, _) = test(name, text, flags);
    assert_eq!(code, 0, "{printed}");
}

/// Asserts that the report of one cluster shows the first of these lines as a failure, and counts them all.
#[track_caller]
fn assert_failures(printed: &str, lines: &[usize]) {
    let failures = printed.lines().filter(|it| !it.contains("warning:"));
    let shown = failures.filter_map(|it| it.strip_prefix("FILE:")?.split_once(':')?.0.parse().ok());
    assert_eq!(shown.collect::<Vec<usize>>(), lines[..lines.len().min(1)], "{printed}");
    assert!(printed.contains(&format!(" passed, {} failed", lines.len())), "{printed}");
}

#[test]
fn a_true_article_passes_and_a_false_one_gets_a_diff_with_line_numbers() {
    let (code, printed, _) = test("true", FAILOVER, &[]);
    assert_eq!((code, printed.as_str()), (0, "FILE: 13 passed, 0 failed\n"));
    let wrong = FAILOVER.replacen("\"ada\"", "\"bob\"", 1);
    let diff = "FILE:10: get user:1\n   11   -> Redirected to slot [10778] located at 127.0.0.1:7002\n   \
                12 - \"bob\"\n      + \"ada\"\n\nFILE: 12 passed, 1 failed\n";
    assert_eq!(test("false", &wrong, &[]), (1, diff.to_owned(), wrong));
    let (code, printed, _) = test("hasty", &FAILOVER.replace("$ sleep 15\n", ""), &[]);
    assert!(code == 0 && printed.contains("waited"), "{printed}");
}

#[test]
fn update_keeps_wildcards_margins_comments_and_line_ends() {
    let article = |size: &str, pong: &str| {
        let lines = format!(
            "7001> cluster info\ncluster_state:[..]\n...\n{size}\n...\n# Next\n7001> ping{pong}"
        );
        let quoted: String = block(&lines).lines().map(|it| format!("   > {it}\r\n")).collect();
        format!("\u{feff}1. Step  \r\n\r\n{quoted}\r\nEnd")
    };
    let (code, printed, updated) = test("update", &article("cluster_size:9", ""), &["--update"]);
    assert_eq!((code, &updated), (0, &article("cluster_size:3", "\nPONG")), "{printed}");
    passes("updated", &updated, &[]);
}

#[test]
fn updated_output_is_never_read_as_a_command() {
    let lines = "$ echo '$ kill 7001'; echo '```'; echo '# end'\n7001> info keyspace";
    let (_, _, updated) = test("escape", &block(lines), &["--update"]);
    assert_eq!(test("escaped", &updated, &[]).1, "FILE: 2 passed, 0 failed\n");
    let bare = block("cluster info\nOK");
    let (code, _, after) = test("bare", &bare, &["--update"]);
    assert!(code == 0 && after.contains("cluster_state:ok"), "{after}");
    let bare = block("echo 'docker ps' | cat\nOK");
    let (code, _, after) = test("bare", &bare, &["--update"]);
    assert_eq!((code, after), (2, bare));
}

#[test]
fn questions_are_answered_from_the_transcript() {
    let lines = "$ redis-cli --cluster reshard 127.0.0.1:7001 --cluster-to $(redis-cli -p 7001 cluster myid)\n...\n\
        How many slots do you want to move (from 1 to 16384)? 10\n...\nSource node #1: all\n...\n\
        Do you want to proceed with the proposed reshard plan (yes/no)? yes\n...\n\
        $ redis-cli --cluster info 127.0.0.1:7001\n127.0.0.1:7001 [..] 5471 slots [..]\n...";
    passes("questions", &block(lines), &[]);
}

#[test]
fn a_command_without_end_does_not_hold_up_the_next() {
    let lines = "7001> subscribe a\n...\n7001> publish a 1\n(integer) 1\n\
        7002> subscribe a\n...\n^C\n7002> publish a 1\n(integer) 0\n\
        7001> blpop b 0\n7001> rpush b 1\n(integer) 1\n7001> llen b\n(integer) 0\n\
        $ while true; do sleep 50; echo x; done\nx\nx\n7001> set b 1 ex 100\nOK\n$ echo next\nnext\n\
        7001> ttl b\n(integer) 100\n$ redis-cli -p 7001 -r -1 -i 1 ping\nPONG\n$ echo last\nlast\n\
        7001> exists b\n(integer) 1";
    passes("endless", &block(lines), &[]);
}

#[test]
fn faults_are_distinguished_from_commands() {
    let lines = "7001> set b 1\nOK\n> wait 1 0\n(integer) 1\n> reset\nRESET\n$ kill 7001 # its master\n\
        PS C:\\> Start-Sleep -Seconds 15\n$ get b\n...\n\"1\"\n\
        $ redis-cli -p 7002 cluster nodes | grep -c fail\n1";
    passes("faults", &block(lines), &[]);
}

#[test]
fn blocks_share_a_cluster_only_by_name() {
    let text = block("set b 1")
        + "\n!!! note\n\n    ```\n    # redis-cluster\n    > get b\n    \"1\"\n    ```\n";
    assert_eq!(test("apart", &text, &[]).0, 1);
    passes("flag", &text, &["--cluster", "main"]);
    passes(
        "tag",
        &format!("<script src=\"blocks.js\" data-cluster=\"a\"></script>\n\n{text}"),
        &[],
    );
}

#[test]
fn the_server_flag_overrides_a_blocks_version() {
    let text =
        block("# redis-cluster server=redis:7.4\n> info server\n...\nredis_version:7.4.[..]\n...");
    passes("version", &text, &[]);
    let (code, printed, _) = test("version", &text, &["--server", "redis:8.8"]);
    assert!(code == 1 && printed.contains("+ redis_version:8.8"), "{printed}");
}

#[test]
fn a_project_is_read_with_the_files_that_it_names() {
    let compose = "services:\n  a:\n    image: redis:7.0\n    command: redis-server /a.conf\n    \
                   ports: ['7001:7001']\n    volumes: ['./conf/a.conf:/a.conf']\n";
    let path = temporary_file("articles/site/compose.yml", compose);
    temporary_file("articles/site/conf/a.conf", "port 7001\ncluster-enabled yes\nhz 17\n");
    let text =
        |src| block(&format!("# redis-cluster src={src}\n> config get hz\n1) \"hz\"\n2) \"17\""));
    passes("relative", &text("./site/compose.yml"), &[]);
    passes("rooted", &text("/compose.yml"), &["--root", path.trim_end_matches("compose.yml")]);
}

#[test]
fn bad_input_and_nothing_to_test_exit_with_2() {
    let with = |options: &str| block(&format!("# redis-cluster {options}\n> ping\nPONG"));
    for (text, cause) in [
        (String::new(), "nothing to test"),
        ("---\ntitle: A post\n---\nText\n".to_owned(), "nothing to test"),
        (format!("````md\n{0}````\n<!--\n{0}-->\n", with("")), "nothing to test"),
        (block("ping"), "no block shows output"),
        ("\n<pre class=\"redis-cluster\">ping</pre>".to_owned(), "FILE:2: a block in HTML"),
        (with("clutser=a"), "FILE:2: a block has no option `clutser`"),
        (with("lab=nowhere"), "nowhere"),
        (with("lab=nowhere server=redis:7.4"), "nowhere"),
        (with("server=redis:1"), "redis:1"),
        (with("script=\"kill 9\""), "kill 9"),
        (with("run=#run=1.x"), "FILE:2: "),
        (with("src=missing.yml"), "missing.yml"),
        (with("src=/compose.yml"), "--root"),
        (block("> ping\nPONG\n> kill 7O01"), "FILE:4: kill 7O01: "),
        (with("") + "```Redis_Cluster\n> ping\n```\n", "FILE:6: write `redis-cluster`"),
        (
            "\n{% highlight redis-cluster %}\n> ping\nPONG{% endhighlight %}\nText".into(),
            "FILE:2: ",
        ),
        (block("{% raw %}\n> ping\nPANG{% endraw %}"), "template tag"),
        (block("$ sleep 601"), "at most 600"),
    ] {
        let (code, printed, after) = test("bad", &text, &["--update"]);
        assert!(code == 2 && printed.contains(cause) && after == text, "{text}: {code} {printed}");
    }
    assert_eq!((slotlab(&["test"]).0, test("good", &with(""), &["missing.md"]).0), (2, 2));
    passes("good", &with(""), &[&temporary_file("articles/prose.md", "Text")]);
}

#[test]
fn an_exercise_is_checked_for_node_names_its_start_and_its_answers() {
    let exercise = "---\ntitle: Promote\nlab: three-zones\n---\n## Part\nPromote 7004.\n\
        ```check\n- Promoted => follows(\"7004\") != \"7001\"\n```\n\
        ```solution\nkill 7001\nwait 20 s\n```\n```wrong\nkill 7005\nwait 20 s\n```\n";
    for (old, new, expected, message) in [
        ("", "", 0, " 3 "),
        ("(\"7004", "(\"7O04", 1, "7O04"),
        ("!=", "==", 1, "FILE:7: "),
        ("kill 7001", "kill 7006", 1, "FILE:10: "),
        ("kill 7005", "kill 7001", 1, "FILE:14: "),
        ("```check", "```redis-cluster\n> ping\nPONG\n```\n```check", 2, "FILE:7: "),
        ("follows", "folows", 2, "FILE:8: "),
    ] {
        let (code, printed, _) =
            test("exercise", &exercise.replacen(old, new, 1), &["--seeds", "3"]);
        assert!(code == expected && printed.contains(message), "{new}: {code} {printed}");
    }
}

#[test]
fn create_output_that_pins_nothing_stops_an_update() {
    let compose = "x-slotlab-create-output: ./create.txt\nservices:\n  a:\n    image: redis:7.0\n    \
                   command: redis-server --cluster-enabled yes\n";
    temporary_file("articles/unpinned/compose.yml", compose);
    temporary_file("articles/unpinned/create.txt", "[ERR] Node 127.0.0.1:6379 is not empty.\n");
    let text = block("# redis-cluster src=unpinned/compose.yml\n> cluster myid\n\"52b1c4[..]\"");
    let (code, printed, after) = test("unpinned", &text, &["--update"]);
    assert!(code == 2 && printed.contains("x-slotlab-create-output") && after == text, "{printed}");
}

#[test]
fn update_keeps_commands_after_the_prompts_of_fish_and_kali() {
    let text =
        block("$ echo a\na\nme@pc ~/a (main) [1]> echo b\nb\n┌──(me㉿kali)-[~]\n└─$ echo c\nc");
    let summary = "FILE: 3 passed, 0 updated\n".to_owned();
    assert_eq!(test("prompts", &text, &["--update"]), (0, summary, text));
}

/// The expected error is the one that redis-cli 7.0.15 prints.
#[test]
fn no_other_node_answers_at_the_prompt_of_a_stopped_one() {
    let text = |output: &str| {
        block(&format!("> kill 7002\n7002> ping\n{output}\n7001> ping\nPONG\n> ping\nPONG"))
    };
    assert_eq!(test("stopped", &text("PONG"), &[]).0, 1);
    passes(
        "refused",
        &text("Could not connect to Redis at 127.0.0.1:7002: Connection refused"),
        &[],
    );
}

#[test]
fn a_prompt_that_names_no_node_gets_one_warning() {
    let (code, printed, _) = test("unknown", &block("6379> ping\nPONG\n6379> ping\nPONG"), &[]);
    assert!(code == 0 && printed.starts_with("FILE:2: warning: no node is at 6379"), "{printed}");
    assert_eq!(printed.lines().count(), 2);
}

#[test]
fn update_never_records_an_error() {
    for command in [
        "7001> eval \"return 1+1\" 0",
        "$ redis-cli -p 7001 eval \"return 1+1\" 0",
        "$ redis-cli -p 7001 --latency",
        "$ kubectl get pods",
        "$ docker stop redis-mastr-2",
        "$ docker exec redis-mastr-2 redis-cli ping",
        "$ docker logs redis-mastr-2",
        "$ docker stats",
        "$ python3 a.py | head",
        "7001> set b \"a",
        "7001> blpop b 0",
    ] {
        let text = block(&format!("7001> ping\n{command}\n(integer) 2"));
        let (code, printed, after) = test("failing", &text, &["--update"]);
        assert!(code == 1 && printed.contains("FILE:3: not updated") && after == text, "{printed}");
        let (code, _, after) = test("failing", &block(command), &["--update"]);
        assert!(after == block(command) && (code == 1 || command.contains("blpop")), "{after}");
    }
}

#[test]
fn a_mistyped_cluster_name_is_reported_and_stops_an_update() {
    let text = block("# redis-cluster cluster=demo\n> set b 1\nOK")
        + &block("# redis-cluster cluster=dmeo\n> get b\n\"1\"");
    let (code, printed, after) = test("mistyped", &text, &["--update"]);
    assert!(code == 1 && after == text, "{printed}");
    assert!(printed.contains("FILE:7: warning: no other block has cluster=dmeo"), "{printed}");
}

#[test]
fn the_highlight_tags_of_jekyll_and_hugo_are_code_blocks() {
    for (open, close) in [
        ("{% highlight redis-cluster %}{% raw %}", "{% endraw %}\n{% endhighlight %}"),
        ("{% highlight redis-cluster linenos %}", "{% endhighlight %}"),
        ("{{< highlight text \"linenos=table\" >}}\n# redis-cluster", "{{< / highlight >}}"),
    ] {
        let text = |reply: &str| format!("Text\n{open}\n7001> ping\n{reply}\n{close}\nEnd\n");
        assert_eq!(test("highlight", &text("PANG"), &["--update"]).2, text("PONG"));
    }
}

#[test]
fn pins_apply_again_after_the_whole_project_is_recreated() {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/article");
    let pinned = "$ redis-cli -p 7001 cluster myid\n\"1bf0696c[..]\"\n\
        $ redis-cli -p 7004 info replication | grep master_port\nmaster_port:7001\n";
    let again = "$ docker compose down\n...\n$ docker compose up -d\n...\n$ sleep 10\n";
    let text =
        format!("# redis-cluster src=/docker-compose.yml\n{pinned}{again}{pinned}{again}{pinned}");
    passes("recreated", &block(&text), &["--root", root]);
}

#[test]
fn a_redis_cli_that_is_not_connected_stays_so() {
    let error = "Could not connect to Redis at 127.0.0.1:7002: Connection refused";
    let lines = format!("> kill 7002\n$ redis-cli -p 7002\n{error}\nnot connected> ping\n{error}");
    passes("unconnected", &block(&lines), &[]);
}

#[test]
fn a_command_with_too_many_lines_names_the_limit() {
    let article = |lines: usize| block(&format!("$ echo{} a\na", " \\\n''".repeat(lines)));
    assert_eq!(test("longest", &article(200), &["--update"]).0, 0);
    let (code, printed, after) = test("too-long", &article(201), &["--update"]);
    assert_eq!((code, after), (2, article(201)));
    assert!(printed.contains("FILE:2: "), "{printed}");
    assert!(printed.contains("limit of 200 continuation lines"), "{printed}");
}

#[test]
fn a_class_is_checked_with_the_exercises_beside_it() {
    let (code, printed, _) =
        test("class", include_str!("../../../www/lessons/ko/class-slots.md"), &[]);
    assert!(code == 0 && printed.contains("50 min"), "{printed}");
    let own = include_str!("../../../www/lessons/en/course-servers.md");
    let digest = slotlab_app::formats::parse_exercise(own).expect("an exercise").digest;
    let class = format!("# Week 3\n## One\nminutes: 5\nsteps: exercise-{digest}.fill\n");
    let (code, printed, _) = test("own-class", &class, &[]);
    assert!(code == 2 && printed.contains("FILE:4: No lesson or exercise"), "{printed}");
    passes("own-class", &class, &[&temporary_file("articles/own-step.md", own), "--seeds", "1"]);
}

#[test]
fn an_unknown_practice_topic_is_named_as_one() {
    let class = "# Week 3\n## One\nminutes: 5\nsteps: shop-servers.fill\npractice: tagz\n";
    let (code, printed, _) = test("topic", class, &[]);
    assert!(code == 2 && printed.contains("FILE:5: There is no practice topic"), "{printed}");
}
