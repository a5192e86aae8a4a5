//! What leaves the page and comes into it: its address, the clipboard, files.
//!
//! A browser may refuse any of it (an old one, a page without TLS, a policy); then the text is still in
//! its field, to be copied by hand.

use crate::picture;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use slotlab_seam::msg::Msg;
use slotlab_seam::msg::class::{ClassMsg, EXERCISE, HAND_IN};
use slotlab_seam::msg::lab::Change;
use slotlab_seam::say::Lang;
use slotlab_seam::scorm;
use slotlab_seam::shapes::files::{Files, is_noise, unzip, zip};
use slotlab_seam::shapes::flaw::Flaw;
use slotlab_seam::shapes::history::{MARK, MOST_FILES, MOST_JSON};
use slotlab_seam::wish::Visit;
use std::collections::VecDeque;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, DataTransfer, Event, File, FileList, FileSystemDirectoryEntry,
    FileSystemEntry, FileSystemFileEntry, HtmlAnchorElement, HtmlInputElement, Location, Url,
    UrlSearchParams,
};
use yew::Callback;

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// The page's own address, without what stands behind its `?` or `#`.
pub fn address() -> String {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// What stands behind the address's `?`, in pairs.
pub fn asked() -> Vec<(String, String)> {
    let query = location().and_then(|location| location.search().ok()).unwrap_or_default();
    let Ok(pairs) = UrlSearchParams::new_with_str(&query) else { return Vec::new() };
    let text = |pair: &Array, nth| pair.get(nth).as_string().unwrap_or_default();
    Array::from(&pairs)
        .iter()
        .map(|pair| Array::from(&pair))
        .map(|pair| (text(&pair, 0), text(&pair, 1)))
        .collect()
}

/// The run in the page's address, if there is one.
pub fn link() -> Option<String> {
    let ours = [MARK, EXERCISE, HAND_IN];
    let is_ours = |hash: &String| {
        ours.iter().any(|own| hash.trim_start_matches('#').starts_with(own.trim_start_matches('#')))
    };
    location()?.hash().ok().filter(is_ours)
}

/// Writes down in the browser's history which lab is open, so that its Back and Forward come to it.
pub fn visit(visit: &Visit, lab: u64) {
    let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else { return };
    let lab = JsValue::from_f64(lab as f64);
    // In somebody else's page the steps of its history are not ours to make.
    let framed =
        web_sys::window().is_some_and(|window| window.parent().ok().flatten() != Some(window));
    // An address that stays opens the run again with the next load, no more.
    let _ = match visit {
        Visit::Opened(text) if link().as_ref() == Some(text) => history.replace_state(&lab, ""),
        Visit::Opened(_) | Visit::Step if !framed => {
            history.push_state_with_url(&lab, "", Some(&address()))
        }
        Visit::Opened(_) | Visit::Step | Visit::Same => {
            history.replace_state_with_url(&lab, "", Some(&address()))
        }
    };
}

/// The lab that this step of the browser's history has open.
pub fn lab() -> Option<u64> {
    let state = web_sys::window()?.history().ok()?.state().ok()?;
    state.as_f64().map(|lab| lab as u64)
}

/// Copies a text. A browser that refuses leaves the clipboard as it is.
pub fn copy_text(text: &str) {
    if let Some(writing) = write_to_clipboard(text) {
        after(writing, |_| ());
    }
}

/// Copies a text; where that is not possible, the learner gets it as a file.
pub fn hand_over(name: String, text: String) {
    match write_to_clipboard(&text) {
        Some(writing) => after(writing, move |written| {
            if written.is_err() {
                save(&name, &text);
            }
        }),
        None => save(&name, &text),
    }
}

/// Copies the text of a field; `told` hears whether that was possible. The field is selected in any case.
pub fn copy(field: &HtmlInputElement, told: Callback<bool>) {
    field.select();
    let Some(writing) = write_to_clipboard(&field.value()) else { return told.emit(false) };
    after(writing, move |written| told.emit(written.is_ok()));
}

/// None where there is no clipboard, as on a page without TLS.
fn write_to_clipboard(text: &str) -> Option<Promise> {
    let navigator = web_sys::window()?.navigator();
    let clipboard = Reflect::get(&navigator, &"clipboard".into()).ok()?;
    (!clipboard.is_undefined()).then(|| navigator.clipboard().write_text(text))
}

/// Fetches the lessons in a language. Their address stands in the document, where a published page has the one
/// that goes with it.
pub fn fetch_lessons(lang: Lang, on_msg: Callback<Msg>) {
    spawn_local(async move {
        let text = text_at(&format!("link[rel=help][hreflang={}]", lang.tag())).await;
        on_msg.emit(Msg::Class(ClassMsg::Book(lang, text)));
    });
}

async fn text_at(link: &str) -> Option<String> {
    let document = web_sys::window()?.document()?;
    fetch(&document.query_selector(link).ok()??.get_attribute("href")?).await
}

/// The page as one file, which lies beside a published one.
pub const SINGLE: &str = "slotlab.html";

/// Gives the teacher an exercise as a package for a learning management system; `told` hears whether that was possible.
pub fn save_scorm(title: String, run: String, told: Callback<bool>) {
    spawn_local(async move {
        let page = fetch(SINGLE).await;
        told.emit(page.is_some());
        if let Some(page) = page {
            save_bytes("slotlab-scorm.zip", &zip(&scorm::package(&title, &run, page)));
        }
    });
}

/// The text of a file of the page's.
async fn fetch(link: &str) -> Option<String> {
    let window = web_sys::window()?;
    let fetch = Reflect::get(&window, &"fetch".into()).ok()?.dyn_into::<Function>().ok()?;
    let answer = fetch.call1(&window, &link.into()).ok()?.dyn_into::<Promise>().ok()?;
    let answer = JsFuture::from(answer).await.ok()?;
    let ok = Reflect::get(&answer, &"ok".into()).ok()?;
    let text = Reflect::get(&answer, &"text".into()).ok()?.dyn_into::<Function>().ok()?;
    let text = text.call0(&answer).ok()?.dyn_into::<Promise>().ok().filter(|_| ok.is_truthy())?;
    JsFuture::from(text).await.ok()?.as_string()
}

/// Calls `then` with what comes of a promise.
fn after(promise: Promise, then: impl FnOnce(Result<JsValue, JsValue>) + 'static) {
    spawn_local(async move { then(JsFuture::from(promise).await) });
}

/// Gives the learner a file.
pub fn save(name: &str, text: &str) {
    // A browser that refuses says so itself.
    let _ = try_save(name, &text.into(), "application/json");
}

/// The same for a picture of this media type.
pub fn save_picture(name: &str, bytes: &[u8], is: &str) {
    let _ = try_save(name, &Uint8Array::from(bytes), is);
}

/// Gives the learner a lab as one file, with the stage as a picture.
pub fn save_lab(name: String, files: Vec<(String, String)>) {
    spawn_local(async move {
        let mut files: Vec<(String, Vec<u8>)> =
            files.into_iter().map(|(path, text)| (path, text.into_bytes())).collect();
        if let Some(drawn) = picture::stage() {
            files.extend(picture::png(&drawn).await.map(|png| ("stage.png".into(), png)));
            files.push(("stage.svg".into(), drawn.into_bytes()));
        }
        // Unpacked beside a project, it lies over nobody's files.
        let folder = name.trim_end_matches(".zip");
        files.iter_mut().for_each(|(path, _)| *path = format!("{folder}/{path}"));
        save_bytes(&name, &zip(&files));
    });
}

/// The same for a file that is no text.
pub fn save_bytes(name: &str, bytes: &[u8]) {
    let _ = try_save(name, &Uint8Array::from(bytes), "application/zip");
}

fn try_save(name: &str, content: &JsValue, is: &str) -> Result<(), JsValue> {
    let kind = BlobPropertyBag::new();
    kind.set_type(is);
    // Whatever the parts are: text and bytes alike.
    let blob = Blob::new_with_str_sequence_and_options(&Array::of1(content), &kind)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let document = web_sys::window().and_then(|window| window.document());
    let anchor = document.ok_or(JsValue::NULL)?.create_element("a")?;
    let anchor: HtmlAnchorElement = anchor.dyn_into()?;
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&url)
}

/// The text that is pasted.
pub fn pasted(event: &Event) -> Option<String> {
    let held =
        Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into::<DataTransfer>().ok()?;
    held.get_data("text").ok()
}

/// Reads files that were chosen, and hands them over with their paths.
pub fn take(files: Option<FileList>, on_msg: Callback<Msg>) {
    let Some(files) = files else { return };
    let files: Vec<File> = (0..files.length()).filter_map(|nth| files.item(nth)).collect();
    spawn_local(async move {
        let mut taken = Taken::default();
        for file in files.iter().filter(|file| !is_noise(&path_of(file))) {
            if taken.count < MOST_FILES {
                taken.read(&path_of(file), file).await;
            }
        }
        taken.hand_over(&on_msg);
    });
}

/// Its name; where a folder was chosen, the way to it as well.
fn path_of(file: &File) -> String {
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok();
    let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
    path.unwrap_or_else(|| file.name())
}

/// The same for what was dropped: files, and folders with all that is in them.
pub fn take_dropped(held: &DataTransfer, on_msg: Callback<Msg>) {
    let items = held.items();
    // The browser forgets them as soon as the event is over.
    let entry = |nth| items.get(nth)?.webkit_get_as_entry().ok()?;
    let entries: Vec<FileSystemEntry> = (0..items.length()).filter_map(entry).collect();
    if entries.is_empty() {
        return take(held.files(), on_msg);
    }
    spawn_local(async move {
        let mut taken = Taken::default();
        let mut rest = VecDeque::from(entries);
        // A folder's entries join the others, so that no folder is too deep, and what lies on top is read first.
        while let Some(entry) = rest.pop_front().filter(|_| taken.count < MOST_FILES) {
            if is_noise(&entry.name()) {
                continue;
            }
            // Chromium has no names for these classes, so that nothing is ever an instance of one.
            if entry.is_directory() {
                rest.extend(inside(entry.unchecked_ref()).await);
            } else {
                let file: &FileSystemFileEntry = entry.unchecked_ref();
                let found = called_back(|hear| file.file_with_callback(hear)).await;
                if let Some(found) = found.and_then(|found| found.dyn_into::<File>().ok()) {
                    taken.read(&entry.full_path(), &found).await;
                }
            }
        }
        taken.hand_over(&on_msg);
    });
}

/// What is in a folder; the browser tells some at a time.
async fn inside(folder: &FileSystemDirectoryEntry) -> Vec<FileSystemEntry> {
    let reader = folder.create_reader();
    let mut all = Vec::new();
    while all.len() < MOST_FILES {
        let some = called_back(|hear| {
            // A folder that cannot be read is empty.
            if reader.read_entries_with_callback(hear).is_err() {
                let _ = hear.call1(&JsValue::NULL, &Array::new());
            }
        });
        let some = some.await.map(|some| Array::from(&some)).unwrap_or_default();
        if some.length() == 0 {
            break;
        }
        all.extend(some.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
    all
}

/// What a function of the old kind tells the callback that it is given.
async fn called_back(mut ask: impl FnMut(&Function)) -> Option<JsValue> {
    JsFuture::from(Promise::new(&mut |resolve, _| ask(&resolve))).await.ok()
}

/// Files on their way into the page.
#[derive(Default)]
struct Taken {
    files: Files,
    count: usize,
    /// Some file was larger than anything here can be.
    too_large: bool,
}

impl Taken {
    async fn read(&mut self, path: &str, file: &File) {
        self.count += 1;
        if (MOST_JSON as f64) < file.size() {
            self.too_large = true;
            return;
        }
        let content = JsFuture::from(file.array_buffer()).await;
        let bytes = content.map(|content| Uint8Array::new(&content).to_vec()).unwrap_or_default();
        let unpacked = bytes.starts_with(b"PK").then(|| unzip(&bytes)).flatten();
        match unpacked {
            Some(files) => files.iter().for_each(|(path, text)| self.files.insert(path, text)),
            // What is no text, as the data of a server, is nothing that somebody could read here.
            None if bytes.contains(&0) => {}
            None => self.files.insert_bytes(path.trim_start_matches('/'), &bytes),
        }
    }
    fn hand_over(self, on_msg: &Callback<Msg>) {
        on_msg.emit(match self.files.is_empty() {
            true if self.too_large => Msg::Fail(Flaw::TooLarge { most: MOST_JSON }),
            true => Msg::Fail(Flaw::NotARun),
            false => Msg::Files(Change::Take(self.files)),
        });
    }
}
