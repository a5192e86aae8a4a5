//! Tests the practice questions: for any seed exactly one choice matches the servers' behaviour, and the page can ask
//! and explain it.

use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::drill::{Drill, templates};
use slotlab_app::labs::editor::Editor;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Seed, Slot};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::drill::{DrillMessage, Topic};
use slotlab_ui_protocol::page::Page;
use std::collections::BTreeSet;

fn arg(drill: &Drill, name: &str) -> String {
    let found = drill.args.iter().find(|(own, _)| *own == name);
    found.map(|(_, value)| value.clone()).expect("a question has it")
}

#[test]
fn every_question_has_one_right_answer_among_others() {
    let mut asked = BTreeSet::new();
    for topic in Topic::ALL {
        let mut places = BTreeSet::new();
        for seed in 0..40 {
            let drill = Drill::new(topic, Seed(seed));
            assert_eq!(drill, Drill::new(topic, Seed(seed)), "the same luck asks the same");
            let different: BTreeSet<&String> = drill.choices.iter().collect();
            assert!(2 < drill.choices.len(), "{drill:?}");
            assert_eq!(different.len(), drill.choices.len(), "{drill:?}");
            assert!(!drill.choices[drill.correct_index].is_empty(), "{drill:?}");
            places.insert(drill.correct_index);
            asked.insert(drill.question_id);
        }
        assert!(2 < places.len(), "{topic:?}: the place tells the answer");
    }
    assert_eq!(asked.len(), 7, "{asked:?}");
}

#[test]
fn expected_replies_match_the_servers() {
    for seed in 0..40 {
        let drill = Drill::new(Topic::Route, Seed(seed));
        let (node, owner) = (arg(&drill, "node"), arg(&drill, "owner"));
        let slot = Slot::of(arg(&drill, "key").as_bytes());
        let said = if node == owner {
            "(nil)".to_owned()
        } else {
            format!("(error) MOVED {slot} 127.0.0.1:{owner}")
        };
        assert_eq!(drill.choices[drill.correct_index], said, "{drill:?}");
        let drill = Drill::new(Topic::Tags, Seed(seed));
        let slot_of = |key: &str| Slot::of(key.as_bytes());
        let same = |choice: &&String| slot_of(choice) == slot_of(&arg(&drill, "key"));
        assert_eq!(
            drill.choices.iter().filter(same).collect::<Vec<_>>(),
            [&drill.choices[drill.correct_index]]
        );
    }
}

#[test]
fn the_page_asks_counts_and_explains_in_both_languages() {
    for lang in Lang::ALL {
        let mut session = Session::new(Editor::tutorial(), Page::default());
        session.page.lang = lang;
        for topic in Topic::ALL {
            session.update(Message::Drill(DrillMessage::Begin(Some(topic))));
            for _ in 0..4 {
                let shown = |session: &Session| view::of(session).drill.expect("a question");
                let before = shown(&session);
                assert!(before.explanation.to_text().is_empty() && before.verdict.is_empty());
                let right =
                    session.learning.practice.as_ref().expect("it is asked").drill.correct_index;
                session.update(Message::Drill(DrillMessage::Answer(right)));
                let after = shown(&session);
                let told = format!("{} {}", after.question.to_text(), after.explanation.to_text());
                assert!(!told.contains("drill-") && 20 < told.len(), "{told}");
                assert_eq!(after.choices[right].is_right, Some(true));
                // A second press changes nothing.
                session.update(Message::Drill(DrillMessage::Answer(
                    (right + 1) % after.choices.len(),
                )));
                assert_eq!(shown(&session), after);
                session.update(Message::Drill(DrillMessage::Next));
            }
        }
        let practice = session.learning.practice.as_ref().expect("it goes on");
        assert_eq!((practice.answered_count, practice.right_count), (20, 20));
    }
}

#[test]
fn the_slots_are_divided_as_create_divides_them() {
    let drills =
        Topic::ALL.iter().flat_map(|topic| (0..10).map(|seed| Drill::new(*topic, Seed(seed))));
    let shown: String = drills.map(|drill| drill.preamble).collect();
    assert!(shown.contains("5461-10922") && !shown.contains("10921"), "{shown}");
}

#[test]
fn several_keys_and_a_migrating_slot_are_asked_in_every_case() {
    let mut cases = BTreeSet::new();
    for seed in 0..40 {
        let drill = Drill::new(Topic::MultiKey, Seed(seed));
        let shares_slot = arg(&drill, "first") == arg(&drill, "second");
        let reply = if shares_slot { r#"1) "1" 2) "2""# } else { "(error) CROSSSLOT" };
        assert!(drill.choices[drill.correct_index].starts_with(reply), "{drill:?}");
        cases.insert((reply, true));

        let drill = Drill::new(Topic::Migration, Seed(seed));
        let has_moved = arg(&drill, "key") == arg(&drill, "moved");
        let reply = match (arg(&drill, "node") == arg(&drill, "from"), has_moved) {
            (true, false) => "\"42\"",
            (true, true) => "(error) ASK",
            (false, _) => "(error) MOVED",
        };
        assert!(drill.choices[drill.correct_index].starts_with(reply), "{drill:?}");
        cases.insert((reply, has_moved));
    }
    assert_eq!(cases.len(), 6, "{cases:?}");
}

#[test]
fn the_node_table_that_is_shown_has_the_answer() {
    for seed in 0..20 {
        let drill = Drill::new(Topic::Nodes, Seed(seed));
        let line = |node: &str| {
            drill.preamble.lines().find(|it| it.contains(&format!(":{node}@"))).expect(node)
        };
        let answer = line(&drill.choices[drill.correct_index]);
        let holds = match drill.question_id {
            "drill-ask-nodes-fail" => answer.contains(",fail "),
            "drill-ask-nodes-replica" => answer[40..].contains(&line(&arg(&drill, "master"))[..40]),
            _ => {
                let number = |text: &str| text.parse::<u16>().expect(answer);
                let range =
                    answer.rsplit(' ').next().and_then(|it| it.split_once('-')).expect(answer);
                (number(range.0)..=number(range.1)).contains(&number(&arg(&drill, "slot")))
            }
        };
        assert!(holds && drill.preamble.lines().count() == 6, "{drill:?}");
    }
    let ranges = Drill::new(Topic::Route, Seed(0)).preamble;
    assert_eq!(ranges.lines().nth(1), Some("127.0.0.1:7002@17002 5461-10922"));
}

/// Hand-ins name these digests. A file that changes has to list its earlier one under `replaces`.
#[test]
fn the_digests_are_the_published_ones_in_both_languages() {
    for lang in Lang::ALL {
        let digests: Vec<&str> = templates(lang).iter().map(|it| it.digest.as_str()).collect();
        assert_eq!(digests, ["ac1be027", "da202033", "6ff95afc", "6f753339", "5ed8d08e"]);
    }
}

#[test]
fn each_topic_is_a_valid_exercise() {
    for exercise in templates(Lang::En) {
        let report = slotlab_app::verify::verify_exercise(exercise, 0..10);
        assert!(report.passes(), "{}: {:?}", exercise.id, report.findings);
    }
}
