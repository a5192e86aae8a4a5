//! The menu that names the current run and switches to another branch of the history.

use crate::picker::{Picker, PickerItem};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::branches::BranchesLabel;
use yew::prelude::*;

/// Properties of [`RunMenu`].
#[derive(Properties, PartialEq)]
pub(crate) struct RunMenuProps {
    /// The current run's name and the list of all runs.
    pub(crate) label: BranchesLabel,
    /// The language.
    pub(crate) lang: Lang,
}

/// The button, and the list if it is open; nothing while there is one run only.
#[component]
pub(crate) fn RunMenu(RunMenuProps { label, lang }: &RunMenuProps) -> Html {
    if label.all.is_empty() {
        return Html::from("");
    }
    let spoken = text(*lang, "run-choose", &[("name", label.text.as_str().into())]);
    let all = label.all.iter().map(|run| PickerItem {
        name: run.name.clone(),
        description: text(*lang, "run-until", &[("at", run.until.as_str().into())]),
        chosen: run.is_current,
        msg: Message::Playback(PlaybackMessage::SwitchBranch(run.branch)),
    });
    let all: Vec<PickerItem> = all.collect();
    html! { <Picker class="run" button_text={label.text.clone()} aria_label={spoken} name={word(*lang, "runs")} items={all} /> }
}
