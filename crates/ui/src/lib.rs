//! The page: Yew components that arrange a finished view and send messages. Only the packages in `crates/ui/` know a browser.
//!
//! Here is what puts them together. `stage`, `story`, `panels` and `dialogs` know `kit` and not each other, so a change in
//! one has only that and this compiled again: the compiler expands every `html!` of a package each time.
//!
//! Absent: meaning. What a thing is called, whether a button works and why not, is decided in `view`.

pub use compat::screen;
use slotlab_ui_dialogs::{author, classroom, exercise, explanation, ledger, opening, paste, share};
use slotlab_ui_kit::internal::connection;
use slotlab_ui_kit::{browser, keyboard, term, transfer};
pub use slotlab_ui_kit::{parts, shared};
use slotlab_ui_panels::{console, key_list};
pub use slotlab_ui_panels::{indent, rail};
pub use slotlab_ui_stage::still;
use slotlab_ui_stage::{diagram, embed, key_marks, menu, stage, traffic};
use slotlab_ui_story::{create_steps, navigation, status, timeline};

mod app;
mod compat;
mod events;
mod incremental_render;
mod layout;
mod panic;
pub mod port;
mod sizes;
mod warm_up;

/// Shows the page in `<div id="app">` and keeps it alive. The panel of `www/broken.js` lies beside it.
pub fn mount() {
    panic::report_to_the_page();
    let root = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.get_element_by_id("app"))
        .expect("index.html has an element with the id app");
    slotlab_protocol::say::fetch_with(connection::text);
    yew::Renderer::<app::App>::with_root(root).render();
    gloo_timers::callback::Timeout::new(0, || _ = warm_up::render_recorded_update()).forget();
}
