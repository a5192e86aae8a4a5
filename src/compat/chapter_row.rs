//! Builds the row of chapter boxes for the failure that is being narrated. Past chapters can be clicked to seek to
//! them. Those that usually follow are listed without a time, since the outcome is not revealed in advance.

pub use slotlab_protocol::view::chapters::{ChapterBox, Chapters};

use crate::app::Session;
use crate::app::simulation::narration::chapter_symbols;
use crate::app::simulation::narration::chapter_symbols::{StoryPart, usual};
use crate::app::simulation::narration::current_story::NarrationItem;
use crate::app::simulation::narration::view::operation;
use crate::app::simulation::playback::view::time_format;
use crate::app::simulation::playback::view::time_format::seconds;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::operations::{Kind, Phase};
use crate::i18n::{Arg, Lang, text, word};
use crate::primitives::{Slot, Time};
use crate::story::{ChapterKind, Story, StoryOutcome};

/// Builds the row.
pub fn draw(session: &Session) -> Chapters {
    let shown = shown(session);
    let Some((place, story, current)) = shown else {
        return of_operation(session).unwrap_or_default();
    };
    let now = session.run.as_ref().map(|run| run.world().now()).unwrap_or_default();
    let known = story.until(now).filter(|_| session.is_watching_prediction());
    let story = known.as_ref().unwrap_or(story);
    let mut boxes: Vec<ChapterBox> = Vec::new();
    for (nth, chapter) in story.chapters.iter().enumerate() {
        let part = chapter_symbols::of(chapter.kind, story.fault);
        if boxes.last().is_none_or(|last| last.part != part) {
            boxes.push(seen(session, part, (place, nth), story));
        }
        if current == Some(nth)
            && let Some(last) = boxes.last_mut()
        {
            last.is_current = true;
        }
    }
    let zero = session.run.as_ref().map(|run| run.zero()).unwrap_or_default();
    let begins: Vec<Time> =
        boxes.iter().filter_map(|one| Some(story.chapters[one.of?.1].at)).collect();
    for (one, time) in boxes.iter_mut().zip(time_format::row(session.page.lang, zero, &begins)) {
        one.time = time;
    }
    // With several failures, name the node so that it is clear which one the row is about.
    if let Some(run) = session.run.as_ref().filter(|run| 1 < run.stories().told().count())
        && let Some(first) = boxes.first_mut()
    {
        let parts = [("node", run.name_of(story.of).into()), ("name", first.name.as_str().into())];
        first.name = text(session.page.lang, "part-of", &parts);
    }
    boxes.extend(to_come(session, story));
    let current = boxes.iter().find(|one| one.is_current).map(|one| one.name.clone());
    let usual = usual(story);
    let goes_on = usual.iter().zip(&boxes).filter(|(part, one)| **part == one.part).count();
    let usual = (goes_on == usual.len()).then_some(goes_on);
    Chapters { current: current.unwrap_or_default(), boxes, usual }
}

fn of_operation(session: &Session) -> Option<Chapters> {
    let (story, current) = match session.side_card() {
        Some(NarrationItem::Chapter(story, nth)) => (story, Some(nth)),
        Some(NarrationItem::Card(story)) => (story, None),
        None => (session.playback.director.beat()?.of.0, None),
    };
    operation_row(session.page.lang, session.run.as_ref()?, story, current)
}

/// The progress of the current box in wall time, from 0 to 1. An election is one box with a beat for each vote.
pub fn bar(session: &Session) -> f64 {
    let share = session.playback.director.bar().map(|(done, all)| done as f64 / all.max(1) as f64);
    let (story, current) = match shown(session) {
        Some((_, story, Some(current))) => (story, current),
        Some(_) => return 0.0,
        None => return share.unwrap_or(0.0),
    };
    let Some(share) = share else { return 1.0 };
    let asked =
        story.chapters[..=current].iter().rposition(|chapter| chapter.kind == ChapterKind::Asks);
    match (asked, story.elections.last()) {
        (Some(asked), Some(election)) if is_vote(story.chapters[current].kind) => {
            let beats = 1 + election.needed.min(3);
            (((current - asked) as f64 + share) / f64::from(beats)).min(1.0)
        }
        _ => share,
    }
}

fn is_vote(kind: ChapterKind) -> bool {
    matches!(kind, ChapterKind::Asks | ChapterKind::Vote | ChapterKind::Refusal(_))
}

/// The index of the story on the screen, the story, and the index of the chapter at the cursor. The last is `None` once
/// the story has finished and playback continues.
fn shown(session: &Session) -> Option<(usize, &Story, Option<usize>)> {
    let run = session.run.as_ref()?;
    let beat = session.playback.director.beat().filter(|beat| beat.at <= run.world().now());
    // The row is about the same failure as the card.
    if let Some(NarrationItem::Card(place)) = session.side_card()
        && (session.card.is_chosen() || beat.is_some_and(|beat| beat.of.0 != place))
    {
        return Some((place, run.stories().all().nth(place)?, None));
    }
    let beat = beat?;
    let story = run.stories().all().nth(beat.of.0).filter(|it| !run.is_removed(it.of))?;
    let goes_on = session.playback.playing
        && !matches!(session.side_card(), Some(NarrationItem::Chapter(..)));
    let current = (!goes_on && beat.of.1 < story.chapters.len()).then_some(beat.of.1);
    Some((beat.of.0, story, current))
}

fn seen(session: &Session, part: StoryPart, of: (usize, usize), story: &Story) -> ChapterBox {
    let lang = session.page.lang;
    let zero = session.run.as_ref().map(|run| run.zero()).unwrap_or_default();
    let at = story.chapters[of.1].at;
    let name = if part == StoryPart::Served && others_wait(session, at) {
        word(lang, "part-served-alone")
    } else {
        part.name(lang)
    };
    let at = seconds(zero, at);
    let args = [("name", Arg::from(name.as_str())), ("at", at.as_str().into())];
    let spoken = text(lang, "chapter-go", &args);
    ChapterBox { part, name, time: String::new(), is_current: false, of: Some(of), spoken }
}

/// Whether some slots were still not served at `at`, so that the end of one failure did not restore the whole cluster.
fn others_wait(session: &Session, at: Time) -> bool {
    let Some(run) = &session.run else { return false };
    let services = run.timeline().services_of(run.timeline().current_branch());
    let then = services[..services.partition_point(|(since, _)| *since <= at)].last();
    then.is_some_and(|(_, service)| service.up() < u32::from(Slot::COUNT))
}

/// The boxes for the phases that usually follow, unless the story has taken another course.
fn to_come(session: &Session, story: &Story) -> Vec<ChapterBox> {
    let lang = session.page.lang;
    let happened = |part: StoryPart| {
        let mut kinds = story.chapters.iter().map(|chapter| chapter.kind);
        kinds.any(|kind| chapter_symbols::of(kind, story.fault) == part)
    };
    let served = happened(StoryPart::Served);
    let waits = match story.outcome {
        StoryOutcome::Open | StoryOutcome::Spare => !story.over,
        StoryOutcome::TookOver { .. } => !served,
        StoryOutcome::CameBack { .. } | StoryOutcome::Stuck { .. } => false,
    };
    let usual = usual(story);
    let next = usual.iter().rposition(|&part| happened(part)).map_or(1, |last| last + 1);
    // A master that returns before a failover keeps its role, so only the return of service remains.
    let back =
        happened(StoryPart::Returned) && !matches!(story.outcome, StoryOutcome::TookOver { .. });
    let coming =
        usual.iter().skip(next).filter(|&&part| waits && (!back || part == StoryPart::Served));
    coming
        .map(|&part| {
            let name = part.name(lang);
            let spoken = text(lang, "chapter-to-come", &[("name", name.as_str().into())]);
            let time = String::new();
            ChapterBox { part, name, time, is_current: false, of: None, spoken }
        })
        .collect()
}

fn operation_row(lang: Lang, run: &Run, story: usize, current: Option<usize>) -> Option<Chapters> {
    let it = run.operations().get(story)?;
    let usual = match it.kind {
        Kind::Join(_) => [Phase::Handshake, Phase::Known, Phase::JoinedAsMaster],
        Kind::Migration(_) => [Phase::SlotsOpen, Phase::NewOwner, Phase::Moved],
    };
    let times: Vec<Time> = it.chapters.iter().map(|(at, _)| *at).collect();
    let mut labels = time_format::row(lang, run.zero(), &times).into_iter();
    let to_come = usual.into_iter().skip(times.len()).filter(|_| it.end().is_none());
    let phases = it.chapters.iter().map(|(_, phase)| *phase).chain(to_come);
    let mut row = Chapters::default();
    for (nth, phase) in phases.enumerate() {
        let (part, name) = operation::label(lang, phase);
        let at = times.get(nth).map(|at| seconds(run.zero(), *at));
        let id = if at.is_some() { "chapter-go" } else { "chapter-to-come" };
        let of = at.is_some().then_some((story, nth));
        let args = [("name", name.as_str().into()), ("at", at.unwrap_or_default().into())];
        let (time, is_current) = (labels.next().unwrap_or_default(), current == Some(nth));
        if is_current {
            row.current.clone_from(&name);
        }
        let spoken = text(lang, id, &args);
        row.boxes.push(ChapterBox { part, name, time, is_current, of, spoken });
    }
    row.usual = Some(row.boxes.len());
    Some(row)
}
