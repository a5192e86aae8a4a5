//! Reads files and folders that were chosen or dropped, and sends them to the engine as uploads.
//!
//! Their bytes go to another program, `crates/upload-reader`, which is downloaded for the first file.

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use slotlab_common::model::files::{Upload, UploadError, is_ignored};
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::unpack;
use std::collections::VecDeque;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
};
use yew::Callback;

#[wasm_bindgen(raw_module = "../www/upload-reader.js")]
extern "C" {
    #[wasm_bindgen(js_name = newBatch)]
    fn new_batch() -> Promise;
    /// The zip in an article's `load` request, if it has one.
    #[wasm_bindgen(js_name = sourceZip)]
    pub fn source_zip(request: &str) -> Option<File>;
}

#[wasm_bindgen]
extern "C" {
    /// The class in `crates/upload-reader/src/main.rs`. A method throws if that program runs out of memory.
    type Batch;
    #[wasm_bindgen(method, catch)]
    fn admit(this: &Batch, path: &str, size: f64) -> Result<bool, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn add(this: &Batch, path: &str, bytes: &Uint8Array, modified: f64) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch)]
    fn reject(this: &Batch, path: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = isFull)]
    fn is_full(this: &Batch) -> Result<bool, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn finish(this: &Batch) -> Result<Uint8Array, JsValue>;
}

/// Reads chosen files, and sends them with their paths to `dispatch`.
pub fn upload_chosen(files: Option<FileList>, dispatch: Callback<Message>) {
    // The list is empty when the user cancels the dialog.
    let Some(files) = files.filter(|files| 0 < files.length()) else { return };
    let files: Vec<File> = (0..files.length()).filter_map(|nth| files.item(nth)).collect();
    spawn_local(async move {
        dispatch.emit(Message::Project(ProjectMessage::Uploads(read_files(&files).await)));
    });
}

/// The uploads in these files.
pub async fn read_files(files: &[File]) -> Vec<Upload> {
    let add_all = async |batch: &Batch| {
        for file in files {
            add_file(batch, &path_of(file), file).await?;
        }
        Ok(())
    };
    read_batch(files.iter().map(path_of).collect(), add_all).await
}

/// The uploads that `fill` adds to a new batch. If the reader fails, each of the `paths` gets the reason.
async fn read_batch(
    paths: Vec<String>,
    fill: impl AsyncFnOnce(&Batch) -> Result<(), JsValue>,
) -> Vec<Upload> {
    let error = match JsFuture::from(new_batch()).await.map(JsCast::unchecked_into::<Batch>) {
        Ok(batch) => match fill(&batch).await.and_then(|()| batch.finish()) {
            Ok(uploads) => return unpack(&uploads.to_vec()),
            Err(_) => UploadError::Unreadable,
        },
        Err(_) => UploadError::ReaderUnavailable,
    };
    let paths = paths.into_iter().filter(|path| !is_ignored(path));
    paths.map(|path| Upload::of_error(path, error.clone())).collect()
}

/// The file's name, or its relative path if a folder was chosen.
fn path_of(file: &File) -> String {
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok();
    let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
    path.unwrap_or_else(|| file.name())
}

/// Reads dropped files and folders recursively, and sends them to `dispatch`.
pub fn upload_dropped(dropped: &DataTransfer, dispatch: Callback<Message>) {
    let items = dropped.items();
    // Get the entries now, because the browser discards the items when the event handler returns.
    let entry = |nth| items.get(nth)?.webkit_get_as_entry().ok()?;
    let entries: Vec<FileSystemEntry> = (0..items.length()).filter_map(entry).collect();
    if entries.is_empty() {
        return upload_chosen(dropped.files(), dispatch);
    }
    spawn_local(async move {
        let paths = entries.iter().map(FileSystemEntry::name).collect();
        let uploads = read_batch(paths, async |batch| add_entries(batch, entries).await).await;
        dispatch.emit(Message::Project(ProjectMessage::Uploads(uploads)));
    });
}

async fn add_entries(batch: &Batch, entries: Vec<FileSystemEntry>) -> Result<(), JsValue> {
    let mut queue = VecDeque::from(entries);
    // Traverse breadth first with a queue, so that depth is no problem and top-level files are read first.
    while let Some(entry) = queue.pop_front()
        && !batch.is_full()?
    {
        let path = entry.full_path();
        let path = path.trim_start_matches('/');
        if is_ignored(path) {
            continue;
        }
        // Chromium does not expose these classes by name, so `instanceof` checks fail and the casts are unchecked.
        if entry.is_directory() {
            match children(entry.unchecked_ref()).await {
                Ok(children) => queue.extend(children),
                Err(_) => batch.reject(path)?,
            }
        } else {
            let entry: &FileSystemFileEntry = entry.unchecked_ref();
            match await_callback(|ok, fail| entry.file_with_callback_and_callback(ok, fail)).await {
                Ok(file) => add_file(batch, path, file.unchecked_ref()).await?,
                Err(_) => batch.reject(path)?,
            }
        }
    }
    Ok(())
}

/// The entries of a folder; the browser returns some at a time.
async fn children(folder: &FileSystemDirectoryEntry) -> Result<Vec<FileSystemEntry>, JsValue> {
    let reader = folder.create_reader();
    let mut entries = Vec::new();
    loop {
        let chunk = await_callback(|ok, fail| {
            if let Err(error) = reader.read_entries_with_callback_and_callback(ok, fail) {
                let _ = fail.call1(&JsValue::NULL, &error);
            }
        });
        let chunk = Array::from(&chunk.await?);
        if chunk.length() == 0 {
            return Ok(entries);
        }
        entries.extend(chunk.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
}

/// The result of a function that takes a success and an error callback.
async fn await_callback(mut call: impl FnMut(&Function, &Function)) -> Result<JsValue, JsValue> {
    JsFuture::from(Promise::new(&mut |resolve, reject| call(&resolve, &reject))).await
}

async fn add_file(batch: &Batch, path: &str, file: &File) -> Result<(), JsValue> {
    if !batch.admit(path, file.size())? {
        return Ok(());
    }
    match JsFuture::from(file.array_buffer()).await {
        Ok(content) => batch.add(path, &Uint8Array::new(&content), file.last_modified()),
        Err(_) => batch.reject(path),
    }
}
