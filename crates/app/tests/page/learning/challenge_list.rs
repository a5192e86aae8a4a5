//! The challenges on the Learn page, best scores and challenge links.

use crate::learning::course::Tab;
use crate::tab::assert_has;
use crate::view;
use serde_json::{Value, json};
use slotlab_app::lessons::PartPhase;
use slotlab_engine::timeline::link::{pack_version, unpack_version};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::challenges::{
    ChallengesDialog, ChallengesMessage, ChallengesView, ReceivedChallenge,
};
use slotlab_ui_protocol::view::learn::{LearnLink, LinkState};

const PILE_UP: &str = "lesson=challenge-pile-up";

impl Tab {
    pub(crate) fn dispatch(&mut self, message: Message) {
        self.session.update(message);
        self.send(Message::Frame { elapsed: 0 });
    }
    fn press(&mut self, message: ChallengesMessage) {
        self.dispatch(Message::Challenges(message));
    }
    fn challenges(&self) -> ChallengesView {
        slotlab_app::view::of(&self.session).challenges.expect("the lessons are loaded")
    }
    /// A hashing challenge, as a new tab lists it.
    pub(crate) fn card(&self, index: usize) -> LearnLink {
        Tab::open(self.browser.window(), "challenges").learn().chapters[1].challenges.remove(index)
    }
    fn rename(&mut self, pattern: &str) {
        self.class(LessonsMessage::GoToPart(0));
        for line in ["delete-keys".into(), format!("add-keys {pattern}")] {
            self.class(LessonsMessage::RunLine(LessonLine::Directive(line)));
        }
    }
    fn link(&mut self, includes_solution: bool) -> String {
        self.press(ChallengesMessage::Share);
        self.press(ChallengesMessage::IncludeSolution(includes_solution));
        let Some(ChallengesDialog::Share(view)) = self.challenges().dialog else {
            panic!("no link")
        };
        self.send(PageMessage::Dialog(None));
        view.share.link.expect("it fits")
    }
    pub(crate) fn receive(&mut self, link: &str) -> ReceivedChallenge {
        self.send(ShareMessage::Open(link.into()));
        self.received()
    }
    fn received(&mut self) -> ReceivedChallenge {
        for _ in 0..1000 {
            match self.challenges().dialog {
                Some(ChallengesDialog::Received(it)) if !it.evidence.ends_with('…') => return it,
                _ => self.send(Message::Frame { elapsed: 0 }),
            }
        }
        panic!("the link is not scored");
    }
}

/// A challenge's note without its kind and level.
pub(crate) fn score(link: &LearnLink) -> &str {
    link.note.rsplit(" · ").next().expect("a note")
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
fn the_eight_challenges_are_listed_once_by_chapter() {
    let mut tab = Tab::at("challenges");
    let learn = tab.learn();
    assert!(learn.shows_challenges);
    assert!(learn.chapters.iter().map(|it| it.challenges.len()).eq([0, 3, 1, 1, 0, 0, 2, 1]));
    for link in learn.chapters.iter().flat_map(|it| &it.challenges) {
        assert!(!link.note.to_lowercase().contains("par") && !link.summary.is_empty(), "{link:?}");
    }
    tab.press(ChallengesMessage::Outline);
    let library =
        format!("{:?}", Vec::from_iter(tab.learn().chapters.into_iter().flat_map(|it| it.lessons)));
    assert!(library.contains("exercise-hash-tags") && !library.contains("challenge-"));
    tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    assert_has(&format!("{:?}", view::of(&tab.session).classroom), "challenge-pile-up");
}

#[test]
fn the_list_and_a_challenge_survive_a_reload_and_back_and_forward() {
    let mut tab = Tab::at("");
    let mut entries = vec![tab.entry()];
    tab.send(CourseMessage::Challenges);
    entries.push(tab.entry());
    tab.dispatch(tab.card(0).open);
    entries.push(tab.entry());
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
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
    for state in [LinkState::New, LinkState::Current] {
        tab.send(CourseMessage::Challenges);
        assert_eq!(tab.learn().chapters[1].challenges[0].state, state);
        tab.class(LessonsMessage::Leave);
        assert_eq!([tab.card(0).state, tab.card(1).state], [state, LinkState::New]);
        tab.dispatch(tab.card(0).open);
        tab.rename("longer-user:1..300");
    }
}

#[test]
fn sharing_from_a_local_page_names_the_ways_that_work() {
    let mut tab = Tab::at(PILE_UP);
    tab.session.page.address = "http://localhost:8080/".into();
    tab.press(ChallengesMessage::Share);
    let Some(ChallengesDialog::Share(view)) = tab.challenges().dialog else { panic!("no link") };
    let warning = view.share.link_warning.expect("a warning");
    assert!(warning.ends_with("on a web server first, or work in slotlab.html."), "{warning}");
}

#[test]
fn the_best_score_of_all_tries_and_tabs_is_kept_and_exported() {
    let (mut one, mut other) =
        (solved("{x}user:1..300"), Tab::open(Tab::at("").browser.window(), PILE_UP));
    assert_eq!(score(&one.card(0)), "3 characters, par 2");
    other.rename("{user}:1..300");
    for (key, value) in other.browser.always {
        one.send(BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    one.rename("{xy}user:1..300");
    one.send(Message::Storage(StorageMessage::Export));
    one.class(LessonsMessage::SaveProgress);
    let sample = std::fs::read_to_string("../../tests/samples/progress-3.json").expect("a sample");
    for text in one.browser.files.values().chain([&sample]) {
        let mut tab = Tab::at("");
        tab.import(text);
        let card = tab.card(0);
        assert_eq!((card.state, score(&card)), (LinkState::Par, "2 characters, at par"));
    }
}

#[test]
fn a_solution_can_be_shared_after_leaving_it_and_closing_the_tab() {
    let mut tab = solved("{x}user:1..300");
    tab.class(LessonsMessage::Leave);
    let mut tab = Tab::open(tab.browser.window(), PILE_UP);
    assert_eq!(tab.phase(), PartPhase::Solved);
    assert_has(&Tab::at("").receive(&tab.link(true)).evidence, "Checked by replaying");
}

#[test]
fn only_a_score_after_the_solution_is_marked() {
    for (first, expected) in [
        ("{x}user:1..300", "2 characters, solution seen"),
        ("{user}:1..300", "2 characters, at par"),
    ] {
        let mut tab = solved(first);
        tab.class(LessonsMessage::GoToPart(0));
        (0..3).for_each(|_| tab.class(LessonsMessage::Hint));
        let mut tab = Tab::open(tab.browser.window(), PILE_UP);
        tab.rename("{user}:1..300");
        assert_eq!(score(&tab.card(0)), expected);
    }
}

#[test]
fn a_replaced_challenge_still_opens_and_counts_as_solved_without_its_score() {
    let mut tab = Tab::at("lesson=challenge-checkout");
    tab.answer();
    let card = tab.card(1);
    assert_eq!((card.state, score(&card)), (LinkState::Done, "68 keys in an earlier version"));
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
    tab.session.update(Message::Challenges(ChallengesMessage::Watch));
    assert_eq!(tab.entry().1, "challenges=shared", "Back returns to the link");
    tab.send(Message::Frame { elapsed: 0 });
    assert_eq!(work(&tab), work(&sender));
    let mut tab = tab.reloaded();
    tab.dispatch(tab.challenges().links[0].message.clone().expect("the way back"));
    assert_has(&tab.received().evidence, "Checked by replaying");
    tab.press(ChallengesMessage::Accept);
    assert_eq!((work(&tab), tab.card(0).state), (before, LinkState::Current));
    assert!(tab.session.labs.used_labs().is_empty());
    tab.rename("{user}:1..300");
    assert_has(&tab.card(0).note, "solution seen");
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
    let sample = std::fs::read_to_string("../../tests/samples/challenge-1.txt").expect("a sample");
    assert_eq!(student.receive(&sample).score, "Score to beat: 2 (claimed)");
    student.press(ChallengesMessage::Accept);
    student.class(LessonsMessage::Accept("Ada".into()));
    student.answer();
    assert_has(&student.challenges().scores[0], "You beat");
    let view = friend.receive(&student.link(true));
    assert_eq!((&*view.title, &*view.score), ("Challenge: Store it", "Score to beat: 1"));
}

#[test]
fn exploring_after_a_solution_keeps_its_explanation() {
    let mut tab = Tab::at("lesson=challenge-half-moved");
    tab.answer();
    let explanation = |tab: &Tab| view::of(&tab.session).lesson_part.expect("it is open").after;
    let before = explanation(&tab);
    tab.class(LessonsMessage::RunLine(LessonLine::Directive("finish-move".into())));
    assert_eq!(tab.phase(), PartPhase::Working);
    assert_eq!(explanation(&tab), before);
    assert_eq!(
        slotlab_app::view::of(&tab.session).lesson_controls.expect("it is open").mistake,
        None
    );
}
