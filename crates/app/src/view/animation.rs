//! Produces the frames of an exported picture: the last moment of a recording, an animation of its last failure, or
//! the still of a figure.
//!
//! The recording is played in an off-screen session, whose speed Auto sets the length of each chapter.
//! The module `still` in `crates/ui/stage` draws the frames.

use crate::formats::part_view::parse_pins;
use crate::session::figure::skip_to_end;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::narration::view::chapter_text;
use crate::view::summary_card;
use crate::{Session, view};
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::{Page, Theme};
use slotlab_ui_protocol::view::animation::{
    PictureFrame, PictureFrames, PictureOptions, STAGE_SIZE, Still,
};
use slotlab_ui_protocol::view::figure::STILL_SIZES;

/// The time between frames, in wall-clock microseconds. The session would treat a longer frame as a stalled page.
const STEP: u64 = 100_000;
/// How long the last frame is shown, in milliseconds.
const LAST_FRAME_MS: u64 = 3_000;
/// The maximum number of frames in an animation.
const MAX_FRAMES: usize = 300;

/// Plays a recording, given as a link or the text of a file. Returns its frames.
pub fn of_recording(recording: &str, options: PictureOptions) -> Result<PictureFrames, String> {
    capture(open(recording, options)?, options)
}

fn capture(mut session: Session, options: PictureOptions) -> Result<PictureFrames, String> {
    let frames =
        if options.is_animated { failure(&mut session)? } else { vec![picture_frame(&session)] };
    Ok(PictureFrames { options, frames, still: None })
}

/// Like `of_recording`, for the session's current moment, in the language and theme chosen for the embed. A single moment
/// shows the present view and its pinned keys.
pub(crate) fn of_session(session: &Session, is_animated: bool) -> Option<PictureFrames> {
    let page = session.sharing.embedding.as_ref()?.article.apply_to_page(session.page.clone());
    let options = PictureOptions { lang: page.lang, theme: page.theme, is_animated };
    let mut copy = open(&session.recording()?.to_json(), options).ok()?;
    if !is_animated {
        copy.navigation.set_view(session.stage_kind());
        copy.controls.pins.requested =
            session.controls.pins.address().and_then(|(_, names)| parse_pins(&names));
        copy.update(Message::Frame { elapsed: 0 });
    }
    capture(copy, options).ok()
}

/// The still of a figure that has not been pressed. That of a replay shows its last moment.
#[inline(never)]
pub fn still(session: &mut Session, file: String) -> Option<PictureFrames> {
    if session.embed.figure.is_none() || session.run.is_none() {
        return None;
    }
    skip_to_end(session);
    session.navigation.requests.finish_drawing();
    session.page.prefers_reduced_motion = true;
    let frames = STILL_SIZES
        .into_iter()
        .map(|size| {
            session.update(BrowserMessage::Resized { window: size, stage: size, track: size.0 });
            picture_frame(session)
        })
        .collect();
    let theme = session.embed.article.as_ref()?.theme;
    let options = PictureOptions {
        lang: session.page.lang,
        theme: theme.unwrap_or(Theme::Light),
        is_animated: false,
    };
    let description = view::of(session).figure?.description;
    let still = Some(Still { file, description, has_both_themes: theme.is_none() });
    Some(PictureFrames { options, frames, still })
}

/// Opens the recording at its last moment in embed mode, which saves nothing and shows no greeting.
pub(crate) fn open(recording: &str, options: PictureOptions) -> Result<Session, String> {
    let article =
        Article { lang: Some(options.lang), theme: Some(options.theme), ..Article::default() };
    let page = Page { stage_size: STAGE_SIZE, ..article.apply_to_page(Page::default()) };
    let browser = BrowserState {
        link: Some(recording.to_owned()),
        article: Some(article),
        ..BrowserState::default()
    };
    let mut session = Session::start(&browser, page);
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 0 });
    }
    if let Some(failed) = view::of(&session).opening {
        return Err(format!("{} {}", failed.status, failed.fix));
    }
    if let Some(at) = session.sharing.shared_run.as_ref().map(|shared| shared.at) {
        session.update(PlaybackMessage::Seek(at));
    }
    Ok(session)
}

/// The frames of the last failure, paced by the speed Auto.
fn failure(session: &mut Session) -> Result<Vec<PictureFrame>, String> {
    let story =
        last_story(session).ok_or("nothing failed in this run, so there is nothing that moves")?;
    session.update(PlaybackMessage::Chapter(story, 0));
    // Start with a frame of the cluster before the failure.
    session.update(PlaybackMessage::SeekBy(-1_000));
    let title = view::of(session).top_bar.state;
    let before = PictureFrame {
        title,
        description: String::new(),
        duration_ms: LAST_FRAME_MS / 2,
        ..picture_frame(session)
    };
    let mut frames = vec![before];
    session.update(PlaybackMessage::Chapter(story, 0));
    if !session.playback.playing {
        session.update(PlaybackMessage::TogglePlay);
    }
    while frames.len() < MAX_FRAMES {
        frames.push(picture_frame(session));
        if session.playback.auto_speed.is_done() {
            break;
        }
        session.update(Message::Frame { elapsed: STEP });
    }
    if let Some(last) = frames.last_mut() {
        last.duration_ms = LAST_FRAME_MS;
    }
    Ok(frames)
}

/// The failure or operation that playback has come to.
fn last_story(session: &Session) -> Option<usize> {
    let run = session.run.as_ref()?;
    let index = match session.side_card() {
        Some(NarrationItem::Chapter(story, _) | NarrationItem::Card(story)) => story,
        None => session.playback.auto_speed.step()?.chapter_index.0,
    };
    let is_failure = run.stories().all().nth(index).is_some_and(|it| !run.is_removed(it.node));
    (is_failure || run.operations().get(index).is_some()).then_some(index)
}

fn picture_frame(session: &Session) -> PictureFrame {
    let mut view = view::of(session);
    if let Some(ring) = &mut view.data.ring {
        // A picture has no handles, and a hop that is on its way is drawn as if it had arrived.
        (ring.boundaries, ring.client.hop_animation) = (Vec::new(), None);
    }
    let packets =
        crate::view::frame::draw(session, &view.stage, &view.taken, &view.timeline).packets;
    let (title, description) = match (chapter_text::current(session), summary_card::draw(session)) {
        (Some((title, description)), _) => (title, description.to_text()),
        (None, Some(card)) => (card.title, card.reason),
        (None, None) => (view.top_bar.state, view.caption.text),
    };
    let (stage, data, diagram) = (view.stage, view.data, view.diagram);
    PictureFrame { stage, data, diagram, packets, title, description, duration_ms: STEP / 1000 }
}
