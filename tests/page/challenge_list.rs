//! The list of challenges, best scores, challenge links and the course's end.

use crate::course::Tab;
use crate::tab::assert_has;
use serde_json::{Value, json};
use slotlab::internal::page;
use slotlab::protocol::internal::Message;
use slotlab::protocol::internal::challenges::{
    ChallengeCard, ChallengeList, ChallengeStatus, ChallengesDialog, ChallengesMessage,
    ChallengesView, CourseEnding, ReceivedChallenge,
};
use slotlab::protocol::msg::course::CourseMsg;
use slotlab::protocol::msg::storage::StorageMsg;
use slotlab::protocol::page::Dialog;
use slotlab::say::Lang;
use slotlab::session::Msg;
use slotlab::session::class::{ClassMsg, PartPhase};
use slotlab::teach::LessonLine;
use slotlab::timeline::link::{pack_version, unpack_version};
use slotlab::view;

const PILE_UP: &str = "lesson=challenge-pile-up";

impl Tab {
    fn dispatch(&mut self, message: Message) {
        page::dispatch(&mut self.session, message);
        self.send(Msg::Frame { elapsed: 0 });
    }
    fn press(&mut self, message: ChallengesMessage) {
        self.dispatch(Message::Challenges(message));
    }
    fn challenges(&self) -> ChallengesView {
        page::view(&self.session).challenges.expect("the lessons are loaded")
    }
    fn list(&self) -> ChallengeList {
        let Some(ChallengesDialog::List(list)) = self.challenges().dialog else {
            panic!("no list")
        };
        list
    }
    pub(crate) fn ending(&self) -> CourseEnding {
        *self.list().ending.expect("the course's end")
    }
    /// A hashing challenge, as a new tab lists it.
    pub(crate) fn card(&self, index: usize) -> ChallengeCard {
        Tab::open(self.browser.window(), "challenges").list().groups[0].cards.remove(index)
    }
    fn rename(&mut self, pattern: &str) {
        self.class(ClassMsg::Part(0));
        for line in ["delete-keys".into(), format!("add-keys {pattern}")] {
            self.class(ClassMsg::Do(LessonLine::Do(line)));
        }
    }
    fn link(&mut self, includes_solution: bool) -> String {
        self.press(ChallengesMessage::Share);
        self.press(ChallengesMessage::IncludeSolution(includes_solution));
        let Some(ChallengesDialog::Share(view)) = self.challenges().dialog else {
            panic!("no link")
        };
        self.send(Msg::Dialog(None));
        view.share.link.expect("it fits")
    }
    pub(crate) fn receive(&mut self, link: &str) -> ReceivedChallenge {
        self.send(Msg::Open(link.into()));
        self.received()
    }
    fn received(&mut self) -> ReceivedChallenge {
        for _ in 0..1000 {
            match self.challenges().dialog {
                Some(ChallengesDialog::Received(it)) if !it.evidence.ends_with('…') => return it,
                _ => self.send(Msg::Frame { elapsed: 0 }),
            }
        }
        panic!("the link is not scored");
    }
}

fn solved(pattern: &str) -> Tab {
    let mut tab = Tab::at(PILE_UP);
    tab.rename(pattern);
    assert_eq!(tab.phase(), PartPhase::Solved);
    tab
}

fn edited(link: &str, pointer: &str, value: Value) -> String {
    let (_, json) = unpack_version(link.split_once('=').expect("a link").1, 1).expect("it unpacks");
    let mut json: Value = serde_json::from_slice(&json).expect("JSON");
    *json.pointer_mut(pointer).expect(pointer) = value;
    format!("#challenge={}", pack_version(1, &json.to_string()))
}

#[test]
fn each_mechanism_has_three_challenges_which_the_library_does_not_repeat() {
    let mut tab = Tab::at("challenges");
    let groups = tab.list().groups;
    assert!(groups.iter().map(|it| it.cards.len()).eq([3; 4]));
    assert_eq!(groups[0].cards[0].status, ChallengeStatus::Next);
    for (number, card) in (1..).zip(groups.iter().flat_map(|it| &it.cards)) {
        assert!(card.label.starts_with(&format!("{number} · ")) && card.score.starts_with("Par: "));
    }
    tab.press(ChallengesMessage::Outline);
    let library = format!("{:?}", view::of(&tab.session).map);
    assert!(library.contains("exercise-hash-tags") && !library.contains("challenge-"));
    tab.send(Msg::Dialog(Some(Dialog::Desk)));
    assert_has(&format!("{:?}", view::of(&tab.session).desk), "challenge-pile-up");
}

#[test]
fn the_list_and_a_challenge_survive_a_reload_and_back_and_forward() {
    let mut tab = Tab::at("");
    let mut entries = vec![tab.entry()];
    tab.send(CourseMsg::Challenges);
    entries.push(tab.entry());
    tab.dispatch(tab.card(0).open);
    entries.push(tab.entry());
    tab.send(Msg::Dialog(Some(Dialog::Lessons)));
    entries.push(tab.entry());
    assert!(entries.iter().map(|it| &it.1).eq(["", "challenges", PILE_UP, "challenges"]));
    assert_eq!(tab.browser.steps.len(), 4);
    for entry in entries.iter().rev().chain(&entries) {
        tab.pop_state(entry);
        for tab in [&tab.reloaded(), &tab] {
            assert_eq!(tab.entry().1, entry.1);
            assert_eq!(tab.session.page.dialog.is_some(), entry.1 == "challenges");
        }
    }
}

#[test]
fn a_card_says_continue_once_something_was_done_in_its_challenge() {
    let mut tab = Tab::at(PILE_UP).reloaded();
    for verb in ["Start", "Continue"] {
        tab.send(CourseMsg::Challenges);
        assert_eq!(tab.list().groups[0].cards[0].verdict, verb);
        tab.class(ClassMsg::Leave);
        assert_eq!([tab.card(0).verdict, tab.card(1).verdict], [verb, "Start"]);
        tab.dispatch(tab.card(0).open);
        tab.rename("longer-user:1..300");
    }
}

#[test]
fn sharing_from_a_local_page_suggests_no_file() {
    let mut tab = Tab::at(PILE_UP);
    tab.session.page.address = "http://localhost:8080/".into();
    tab.press(ChallengesMessage::Share);
    let Some(ChallengesDialog::Share(view)) = tab.challenges().dialog else { panic!("no link") };
    assert!(view.share.only_here.expect("a warning").ends_with("on a web server first."));
}

#[test]
fn the_best_score_of_all_tries_and_tabs_is_kept_and_exported() {
    let (mut one, mut other) =
        (solved("{x}user:1..300"), Tab::open(Tab::at("").browser.window(), PILE_UP));
    assert_eq!(one.card(0).score, "3 characters, par 2");
    other.rename("{user}:1..300");
    for (key, value) in other.browser.always {
        one.send(Msg::Elsewhere { key, value: Some(value) });
    }
    one.rename("{xy}user:1..300");
    one.send(Msg::Storage(StorageMsg::Export));
    one.class(ClassMsg::SaveProgress);
    let sample = std::fs::read_to_string("tests/samples/progress-3.json").expect("a sample");
    for text in one.browser.files.values().chain([&sample]) {
        let mut tab = Tab::at("");
        tab.import(text);
        let card = tab.card(0);
        assert_eq!((card.status, &*card.score), (ChallengeStatus::Par, "2 characters"));
    }
}

#[test]
fn a_solution_can_be_shared_after_leaving_it_and_closing_the_tab() {
    let mut tab = solved("{x}user:1..300");
    tab.class(ClassMsg::Leave);
    let mut tab = Tab::open(tab.browser.window(), PILE_UP);
    assert_eq!(tab.phase(), PartPhase::Solved);
    assert_has(&Tab::at("").receive(&tab.link(true)).evidence, "Checked by replaying");
}

#[test]
fn only_a_score_after_the_solution_is_marked() {
    for (first, expected) in
        [("{x}user:1..300", "2 characters, solution seen"), ("{user}:1..300", "2 characters")]
    {
        let mut tab = solved(first);
        tab.class(ClassMsg::Part(0));
        (0..3).for_each(|_| tab.class(ClassMsg::Hint));
        let mut tab = Tab::open(tab.browser.window(), PILE_UP);
        tab.rename("{user}:1..300");
        assert_eq!(tab.card(0).score, expected);
    }
}

#[test]
fn a_challenge_that_is_solved_in_the_course_counts_and_can_be_shared() {
    let mut tab = Tab::at("course=challenge-checkout.solve");
    tab.answer();
    assert_eq!(tab.card(1).status, ChallengeStatus::Par);
    assert_has(&Tab::at("").receive(&tab.link(true)).evidence, "Checked by replaying");
}

#[test]
fn a_bare_score_is_a_claim_that_can_be_beaten() {
    let mut tab = Tab::at("");
    let view = tab.receive(&solved("{x}user:1..300").link(false));
    assert_eq!((&*view.score, view.buttons.len()), ("Score to beat: 3 characters (claimed)", 1));
    tab.press(ChallengesMessage::Accept);
    let mut tab = tab.reloaded();
    assert_eq!(tab.challenges().scores, [view.score]);
    tab.rename("{user}:1..300");
    assert_has(&tab.challenges().scores[0], "You beat");
}

#[test]
fn a_watched_solution_changes_neither_the_recipients_score_nor_their_work() {
    let mut tab = Tab::at(PILE_UP);
    tab.rename("longer-user:1..300");
    let work = |tab: &Tab| tab.session.run.as_ref().map(|it| it.timeline().actions().to_vec());
    let (before, mut sender) = (work(&tab), solved("{user}:1..300"));
    assert_eq!(tab.receive(&sender.link(true)).score, "Score to beat: 2 characters");
    page::dispatch(&mut tab.session, Message::Challenges(ChallengesMessage::Watch));
    assert_eq!(tab.entry().1, "challenges=shared", "Back returns to the link");
    tab.send(Msg::Frame { elapsed: 0 });
    assert_eq!(work(&tab), work(&sender));
    let mut tab = tab.reloaded();
    tab.dispatch(tab.challenges().links[0].message.clone().expect("the way back"));
    assert_has(&tab.received().evidence, "Checked by replaying");
    tab.press(ChallengesMessage::Accept);
    assert_eq!((work(&tab), tab.card(0).status), (before, ChallengeStatus::Next));
    assert!(tab.session.shelf.used().is_empty());
    tab.rename("{user}:1..300");
    assert_has(&tab.card(0).score, "solution seen");
}

#[test]
fn the_replay_decides_the_score_and_a_damaged_link_says_why() {
    let (link, mut tab) = (solved("{x}user:1..300").link(true), Tab::at(""));
    let claimed = "Score to beat: 3 characters (claimed)";
    for (link, score, reason) in [
        (edited(&link, "/score", json!(1)), "Score to beat: 3 characters", "claims 1 character."),
        (edited(&link, "/solution/works/0/acts", json!([])), "", "does not solve"),
        (edited(&link, "/solution/works/0/at", json!(u64::MAX)), claimed, "cannot be replayed"),
        (edited(&link, "/solution/exercise", json!("0")), claimed, "another version"),
        (edited(&link, "/challenge/Name", json!("ask")), "", "no such challenge"),
        (edited(&link, "/challenge", json!({"File": "---"})), "", "ine 1"),
        (edited(&link, "/score", json!(-1)), "", "incomplete"),
        (link[..link.len() - 9].to_owned(), "", "incomplete"),
        (link.replace("=1.", "=2."), "", "newer version"),
        (link.clone() + &"A".repeat(200_000), "", "too large"),
    ] {
        let view = tab.receive(&link);
        assert_has(&(view.text + &view.evidence), reason);
        assert_eq!(view.score, score, "{reason}");
    }
}

#[test]
fn a_teachers_own_challenge_travels_in_the_link() {
    let (mut student, mut friend) = (Tab::at(""), Tab::at(""));
    let sample = std::fs::read_to_string("tests/samples/challenge-1.txt").expect("a sample");
    assert_eq!(student.receive(&sample).score, "Score to beat: 2 (claimed)");
    student.press(ChallengesMessage::Accept);
    student.class(ClassMsg::Accept("Ada".into()));
    student.answer();
    assert_has(&student.challenges().scores[0], "You beat");
    let view = friend.receive(&student.link(true));
    assert_eq!((&*view.title, &*view.score), ("Challenge: Store it", "Score to beat: 1"));
}

/// Predicts in the open step, and returns the right choice.
fn predict(tab: &mut Tab, choice: usize) -> usize {
    [ClassMsg::Guess(choice), ClassMsg::Lock, ClassMsg::End]
        .into_iter()
        .for_each(|it| tab.class(it));
    let PartPhase::Seen(seeing) = tab.phase() else { panic!("no prediction") };
    seeing.happened.expect("an outcome")
}

#[test]
fn the_end_lists_three_mistakes_until_their_steps_are_done_correctly() {
    let mut tab = Tab::at("course=challenge-checkout.solve");
    tab.rename("{a}cart:1..100 {a}order:1..100");
    for (chapter, step) in [(2, 1), (3, 1), (5, 2)] {
        tab.send(CourseMsg::Step(chapter, step));
        if predict(&mut tab, 0) == 0 {
            tab.class(ClassMsg::Part(tab.session.class.at.as_ref().expect("a step").part));
            predict(&mut tab, 1);
        }
    }
    let mut tab = Tab::open(tab.browser.window(), "course=end");
    let rows = tab.ending().review;
    assert_eq!(rows.len(), 4, "three mistakes, and the open steps");
    assert_has(&rows[0].text, "200");
    assert_has(&rows[1].text, "You expected “");
    tab.dispatch(rows[0].open.clone());
    tab.class(ClassMsg::Part(0));
    tab.answer();
    tab.class(ClassMsg::Next);
    assert_eq!(tab.ending().review[..2], rows[1..3]);
    tab.send(Msg::Lang(Lang::Ko));
    assert!(!format!("{:?}", tab.ending()).contains("You expected"));
}

#[test]
fn the_end_keeps_the_design_after_the_tab_is_closed() {
    let mut tab = Tab::at("course=end");
    assert_eq!((tab.ending().design, tab.ending().share), (None, None));
    tab.dispatch(tab.ending().main.message.expect("the way to the design"));
    tab.answer();
    (0..2).for_each(|_| tab.class(ClassMsg::Next));
    let ending = tab.ending();
    assert_eq!((&*ending.title, &*ending.steps), ("You built this cluster", "1 of 26 steps"));
    tab.send(Msg::Storage(StorageMsg::Export));
    let mut elsewhere = Tab::at("");
    elsewhere.import(&tab.browser.files["slotlab-backup.json"]);
    elsewhere.send(CourseMsg::Ending);
    assert_eq!(elsewhere.ending(), ending);
    let mut tab = Tab::open(tab.browser.window(), "course");
    tab.send(tab.outline().ending.expect("the way to the end").msg);
    assert_eq!(Tab::at("").receive(&tab.link(true)).score, "Score to beat: 7 nodes");
    assert_eq!(tab.ending(), ending);
    tab.dispatch(ending.main.message.expect("Play with my design"));
    assert!(tab.session.page.dialog.is_none() && tab.session.class.at.is_none());
    tab.browser.wait(&mut tab.session, 2);
    assert_eq!(page::view(&tab.session).data.totals.served, 300);
    assert_eq!(tab.session.run.expect("the design runs").servers().len(), 7);
}
