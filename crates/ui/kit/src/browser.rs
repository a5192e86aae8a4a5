//! Access to the browser: storage, user preferences, element sizes, focus and scrolling. The session's effects are
//! carried out with these functions.
//!
//! Storage may be forbidden or full; the page then still works and reports that once. Keys begin with `slotlab.`, as
//! `www/boot.js` expects. The session decides what to store.

use crate::resume::{resumed_lab, saved_lab};
use crate::transfer;
use js_sys::{Function, Reflect};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::console::HEIGHT;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use slotlab_ui_protocol::page::{Page, Theme};
use slotlab_ui_protocol::storage::{StorageBackend, checksum};
use slotlab_ui_protocol::update::EmbedWork;
use slotlab_ui_protocol::view::point::Point;
use std::collections::BTreeMap;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, Storage, StorageEvent, Window};
use yew::NodeRef;

/// The prefix of all of Slotlab's storage keys.
const KEY_PREFIX: &str = "slotlab.";

fn window() -> Option<Window> {
    web_sys::window()
}

fn document() -> Option<Document> {
    window()?.document()
}

/// `localStorage`. Some browsers throw on merely accessing it.
fn local_storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}

/// `sessionStorage`, which belongs to this window and lasts until it is closed.
fn session_storage() -> Option<Storage> {
    window()?.session_storage().ok()?
}

/// Reads Slotlab's stored values, and the URL and date that the session starts from.
pub fn load_browser_state() -> BrowserState {
    let (lab, article) = (transfer::lab(), Article::read(&transfer::query_parameters()));
    let mut local_entries = read_entries(local_storage());
    // The address's language counts as chosen for this visit, and is not stored.
    local_entries.extend(
        transfer::language()
            .filter(|_| article.is_none())
            .map(|it| ("lang".into(), it.tag().into())),
    );
    let mut session_entries = read_entries(session_storage());
    session_entries.extend(saved_lab().map(|it| (EmbedWork::SAVED_KEY.into(), it)));
    session_entries.extend(resumed_lab().map(|it| (EmbedWork::RESUMED_KEY.into(), it)));
    BrowserState {
        local_storage: local_entries,
        session_storage: session_entries,
        lab,
        link: transfer::link().filter(|_| lab.is_none() || article.is_some()),
        article,
        date: js_sys::Date::now() as u64,
        tab_id: (js_sys::Math::random() * (1u64 << 53) as f64) as u64,
        build: build(),
    }
}

/// The checksum of the page's list of scripts, programs and texts, whose names contain the hashes of their content.
fn build() -> Option<u64> {
    let files = document()?.get_element_by_id("file-list")?.text_content()?;
    files.contains(".wasm").then(|| checksum(&files))
}

fn read_entries(storage: Option<Storage>) -> BTreeMap<String, String> {
    let Some(storage) = storage else { return BTreeMap::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?);
    let entries = keys.filter_map(|key| {
        let value = storage.get_item(&key).ok()??;
        Some((key.strip_prefix(KEY_PREFIX)?.to_owned(), value))
    });
    entries.gather()
}

/// `localStorage`.
struct LocalStorage(Storage);

impl StorageBackend for LocalStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.0.get_item(&format!("{KEY_PREFIX}{key}")).ok()?
    }
    fn set(&mut self, key: &str, value: &str) -> bool {
        set_or_remove(Some(self.0.clone()), key, Some(value))
    }
    fn remove(&mut self, key: &str) {
        set_or_remove(Some(self.0.clone()), key, None);
    }
}

/// Carries out a storage effect. Returns a message if that failed, or if the session asked for a confirmation.
pub fn store(effect: Effect) -> Option<Message> {
    let succeeded = match &effect {
        Effect::SetPreference { key, value } => local_storage()
            .is_some_and(|storage| LocalStorage(storage).set_evicting_cache(key, value)),
        Effect::RemovePreference(key) => set_or_remove(local_storage(), key, None),
        Effect::SetTabValue { key, value } => {
            set_or_remove(session_storage(), key, value.as_deref())
        }
        Effect::Store(write) => {
            local_storage().is_some_and(|storage| write.apply(&mut LocalStorage(storage)))
        }
        _ => true,
    };
    match effect {
        Effect::Store(write) if succeeded => {
            write.confirm.then_some(Message::Storage(StorageMessage::Saved(write.key)))
        }
        effect => (!succeeded).then(|| {
            Message::Browser(BrowserMessage::SaveFailed {
                effect,
                is_full: local_storage().is_some(),
            })
        }),
    }
}

/// Opens an address in a new window. A browser that blocks this tells the user itself.
pub fn open_window(address: &str) {
    _ = window().map(|window| window.open_with_url_and_target(address, "_blank"));
}

/// Whether the event being handled is an `input` event, that is, a change to a field's text.
pub fn is_input() -> bool {
    let event = window().and_then(|window| window.event().dyn_into::<web_sys::Event>().ok());
    event.is_some_and(|event| event.type_() == "input")
}

/// Scrolls the text beside the stage and the node's panel to the top.
pub fn scroll_panels_to_top() {
    let columns = document().and_then(|document| {
        document
            .query_selector_all(".lead, .card-body, .insp, .lesson-body, .lesson-text, .task-brief")
            .ok()
    });
    let Some(columns) = columns else { return };
    let all = (0..columns.length()).filter_map(|nth| columns.item(nth)?.dyn_into::<Element>().ok());
    all.for_each(|column| column.set_scroll_top(0));
}

/// The message for a change that another window made to `localStorage`.
pub fn storage_event_message(event: &StorageEvent) -> Option<Message> {
    let key = event.key()?.strip_prefix(KEY_PREFIX)?.to_owned();
    let is_local = event.storage_area().is_some_and(|area| Some(area) == local_storage());
    is_local
        .then(|| Message::Browser(BrowserMessage::StorageChanged { key, value: event.new_value() }))
}

/// Whether the page is in a frame that does not have the focus. It must then not move the focus or scroll the article.
pub fn is_unfocused_frame() -> bool {
    let is_framed = window().is_some_and(|window| window.top().ok().flatten() != Some(window));
    is_framed && document().is_some_and(|document| document.has_focus() == Ok(false))
}

/// Whether the page is hidden.
pub fn is_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

/// Stores or removes a value. Returns false if the storage is forbidden or full.
fn set_or_remove(storage: Option<Storage>, key: &str, value: Option<&str>) -> bool {
    let Some(storage) = storage else { return false };
    let key = format!("{KEY_PREFIX}{key}");
    match value {
        Some(value) => storage.set_item(&key, value),
        None => storage.remove_item(&key),
    }
    .is_ok()
}

/// The page's initial state. Language and theme are the user's stored choices, or else the browser's preferences.
pub fn initial_page(browser_state: &BrowserState) -> Page {
    let language = || window().and_then(|window| window.navigator().language());
    let lang = browser_state.local_storage.get("lang").cloned().or_else(language);
    let lang = lang.map(|tag| Lang::of_tag(&tag)).unwrap_or_default();
    let theme = match browser_state.local_storage.get("theme").map(String::as_str) {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ if matches_media("(prefers-color-scheme: light)") => Theme::Light,
        _ => Theme::Dark,
    };
    let prefers_reduced_motion = matches_media("(prefers-reduced-motion: reduce)");
    let page = Page {
        lang,
        theme,
        prefers_reduced_motion,
        address: transfer::address(),
        ..Page::default()
    };
    let height = browser_state.local_storage.get(HEIGHT).and_then(|height| height.parse().ok());
    let page = Page { console_height: height.unwrap_or(page.console_height), ..page };
    match &browser_state.article {
        Some(article) => article.apply_to_page(page),
        None => page,
    }
}

/// Whether the page is not in a frame and has a precise pointer, so that no on-screen keyboard would cover it.
pub fn is_desktop() -> bool {
    let Some(window) = window() else { return false };
    let is_framed = window.top().ok().flatten().is_none_or(|top| top != window);
    !is_framed && matches_media("(pointer: fine)")
}

/// Whether a media query holds.
pub fn matches_media(query_text: &str) -> bool {
    let query = window().and_then(|window| window.match_media(query_text).ok()?);
    query.is_some_and(|query| query.matches())
}

/// Sets the document's language, theme and title.
pub fn apply_to_document(lang: Lang, theme: Theme) {
    transfer::show_language(lang);
    if let Some(document) = document() {
        document.set_title(&word(lang, "page-title"));
    }
    let Some(root) = document().and_then(|document| document.document_element()) else { return };
    // Setting these two attributes cannot fail.
    let _ = root.set_attribute("lang", lang.tag());
    let _ = root.set_attribute("data-theme", theme.name());
}

/// The sizes of the window, of the stage and of the timeline's track.
pub fn sizes(stage: &NodeRef, track: &NodeRef) -> Option<Message> {
    let side = |value: Result<wasm_bindgen::JsValue, _>| value.ok().and_then(|v| v.as_f64());
    let window = window()?;
    let window = (side(window.inner_width())?, side(window.inner_height())?);
    // Use the unscaled size, because a presentation draws the stage enlarged.
    let stage = stage.cast::<Element>()?;
    let stage = (f64::from(stage.client_width()), f64::from(stage.client_height()));
    // A lesson may have no timeline.
    let track = track.cast::<Element>().map_or(stage.0, |it| it.get_bounding_client_rect().width());
    Some(Message::Browser(BrowserMessage::Resized { window, stage, track }))
}

/// Converts a pointer position to the coordinates of an element that is `width` units wide, however it is scaled.
pub fn point_on(element: &NodeRef, width: f64, x: i32, y: i32) -> Point {
    let Some(element) = element.cast::<Element>() else { return Point::default() };
    let frame = element.get_bounding_client_rect();
    let scale = if 0.0 < frame.width() { width / frame.width() } else { 1.0 };
    let to_local = |at: i32, from: f64| (f64::from(at) - from) * scale;
    Point { x: to_local(x, frame.left()), y: to_local(y, frame.top()) }
}

/// The wall clock in microseconds.
pub fn wall_clock_micros() -> Option<u64> {
    let millis = window()?.performance()?.now();
    Some((millis * 1000.0) as u64)
}

/// The name of the node that has the focus, if one has.
pub fn node_in_focus() -> Option<String> {
    document()?.active_element()?.get_attribute("data-node")
}

/// Focuses the node with this name, unless the focus has moved to something else meanwhile.
pub fn focus_node(name: &str) {
    let Some(document) = document() else { return };
    let active = document.active_element();
    let is_focus_free = active.is_none_or(|active| {
        active.tag_name() == "BODY" || active.closest(".menu").is_ok_and(|menu| menu.is_some())
    });
    let Ok(nodes) = document.query_selector_all("[data-node]") else { return };
    let all = (0..nodes.length()).filter_map(|nth| nodes.item(nth)?.dyn_into::<Element>().ok());
    let has_name = |node: &Element| node.get_attribute("data-node").as_deref() == Some(name);
    if let Some(node) = all.into_iter().find(has_name).filter(|_| is_focus_free) {
        // An SVG element is not an `HtmlElement`, but has the same `focus` method.
        let _ = node.unchecked_into::<HtmlElement>().focus();
    }
}

/// Carries out an effect that moves the focus or scrolls.
pub fn apply_focus_effect(effect: &Effect) {
    match effect {
        _ if is_unfocused_frame() => {}
        // A focused node is already on the stage, so it keeps the focus.
        Effect::Focus("stage") if node_in_focus().is_some() => {}
        Effect::Focus(id) => focus(id),
        Effect::Select(id) => select(id),
        Effect::ScrollIntoView(id) => reveal_element(id, false),
        Effect::ScrollToTop(id) => reveal_element(id, true),
        Effect::FocusNode if node_in_focus().is_none() => focus_first_node(),
        _ => {}
    }
}

/// Scrolls an element into view, or to the top, and focuses it if the focus was lost or scrolled out of view.
fn reveal_element(id: &str, at_top: bool) {
    scroll_to(id, at_top);
    // The button that was pressed is gone or out of view.
    if focus_matches("body") || is_focus_scrolled_away().unwrap_or(false) {
        focus(id);
        // Focusing may have scrolled the page.
        scroll_to(id, at_top);
    }
}

fn is_focus_scrolled_away() -> Option<bool> {
    let active = document()?.active_element().filter(|_| !is_typing())?;
    let column_rect =
        active.closest(".lead, .desk, .lesson-text").ok()??.get_bounding_client_rect();
    let focused_rect = active.get_bounding_client_rect();
    Some(column_rect.bottom() <= focused_rect.top() || focused_rect.bottom() <= column_rect.top())
}

/// Scrolls to the element with this id, and leaves the focus alone.
pub fn scroll_to(id: &str, at_top: bool) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        // `scrollIntoView` would also scroll an article that embeds the page.
        if !matches!(element.closest(".framed .lead, .lesson-body"), Ok(Some(_))) {
            return element.scroll_into_view_with_bool(at_top);
        }
        let columns = [".lead, .lesson-text", ".lesson-body"];
        for column in columns.into_iter().filter_map(|it| element.closest(it).ok()?) {
            let (it, column_rect) =
                (element.get_bounding_client_rect(), column.get_bounding_client_rect());
            let top_margin = if at_top { 8.0 } else { column_rect.height() / 4.0 };
            column.scroll_by_with_x_and_y(0.0, it.top() - column_rect.top() - top_margin);
        }
    }
}

/// Gives the focus to a node: one that is pressed, the selected one, or the first along the ring.
fn focus_first_node() {
    const FIRST: [&str; 3] =
        ["[data-node][aria-pressed=true]", "[data-node]:has(.sel)", "[data-node]"];
    let find = |selector: &&str| document()?.query_selector(selector).ok()?;
    if let Some(node) = FIRST.iter().find_map(find) {
        // An SVG element is not an `HtmlElement`, but has the same `focus` method.
        let _ = node.unchecked_into::<HtmlElement>().focus();
    }
}

/// Whether the focused element matches the CSS `selector`.
pub fn focus_matches(selector: &str) -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| element.matches(selector).unwrap_or(false))
}

/// Whether a click came from a finger.
pub fn is_touch(event: &web_sys::MouseEvent) -> bool {
    let pointer = event.dyn_ref::<web_sys::PointerEvent>();
    pointer.is_some_and(|pointer| pointer.pointer_type() == "touch")
}

/// Whether the focus is in a form field, so that key events belong to it rather than to the page.
pub fn is_typing() -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| {
        matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT")
    })
}

/// Whether the focus is in a text field with text in it.
pub fn has_typed_text() -> bool {
    use wasm_bindgen::JsCast;
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| match element.dyn_ref::<web_sys::HtmlTextAreaElement>() {
        Some(field) => !field.value().is_empty(),
        None => element.dyn_ref::<web_sys::HtmlInputElement>().is_some_and(|field| {
            !matches!(&*field.type_(), "range" | "radio") && !field.value().is_empty()
        }),
    })
}

/// Whether the focused element answers to Space and Enter itself.
pub fn is_button_focused() -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| {
        element.tag_name() == "BUTTON" || element.get_attribute("role").as_deref() == Some("button")
    })
}

/// Puts the focus on the element with this id.
pub fn focus(id: &str) {
    focus_on(&format!("#{id}"));
}

fn select(id: &str) {
    focus(id);
    let Some(element) = document().and_then(|it| it.get_element_by_id(id)) else { return };
    if let Some(field) = element.dyn_ref::<web_sys::HtmlInputElement>() {
        field.select();
    } else if let Some(field) = element.dyn_ref::<web_sys::HtmlTextAreaElement>() {
        field.select();
    }
}

/// Focuses the first element that matches the CSS `selector`.
pub fn focus_on(selector: &str) {
    let element = document().and_then(|document| document.query_selector(selector).ok()?);
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // A hidden element cannot be focused, which is harmless.
        let _ = element.focus();
    }
}

/// Scrolls to the beginning of a section and focuses it.
pub fn scroll_and_focus(part: &NodeRef) {
    if let Some(part) = part.cast::<web_sys::HtmlElement>() {
        part.scroll_into_view();
        // The section is visible even if focusing fails.
        let _ = part.focus();
    }
}

/// Inserts text into the focused field, replacing its selection, in a way that the browser's own undo records. Returns
/// false if this browser cannot do that.
pub fn type_text(text: &str) -> bool {
    let Some(document) = document() else { return false };
    // `execCommand` is deprecated, but undo records no other edit by a script. An empty text deletes the selection.
    let (name, text) = if text.is_empty() { ("delete", "") } else { ("insertText", text) };
    let exec_command = Reflect::get(&document, &"execCommand".into()).ok();
    let exec_command =
        exec_command.and_then(|exec_command| exec_command.dyn_into::<Function>().ok());
    let result = exec_command
        .and_then(|it| it.call3(&document, &name.into(), &false.into(), &text.into()).ok());
    result.is_some_and(|result| result.is_truthy())
}

/// Whether a click hit no interactive element and selected no text.
pub fn is_background_click(event: &web_sys::MouseEvent) -> bool {
    use wasm_bindgen::JsCast;
    const ACTIVE: &str = "button, select, input, a, [role=separator]";
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let is_interactive =
        target.is_some_and(|target| target.closest(ACTIVE).is_ok_and(|it| it.is_some()));
    let selection = window().and_then(|window| window.get_selection().ok()?);
    !is_interactive && selection.is_none_or(|selection| selection.is_collapsed())
}

/// Sets an element's height in pixels. The content security policy forbids `style` attributes, but a script may set a
/// style.
pub fn set_height(element: &NodeRef, height: f64) {
    if let Some(element) = element.cast::<web_sys::HtmlElement>() {
        // Setting a length cannot fail.
        let _ = element.style().set_property("height", &format!("{height:.0}px"));
    }
}
