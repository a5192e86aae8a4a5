//! Practice questions. Each topic is an exercise with randomly drawn values, whose file is in `practice/`.
//!
//! One file serves all languages: `[[id]]` stands for a message of the locale files, which gets the drawn values as its
//! arguments. `learning::flow::practice` runs an exercise to get one [`Drill`].

use super::Lesson;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::messages::drill::Topic;
use std::sync::OnceLock;

/// A practice question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Drill {
    /// The topic that it practises.
    pub topic: Topic,
    /// The question's message id. The same id with `.why` is the explanation of the answer.
    pub question_id: &'static str,
    /// The arguments of those two messages.
    pub args: Vec<(&'static str, String)>,
    /// The text to read first: a node's output, or the owners of the slots.
    pub preamble: String,
    /// The possible answers.
    pub choices: Vec<String>,
    /// The index of the right answer.
    pub correct_index: usize,
}

/// The start of each exercise's name.
const PREFIX: &str = "practice-";

pub(crate) struct PracticeFile {
    pub(super) name: &'static str,
    template: &'static str,
    /// The message id of each part's question.
    pub(crate) questions: &'static [&'static str],
}

impl PracticeFile {
    pub(crate) fn of(topic: Topic) -> PracticeFile {
        let (name, template, questions): (_, _, &[_]) = match topic {
            Topic::Route => ("route", include_str!("practice/route.md"), &["drill-ask-route"]),
            Topic::Tags => ("tags", include_str!("practice/tags.md"), &["drill-ask-tags"]),
            Topic::MultiKey => {
                ("together", include_str!("practice/together.md"), &["drill-ask-together"])
            }
            Topic::Migration => {
                ("moving", include_str!("practice/moving.md"), &["drill-ask-moving"])
            }
            Topic::Nodes => (
                "nodes",
                include_str!("practice/nodes.md"),
                &["drill-ask-nodes-replica", "drill-ask-nodes-slot", "drill-ask-nodes-fail"],
            ),
        };
        PracticeFile { name, template, questions }
    }

    /// The names of its values, in the order in which they are drawn.
    pub(crate) fn value_names(&self) -> impl Iterator<Item = &'static str> {
        let block = self.template.lines().skip_while(|line| *line != "```values");
        block
            .take_while(|line| *line != "```")
            .filter(|line| !line.starts_with('#'))
            .filter_map(|line| Some(line.split_once(" = ")?.0))
    }
}

/// The exercise of each topic, in the order of [`Topic::ALL`].
#[inline(never)]
pub fn templates(lang: Lang) -> &'static [Lesson] {
    static ALL: [OnceLock<[Lesson; Topic::ALL.len()]>; Lang::ALL.len()] =
        [const { OnceLock::new() }; _];
    ALL[lang as usize].get_or_init(|| Topic::ALL.map(|topic| exercise(topic, lang)))
}

/// The exercise with this name. Any other name loads no text.
pub(crate) fn find(lang: Lang, id: &str) -> Option<&'static Lesson> {
    id.starts_with(PREFIX).then(|| templates(lang).iter().find(|it| it.id == id))?
}

fn exercise(topic: Topic, lang: Lang) -> Lesson {
    let file = PracticeFile::of(topic);
    let args: Vec<(&str, Arg)> =
        file.value_names().map(|name| (name, format!("${{{name}}}").into())).collect();
    let title = text(lang, "drill-exercise", &[("topic", word(lang, topic.id()).into())]);
    let localized = |piece: &str| match piece.split_once("]]") {
        Some(("title", rest)) => format!("{title}{rest}"),
        Some((id, rest)) => text(lang, id, &args) + rest,
        None => piece.to_owned(),
    };
    let source: String = file.template.split("[[").map(localized).collect();
    Lesson::parse(&format!("{PREFIX}{}", file.name), &source).expect("the practice files are valid")
}
