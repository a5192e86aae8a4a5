//! A challenge that came as a link. Its solution is scored in a hidden session, apart from the learner's own work.

use crate::classroom::score_replay::{ReplayedSolution, ScoreReplay};
use crate::formats::challenge_link::{ChallengeLink, ChallengeSource};
use crate::formats::hand_in::HandInError;
use crate::formats::{Lesson, parse_exercise};
use crate::lessons::Lessons;
use serde::{Deserialize, Serialize};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_what_if::checks::LessonError;

pub(super) const STORAGE_KEY: &str = "challenge";
const EVENTS_PER_FRAME: u64 = 5_000;

/// The received link and its state, saved per tab so that they survive a reload.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct SavedLink {
    pub(crate) text: String,
    pub(crate) target: Option<Target>,
    /// The lab in which the solution is watched.
    #[serde(rename = "watched")]
    pub(crate) solution_lab: Option<LabId>,
}

/// The score to beat.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) enum Target {
    Claimed(u64),
    Verified(u64),
}

#[derive(Debug)]
pub(crate) enum LinkError {
    Unreadable(HandInError),
    InvalidFile(LessonError),
    NoChallenge,
}

#[derive(Debug)]
pub(crate) struct Received {
    pub(crate) saved: SavedLink,
    pub(crate) link: Result<ChallengeLink, HandInError>,
    /// The parsed exercise, if the link carries a file.
    file: Option<Result<Lesson, LessonError>>,
    pub(super) replay: Option<ScoreReplay>,
    pub(crate) replayed: Option<Result<ReplayedSolution, HandInError>>,
    /// Whether the run to watch is being opened.
    pub(crate) is_opening: bool,
}

impl Received {
    #[inline(never)]
    pub(crate) fn new(saved: SavedLink) -> Box<Received> {
        let link = ChallengeLink::read(&saved.text);
        let file = link.as_ref().ok().and_then(|link| match &link.challenge {
            ChallengeSource::File(text) => Some(parse_exercise(text)),
            ChallengeSource::Name(_) => None,
        });
        Box::new(Received { saved, link, file, replay: None, replayed: None, is_opening: false })
    }

    pub(crate) fn challenge<'a>(&'a self, lessons: &'a Lessons) -> Result<&'a Lesson, LinkError> {
        let link = self.link.as_ref().map_err(|it| LinkError::Unreadable(it.clone()))?;
        let lesson = match (&link.challenge, &self.file) {
            (_, Some(Err(error))) => return Err(LinkError::InvalidFile(error.clone())),
            (ChallengeSource::Name(id), _) => lessons.library().iter().find(|it| it.id == *id),
            (ChallengeSource::File(_), file) => file.iter().flatten().next(),
        };
        lesson.filter(|it| it.challenge.is_some()).ok_or(LinkError::NoChallenge)
    }

    /// Replays a piece of the solution, if there is one that is not scored yet.
    pub(crate) fn advance(&mut self, lessons: &Lessons) {
        if self.replay.is_none() && self.replayed.is_none() {
            let Some(solution) = self.link.as_ref().ok().and_then(|it| it.solution.clone()) else {
                return;
            };
            let Ok(challenge) = self.challenge(lessons) else { return };
            self.replay = Some(ScoreReplay::new(challenge, solution));
        }
        if let Some(result) = self.replay.as_mut().and_then(|it| it.advance(EVENTS_PER_FRAME)) {
            (self.replayed, self.replay) = (Some(result), None);
        }
    }

    /// The score to beat. A replayed score overrides the claimed one, and a solution that fails gives `None`.
    pub(crate) fn target(&self) -> Option<Target> {
        match &self.replayed {
            Some(Ok(replayed)) => replayed.score.map(Target::Verified),
            Some(Err(_)) | None => self.link.as_ref().ok()?.score.map(Target::Claimed),
        }
    }

    /// The solution as a run link.
    pub(crate) fn run_link(&self) -> Option<&str> {
        Some(self.replayed.as_ref()?.as_ref().ok()?.link.as_str()).filter(|it| !it.is_empty())
    }

    pub(crate) fn save(&self) -> Effect {
        Effect::SetTabValue {
            key: STORAGE_KEY.into(),
            value: serde_json::to_string(&self.saved).ok(),
        }
    }
}
