//! The released Practice dialog. The page does not use it, and asks these questions on the Learn page instead.

use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use crate::learn::practice;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::drill::DrillView;
use yew::prelude::*;

/// Properties of [`DrillDialog`].
#[derive(Properties, PartialEq)]
pub struct DrillDialogProps {
    /// The question.
    pub drill: DrillView,
    /// The language.
    pub lang: Lang,
    /// Receives the learner's actions.
    pub on_msg: Callback<Msg>,
}

/// The dialog.
#[component]
pub fn DrillDialog(DrillDialogProps { drill, lang, on_msg }: &DrillDialogProps) -> Html {
    let close = use_node_ref();
    use_focus(&close);
    html! {
        <DialogFrame name="drill" title={word(*lang, "drill-title")} lang={*lang} {close} {on_msg}>
            { practice::view(drill, *lang, on_msg) }
        </DialogFrame>
    }
}
