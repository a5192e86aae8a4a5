//! Offers files to the user as browser downloads: text, pictures, labs and SCORM packages.

use crate::connection::download_sibling;
use crate::picture;
use js_sys::{Array, Uint8Array};
use slotlab_common::model::files::{split_encoding, zip};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::scorm;
use std::cell::Cell;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};
use yew::Callback;

/// The name of the single-file build of the page, which is published beside the site.
pub const SINGLE_FILE_NAME: &str = "slotlab.html";

/// WebKit drops a download if the next one starts before it has begun.
const DOWNLOAD_GAP_MS: f64 = 700.0;

thread_local! {
    /// The earliest time for the next download, in milliseconds since 1970.
    static NEXT_START: Cell<f64> = const { Cell::new(0.0) };
}

/// Downloads an exercise or an assignment as a SCORM package. `on_done` is called with whether that succeeded.
pub fn save_scorm(title: String, run: String, on_done: Callback<bool>) {
    spawn_local(async move {
        let page = download_sibling(SINGLE_FILE_NAME).await;
        on_done.emit(page.is_some());
        if let Some(page) = page {
            save_bytes(&package_name(&title), &zip(&scorm::package(&title, &run, page)));
        }
    });
}

/// `Week 2: slots` becomes `Week-2-slots-scorm.zip`.
fn package_name(title: &str) -> String {
    // File systems allow 255 bytes.
    let title: String = title.chars().take(60).collect();
    let words: Vec<&str> =
        title.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    format!("{}-scorm.zip", if words.is_empty() { "slotlab".into() } else { words.join("-") })
}

/// Downloads a text file.
pub fn save(name: &str, text: &str) {
    // A browser that blocks the download tells the user itself.
    let _ = try_save(name, &text.into(), media_type(name));
}

/// The media type of a text file with this name.
fn media_type(name: &str) -> &'static str {
    match name.rsplit_once('.').map(|(_, extension)| extension) {
        Some("csv") => "text/csv;charset=utf-8",
        Some("json") => "application/json",
        Some("md") => "text/markdown;charset=utf-8",
        Some("svg") => "image/svg+xml",
        _ => "text/plain;charset=utf-8",
    }
}

/// Downloads a picture with the media type `mime_type`.
pub fn save_picture(name: &str, bytes: &[u8], mime_type: &str) {
    let _ = try_save(name, &Uint8Array::from(bytes), mime_type);
}

/// Downloads the picture on the stage as SVG, if there is one.
pub fn save_view(view: StageKind) {
    if let Some(svg) = picture::stage_svg() {
        save_picture(&format!("slotlab-{}.svg", view.name()), svg.as_bytes(), "image/svg+xml");
    }
}

/// Downloads a lab's files as a zip, with pictures of the stage.
pub fn save_lab(name: String, files: Vec<(String, String)>) {
    spawn_local(async move {
        let mut files: Vec<(String, Vec<u8>)> =
            files.into_iter().map(|(path, text)| (path, split_encoding(&text).1.into())).collect();
        if let Some(svg) = picture::stage_svg() {
            files.extend(picture::png(&svg).await.map(|png| ("stage.png".into(), png)));
            files.push(("stage.svg".into(), svg.into_bytes()));
        }
        // Put the files in a folder, so that unpacking beside a project overwrites nothing.
        let folder = name.trim_end_matches(".zip");
        files.iter_mut().for_each(|(path, _)| *path = format!("{folder}/{path}"));
        save_bytes(&name, &zip(&files));
    });
}

/// Downloads a zip file.
pub fn save_bytes(name: &str, bytes: &[u8]) {
    let _ = try_save(name, &Uint8Array::from(bytes), "application/zip");
}

fn try_save(name: &str, content: &JsValue, mime_type: &str) -> Result<(), JsValue> {
    let blob_options = BlobPropertyBag::new();
    blob_options.set_type(mime_type);
    // Despite its name, this constructor accepts bytes as well as text.
    let blob = Blob::new_with_str_sequence_and_options(&Array::of1(content), &blob_options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let document = web_sys::window().and_then(|window| window.document());
    let anchor = document.ok_or(JsValue::NULL)?.create_element("a")?;
    let anchor: HtmlAnchorElement = anchor.dyn_into()?;
    anchor.set_href(&url);
    anchor.set_download(name);
    let now = js_sys::Date::now();
    let start = NEXT_START.get().max(now);
    NEXT_START.set(start + DOWNLOAD_GAP_MS);
    let click = move || {
        anchor.click();
        let _ = Url::revoke_object_url(&url);
    };
    if now < start {
        let (window, callback) =
            (web_sys::window().ok_or(JsValue::NULL)?, Closure::once_into_js(click));
        window.set_timeout_with_callback_and_timeout_and_arguments_0(
            callback.unchecked_ref(),
            (start - now) as i32,
        )?;
    } else {
        click();
    }
    Ok(())
}
