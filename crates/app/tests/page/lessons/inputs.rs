//! A lesson's form, and its lines about keys, traffic and settings. Slots and counts come from Python's CRC16.

use crate::browser::lessons;
use crate::tab::{Tab, assert_has};
use slotlab_app::formats::{Lesson, parse_article_line};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage, UndoMessage};
use slotlab_ui_protocol::view::lesson_input::{FieldView, LessonInputMessage, LessonInputView};
use slotlab_what_if::checks::Expression;

const FORM: &str = "key name: Key = user:1
text value: Value = new
button write: Write
> send set <name> <value>
number copies 0..2: Replicas = 1
button confirm: Write and wait
> send set <name> <value> ; wait <copies> 500
button require: Require
> config-all min-replicas-to-write <copies>
node server: Node = 7005
choice mode: Connection
  * Default =>
  * Replica reads => readonly
button read: Read
> send to <server> <mode> ; get <name>
button inside: Write from there
> send from <server> set <name> <value>";

fn file(form: &str) -> String {
    format!(
        "---\ntitle: T\n---\n## T\n```input\n{form}\n```\n```check\n- Never => masters == 9\n```\n"
    )
}

fn open(bundle: String, id: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(bundle))));
    tab.send(Message::Lessons(LessonsMessage::Enter(id.into())));
    tab
}

fn sample() -> Tab {
    open(format!("=== form\n{}", file(FORM)), "form")
}

fn form(tab: &Tab) -> LessonInputView {
    tab.view().lesson_input.expect("the part has a form")
}

fn field(tab: &Tab, name: &str) -> FieldView {
    form(tab).rows.into_iter().flat_map(|it| it.fields).find(|it| it.name == name).expect("a field")
}

fn fill(tab: &mut Tab, name: &str, text: &str) -> FieldView {
    tab.send(Message::LessonInput(LessonInputMessage::Type(name.into(), text.into())));
    field(tab, name)
}

fn replies(tab: &Tab) -> String {
    let replies = form(tab).exchanges.into_iter().flat_map(|it| it.replies);
    replies.map(|it| it.0).collect::<Vec<_>>().join(" | ")
}

fn press(tab: &mut Tab, button: &str) -> String {
    tab.send(Message::LessonInput(LessonInputMessage::Submit(button.into())));
    replies(tab)
}

/// Returns why the line was refused, or an empty text.
fn run(tab: &mut Tab, line: &str) -> String {
    tab.send(Message::Lessons(LessonsMessage::RunLine(parse_article_line(line))));
    tab.session.lessons.script_error.take().unwrap_or_default()
}

#[track_caller]
fn assert_holds(tab: &Tab, check: &str) {
    let parsed = Expression::read(check, 1).expect("a check");
    assert_eq!(tab.session.with_check_context(|seen| parsed.holds(seen)), Some(true), "{check}");
}

#[test]
fn a_key_is_hashed_while_it_is_typed_and_nothing_is_sent() {
    let mut tab = sample();
    let (_, slot, master) = fill(&mut tab, "name", "x{a}").route.expect("a key");
    assert_has(&slot, "15495");
    assert_eq!((master.name.as_str(), replies(&tab).as_str()), ("7003", ""));
}

#[test]
fn typed_text_is_stored_as_it_is() {
    let mut tab = sample();
    for (index, text) in
        [";", "a b", "it's \"x\"", "$HOME", "<value>", "-p", "a\nb", "é\\"].into_iter().enumerate()
    {
        fill(&mut tab, "name", text);
        fill(&mut tab, "value", text);
        for button in ["write", "confirm"] {
            assert_has(&press(&mut tab, button), ": OK");
        }
        assert!(
            tab.world().nodes().any(|(_, it)| it.keyspace().get(text.as_bytes()).is_some()),
            "{text}"
        );
        assert_holds(&tab, &format!("total_keys == {}", index + 1));
    }
}

#[test]
fn an_invalid_field_blocks_only_the_buttons_that_use_it() {
    let mut tab = sample();
    assert_eq!(fill(&mut tab, "copies", "").error, None);
    press(&mut tab, "confirm");
    assert_has(&field(&tab, "copies").error.expect("it is empty"), "from 0 to 2");
    assert!(fill(&mut tab, "copies", "3").error.is_some());
    assert_holds(&tab, "total_keys == 0");
    assert_eq!(press(&mut tab, "write"), "7002: OK");
    assert_has(&run(&mut tab, "submit read mode=ping"), "Choose one");
    assert_has(&run(&mut tab, "submit raed"), "no button");
    assert_has(&run(&mut tab, "send to 7009 ping"), "no node 7009");
}

#[test]
fn a_replica_redirects_unless_readonly_comes_first() {
    let mut tab = sample();
    press(&mut tab, "write");
    assert_has(&press(&mut tab, "read"), "7005: MOVED 10778");
    fill(&mut tab, "mode", "readonly");
    assert_eq!(press(&mut tab, "read"), "7005: OK | 7005: \"new\"");
    run(&mut tab, "send via 7001 get user:1");
    assert_has(&replies(&tab), ":7002 | 7002: \"new\"");
}

#[test]
fn wait_reports_the_replicas_that_have_the_write() {
    let mut tab = sample();
    assert_eq!(press(&mut tab, "confirm"), "7002: OK | 7002: (integer) 1");
    run(&mut tab, "partition 7002 | 7005");
    assert_has(&press(&mut tab, "confirm"), "waiting");
    tab.skip(1_000);
    assert_eq!(replies(&tab), "7002: OK | 7002: (integer) 0");
}

#[test]
fn a_cut_off_master_takes_writes_and_settings_from_its_own_side() {
    let mut tab = sample();
    run(&mut tab, "partition 7002 | rest");
    fill(&mut tab, "server", "7002");
    assert_eq!(press(&mut tab, "inside"), "7002: OK");
    tab.send(OperationMessage::ClientBehind(true));
    assert_eq!(press(&mut tab, "write"), "7002: OK");
    assert_eq!(run(&mut tab, "submit require copies=2"), "");
    assert_holds(&tab, "setting(\"min-replicas-to-write\") == \"2\"");
    assert_has(&press(&mut tab, "inside"), "NOREPLICAS");
    assert_has(&run(&mut tab, "config-all maxmemory much"), "ERR");
}

#[test]
fn an_unreachable_master_does_not_leave_the_previous_reply() {
    for (fault, expected) in [("partition 7002 | rest", "connecting"), ("kill 7002", "refused")] {
        for button in ["write", "confirm"] {
            let mut tab = sample();
            press(&mut tab, button);
            run(&mut tab, fault);
            assert_has(&press(&mut tab, button), expected);
        }
    }
}

#[test]
fn the_calculated_shares_are_those_of_the_traffic() {
    let mut tab = sample();
    run(&mut tab, "add-keys user:1..300");
    assert_holds(&tab, "total_keys == 300 and refused_keys == 0 and max_request_share == 0");
    for (line, share) in
        [("traffic even", 34), ("traffic hot {a}missing", 17), ("traffic hot user:1", 67)]
    {
        run(&mut tab, line);
        tab.skip(4_000);
        assert_holds(&tab, &format!("request_share(\"7002\") == {share}"));
        let counts = slotlab_engine::sim::client::application::traffic::request_counts(tab.world())
            .expect("it runs");
        assert!(
            (100 * counts.of(tab.node("7002")) / counts.total()).abs_diff(share) <= 1,
            "{line}"
        );
    }
    run(&mut tab, "config-all maxmemory 1");
    run(&mut tab, "add-keys more:1..9");
    assert_holds(&tab, "hot_key == \"user:1\" and refused_keys == 9");
    assert_has(&form(&tab).errors[0], "9 keys");
}

#[test]
fn each_rename_starts_over_and_undo_returns_to_the_previous_one() {
    let mut tab = open(lessons("en"), "challenge-checkout");
    assert_has(&press(&mut tab, "rename"), "CROSSSLOT");
    run(&mut tab, "submit rename carts={a}cart:1..100 orders={a}order:1..100");
    tab.skip(3_000);
    let preview = fill(&mut tab, "carts", "cart:{1..100}").preview.expect("it is valid");
    assert_has(&preview, "31 to 7001, 36 to 7002, 33 to 7003");
    fill(&mut tab, "orders", "order:{1..100}");
    assert_has(&press(&mut tab, "rename"), "[\"value-1\", \"value-101\"]");
    assert_holds(&tab, "total_keys == 200 and max_keys == 72 and never CROSSSLOT");
    assert_eq!(tab.session.lessons.active.as_ref().map(|it| it.phase), Some(PartPhase::Solved));
    tab.send(UndoMessage::Undo);
    assert_holds(&tab, "max_keys == 200");
    tab.send(UndoMessage::Redo);
    assert_holds(&tab, "max_keys == 72");
}

#[test]
fn a_reload_keeps_the_typed_text_and_the_last_reply() {
    let mut tab = open(lessons("en"), "challenge-checkout");
    for presses in [0, 2] {
        (0..presses).for_each(|_| _ = press(&mut tab, "rename"));
        let text = format!("cart:{presses}..100");
        fill(&mut tab, "carts", &text);
        tab.session = tab.browser.reload(tab.session);
        tab.browser.settle(&mut tab.session);
        tab.browser.wait(&mut tab.session, 1);
        assert_eq!(field(&tab, "carts").text, text);
    }
    assert_has(&replies(&tab), "CROSSSLOT");
}

#[test]
fn an_error_in_a_form_names_its_line_and_cause() {
    for (form, expected) in [
        ("patern a: A", "line 6: there is no field type \"patern\"; did you mean pattern?"),
        ("number a: A", "line 6: write this line as: number NAME MIN..MAX"),
        ("number a 1..3: A = 4", "line 6: Enter a whole number from 1 to 3"),
        ("key a: A\nkey a: B", "line 7: the name \"a\" must be unique"),
        ("choice a: A", "line 6: a choice needs options"),
        ("> heal", "line 6: a line with > must follow a button"),
        ("button b: B", "line 6: a button needs at least one line"),
        ("button b: B\n> send get <a>", "line 7: the form has no field \"a\""),
        ("button b: B\n> traffic hot", "line 7: write this line as: traffic"),
        ("button b: B\n> add-keys a:1..10001", "line 7: "),
        ("button b: B\n> submit b", "line 7: a button cannot run submit"),
        ("text a: A\nbutton b: B\n> $ echo <a>", "line 8: a text, key or pattern field"),
        ("text a: A\nbutton b: B\n> send <a> x", "line 8: a text, key or pattern field"),
        ("choice a: A\n* heal\n* hael\nbutton b: B\n> <a>", "line 10: there is no directive"),
    ] {
        assert_has(&Lesson::parse("form", &file(form)).expect_err(form).to_string(), expected);
    }
}
