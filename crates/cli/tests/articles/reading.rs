//! Tests which code blocks of an article are run, how their lines are parsed, and the limits.

use super::{block, passes, test};
use crate::support::{slotlab, temporary_file};
use slotlab_app::article::block::push_block;
use slotlab_app::article::header::Header;

const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests");

#[test]
fn every_case_gives_the_status_in_its_name() {
    let cases = std::fs::read_dir(format!("{TESTS}/cases/articles")).expect("the folder exists");
    let paths: Vec<_> = cases.flatten().map(|it| it.path().display().to_string()).collect();
    assert!(18 <= paths.len());
    for path in paths {
        let (code, out, err) = slotlab(&["test", &path]);
        assert_eq!(code, i32::from(path.ends_with(".fails.md")), "{out}{err}");
    }
}

#[test]
fn the_released_example_article_passes() {
    let (code, out, err) = slotlab(&["test", &format!("{TESTS}/articles/released/en.md")]);
    assert_eq!(code, 0, "{out}{err}");
}

#[test]
fn blocks_are_read_as_in_the_table() {
    let table = std::fs::read_to_string(format!("{TESTS}/articles/blocks.txt")).expect("it exists");
    let mut wrong = String::new();
    for case in table.split("\n==== ").skip(1) {
        let (title, case) = case.split_once('\n').expect("a title");
        let (text, expected) = case.split_once("\n----\n").expect("a result");
        for text in [text.to_owned(), text.replace(' ', "\u{a0}").replace('\n', " \r\n")] {
            let mut blocks = Vec::new();
            push_block(&mut blocks, &text, 0).expect(title);
            let options = blocks[0].options.iter().map(|(name, value)| format!("{name}={value}"));
            let commands = blocks[0].commands.iter().map(|it| {
                format!("[{}] {} ({})", it.target, it.text.replace('\n', "\\n"), it.output.len())
            });
            let found = options.chain(commands).collect::<Vec<_>>().join("\n");
            if found != expected.trim_end() {
                wrong += &format!("==== {title}\n{found}\n");
            }
        }
    }
    assert!(table.contains("\n==== ") && wrong.is_empty(), "{wrong}");
}

#[test]
fn the_script_and_the_reader_agree_on_what_marks_a_block() {
    let grammar = include_str!("../../../../embed/parts/block-grammar.js");
    let source = grammar.lines().find_map(|it| it.strip_prefix("  header: /")?.strip_suffix("/,"));
    let pattern = regex_lite::Regex::new(source.expect("a pattern")).expect("it is valid");
    let markers = ["", " output", " output cluster=a", " lab=empty", ": task=\"a b\""];
    let comments =
        [".yml", "-7001.conf", " setup script", " output is below", "/a.conf", ".port=1"];
    for end in markers.iter().chain(&comments) {
        let (line, is_marker) = (format!("# redis-cluster{end}"), markers.contains(end));
        assert_eq!(
            [pattern.is_match(&line), Header::read(&line).is_some()],
            [is_marker; 2],
            "{line}"
        );
    }
    let text = comments.map(|end| format!("```yaml\n# redis-cluster{end}\na: 1\n```\n")).concat();
    assert!(test("comments", &text, &[]).1.contains("it has no redis-cluster block"));
}

#[test]
fn the_script_and_the_reader_have_the_same_limits() {
    let script = include_str!("../../../../embed/blocks.js");
    let pattern = regex_lite::Regex::new(r"blocks: (\d+), clusters: (\d+)").expect("it is valid");
    let limits = pattern.captures(script).expect("the script has limits");
    for (limit, unit) in [(&limits[1], "live blocks"), (&limits[2], "clusters")] {
        let text = block("ping").repeat(limit.parse::<usize>().expect("a number") + 1);
        let printed = test("same-limits", &text, &[]).1;
        assert!(printed.contains(&format!("limit of {limit} {unit}")), "{printed}");
    }
}

#[test]
fn fences_are_found_in_every_container() {
    let mut text = format!("{{/*\n{}*/}}\n\n", block("> ping\nPANG"));
    for (before, margin, after) in [
        ("1. Step\n    - Part\n\n", "        ", ""),
        ("!!! note\n", "    ", ""),
        ("=== \"A\"\n\n    !!! tip\n\n        ??? note\n\n", "            ", ""),
        ("<Tabs>\n  <TabItem value=\"a\">\n", "    ", "  </TabItem>\n</Tabs>\n"),
        (":::tip\n", "", ":::\n"),
        ("````{tab-item} A\n", "", "````\n"),
        ("- Step\n", "\t", ""),
        ("> [!NOTE]\n", "> ", ""),
    ] {
        let fence = ["```sh title=\"a\"", "# redis-cluster", "> ping", "PONG", "```"];
        text += &format!(
            "{before}{}{after}\nText\n\n",
            fence.map(|it| format!("{margin}{it}\n")).concat()
        );
    }
    text += "    # redis-cluster\n    > ping\n    PONG\n";
    assert_eq!(test("containers", &text, &["--cluster", "a"]).1, "FILE: 9 passed, 0 failed\n");
}

#[test]
fn mistyped_markers_and_exceeded_limits_are_refused() {
    let marked = |line: &str| format!("```sh\n{line}\nping\n```\n");
    for (text, cause) in [
        (marked("# redis_cluster lab=empty"), "FILE:2: `# redis_cluster lab=empty` marks nothing"),
        (marked("# redis-clustr file=a"), "marks nothing"),
        (marked("// redis-cluster file=a"), "marks nothing"),
        (marked("# redis-cluster lab empty"), "marks nothing"),
        (marked("# redis-cluster ouput"), "marks nothing"),
        (marked("#!/bin/sh\n# redis-cluster file=a.sh"), "FILE:3: "),
        (marked("# redis-cluster Lab=empty"), "no option `Lab`"),
        (marked("# redis-cluster file=../a"), "no file inside"),
        (marked("# redis-cluster file={1..999999999}"), "1 to 200 files"),
        (marked("# redis-cluster output"), "has no command"),
        (block("ping\nPONG") + &marked("# redis-cluster output"), "FILE:6: the previous command"),
        (block("ping").repeat(51), "FILE:152: the article exceeds Slotlab's limit of 50 clusters"),
        (block("ping").repeat(3000), "500 live blocks"),
        (block(&"ping\n".repeat(2001)), "2000 commands"),
    ] {
        let (code, printed, _) = test("refused-marker", &text, &[]);
        assert!(code == 2 && printed.contains(cause), "{cause}: {printed}");
    }
}

#[test]
fn a_template_that_jekyll_would_remove_gets_a_warning() {
    temporary_file("articles/jekyll/_config.yml", "");
    let one = block("# redis-cluster lab=empty\n$ docker ps --format '{{.Names}}'");
    let (code, printed, _) =
        test("jekyll/a", &format!("{{% raw %}}\n{one}{{% endraw %}}\n{one}"), &[]);
    assert!(code == 0 && printed.starts_with("FILE:9: warning: Jekyll"), "{printed}");
    assert!(!test("no-jekyll", &one, &[]).1.contains("warning"));
}

#[test]
fn an_article_without_output_passes_unless_a_command_fails() {
    passes("silent", &block("redis-cli -p 7001 ping"), &[]);
    assert_eq!(test("silent", &block("redis-cli -p 7000 ping"), &[]).0, 1);
}
