//! Reads files and folders that were chosen or dropped, and sends them to the engine as uploads.

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use slotlab_common::model::files::{UploadBatch, UploadError, is_ignored, set_cp949_decoder};
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::{unpack, workbook};
use std::collections::VecDeque;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
};
use yew::Callback;

#[wasm_bindgen(raw_module = "../www/workbook.js")]
extern "C" {
    #[wasm_bindgen(js_name = readSheets)]
    fn read_sheets(bytes: &Uint8Array) -> Promise;
}

/// Reads chosen files, and sends them with their paths to `dispatch`.
pub fn upload_chosen(files: Option<FileList>, dispatch: Callback<Message>) {
    // The list is empty when the user cancels the dialog.
    let Some(files) = files.filter(|files| 0 < files.length()) else { return };
    let files: Vec<File> = (0..files.length()).filter_map(|nth| files.item(nth)).collect();
    spawn_local(async move {
        let mut batch = new_batch();
        for file in &files {
            read(&mut batch, &path_of(file), file).await;
        }
        dispatch.emit(Message::Project(ProjectMessage::Uploads(batch.finish())));
    });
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
        let mut batch = new_batch();
        let mut queue = VecDeque::from(entries);
        // Traverse breadth first with a queue, so that depth is no problem and top-level files are read first.
        while let Some(entry) = queue.pop_front().filter(|_| !batch.is_full()) {
            let path = entry.full_path();
            let path = path.trim_start_matches('/');
            if is_ignored(path) {
                continue;
            }
            // Chromium does not expose these classes by name, so `instanceof` checks fail and the casts are unchecked.
            if entry.is_directory() {
                match children(entry.unchecked_ref()).await {
                    Ok(children) => queue.extend(children),
                    Err(_) => batch.reject(path, UploadError::Unreadable),
                }
            } else {
                let entry: &FileSystemFileEntry = entry.unchecked_ref();
                let file =
                    await_callback(|ok, fail| entry.file_with_callback_and_callback(ok, fail));
                match file.await {
                    Ok(file) => read(&mut batch, path, file.unchecked_ref()).await,
                    Err(_) => batch.reject(path, UploadError::Unreadable),
                }
            }
        }
        dispatch.emit(Message::Project(ProjectMessage::Uploads(batch.finish())));
    });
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

async fn read(batch: &mut UploadBatch, path: &str, file: &File) {
    if !batch.admit(path, file.size() as u64) {
        return;
    }
    let Ok(content) = JsFuture::from(file.array_buffer()).await else {
        return batch.reject(path, UploadError::Unreadable);
    };
    let content = Uint8Array::new(&content);
    let bytes = content.to_vec();
    batch.modified = Some(file.last_modified() as u64);
    if !workbook::is_workbook(path, &bytes) {
        return batch.add(path, &bytes);
    }
    let sheets = match JsFuture::from(read_sheets(&content)).await {
        Ok(result) => unpack(&Uint8Array::new(&result).to_vec()),
        Err(_) => Err(UploadError::ReaderUnavailable),
    };
    workbook::add_sheets(batch, path, sheets);
}

fn new_batch() -> UploadBatch {
    set_cp949_decoder(|bytes| {
        browser_cp949(bytes).unwrap_or_else(|| String::from_utf8_lossy(bytes).into_owned())
    });
    UploadBatch::default()
}

/// `new TextDecoder('euc-kr').decode(bytes)`: the Encoding Standard's EUC-KR is CP949.
fn browser_cp949(bytes: &[u8]) -> Option<String> {
    let method = |object: &JsValue, name: &str| -> Option<Function> {
        Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
    };
    let class = method(&web_sys::window()?.into(), "TextDecoder")?;
    let decoder = Reflect::construct(&class, &Array::of1(&"euc-kr".into())).ok()?;
    method(&decoder, "decode")?.call1(&decoder, &Uint8Array::from(bytes)).ok()?.as_string()
}
