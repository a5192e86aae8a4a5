//! Choosing a server version, and what the page shows of it.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::Profile::{self, Redis70, Redis74, Redis88, Valkey91};
use slotlab_engine::script::fingerprint;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, Navigation, PageMessage, ProjectMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{NarrationPace, Page, StageKind};

fn running(tab: &Tab) -> Vec<Profile> {
    tab.world().spec().profiles()
}

fn shown(tab: &Tab) -> String {
    tab.view().navigation.servers.into_iter().find(|choice| choice.is_on).expect("a version").label
}

fn on(profile: Profile) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::SetServerVersion(profile.name().into()));
    tab
}

fn project(images: [&str; 2]) -> Files {
    let service = |n: usize| {
        format!(
            "  s{n}:\n    image: {}\n    command: redis-server --cluster-enabled yes\n",
            images[n]
        )
    };
    Files::new().with("docker-compose.yml", format!("services:\n{}{}", service(0), service(1)))
}

fn notes(tab: &Tab) -> String {
    format!("{:?}", tab.view().hints.notes)
}

#[test]
fn every_built_in_lab_starts_on_7_0_and_switches_with_one_control() {
    for lab in slotlab_client_tools::compose::labs::LABS {
        let mut tab = Tab::new();
        tab.send(ProjectMessage::OpenLab(lab.name.into()));
        assert_eq!((running(&tab), shown(&tab)), (vec![Redis70], "Redis 7.0".into()));
        let state = tab.view().top_bar.state;
        for &profile in Profile::ALL.iter().rev() {
            tab.send(ProjectMessage::SetServerVersion(profile.name().into()));
            assert_eq!(
                (running(&tab), tab.view().top_bar.state),
                (vec![profile], state.clone()),
                "{}",
                lab.name
            );
            assert_has(
                tab.session.editor.files().compose_file().expect("a file").1,
                profile.image(),
            );
        }
    }
}

#[test]
fn a_switch_is_undone_in_one_step_and_survives_closing_the_tab() {
    let mut tab = Tab::new();
    tab.say("set a 1");
    let files = tab.session.editor.files().clone();
    tab.send(ProjectMessage::SetServerVersion("valkey:9.1".into()));
    tab.send(UndoMessage::Undo);
    assert_eq!((running(&tab), tab.session.editor.files()), (vec![Redis70], &files));
    tab.send(UndoMessage::Redo);
    let tab = tab.reopened();
    assert_eq!((running(&tab), shown(&tab)), (vec![Valkey91], "Valkey 9.1".into()));
    assert!(!tab.session.is_changed());
}

#[test]
fn a_link_replays_on_its_version() {
    let mut tab = on(Valkey91);
    tab.kill("7002");
    tab.play(30);
    let link = tab.session.recording().expect("a run").to_short_link();
    let mut other = Tab::new();
    other.send(ShareMessage::Open(link));
    other.browser.settle(&mut other.session);
    assert_eq!(running(&other), [Valkey91]);
    assert_eq!(fingerprint(other.world(), &[]), fingerprint(tab.world(), &[]));
}

#[test]
fn a_new_project_follows_its_image_tags() {
    for (images, profiles, label) in [
        (["redis:latest", "redis"], vec![Redis88], "Redis 8.8"),
        (["redis:7.2", "redis:7.4-alpine"], vec![Redis74], "Redis 7.4"),
        (["redis:7.0", "valkey/valkey:9"], vec![Redis70, Valkey91], "Several versions"),
    ] {
        for msg in [
            Message::Project(ProjectMessage::Files(FileChange::Import(project(images)))),
            Message::Project(ProjectMessage::Paste(
                project(images).compose_file().expect("a file").1.into(),
            )),
        ] {
            let mut tab = Tab::new();
            tab.send(msg);
            assert_eq!((running(&tab), shown(&tab)), (profiles.clone(), label.into()));
            assert_eq!(running(&tab.reopened()), profiles);
        }
    }
}

#[test]
fn a_switch_keeps_the_image_that_has_the_programs_of_a_project() {
    let files = project(["valkey/valkey:9.1.0"; 2]);
    let text = files.compose_file().expect("a file").1.replace("redis-server", "valkey-server");
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Paste(text.clone()));
    for profile in [Redis88, Valkey91] {
        tab.send(ProjectMessage::SetServerVersion(profile.name().into()));
        assert_eq!(running(&tab), [profile]);
        assert_eq!(tab.session.editor.files().compose_file().expect("a file").1, text);
    }
}

#[test]
fn a_lab_without_a_choice_follows_its_tags_once_an_image_is_edited() {
    let mut tab = Tab::new();
    let (file, text) = tab
        .session
        .editor
        .files()
        .compose_file()
        .map(|(file, text)| (file.to_owned(), text.to_owned()))
        .expect("a file");
    tab.send(ProjectMessage::Edit { file: file.clone(), text: format!("{text}\n# a comment\n") });
    tab.send(ProjectMessage::Boot);
    assert_eq!(running(&tab), [Redis70]);
    tab.send(ProjectMessage::Edit { file, text: text.replace("redis:latest", "redis:7.4") });
    tab.send(ProjectMessage::Boot);
    assert_eq!(running(&tab), [Redis74]);
}

#[test]
fn docker_run_follows_its_tag_in_the_empty_lab() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("empty".into()));
    assert_eq!(shown(&tab), "By image tag");
    tab.say("docker run -d --name a valkey/valkey:9.1 valkey-server --cluster-enabled yes");
    tab.play(3);
    assert_eq!((running(&tab), shown(&tab)), (vec![Valkey91], "Valkey 9.1".into()));
}

#[test]
fn the_builder_creates_the_version_of_its_address() {
    let mut tab = Tab::at("topic=build&server=valkey:9.1");
    assert_has(&tab.view().navigation.query, "server=valkey:9.1");
    tab.send(ProjectMessage::SetServerVersion("redis:8.8".into()));
    assert_eq!(running(&tab), [Redis70], "the open lab is not touched");
    tab.send(Message::Build(BuildMessage::Create));
    assert_eq!((running(&tab), tab.view().top_bar.state), (vec![Redis88], "Cluster ok".into()));
}

#[test]
fn an_embed_plays_its_script_on_the_version_that_it_names() {
    let start = |server: &str| {
        let pairs =
            [("embed", ""), ("lab", "three-masters"), ("script", "set a 1"), ("server", server)];
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec();
        let kept = BrowserState { article: Article::read(&pairs), ..BrowserState::default() };
        let mut session = Session::start(&kept, Page::default());
        session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::Quick)));
        session
    };
    let session = start("valkey:9.1");
    let world = session.run.as_ref().expect("it runs").world();
    assert_eq!(world.spec().profiles(), [Valkey91]);
    assert_eq!(world.nodes().map(|(_, node)| node.keyspace().len()).sum::<usize>(), 1);
    assert_has(
        &slotlab_app::view::notice(&start("redis:5")).expect("a notice"),
        "redis:7.4, redis:8.8, valkey:9.1",
    );
}

#[test]
fn a_lesson_shows_its_version_and_keeps_it() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("atomic-migration".into())));
    tab.send(ProjectMessage::SetServerVersion("redis:7.0".into()));
    assert_eq!((running(&tab), tab.view().navigation.servers.len()), (vec![Redis88], 1));
}

#[test]
fn only_valkey_is_said_to_skip_the_election_delay() {
    for &profile in Profile::ALL {
        let mut tab = on(profile);
        tab.kill("7002");
        tab.play(90);
        let card = format!("{:?}", view::summary(&tab.session).expect("a summary"));
        assert_eq!(card.contains("skips the election delay"), profile == Valkey91, "{card}");
    }
}

#[test]
fn an_atomic_migration_is_drawn_while_it_runs_and_listed_in_the_sequence() {
    const PULL: &str = "redis-cli -p 7001 cluster migration import 10778 10778";
    const PUSH: &str = "redis-cli -p 7002 cluster migrateslots slotsrange 10778 10778 node 1bf0696c178451cb38576a5df8a9e551a1fa1cf6";
    for (profile, line, first, last) in [
        (Redis88, PULL, "SYNC 7001 → 7002", "STREAM-EOF 7002 → 7001"),
        (Valkey91, PUSH, "ESTABLISH 7002 → 7001", "FAILOVER-GRANTED 7002 → 7001"),
    ] {
        let mut tab = on(profile);
        for line in
            ["set user:1 ada", "redis-cli -p 7002 config set rdb-key-save-delay 4000000", line]
        {
            tab.say(line);
        }
        assert_has(&notes(&tab), "7001 is copying slot 10778 from 7002");
        assert_eq!(tab.view().stage.migrations.len(), 1);
        tab.play(10);
        assert_has(&notes(&tab), "7001 took over slot 10778 from 7002 atomically");
        assert!(tab.view().stage.migrations.is_empty());
        assert!(!tab.show(StageKind::Sequence).targets.is_empty());
        let rows = tab.rows().join("\n");
        assert!(rows.find(first).expect(&rows) < rows.find(last).expect(&rows), "{rows}");
    }
}

#[test]
fn the_prompt_works_after_its_containers_were_replaced() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("redis-and-valkey".into())));
    for _ in 0..2 {
        for msg in [
            LessonsMessage::SelectPrediction(0),
            LessonsMessage::ConfirmPrediction,
            LessonsMessage::SkipToEnd,
            LessonsMessage::Next,
        ] {
            tab.send(Message::Lessons(msg));
        }
    }
    assert_eq!(running(&tab), [Valkey91]);
    tab.say("shutdown failover");
    tab.play(90);
    let log = tab.session.run.as_ref().expect("it runs").log();
    let lines: Vec<String> =
        log.iter().map(|entry| slotlab_engine::script::line(tab.world(), entry)).collect();
    assert_eq!(
        tab.session.checks().map(|checks| checks.0),
        Some(vec![true]),
        "{:#?} {:?}",
        &lines[lines.len() - 8..],
        tab.world().clients().collect::<Vec<_>>()
    );
}

#[test]
fn a_command_of_another_version_and_an_inexact_tag_get_a_note() {
    let mut tab = Tab::new();
    tab.say("cluster migration import 0 9");
    assert_has(&notes(&tab), "Redis 8.8");
    let mut tab = on(Redis88);
    tab.say("cluster migration status all");
    assert_eq!(notes(&tab), "[]");
    tab.send(ProjectMessage::Files(FileChange::Import(project(["valkey/valkey:8"; 2]))));
    assert_has(&notes(&tab), "runs as Valkey 9.1.0");
}

#[test]
fn a_syntax_error_in_lab_json_is_not_blamed_on_yaml() {
    let files = project(["redis:8.8"; 2]).with("lab.json", "{\n\"server\": \"valkey\",\n}");
    let diagnostics = slotlab_client_tools::compose::read(&files).diagnostics;
    let description: Vec<String> = diagnostics
        .iter()
        .map(|it| it.localize(slotlab_common::i18n::Lang::En).description)
        .collect();
    assert_has(&description.join("\n"), "Syntax error: trailing comma at line 3");
}

#[test]
fn docker_ps_shows_the_tags_of_the_project() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Files(FileChange::Import(project([
        "redis:6.2.14",
        "redis:7.0-alpine",
    ]))));
    tab.play(3);
    tab.say("docker ps");
    tab.send(ConsoleMessage::ShowTab(slotlab_ui_protocol::page::ConsoleTab::Cli));
    let shown: String = tab.view().console.lines.iter().map(|line| line.text()).collect();
    assert_has(&shown, "redis:6.2.14");
    assert_has(&shown, "redis:7.0-alpine");
}

#[test]
fn the_create_steps_of_a_lab_show_its_version() {
    let mut tab = on(Redis74);
    tab.send(Message::Build(BuildMessage::Steps(CreateStepsMessage::OpenForLab(String::new()))));
    assert_eq!((shown(&tab), tab.view().navigation.servers.len()), ("Redis 7.4".into(), 1));
    tab.send(Message::Build(BuildMessage::Steps(CreateStepsMessage::Close)));
    tab.send(Message::Topic(slotlab_ui_protocol::page::Topic::Build));
    assert_eq!(shown(&tab), "Redis 7.0", "the form has its own version");
}
