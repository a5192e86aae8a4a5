//! The teacher's dialog, with the tabs Teach, Hand out and Grade.

mod class_plan;
mod details;
mod file_editor;
mod grade;
mod gradebook;
mod hand_out;
mod prompts;
mod roster;
mod teach;
mod wrong_answers;

use crate::downloads::Downloads;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::copy_status::use_copy_status;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{use_focus, use_refocus_on_change};
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::tab_keys::next_tab;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::view::classes::ClassesView;
use slotlab_ui_protocol::view::classroom::{ClassroomView, HandOutView};
use slotlab_ui_protocol::view::feedback::FeedbackView;
use slotlab_ui_protocol::view::roster::RosterView;
use slotlab_ui_protocol::view::scorm_package::ScormView;
use slotlab_ui_protocol::view::teacher::TeacherTab;
use yew::prelude::*;

/// Each tab with the id of its element and of its label.
const TABS: [(TeacherTab, &str, &str); 3] = [
    (TeacherTab::Teach, "teacher-tab-teach", "teacher-teach"),
    (TeacherTab::HandOut, "teacher-tab-hand-out", "classroom-hand-out"),
    (TeacherTab::Grade, "teacher-tab-grade", "teacher-grade"),
];

/// Properties of [`ClassroomDialog`].
#[derive(Properties, PartialEq)]
pub struct ClassroomDialogProps {
    /// The dialog's view data.
    pub classroom: ClassroomView,
    /// The content of the Teach tab.
    pub classes: Shared<Option<ClassesView>>,
    /// The options of the open assignment.
    pub hand_out: Shared<HandOutView>,
    /// The options of a SCORM package.
    pub scorm: Shared<ScormView>,
    /// The roster and its export.
    pub roster: Shared<RosterView>,
    /// The class's wrong answers.
    pub feedback: Shared<FeedbackView>,
    /// The language.
    pub lang: Lang,
}

/// The dialog. Its open tab takes the focus.
#[component]
pub fn ClassroomDialog(props: &ClassroomDialogProps) -> Html {
    let ClassroomDialogProps { classroom, classes, lang, .. } = props;
    let dispatch = use_dispatch();
    let tab = classroom.tab;
    let (open_tab_ref, panel) = (use_node_ref(), use_node_ref());
    use_focus(&open_tab_ref);
    use_refocus_on_change(&panel, true, tab);
    let copy_status = use_copy_status();
    let label = TABS.iter().find(|it| it.0 == tab).map(|it| it.1);
    let manual = (tab == TeacherTab::Grade).then_some(ManualPage::Grades);
    html! {
        <DialogFrame name="desk" title={word(*lang, "classroom-open")} {manual} lang={*lang}>
            { tabs(tab, &open_tab_ref, *lang, &dispatch) }
            <div id="teacher-panel" ref={panel} role="tabpanel" aria-labelledby={label} tabindex="-1">
                <p role="status" class="desk-notice">{ classroom.exercise_notice.as_deref().unwrap_or_default() }</p>
                if let Some(description) = &classroom.removal_notice {
                    { gradebook::restore("classroom-restore", description, send(&dispatch, ClassroomMessage::Restore), *lang) }
                }
                if tab == TeacherTab::Teach { <teach::TeachTab view={classes} lang={*lang} /> }
                if tab == TeacherTab::HandOut { { hand_out::section(props, &copy_status, &dispatch) } }
                if tab == TeacherTab::Grade { { grade::section(props, &dispatch) } }
                if tab != TeacherTab::Grade { <Downloads lang={*lang} /> }
            </div>
        </DialogFrame>
    }
}

/// Renders the tab list. The open tab is the only tab stop and gets `open_tab_ref`; the arrow keys open the
/// others.
fn tabs(
    open: TeacherTab,
    open_tab_ref: &NodeRef,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let button = |(index, (tab, id, label)): (usize, (TeacherTab, &'static str, &str))| {
        let on_open = dispatch.reform(Message::TeacherTab);
        let onclick = on_open.reform(move |_| tab);
        let onkeydown = move |event: KeyboardEvent| {
            if let Some((tab, id, _)) = next_tab(&event, &TABS, index) {
                browser::focus(id);
                on_open.emit(tab);
            }
        };
        let (node, tabindex) =
            if tab == open { (open_tab_ref.clone(), "0") } else { (NodeRef::default(), "-1") };
        html! {
            <button {id} ref={node} role="tab" aria-selected={(tab == open).to_string()} aria-controls="teacher-panel"
                {tabindex} {onclick} {onkeydown}>{ word(lang, label) }</button>
        }
    };
    html! { <div class="tabs" role="tablist" aria-labelledby="desk-title">{ for TABS.into_iter().enumerate().map(button) }</div> }
}

fn collapsible(title: String, content: Html) -> Html {
    html! { <details class="desk-more"><summary>{ title }</summary><div>{ content }</div></details> }
}

fn send(dispatch: &Callback<Message>, msg: ClassroomMessage) -> Callback<MouseEvent> {
    dispatch.reform(move |_: MouseEvent| Message::Classroom(msg.clone()))
}

/// Once a user has chosen an option, a browser ignores its `selected` attribute; the key makes a new element instead.
fn option(value: &str, title: &str, is_selected: bool) -> Html {
    html! { <option key={format!("{value} {is_selected}")} value={value.to_owned()} selected={is_selected}>{ title }</option> }
}
