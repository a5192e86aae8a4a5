//! Fetches files that are published beside the page.

use js_sys::{Function, Promise, Reflect};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::ClassMsg;
use slotlab_protocol::say::Lang;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::Callback;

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

/// The text of a file of the page's.
pub(super) async fn fetch(link: &str) -> Option<String> {
    let window = web_sys::window()?;
    let fetch = Reflect::get(&window, &"fetch".into()).ok()?.dyn_into::<Function>().ok()?;
    let answer = fetch.call1(&window, &link.into()).ok()?.dyn_into::<Promise>().ok()?;
    let answer = JsFuture::from(answer).await.ok()?;
    let ok = Reflect::get(&answer, &"ok".into()).ok()?;
    let text = Reflect::get(&answer, &"text".into()).ok()?.dyn_into::<Function>().ok()?;
    let text = text.call0(&answer).ok()?.dyn_into::<Promise>().ok().filter(|_| ok.is_truthy())?;
    JsFuture::from(text).await.ok()?.as_string()
}
