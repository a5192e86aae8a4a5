//! Tests a lesson's step on the main screen: its options, its current event, and the answers that it must not reveal.

use crate::lessons::begin;
use crate::lessons::controls::{UNSOLVED, enter};
use crate::session::card::{card, press};
use crate::tab::{Tab, assert_has};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, PageMessage, PlaybackMessage, SelectionMessage,
};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab, Section};
use slotlab_ui_protocol::view::card::{Block, CardKind, CardMessage, CardPlacement};
use slotlab_ui_protocol::view::diagnosis::DiagnosisMessage;
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;

const QUESTION: &str = "```answer\n- Which node is the master of slot 0 now? => master_of(0)\n```";

fn tabs(tab: &Tab) -> Vec<ControlTab> {
    tab.view().screen.tabs.iter().collect()
}

fn open(tab: &mut Tab, which: ControlTab) {
    tab.send(Message::Bar(BarMessage::Open(which)));
}

fn show_details(tab: &mut Tab, is_open: bool) {
    tab.send(Message::Card(CardMessage::ShowDetails(is_open)));
}

#[test]
fn an_exercise_that_names_no_controls_has_its_buttons_in_the_three_tabs_and_gains_no_operation() {
    let mut tab = enter(Tab::new(), "view: ring", UNSOLVED);
    let screen = tab.view().screen;
    assert_eq!(tabs(&tab), ControlTab::ALL);
    assert!(screen.has_timeline && screen.has_prompt && screen.has_files && screen.has_views);
    for section in [Section::AddMaster, Section::Rebalance, Section::AddKeys, Section::Traffic] {
        assert!(!screen.sections.has(section), "{section:?}");
    }
    let add = tab.view().nodes_panel.expect("Nodes is open first").add_server;
    tab.send(add.message.expect("it is enabled"));
    tab.skip(2000);
    assert_eq!(tab.world().nodes().count(), 7);
    open(&mut tab, ControlTab::Keys);
    let traffic = tab.view().keys_panel.expect("it is open").traffic;
    assert!(traffic.keep_writing.is_some() && traffic.modes.is_empty());
    tab.send(SelectionMessage::OpenMenu(tab.node("7007")));
    let menu = format!("{:?}", tab.view().node_menu.expect("it is open").items);
    assert_has(&menu, "add-node");
    tab.send(SelectionMessage::OpenMenu(tab.node("7001")));
    assert!(!format!("{:?}", tab.view().node_menu).contains("Add a replica"));
}

#[test]
fn each_released_keyword_opens_only_its_own_tab() {
    let keywords = [
        ("add", vec![ControlTab::Nodes]),
        ("application", vec![ControlTab::Keys]),
        ("partition", vec![ControlTab::Failures]),
        ("nodes prompt timeline slots files views", vec![]),
    ];
    for (keyword, expected) in keywords {
        assert_eq!(tabs(&enter(Tab::new(), &format!("controls: {keyword}"), UNSOLVED)), expected);
    }
}

#[test]
fn a_step_that_offers_only_partitions_heals_them_but_does_not_undo_its_setup() {
    let task = format!("```begin\nkill 7006\n```\n\n{UNSOLVED}");
    let mut tab = enter(Tab::new(), "controls: partition", &task);
    let heal = |tab: &Tab| tab.view().failures_panel.expect("it is open").restore_all;
    assert_eq!(heal(&tab).message, None);
    tab.send(Message::Failures(FailuresMessage::TogglePartition));
    assert_eq!(card(&tab).block, Some(Block::PartitionEditor));
    tab.send(Message::Partition(PartitionMessage::MarkEnclosed(vec![tab.node("7001")])));
    let apply = card(&tab).actions[0].button.label.clone();
    press(&mut tab, &apply);
    assert!(tab.world().rules().next().is_some());
    tab.send(heal(&tab).message.expect("there is a partition"));
    assert!(tab.world().rules().next().is_none() && !tab.world().is_up(tab.node("7006")));
}

#[test]
fn the_step_shows_the_result_of_a_press_but_not_its_own_setup() {
    let task = format!("```begin\nkill 7006\n```\n\n{UNSOLVED}");
    let mut tab = enter(Tab::new(), "controls: fail-node", &task);
    assert_eq!(card(&tab).placement, CardPlacement::BehindStep);
    tab.kill("7001");
    let event = card(&tab);
    assert_eq!((event.placement, event.title.as_str()), (CardPlacement::InStep, "7001 died"));
    assert_has(&event.announcement, "7001 died");
    tab.play(20);
    assert_has(&card(&tab).title, "7004 replaced 7001");
    show_details(&mut tab, true);
    let opened = card(&tab);
    assert_eq!(opened.placement, CardPlacement::Column);
    let details = opened.details.expect("it is open");
    assert!(details.figures.is_some());
    assert_eq!(details.actions.len(), 1, "neither a rewind nor a client: {:?}", details.actions);
    show_details(&mut tab, false);
    assert_eq!(card(&tab).placement, CardPlacement::InStep);
}

#[test]
fn back_leads_from_the_diagnosis_to_the_step() {
    let mut tab = enter(Tab::new(), "controls: fail-node", UNSOLVED);
    ["7001", "7002"].into_iter().for_each(|name| tab.kill(name));
    tab.play(20);
    assert_ne!(card(&tab).placement, CardPlacement::Column);
    tab.send(Message::Diagnosis(DiagnosisMessage::Open));
    let opened = card(&tab);
    assert_eq!((opened.kind, opened.placement), (CardKind::Diagnosis, CardPlacement::Column));
    assert!(opened.actions.is_empty(), "finding the remedy is the task");
    show_details(&mut tab, false);
    assert_ne!(card(&tab).placement, CardPlacement::Column);
}

#[test]
fn an_open_prediction_has_neither_the_status_nor_a_card() {
    let predict = "```predict\nIs it up?\n> kill 7001\n> wait 20 s\n- Yes => promotions == 1\n- No => promotions == 0\n```";
    let mut tab = enter(Tab::new(), "view: ring", predict);
    assert!(!tab.view().screen.has_status && tab.view().main_card.is_none());
    tab.send(Message::Lessons(LessonsMessage::SelectPrediction(0)));
    assert!(!tab.view().screen.has_status && tab.view().main_card.is_none());
}

#[test]
fn a_graded_question_gets_no_status_no_summary_and_no_details() {
    let mut tab = enter(Tab::new(), "controls: fail-node", QUESTION);
    tab.kill("7001");
    tab.skip(30_000);
    show_details(&mut tab, true);
    let page = tab.view();
    assert!(page.lesson_part.is_some() && !page.screen.has_status);
    assert_eq!(page.main_card, None);
}

#[test]
fn a_refusal_takes_the_card_until_the_next_press() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Steps(false));
    tab.send(PlaybackMessage::Next);
    let refusal = card(&tab);
    assert_eq!(
        (refusal.kind, Some(refusal.text.to_text())),
        (CardKind::Refusal, tab.view().notice)
    );
    tab.kill("7001");
    assert_eq!((card(&tab).title.as_str(), tab.view().notice), ("7001 died", None));
}

#[test]
fn a_refusal_is_a_notice_if_the_card_may_be_covered() {
    let mut tab = Tab::new();
    tab.send(PageMessage::TogglePanel(Panel::Files));
    tab.send(PlaybackMessage::Next);
    assert!(card(&tab).kind != CardKind::Refusal && tab.view().notice.is_some());
}

#[test]
fn on_a_phone_the_files_take_the_place_of_the_console() {
    let mut tab = Tab::new();
    tab.send(BrowserMessage::Resized {
        window: (390.0, 664.0),
        stage: (390.0, 220.0),
        track: 300.0,
    });
    tab.send(PageMessage::ShowPanel(Panel::Console));
    tab.send(PageMessage::ShowPanel(Panel::Files));
    let open = tab.view().outline.open;
    assert!(open.files && !open.console);
}

#[test]
fn an_exercise_that_asks_for_a_master_does_not_draw_the_roles() {
    let (browser, session) = begin(Lang::En, "exercise-lost-majority");
    let mut tab = Tab { browser, session };
    let picture = tab.diagram();
    let aria_label: Vec<_> = picture.targets.iter().map(|it| it.label.clone()).collect();
    for text in [aria_label.join(" "), tab.rows().join(" "), format!("{:?}", picture.shapes)] {
        assert!(["master", "replica", "refus"].iter().all(|it| !text.contains(it)), "{text}");
    }
    assert_has(&aria_label.join(" "), "7001");
}

#[test]
fn a_step_that_tests_a_design_without_an_editor_reports_a_fault() {
    let task = format!("```failures\n- each node is killed\n```\n\n{UNSOLVED}");
    let mut tab = enter(Tab::new(), "controls: fail-node", &task);
    tab.kill("7001");
    assert_eq!(card(&tab).title, "7001 died");
    assert!(tab.view().screen.has_status);
}
