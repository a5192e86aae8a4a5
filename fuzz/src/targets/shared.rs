//! Fuzz targets for content from other people: links, recordings, lessons, hand-ins, and the messages that an article
//! sends to an embedded page.

use super::run_bounded;
use slotlab_app::Session;
use slotlab_app::api::{ApiRequest, ArticleConnection};
use slotlab_app::formats::{HandIn, Lesson};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::World;
use slotlab_engine::timeline::Recording;
use slotlab_engine::timeline::link::pack;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::HAND_IN;
use slotlab_ui_protocol::page::Page;
use std::cell::Cell;

/// How many messages one session handles before it is replaced. Starting one costs as much as hundreds of messages.
const MESSAGES_A_PAGE: u32 = 100;

thread_local! {
    static PAGE: Cell<Option<(Session, u32)>> = const { Cell::new(None) };
}

/// Parses the text of a link. Few mutations pass its checksum, so the `recording` target covers its contents.
pub(super) fn link(input: &[u8]) {
    _ = Recording::read(&String::from_utf8_lossy(input));
}

/// Replays a recording that passes validation. Once the event budget is used up, the remaining actions apply at once.
pub(super) fn recording(input: &[u8]) {
    let Ok(recording) = Recording::read(&String::from_utf8_lossy(input)) else { return };
    let mut world = World::new(&recording.spec, recording.seed);
    for (at, action) in &recording.actions {
        run_bounded(&mut world, recording.spec.start.plus_micros(*at));
        _ = world.apply(action, &mut ());
    }
    run_bounded(&mut world, recording.spec.start.plus_micros(recording.at) + Millis(500));
}

pub(super) fn page(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let fresh = || (Session::start(&BrowserState::default(), Page::default()), 0);
    let (mut session, mut heard) = PAGE.take().unwrap_or_else(fresh);
    let mut connection = ArticleConnection::default();
    connection.receive(&text, &mut session);
    if serde_json::from_str::<ApiRequest>(&text).is_ok() {
        session.update(Message::Frame { elapsed: 50_000 });
        connection.take_outgoing(&mut session);
        heard += 1;
    }
    PAGE.set((heard < MESSAGES_A_PAGE).then_some((session, heard)));
}

pub(super) fn lesson(input: &[u8]) {
    _ = Lesson::parse("lesson", &String::from_utf8_lossy(input));
}

/// Parses the JSON of a hand-in. Packing it is slow, so that is done only if it deserializes.
pub(super) fn hand_in(input: &[u8]) {
    let json = String::from_utf8_lossy(input);
    if serde_json::from_str::<HandIn>(&json).is_ok() {
        _ = HandIn::read(&format!("{HAND_IN}{}", pack(&json)));
    }
}
