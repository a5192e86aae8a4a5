//! Tests the timeline, the narration's chapters, and the card beside the diagram during and after a failure.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_engine::sim::Action;
use slotlab_engine::story::ChapterKind;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::card::{Block, CardKind};

use slotlab_common::primitives::{Millis, Time};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::zoom::Zoom;
use slotlab_ui_protocol::view::marks::DisruptionKind;
use slotlab_ui_protocol::view::transport::speed_text;

/// The tutorial's cluster at 20 s; 7001 is killed then.
pub(crate) fn failure() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let run = session.run.as_ref().expect("it runs");
    let (start, first) = (run.start(), run.servers()[0]);
    session.update(PlaybackMessage::Seek(start + Millis::from_s(20)));
    session.update(PlaybackMessage::TogglePlay);
    session.update(Message::Act(Action::KillProcess(first)));
    session
}

fn now(session: &Session) -> Time {
    session.run.as_ref().expect("it runs").world().now()
}

/// Plays until this chapter is on the screen, or for 30 wall seconds.
pub(crate) fn play_to(session: &mut Session, kind: ChapterKind) {
    for _ in 0..600 {
        session.update(Message::Frame { elapsed: 50_000 });
        let run = session.run.as_ref().expect("it runs");
        let step = session.playback.auto_speed.step();
        let story =
            step.and_then(|step| Some((step, run.stories().all().nth(step.chapter_index.0)?)));
        if story.is_some_and(|(step, story)| story.chapters[step.chapter_index.1].kind == kind) {
            return;
        }
    }
    panic!("{kind:?} never came");
}

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

#[test]
fn during_an_election_the_text_says_who_asks_and_who_has_voted() {
    let mut session = failure();
    play_to(&mut session, ChapterKind::VoteRequest);
    let view = view::of(&session);
    let card = view::chapter(&session).expect("a chapter");
    assert_eq!(card.title, "7004 asks for votes");
    let Some(Block::Voters(voters)) = card.block else { panic!("no voters: {card:?}") };
    assert!(voters.iter().map(|it| &it.name).eq(["7001", "7002", "7003"]));
    assert!(view.caption.text.contains("asks for votes"), "{}", view.caption.text);
}

#[test]
fn the_figures_of_a_failure_link_to_their_moments() {
    let mut session = failure();
    play_to(&mut session, ChapterKind::ServedAgain);
    pass(&mut session, 3);
    let card = view::summary(&session).expect("the story is told");
    assert_eq!(card.title, "7004 was promoted to replace 7001");
    let labels: Vec<&str> = card.rows.iter().map(|row| row.label.as_str()).collect();
    assert_eq!(
        labels[..3],
        [
            "7002 suspected 7001 (node timeout: 5 s)",
            "7002 and 7003 agreed",
            "7004 got the votes of 7002 and 7003"
        ]
    );
    assert_eq!(card.reason, "7004 was the only replica of 7001.");
    assert!(card.plain_text.contains("7004 was elected by 7002 and 7003"), "{}", card.plain_text);
    let agreed = card.rows[1].at.expect("it leads to its moment");
    session.update(PlaybackMessage::Seek(agreed));
    assert_eq!(now(&session), agreed);
    assert!(!session.playback.playing, "who goes to a moment stays there");
    let there = view::figures(&session);
    assert_eq!(
        there.title, "A majority of masters agree: 7001 failed",
        "what is told is what is shown"
    );
    assert!(there.rows[1].is_current && !there.rows[2].is_current);
    assert_eq!(view::card(&session).title, there.title);
    session.update(PlaybackMessage::Watch(card.story));
    assert!(session.playback.playing);
    assert_eq!(view::chapter(&session).expect("it is told again").title, "7001 died");
}

#[test]
fn a_click_on_the_votes_leads_to_where_they_are_seen_on_their_way() {
    let mut session = failure();
    play_to(&mut session, ChapterKind::ServedAgain);
    pass(&mut session, 3);
    let votes = view::summary(&session).expect("the story is told").rows.remove(2);
    session.update(PlaybackMessage::Seek(votes.at.expect("it leads to its moment")));
    let view = view::of(&session);
    let title = view::card(&session).title;
    assert!(title.ends_with(" votes for 7004"), "{title}");
    assert!(view.caption.text.ends_with(" votes for 7004"), "{}", view.caption.text);
    let moment = view::moment(&session, &view);
    let description = moment.packets.flights.iter().map(|flight| flight.title.as_str());
    let votes = description.filter(|title| title.starts_with("AUTH_ACK")).count();
    assert!(0 < votes, "no vote is in the air");
}

#[test]
fn an_outage_has_the_same_duration_in_every_text() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let run = session.run.as_ref().expect("it runs");
    let (start, servers) = (run.start(), run.servers().to_vec());
    session.update(PlaybackMessage::Seek(start + Millis::from_s(20)));
    // Nobody can take over from 7001, so it lasts.
    session.update(Message::Act(Action::KillProcess(servers[3])));
    session.update(Message::Act(Action::KillProcess(servers[0])));
    session.update(PlaybackMessage::TogglePlay);
    pass(&mut session, 25);
    session.update(PlaybackMessage::TogglePlay);
    let end = now(&session);
    for back in [0, 3, 6] {
        session.update(PlaybackMessage::Seek(Time(end.0 - back * 1_000_000)));
        let view = view::of(&session);
        let card = view::figures(&session);
        let row = card.rows.iter().find(|row| row.label.starts_with("Unavailable"));
        let length = &row.expect("slots are unavailable").value;
        assert!(view.caption.text.contains(length.as_str()), "{length}: {}", view.caption.text);
        assert!(card.plain_text.contains(length.as_str()), "{length}: {}", card.plain_text);
    }
}

#[test]
fn slots_without_service_are_hatched_from_the_first_moment_and_densely_while_all_are() {
    let mut session = failure();
    let killed = now(&session);
    play_to(&mut session, ChapterKind::ServedAgain);
    pass(&mut session, 2);
    let track = view::of(&session).timeline;
    let kinds: Vec<DisruptionKind> = track.disruptions.iter().map(|window| window.kind).collect();
    assert!(
        kinds.starts_with(&[DisruptionKind::PartialOutage, DisruptionKind::FullOutage]),
        "{kinds:?}"
    );
    assert!((track.disruptions[0].from - track.x(killed)).abs() < 0.5);
    assert!(
        track.disruptions.iter().all(|window| window.to < track.x(now(&session))),
        "it is over"
    );
}

#[test]
fn no_mark_lies_on_another_and_zooming_brings_out_what_had_no_room() {
    let mut session = failure();
    play_to(&mut session, ChapterKind::ServedAgain);
    pass(&mut session, 2);
    let promoted = {
        let run = session.run.as_ref().expect("it runs");
        let story = run.stories().all().next_back().expect("it is told");
        story.first_chapter(|kind| kind == ChapterKind::Promoted).expect("somebody took over").at
    };
    let mut most = 0;
    for _ in 0..18 {
        let track = view::of(&session).timeline;
        for pair in track.marks.windows(2) {
            assert!(20.0 <= pair[1].x - pair[0].x, "{pair:?}");
        }
        assert!(track.marks.iter().all(|mark| (0.0..=track.width).contains(&mark.x)));
        most = most.max(track.marks.iter().filter(|mark| mark.at <= promoted).count());
        session.update(PlaybackMessage::Zoom(Zoom::By(0.5, promoted)));
    }
    assert!(session.simulation.zoom.is_zoomed_in());
    let parts: Vec<_> = view::of(&session).timeline.marks.iter().map(|mark| mark.phase).collect();
    assert_eq!(
        parts.len(),
        2,
        "the votes and the promotion, a tenth of a millisecond apart: {parts:?}"
    );
    session.update(PlaybackMessage::Zoom(Zoom::Toggle));
    assert!(!session.simulation.zoom.is_zoomed_in() && 3 <= most);
}

#[test]
fn a_chosen_speed_is_kept_for_the_next_visit() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.take_effects();
    session.update(PlaybackMessage::SetSpeed(PlaybackSpeed::Fixed(0)));
    let kept = Effect::SetPreference { key: "speed".into(), value: "1/10000".into() };
    assert!(session.take_effects().contains(&kept));
    assert_eq!(speed_text(session.page.lang, session.playback.speed), "0.0001×");
}

#[test]
fn playback_pauses_while_a_text_is_open() {
    let mut session = failure();
    session.update(PlaybackMessage::Hold(true));
    let before = now(&session);
    pass(&mut session, 1);
    assert_eq!(now(&session), before);
    session.update(PlaybackMessage::Hold(false));
    pass(&mut session, 1);
    assert!(before < now(&session));
}

#[test]
fn without_a_failure_the_next_chapter_is_not_a_minute_away() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start + Millis::from_s(20)));
    let before = now(&session);
    session.update(PlaybackMessage::Next);
    assert_eq!(now(&session), before, "nothing is skipped by accident");
    assert!(view::of(&session).notice.is_some());
}

#[test]
fn the_card_names_both_masters_of_overlapping_failures() {
    let mut session = failure();
    pass(&mut session, 1);
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Act(Action::KillProcess(second)));
    pass(&mut session, 30);
    let card = view::summary(&session).expect("it is known that nobody can take over");
    assert_eq!(card.title, "7002 has no successor");
    assert_eq!(view::card(&session).kind, CardKind::Diagnosis);
    let shown = view::full_text(&session);
    assert!(shown.contains("7001 and 7002"), "{shown}");
}

#[test]
fn a_paused_run_is_still_paused_after_a_reload() {
    for (stops, plays) in [(true, false), (false, true)] {
        let mut session = failure();
        play_to(&mut session, ChapterKind::VoteRequest);
        if stops {
            session.update(PlaybackMessage::TogglePlay);
        }
        session.update(PlaybackMessage::Back);
        session.update(PlaybackMessage::Back);
        assert!(!session.playback.playing);
        session.update(PlaybackMessage::Now);
        assert_eq!(session.playback.playing, plays);
    }
}

#[test]
fn before_an_action_nothing_is_said_of_it() {
    let mut session = failure();
    pass(&mut session, 1);
    assert!(view::of(&session).undo.toast.is_some(), "7001 was killed");
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start + Millis::from_s(18)));
    assert_eq!(view::of(&session).undo.toast, None);
}

#[test]
fn at_real_time_what_a_long_frame_has_lost_is_made_up_for_but_not_an_absence() {
    let mut session = failure();
    let real = PlaybackSpeed::from_stored("1/1");
    session.update(PlaybackMessage::SetSpeed(real));
    for (frame, owed) in [(600_000, 600_000), (60_000_000, 100_000)] {
        let before = now(&session);
        session.update(Message::Frame { elapsed: frame });
        assert_eq!(now(&session).micros_since(before), 100_000, "nothing jumps");
        pass(&mut session, 1);
        assert_eq!(now(&session).micros_since(before), 1_000_000 + owed);
    }
}
