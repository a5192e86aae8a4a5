//! The dialogs that share a challenge and that open a shared one.

use crate::share::ShareLink;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::challenges::{ChallengesMessage, ReceivedChallenge, ShareChallenge};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkProps<T: PartialEq> {
    pub(crate) view: T,
    pub(crate) lang: Lang,
}

#[component]
pub(crate) fn ShareChallengeDialog(props: &LinkProps<ShareChallenge>) -> Html {
    let LinkProps { view, lang } = props;
    let (copy, close) = (use_node_ref(), use_node_ref());
    use_focus(if view.share.link.is_some() { &copy } else { &close });
    let checked = view.includes_solution == Some(true);
    let onchange = use_dispatch()
        .reform(move |_| Message::Challenges(ChallengesMessage::IncludeSolution(!checked)));
    html! {
        <DialogFrame name="challenge-link" title={view.title.clone()} lang={*lang} {close}>
            if view.includes_solution.is_some() {
                <label><input type="checkbox" {checked} {onchange} />{ word(*lang, "challenges-include-solution") }</label>
            }
            <p>{ &view.text }</p>
            // The key clears "Link copied" when the link changes.
            <div><ShareLink key={u8::from(checked)} share={view.share.clone()} button={copy} label="challenges-link" lang={*lang} /></div>
        </DialogFrame>
    }
}

#[component]
pub(crate) fn ReceivedDialog(props: &LinkProps<ReceivedChallenge>) -> Html {
    let LinkProps { view, lang } = props;
    let text = use_node_ref();
    use_focus(&text);
    let buttons = view.buttons.iter().cloned().enumerate().map(|(index, button)| {
        html! { <ActionButton {button} class={classes!("btn", (index == 0).then_some("pri"))} /> }
    });
    html! {
        <DialogFrame name="challenge-link" title={view.title.clone()} lang={*lang}>
            <p tabindex="-1" ref={text}>{ &view.text }</p>
            if !view.evidence.is_empty() { <p class="challenge-target" role="status"><b>{ &view.score }</b>{ &view.evidence }</p> }
            <div>{ for view.notes.iter().map(|note| html! { <p class="sec">{ note }</p> }) }</div>
            <p class="row-of">{ for buttons }</p>
        </DialogFrame>
    }
}
