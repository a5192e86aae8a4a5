//! The buttons that download Slotlab itself: as one HTML file to open from disk, or as a zip for a web server.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::connection::offer_sibling;
use slotlab_ui_kit::connection::single_file_url;
use slotlab_ui_kit::transfer::SINGLE_FILE_NAME;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The zip of the site, which `xtask/src/build/site_zip.rs` writes beside `index.html`.
const SITE_ZIP: &str = "slotlab-site.zip";

#[derive(Properties, PartialEq)]
pub(crate) struct DownloadsProps {
    pub(crate) lang: Lang,
}

/// The download section. Nothing is fetched until a button is pressed. The single-file `slotlab.html` has no site
/// beside it, so it offers only itself.
#[component]
pub(crate) fn Downloads(&DownloadsProps { lang }: &DownloadsProps) -> Html {
    let missing = use_state_eq(|| None::<&str>);
    let offer = |file: &'static str, label: &str, description: &str| {
        let missing = missing.setter();
        let onclick = move |_| {
            let missing = missing.clone();
            spawn_local(async move { missing.set((!offer_sibling(file).await).then_some(file)) });
        };
        html! { <p class="row-of"><button class="btn" {onclick}>{ word(lang, label) }</button><span class="sec">{ word(lang, description) }</span></p> }
    };
    let is_site = !cfg!(target_arch = "wasm32") || single_file_url().is_none();
    html! {
        <section class="downloads">
            <h2>{ word(lang, "download-title") }</h2>
            { offer(SINGLE_FILE_NAME, "classroom-file", "classroom-file-says") }
            if is_site { { offer(SITE_ZIP, "download-site", "download-site-says") } }
            if let Some(file) = *missing { <p role="alert">{ text(lang, "download-missing", &[("file", file.into())]) }</p> }
        </section>
    }
}
