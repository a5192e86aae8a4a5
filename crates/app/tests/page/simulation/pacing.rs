//! Tests the director, which paces playback so that every step of a failure is visible, at any node timeout and number
//! of masters.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::simulation::narration::current_story::NarrationItem;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_engine::story::{ChapterKind, StoryOutcome};
use slotlab_ui_protocol::messages::speed::{PlaybackSpeed, REAL_TIME};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;

/// A narration chapter that was shown, and for how many wall clock milliseconds.
type Scene = (ChapterKind, u64);

/// Masters with a replica each, in one container's network as in the tutorial, a while after they were joined.
fn cluster(masters: usize, node_timeout: u64) -> Session {
    let ports: Vec<usize> = (7001..7001 + 2 * masters).collect();
    let mut services = String::from("services:\n");
    for port in &ports {
        let network = match port {
            7001 => format!("    ports: [\"7001-{0}:7001-{0}\"]\n", 7000 + 2 * masters),
            _ => "    network_mode: \"service:n7001\"\n".into(),
        };
        services += &format!(
            "  n{port}:\n    image: redis:7.0.15\n{network}    command: redis-server --port {port} \
             --cluster-enabled yes --cluster-node-timeout {node_timeout}\n"
        );
    }
    let names: Vec<String> = ports.iter().map(|port| format!("n{port}")).collect();
    let addresses: Vec<String> = ports.iter().map(|port| format!("127.0.0.1:{port}")).collect();
    services += &format!(
        "  create:\n    image: redis:7.0.15\n    network_mode: \"service:n7001\"\n    command: redis-cli \
         --cluster create {} --cluster-replicas 1 --cluster-yes\n    depends_on: [{}]\n",
        addresses.join(" "),
        names.join(", ")
    );
    let files = Files::new().with("compose.yaml", &services);
    let mut session = Session::new(Editor::new(files), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start + Millis::from_s(25)));
    session.update(PlaybackMessage::TogglePlay);
    let run = session.run.as_ref().expect("it runs");
    let whole = run.world().nodes().filter(|(_, node)| node.cluster().state_ok()).count();
    assert_eq!(whole, 2 * masters, "they are no cluster yet: {:?}", run.warnings());
    session
}

fn server(session: &Session, place: usize) -> ContainerIx {
    session.run.as_ref().expect("it runs").servers()[place]
}

/// Plays until the narration ends, for at most `seconds` of wall clock time. Returns the chapters that were shown.
fn watch(session: &mut Session, frame: u64, seconds: u64) -> Vec<Scene> {
    let mut scenes: Vec<Scene> = Vec::new();
    let mut last = None;
    for _ in 0..seconds * 1_000_000 / frame {
        session.update(Message::Frame { elapsed: frame });
        let run = session.run.as_ref().expect("it runs");
        let Some(step) = session.playback.auto_speed.step() else { continue };
        if last != Some(step.chapter_index) {
            last = Some(step.chapter_index);
            let story =
                run.stories().all().nth(step.chapter_index.0).expect("a beat is of a story");
            scenes.push((story.chapters[step.chapter_index.1].kind, 0));
        }
        if let Some((_, stood)) = scenes.last_mut() {
            *stood += frame / 1000;
        }
    }
    scenes
}

/// Checks that each of these chapters was shown for at least 1.2 s.
fn check(scenes: &[Scene], what: &str) {
    assert!(scenes.iter().all(|(_, stood)| 1_200 <= *stood), "{what}: {scenes:?}");
}

/// The wall clock time from the first chapter to the one in which clients are served again.
fn to_recovery(scenes: &[Scene]) -> u64 {
    scenes
        .iter()
        .take_while(|(kind, _)| *kind != ChapterKind::ServedAgain)
        .map(|(_, stood)| stood)
        .sum()
}

#[test]
fn an_election_is_seen_in_ten_to_twenty_seconds_at_any_node_timeout() {
    for (node_timeout, frame) in [(500, 50_000), (2_000, 16_000), (5_000, 50_000), (15_000, 16_000)]
    {
        {
            let mut session = cluster(3, node_timeout);
            let first = server(&session, 0);
            session.update(Message::Act(Action::KillProcess(first)));
            let scenes = watch(&mut session, frame, 25);
            let what = format!("node timeout {node_timeout}, frames of {frame}");
            check(&scenes, &what);
            let kinds: Vec<ChapterKind> = scenes.iter().map(|(kind, _)| *kind).collect();
            let told = [
                ChapterKind::Unresponsive,
                ChapterKind::Suspected,
                ChapterKind::MarkedFail,
                ChapterKind::VoteRequest,
                ChapterKind::Vote,
                ChapterKind::Vote,
                ChapterKind::Promoted,
                ChapterKind::ServedAgain,
            ];
            assert_eq!(kinds, told, "{what}");
            let wall = to_recovery(&scenes);
            assert!((10_000..=20_000).contains(&wall), "{what}: {wall} ms, {scenes:?}");
        }
    }
}

#[test]
fn with_many_masters_the_later_votes_share_a_beat() {
    for masters in [5, 9] {
        let mut session = cluster(masters, 5_000);
        let first = server(&session, 0);
        session.update(Message::Act(Action::KillProcess(first)));
        let scenes = watch(&mut session, 16_000, 25);
        check(&scenes, &format!("{masters} masters"));
        let wall = to_recovery(&scenes);
        assert!((10_000..=20_000).contains(&wall), "{masters} masters: {wall} ms, {scenes:?}");
        assert_eq!(scenes.iter().filter(|(kind, _)| *kind == ChapterKind::Vote).count(), 3);
    }
}

#[test]
fn a_frozen_master_a_partition_and_the_return_of_the_old_master_are_seen_as_well() {
    let mut session = cluster(3, 5_000);
    let first = server(&session, 0);
    session.update(Message::Act(Action::Pause(first)));
    check(&watch(&mut session, 16_000, 25), "a frozen master");
    session.update(Message::Act(Action::Resume(first)));
    let back = watch(&mut session, 16_000, 8);
    check(&back[1..], "it wakes up");
    assert_eq!(back.last().map(|(kind, _)| *kind), Some(ChapterKind::Returned));

    let mut session = cluster(3, 5_000);
    let first = server(&session, 0);
    let cut = Action::partition(PlaceSet::of([first]), PlaceSet::all_but([first]), true);
    session.update(Message::Act(cut));
    check(&watch(&mut session, 16_000, 25), "a partition");
}

#[test]
fn the_old_masters_return_is_narrated_after_the_summary() {
    let mut session = cluster(3, 5_000);
    let first = server(&session, 0);
    session.update(Message::Act(Action::Pause(first)));
    watch(&mut session, 16_000, 25);
    let told = session.side_card();
    assert!(matches!(told, Some(NarrationItem::Card(_))), "{told:?}");
    session.update(Message::Act(Action::Resume(first)));
    let mut read = 0;
    for _ in 0..500 {
        session.update(Message::Frame { elapsed: 16_000 });
        if let Some(NarrationItem::Chapter(story, nth)) = session.side_card() {
            let stories = session.run.as_ref().expect("it runs").stories();
            let chapter = stories.all().nth(story).expect("it is told").chapters[nth];
            read += if chapter.kind == ChapterKind::Returned { 16 } else { 0 };
        }
    }
    assert!(1200 <= read, "it stood for {read} ms");
    assert_eq!(session.side_card(), told, "then the whole story is there again");
}

#[test]
fn an_impossible_failover_is_narrated_and_playback_continues() {
    let mut session = cluster(3, 5_000);
    let (first, replica) = (server(&session, 0), server(&session, 3));
    let of = session.run.as_ref().and_then(|run| run.replica_of(first)).unwrap_or(replica);
    session.update(Message::Act(Action::KillProcess(of)));
    watch(&mut session, 50_000, 12);
    session.update(Message::Act(Action::KillProcess(first)));
    check(&watch(&mut session, 16_000, 12), "no replica is left");
    let run = session.run.as_ref().expect("it runs");
    let story = run.stories().all().next_back().expect("it is told");
    assert!(matches!(story.outcome, StoryOutcome::Stuck { .. }), "{:?}", story.outcome);
    let before = run.world().now();
    watch(&mut session, 50_000, 2);
    let passed = session.run.as_ref().expect("it runs").world().now().since(before);
    assert_eq!(passed, Millis(2_000), "nothing is waited for: real time");
}

#[test]
fn a_quiet_cluster_runs_at_real_time() {
    let mut session = cluster(3, 5_000);
    let before = session.run.as_ref().expect("it runs").world().now();
    watch(&mut session, 16_000, 4);
    let passed = session.run.as_ref().expect("it runs").world().now().since(before);
    assert_eq!(passed, Millis(4_000));
}

#[test]
fn what_is_typed_in_the_middle_of_an_election_is_answered_within_a_second() {
    let mut session = cluster(3, 5_000);
    let (first, second) = (server(&session, 0), server(&session, 1));
    session.update(ConsoleMessage::OpenTerminal(second));
    session.update(ConsoleMessage::Input("ping".into()));
    session.update(ConsoleMessage::Submit);
    watch(&mut session, 16_000, 1);
    session.update(Message::Act(Action::KillProcess(first)));
    let asks = |session: &Session| {
        let run = session.run.as_ref().expect("it runs");
        run.stories()
            .all()
            .any(|story| story.first_chapter(|kind| kind == ChapterKind::VoteRequest).is_some())
    };
    for _ in 0..1_000 {
        if !asks(&session) {
            session.update(Message::Frame { elapsed: 16_000 });
        }
    }
    assert!(asks(&session), "nobody asks for votes");
    session.update(ConsoleMessage::Input("ping".into()));
    session.update(ConsoleMessage::Submit);
    let answered = |session: &Session| {
        let run = session.run.as_ref().expect("it runs");
        run.terminal(second, session.console.follows_redirects)
            .is_some_and(|client| run.is_at_prompt(client))
    };
    let frames = (0..100).take_while(|_| {
        session.update(Message::Frame { elapsed: 16_000 });
        !answered(&session)
    });
    assert!(frames.count() * 16 < 1_000, "it waits for the election");
    check(&watch(&mut session, 16_000, 15)[1..], "what passed meanwhile is told after it");
}

#[test]
fn a_fixed_speed_ends_auto_until_it_is_chosen_again() {
    let mut session = cluster(3, 5_000);
    session.update(PlaybackMessage::SetSpeed(PlaybackSpeed::Fixed(REAL_TIME)));
    let first = server(&session, 0);
    session.update(Message::Act(Action::KillProcess(first)));
    let before = session.run.as_ref().expect("it runs").world().now();
    watch(&mut session, 16_000, 8);
    let passed = session.run.as_ref().expect("it runs").world().now().since(before);
    assert_eq!(passed, Millis(8_000));
    assert_eq!(
        PlaybackSpeed::from_stored(&session.playback.speed.to_stored()),
        PlaybackSpeed::Fixed(REAL_TIME)
    );
}

#[test]
fn steps_stop_once_a_chapter_in_both_directions() {
    let mut session = cluster(3, 5_000);
    let first = server(&session, 0);
    session.update(Message::Act(Action::KillProcess(first)));
    session.update(PlaybackMessage::TogglePlay);
    let here = |session: &Session| {
        let step = session.playback.auto_speed.step().expect("a chapter is on the screen");
        let run = session.run.as_ref().expect("it runs");
        run.stories().all().nth(step.chapter_index.0).expect("a story").chapters
            [step.chapter_index.1]
            .kind
    };
    let mut forth = Vec::new();
    for _ in 0..8 {
        session.update(PlaybackMessage::Next);
        forth.push(here(&session));
    }
    assert_eq!(forth.last(), Some(&ChapterKind::ServedAgain), "{forth:?}");
    let mut back = Vec::new();
    for _ in 0..7 {
        session.update(PlaybackMessage::Back);
        back.push(here(&session));
    }
    back.reverse();
    assert_eq!(back, forth[..7], "the same stops");
    assert!(!session.playback.playing);
}

#[test]
fn a_lost_host_is_narrated_as_its_masters_failure() {
    let files = slotlab_client_tools::compose::labs::find("three-hosts")
        .expect("there is such a lab")
        .files();
    let mut session = Session::new(Editor::new(files), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start + Millis::from_s(30)));
    session.update(PlaybackMessage::TogglePlay);
    let machine = vec![server(&session, 0), server(&session, 1)];
    session.update(Message::Act(Action::LosePower(machine)));
    let scenes = watch(&mut session, 50_000, 30);
    assert_eq!(
        scenes.iter().filter(|(kind, _)| *kind == ChapterKind::Unresponsive).count(),
        1,
        "{scenes:?}"
    );
    let run = session.run.as_ref().expect("it runs");
    assert_eq!(run.stories().all().len(), 2, "a master and a replica");
    let told = run.stories().visible().map(|(_, story)| story.node).collect::<Vec<_>>();
    assert_eq!(told, [server(&session, 0)]);
}

#[test]
fn the_stage_is_not_ahead_of_the_story_of_a_typed_failover() {
    let mut session = Session::start(&Default::default(), Default::default());
    session.update(ConsoleMessage::RunLine("redis-cli -p 7004 cluster failover".into()));
    let mut titles: Vec<String> = Vec::new();
    for _ in 0..700 {
        session.update(Message::Frame { elapsed: 20_000 });
        let Some(telling) = view::chapter(&session) else { continue };
        let world = session.run.as_ref().expect("it runs").world();
        let mut nodes = world.nodes().map(|(_, node)| node);
        let leads = nodes.any(|it| it.config().port == 7004 && it.cluster().me().is_master());
        assert!(!(leads && telling.title.contains("is asked")), "{}", telling.title);
        titles.push(telling.title);
    }
    titles.dedup();
    assert!(titles[0].contains("is asked") && 3 < titles.len(), "{titles:?}");
}
