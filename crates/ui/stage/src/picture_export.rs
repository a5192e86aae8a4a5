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
    frames: &Shared<Option<PictureFrames>>,
) -> (Callback<Export>, ExportProgress) {
    let state = use_state_eq(|| ExportProgress::Idle);
    let pending_format = use_mut_ref(|| None::<PictureFormat>);
    {
        let (pending_format, state) = (pending_format.clone(), state.setter());
        use_effect_with(frames.clone(), move |frames| {
            let (Some(format), frames) = (pending_format.take(), frames.clone()) else { return };
            spawn_local(async move {
                let on_progress = |percent| state.set(ExportProgress::Busy(percent));
                let saved = save((*frames).as_ref(), format, on_progress).await;
                state.set(saved.map_or(ExportProgress::Failed, ExportProgress::Saved));
            });
        });
    }
    let (progress, dispatch) = ((*state).clone(), use_dispatch());
    let start_export = Callback::from(move |export| {
        let (format, message) = match export {
            Export::Picture(format, is_animated) => {
                (format, Message::Share(ShareMessage::ExportPicture { is_animated }))
            }
            Export::Still => (PictureFormat::Svg, Message::Share(ShareMessage::SaveStill)),
        };
        if !matches!(*state, ExportProgress::Busy(_)) {
            pending_format.replace(Some(format));
            state.set(ExportProgress::Busy(0));
            dispatch.emit(message);
        }
    });
    (start_export, progress)
}

/// Renders and downloads the picture, passing the progress in percent to `on_progress`. Returns the file's name.
async fn save(
    captured: Option<&PictureFrames>,
    format: PictureFormat,
    on_progress: impl Fn(usize),
) -> Option<String> {
    let captured = captured?;
    // The share of the progress that rendering takes: most of a GIF's time goes into rasterising.
    let render_percent = if format == PictureFormat::Gif { 20 } else { 100 };
    let mut rendered = RenderedFrames::new(captured);
    let detached_root = web_sys::window()?.document()?.create_element("div").ok()?;
    for (nth, frame) in captured.frames.iter().enumerate() {
        let props = still::props(captured, frame);
        let renderer =
            yew::Renderer::<FrameView>::with_root_and_props(detached_root.clone(), props).render();
        yield_to_browser().await;
        rendered.add(frame, &detached_root.inner_html());
        renderer.destroy();
        on_progress(render_percent * nth / captured.frames.len());
    }
    let (bytes, extension, mime_type) = match format {
        PictureFormat::Svg => (rendered.svg().into_bytes(), "svg", "image/svg+xml"),
        PictureFormat::Png => (picture::png(&rendered.svg()).await?, "png", "image/png"),
        PictureFormat::Gif => {
            let (mut gif, count) = (rendered.gif(), rendered.stills().len());
            for (nth, (svg, duration_ms)) in rendered.stills().enumerate() {
                gif.add(picture::pixels(&svg, still::SIZE).await?, duration_ms);
                on_progress(render_percent + (100 - render_percent) * nth / count);
            }
            (gif.finish(), "gif", "image/gif")
        }
    };
    let still = captured.still.as_ref().map(|it| it.file.clone());
    let name = still.unwrap_or_else(|| format!("{PICTURE_FILE_STEM}.{extension}"));
    transfer::save_picture(&name, &bytes, mime_type);
    Some(name)
}

/// Yields to the browser's event loop.
async fn yield_to_browser() {
    let later = Promise::new(&mut |resolve, _| {
        Timeout::new(0, move || _ = resolve.call0(&JsValue::NULL)).forget();
    });
    // The promise is never rejected.
    let _ = JsFuture::from(later).await;
}
