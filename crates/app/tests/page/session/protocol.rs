//! Tests the protocol between the page and the engine, with every message serialized as it is in a browser.

use slotlab_app::backend::Backend;
use slotlab_app::backend::HostMetrics;
use slotlab_app::view;
use slotlab_app::{Notice, Session};
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage, Request,
    SelectionMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{Dialog, Panel};
use slotlab_ui_protocol::update::Update;
use slotlab_ui_protocol::{FrameCadence, Hello, UnloadEffects, UnloadUpdate, pack, unpack};
use std::sync::atomic::{AtomicU64, Ordering};

const FRAME: Message = Message::Frame { elapsed: 50_000 };

fn start(browser_state: BrowserState) -> (Backend, Update) {
    let Hello { browser_state, page } = unpack(&pack(&Hello { browser_state, ..Hello::default() }));
    let session = Session::start(&browser_state, page);
    Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 })
}

fn tell(engine: &mut Backend, request: &Request) -> Update {
    unpack(&pack(&engine.handle(unpack(&pack(request)))))
}

fn message(msg: Message) -> Request {
    Request::Message(msg)
}

fn kill(node: &str) -> Request {
    Request::NodeKey { node: node.into(), key: "k".into() }
}

fn whole(update: Update) -> Option<UnloadEffects> {
    match update.on_unload? {
        UnloadUpdate::ReplaceAll(on_unload) => Some(on_unload),
        UnloadUpdate::ReplaceOne(_) => None,
    }
}

#[test]
fn the_page_has_the_view_of_the_session_after_every_act() {
    macro_rules! follow {
        ($($name:ident: $part:ty),*; $($paced:tt)*) => {
            |seen: &mut view::View, update: Update| {
                $(if let Some(part) = update.changes.$name.unpack() { seen.$name = part; })*
            }
        };
    }
    let follow = slotlab_ui_protocol::with_view_parts!(follow);
    let (mut engine, _) = start(BrowserState::default());
    let mut seen = view::of(engine.session());
    let first = seen.stage.discs[0].ix;
    let acts = [
        Message::Console(ConsoleMessage::RunLine("set é 1".into())),
        Message::Playback(PlaybackMessage::Next),
        Message::Selection(SelectionMessage::OpenMenu(first)),
        Message::Page(PageMessage::ShowPanel(Panel::Node)),
        Message::Undo(UndoMessage::Undo),
    ]
    .into_iter()
    .chain(
        [Dialog::Help, Dialog::Share, Dialog::Paste]
            .map(|dialog| Message::Page(PageMessage::Dialog(Some(dialog)))),
    );
    for request in [kill("7001")].into_iter().chain(acts.map(message)) {
        (0..40).for_each(|_| follow(&mut seen, tell(&mut engine, &message(FRAME))));
        follow(&mut seen, tell(&mut engine, &request));
        let truth = view::of(engine.session());
        // The areas that labels must avoid are not sent to the page.
        seen.taken = truth.taken.clone();
        assert_eq!(seen, truth, "after {request:?}");
    }
}

#[test]
fn only_what_differs_crosses() {
    let (mut engine, _) = start(BrowserState::default());
    let still = tell(&mut engine, &message(FRAME));
    // An unchanged part of the view takes one byte.
    assert!(pack(&still).len() < 100 && still.cadence == FrameCadence::Idle, "{still:?}");
    let typed =
        tell(&mut engine, &message(Message::Console(ConsoleMessage::Input("s".into())))).changes;
    assert!(typed.console.unpack().is_some() && typed.stage.unpack().is_none());
    assert_eq!(tell(&mut engine, &kill("7001")).cadence, FrameCadence::EveryFrame);
}

#[test]
fn idle_gossip_wants_few_frames_and_an_election_all() {
    let (mut engine, _) = start(BrowserState::default());
    tell(&mut engine, &message(Message::Playback(PlaybackMessage::TogglePlay)));
    let idle: Vec<FrameCadence> =
        (0..80).map(|_| tell(&mut engine, &message(FRAME)).cadence).collect();
    assert_eq!(idle[40..], [FrameCadence::Throttled; 40]);
    tell(&mut engine, &kill("7001"));
    let votes = |update: &Update| {
        update
            .changes
            .traffic
            .unpack()
            .is_some_and(|all| all.flights.iter().any(|one| one.glyph.is_important()))
    };
    let seen: Vec<FrameCadence> = (0..400)
        .map(|_| tell(&mut engine, &message(FRAME)))
        .filter(votes)
        .map(|update| update.cadence)
        .collect();
    let smooth = seen.iter().filter(|cadence| **cadence == FrameCadence::EveryFrame).count();
    assert!(20 < smooth && seen.len() < smooth + 4, "{seen:?}");
}

#[test]
fn the_last_action_is_saved_without_an_unload_event() {
    let (mut engine, _) = start(BrowserState::default());
    let mut on_unload = whole(tell(&mut engine, &kill("7002"))).expect("each act has one");
    let mut kept = BrowserState::default();
    on_unload.clone().take().iter().for_each(|effect| kept.apply_effect(effect));
    let stage = start(kept.clone()).1.changes.stage.unpack().expect("the first answer has all");
    assert!(stage.discs.iter().any(|disc| disc.name == "7002" && disc.class.contains("off")));

    let lab = kept.local_storage.keys().next().expect("a lab is kept");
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
    let frames = || std::iter::repeat_n(message(FRAME), 12);
    let acts = [
        Message::Playback(PlaybackMessage::TogglePlay),
        Message::Playback(PlaybackMessage::Back),
        Message::Playback(PlaybackMessage::TogglePlay),
    ]
    .map(message);
    let acts = [kill("7002")]
        .into_iter()
        .chain(acts)
        .chain([kill("7001"), message(Message::Undo(UndoMessage::Undo))]);
    for request in acts.flat_map(|act| [act].into_iter().chain(frames())) {
        let update = tell(&mut engine, &request);
        for effect in &update.effects {
            kept.apply_effect(effect);
            effect.key().into_iter().for_each(|key| on_unload.remove_key(key));
        }
        update.on_unload.into_iter().for_each(|update| on_unload.apply_update(update));
        clock = update.changes.moment.unpack().map_or(clock, |moment| moment.clock);

        let mut left = kept.clone();
        on_unload.0.iter().for_each(|effect| left.apply_effect(effect));
        let found = start(left).1.changes.moment.unpack().expect("the first answer has all");
        assert_eq!(found.clock, clock, "after {request:?}");
    }
}

#[test]
fn a_browser_without_room_is_not_asked_for_ever() {
    let (mut engine, _) = start(BrowserState::default());
    let mut effects = tell(&mut engine, &kill("7001")).effects;
    effects.extend((0..40).flat_map(|_| tell(&mut engine, &message(FRAME)).effects));
    let mut refusals = 0;
    while let Some(effect) = effects.pop() {
        if matches!(effect, Effect::Store(_)) {
            effects.extend(
                tell(
                    &mut engine,
                    &message(Message::Browser(BrowserMessage::SaveFailed {
                        effect,
                        is_full: true,
                    })),
                )
                .effects,
            );
            refusals += 1;
        }
        assert!(refusals < 20, "each refusal brings a new wish");
    }
    assert_eq!(engine.session().notice, Some(Notice::SaveFailed { is_full: true }));
    tell(&mut engine, &message(Message::Undo(UndoMessage::Undo)));
    assert_eq!(view::of(engine.session()).top_bar.state, "Cluster ok", "undo works for the visit");
}

#[test]
fn a_large_farewell_is_written_after_each_act_and_seldom_for_the_clock() {
    static WALL: AtomicU64 = AtomicU64::new(0);
    let gauges = HostMetrics { wall_clock_us: || WALL.load(Ordering::Relaxed), memory_bytes: || 0 };
    let (mut engine, _) =
        Backend::new(Session::start(&BrowserState::default(), Default::default()), gauges);
    let in_five_seconds = |engine: &mut Backend| {
        let frames = (0..100).map(|_| WALL.fetch_add(50_000, Ordering::Relaxed));
        frames.filter_map(|_| whole(tell(engine, &message(FRAME)))).count()
    };
    tell(&mut engine, &message(Message::Playback(PlaybackMessage::TogglePlay)));
    assert!(30 < in_five_seconds(&mut engine), "a small one comes with each view");
    tell(
        &mut engine,
        &message(Message::Project(ProjectMessage::Edit {
            file: "notes.txt".into(),
            text: "x".repeat(1_000_000),
        })),
    );
    assert!((3..6).contains(&in_five_seconds(&mut engine)));
    assert!(whole(tell(&mut engine, &kill("7001"))).is_some());
}

#[test]
fn marks_that_are_made_within_one_frame_are_shown() {
    use crate::classroom::hand_ins::{BACK, hand_in};
    let mut browser = crate::browser::Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(BACK.into())));
    let link = Some(hand_in("Ada", slotlab_common::i18n::Lang::En, &[], 1).to_text());
    let (mut engine, _) = start(BrowserState {
        local_storage: browser.always.clone(),
        link,
        ..BrowserState::default()
    });
    let classroom = tell(&mut engine, &message(FRAME)).changes.classroom.unpack().flatten();
    assert_eq!(classroom.map(|classroom| classroom.rows.len()), Some(1));
}

#[test]
fn the_copied_transcript_has_no_password_and_no_unread_file() {
    let compose =
        "services:\n  a: {image: redis, command: 'redis-server --requirepass ${PASSWORD}'}\n";
    let files = slotlab_client_tools::compose::Files::new()
        .with("compose.yaml", compose)
        .with(".env", "PASSWORD=Zq7vK2mXw9\nAPI_KEY=bR4pLx81Qd\n");
    let editor = slotlab_app::labs::editor::Editor::new(files);
    let session = Session::new(editor, Default::default());
    let (mut engine, _) =
        Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 });
    for line in ["auth Zq7vK2mXw9", "config get requirepass", "cat .env"] {
        (0..40).for_each(|_| _ = tell(&mut engine, &message(FRAME)));
        tell(&mut engine, &message(Message::Console(ConsoleMessage::RunLine(line.into()))));
    }
    let text = format!(
        "{:?}",
        tell(&mut engine, &message(Message::Share(ShareMessage::Transcript))).effects
    );
    assert!(text.contains("auth password-1") && text.contains("requirepass"), "{text}");
    assert!(!text.contains("Zq7vK2mXw9") && !text.contains("bR4pLx81Qd"), "{text}");
}
