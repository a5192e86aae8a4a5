//! Builds the drill dialog: the question, its choices, and the explanation after an answer.

use crate::Session;
use slotlab_common::i18n::{Arg, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::drill::{DrillMessage, Topic};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::drill::{DrillChoice, DrillView};
use slotlab_ui_protocol::view::rich;
use slotlab_ui_protocol::view::rich::Rich;

/// The drill, while it is open.
pub fn draw(session: &Session) -> Option<DrillView> {
    let practice = session.learning.practice.as_ref();
    let practice = practice.filter(|_| session.page.dialog == Some(Dialog::Drill))?;
    let (lang, drill) = (session.page.lang, &practice.drill);
    let args: Vec<(&str, Arg)> =
        drill.args.iter().map(|(name, value)| (*name, value.as_str().into())).collect();
    let topic = |topic: Option<Topic>| {
        let id = topic.map_or("drill-all", Topic::id);
        (word(lang, id), Message::Drill(DrillMessage::Begin(topic)), topic == practice.topic)
    };
    let choice = |(nth, text): (usize, &String)| DrillChoice {
        text: text.clone(),
        is_right: practice.answer.map(|_| nth == drill.correct_index),
        is_chosen: practice.answer == Some(nth),
        msg: Message::Drill(DrillMessage::Answer(nth)),
    };
    let is_right = practice.answer.map(|answer| answer == drill.correct_index);
    let score = [
        ("right", Arg::from(practice.right_count as usize)),
        ("of", (practice.answered_count as usize).into()),
    ];
    Some(DrillView {
        topics: std::iter::once(None).chain(Topic::ALL.map(Some)).map(topic).collect(),
        score: if practice.answered_count == 0 {
            String::new()
        } else {
            text(lang, "drill-score", &score)
        },
        question: rich::text(lang, drill.question_id, &args),
        material: drill.preamble.clone(),
        choices: drill.choices.iter().enumerate().map(choice).collect(),
        verdict: match is_right {
            None => String::new(),
            Some(true) => word(lang, "drill-right"),
            Some(false) => word(lang, "drill-wrong"),
        },
        explanation: match is_right {
            None => Rich::default(),
            Some(_) => rich::text(lang, &format!("{}.why", drill.question_id), &args),
        },
    })
}
