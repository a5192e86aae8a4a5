//! The parts of a chapter that the card and exported pictures share: its text, its helpful button, and the votes of an
//! election.

use super::narrator::with_narrator;
use super::outage;
use crate::Session;
use crate::simulation::narration::current_story::{NarrationItem, continues_after};
use crate::simulation::narration::operation_text;
use crate::simulation::run::Run;
use slotlab_common::i18n::text;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::diagnosis::SelfRecovery;
use slotlab_engine::sim::{Action, ContainerState};
use slotlab_engine::story::narrator::Narrator;
use slotlab_engine::story::{Chapter, ChapterKind, Story, StoryElection, StoryOutcome};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::narration::{Vote, Voter};
use slotlab_ui_protocol::view::rich::Rich;

/// The button that helps with a failure: a tested remedy or, without the Failures tab, the one that brings back a
/// replaced master.
pub(crate) fn help_button(session: &Session, run: &Run, story: &Story) -> Option<Button> {
    if session.has_tab(ControlTab::Failures)
        || run.diagnosis().self_recovery != SelfRecovery::Yes
        || !matches!(story.outcome, StoryOutcome::TookOver { .. })
    {
        return outage::remedy(session, run);
    }
    let (id, action) = match run.world().state(story.node) {
        ContainerState::Exited(_) => ("card-start", Action::Start(story.node)),
        ContainerState::Paused => ("card-resume", Action::Resume(story.node)),
        // A node that is cut off is reconnected on the stage instead.
        _ => return None,
    };
    let who = [("who", run.name_of(story.node).into())];
    Some(Button::new(text(session.page.lang, id, &who), Message::Act(action)))
}

/// How far a story has come at the cursor.
pub(crate) enum StoryProgress {
    /// The story as far as it is known, and its latest chapter.
    Chapter(Story, Chapter),
    /// The story has ended.
    Ended(Story),
}

/// How far a story has come at the cursor; None before anything was known of it.
pub(crate) fn story_progress(run: &Run, story_index: usize) -> Option<StoryProgress> {
    let (now, story) = (run.world().now(), run.stories().all().nth(story_index)?);
    let known = story.until(now)?;
    match known.chapters.last() {
        Some(&last) if continues_after(story, now) => Some(StoryProgress::Chapter(known, last)),
        _ => Some(StoryProgress::Ended(known)),
    }
}

/// The title and the explanation of the chapter that playback is at, if it is at one.
pub(crate) fn current(session: &Session) -> Option<(String, Rich)> {
    let NarrationItem::Chapter(story_index, nth) = session.side_card()? else { return None };
    let run = session.run.as_ref()?;
    let [title, description] = if let Some(it) = run.operations().get(story_index) {
        operation_text::chapter(session.page.lang, run, it, it.chapters.get(nth)?.1)
    } else {
        let story = run.stories().all().nth(story_index)?.until(run.world().now())?;
        let chapter = story.chapters.get(nth)?;
        let worded = with_narrator(session, run, |narrator| narrator.chapter(&story, chapter));
        [worded.title, worded.description]
    };
    Some((title, paragraph(session, &description)))
}

/// Formats a chapter's text. It is empty while a repeated chapter plays too quickly to read; pausing shows it.
fn paragraph(session: &Session, text: &str) -> Rich {
    let is_too_fast = session.playback.playing && session.playback.auto_speed.is_fast();
    Rich::of_narration(session.page.lang, if is_too_fast { "" } else { text })
}

/// Who has voted; empty unless a chapter of this kind is part of an election.
pub(crate) fn voters_in(narrator: &Narrator<'_>, story: &Story, kind: ChapterKind) -> Vec<Voter> {
    use ChapterKind::{Promoted, Vote, VoteDenied, VoteRequest};
    let election = story
        .elections
        .last()
        .filter(|_| matches!(kind, VoteRequest | Vote | VoteDenied(_) | Promoted));
    election.map(|election| voters(narrator, election)).unwrap_or_default()
}

fn voters(narrator: &Narrator<'_>, election: &StoryElection) -> Vec<Voter> {
    let descriptions = narrator.ballots(election).into_iter().zip(&election.masters);
    descriptions
        .map(|((name, description), ix)| Voter { name, description, vote: vote(election, *ix) })
        .collect()
}

fn vote(election: &StoryElection, master: ContainerIx) -> Vote {
    let ballot = election.ballots.iter().rev().find(|ballot| ballot.voter == master);
    match ballot {
        _ if election.unavailable.contains(&master) => Vote::Unavailable,
        None => Vote::Requested,
        Some(ballot) if ballot.denial.is_some() => Vote::No,
        Some(_) => Vote::Yes,
    }
}
