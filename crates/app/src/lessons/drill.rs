//! State and message handling for drills: an endless series of generated multiple-choice questions.

use crate::formats::drill::Drill;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::messages::drill::{DrillMessage, Topic};

/// The current question of a drill, and the score so far.
#[derive(Clone, PartialEq, Debug)]
pub struct Practice {
    /// The chosen topic, or `None` to cycle through all topics.
    pub topic: Option<Topic>,
    /// The question.
    pub drill: Drill,
    /// The index of the chosen answer, once the question is answered.
    pub answer: Option<usize>,
    /// The number of questions answered.
    pub answered_count: u32,
    /// The number of questions answered correctly.
    pub right_count: u32,
}

/// Handles the messages of a drill.
pub(crate) struct DrillHandler<'a> {
    pub(crate) practice: &'a mut Option<Practice>,
    /// How many questions this visit has asked.
    pub(crate) question_count: &'a mut u64,
    /// Milliseconds since 1970.
    pub(crate) date: u64,
    /// Makes the next question.
    pub(crate) question: &'a dyn Fn(Topic, Seed) -> Drill,
}

impl DrillHandler<'_> {
    pub(crate) fn update(&mut self, msg: DrillMessage) {
        match (msg, &mut *self.practice) {
            (DrillMessage::Begin(topic), previous) => {
                // Changing the topic keeps the score.
                let (answered, right) = previous
                    .as_ref()
                    .map_or((0, 0), |previous| (previous.answered_count, previous.right_count));
                self.next_drill(topic, answered, right);
            }
            (DrillMessage::Answer(answer), Some(practice)) if practice.answer.is_none() => {
                practice.answer = Some(answer);
                practice.answered_count += 1;
                practice.right_count += u32::from(answer == practice.drill.correct_index);
            }
            (DrillMessage::Next, Some(practice)) => {
                let (topic, answered, right) =
                    (practice.topic, practice.answered_count, practice.right_count);
                self.next_drill(topic, answered, right);
            }
            (DrillMessage::Answer(_) | DrillMessage::Next, _) => {}
        }
    }

    fn next_drill(&mut self, topic: Option<Topic>, answered_count: u32, right_count: u32) {
        *self.question_count += 1;
        let question_topic =
            topic.unwrap_or(Topic::ALL[answered_count as usize % Topic::ALL.len()]);
        // The seed includes the date, so that each visit gets different questions.
        let seed = Seed(self.date.wrapping_mul(1000).wrapping_add(*self.question_count));
        let drill = (self.question)(question_topic, seed);
        *self.practice = Some(Practice { topic, drill, answer: None, answered_count, right_count });
    }
}
