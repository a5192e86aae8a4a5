//! The tabs that switch the topic.

use crate::browser;
use slotlab_seam::msg::Msg;
use slotlab_seam::page::Topic;
use slotlab_seam::say::{Lang, word};
use yew::prelude::*;

/// In a lesson, the second tab leads back to it.
pub(crate) fn tabs(open: Topic, in_lesson: bool, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let tab = |topic: Topic, id: &str| {
        let onclick = on_msg.reform(move |_: MouseEvent| Msg::Topic(topic));
        html! { <button aria-current={(topic == open).then_some("page")} {onclick}>{ word(lang, id) }</button> }
    };
    html! {
        <nav class="topics" aria-label={word(lang, "topics")} onkeydown={Callback::from(move_focus)}>
            { tab(Topic::Hash, "topic-hash") }
            { tab(Topic::Failover, if in_lesson { "topic-lesson" } else { "topic-failover" }) }
        </nav>
    }
}

fn move_focus(event: KeyboardEvent) {
    match event.key().as_str() {
        "ArrowLeft" => browser::focus_on(".topics :has(+ :focus)"),
        "ArrowRight" => browser::focus_on(".topics :focus + button"),
        _ => {}
    }
}
