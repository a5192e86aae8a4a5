//! The page's address and its entries in the browser's history.

use js_sys::Array;
use slotlab_seam::msg::class::{ASSIGNMENT, EXERCISE, HAND_IN};
use slotlab_seam::shapes::history::MARK;
use slotlab_seam::wish::Visit;
use wasm_bindgen::JsValue;
use web_sys::{Location, UrlSearchParams};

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

/// The run, exercise, assignment or hand-in in the page's address, if there is one.
pub fn link() -> Option<String> {
    let ours = [MARK, EXERCISE, ASSIGNMENT, HAND_IN];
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
    let address = || address() + &query(hashed_key().map(Option::unwrap_or_default).as_deref());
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

/// None unless the address has `topic=hash`; then its `key`, if it has one.
pub fn hashed_key() -> Option<Option<String>> {
    let pairs = asked();
    let value = |name: &str| pairs.iter().find(|(own, _)| own == name).map(|(_, it)| it.clone());
    (value("topic")? == "hash").then(|| value("key"))
}

/// Puts the hashed key into the address, or takes the topic out of it.
pub fn show_hashed_key(key: Option<&str>) -> Option<()> {
    let history = web_sys::window()?.history().ok()?;
    let url = address() + &query(key) + &location()?.hash().ok()?;
    history.replace_state_with_url(&history.state().ok()?, "", Some(&url)).ok()
}

fn query(hashed_key: Option<&str>) -> String {
    let with_key =
        |key| format!("?topic=hash&key={}", String::from(js_sys::encode_uri_component(key)));
    hashed_key.map(with_key).unwrap_or_default()
}

/// The lab that this step of the browser's history has open.
pub fn lab() -> Option<u64> {
    let state = web_sys::window()?.history().ok()?.state().ok()?;
    state.as_f64().map(|lab| lab as u64)
}
