//! A teacher's desk: hand-ins that were put on it are played again while the page goes on.
//!
//! Absent: what is kept of it (`class::drawer`), how one is graded (`class::grade`), and every word.

pub use slotlab_seam::msg::desk::DeskMsg;

use crate::compose::Files;
use crate::session::Session;
use crate::session::class::drawer::{Drawer, TakenAway};
use crate::session::class::marks::ClassMarks;
use crate::session::class::pile::{GradedPaper, LentPaper, Pile};
use crate::session::page::Dialog;
use crate::session::spot::LabId;
use crate::session::wish::{Kept, Wish};
use crate::teach::hand_in::all;
use crate::teach::{HandIn, Handout, Lesson, OWN, exercise};

/// The desk.
#[derive(Debug, Default)]
pub struct Desk {
    /// What is graded.
    pub exercise: Option<Lesson>,
    /// What was played.
    pub marks: ClassMarks,
    /// By which column it is sorted, and whether from its end.
    pub sorted: (usize, bool),
    /// Whether the last text had nothing in it.
    pub found_none: bool,
    /// Whose run is being opened to be watched from its beginning, and what they did.
    watches: Option<(String, Vec<String>)>,
    /// The lab that the teacher had open before they watched anybody's.
    own: Option<LabId>,
    pile: Pile,
    /// What outlasts a reload.
    pub drawer: Drawer,
}

/// So many letters tell texts apart.
const FIRST: usize = 20;
/// More hand-ins are no class.
const MOST: usize = 1_000;

impl Desk {
    /// As it was before a reload; the marks are made anew.
    pub(super) fn of(kept: &Kept) -> Desk {
        let mut desk = Desk { drawer: Drawer::of(kept), ..Desk::default() };
        desk.pile_up();
        desk
    }
    fn pile_up(&mut self) {
        for (from, text) in &self.drawer.hand_ins {
            self.pile.add(from.clone(), HandIn::read(text));
        }
    }
    /// The exercise that is chosen, if this browser keeps it.
    pub fn own_exercise(&self) -> Option<&Lesson> {
        let is_kept =
            |own: &&Lesson| self.drawer.exercises.iter().any(|kept| kept.digest == own.digest);
        self.exercise.as_ref().filter(is_kept)
    }
    /// Whether something is being played, or can be.
    pub fn is_busy(&self) -> bool {
        self.exercise.is_some() && 0 < self.pile.len()
    }
    /// How many hand-ins there are, played or not.
    pub fn count(&self) -> usize {
        self.marks.0.len() + self.pile.len()
    }
    /// A copy of a hand-in for another thread, if so many wait that this pays.
    pub fn lend(&mut self) -> Option<LentPaper> {
        self.pile.lend(self.exercise.as_ref()?)
    }
    /// What came of such a copy; it is among the marks when its turn has come.
    pub fn take_back(&mut self, graded: GradedPaper) {
        self.pile.take_back(graded);
    }
    fn clear(&mut self) {
        self.pile.clear();
        let hand_ins = std::mem::take(&mut self.drawer.hand_ins);
        if !hand_ins.is_empty() {
            self.drawer.taken = Some(TakenAway::of(self.exercise.as_ref(), hand_ins));
        }
        (self.marks, self.found_none, self.watches) = (ClassMarks::default(), false, None);
    }
}

impl Session {
    pub(super) fn at_desk(&mut self, step: DeskMsg) {
        match step {
            DeskMsg::Take(text) => {
                self.desk.found_none = !self.put("", &text);
                self.wish(Wish::See("marks"));
            }
            DeskMsg::Choose(id) => {
                let lesson = self.class.find(&id).cloned().or_else(|| self.own_exercise(&id));
                self.desk.clear();
                self.desk.exercise = lesson;
            }
            DeskMsg::Sort(column) => {
                let (by, turned) = self.desk.sorted;
                self.desk.sorted = (column, by == column && !turned);
            }
            DeskMsg::Save(text) => self.wish(Wish::Save { name: "slotlab-class.csv".into(), text }),
            DeskMsg::Watch(link) => self.watch_hand_in(&link),
            DeskMsg::Clear => self.desk.clear(),
            DeskMsg::Remove => self.remove_exercise(),
            DeskMsg::Restore => self.restore_desk(),
            DeskMsg::Files(uploads) => {
                for upload in uploads {
                    self.put(&upload.path, &upload.text.unwrap_or_default());
                }
            }
        }
        self.wish(self.desk.drawer.note_hand_ins());
    }
    fn remove_exercise(&mut self) {
        let Some(exercise) = self.desk.own_exercise().cloned() else { return };
        self.forget_exercise(&exercise.digest);
        self.class.forget_own(&exercise.digest);
        self.desk.drawer.taken = Some(TakenAway::of(Some(&exercise), Vec::new()));
        self.desk.clear();
        self.desk.exercise = None;
        self.wish(Wish::Focus("desk-restore"));
    }
    /// Hand-ins that have come since change places with it: nothing is lost either way.
    fn restore_desk(&mut self) {
        let Some(TakenAway { text, hand_ins, .. }) = self.desk.drawer.taken.take() else { return };
        self.desk.clear();
        // One that every page has is found by its hand-ins.
        let exercise = text.and_then(|text| exercise(&text).ok());
        if let Some(own) = &exercise {
            self.keep_exercise(own);
        }
        (self.desk.exercise, self.desk.drawer.hand_ins) = (exercise, hand_ins);
        self.desk.pile_up();
        self.wish(Wish::Focus("marks"));
    }
    /// Takes the one with this digest out of the drawer.
    fn own_exercise(&self, digest: &str) -> Option<Lesson> {
        let own = self.desk.drawer.exercises.iter().find(|own| own.digest == digest)?;
        exercise(&own.text).ok()
    }
    /// Files that are dropped while the desk is open are for it.
    pub(super) fn put_files(&mut self, files: &Files) {
        let found = files.iter().filter(|(path, text)| self.put(path, text)).count();
        self.desk.found_none = found == 0;
        self.wish(self.desk.drawer.note_hand_ins());
        self.wish(Wish::See("marks"));
    }
    /// Opens the desk for hand-ins that came as an address.
    pub(super) fn open_hand_in(&mut self, text: &str) {
        self.show(Some(Dialog::Desk));
        // The address is still there when the page is loaded again.
        let is_there = |own: &str| self.desk.drawer.hand_ins.iter().any(|(_, known)| known == own);
        if !all(text).all(is_there) {
            self.put("", text);
            self.wish(self.desk.drawer.note_hand_ins());
        }
    }

    /// Whether there was anything in a text.
    fn put(&mut self, path: &str, text: &str) -> bool {
        if let Some(handout) = Handout::read(text) {
            return self.put_exercise(&handout);
        }
        let room = MOST.saturating_sub(self.desk.count());
        // One that cannot be read is known by its file, or by its first letters.
        let name = |own: &str| match path {
            "" => own.chars().take(FIRST).collect(),
            path => path.to_owned(),
        };
        let before = self.desk.count();
        for own in all(text).take(room) {
            self.desk.pile.add(name(own), HandIn::read(own));
            self.desk.drawer.hand_ins.push((name(own), own.to_owned()));
        }
        before < self.desk.count()
    }
    pub(super) fn put_exercise(&mut self, handout: &Handout) -> bool {
        let lesson = self.class.handed(handout).cloned();
        let is_other = |own: &Lesson| lesson.as_ref().is_some_and(|new| new.digest != own.digest);
        if self.desk.exercise.as_ref().is_some_and(is_other) {
            self.desk.clear();
            self.wish(self.desk.drawer.note_hand_ins());
        }
        if let Some(own) = lesson.as_ref().filter(|lesson| lesson.id == OWN) {
            self.keep_exercise(own);
        }
        self.desk.exercise = lesson.or(self.desk.exercise.take());
        self.desk.exercise.is_some()
    }

    /// Whether the run on the page is a student's.
    pub fn shows_hand_in(&self) -> bool {
        self.guest.as_ref().is_some_and(|guest| guest.student.is_some())
    }
    fn watch_hand_in(&mut self, link: &str) {
        self.desk.own = match (&self.guest, &self.class.at) {
            (Some(guest), _) if guest.student.is_some() => guest.before,
            (_, Some(lesson)) => lesson.back.map(|spot| spot.lab),
            _ => Some(self.shelf.open().lab),
        };
        self.open_recording(link);
        let mut grades = self.desk.marks.0.iter().filter_map(|own| own.came.as_ref().ok());
        self.desk.watches = grades.find_map(|grade| {
            let task = grade.tasks.iter().find(|task| task.link == link)?;
            Some((grade.hand.name.clone(), task.way.clone()))
        });
    }
    /// A run that was opened to be watched begins.
    pub(super) fn watch_from_start(&mut self) {
        let (Some(student), Some(run), Some(guest)) =
            (self.desk.watches.take(), &mut self.run, &mut self.guest)
        else {
            return;
        };
        guest.student = Some(student);
        guest.before = self.desk.own.or(guest.before);
        run.seek(run.zero());
        self.playback.director.follow(0, run.beats());
        self.lens.follow(run.world().now());
        // It is told as it happens: a report would say how it ends.
        self.card.again();
        self.playback.playing = true;
        self.wish(Wish::Focus("stage"));
    }

    /// Goes on with what lies on the desk. For which exercise that is, the first hand-in says.
    pub(super) fn grade_on(&mut self) {
        if self.desk.exercise.is_none() {
            let Some(digest) = self.desk.pile.exercise() else { return };
            self.desk.exercise =
                self.class.with_digest(digest).cloned().or_else(|| self.own_exercise(digest));
        }
        if let (true, Some(exercise)) = (self.desk.is_busy(), &self.desk.exercise) {
            self.desk.pile.go_on(exercise, &mut self.desk.marks);
            if !self.desk.is_busy() {
                self.wish(Wish::Read("marks"));
            }
        }
    }
}
