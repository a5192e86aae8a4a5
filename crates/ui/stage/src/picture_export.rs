//! Exports the stage as a PNG, SVG or GIF file in the browser.
//!
//! The engine captures the frames. This module renders them one by one, yielding between them so that the page stays
//! responsive.

use crate::still::{self, FrameView, PictureFormat, RenderedFrames};
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::{picture, transfer};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::animation::PictureFrames;
use slotlab_ui_protocol::view::article::PICTURE_FILE_STEM;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The state of a picture export.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ExportProgress {
    Idle,
    /// Progress in percent.
    Busy(usize),
    /// The name of the saved file.
    Saved(String),
    Failed,
}

/// What to export.
#[derive(Clone, Copy, Debug)]
pub(super) enum Export {
    /// The run in this format, and whether it is animated.
    Picture(PictureFormat, bool),
    /// The still of the dialog's figure.
    Still,
}

/// Returns a callback that starts an export, and the state of the last export.
#[hook]
pub(super) fn use_picture_export(
    reel: &Shared<Option<PictureFrames>>,
) -> (Callback<Export>, ExportProgress) {
    let state = use_state_eq(|| ExportProgress::Idle);
    let wanted = use_mut_ref(|| None::<PictureFormat>);
    {
        let (wanted, state) = (wanted.clone(), state.setter());
        use_effect_with(reel.clone(), move |reel| {
            let (Some(format), reel) = (wanted.take(), reel.clone()) else { return };
            spawn_local(async move {
                let tell = |done| state.set(ExportProgress::Busy(done));
                let saved = save((*reel).as_ref(), format, tell).await;
                state.set(saved.map_or(ExportProgress::Failed, ExportProgress::Saved));
            });
        });
    }
    let (now, dispatch) = ((*state).clone(), use_dispatch());
    let ask = Callback::from(move |export| {
        let (format, message) = match export {
            Export::Picture(format, is_animated) => {
                (format, Message::Share(ShareMessage::ExportPicture { is_animated }))
            }
            Export::Still => (PictureFormat::Svg, Message::Share(ShareMessage::SaveStill)),
        };
        if !matches!(*state, ExportProgress::Busy(_)) {
            wanted.replace(Some(format));
            state.set(ExportProgress::Busy(0));
            dispatch.emit(message);
        }
    });
    (ask, now)
}

/// Renders and downloads the picture, passing the progress in percent to `tell`. Returns the file's name.
async fn save(
    reel: Option<&PictureFrames>,
    format: PictureFormat,
    tell: impl Fn(usize),
) -> Option<String> {
    let reel = reel?;
    // The share of the progress that rendering takes: most of a GIF's time goes into rasterising.
    let drawing = if format == PictureFormat::Gif { 20 } else { 100 };
    let mut print = RenderedFrames::new(reel);
    let unseen = web_sys::window()?.document()?.create_element("div").ok()?;
    for (nth, shot) in reel.frames.iter().enumerate() {
        let props = still::props(reel, shot);
        let drawn = yew::Renderer::<FrameView>::with_root_and_props(unseen.clone(), props).render();
        yield_to_browser().await;
        print.add(shot, &unseen.inner_html());
        drawn.destroy();
        tell(drawing * nth / reel.frames.len());
    }
    let (bytes, extension, is) = match format {
        PictureFormat::Svg => (print.svg().into_bytes(), "svg", "image/svg+xml"),
        PictureFormat::Png => (picture::png(&print.svg()).await?, "png", "image/png"),
        PictureFormat::Gif => {
            let (mut gif, count) = (print.gif(), print.stills().len());
            for (nth, (svg, lasts)) in print.stills().enumerate() {
                gif.add(picture::pixels(&svg, still::SIZE).await?, lasts);
                tell(drawing + (100 - drawing) * nth / count);
            }
            (gif.finish(), "gif", "image/gif")
        }
    };
    let still = reel.still.as_ref().map(|it| it.file.clone());
    let name = still.unwrap_or_else(|| format!("{PICTURE_FILE_STEM}.{extension}"));
    transfer::save_picture(&name, &bytes, is);
    Some(name)
}

/// Yields to the browser's event loop.
async fn yield_to_browser() {
    let later = Promise::new(&mut |go_on, _| {
        Timeout::new(0, move || _ = go_on.call0(&JsValue::NULL)).forget();
    });
    // The promise is never rejected.
    let _ = JsFuture::from(later).await;
}
