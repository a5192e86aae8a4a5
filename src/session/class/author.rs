//! Making a moment of one's own run an exercise: a title, a task, and checks that are false now.
//!
//! Two things are looked at all the time: whether it is false at its beginning, for else there is nothing to do, and
//! whether what the author did since makes it true, for else it may be impossible. Absent: which checks are offered
//! (`view::author`).

use super::{Begin, see};
use crate::session::Session;
use crate::session::page::Dialog;
use crate::session::wish::Wish;
use crate::sim::World;
use crate::teach::{Expression, Handout, LessonFlaw, Seen, exercise};
use serde::{Deserialize, Serialize};

/// What the author does.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Draw {
    /// Begins with the moment that is shown; goes on with the one that was begun, unless it is of another run.
    Open,
    /// Begins anew with the moment that is shown; words that were not handed out stay.
    Anew,
    /// Another title.
    Title(String),
    /// Another task.
    Task(String),
    /// One more check.
    Add(DraftCheck),
    /// Another sentence for a check.
    Says(usize, String),
    /// Another question for it.
    Asks(usize, String),
    /// One check less.
    Drop(usize),
    /// Gives it to the author as a file.
    Save,
    /// Puts it on the desk, to hand it out.
    HandOut,
}

/// A check on its way into an exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct DraftCheck {
    /// What the student reads.
    pub says: String,
    /// What is asked: words of the table.
    pub ask: String,
    /// Whether it must stay true, not become so.
    pub stays: bool,
}

/// An exercise that is being made.
#[derive(Debug)]
pub struct ExerciseDraft {
    /// Its title.
    pub title: String,
    /// What is to be done, in words.
    pub task: String,
    /// Its checks.
    pub checks: Vec<DraftCheck>,
    /// The moment as a link,
    link: String,
    /// its world,
    world: World,
    /// and its place in the run that has this number.
    begin: Begin,
    life: u64,
    /// Whether it is on the desk.
    is_handed_out: bool,
}

/// How a check stands.
#[derive(Clone, PartialEq, Debug)]
pub enum Stand {
    /// It cannot be read.
    Wrong(LessonFlaw),
    /// Whether it is true at the beginning, and where the author is now; None if that is in another run.
    Known(bool, Option<bool>),
}

impl Session {
    pub(in crate::session) fn draw_up(&mut self, draw: Draw) {
        let life = self.run.as_ref().map_or(0, |run| run.life());
        let Some(draft) = self.draft.as_mut().filter(|own| own.life == life && draw != Draw::Anew)
        else {
            self.draft = self.fresh_draft();
            return self.show(Some(Dialog::Author));
        };
        match draw {
            Draw::Open | Draw::Anew => self.show(Some(Dialog::Author)),
            Draw::Title(title) => draft.title = title,
            Draw::Task(task) => draft.task = task,
            Draw::Add(check) => {
                draft.checks.push(check);
                // The offer that had the focus is gone.
                self.wish(Wish::See("author-other"));
            }
            Draw::Says(nth, says) => {
                draft.checks.get_mut(nth).into_iter().for_each(|own| own.says.clone_from(&says));
            }
            Draw::Asks(nth, ask) => {
                draft.checks.get_mut(nth).into_iter().for_each(|own| own.ask.clone_from(&ask));
            }
            Draw::Drop(nth) if nth < draft.checks.len() => {
                draft.checks.remove(nth);
            }
            Draw::Drop(_) => {}
            Draw::Save => {
                let text = draft.text();
                self.wish(Wish::Save { name: "exercise.md".into(), text });
            }
            Draw::HandOut => {
                draft.is_handed_out = true;
                let text = draft.text();
                self.put_exercise(&Handout::File(text));
                self.show(Some(Dialog::Desk));
            }
        }
        let open = self.draft.as_ref().filter(|draft| !draft.is_handed_out);
        let words = open.map(|it| (it.title.clone(), it.task.clone(), it.checks.clone()));
        let note = self.desk.drawer.note_draft(words.unwrap_or_default());
        self.wish(note);
    }
    fn fresh_draft(&self) -> Option<ExerciseDraft> {
        let (run, link) = (self.run.as_ref()?, self.recording()?.to_link());
        let begin = Begin { mark: run.mark(), at: run.world().now(), log: run.log().len() };
        let (title, task, checks) = self.desk.drawer.draft.clone();
        let world = run.world().clone();
        Some(ExerciseDraft {
            title,
            task,
            checks,
            link,
            world,
            begin,
            life: run.life(),
            is_handed_out: false,
        })
    }

    /// Whether somebody has begun an exercise in this run and left its dialog, to try it.
    pub fn tries_draft(&self) -> bool {
        let (Some(draft), Some(run)) = (&self.draft, &self.run) else { return false };
        draft.life == run.life() && !draft.checks.is_empty() && !draft.is_handed_out
    }
    /// How each check of the draft stands.
    pub fn stands(&self) -> Vec<Stand> {
        let Some(draft) = &self.draft else { return Vec::new() };
        draft.checks.iter().map(|check| self.stand(draft, &check.ask)).collect()
    }
    /// How a question stands.
    pub fn stand(&self, draft: &ExerciseDraft, ask: &str) -> Stand {
        let ask = match Expression::read(ask, 1) {
            Ok(ask) => ask,
            Err(flaw) => return Stand::Wrong(flaw),
        };
        let Some(run) = self.run.as_ref().filter(|run| run.life() == draft.life) else {
            return Stand::Known(false, None);
        };
        let (begin, now) = (draft.begin, run.world().now());
        let then = see(run, begin, |seen| {
            ask.holds(&Seen { world: &draft.world, log: &[], now: begin.at, ..*seen })
        });
        let later = run.acts_since(&begin.mark, begin.at).filter(|_| begin.at < now);
        Stand::Known(then, later.map(|_| see(run, begin, |seen| ask.holds(seen))))
    }
}

impl ExerciseDraft {
    /// The file.
    pub fn text(&self) -> String {
        let line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let checks = self.checks.iter().map(|own| {
            let (mark, says) = (if own.stays { '!' } else { '-' }, line(&own.says));
            format!("{mark} {says} => {}\n", line(&own.ask))
        });
        let title = line(&self.title);
        // What would begin a block of its own is none.
        let task = self.task.lines().map(|own| own.trim().trim_start_matches(['#', '`']).trim());
        let task = task.collect::<Vec<_>>().join("\n");
        let (link, checks) = (&self.link, checks.collect::<String>());
        format!(
            "---\ntitle: {title}\nrun: {link}\n---\n\n## {title}\n\n{task}\n\n```check\n{checks}```\n"
        )
    }
    /// What is still wrong with it.
    pub fn flaw(&self) -> Option<LessonFlaw> {
        exercise(&self.text()).err()
    }
}
