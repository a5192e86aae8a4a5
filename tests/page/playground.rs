//! The playground's main button leads through the first tour.

use crate::browser::Browser;
use slotlab::protocol::view::playground::PlaygroundView;
use slotlab::session::{Msg, Session};

fn playground(session: &Session) -> PlaygroundView {
    slotlab::internal::page::view(session).playground.expect("it is no article")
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
