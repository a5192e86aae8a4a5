//! Tests the guided steps of the built-in labs: each lab describes what is on the screen, and its steps are ticked off
//! automatically.

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_app::simulation::run::view::server_state::Members;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage,
};
use slotlab_ui_protocol::view::card::CardAction;
use slotlab_ui_protocol::view::steps::{StepStatus, StepsView};

fn open(lab: &str) -> Session {
    let mut session = Browser::new().load();
    session.update(ProjectMessage::OpenLab(lab.into()));
    session
}

/// The progress that the card and an embed's `step` events follow.
fn steps(session: &Session) -> StepsView {
    let members = Members::of(session.run.as_ref().expect("it runs"));
    slotlab_app::lessons::view::first_steps::draw(session, &members).expect("the lab has steps")
}

fn says(session: &Session) -> String {
    steps(session).description.to_text()
}

fn done(session: &Session) -> usize {
    steps(session).steps.iter().filter(|step| step.status == StepStatus::Done).count()
}

fn wait(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

fn server(session: &Session, name: &str) -> ContainerIx {
    let run = session.run.as_ref().expect("it runs");
    *run.servers().iter().find(|&&ix| run.name_of(ix) == name).expect("it is in the lab")
}

/// Presses the current step's button, and returns the step's title and the button's label.
fn press(session: &mut Session) -> (String, String) {
    let mut card = view::tour(session).expect("the card shows the tour");
    let CardAction { button, code, .. } = card.actions.remove(0);
    session.update(button.message.expect("it is enabled"));
    (card.title, format!("{} {code}", button.label).trim_end().to_owned())
}

fn pressed(title: &str, button: &str) -> (String, String) {
    (title.to_owned(), button.to_owned())
}

#[test]
fn every_lab_says_in_a_sentence_what_is_on_the_screen_and_has_a_few_steps() {
    for lab in LABS {
        let mut session = open(lab.name);
        for lang in Lang::ALL {
            session.update(PageMessage::Lang(lang));
            let steps = steps(&session);
            let at = format!("{} {}", lang.tag(), lab.name);
            assert!((2..=4).contains(&steps.steps.len()), "{at}: {}", steps.steps.len());
            let description = steps.description.to_text();
            assert!(
                !description.contains("opening-") && !description.contains('$'),
                "{at}: {description}"
            );
            for step in steps.steps {
                let words = format!("{} {}", step.title, step.description);
                assert!(!words.contains("goal-") && !words.contains('$'), "{at}: {words}");
            }
        }
    }
}

#[test]
fn an_untouched_run_ticks_nothing() {
    for lab in LABS {
        let mut session = open(lab.name);
        session.update(PlaybackMessage::TogglePlay);
        wait(&mut session, 60);
        assert_eq!(done(&session), 0, "{}", lab.name);
    }
}

#[test]
fn three_hosts_outlive_one_machine_and_not_the_second() {
    let mut session = open("three-hosts");
    assert_eq!(press(&mut session), pressed("Power off a host", "Power off host-1a, host-1b"));
    assert_eq!(done(&session), 1);
    assert_eq!(says(&session), "A host is down, and so is its master.");
    wait(&mut session, 20);
    assert_eq!(done(&session), 2);
    assert!(
        says(&session).contains("host-2a, host-2b are now both masters, on the same host"),
        "{}",
        says(&session)
    );
    assert_eq!(
        press(&mut session),
        pressed("Power off the host with two masters", "Power off host-2a, host-2b")
    );
    wait(&mut session, 1);
    assert!(steps(&session).done, "{:?}", steps(&session));
    assert!(says(&session).starts_with("Two of three masters are down"), "{}", says(&session));
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start));
    assert_eq!(done(&session), 0, "before the power was cut nothing had happened");
}

#[test]
fn a_machine_may_be_cut_off_as_well_and_one_server_is_no_machine() {
    let mut session = open("three-hosts");
    let [a, b] = ["host-1a", "host-1b"].map(|name| server(&session, name));
    session.update(Message::Act(Action::KillProcess(a)));
    wait(&mut session, 20);
    assert_eq!(done(&session), 0, "host-1b still runs");
    let mut session = open("three-hosts");
    session.update(Message::Act(Action::partition(
        PlaceSet::of([a, b]),
        PlaceSet::all_but([a, b]),
        true,
    )));
    wait(&mut session, 20);
    assert_eq!(done(&session), 2);
}

#[test]
fn the_forgotten_port_is_found_published_and_the_cluster_forms() {
    let mut session = open("bus-port-forgotten");
    assert_eq!(
        press(&mut session),
        pressed("Ask a server which nodes it knows", "Run cluster nodes")
    );
    assert_eq!(done(&session), 1);
    assert_eq!(press(&mut session), pressed("Publish the missing port", "Publish 17001 to 17006"));
    assert_eq!(done(&session), 2);
    let file = session.editor.files().get("docker-compose.yml").expect("it is there").to_owned();
    assert!(file.contains("      - \"7006:7006\"\n      - \"17006:17006\"\n"), "{file}");
    assert_eq!(press(&mut session), pressed("Watch the six form a cluster", "Apply and boot"));
    assert_eq!(done(&session), 2, "they have not met yet");
    assert!(says(&session).ends_with("joining the cluster."), "{}", says(&session));
    wait(&mut session, 30);
    assert!(steps(&session).done, "{}", says(&session));
    assert_eq!(view::of(&session).top_bar.state, "Cluster ok");
}

#[test]
fn a_cluster_is_made_by_hand() {
    let mut session = open("by-hand");
    assert_eq!(
        press(&mut session),
        pressed("Let redis-cli propose a plan", "Run redis-cli --cluster create …")
    );
    wait(&mut session, 2);
    assert_eq!(done(&session), 1);
    assert_eq!(press(&mut session), pressed("Read the plan and type yes", "Run yes"));
    wait(&mut session, 15);
    assert_eq!(done(&session), 2);
    assert_eq!(press(&mut session), pressed("Write a key", "Run set score 42"));
    wait(&mut session, 1);
    assert!(steps(&session).done);
    assert_eq!(says(&session), "score is stored on 7001. Your cluster works.");
}

#[test]
fn without_replicas_one_master_takes_all_down_unless_it_is_told_otherwise() {
    let mut session = open("three-masters");
    assert_eq!(press(&mut session), pressed("Kill a master", "Kill node-1"));
    assert_eq!(done(&session), 1);
    wait(&mut session, 20);
    assert_eq!(done(&session), 2);
    assert_eq!(
        press(&mut session),
        pressed(
            "Let them serve their own slots",
            "Run config set cluster-require-full-coverage no"
        )
    );
    wait(&mut session, 2);
    assert!(steps(&session).done, "{}", says(&session));
    let first = server(&session, "node-1");
    session.update(Message::Act(Action::Start(first)));
    wait(&mut session, 10);
    assert!(steps(&session).done, "what was seen was seen");
}

#[test]
fn every_key_that_a_command_wrote_is_on_the_ring() {
    let mut session = open("tutorial-6");
    for line in
        ["mset {a}1 1 {a}2 2", "setex \"my key\" 99 v", "exists nothing", "msetnx {a}1 1 {a}3 3"]
    {
        session.update(ConsoleMessage::RunLine(line.into()));
        wait(&mut session, 1);
    }
    let dots = view::of(&session).data.ring.expect("a ring").dots;
    let mut names: Vec<_> = dots.iter().map(|dot| String::from_utf8_lossy(&dot.key)).collect();
    names.sort();
    assert_eq!(names, ["my key", "{a}1", "{a}2"], "MSETNX wrote none");
}
