//! What stands beside the stage: the chapter that is told now, or the card of a story that was told.
//!
//! The card comes when the last chapter has stood its time, and stays until it is closed, wherever its
//! numbers lead. Who goes to a chapter reads that one. Absent: the words (`view`).

use crate::app::playback::state::Playback;
use crate::app::run::Run;
use crate::protocol::msg::speed::Tempo;
use crate::shapes::spec::ContainerIx;
use crate::story::{ChapterKind, Story, StoryOutcome};
use crate::words::Time;

/// A story, however many others there are in a branch: of whom, and when it began.
type Name = (ContainerIx, Time);

/// Which story was told.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ToldStory {
    told: Option<Name>,
    /// Whether its card was not closed yet.
    open: bool,
    /// The learner went to a chapter, to read it.
    reads: bool,
    /// The learner went to some moment after they had closed it.
    returned: bool,
    /// The moment on the screen is one that they went to, not one that came.
    sought: bool,
    /// The chapter that was on the screen when the learner chose this card: it is no news to them.
    over: Option<(usize, usize)>,
}

/// What stands beside the stage; stories and chapters by their places in the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Beside {
    /// This chapter of this story.
    Chapter(usize, usize),
    /// The card of this story.
    Card(usize),
}

impl ToldStory {
    /// Whether the learner went to it from another card.
    pub fn is_chosen(&self) -> bool {
        self.over.is_some()
    }
    pub(crate) fn close(&mut self) {
        (self.open, self.returned) = (false, false);
    }
    /// The learner went to a chapter.
    pub(crate) fn read(&mut self) {
        self.reads = true;
    }
    /// The learner went to some moment.
    pub(crate) fn leave(&mut self) {
        (self.reads, self.returned, self.sought) = (false, true, true);
    }
    /// A story is told again from its beginning.
    pub(crate) fn again(&mut self) {
        *self = ToldStory::default();
    }
    fn tell(&mut self, name: Name) {
        *self = ToldStory { told: Some(name), open: true, ..ToldStory::default() };
    }
}

fn name(story: &Story) -> Name {
    (story.of, story.began)
}

/// The name of an operation that has ended at the cursor.
fn ended_operation(run: &Run, story: usize) -> Option<Name> {
    let operation = run.operations().get(story)?;
    (operation.end()?.0 <= run.world().now()).then(|| (operation.node, operation.began()))
}

/// Whether a story goes on after a moment. That the old master came back later, or a replica moved, belongs to it, but
/// its end is when clients had again what they asked for.
pub fn goes_on(story: &Story, now: Time) -> bool {
    story.chapters.iter().any(|chapter| now < chapter.at && !chapter.kind.is_afterword())
}

impl ToldStory {
    /// What stands beside the stage, if a failure has anything to say.
    pub(crate) fn beside(&self, run: &Run, playback: &Playback) -> Option<Beside> {
        self.latest(run, playback).filter(|&(Beside::Chapter(story, _) | Beside::Card(story))| {
            let failed = run.stories().all().nth(story).map(|it| it.of);
            let node = failed.or_else(|| Some(run.operations().get(story)?.node));
            node.is_none_or(|ix| !run.is_removed(ix))
        })
    }

    fn latest(&self, run: &Run, playback: &Playback) -> Option<Beside> {
        let stories = run.stories();
        let now = run.world().now();
        // Who went back to before it was known reads of what was before.
        let is_told = |story: &Story| Some(name(story)) == self.told && story.until(now).is_some();
        let told = stories.all().position(is_told).or_else(|| {
            let mut all = run.operations().all().map(|(story, _)| story);
            all.find(|story| self.told.is_some() && ended_operation(run, *story) == self.told)
        });
        let card = told.filter(|_| self.open).map(Beside::Card);
        let beat = playback.director.beat().filter(|beat| beat.at <= now);
        let chapter = beat.map(|beat| Beside::Chapter(beat.of.0, beat.of.1));
        if self.reads {
            return chapter.or(card);
        }
        let is_news = |place: usize, nth| {
            let is_new = Some(place) != told && !gives_way(run, playback, place, nth, told);
            let is_new = is_new || is_return(run, playback, place, nth);
            is_new && self.over != Some((place, nth))
        };
        match beat.is_some_and(|beat| is_news(beat.of.0, beat.of.1)) {
            true if playback.playing || !self.sought || card.is_none() => chapter,
            // Who goes back into a story whose card was closed reads its chapters again.
            _ if card.is_none() && self.returned => {
                let story = beat.and_then(|beat| stories.all().nth(beat.of.0));
                chapter.filter(|_| story.is_some_and(|story| goes_on(story, now)))
            }
            _ => card,
        }
    }

    /// Something was taken back: that an old master had returned before that is no news.
    pub(crate) fn pass_over_return(&mut self, run: &Run, playback: &Playback) {
        let Some(beat) = playback.director.beat() else { return };
        let story = run.stories().all().nth(beat.of.0);
        let returned = story.is_some_and(|story| {
            let chapter = story.chapters.get(beat.of.1);
            story.is_told() && chapter.is_some_and(|chapter| chapter.kind.is_afterword())
        });
        if returned {
            self.over = Some(beat.of);
        }
    }

    /// A run is on the page again, at the moment at which it was left: so is the story that was told there.
    pub(crate) fn recall(&mut self, run: &Run, playback: &mut Playback) {
        playback.director.follow(0, run.beats());
        let beat = playback.director.beat();
        let story = beat.and_then(|beat| run.stories().all().nth(beat.of.0));
        if let Some(story) = story.filter(|story| story.is_told()) {
            self.tell(name(story));
            self.pass_over_return(run, playback);
        } else if let Some(name) = beat.and_then(|beat| ended_operation(run, beat.of.0)) {
            self.tell(name);
        }
    }

    /// Another failure's card takes the place of the one that is open.
    pub(crate) fn open_card(&mut self, run: &Run, playback: &Playback, story: usize) {
        let story = run.stories().all().nth(story);
        if let Some(name) = story.map(name) {
            self.tell(name);
            self.over = playback.director.beat().map(|beat| beat.of);
        }
    }

    /// Whether the story on the screen has been told by now; then its card comes.
    pub(crate) fn update(&mut self, run: &Run, playback: &Playback) {
        self.sought &= !playback.playing;
        let Some(beat) = playback.director.beat() else { return };
        if let Some(operation) = run.operations().get(beat.of.0) {
            let is_last = operation.chapters.len() == beat.of.1 + 1;
            let is_new = |name: &Name| is_last && (self.reads || self.told != Some(*name));
            if let Some(name) = ended_operation(run, beat.of.0).filter(is_new) {
                self.tell(name);
            }
            return;
        }
        let Some(story) = run.stories().all().nth(beat.of.0) else { return };
        let Some(last) = story.chapters.get(beat.of.1) else { return };
        let director = &playback.director;
        let ends = match playback.tempo {
            _ if last.kind == ChapterKind::ServedAgain => true,
            Tempo::Auto => director.is_done(),
            Tempo::Fixed(_) => story.chapters.len() == beat.of.1 + 1,
        };
        let known = self.told == Some(name(story)) && !self.reads || self.over == Some(beat.of);
        // The old master came back while there is another failure to tell of.
        let now = run.world().now();
        let mut later = run.stories().all().skip(beat.of.0 + 1);
        if last.kind.is_afterword() && later.any(|other| other.began <= now) {
            return;
        }
        if ends && director.has_stood() && story.is_told() && !known {
            self.tell(name(story));
        }
    }
}

/// Whether this chapter only tells that an old master is back, and has stood its time, while nobody can take over
/// from the master whose story was told last: that matters more.
fn gives_way(
    run: &Run,
    playback: &Playback,
    place: usize,
    nth: usize,
    told: Option<usize>,
) -> bool {
    let Some(told) = told else { return false };
    let (story, told) = (run.stories().all().nth(place), run.stories().all().nth(told));
    let returned = story.and_then(|story| story.chapters.get(nth));
    let is_stuck = told.and_then(|told| told.until(run.world().now()));
    returned.is_some_and(|chapter| chapter.kind.is_afterword())
        && is_stuck.is_some_and(|told| matches!(told.outcome, StoryOutcome::Stuck { .. }))
        && playback.director.has_stood()
}

/// Whether this chapter tells that the old master is back, and has not stood its time: a story was told before
/// that, and what comes after it is read all the same.
fn is_return(run: &Run, playback: &Playback, place: usize, nth: usize) -> bool {
    let story = run.stories().all().nth(place);
    let chapter = story.and_then(|story| story.chapters.get(nth));
    chapter.is_some_and(|chapter| chapter.kind.is_afterword()) && !playback.director.has_stood()
}
