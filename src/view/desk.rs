//! A teacher's desk: what is handed out, the class as a table, and what to talk about.

pub use slotlab_seam::view::desk::{DeskView, progress};

use super::article;
use super::grades::{COLUMNS, GradeRow, bars, csv, headline, rows};
use super::qr::{self};
use crate::say::{text, word};
use crate::session::class::ClassMsg;
use crate::session::page::Dialog;
use crate::session::{Msg, Session};
use crate::teach::{Handout, OWN};
use crate::words::order::Arrange;

/// The desk, while it is open.
pub fn draw(session: &Session) -> Option<DeskView> {
    if session.page.dialog != Some(Dialog::Desk) {
        return None;
    }
    let (lang, desk, class) = (session.page.lang, &session.desk, &session.class);
    let chosen = desk.exercise.as_ref();
    let is_chosen = |digest: &str| chosen.is_some_and(|own| own.digest == digest);
    let lessons = class.lessons().iter().filter(|lesson| lesson.is_exercise());
    let made = &desk.drawer.exercises;
    // One that this browser only knows as a student.
    let given = class.find(OWN).filter(|own| made.iter().all(|it| it.digest != own.digest));
    let exercises = (lessons.chain(given).map(|own| (&own.id, &own.title, &own.digest)))
        .chain(made.iter().map(|own| (&own.digest, &own.title, &own.digest)))
        .map(|(id, title, digest)| (id.clone(), title.clone(), is_chosen(digest)));
    let handout = chosen.map(|own| match own.id.as_str() {
        OWN => Handout::File(own.text.clone()),
        id => Handout::Known(id.to_owned()),
    });
    let handout = handout.map(|handout| handout.to_link());
    let link = handout.as_ref().map(|handout| format!("{}{handout}", session.page.address));
    let (done, of) = (desk.marks.0.len(), desk.count());
    let says = match chosen {
        _ if desk.found_none => word(lang, "grade-none"),
        Some(_) if of == 0 => word(lang, "desk-empty"),
        Some(own) => headline(lang, own, &desk.marks),
        None if of == 0 => word(lang, "desk-choose"),
        None if class.lessons().is_empty() && !class.failed => word(lang, "map-loading"),
        None => word(lang, "desk-unknown"),
    };
    let (by, turned) = desk.sorted;
    let columns = COLUMNS.iter().enumerate();
    let columns = columns.map(|(nth, id)| (word(lang, id), (nth == by).then_some(turned)));
    let mut rows = chosen.map(|own| rows(lang, own, &desk.marks)).unwrap_or_default();
    sort(&mut rows, by);
    if turned {
        rows.reverse();
    }
    Some(DeskView {
        exercises: exercises.collect(),
        title: chosen.map(|own| own.title.clone()).unwrap_or_default(),
        handout: handout.unwrap_or_default(),
        only_here: article::is_only_here(&session.page.address)
            .then(|| word(lang, "share-only-here")),
        present: chosen.map(|own| Msg::Class(ClassMsg::Present(own.id.clone()))),
        is_own: desk.own_exercise().is_some(),
        taken: desk.drawer.taken.as_ref().map(|own| {
            let args = [("title", own.title.as_str().into()), ("count", own.hand_ins.len().into())];
            text(lang, "desk-taken", &args)
        }),
        code: link.as_deref().and_then(qr::of),
        link,
        says,
        progress: (done < of && chosen.is_some()).then_some((done, of)),
        columns: columns.collect(),
        rows,
        bars: chosen.filter(|_| done != 0).map(|own| bars(own, &desk.marks)).unwrap_or_default(),
        csv: match chosen.filter(|_| done != 0 && done == of) {
            Some(own) => csv(lang, own, &desk.marks),
            None => String::new(),
        },
    })
}

fn sort(rows: &mut [GradeRow], by: usize) {
    match COLUMNS[by.min(COLUMNS.len() - 1)] {
        "grade-result" => rows.arrange_by(|row| row.came),
        "grade-hints" => rows.arrange_by(|row| row.hints),
        "grade-time" => rows.arrange_by(|row| row.seconds),
        _ => rows.arrange_by(|row| row.cells()[by].to_lowercase()),
    }
}
