//! The options of a SCORM package, and whether the page runs in one.

use crate::Session;
use crate::formats::{Assignment, Handout, Lesson};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::scorm_package::ScormView;

pub(crate) fn draw(session: &Session) -> ScormView {
    let is_single = session.page.dialog == Some(Dialog::Classroom)
        && session.classroom.state.assignment.is_none();
    ScormView {
        withheld_link: session.classroom.chosen.as_ref().filter(|_| is_single).map(withheld_link),
        is_hosted: session.warnings.is_hosted,
        is_read_only: session.warnings.is_read_only,
    }
}

/// The link of an assignment with only this exercise and its solutions withheld. The assignment has no id, so the
/// values and the score are those of the exercise alone.
#[inline(never)]
fn withheld_link(exercise: &Lesson) -> String {
    let alone = Assignment::new(&exercise.title, vec![Handout::of(exercise)]);
    Assignment { withholds_solutions: true, ..alone }.to_link()
}
