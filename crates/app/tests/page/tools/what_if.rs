//! The topic "What if". Without a pool of workers, each frame runs one job.

mod clients;
mod faults;
mod options;
mod rehearsal;
mod verdicts;

use crate::browser::Browser;
use crate::layout::Layout;
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::labs::sharing::view::share_dialog;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_engine::script::fingerprint;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, ProjectMessage, SelectionMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, NarrationPace, Topic};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::what_if::{CaseRow, Field, TextArea, WhatIfView};

fn column(tab: &Tab) -> WhatIfView {
    tab.view().what_if.expect("the topic is open")
}

fn frame(tab: &mut Tab) {
    tab.send(Message::Frame { elapsed: 0 });
}

fn finish(tab: &mut Tab) -> WhatIfView {
    while column(tab).progress.is_some() {
        frame(tab);
    }
    column(tab)
}

fn send(tab: &mut Tab, msg: WhatIfMessage) {
    tab.send(Message::WhatIf(msg));
    tab.browser.settle(&mut tab.session);
}

fn press(tab: &mut Tab, buttons: &[Button], label: &str) {
    let button = buttons
        .iter()
        .find(|it| it.label == label)
        .unwrap_or_else(|| panic!("no {label} in {buttons:?}"));
    tab.send(button.message.clone().expect("it is enabled"));
    tab.browser.settle(&mut tab.session);
}

const FAILS: &str = "If this fails";

fn row<'a>(view: &'a WhatIfView, table: &str, target: &str) -> &'a CaseRow {
    let mut rows = view.groups.iter().filter(|it| it.title == table).flat_map(|it| &it.rows);
    rows.find(|row| row.target == target).unwrap_or_else(|| panic!("no {target} in {view:?}"))
}

fn type_in(tab: &mut Tab, name: &str, text: &str) {
    send(tab, WhatIfMessage::Type(name.into(), text.into()));
}

fn run(tab: &mut Tab) -> WhatIfView {
    send(tab, WhatIfMessage::Run);
    finish(tab)
}

fn report(tab: &mut Tab) -> WhatIfView {
    follow(tab, "topic=what-if&seeds=1");
    cases(tab)
}

/// The report once it has its headline, without waiting for a fix.
pub(crate) fn cases(tab: &mut Tab) -> WhatIfView {
    while column(tab).progress.is_some() && column(tab).title.ends_with('?') {
        frame(tab);
    }
    column(tab)
}

fn text_area(tab: &Tab, name: &str) -> TextArea {
    let view = column(tab);
    let area = |field| match field {
        Field::TextArea(area) if area.name == name => Some(area),
        _ => None,
    };
    view.fields.into_iter().chain(view.assumption_fields).find_map(area).expect(name)
}

/// Presses a check box, a list entry or a button of the form.
fn choose(tab: &mut Tab, label: &str) {
    let choices = |field| match field {
        Field::Select(_, all) | Field::Checks(_, all) | Field::Hint(_, all) => all,
        _ => Vec::new(),
    };
    let all: Vec<Button> = column(tab).fields.into_iter().flat_map(choices).collect();
    press(tab, &all, label);
}

fn pasted(listing: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Text(listing.into())));
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Open));
    tab.browser.settle(&mut tab.session);
    tab
}

fn decode(value: &str) -> String {
    percent_encoding::percent_decode_str(value).decode_utf8().expect("UTF-8").into_owned()
}

fn three_zones() -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-zones".into()));
    tab
}

/// The topic with these options, as an address names them.
fn follow(tab: &mut Tab, query: &str) {
    let pairs = query.trim_start_matches('?').split('&').filter_map(|pair| pair.split_once('='));
    let pairs = pairs.map(|(name, value)| (name.to_owned(), decode(value))).collect();
    tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
}

fn open(options: &str) -> Tab {
    let mut tab = three_zones();
    follow(&mut tab, &format!("topic=what-if&seeds=2{options}"));
    tab
}

#[test]
fn rows_fill_as_results_arrive_and_the_cluster_is_not_touched() {
    let mut tab = open("");
    let before = fingerprint(tab.world(), &[]);
    assert_eq!(row(&column(&tab), FAILS, "zone-a").verdict, "");
    frame(&mut tab);
    let partial = column(&tab);
    assert!(partial.progress.is_some() && !partial.groups[0].rows[0].verdict.is_empty());
    let view = finish(&mut tab);
    assert_eq!(view.title, "The cluster stays down in 4 of 30 failure cases");
    let results = ["zone-a", "zone-b", "zone-c"]
        .map(|zone| row(&view, FAILS, zone))
        .map(|row| (&*row.verdict, &*row.reason));
    assert_eq!(
        results,
        [
            ("Stays down", "no majority of masters"),
            ("Stays down", "no replica left"),
            ("Stays up", "")
        ]
    );
    assert_eq!(fingerprint(tab.world(), &[]), before);
}

#[test]
fn a_fix_is_applied_verified_again_and_undone() {
    let mut tab = open("");
    let WhatIfView { fix, fix_script, fix_warnings, .. } = finish(&mut tab);
    let fix = fix.expect("a fix");
    assert!(fix_script.starts_with("#!") && !fix_warnings.is_empty(), "{fix:?}");
    send(&mut tab, WhatIfMessage::SaveFix(fix_script.clone()));
    assert_eq!(tab.browser.files["slotlab-fix.sh"], fix_script);
    assert_has(&fix.result[0], "Verified on a copy");
    press(&mut tab, &fix.buttons, "Apply fix");
    let fixed = finish(&mut tab);
    assert_has(&fixed.title, "The cluster recovers in the");
    assert_eq!(
        (fixed.fix, fixed.applied_script, fixed.applied_warnings),
        (None, fix_script, fix_warnings)
    );
    let applied = fixed.applied.expect("it says so");
    assert_eq!(applied.steps, fix.steps, "they are still needed for the real cluster");
    press(&mut tab, &applied.buttons, "Undo the fix");
    let undone = finish(&mut tab);
    assert_eq!(
        (&*undone.title, undone.applied),
        ("The cluster stays down in 4 of 30 failure cases", None)
    );
}

#[test]
fn an_applied_fix_is_there_after_the_tab_was_closed() {
    let mut tab = open("");
    finish(&mut tab);
    send(&mut tab, WhatIfMessage::ApplyFix);
    let mut tab = tab.reopened();
    tab.send(Message::Topic(Topic::WhatIf));
    assert_has(&finish(&mut tab).title, "The cluster recovers in the");
}

#[test]
fn a_case_is_watched_on_a_copy_and_the_report_is_still_there() {
    let mut tab = open("");
    let view = finish(&mut tab);
    let (before, labs) = (fingerprint(tab.world(), &[]), tab.session.labs.used_labs().len());
    send(&mut tab, WhatIfMessage::WatchCase(row(&view, FAILS, "zone-a").index));
    let (title, back) = tab.view().hints.watching.expect("a way back");
    assert_eq!(title, "You are watching a copy: If zone-a fails");
    tab.play(3);
    assert!(!tab.world().is_up(tab.node("7001")));
    press(&mut tab, &[back], "Back to What if");
    assert_eq!((column(&tab).title, column(&tab).progress), (view.title, None));
    assert_eq!((fingerprint(tab.world(), &[]), tab.session.labs.used_labs().len()), (before, labs));
}

#[test]
fn cancel_keeps_the_results_so_far_and_says_that_they_are_incomplete() {
    let mut tab = open("");
    frame(&mut tab);
    send(&mut tab, WhatIfMessage::Cancel);
    let cancelled = column(&tab);
    assert_has(&cancelled.status, "The results are incomplete");
    assert_eq!((&*cancelled.title, &cancelled.progress), ("Will this cluster survive?", &None));
    frame(&mut tab);
    assert_eq!(column(&tab), cancelled);
}

#[test]
fn results_are_marked_when_an_assumption_changes_and_a_bad_one_is_named() {
    let mut tab = open("");
    finish(&mut tab);
    send(&mut tab, WhatIfMessage::Type("node-timeout".into(), "soon".into()));
    let outdated = column(&tab);
    assert!(outdated.status.starts_with("Out of date") && outdated.fix.is_none());
    send(&mut tab, WhatIfMessage::Run);
    assert_has(&column(&tab).status, "“soon” is not a number");
    send(&mut tab, WhatIfMessage::Type("node-timeout".into(), "1 s".into()));
    send(&mut tab, WhatIfMessage::Run);
    assert_has(&finish(&mut tab).settings, "Node timeout 1 s");

    let mut tab = tab.reopened();
    tab.send(Message::Topic(Topic::WhatIf));
    assert!(
        matches!(&column(&tab).assumption_fields[0], Field::Text { value, .. } if value == "1 s")
    );
}

#[test]
fn a_cluster_that_is_down_says_so_until_it_is_back() {
    let mut tab = three_zones();
    tab.kill("7001");
    tab.send(Message::Topic(Topic::WhatIf));
    assert_has(&column(&tab).status, "down already");
    tab.play(30);
    assert!(!finish(&mut tab).groups.is_empty());
}

#[test]
fn each_dot_of_a_comparison_opens_its_run() {
    let mut tab = open("&tool=compare&values=1000,5000");
    let view = finish(&mut tab);
    for (label, file) in
        [("Download CSV", "slotlab-compare.csv"), ("Download SVG", "slotlab-compare.svg")]
    {
        press(&mut tab, &view.buttons, label);
        assert!(tab.browser.files.contains_key(file));
    }
    let dots = view.plot.expect("a plot").targets;
    assert_eq!(dots.len(), 2 * 2 * 3, "values, seeds and plots");
    tab.send(dots[0].msg.clone());
    tab.browser.settle(&mut tab.session);
    assert_has(
        &tab.view().hints.watching.expect("a run").0,
        "If 7001 is cut off (cluster-node-timeout 1 s)",
    );
    assert!(tab.world().nodes().all(|(_, node)| node.config().cluster_node_timeout.0 == 1000));
}

#[test]
fn a_search_waits_for_its_button_and_ends_in_a_story_with_a_link() {
    for lang in Lang::ALL {
        let mut tab = open("&tool=search&faults=partition");
        tab.send(PageMessage::Lang(lang));
        assert!(column(&tab).progress.is_none());
        send(&mut tab, WhatIfMessage::Run);
        let view = finish(&mut tab);
        assert_eq!(view.story.len(), 3, "a client, a partition and the loss: {:?}", view.story);
        assert!(
            matches!(&view.buttons[1].message, Some(Message::Share(ShareMessage::Copy(link))) if link.contains("#run="))
        );
        send(&mut tab, WhatIfMessage::WatchHit);
        assert!(tab.view().hints.watching.is_some());
    }
}

#[test]
fn a_link_carries_the_cluster_and_the_options() {
    let mut tab = open("&tool=compare&vary=latency");
    let buttons = column(&tab).buttons;
    press(&mut tab, &buttons, "Share these results");
    let link = share_dialog::share(&tab.session).and_then(|share| share.link).expect("a link");
    let (query, run) = link.split_at(link.find('#').expect("a run"));

    let mut browser = Browser::new();
    let mut other = Tab { session: browser.load_at(Some(run.into())), browser };
    follow(&mut other, query.split_once('?').expect("options").1);
    other.browser.settle(&mut other.session);
    assert_eq!(
        finish(&mut other).table.expect("a comparison"),
        finish(&mut tab).table.expect("a comparison")
    );
}

#[test]
fn a_reload_while_watching_returns_to_the_cluster_that_was_analysed() {
    let mut tab = open("");
    finish(&mut tab);
    let own = tab.session.labs.open().lab;
    send(&mut tab, WhatIfMessage::WatchCase(0));
    tab.play(3);
    let tab = tab.reopened();
    assert_eq!((tab.session.labs.open().lab, &tab.session.sharing.shared_run), (own, &None));
}

#[test]
fn the_hosts_of_a_pasted_cluster_keep_their_addresses_and_the_worst_cases_come_first() {
    let mut tab = pasted(&Layout::parse("m2 r0 r1 | m0 m1 r2").listing());
    follow(&mut tab, "topic=what-if&seeds=1");
    let view = cases(&mut tab);
    let first: Vec<_> =
        view.groups[0].rows.iter().take(2).map(|row| (&*row.target, &*row.verdict)).collect();
    assert_eq!(first, [("10.0.0.2", "Stays down"), ("10.0.0.1", "Fails over")]);
}

#[test]
fn the_zone_lesson_hides_the_fix_and_is_solved_from_the_menus_of_nodes() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("zones".into())));
    tab.send(Message::Lessons(LessonsMessage::Next));
    tab.send(Message::Topic(Topic::WhatIf));
    tab.send(Message::WhatIf(WhatIfMessage::Choose("seeds".into(), "1".into())));
    let view = finish(&mut tab);
    assert!(view.title.contains("stays down") && view.fix.is_none());

    tab.send(Message::Lessons(LessonsMessage::Next));
    for (node, label) in
        [("7005", "Planned"), ("7004", "Replicate 7003"), ("7006", "Replicate 7001")]
    {
        tab.send(SelectionMessage::Pick(tab.node(node)));
        let entry = view::menu_buttons(&tab.session).into_iter().find(|it| it.label == label);
        tab.send(entry.and_then(|it| it.message).expect(label));
        tab.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(10_000_000))));
    }
    assert_eq!(tab.session.lessons.active.expect("a lesson").phase, PartPhase::Solved);
}

#[test]
fn the_search_of_the_lesson_finds_what_its_hints_describe() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("find-a-failure".into())));
    tab.send(Message::Lessons(LessonsMessage::Next));
    send(&mut tab, WhatIfMessage::Choose("tool".into(), "search".into()));
    send(&mut tab, WhatIfMessage::Run);
    let story = finish(&mut tab).story;
    assert!(story.len() == 3 && story[1].1.starts_with("A partition cuts off"), "{story:?}");
}
