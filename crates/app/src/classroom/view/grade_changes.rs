//! View data for the question whether to save a change that lowers grades.

use crate::Session;
use crate::classroom::change_review::GradeQuestion;
use crate::classroom::gradebook::{GradeKind, LoweredGrade};
use crate::classroom::labels::assignment_title;
use crate::formats::points::rounded;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::view::teacher::{GradeChangeRow, GradeChangesView};

pub(crate) fn draw(session: &Session) -> Option<GradeChangesView> {
    session.classroom.change.question().map(|it| question(session.page.lang, it))
}

#[inline(never)]
fn question(lang: Lang, GradeQuestion { books, id }: &GradeQuestion) -> GradeChangesView {
    let students = books.iter().flat_map(|it| it.1.chunk_by(|a, b| a.student == b.student));
    let table = |(title, grades): &(String, Vec<LoweredGrade>)| {
        (title.clone(), grades.iter().map(|it| row(lang, it)).collect())
    };
    GradeChangesView {
        summary: text(lang, "grade-changes-summary", &[("count", students.count().into())]),
        gradebooks: books.iter().map(table).collect(),
        confirm: Message::Classroom(ClassroomMessage::ConfirmChange(*id)),
    }
}

fn row(lang: Lang, LoweredGrade { student, kind, before, after }: &LoweredGrade) -> GradeChangeRow {
    // The gradebook shows whole numbers, but the file for upload has two decimals.
    let scale = if after.map(rounded) == Some(rounded(*before)) { 100.0 } else { 1.0 };
    let number = |percent: f64| (rounded(percent * scale) / scale).to_string();
    GradeChangeRow {
        student: student.clone(),
        grade: match kind {
            GradeKind::Exercise(title) => title.clone(),
            GradeKind::Assignment(index, title) => assignment_title(lang, *index, title),
            GradeKind::Average => word(lang, "gradebook-total"),
        },
        before: number(*before),
        after: after.map_or_else(|| word(lang, "grade-changes-none"), number),
    }
}
