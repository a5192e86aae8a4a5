//! The page: Yew components that arrange a finished view and send messages. Only this crate knows a browser.
//!
//! Absent: meaning. What a thing is called, whether a button works and why not, is decided in `view`.

mod app;
pub mod author;
mod browser;
mod carry;
pub mod chapters;
pub mod choose;
pub mod class;
pub mod console;
pub mod deeds;
pub mod desk;
mod develop;
pub mod dialog;
pub mod disc;
pub mod drill;
pub mod editor;
pub mod embed;
mod events;
pub mod exercise;
pub mod files;
mod focus;
pub mod glyph;
pub mod hand;
pub mod help;
pub mod icon;
pub mod indent;
mod input;
pub mod inspector;
pub mod keyboard;
pub mod keys;
pub mod label;
pub mod lanes;
pub mod lead;
pub mod ledger;
pub mod legend;
pub mod lines;
pub mod loupe;
pub mod map;
pub mod menu;
pub mod more;
pub mod name_field;
pub mod opening;
pub mod packed;
pub mod packet_menu;
pub mod packets;
mod panic;
pub mod partition;
pub mod parts;
pub mod paste;
pub mod picker;
mod picture;
mod pieces;
pub mod place;
pub mod pointed;
pub mod port;
pub mod prompt;
pub mod rail;
mod rehearsal;
pub mod runs;
pub mod screen;
pub mod share;
pub mod shared;
pub mod shelf;
pub mod speed;
pub mod splitter;
pub mod stage;
pub mod status;
pub mod steps;
pub mod still;
pub mod story_card;
pub mod symbol;
pub mod telling;
pub mod term;
mod term_card;
pub mod timeline;
pub mod tip;
pub mod toast;
pub mod tools;
pub mod top;
pub mod track;
mod traffic;
pub mod transport;
pub mod ways;
mod wire;
pub mod writes;

/// Shows the page in `<div id="app">` and keeps it alive. The panel of `www/broken.js` lies beside it.
pub fn mount() {
    panic::report_to_the_page();
    let root = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.get_element_by_id("app"))
        .expect("index.html has an element with the id app");
    slotlab_seam::say::fetch_with(wire::text);
    yew::Renderer::<app::App>::with_root(root).render();
    gloo_timers::callback::Timeout::new(0, || _ = rehearsal::play()).forget();
}
