//! Reads and updates the page's URL and its entries in the browser's history.

use js_sys::Array;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::effect::HistoryUpdate;
use slotlab_ui_protocol::links::{link_in, options, split_fragment, with_short_query};
use slotlab_ui_protocol::view::navigation::{QUERY_NAMES, what_if_option};
use wasm_bindgen::JsValue;
use web_sys::{Location, Url, UrlSearchParams};

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// The page's own URL, without its query and fragment.
pub fn address() -> String {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// The query and the fragment of the page's URL.
fn query_and_fragment() -> (String, String) {
    location().and_then(|it| it.search().ok().zip(it.hash().ok())).unwrap_or_default()
}

/// The options of the page's URL: its query parameters, with the long values that its fragment holds.
pub fn query_parameters() -> Vec<(String, String)> {
    let (query, fragment) = query_and_fragment();
    let query = options(&query, &fragment).join("&");
    let Ok(pairs) = UrlSearchParams::new_with_str(&query) else { return Vec::new() };
    let text = |pair: &Array, nth| pair.get(nth).as_string().unwrap_or_default();
    Array::from(&pairs)
        .iter()
        .map(|pair| Array::from(&pair))
        .map(|pair| (text(&pair, 0), text(&pair, 1)))
        .collect()
}

/// The run, exercise, assignment, hand-in, feedback or challenge in the page's address, if there is one.
pub fn link() -> Option<String> {
    let (query, fragment) = query_and_fragment();
    link_in(&query, &fragment)
}

/// Records the open lab in the browser's history, so that Back and Forward lead to it.
pub fn record_visit(update: &HistoryUpdate, lab: u64) {
    let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else { return };
    let lab = JsValue::from_f64(lab as f64);
    // In a frame, do not add entries to the embedding page's history.
    let is_framed =
        web_sys::window().is_some_and(|window| window.parent().ok().flatten() != Some(window));
    let address = || with_short_query(&(address() + &navigation_query()));
    // If this fails, the old URL only opens the run again on the next load.
    let _ = match update {
        HistoryUpdate::LinkOpened(text) if link().as_ref() == Some(text) => {
            history.replace_state(&lab, "")
        }
        HistoryUpdate::LinkOpened(_) | HistoryUpdate::Push if !is_framed => {
            history.push_state_with_url(&lab, "", Some(&address()))
        }
        HistoryUpdate::LinkOpened(_) | HistoryUpdate::Push | HistoryUpdate::Replace => {
            history.replace_state_with_url(&lab, "", Some(&address()))
        }
    };
}

/// The language that the address names, if Slotlab has it. `language` in www/loader.js must agree.
pub(crate) fn language() -> Option<Lang> {
    let (_, tag) = query_parameters().into_iter().find(|(name, _)| name == "lang")?;
    let tag = tag.to_ascii_lowercase();
    Lang::ALL.into_iter().find(|it| tag.split(['-', '_']).next() == Some(it.tag()))
}

/// Updates the URL's `lang` parameter, if it has one, so that a reload does not undo the visitor's choice of language.
pub(crate) fn show_language(lang: Lang) {
    if language().is_some_and(|it| it != lang)
        && let Some(url) = location().and_then(|it| Url::new(&it.href().ok()?).ok())
    {
        url.search_params().set("lang", lang.tag());
        replace_url(&url.href());
    }
}

/// Replaces the URL's query, keeping the language parameter.
pub fn show_query(query: &str) {
    let separator = if query.is_empty() { '?' } else { '&' };
    let lang = language().map(|it| format!("{separator}lang={}", it.tag())).unwrap_or_default();
    let url =
        with_short_query(&(address() + query + &lang + &split_fragment(&query_and_fragment().1).1));
    replace_url(&url);
}

fn replace_url(url: &str) {
    if let Some(history) = web_sys::window().and_then(|it| it.history().ok())
        && let Ok(state) = history.state()
    {
        _ = history.replace_state_with_url(&state, "", Some(url));
    }
}

/// The part of the address's query that names the topic and the view, with its `?`.
fn navigation_query() -> String {
    let (query, fragment) = query_and_fragment();
    let query = options(&query, &fragment).join("&");
    // Elsewhere `keys` starts a new lab, which a reload must not do again.
    let compares_keys = query.split(['?', '&']).any(|pair| pair == "topic=hash");
    let is_kept = |pair: &&str| {
        pair.split('=').next().is_some_and(|name| {
            QUERY_NAMES.contains(&name)
                || ["client", "client-option", "replay", "teachers", "present", "pin", "lang"]
                    .contains(&name)
                || ["course", "challenges", "lesson", "step", "create", "roles"].contains(&name)
                || ["incident", "runbook"].contains(&name)
                || name == "keys" && compares_keys
                || what_if_option(name).is_some()
        })
    };
    let pairs: Vec<&str> = query.trim_start_matches('?').split('&').filter(is_kept).collect();
    if pairs.is_empty() { String::new() } else { format!("?{}", pairs.join("&")) }
}

/// The ID of the lab that is open in the current history entry.
pub fn lab() -> Option<u64> {
    let state = web_sys::window()?.history().ok()?.state().ok()?;
    state.as_f64().map(|lab| lab as u64)
}
