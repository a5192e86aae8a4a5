//! The console's two parts, for a layout that places them apart. No part of the API.

use super::{ConsoleViewProps, PanelView, focus_prompt};
use crate::prompt::Prompt;
use slotlab_protocol::say::word;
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
        <section class="con" aria-label={word(*lang, "console")} onclick={focus_prompt}>
            <Prompt {console} lang={*lang} {on_msg} />
        </section>
    }
}
