//! Asks the browser not to evict this site's saved data.

use js_sys::{Function, Promise, Reflect};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::Callback;

/// Requests persistent storage, and reports whether it was granted.
pub fn request_persistence(dispatch: Callback<Message>) {
    let Some(request) = call_storage_manager("persist") else { return };
    spawn_local(async move {
        let granted = JsFuture::from(request).await.is_ok_and(|answer| answer.is_truthy());
        dispatch.emit(Message::Storage(StorageMessage::Persistent(granted)));
    });
}

/// Reports persistent storage that was granted on an earlier visit. It never shows a prompt.
pub fn check_persistence(dispatch: Callback<Message>) {
    let Some(query) = call_storage_manager("persisted") else { return };
    spawn_local(async move {
        if JsFuture::from(query).await.is_ok_and(|answer| answer.is_truthy()) {
            dispatch.emit(Message::Storage(StorageMessage::Persistent(true)));
        }
    });
}

/// None where there is no `navigator.storage`, as on a page without TLS.
fn call_storage_manager(method: &str) -> Option<Promise> {
    let manager = Reflect::get(&web_sys::window()?.navigator(), &"storage".into()).ok()?;
    let method: Function = Reflect::get(&manager, &method.into()).ok()?.dyn_into().ok()?;
    method.call0(&manager).ok()?.dyn_into().ok()
}
