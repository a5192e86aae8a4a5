//! Fetches the lessons.

use crate::connection::download_text;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// Fetches the lessons in a language.
pub fn fetch_lessons(lang: Lang, dispatch: Callback<Message>) {
    spawn_local(async move {
        let text = download_text(&format!("lessons-{}", lang.tag())).await;
        dispatch.emit(Message::Lessons(LessonsMessage::Fetched(lang, text)));
    });
}
