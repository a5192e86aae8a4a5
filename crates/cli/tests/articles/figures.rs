//! `slotlab test` on elements, and `slotlab stills`.

use super::test;
use crate::support::{slotlab, temporary_file};
use std::fs::read_to_string;

const FIGURE: &str = "<slotlab-lab figure lab=\"three-hosts\" view=\"hosts\" keys=\"user:1..300\"\r\n  \
    buttons=\"Start: start host-1a |\r\n  Kill: kill host-1a; wait 25 s\"></slotlab-lab>";

#[test]
fn an_element_and_each_of_its_buttons_is_a_test() {
    let text =
        format!("{FIGURE}\n\n`<slotlab-lab lab=\"x\">`\n\n<!-- <slotlab-lab lab=\"x\"> -->\n");
    assert_eq!(test("figure", &text, &[]).1, "FILE: 3 passed, 0 failed\n");
    for (old, new, cause) in [
        ("three-hosts", "three-host", "three-host"),
        ("\"hosts\"", "\"host\"", "host"),
        ("view=", "veiw=", "`veiw`"),
        ("keys=", "script=\"kill 7009\" keys=", "7009"),
        ("keys=", "script=\"kil host-1a\" keys=", "`kil host-1a`"),
        ("kill host-1a", "kill host-9a", "\"Kill\" does not work"),
        ("start host-1a", "sett a 1", "\"Start\" does not work"),
        ("wait 25 s", "wait 25", "`wait 25`"),
        ("keys=", "task='It's down' keys=", "check its quotes"),
        ("host-1a |", "host-1a \\|", "\"Start\" does not work"),
        ("Start: ", "Start:", "has no label"),
        (" figure", "", "needs the option"),
    ] {
        let (code, printed, _) = test("broken-figure", &FIGURE.replace(old, new), &[]);
        assert!(
            code == 1 && printed.starts_with("FILE:1: ") && printed.contains(cause),
            "{printed}"
        );
    }
}

#[test]
fn what_cannot_be_checked_is_counted() {
    let text = "<slotlab-lab lesson=\"two-masters\"></slotlab-lab>\n\n<slotlab-lab :lab=\"name\"></slotlab-lab>\n\n\
        <slotlab-lab figure><img src=\"https://example.org/a.png\"></slotlab-lab>";
    let (code, printed, _) = test("unchecked-figures", text, &[]);
    assert!(
        code == 0 && printed.ends_with("FILE: 1 passed, 0 failed, 3 not checked\n"),
        "{printed}"
    );
}

#[test]
fn stills_are_written_for_all_figures_and_an_outdated_one_fails() {
    let replay = "<slotlab-lab figure keys=user:1..30 script='kill 7002; wait 15 s' at=replay></slotlab-lab>";
    let text = format!("\u{feff}Text\r\n\r\n{FIGURE} {replay}\r\n");
    let path = temporary_file("stills/essay.md", &text);
    let still = |number: u32| path.replace(".md", &format!("-{number}.svg"));
    (1..=2).for_each(|it| _ = std::fs::remove_file(still(it)));
    assert_eq!(slotlab(&["stills", &path]).0, 0);
    let (written, hosts) =
        (read_to_string(&path).expect("it exists"), read_to_string(still(1)).expect("a still"));
    let images = regex_lite::Regex::new("<img [^>]*>").expect("a pattern");
    assert_eq!(images.replace_all(&written, ""), text);
    assert!(
        written.contains("essay-2.svg\" alt=\"") && written.contains("7002 is down. "),
        "{written}"
    );
    assert!(hosts.contains(">host-2<") && hosts.contains("prefers-color-scheme:dark"), "{hosts}");
    assert!(slotlab(&["test", &path]).1.ends_with(": 6 passed, 0 failed\n"));

    let last_digits = regex_lite::Regex::new(r#"( x="\d+\.\d{9})\d+""#).expect("a pattern");
    let ring = read_to_string(still(2)).expect("a still");
    assert!(last_digits.is_match(&ring));
    assert!(ring.contains("\n.stem.vote-arrow{"), "the votes have no style");
    std::fs::write(still(2), &*last_digits.replace_all(&ring, "$1\"")).expect("it is writable");
    assert_eq!(slotlab(&["test", &path]).0, 0, "a browser's coordinates are as good");

    let own_text = written.replacen("alt=\"A Redis", "alt=\"My Redis", 1);
    std::fs::write(&path, own_text.replace("kill 7002", "kill 7003")).expect("it is writable");
    let (code, out, _) = slotlab(&["test", &path]);
    assert!(code == 1 && out.contains("essay-2.svg no longer matches"), "{out}");
    assert_eq!((slotlab(&["stills", &path]).0, slotlab(&["test", &path]).0), (0, 0));
    let updated = read_to_string(&path).expect("it exists");
    assert!(updated.contains("alt=\"My Redis") && updated.contains("7003 is down. "), "{updated}");
}

#[test]
fn a_broken_figure_leaves_the_article_and_a_foreign_picture_alone() {
    let picture = temporary_file("stills/own.svg", "<svg/>");
    let own = "<slotlab-lab figure><img src=\"own.svg\" alt=\"Mine\"></slotlab-lab>\n";
    let text = format!(
        "{own}<slotlab-lab figure></slotlab-lab>\n<slotlab-lab figure lab=\"nope\"></slotlab-lab>"
    );
    let path = temporary_file("stills/broken.md", &text);
    let (code, _, error) = slotlab(&["stills", &path]);
    assert!(code == 2 && error.contains("broken.md:3: "), "{error}");
    assert_eq!(read_to_string(&path).expect("it exists"), text);
    let (code, out, _) = slotlab(&["stills", &temporary_file("stills/own.md", own)]);
    assert!(code == 0 && out.contains("not written"), "{out}");
    assert_eq!(read_to_string(picture).expect("it exists"), "<svg/>");
}

#[test]
fn a_tag_that_is_only_text_gets_no_still() {
    let tag = "<slotlab-lab figure></slotlab-lab>";
    let samples = format!(
        "---\ntitle: {tag}\n---\n\n<script>it.innerHTML = \"a {tag}\";</script>\n\n<textarea>{tag}</textarea>\n\n\
        <a data-copy='{tag}'>Copy</a> \\{tag} <!-- {tag} -->\n\n{{% highlight html %}}\n{tag}\n{{% endhighlight %}}\n\nCode:\n\n    {tag}\n\n"
    );
    let table = "| A |\n|---|\n| <slotlab-lab figure buttons=\"A &rarr; B: kill 7001 \\| C: kill 7002\"></slotlab-lab> |\n";
    let path = temporary_file("stills/samples.md", &(samples.clone() + table));
    assert_eq!(slotlab(&["stills", &path]).0, 0);
    assert!(read_to_string(&path).expect("it exists").starts_with(&samples));
    let printed = slotlab(&["test", &path]).1;
    assert!(printed.ends_with(": 4 passed, 0 failed, 1 not checked\n"), "{printed}");
}

#[test]
fn a_still_of_another_link_fails_and_two_articles_cannot_share_a_file() {
    let figure = |node| {
        format!(
            "<slotlab-lab figure script=\"partition 7001 | {node}\"><img src=\"link.svg\"></slotlab-lab>"
        )
    };
    let [first, second] =
        [7002, 7003].map(|it| temporary_file(&format!("stills/{it}.md"), figure(it)));
    assert_eq!(slotlab(&["stills", &first, &second]).0, 2);
    assert_eq!(slotlab(&["test", &first]).0, 0);
    assert!(slotlab(&["test", &second]).1.contains("link.svg no longer matches"));
}

#[test]
fn an_element_without_its_closing_tag_fails() {
    for tag in
        ["<slotlab-lab figure />", "<slotlab-hash figure>", "<slotlab-lab lesson=\"crossslot\">"]
    {
        let (code, printed, _) = test("self-closing", &format!("{tag}\n\nText.\n"), &[]);
        assert!(code == 1 && printed.contains("hides what follows it"), "{printed}");
    }
}

#[test]
fn a_bar_inside_quotes_belongs_to_its_button() {
    let text = r#"<slotlab-lab figure buttons='Set: set k "a | b: c" | Get: get k'></slotlab-lab>"#;
    assert_eq!(test("quoted-bar", text, &[]).1, "FILE: 3 passed, 0 failed\n");
}

#[test]
fn both_drawings_of_a_write_name_its_copy_legibly() {
    let figure = "<slotlab-lab figure lab=\"tutorial-6\" script=\"set user:1 Ada\"></slotlab-lab>";
    let path = temporary_file("stills/write.md", figure);
    let file = path.replace(".md", "-1.svg");
    _ = std::fs::remove_file(&file);
    assert_eq!(slotlab(&["stills", &path]).0, 0);
    let still = read_to_string(file).expect("a still");
    assert_eq!(still.matches(">copy<").count(), 2);
    assert!(still.contains("\n.hop-backing{fill"), "a label on the band has a black background");
}

#[test]
fn the_option_korean_translates_a_still_that_exists_and_it_then_stays_korean() {
    let path = temporary_file("stills/language.md", "<slotlab-lab figure></slotlab-lab>");
    let file = path.replace(".md", "-1.svg");
    _ = std::fs::remove_file(&file);
    for (flags, is_korean) in [(&[][..], false), (&["--korean"], true), (&[], true)] {
        assert_eq!(slotlab(&[&["stills", &path], flags].concat()).0, 0);
        for written in [&path, &file] {
            assert_eq!(read_to_string(written).expect("it exists").contains("마스터"), is_korean);
        }
    }
}

#[test]
fn the_hashing_widgets_attributes_are_checked() {
    for (attributes, code) in
        [("figure masters=0 data-key=a class=b", 0), ("masters=0", 1), ("figure master=4", 1)]
    {
        let text = format!("<slotlab-hash {attributes}></slotlab-hash>");
        assert_eq!(test("widget-attributes", &text, &[]).0, code, "{attributes}");
    }
}

#[test]
fn a_button_may_need_any_other_button_first() {
    let figure = "<slotlab-lab figure buttons=\"Kill: kill 7001 | Start: start 7001 | Wipe: wipe-disk 7001; start 7001\"></slotlab-lab>";
    assert_eq!(test("two-restarts", figure, &[]).1, "FILE: 4 passed, 0 failed\n");
}

#[test]
fn an_element_in_a_quotation_has_the_attributes_of_all_its_lines() {
    for margin in ["> ", "> > ", "- > "] {
        let next = margin.replace('-', " ");
        let text = format!(
            "{margin}<slotlab-lab figure\n{next}  script=\"kill 7001; wait 15 s\"></slotlab-lab>\n"
        );
        let path = temporary_file("stills/quotation.md", &text);
        _ = std::fs::remove_file(path.replace(".md", "-1.svg"));
        assert_eq!(slotlab(&["stills", &path]).0, 0);
        assert!(read_to_string(&path).expect("it exists").contains("7001 is down"), "{margin}");
        assert!(slotlab(&["test", &path]).1.ends_with(": 2 passed, 0 failed\n"));
    }
}

#[test]
fn a_tag_that_markdown_splits_fails() {
    let fails = |extension: &str, text: &str| {
        let path = temporary_file(&format!("articles/split.{extension}"), text);
        let (code, out, _) = slotlab(&["test", &path]);
        code == 1 && out.contains("shows this tag as text")
    };
    for text in [
        "<slotlab-lab figure\n></slotlab-lab>",
        "<slotlab-lab figure\n\n  view=\"hosts\"></slotlab-lab>",
        "<slotlab-hash figure\n></slotlab-hash>",
        "<slotlab-lab lesson=\"crossslot\"\n></slotlab-lab>",
        "| A |\n|---|\n| <slotlab-lab figure buttons=\"A: kill 7001 | B: kill 7002\"></slotlab-lab> |",
    ] {
        assert!(fails("md", text) && !fails("html", text), "{text}");
    }
    assert!(!fails("mdx", "<slotlab-lab figure\n></slotlab-lab>"));
    assert!(!fails("md", "<div>\n<slotlab-lab figure\n  view=\"hosts\"></slotlab-lab>\n</div>"));
}

#[test]
fn the_extension_decides_what_hides_an_element() {
    let broken = "<slotlab-lab figure script=\"kill 7009\"></slotlab-lab>";
    let indented = format!("<p>Hello</p>\n\n    {broken}\n\n<p>Bye</p>");
    let script = format!("<script src=\"a.js\" />\n\n{broken}\n\n<script src=\"b.js\"></script>");
    for (extension, text, counts) in [
        ("md", &indented, "0 passed, 0 failed, 1 not checked"),
        ("html", &indented, "0 passed, 1 failed"),
        ("mdx", &indented, "0 passed, 1 failed"),
        ("mdx", &script, "0 passed, 1 failed"),
    ] {
        let path = temporary_file(&format!("articles/hidden.{extension}"), text);
        let printed = slotlab(&["test", &path]).1;
        assert!(printed.trim_end().ends_with(counts), "{extension}: {printed}");
    }
}
