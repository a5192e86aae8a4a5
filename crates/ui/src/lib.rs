//! The web page: Yew components that lay out a finished view and send messages. Only the packages in `crates/ui/` use
//! browser APIs.
//!
//! This crate assembles the others. `stage`, `story`, `panels` and `dialogs` depend on `kit` but not on each other, so
//! a change in one recompiles only that package and this one. That matters because the compiler expands every `html!`
//! of a package on each build.
//!
//! Labels, and whether a button is enabled and why, are decided in `view`.

mod app;
mod events;
mod history;
mod incremental_render;
pub mod layout;
mod panic;
mod port;
mod sizes;
mod warm_up;

/// Mounts the page in `<div id="app">`. The error panel of `www/broken.js` is outside that element.
pub fn mount() {
    panic::report_to_the_page();
    let root = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.get_element_by_id("app"))
        .expect("index.html has an element with the id app");
    slotlab_common::i18n::set_fetcher(slotlab_ui_kit::connection::text);
    yew::Renderer::<app::App>::with_root(root).render();
    gloo_timers::callback::Timeout::new(0, warm_up::render_recorded_update).forget();
}
