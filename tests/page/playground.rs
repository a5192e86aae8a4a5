//! The playground's tools appear when they are needed, and its main button leads through the first tour.

use crate::browser::Browser;
use slotlab::protocol::msg::navigation::NavigationMsg;
use slotlab::protocol::view::playground::{PlaygroundView, ToolGroup};
use slotlab::session::{Msg, Session};
use slotlab::view;

fn playground(session: &Session) -> PlaygroundView {
    slotlab::internal::page::view(session).playground.expect("it is no article")
}

fn shown(session: &Session) -> Vec<ToolGroup> {
    let hidden = playground(session).hidden;
    ToolGroup::ALL.iter().copied().filter(|group| !hidden.contains(group)).collect()
}

fn wait(session: &mut Session) {
    (0..10).for_each(|_| session.update(Msg::Frame { elapsed: 50_000 }));
}

#[test]
fn a_write_reveals_the_console_and_a_change_the_timeline_which_undo_leaves() {
    let mut session = Browser::new().load();
    wait(&mut session);
    assert_eq!(shown(&session), []);
    session.update(Msg::Say("set score 42".into()));
    wait(&mut session);
    assert_eq!(shown(&session), [ToolGroup::Console]);
    session.update(Msg::Say("cluster bumpepoch".into()));
    wait(&mut session);
    session.update(Msg::Undo);
    assert_eq!(shown(&session), [ToolGroup::Console, ToolGroup::Timeline]);
}

#[test]
fn a_shortcut_reveals_only_its_own_tool() {
    use ToolGroup::{Actions, Panels, Timeline, Views};
    for (key, group) in [(" ", Timeline), ("2", Views), ("[", Panels), ("l", Actions)] {
        let mut session = Browser::new().load();
        session.update(view::of(&session).keymap.get(key).expect("the key is bound"));
        assert_eq!(shown(&session), [group], "{key:?}");
    }
}

#[test]
fn turning_all_tools_off_keeps_those_in_use() {
    let mut session = Browser::new().load();
    session.update(Msg::Navigate(NavigationMsg::AllTools(true)));
    assert_eq!(shown(&session), ToolGroup::ALL);
    session.update(Msg::Say("ping".into()));
    wait(&mut session);
    session.update(Msg::Navigate(NavigationMsg::AllTools(false)));
    assert_eq!(shown(&session), [ToolGroup::Console]);
}

#[test]
fn every_frame_of_the_first_tour_has_the_main_button() {
    let mut session = Browser::new().load();
    let mut labels = Vec::new();
    for frame in 0..1000 {
        let view = playground(&session);
        assert!(view.is_first_tour, "after {labels:?}");
        let button = view.main.expect("there is a main button");
        labels.push(button.label);
        labels.dedup();
        if labels.len() == 5 {
            break;
        }
        session.update(if frame % 20 == 0 { button.msg } else { Msg::Frame { elapsed: 50_000 } });
    }
    assert_eq!(labels, ["Run", "Kill 7001", "Next", "Run", "Continue with the course"]);
}
