//! A whole class, the course or an assignment, presented with nothing but a remote.

use crate::browser::Browser;
use crate::parallel;
use slotlab_app::Session;
use slotlab_app::formats::Assignment;
use slotlab_app::lessons::PartPhase;
use slotlab_app::lessons::view::lesson_panel::presentation;
use slotlab_app::view;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, Navigation, PageMessage};
use slotlab_ui_protocol::page::{Dialog, NarrationPace};
use slotlab_ui_protocol::view::classes::{ClassesMessage, ClassesView};
use slotlab_ui_protocol::view::presentation::{
    PresentationMessage, PresentationView, SlideContent, Subject, TextSlide, TimerAction, VoteView,
};

struct Teacher {
    browser: Browser,
    session: Session,
}

impl Teacher {
    fn open(mut browser: Browser) -> Teacher {
        let mut session = browser.load();
        browser.settle(&mut session);
        browser.send(&mut session, Message::Frame { elapsed: 0 });
        session.page.address = "https://example.org/".into();
        Teacher { browser, session }
    }
    fn presenting(id: &str, lang: Lang) -> Teacher {
        let mut teacher = Teacher::open(Browser::new());
        teacher.send(PageMessage::Lang(lang));
        teacher.start(id);
        teacher
    }
    fn start(&mut self, id: &str) {
        self.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        self.control(PresentationMessage::Start(Subject::Class(id.into())));
    }
    fn send(&mut self, message: impl Into<Message>) {
        self.session.update(message.into());
        self.browser.serve(&mut self.session);
    }
    fn control(&mut self, message: PresentationMessage) {
        self.send(Message::Presentation(message));
    }
    fn turn(&mut self, forward: bool) {
        self.send(presentation::remote_message(&self.session, forward).expect("a presentation"));
        assert_eq!(self.session.lessons.script_error, None);
    }
    fn until(&mut self, holds: impl Fn(&SlideContent) -> bool) {
        for _ in 0..200 {
            if holds(&self.view().content) {
                return;
            }
            self.turn(true);
        }
        panic!("not reached: {:?}", self.view());
    }
    fn go_to(&mut self, title: &str) {
        let slide = self.view().slides.iter().position(|it| it.starts_with(title)).expect(title);
        self.control(PresentationMessage::GoTo(slide));
    }
    fn view(&self) -> PresentationView {
        view::of(&self.session).presentation.expect("a presentation")
    }
    fn phase(&self) -> PartPhase {
        self.session.lessons.active.as_ref().expect("a lesson").phase
    }
    fn text(&self) -> TextSlide {
        let SlideContent::Text(text) = self.view().content else { panic!("{:?}", self.view()) };
        *text
    }
    fn vote(&self) -> VoteView {
        let SlideContent::Vote(vote) = self.view().content else { panic!("{:?}", self.view()) };
        vote
    }
    /// The slide, and what Next would do.
    fn place(&self) -> (usize, Option<String>) {
        let page = view::of(&self.session);
        (
            page.presentation.expect("a presentation").slide,
            page.lesson_part.and_then(|it| it.main_button).map(|it| it.label),
        )
    }
    /// Presses Next up to the last slide, and returns every screen as text. Each task must get solved.
    fn walk(&mut self) -> String {
        let (mut screens, mut unsolved) = (String::new(), None);
        for _ in 0..600 {
            let page = view::of(&self.session);
            let (shown, class) =
                (page.presentation.expect("a presentation"), page.lesson_part.expect("a lesson"));
            assert_eq!((page.notice, self.session.page.dialog), (None, None), "{}", class.title);
            assert!(
                unsolved.is_none_or(|it| it == shown.slide),
                "unsolved: {}",
                shown.slides[shown.slide - 1]
            );
            unsolved = (shown.content == SlideContent::Task && self.phase() == PartPhase::Working)
                .then_some(shown.slide);
            screens += &format!("{shown:?}{class:?}");
            if shown.slide + 1 == shown.slides.len() {
                return screens;
            }
            self.turn(true);
        }
        panic!("Next does not lead on from {:?}", self.place());
    }
    fn homework(&self) -> Assignment {
        let link = self.text().link.expect("a link");
        assert!(link.code.is_ok());
        Assignment::read(&link.address).expect("an assignment").expect("a whole link")
    }
}

#[test]
fn next_alone_leads_through_each_class_to_its_homework() {
    let all = Lang::ALL.map(|lang| [("class-slots", lang), ("class-failover", lang)]).concat();
    parallel::map(&all, |&(id, lang)| {
        let file =
            std::fs::read_to_string(format!("../../www/lessons/{}/{id}.md", lang.tag())).expect(id);
        let fields = |name: &'static str| file.lines().filter_map(move |it| it.strip_prefix(name));
        let mut teacher = Teacher::presenting(id, lang);
        assert_eq!(teacher.text().items.len(), fields("goal:").count());
        let screens = teacher.walk();
        assert_eq!(screens.matches("TimerView").count(), fields("your-turn:").count());
        assert_ne!(fields("note:").count(), 0);
        for note in fields("note: ").chain(fields("mistake: ")) {
            let longest = note.split(['`', '"']).max_by_key(|it| it.len()).expect("a text");
            assert!(!screens.contains(longest), "on the projector: {note}");
        }
        let homework = teacher.homework();
        assert_eq!(
            homework.exercises.len(),
            fields("homework:").flat_map(|it| it.split(',')).count()
        );
        for forward in [false, true, true] {
            teacher.turn(forward);
        }
        assert_eq!(teacher.homework(), homework, "the last slide stays, with the same assignment");
    });
}

#[test]
fn the_whole_course_is_presented_without_changing_the_teachers_lab_or_progress() {
    let mut teacher = Teacher::open(Browser::new());
    teacher.send(ConsoleMessage::RunLine("set mine 1".into()));
    let own = |it: &Teacher| {
        (it.session.recording().expect("a run").actions, it.session.lessons.progress.clone())
    };
    let before = own(&teacher);
    teacher.start("course");
    let history = teacher.browser.steps.len();
    teacher.walk();
    assert_eq!(teacher.browser.steps.len(), history, "one entry in the browser's history");
    teacher.send(Message::Lessons(LessonsMessage::Leave));
    teacher.browser.settle(&mut teacher.session);
    assert_eq!(view::of(&teacher.session).presentation, None);
    assert_eq!(own(&teacher), before);
}

#[test]
fn an_assignment_is_presented_with_its_graded_questions_and_ends_with_its_link() {
    let mut teacher = Teacher::open(Browser::new());
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    let toggle = |id: &str| HandOutMessage::Toggle(id.into());
    for msg in [
        HandOutMessage::Assignment(0),
        toggle("exercise-hash-tags"),
        toggle("exercise-missing-slots"),
        HandOutMessage::WithholdSolutions(true),
    ] {
        teacher.send(Message::Classroom(ClassroomMessage::HandOut(msg)));
    }
    let link = view::of(&teacher.session).classroom.expect("the dialog").link;
    teacher.control(PresentationMessage::Start(Subject::Assignment(0)));
    teacher.turn(true);
    let mut teacher = Teacher::open(teacher.browser);
    teacher.walk();
    assert_eq!(teacher.text().link.map(|it| it.address), link);
}

#[test]
fn back_retraces_a_class_to_its_opening_and_next_undoes_it() {
    let mut teacher = Teacher::presenting("class-slots", Lang::En);
    let mut places = vec![teacher.place()];
    while teacher.place().0 < 5 {
        teacher.turn(true);
        places.push(teacher.place());
    }
    let last = places.pop();
    teacher.turn(false);
    assert_eq!(Some(&teacher.place()), places.last(), "the end of the previous step");
    teacher.turn(true);
    assert_eq!(Some(teacher.place()), last);
    while !places.is_empty() {
        teacher.turn(false);
        let place = teacher.place();
        let index = places.iter().rposition(|it| *it == place).expect("an earlier screen");
        assert!(places.len() <= index + 3, "only waits are passed over: {:?}", &places[index..]);
        places.truncate(index);
    }
}

#[test]
fn both_votes_survive_a_reload_a_closed_tab_and_another_language_but_not_a_new_start() {
    let mut teacher = Teacher::presenting("class-failover", Lang::En);
    teacher.go_to("Two at the same moment");
    // The second count is typed during the discussion.
    for (choice, hands) in [(0, 12), (1, 5), (2, 20)] {
        teacher.send(Message::Lessons(LessonsMessage::SetVoteCount(choice, hands)));
        teacher.turn(true);
    }
    let has_verdict = |it: &SlideContent| matches!(it, SlideContent::Vote(it) if it.choices.iter().any(|it| it.verdict.is_some()));
    teacher.until(has_verdict);
    let rows = |it: &Teacher| {
        it.vote()
            .choices
            .iter()
            .map(|it| format!("{} {:?} {}", it.letter, it.counts, it.verdict.is_some()))
            .collect::<Vec<_>>()
    };
    let (shown, expected) =
        (teacher.view(), ["A [12, 0] false", "B [0, 0] false", "C [0, 20] true"]);
    assert_eq!(rows(&teacher), expected);
    assert_eq!(view::of(&teacher.session).navigation.query, "?present");

    let mut reopened = Teacher::open(teacher.browser.window());
    reopened.send(Message::Navigate(Navigation::Start(
        vec![("present".into(), String::new())],
        NarrationPace::Step,
    )));
    assert_eq!(reopened.view(), shown);

    let mut teacher = Teacher::open(teacher.browser);
    assert_eq!(teacher.view(), shown);
    teacher.send(PageMessage::Lang(Lang::Ko));
    assert!(!teacher.view().title.is_ascii() && !teacher.vote().question.to_text().is_ascii());
    assert_eq!(rows(&teacher), expected);

    let mut again = Teacher::open(teacher.browser.window());
    again.start("class-failover");
    assert!(again.text().resume.is_some());
    again.control(PresentationMessage::Resume);
    assert_eq!(rows(&again), expected);
    again.start("class-failover");
    again.control(PresentationMessage::GoTo(shown.slide));
    again.until(has_verdict);
    assert!(again.vote().columns.is_empty(), "votes that were not counted are not shown as 0");
}

#[test]
fn a_timer_follows_the_real_clock_through_a_pause_and_a_reload() {
    let mut teacher = Teacher::presenting("class-slots", Lang::En);
    teacher.go_to("Your turn");
    assert_eq!(
        teacher.text().link.expect("a link").label,
        "example.org/?lesson=challenge-checkout-2"
    );
    assert_eq!(teacher.text().warning, None);
    teacher.session.page.address = "http://localhost:8080/".into();
    assert!(teacher.text().warning.is_some());

    let left = |it: &Teacher, now_s: u64| {
        it.text().timer.expect("a timer").countdown.left_ms(now_s * 1000) / 1000
    };
    let (slide, whole) = (teacher.view().slide, left(&teacher, 0));
    let press = |it: &mut Teacher, action, now_s: u64| {
        it.control(PresentationMessage::Timer { slide, action, now_ms: now_s * 1000 })
    };
    press(&mut teacher, TimerAction::Run, 10);
    press(&mut teacher, TimerAction::Leave, 12);
    assert_eq!(left(&teacher, 90), whole, "it was opened by accident");
    press(&mut teacher, TimerAction::Run, 100);
    press(&mut teacher, TimerAction::Pause, 130);
    press(&mut teacher, TimerAction::AddMinute, 200);
    assert_eq!(left(&teacher, 900), whole + 30);
    press(&mut teacher, TimerAction::Run, 1000);
    teacher.turn(false);
    press(&mut teacher, TimerAction::Leave, 1010);
    teacher.send(Message::Lessons(LessonsMessage::Next));
    let mut teacher = Teacher::open(teacher.browser);
    assert_eq!((left(&teacher, 1040), left(&teacher, 9000)), (whole - 10, 0));
    press(&mut teacher, TimerAction::AddMinute, 9000);
    assert_eq!(left(&teacher, 9000), 60);
}

#[test]
fn a_solution_works_after_a_wrong_try_and_with_long_pauses() {
    let mut teacher = Teacher::presenting("course", Lang::En);
    teacher.go_to("Lose a payment");
    let slide = teacher.view().slide;
    teacher.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Directive(
        "kill 7001 7002".into(),
    ))));
    while teacher.phase() != PartPhase::Solved {
        teacher.turn(true);
        assert_eq!(teacher.view().slide, slide, "it was left unsolved");
        teacher.browser.wait(&mut teacher.session, 20);
    }
}

#[test]
fn a_stored_presentation_resumes_unless_its_steps_have_changed() {
    let sample =
        std::fs::read_to_string("../../tests/samples/presentation-1.json").expect("the sample");
    let resumed = |text: String| {
        let mut browser = Browser::new();
        browser.always.insert("presentation".into(), text);
        let mut teacher = Teacher::open(browser);
        teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        teacher.control(PresentationMessage::Resume);
        teacher
    };
    let changed = resumed(sample.replace("two-masters", "moved"));
    assert!(changed.view().slide == 0 && view::of(&changed.session).notice.is_some());
    assert_eq!(resumed(sample).vote().choices[2].counts, [3, 17]);
}

#[test]
fn an_own_class_shows_a_lone_question_hides_a_skipped_answer_and_continues_from_its_card() {
    let mut teacher = Teacher::open(Browser::new());
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    let edit = |id: &str, msg| Message::Classes(ClassesMessage::Editor(id.into(), msg));
    teacher.send(edit("class-slots", ExerciseEditorMessage::Copy));
    let Some(ClassesView::Editor(editor)) = view::of(&teacher.session).classes else {
        panic!("no editor")
    };
    let file = "# Mine\n## Talk\nquestion: Why three?\nminutes: 2\n## Vote\nminutes: 5\n\
        steps: two-masters.together, challenge-bad-neighbours.solve\n";
    teacher.send(edit(&editor.id, ExerciseEditorMessage::Text(file.into())));
    teacher.start(&editor.id);
    teacher.turn(true);
    assert_eq!(teacher.text().paragraphs[0].to_text(), "Why three?");
    teacher.turn(true);
    teacher.turn(true);
    let discussion = teacher.view();
    teacher.send(Message::Lessons(LessonsMessage::Next));
    teacher.turn(false);
    assert_eq!(teacher.view(), discussion);

    let continues = |it: &mut Teacher| {
        it.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        let Some(ClassesView::List(list)) = view::of(&it.session).classes else {
            panic!("no cards")
        };
        list.cards[0].buttons.first().filter(|it| it.label == "Continue")?.message.clone()
    };
    let mut teacher = Teacher::open(teacher.browser.window());
    let message = continues(&mut teacher).expect("a button");
    teacher.send(message);
    assert_eq!(teacher.view(), discussion);
    assert!(teacher.walk().contains("7005  replica of 7002"), "a design is described in words");
    assert_eq!(continues(&mut teacher), None);
}

#[test]
fn a_released_presentation_resumes_with_its_votes() {
    for (storage, votes) in [
        (include_str!("../../../../../../tests/stored/3257ff94/local-storage.json"), [17, 9]),
        (include_str!("../../../../../../tests/stored/d2e998d6/local-storage.json"), [23, 8]),
    ] {
        let mut teacher = Teacher::open(crate::labs::stored::with_storage(storage));
        teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        teacher.control(PresentationMessage::Resume);
        let hands = teacher.vote().choices.into_iter().flat_map(|choice| choice.counts);
        assert_eq!(Vec::from_iter(hands.filter(|count| 0 < *count)), votes);
    }
}
