//! Watching a student's run. It opens as a lab that is neither listed nor saved.

use crate::app::Session;
use crate::app::effects::Wish;

impl Session {
    /// Whether the run on the page is a student's.
    pub fn shows_hand_in(&self) -> bool {
        self.guest.as_ref().is_some_and(|guest| guest.student.is_some())
    }
    pub(crate) fn watch_hand_in(&mut self, link: &str) {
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
    pub(crate) fn watch_from_start(&mut self) {
        let (Some(student), Some(run), Some(guest)) =
            (self.desk.watches.take(), &mut self.run, &mut self.guest)
        else {
            return;
        };
        if let Some(lab) = self.shelf.get_mut(self.shelf.open().lab) {
            lab.is_hand_in = true;
        }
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
}
