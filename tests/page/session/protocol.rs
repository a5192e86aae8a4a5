//! Tests the protocol between the page and the engine, with every message serialized as it is in a browser.

use slotlab::backstage::{Backstage, Gauges};
use slotlab::protocol::internal::{Message, Navigation};
use slotlab::protocol::msg::navigation::NavigationMsg;
use slotlab::protocol::{Down, FrameCadence, Hello, UnloadEffects, UnloadUpdate, Up, pack, unpack};
use slotlab::session::effect::{BrowserState, Effect};
use slotlab::session::page::{Dialog, Panel};
use slotlab::session::{Msg, Notice, Session};
use slotlab::view;
use std::sync::atomic::{AtomicU64, Ordering};

const FRAME: Msg = Msg::Frame { elapsed: 50_000 };

fn start(kept: BrowserState) -> (Backstage, Up) {
    let Hello { kept, page } = unpack(&pack(&Hello { kept, ..Hello::default() }));
    let mut session = Session::start(&kept, page);
    session.enable_atomic_writes();
    Backstage::with_session(session, Gauges { wall: || 0, memory: || 0 })
}

fn tell(engine: &mut Backstage, down: &Down) -> Up {
    unpack(&pack(&engine.hear(unpack(&pack(down)))))
}

fn kill(node: &str) -> Down {
    Down::NodeKey { node: node.into(), key: "k".into() }
}

fn whole(up: Up) -> Option<UnloadEffects> {
    match up.parting? {
        UnloadUpdate::Whole(on_unload) => Some(on_unload),
        UnloadUpdate::Postscript(_) => None,
    }
}

#[test]
fn the_page_has_the_view_of_the_session_after_every_act() {
    macro_rules! follow {
        ($($name:ident: $part:ty),*; $($paced:tt)*) => {
            |seen: &mut view::View, up: Up| {
                $(if let Some(part) = up.changes.$name.open() { seen.$name = part; })*
            }
        };
    }
    let follow = slotlab::protocol::with_parts!(follow);
    let (mut engine, _) = start(BrowserState::default());
    let mut seen = view::of(engine.session());
    let first = seen.stage.discs[0].ix;
    let acts = [
        Msg::Say("set é 1".into()),
        Msg::Next,
        Msg::Menu(first),
        Msg::Show(Panel::Node),
        Msg::Undo,
    ]
    .into_iter()
    .chain([Dialog::Help, Dialog::Share, Dialog::Paste].map(|dialog| Msg::Dialog(Some(dialog))));
    for down in [kill("7001")].into_iter().chain(acts.map(Down::Msg)) {
        (0..40).for_each(|_| follow(&mut seen, tell(&mut engine, &Down::Msg(FRAME))));
        follow(&mut seen, tell(&mut engine, &down));
        let truth = view::of(engine.session());
        // The areas that labels must avoid are not sent to the page.
        seen.taken = truth.taken.clone();
        assert_eq!(seen, truth, "after {down:?}");
    }
}

#[test]
fn only_what_differs_crosses() {
    let (mut engine, _) = start(BrowserState::default());
    let still = tell(&mut engine, &Down::Msg(FRAME));
    assert!(pack(&still).len() < 64 && still.cadence == FrameCadence::Rests, "{still:?}");
    let typed = tell(&mut engine, &Down::Msg(Msg::Input("s".into()))).changes;
    assert!(typed.console.open().is_some() && typed.stage.open().is_none());
    assert_eq!(tell(&mut engine, &kill("7001")).cadence, FrameCadence::Plays);
}

#[test]
fn idle_gossip_wants_few_frames_and_an_election_all() {
    let (mut engine, _) = start(BrowserState::default());
    tell(&mut engine, &Down::Msg(Msg::TogglePlay));
    let idle: Vec<FrameCadence> =
        (0..80).map(|_| tell(&mut engine, &Down::Msg(FRAME)).cadence).collect();
    assert_eq!(idle[40..], [FrameCadence::Drifts; 40]);
    tell(&mut engine, &kill("7001"));
    let votes = |up: &Up| {
        up.changes
            .traffic
            .open()
            .is_some_and(|all| all.flights.iter().any(|one| one.glyph.is_important()))
    };
    let seen: Vec<FrameCadence> = (0..400)
        .map(|_| tell(&mut engine, &Down::Msg(FRAME)))
        .filter(votes)
        .map(|up| up.cadence)
        .collect();
    let smooth = seen.iter().filter(|cadence| **cadence == FrameCadence::Plays).count();
    assert!(20 < smooth && seen.len() < smooth + 4, "{seen:?}");
}

#[test]
fn the_last_action_is_saved_without_an_unload_event() {
    let (mut engine, _) = start(BrowserState::default());
    let mut on_unload = whole(tell(&mut engine, &kill("7002"))).expect("each act has one");
    let mut kept = BrowserState::default();
    on_unload.clone().take().iter().for_each(|effect| kept.apply_effect(effect));
    let stage = start(kept.clone()).1.changes.stage.open().expect("the first answer has all");
    assert!(stage.discs.iter().any(|disc| disc.name == "7002" && disc.class.contains("off")));

    let lab = kept.always.keys().next().expect("a lab is kept");
    on_unload.remove_key(lab);
    assert!(
        on_unload.take().iter().all(|effect| effect.key() != Some(lab)),
        "another window wrote it"
    );
}

/// The wall clock is stopped here, so the full state to save on leaving is computed only after an action.
#[test]
fn whenever_the_page_is_left_a_reload_shows_the_same_clock() {
    let (mut engine, _) = start(BrowserState::default());
    let (mut kept, mut on_unload, mut clock) =
        (BrowserState::default(), UnloadEffects::default(), String::new());
    let frames = || std::iter::repeat_n(Down::Msg(FRAME), 12);
    let acts = [Msg::TogglePlay, Msg::Back, Msg::TogglePlay].map(Down::Msg);
    let acts = [kill("7002")].into_iter().chain(acts).chain([kill("7001"), Down::Msg(Msg::Undo)]);
    for down in acts.flat_map(|act| [act].into_iter().chain(frames())) {
        let up = tell(&mut engine, &down);
        for effect in &up.wishes {
            kept.apply_effect(effect);
            effect.key().into_iter().for_each(|key| on_unload.remove_key(key));
        }
        up.parting.into_iter().for_each(|update| on_unload.apply_update(update));
        clock = up.changes.moment.open().map_or(clock, |moment| moment.clock);

        let mut left = kept.clone();
        on_unload.0.iter().for_each(|effect| left.apply_effect(effect));
        let found = start(left).1.changes.moment.open().expect("the first answer has all");
        assert_eq!(found.clock, clock, "after {down:?}");
    }
}

#[test]
fn a_browser_without_room_is_not_asked_for_ever() {
    let (mut engine, _) = start(BrowserState::default());
    let mut effects = tell(&mut engine, &kill("7001")).wishes;
    effects.extend((0..40).flat_map(|_| tell(&mut engine, &Down::Msg(FRAME)).wishes));
    let mut refusals = 0;
    while let Some(effect) = effects.pop() {
        if matches!(effect, Effect::Store(_)) {
            effects.extend(
                tell(&mut engine, &Down::Msg(Msg::NotKept { wish: effect, full: true })).wishes,
            );
            refusals += 1;
        }
        assert!(refusals < 20, "each refusal brings a new wish");
    }
    assert_eq!(engine.session().notice, Some(Notice::NotKept { full: true }));
    tell(&mut engine, &Down::Msg(Msg::Undo));
    assert_eq!(view::of(engine.session()).top.state, "Cluster ok", "undo works for the visit");
}

#[test]
fn a_large_farewell_is_written_after_each_act_and_seldom_for_the_clock() {
    static WALL: AtomicU64 = AtomicU64::new(0);
    let gauges = Gauges { wall: || WALL.load(Ordering::Relaxed), memory: || 0 };
    let (mut engine, _) = Backstage::start(Hello::default(), gauges);
    let in_five_seconds = |engine: &mut Backstage| {
        let frames = (0..100).map(|_| WALL.fetch_add(50_000, Ordering::Relaxed));
        frames.filter_map(|_| whole(tell(engine, &Down::Msg(FRAME)))).count()
    };
    tell(&mut engine, &Down::Msg(Msg::TogglePlay));
    assert!(30 < in_five_seconds(&mut engine), "a small one comes with each view");
    tell(
        &mut engine,
        &Down::Msg(Msg::Edit { file: "notes.txt".into(), text: "x".repeat(1_000_000) }),
    );
    assert!((3..6).contains(&in_five_seconds(&mut engine)));
    assert!(whole(tell(&mut engine, &kill("7001"))).is_some());
}

#[test]
fn marks_that_are_made_within_one_frame_are_shown() {
    use crate::classroom::hand_ins::{BACK, hand_in};
    let mut browser = crate::browser::Browser::new();
    let mut session = browser.load();
    browser.send(
        &mut session,
        Msg::Desk(slotlab::session::classroom::ClassroomMsg::Take(BACK.into())),
    );
    let link = Some(hand_in("Ada", slotlab::i18n::Lang::En, &[], 1).to_text());
    let (mut engine, _) =
        start(BrowserState { always: browser.always.clone(), link, ..BrowserState::default() });
    let classroom = tell(&mut engine, &Down::Msg(FRAME)).changes.desk.open().flatten();
    assert_eq!(classroom.map(|classroom| classroom.rows.len()), Some(1));
}

#[test]
fn the_released_backend_keeps_extra_parts_until_they_are_taken() {
    let (mut engine, first) = start(BrowserState::default());
    assert!(engine.complete(first).extra.course.is_new());
    tell(&mut engine, &Down::Msg(Msg::Navigate(NavigationMsg::AllTools(true))));
    let later = tell(&mut engine, &Down::Msg(Msg::Input("s".into())));
    let extra = engine.complete(later).extra;
    let playground = extra.playground.open().flatten().expect("it has changed");
    assert!(playground.has_all_tools && !extra.course.is_new());
    let session = engine.session();
    assert_eq!(slotlab::view::extra(session, &view::of(session)).playground, Some(playground));
}

#[test]
fn released_messages_convert_both_ways() {
    for (released, working) in [
        (Msg::Undo, Message::Basic(Msg::Undo)),
        (Msg::Navigate(NavigationMsg::Slot(7)), Message::Navigate(Navigation::Slot(7))),
        (Msg::Navigate(NavigationMsg::Answer(1, "a".into())), Message::Answer(1, "a".into())),
    ] {
        assert_eq!(Message::from(released.clone()), working);
        assert_eq!(working.into_released(), Some(released));
    }
}
