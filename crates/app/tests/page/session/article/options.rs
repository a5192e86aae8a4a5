//! An embed's attributes configure the playground's screen.

use super::pass;
use super::screens::open;
use slotlab_app::{Session, view};
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use slotlab_ui_protocol::view::bar::ControlTab::{Failures, Keys, Nodes};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab, Section};

fn press(session: &mut Session, tab: ControlTab) {
    session.update(Message::Bar(BarMessage::Open(tab)));
}

#[test]
fn an_author_limits_the_tabs_and_the_first_one_opens() {
    for (options, tabs, first, has_tour) in [
        ("", &[Nodes, Keys, Failures][..], Some(Keys), true),
        ("tabs=failures,+Nodes", &[Nodes, Failures], Some(Failures), false),
        ("tabs=keys", &[Keys], Some(Keys), false),
        ("controls=bar,time", &[], None, true),
        ("controls=none&tabs=keys", &[], None, false),
    ] {
        let view = view::of(&open(&format!("?embed&{options}")));
        assert_eq!(view.screen.tabs.iter().collect::<Vec<_>>(), tabs, "{options}");
        assert_eq!(
            (view.bar.open, view.main_card.is_some_and(|it| it.is_tour)),
            (first, has_tour),
            "{options}"
        );
    }
}

#[test]
fn without_the_keys_tab_only_the_author_pins_keys() {
    for options in ["tabs=failures", "controls=none"] {
        let view = view::of(&open(&format!("?embed&pin=order:pen&{options}")));
        assert_eq!(view.pins.expect("a strip").keys[0].name, "order:pen", "{options}");
        assert!(!view.screen.sections.has(Section::FindKey), "{options}");
    }
}

#[test]
fn an_unknown_tab_is_named() {
    let notice = view::of(&open("?embed&tabs=keys,faults")).notice.expect("a notice");
    assert!(notice.contains("“faults”"), "{notice}");
}

#[test]
fn a_tab_that_is_left_out_stays_closed_and_an_outage_is_still_diagnosed() {
    let mut session = open("?embed&tabs=keys&script=kill 7001; kill 7002; wait 30 s");
    press(&mut session, Failures);
    pass(&mut session, 100);
    let view = view::of(&session);
    assert_eq!(view.bar.open, Some(Keys));
    assert!(!view.screen.sections.has(Section::FailNode));
    assert!(view.diagnosis.is_some_and(|it| it.card.is_some()));
}

#[test]
fn without_room_or_text_a_tab_opens_and_closes_its_panel_over_the_picture() {
    use slotlab_ui_protocol::view::bar::PanelPlacement::{Collapsed, Column, Overlay};
    for (address, window, expected) in [
        ("?embed", (360.0, 300.0), [Collapsed, Overlay, Overlay, Collapsed]),
        ("?embed&view=ring", (720.0, 480.0), [Collapsed, Overlay, Overlay, Collapsed]),
        ("?embed", (360.0, 520.0), [Column; 4]),
        ("?lab=tutorial-6", (360.0, 300.0), [Column; 4]),
    ] {
        let mut session = open(address);
        session.update(BrowserMessage::Resized { window, stage: (360.0, 200.0), track: 100.0 });
        let found = [Keys, Nodes, Nodes, Keys].map(|tab| {
            let placement = view::of(&session).bar.placement;
            press(&mut session, tab);
            placement
        });
        assert_eq!(found, expected, "{address} {window:?}");
    }
}
