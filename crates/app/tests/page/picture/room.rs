//! What gives way in a small window, and that every view fits its stage.

use crate::controls::pins::pin;
use crate::tab::{Tab, assert_has};
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};

fn run(tab: &mut Tab, line: &str) {
    tab.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Directive(line.into()))));
    assert_eq!(tab.session.lessons.script_error, None);
}

#[test]
fn the_views_of_nine_nodes_fit_the_smallest_stages() {
    // The title or caption, and the status line or the strip of hops.
    const OTHER_ROWS: f64 = 84.0;
    for lab in ["tutorial-6", "three-hosts"] {
        let mut tab = Tab::at(&format!("lab={lab}&keys=user:1..300"));
        let masters = tab.world().availability().owners();
        for master in masters {
            let name = tab.session.run.as_ref().expect("it runs").name_of(master);
            run(&mut tab, &format!("add-replica {name}"));
        }
        tab.skip(5_000);
        assert_eq!(tab.world().nodes().count(), 9);
        // The first write is redirected, and the second is not.
        for line in ["set user:1 a", "set user:1 b"] {
            tab.say(line);
            for view in
                [StageKind::Hosts, StageKind::Slots, StageKind::Beliefs, StageKind::Requests]
            {
                let phone = (390.0, if view == StageKind::Requests { 432.0 } else { 384.0 });
                for stage in [phone, (484.0, 390.0), (380.0, 432.0), (880.0, 520.0)] {
                    tab.session.page.stage_size = stage;
                    let (width, height) = tab.show(view).size;
                    let fits = width <= stage.0 && height <= stage.1 - OTHER_ROWS;
                    assert!(fits, "{lab}, {line}: {view:?} is {width} x {height} in {stage:?}");
                }
            }
        }
    }
}

#[test]
fn in_a_low_window_the_label_of_a_pin_has_its_value_and_opens_its_row() {
    let mut tab = Tab::new();
    tab.say("set order:hat unpaid");
    tab.skip(1_000);
    pin(&mut tab, "order:hat");
    let button = |tab: &Tab| tab.view().data.ring.and_then(|it| it.pin_button).map(|it| it.is_open);
    assert_eq!((tab.view().pins.is_some(), button(&tab)), (true, None));
    tab.session.page.window_size = (844.0, 390.0);
    assert_eq!((tab.view().pins.is_some(), button(&tab)), (false, Some(false)));
    assert_has(&tab.labels().join("\n"), "order:hat\nunpaid");
    tab.send(Message::Bar(BarMessage::TogglePinRow));
    assert_eq!((tab.view().pins.is_some(), button(&tab)), (true, Some(true)));
}

#[test]
fn on_a_small_phone_a_tab_opens_and_closes_its_controls() {
    let mut tab = Tab::new();
    tab.session.page.window_size = (375.0, 553.0);
    assert_eq!(tab.view().bar.open, None);
    for expected in [Some(ControlTab::Keys), None] {
        tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
        assert_eq!(tab.view().bar.open, expected);
    }
}

#[test]
fn the_closed_console_drops_its_output_at_the_next_action() {
    let mut tab = Tab::new();
    tab.say("ping");
    tab.skip(1_000);
    assert!(!tab.view().console.prompt.last_output.is_empty());
    tab.kill("7005");
    tab.skip(1_000);
    assert_eq!(tab.view().console.prompt.last_output, []);
}

#[test]
fn a_finished_tour_does_not_return_in_the_next_lab() {
    let mut tab = Tab::at("lab=tutorial-6&keys=user:1..300");
    let is_tour = |tab: &Tab| tab.view().main_card.is_some_and(|it| it.is_tour);
    tab.kill("7001");
    tab.play(90);
    assert!(is_tour(&tab), "its last step stays");
    tab.send(ProjectMessage::OpenLab("tutorial-6".into()));
    tab.play(5);
    assert!(!is_tour(&tab));
}

#[test]
fn the_replica_of_a_master_without_slots_stands_beside_it() {
    let mut tab = Tab::new();
    for role in [Role::Master, Role::Replica(None)] {
        tab.send(Message::Nodes(NodesMessage::Add(role)));
        tab.play(15);
    }
    let run = tab.session.run.as_ref().expect("it runs");
    assert_eq!(run.replica_of(tab.node("7007")), Some(tab.node("7008")));
    for size in [(880.0, 560.0), (390.0, 360.0)] {
        tab.session.page.stage_size = size;
        let discs = tab.view().stage.discs;
        let at = |name| discs.iter().find(|it| it.name == name).expect(name).at;
        let (new, usual) = (at("7007").distance(at("7008")), at("7001").distance(at("7004")));
        assert!(new < 2.0 * usual, "{size:?}: {new} and {usual}");
    }
}
