//! The console's two parts, for a layout that places them apart. No part of the API.

use super::{ConsoleViewProps, PanelView, focus_prompt};
use crate::browser;
use crate::prompt::Prompt;
use slotlab_protocol::say::word;
use web_sys::Element;
use yew::prelude::*;

/// The panel with the output.
#[component]
pub fn ConsoleOutput(ConsoleViewProps { console, lang, on_msg }: &ConsoleViewProps) -> Html {
    html! { <div class="con" onclick={focus_prompt}><PanelView {console} lang={*lang} {on_msg} /></div> }
}

/// The prompt row.
#[component]
pub fn ConsolePrompt(ConsoleViewProps { console, lang, on_msg }: &ConsoleViewProps) -> Html {
    html! {
        <section class="con" aria-label={word(*lang, "console")} onclick={focus_prompt} onmousedown={keep_focus}>
            <Prompt {console} lang={*lang} {on_msg} />
        </section>
    }
}

/// On a phone the row collapses when its field loses the focus, which would move a button away during the press.
fn keep_focus(event: MouseEvent) {
    let button = event.target_dyn_into::<Element>().and_then(|it| it.closest(".btn, .ib").ok()?);
    if button.is_some() && browser::is_on("#cli") {
        event.prevent_default();
    }
}
