//! The teacher's dialog: what is handed out, a field for hand-ins, the gradebook, and one exercise in detail.

mod details;
mod gradebook;
mod hand_out;
mod roster;
mod wrong_answers;

use crate::choose::ChooseFiles;
use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::classroom::ClassroomMsg;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::classroom::ClassroomView;
use slotlab_ui_kit::internal::use_dispatch;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Properties of [`ClassroomDialog`].
#[derive(Properties, PartialEq)]
pub struct ClassroomDialogProps {
    /// What lies on it.
    pub desk: ClassroomView,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the teacher did.
    pub on_msg: Callback<Msg>,
}

/// The desk. What chooses the exercise takes the focus, or the gradebook if it has hand-ins.
#[component]
pub fn ClassroomDialog(
    ClassroomDialogProps { desk: classroom, lang, on_msg }: &ClassroomDialogProps,
) -> Html {
    let dispatch = use_dispatch(on_msg);
    let (first, marks) = (use_node_ref(), use_node_ref());
    let has_hand_ins = !classroom.gradebook.columns.is_empty();
    use_focus(if has_hand_ins { &marks } else { &first });
    let copied = use_state_eq(String::new);
    html! {
        <DialogFrame name="desk" title={word(*lang, "desk-title")} lang={*lang} {on_msg}>
            <div class="desk-top">
                { hand_out::section(classroom, (&first, &copied), *lang, on_msg) }
                <Take lang={*lang} {on_msg} />
            </div>
            <p role="status" class="desk-notice">{ classroom.exercise_notice.as_deref().unwrap_or_default() }</p>
            <div id="marks" ref={marks} tabindex="-1">
                { gradebook::section(classroom, *lang, on_msg, &dispatch) }
            </div>
            if has_hand_ins { { details::section(classroom, *lang, on_msg) } }
        </DialogFrame>
    }
}

fn send(on_msg: &Callback<Msg>, step: ClassroomMsg) -> Callback<MouseEvent> {
    on_msg.reform(move |_: MouseEvent| Msg::Desk(step.clone()))
}

/// Once a user has chosen an option, a browser ignores its `selected` attribute; the key makes a new element instead.
fn option(value: &str, title: &str, is_selected: bool) -> Html {
    html! { <option key={format!("{value} {is_selected}")} value={value.to_owned()} selected={is_selected}>{ title }</option> }
}

/// Properties of [`Take`].
#[derive(Properties, PartialEq)]
struct TakeProps {
    lang: Lang,
    on_msg: Callback<Msg>,
}

/// Hand-ins to paste, to choose or to drop.
#[component]
fn Take(TakeProps { lang, on_msg }: &TakeProps) -> Html {
    let field = use_node_ref();
    let say = |id: &str| word(*lang, id);
    let add = {
        let (field, on_msg) = (field.clone(), on_msg.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                on_msg.emit(Msg::Desk(ClassroomMsg::Take(field.value())));
                field.set_value("");
            }
        })
    };
    html! {
        <section>
            <h3>{ say("desk-collect") }</h3>
            <textarea class="field mono" ref={field} rows="3" spellcheck="false" autocomplete="off" autocapitalize="off"
                aria-label={say("desk-paste")} aria-describedby="desk-note" placeholder="#handin=…" />
            <p class="row-of">
                <button class="btn pri" onclick={add}>{ say("desk-add") }</button>
                <ChooseFiles label={say("desk-files")} multiple=true {on_msg} />
            </p>
            <p class="sec" id="desk-note">{ say("desk-note") }</p>
        </section>
    }
}

#[doc(hidden)]
pub use self::{
    _ClassroomDialogProps as _DeskDialogProps, ClassroomDialog as DeskDialog,
    ClassroomDialogProps as DeskDialogProps,
};
