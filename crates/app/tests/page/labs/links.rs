//! Tests sharing a run as a link: it reproduces the same state, and any link is either read or refused cleanly.

use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::labs::opening::Opening;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::{ContainerIx, Latency};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use slotlab_engine::script::{self, fingerprint};
use slotlab_engine::sim::{
    Action, ClientId, PacketId, Place, PlaceSet, Refusal, Rule, RuleEffect, World,
};
use slotlab_engine::timeline::check::{MAX_ACTIONS, MAX_DAYS, MAX_SERVERS};
use slotlab_engine::timeline::context::{MAX_BYTES, MAX_FILES};
use slotlab_engine::timeline::link::{MAX_JSON_BYTES, URL_PREFIX};
use slotlab_engine::timeline::{Recording, RecordingContext, RecordingError, Timeline};
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::{Message, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::Page;
use std::net::Ipv4Addr;

const START: Time = Time::from_unix_s(1_726_896_960);

fn spec(servers: u16) -> Spec {
    let config = Config { cluster_enabled: true, ..Config::default() };
    let at: Vec<_> = (7001..7001 + servers).map(|port| (Ipv4Addr::LOCALHOST, port)).collect();
    Spec::loopback(START, &config, &at)
}

fn recording(actions: Vec<(u64, Action)>) -> Recording {
    Recording { actions, at: 2_000_000, ..Recording::new(spec(3), Seed(7)) }
}

/// A recording of a run in which something happened.
fn eventful() -> Recording {
    let mut timeline = Timeline::new(World::new(&spec(3), Seed(7)));
    timeline.seek(START + Millis(300));
    let argv = ["--cluster", "create", "127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"];
    let mut argv: Vec<String> = argv.map(String::from).into();
    argv.push("--cluster-yes".into());
    let act = |timeline: &mut Timeline, action| timeline.act(action).expect("it is possible");
    act(&mut timeline, Action::RunJob { at: Place::Host, argv, stdin: None });
    timeline.seek(START + Millis(6000));
    act(&mut timeline, Action::Kill(ContainerIx(1)));
    let argv = vec!["-c".into(), "-p".into(), "7001".into()];
    let opened = act(&mut timeline, Action::OpenClient { at: Place::Host, argv });
    let client = opened.client.expect("a terminal");
    act(&mut timeline, Action::Type { client, line: "set {a}안녕 \"x y\"".into() });
    timeline.seek(START + Millis(9000));
    let fingerprint = Some(fingerprint(timeline.world(), &[]));
    Recording { fingerprint, ..timeline.recording() }
}

/// Opens a text in a page without a browser and plays it to its end.
fn open(text: String) -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(ShareMessage::Open(text));
    for _ in 0..1_000_000 {
        if !session.is_opening() {
            break;
        }
        session.update(Message::Frame { elapsed: 0 });
    }
    session
}

fn error(session: &Session) -> Option<&RecordingError> {
    match session.opening.as_ref()? {
        Opening::Failed(error) => Some(error),
        Opening::Replaying(_) => None,
    }
}

#[test]
fn a_link_reproduces_its_moment() {
    let told = eventful();
    for text in [
        told.to_link(),
        told.to_json(),
        format!("look: https://example.org/slotlab/{} what is this?", told.to_link()),
        told.to_link()
            .as_bytes()
            .chunks(76)
            .map(|l| std::str::from_utf8(l).unwrap())
            .collect::<Vec<_>>()
            .join("\r\n"),
    ] {
        let session = open(text);
        assert_eq!(error(&session), None);
        let run = session.run.as_ref().expect("it runs");
        assert_eq!(run.timeline().recording(), Recording { fingerprint: None, ..told.clone() });
        assert_eq!(Some(fingerprint(run.world(), &[])), told.fingerprint);
        assert_eq!(
            session.sharing.shared_run.as_ref().and_then(|guest| guest.matches_fingerprint),
            Some(true)
        );
        assert!(!session.playback.playing, "it stands at the recorded moment");
    }
}

#[test]
fn a_replay_that_differs_is_reported() {
    let told = Recording { fingerprint: Some(1), ..eventful() };
    let session = open(told.to_link());
    assert_eq!(
        session.sharing.shared_run.as_ref().and_then(|guest| guest.matches_fingerprint),
        Some(false)
    );
}

#[test]
fn the_learners_files_and_run_outlive_what_cannot_be_opened() {
    let before = Session::new(Editor::tutorial(), Page::default());
    let session = open(recording(vec![(0, Action::Kill(ContainerIx(9)))]).to_link());
    let container = String::new();
    let refusal = Refusal::NoSuchContainer(ContainerIx(9));
    assert_eq!(error(&session), Some(&RecordingError::Refused { nth: 1, container, refusal }));
    assert_eq!(session.editor.files(), before.editor.files());
    assert_eq!(session.run.as_ref().map(|run| run.servers().len()), Some(6));
}

/// Checks that opening `text` fails with `expected`, and that the error has a message in both languages.
fn check(text: &str, expected: &RecordingError) {
    let found = Recording::read(text).expect_err("it must not be read");
    assert_eq!(&found, expected, "{}", text.get(..80).unwrap_or(text));
    for lang in Lang::ALL {
        let (description, fix) = script::recording_error(lang, &found);
        let words =
            |text: &str| text.contains(' ') && !text.contains('{') && !text.starts_with("error-");
        assert!(words(&description) && words(&fix), "{}: {description} / {fix}", lang.tag());
    }
}

#[test]
fn text_that_is_no_link_is_reported() {
    for text in ["", "  ", "hello", "#stage", "https://example.org/", "[1]", "run=1.abc"] {
        check(text, &RecordingError::NotARun);
    }
}

#[test]
fn a_link_that_lacks_any_character_is_reported_as_damaged() {
    let link = eventful().to_link();
    for cut in (URL_PREFIX.len()..link.len()).step_by(17) {
        check(&link[..cut], &RecordingError::Damaged);
        let mut changed = link.clone().into_bytes();
        changed[cut] = if changed[cut] == b'A' { b'B' } else { b'A' };
        let changed = String::from_utf8(changed).expect("letters");
        let found = Recording::read(&changed);
        assert!(matches!(found, Err(RecordingError::Damaged)), "{cut}: {found:?}");
    }
    check("#run=1.", &RecordingError::Damaged);
    check("#run=1.!!!!", &RecordingError::Damaged);
    check("#run=x.abc", &RecordingError::Damaged);
    check("#run=", &RecordingError::Damaged);
}

#[test]
fn a_link_of_another_version_is_reported() {
    check("#run=4.abc", &RecordingError::NewerVersion { version: "4".into() });
}

#[test]
fn json_that_is_no_recording_is_reported() {
    for json in ["{", "{}", "{\"spec\":1}", &"[".repeat(100_000), &"{\"a\":".repeat(100_000)] {
        let link = link_of(json.as_bytes());
        let found = Recording::read(&link).expect_err("not a valid recording");
        assert!(matches!(found, RecordingError::NotARecording(_)), "{found:?}");
    }
    let found = Recording::read("{\"spec\":1}");
    assert!(matches!(found, Err(RecordingError::NotARecording(_))), "{found:?}");
}

/// A link that contains arbitrary bytes, which the page itself would never create.
fn link_of(bytes: &[u8]) -> String {
    use base64::Engine;
    let packed = miniz_oxide::deflate::compress_to_vec_zlib(bytes, 6);
    format!("{URL_PREFIX}1.{}", base64::prelude::BASE64_URL_SAFE_NO_PAD.encode(packed))
}

#[test]
fn a_bomb_is_not_unpacked() {
    let bomb = link_of(&vec![b' '; MAX_JSON_BYTES + 1]);
    assert!(bomb.len() < 100_000, "it is small: {}", bomb.len());
    check(&bomb, &RecordingError::TooLarge { max: MAX_JSON_BYTES });
    check(&"x".repeat(MAX_JSON_BYTES + 1), &RecordingError::TooLarge { max: MAX_JSON_BYTES });
}

#[test]
fn each_limit_is_kept() {
    let many = Recording { spec: spec(MAX_SERVERS as u16 + 1), ..recording(vec![]) };
    let (count, max) = (MAX_SERVERS + 1, MAX_SERVERS);
    check(&many.to_link(), &RecordingError::TooManyContainers { count, max });
    let full = Recording { spec: spec(MAX_SERVERS as u16), ..recording(vec![]) };
    assert!(Recording::read(&full.to_link()).is_ok());

    let busy = recording(vec![(0, Action::Heal); MAX_ACTIONS + 1]);
    check(&busy.to_link(), &RecordingError::TooManyActions { max: MAX_ACTIONS });
    assert!(Recording::read(&recording(vec![(0, Action::Heal); MAX_ACTIONS]).to_link()).is_ok());

    let week = MAX_DAYS * 24 * 60 * 60 * 1_000_000;
    let long = |at| Recording { at, ..recording(vec![]) };
    check(&long(week + 1).to_link(), &RecordingError::TooLong { days: MAX_DAYS });
    check(&long(u64::MAX).to_link(), &RecordingError::TooLong { days: MAX_DAYS });
    assert!(Recording::read(&long(week).to_link()).is_ok());

    let mut none = Recording { spec: spec(1), ..recording(vec![]) };
    none.spec.containers[0].program =
        slotlab_common::model::spec::Program::Other { image: "nginx".into() };
    check(&none.to_link(), &RecordingError::NoServers);
    let mut odd = recording(vec![]);
    odd.spec.start = Time(u64::MAX);
    check(&odd.to_link(), &RecordingError::InvalidValue("start".into()));
}

#[test]
fn actions_come_in_order_and_before_the_end() {
    let at = |times: &[u64]| recording(times.iter().map(|&at| (at, Action::Heal)).collect());
    assert!(Recording::read(&at(&[0, 5, 5, 2_000_000]).to_link()).is_ok());
    check(&at(&[0, 5, 4]).to_link(), &RecordingError::OutOfOrder { nth: 3 });
    check(&at(&[2_000_001]).to_link(), &RecordingError::OutOfOrder { nth: 1 });
}

#[test]
fn a_duration_that_reaches_beyond_all_time_is_refused() {
    let rule = Rule {
        from: PlaceSet::Everyone,
        to: PlaceSet::Everyone,
        port: None,
        verdict: RuleEffect::Slow(u64::MAX),
        both_ways: true,
    };
    let latency = Latency { base_us: 1, jitter_us: u64::MAX };
    for action in [
        Action::Rule(rule),
        Action::Latency(latency),
        Action::DelayPacket(PacketId(1), Millis(u64::MAX)),
    ] {
        let told = recording(vec![(0, Action::Heal), (0, action)]);
        check(&told.to_link(), &RecordingError::InvalidValue("actions[1]".into()));
    }
}

#[test]
fn a_refused_action_is_reported_with_its_number() {
    let type_into = Action::Type { client: ClientId(4), line: "x".into() };
    let session = open(recording(vec![(0, Action::Heal), (9, type_into)]).to_link());
    let refusal = Refusal::NoSuchClient(ClientId(4));
    assert_eq!(
        error(&session),
        Some(&RecordingError::Refused { nth: 2, container: String::new(), refusal })
    );
}

#[test]
fn a_replay_slice_ends_even_if_simulated_time_does_not_advance() {
    let mut told = recording(vec![]);
    told.spec.latency = Latency { base_us: 0, jitter_us: 0 };
    told.actions = vec![(
        1_000_000,
        Action::RunJob {
            at: Place::Host,
            argv: ["-p", "7001", "-r", "-1", "ping"].map(String::from).into(),
            stdin: None,
        },
    )];
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(ShareMessage::Open(told.to_link()));
    for _ in 0..300 {
        session.update(Message::Frame { elapsed: 0 });
    }
    session.update(ShareMessage::CloseOpening);
    assert_eq!(
        session.run.as_ref().map(|run| run.servers().len()),
        Some(6),
        "the own lab is there"
    );
}

#[test]
fn no_bytes_whatsoever_panic() {
    let mut rng = Rng::new(Seed(1), 1);
    let link = eventful().to_link();
    let json = eventful().to_json();
    for _ in 0..400 {
        let noise: Vec<u8> = (0..rng.below(200)).map(|_| rng.next_u64() as u8).collect();
        let text = String::from_utf8_lossy(&noise).into_owned();
        assert!(Recording::read(&text).is_err());
        assert!(Recording::read(&format!("{URL_PREFIX}1.{text}")).is_err());
        assert!(Recording::read(&link_of(&noise)).is_err());
        let at = rng.below(link.len() as u64) as usize;
        assert!(Recording::read(&format!("{}{text}", &link[..at])).is_err());
        // JSON that was changed may still be a recording; then it is played or refused.
        let mut changed = json.clone().into_bytes();
        for _ in 0..=rng.below(3) {
            let at = rng.below(changed.len() as u64) as usize;
            changed[at] = b"0123456789\"{}[],:neA"[rng.below(20) as usize];
        }
        _ = Recording::read(&String::from_utf8_lossy(&changed));
    }
}

#[test]
fn a_recording_that_was_changed_is_played_or_refused() {
    let mut rng = Rng::new(Seed(2), 1);
    let json = eventful().to_json();
    let digits: Vec<usize> =
        json.bytes().enumerate().filter(|(_, b)| b.is_ascii_digit()).map(|(at, _)| at).collect();
    let mut played = 0;
    for _ in 0..30 {
        let mut changed = json.clone().into_bytes();
        for _ in 0..=rng.below(4) {
            changed[digits[rng.below(digits.len() as u64) as usize]] = b'0' + rng.below(10) as u8;
        }
        let text = String::from_utf8(changed).expect("digits");
        let bounded = Recording::read(&text).is_ok_and(|told| told.at < 100_000_000);
        if bounded {
            played += 1;
            open(text);
        }
    }
    assert!(10 < played, "most of them can be played: {played}");
}

/// A user's own project.
fn own_files() -> Files {
    let text = "services:\n  a: {image: \"redis:7.0\", command: redis-server --port 7777}\n";
    Files::new().with("docker-compose.yml", text).with("lab.json", r#"{"title": "한국어도"}"#)
}

#[test]
fn the_files_travel_with_the_link_and_boot_boots_them() {
    let sender = Session::new(Editor::new(own_files()), Page::default());
    let link = sender.recording().expect("it runs").to_link();
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let mine = session.labs.open().lab;
    session.update(ShareMessage::Open(link));
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 0 });
    }
    assert_eq!(*session.editor.files(), own_files());
    session.update(ProjectMessage::Boot);
    assert_eq!(session.run.as_ref().map(|run| run.servers().len()), Some(1));
    session.update(Message::LabStore(LabStoreMessage::Open(mine)));
    assert_eq!(session.run.as_ref().map(|run| run.servers().len()), Some(6), "one's own is there");
    assert_eq!(session.editor.files(), Editor::tutorial().files());
}

#[test]
fn a_ready_lab_travels_by_its_name() {
    let sender = Session::new(Editor::tutorial(), Page::default());
    let told = sender.recording().expect("it runs");
    let setting = told.context.as_ref().expect("it tells its files");
    assert_eq!((setting.built_in_lab.as_str(), setting.files.is_empty()), ("tutorial-6", true));
    assert!(told.to_link().len() < 2_400, "{}", told.to_link().len());
}

#[test]
fn files_in_a_link_are_bounded_and_stay_in_their_project() {
    let with = |files: Files| {
        let context = Some(Box::new(RecordingContext { files, ..RecordingContext::default() }));
        Recording { context, ..recording(vec![]) }
    };
    let many = (0..=MAX_FILES).fold(Files::new(), |files, n| files.with(&format!("{n}"), ""));
    check(&with(many).to_link(), &RecordingError::InvalidValue("setting".into()));
    let large = Files::new().with("a", "x".repeat(MAX_BYTES));
    check(&with(large).to_link(), &RecordingError::TooLarge { max: MAX_BYTES });
    let text = with(own_files()).to_json().replace("lab.json", "../../lab.json");
    let read = Recording::read(&text).expect("it can be read");
    let files = read.context.expect("it has files").files;
    assert_eq!(files.iter().map(|(path, _)| path).collect::<Vec<_>>(), ["docker-compose.yml"]);
}
