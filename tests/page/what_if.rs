//! The topic "What if". Without a pool of workers, each frame runs one job.

use crate::browser::Browser;
use crate::tab::{Tab, assert_has};
use slotlab::say::Lang;
use slotlab::script::fingerprint;
use slotlab::seam::msg::navigation::NavigationMsg;
use slotlab::seam::msg::what_if::WhatIfMsg;
use slotlab::seam::page::NarrationPace;
use slotlab::seam::page::Topic;
use slotlab::seam::view::partition::Choice;
use slotlab::seam::view::what_if::{CaseRow, Field, WhatIfView};
use slotlab::session::Msg;
use slotlab::session::wish::Wish;

fn column(tab: &Tab) -> WhatIfView {
    tab.view().what_if.expect("the topic is open")
}

fn frame(tab: &mut Tab) {
    tab.send(Msg::Frame { elapsed: 0 });
}

fn finish(tab: &mut Tab) -> WhatIfView {
    while column(tab).progress.is_some() {
        frame(tab);
    }
    column(tab)
}

fn send(tab: &mut Tab, msg: WhatIfMsg) {
    tab.send(Msg::WhatIf(msg));
    tab.browser.settle(&mut tab.session);
}

fn press(tab: &mut Tab, buttons: &[Choice], label: &str) {
    let button = buttons
        .iter()
        .find(|it| it.label == label)
        .unwrap_or_else(|| panic!("no {label} in {buttons:?}"));
    tab.send(button.msg.clone().expect("it is enabled"));
    tab.browser.settle(&mut tab.session);
}

fn row<'a>(view: &'a WhatIfView, group: usize, target: &str) -> &'a CaseRow {
    view.groups[group].rows.iter().find(|row| row.target == target).expect("such a row")
}

fn three_zones() -> Tab {
    let mut tab = Tab::new();
    tab.send(Msg::OpenLab("three-zones".into()));
    tab
}

/// The topic with these options, as an address names them.
fn follow(tab: &mut Tab, query: &str) {
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    tab.navigate(NavigationMsg::Start(pairs, NarrationPace::Quick));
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
    assert_eq!(row(&column(&tab), 0, "zone-a").verdict, "");
    frame(&mut tab);
    let partial = column(&tab);
    assert!(partial.progress.is_some() && !partial.groups[0].rows[0].verdict.is_empty());
    let view = finish(&mut tab);
    assert_eq!(view.title, "The cluster stays down in 4 of 30 failure cases");
    let results = ["zone-a", "zone-b", "zone-c"]
        .map(|zone| row(&view, 0, zone))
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
    let fix = finish(&mut tab).fix.expect("a fix");
    assert_has(&fix.result[0], "Verified on a copy");
    press(&mut tab, &fix.buttons, "Apply fix");
    let fixed = finish(&mut tab);
    assert_eq!((&*fixed.title, &fixed.fix), ("The cluster survives all 30 failure cases", &None));
    press(&mut tab, &fixed.applied.expect("it says so").buttons, "Undo the fix");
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
    send(&mut tab, WhatIfMsg::ApplyFix);
    let mut tab = tab.reopened();
    tab.send(Msg::Topic(Topic::WhatIf));
    assert_eq!(finish(&mut tab).title, "The cluster survives all 30 failure cases");
}

#[test]
fn a_case_is_watched_on_a_copy_and_the_report_is_still_there() {
    let mut tab = open("");
    let view = finish(&mut tab);
    let (before, labs) = (fingerprint(tab.world(), &[]), tab.session.shelf.used().len());
    send(&mut tab, WhatIfMsg::WatchCase(row(&view, 0, "zone-a").index));
    let (title, back) = tab.view().hints.watching.expect("a way back");
    assert_eq!(title, "You are watching a copy: If zone-a fails");
    tab.play(3);
    assert!(!tab.world().is_up(tab.node("7001")));
    press(&mut tab, &[back], "Back to report");
    assert_eq!((column(&tab).title, column(&tab).progress), (view.title, None));
    assert_eq!((fingerprint(tab.world(), &[]), tab.session.shelf.used().len()), (before, labs));
}

#[test]
fn cancel_keeps_the_results_so_far_and_says_that_they_are_incomplete() {
    let mut tab = open("");
    frame(&mut tab);
    send(&mut tab, WhatIfMsg::Cancel);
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
    send(&mut tab, WhatIfMsg::Type("node-timeout".into(), "soon".into()));
    let outdated = column(&tab);
    assert!(outdated.status.starts_with("Out of date") && outdated.fix.is_none());
    send(&mut tab, WhatIfMsg::Run);
    assert_has(&column(&tab).status, "“soon” is not a number");
    send(&mut tab, WhatIfMsg::Type("node-timeout".into(), "1 s".into()));
    send(&mut tab, WhatIfMsg::Run);
    assert_has(&finish(&mut tab).settings, "Node timeout 1 s");

    let mut tab = tab.reopened();
    tab.send(Msg::Topic(Topic::WhatIf));
    assert!(
        matches!(&column(&tab).assumption_fields[0], Field::Text { value, .. } if value == "1 s")
    );
}

#[test]
fn a_cluster_that_is_down_says_so_until_it_is_back() {
    let mut tab = three_zones();
    tab.kill("7001");
    tab.send(Msg::Topic(Topic::WhatIf));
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
        tab.send(Msg::Lang(lang));
        assert!(column(&tab).progress.is_none());
        send(&mut tab, WhatIfMsg::Run);
        let view = finish(&mut tab);
        assert_eq!(view.story.len(), 3, "a client, a partition and the loss: {:?}", view.story);
        assert!(matches!(&view.buttons[1].msg, Some(Msg::Copy(link)) if link.contains("#run=")));
        send(&mut tab, WhatIfMsg::WatchHit);
        assert!(tab.view().hints.watching.is_some());
    }
}

#[test]
fn a_link_carries_the_cluster_and_the_options() {
    let mut tab = open("&tool=compare&vary=latency");
    tab.session.update(Msg::WhatIf(WhatIfMsg::CopyLink));
    let copied = |wish| if let Wish::Copy(text) = wish { Some(text) } else { None };
    let link = tab.session.take_wishes().into_iter().find_map(copied).expect("a link");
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
