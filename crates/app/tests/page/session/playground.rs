//! The first tour, and narration in slow motion only once.

use crate::browser::Browser;
use crate::session::card::card;
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::lessons::first_steps::TourProgress;
use slotlab_app::simulation::narration::current_story::NarrationItem;
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, PlaybackMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::button::Button;

/// The speed is Auto, and nothing is stored.
fn first_visit() -> Tab {
    started(Tab::of(Browser { quota: Some(5_000_000), ..Browser::default() }))
}

fn started(mut tab: Tab) -> Tab {
    tab.navigate(Navigation::Start(Vec::new(), NarrationPace::stored(None)));
    tab
}

fn main_button(tab: &Tab) -> Option<Button> {
    card(tab).actions.into_iter().find(|it| it.style.is_main()).map(|it| it.button)
}

fn press(tab: &mut Tab) {
    tab.send(main_button(tab).and_then(|it| it.message).expect("there is a main button"));
}

fn status(tab: &Tab) -> String {
    Some(card(tab)).filter(|it| it.is_tour).expect("the tour is shown").text.to_text()
}

fn with_keys() -> Tab {
    let mut tab = first_visit();
    press(&mut tab);
    tab.play(3);
    tab
}

/// Watches without a press until the summary comes: the seconds that took, and the paragraphs shown.
fn watch(tab: &mut Tab) -> (usize, Vec<String>) {
    let mut paragraphs = Vec::new();
    for frame in 0..2000 {
        tab.send(Message::Frame { elapsed: 100_000 });
        if matches!(tab.session.side_card(), Some(NarrationItem::Card(_))) && 10 < frame {
            paragraphs.dedup();
            return (frame / 10, paragraphs);
        }
        paragraphs.extend(
            view::chapter(&tab.session).map(|it| it.text.to_text()).filter(|text| {
                tab.view().main_card.iter().any(|it| it.announcement.contains(text))
            }),
        );
    }
    panic!("no summary after {:?}", paragraphs.last());
}

#[test]
fn the_first_tour_shows_the_vote_without_microseconds() {
    let mut tab = with_keys();
    press(&mut tab);
    let mut paces = Vec::new();
    for _ in 0..600 {
        tab.send(Message::Frame { elapsed: 100_000 });
        let moment = view::moment(&tab.session, &tab.view());
        assert!(
            moment.loupe.is_none() && !moment.speed_text.contains('×'),
            "{}",
            moment.speed_text
        );
        paces.push(moment.speed_text);
    }
    assert!(paces.iter().any(|it| it == "slow motion"));
}

#[test]
fn every_frame_of_the_first_tour_has_its_step_and_the_main_button() {
    let mut tab = first_visit();
    let (mut labels, mut statuses) = (Vec::new(), Vec::new());
    for frame in 0..1000 {
        statuses.push(status(&tab));
        let main = main_button(&tab).expect("there is a main button");
        labels.push((main.label, main.message.is_some()));
        labels.dedup();
        match frame % 20 {
            _ if labels.len() == 5 => break,
            0 => press(&mut tab),
            _ => tab.send(Message::Frame { elapsed: 50_000 }),
        }
    }
    let expected = [
        ("Add 300 keys", true),
        ("Adding…", true),
        ("Kill 7001", true),
        ("Next", true),
        ("Next", false),
    ];
    assert_eq!(labels, expected.map(|(label, is_enabled)| (label.to_owned(), is_enabled)));
    assert_has(&card(&tab).announcement, "Next action: Continue with the course.");
    for part in ["7001 holds 95 keys", "No node serves slots 0–5460", "flags it PFAIL"] {
        assert!(statuses.iter().any(|it| it.contains(part)), "{part}");
    }
    assert_has(&status(&tab), "Its slots are served again with 95 keys");
}

#[test]
fn a_typed_key_and_another_master_count_also_after_a_reload() {
    let mut tab = first_visit();
    tab.say("set foo 1");
    assert_eq!(status(&tab), "7003 holds 1 key. What if it fails?");
    tab.say("set score 42");
    tab.kill("7003");
    tab.skip(1000);
    let mut tab = tab.reopened();
    assert_eq!((card(&tab).label, card(&tab).title), ("Step 3 of 3".into(), "7003 died".into()));
    tab.skip(30_000);
    assert_has(&status(&tab), "Its slots are served again with 1 key,");
    let progress = tab.session.learning.tour.progress(tab.session.run.as_ref().expect("it runs"));
    assert_eq!(
        progress,
        Some(TourProgress::Read { key: "foo".into(), successor: tab.node("7006") })
    );
    tab.kill("7002");
    assert!(!card(&tab).is_tour, "a second failure is no part of it");
}

#[test]
fn a_failover_before_the_first_key_does_not_complete_the_tour() {
    let mut tab = first_visit();
    tab.kill("7003");
    tab.skip(30_000);
    tab.say("set score 42");
    tab.send(PageMessage::Steps(true));
    let steps = view::tour(&tab.session).expect("the tour goes on");
    assert_eq!(steps.text.to_text(), "7001 holds 1 key. What if it fails?");
}

#[test]
fn two_dead_masters_need_no_next_and_the_tour_promises_no_recovery() {
    let mut tab = with_keys();
    tab.kill("7001");
    tab.kill("7002");
    watch(&mut tab);
    assert!(!card(&tab).is_tour && main_button(&tab).is_none_or(|it| it.label != "Next"));
}

#[test]
fn a_closed_tour_stays_closed_until_help_shows_it_and_labs_keep_their_own() {
    let mut tab = with_keys();
    tab.send(PageMessage::Steps(false));
    let mut tab = tab.reopened();
    assert!(!card(&tab).is_tour);
    tab.send(ProjectMessage::OpenLab("three-masters".into()));
    assert!(status(&tab).contains("none has a replica"));
    tab.send(ProjectMessage::OpenLab("tutorial-6".into()));
    tab.send(PageMessage::Steps(true));
    assert!(card(&tab.reopened()).is_tour);
}

#[test]
fn a_failover_is_narrated_once_and_then_on_request() {
    let mut tab = with_keys();
    tab.kill("7001");
    let (seconds, paragraphs) = watch(&mut tab);
    assert!(30 < seconds && 6 <= paragraphs.len(), "{seconds} s: {paragraphs:?}");

    let mut tab = started(tab.reopened());
    tab.play(1);
    tab.kill("7002");
    let (seconds, paragraphs) = watch(&mut tab);
    assert!(seconds <= 8 && paragraphs.is_empty(), "{seconds} s: {paragraphs:?}");

    tab.send(PlaybackMessage::Watch(view::summary(&tab.session).expect("a summary").story));
    let (seconds, paragraphs) = watch(&mut tab);
    assert!(30 < seconds && 6 <= paragraphs.len(), "{seconds} s: {paragraphs:?}");
}

#[test]
fn another_fault_narrates_only_what_is_new() {
    let mut tab = with_keys();
    tab.kill("7001");
    watch(&mut tab);
    tab.send(Message::Act(slotlab_engine::sim::Action::Pause(tab.node("7002"))));
    let (_, paragraphs) = watch(&mut tab);
    assert_eq!(paragraphs.len(), 1, "{paragraphs:?}");
}

#[test]
fn next_goes_on_after_a_reload_in_the_middle_of_the_failover() {
    let mut tab = with_keys();
    tab.kill("7001");
    tab.skip(6000);
    let mut tab = started(tab.reopened());
    press(&mut tab);
    watch(&mut tab);
    assert_eq!(card(&tab).label, "Tour complete");
}
