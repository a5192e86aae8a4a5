//! Encodes the state that the page embedding Slotlab stores: a hand-in with its results, so that resuming needs no
//! replay.
//!
//! Invariant: shortening the state changes no points and gives no tries back. Grading ignores the results.

use super::LONG_ANSWER;
use crate::formats::hand_in::{HandInError, unpack_json};
use crate::formats::omitted::AnswerVerdict;
use crate::formats::points::{AttemptPoints, PartPoints};
use crate::formats::submission::DRAW_VERSION;
use crate::formats::{AnswerValue, ExerciseAttempt, PartWork, Submission};
use crate::lessons::StudentAttempt;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::timeline::link::pack_version;
use slotlab_ui_protocol::messages::lessons::HAND_IN;
use std::collections::BTreeMap;

/// The fields of a [`StudentAttempt`] other than its hand-in. Field names are part of the format.
#[derive(Serialize, Deserialize)]
struct AttemptResults {
    part: usize,
    solved: Vec<usize>,
    scores: BTreeMap<usize, u64>,
    points: BTreeMap<usize, PartPoints>,
    long_answers: Vec<AnswerVerdict>,
    was_at_end: bool,
}

/// Parses a stored state or a plain hand-in. Returns the attempts, and whether their results were included.
pub(crate) fn read(text: &str) -> Result<(Vec<StudentAttempt>, bool), HandInError> {
    #[derive(Deserialize)]
    struct State {
        results: Option<Vec<AttemptResults>>,
    }
    let attempts = Submission::read(text)?.attempts().into_iter();
    let attempts = attempts.map(|ExerciseAttempt { hand_in, log }| {
        let time_spent_us = hand_in.seconds.saturating_mul(1_000_000).min(u64::MAX / 2);
        StudentAttempt { hand_in, log, time_spent_us, ..StudentAttempt::default() }
    });
    let (_, json) = unpack_json(text, HAND_IN, DRAW_VERSION)?;
    let State { results } = serde_json::from_slice(&json).map_err(|_| HandInError::Invalid)?;
    let Some(results) = results else { return Ok((attempts.collect(), false)) };
    if results.len() != attempts.len() {
        return Err(HandInError::Invalid);
    }
    let complete = attempts.zip(results).map(|(attempt, results)| {
        let AttemptResults { part, solved, scores, points, long_answers, was_at_end } = results;
        let points = AttemptPoints { parts: points, ..AttemptPoints::default() };
        StudentAttempt { part, solved, scores, points, long_answers, was_at_end, ..attempt }
    });
    Ok((complete.collect(), true))
}

pub(crate) fn to_text(attempts: &[StudentAttempt]) -> String {
    #[derive(Serialize)]
    struct State {
        #[serde(flatten)]
        submission: Submission,
        results: Vec<AttemptResults>,
    }
    let results = attempts.iter().map(|attempt| {
        let mut points = attempt.points.parts.clone();
        points.retain(|part, it| !attempt.has_solved(*part) && *it != PartPoints::default());
        AttemptResults {
            part: attempt.part,
            solved: attempt.solved.clone(),
            scores: attempt.scores.clone(),
            points,
            long_answers: attempt.long_answers.clone(),
            was_at_end: attempt.was_at_end,
        }
    });
    let submission =
        Submission::of_attempts("", attempts.iter().map(StudentAttempt::attempt).collect());
    let version = submission.state_version();
    let json = serde_json::to_string(&State { submission, results: results.collect() });
    format!("{HAND_IN}{}", pack_version(version, &json.unwrap_or_default()))
}

/// Shortens the attempts to fit `max_length`. Omits all actions, and long answers if necessary. Then puts back the
/// actions that fit: first those of the open part of attempt `open`, and then the shortest, so that as many parts as
/// possible can be verified.
pub(crate) fn shorten(attempts: &mut [StudentAttempt], open: Option<usize>, max_length: usize) {
    let fits = |attempts: &[StudentAttempt]| to_text(attempts).len() <= max_length;
    let mut removed: Vec<(usize, PartWork)> = Vec::new();
    for (index, attempt) in attempts.iter_mut().enumerate() {
        for work in attempt.hand_in.parts.clone().into_iter().filter(|it| !it.actions.is_empty()) {
            attempt.omit_actions(work.part);
            removed.push((index, work));
        }
        // A fingerprint does not compress, and only tells the teacher of a change in the engine.
        attempt.hand_in.parts.iter_mut().for_each(|work| work.fingerprint = None);
    }
    for index in 0..attempts.len() {
        if fits(attempts) {
            break;
        }
        attempts[index].omit_long_answers();
    }
    removed.arrange_by(|(index, work)| {
        let is_open = open == Some(*index) && attempts[*index].part == work.part;
        (!is_open, serde_json::to_string(&work.actions).map_or(0, |it| it.len()))
    });
    for (index, work) in removed {
        let part = work.part;
        *attempts[index].hand_in.work_mut(part) = PartWork { fingerprint: None, ..work };
        attempts[index].log.omitted.set_actions(part, false);
        if !fits(attempts) {
            attempts[index].omit_actions(part);
        }
    }
}

impl StudentAttempt {
    fn omit_actions(&mut self, part: usize) {
        let work = self.hand_in.work_mut(part);
        *work = PartWork { part, hints: work.hints, ..PartWork::default() };
        self.log.omitted.set_actions(part, true);
    }

    /// Replaces long answers with their verdicts. The other answers lose their times, which no score depends on.
    fn omit_long_answers(&mut self) {
        self.log.answers.retain_mut(|answer| {
            answer.at = 0;
            let AnswerValue::Typed(question, text) = &answer.response else { return true };
            let is_judged =
                self.long_answers.iter().any(|it| it.is_for(answer.part, *question, text));
            !is_judged || text.len() < LONG_ANSWER
        });
        let verdicts = std::mem::take(&mut self.long_answers);
        self.add_verdicts(verdicts);
    }
}
