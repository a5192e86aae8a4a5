//! Seeds in the page's address, and node ids and pairs that are pinned by the output of `--cluster create`.

use crate::tab::Tab;
use slotlab_client_tools::cli::pins;
use slotlab_client_tools::compose::{self, Files, Severity};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Spec;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::{Action, Place, World};
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::Navigation;
use slotlab_ui_protocol::page::NarrationPace;
use std::collections::BTreeSet;

const COMPOSE: &str = include_str!("reproducible/docker-compose.yml");
const OUTPUT: &str = include_str!("../../../../../examples/article/create.txt");
const FIRST_ID: &str = "1bf0696c178451cb38576a5df8a9e551a1fa1cf6";
const SECOND_ID: &str = "0fae62ed32710043f84f23cb850217351381f7f2";

fn project(compose: &str, output: &str) -> Files {
    Files::new()
        .with("docker-compose.yml", compose)
        .with("redis.conf", include_str!("reproducible/redis.conf"))
        .with("create.txt", output)
}

fn errors(files: &Files, lang: Lang) -> Vec<String> {
    let diagnostics = compose::read(files).diagnostics.into_iter();
    diagnostics
        .filter(|it| it.severity() == Severity::Error)
        .map(|it| it.localize(lang).description)
        .collect()
}

fn spec(compose: &str, output: &str) -> Spec {
    let files = project(compose, output);
    assert_eq!(errors(&files, Lang::En), [""; 0], "{output}");
    compose::read(&files).spec.expect("it has servers")
}

fn started(spec: &Spec, seed: u64) -> World {
    let mut world = World::new(spec, Seed(seed));
    world.run_until(spec.start + Millis::from_s(10), &mut ());
    world
}

fn ids(world: &World) -> Vec<String> {
    world.nodes().map(|(_, node)| node.cluster().myself().to_string()).collect()
}

/// The port of each replica's master.
fn masters(world: &World) -> Vec<u16> {
    let port =
        |id| Some(world.nodes().find(|(_, it)| it.cluster().myself() == id)?.1.config().port);
    world.nodes().filter_map(|(_, node)| port(node.cluster().my_master()?)).collect()
}

#[test]
fn pinned_ids_and_pairs_hold_for_every_seed_and_start_time() {
    let line = |id| format!("replicates {id}");
    let exchanged = OUTPUT.replace(&line(SECOND_ID), &line(FIRST_ID));
    let exchanged = exchanged.replacen(&line(FIRST_ID), &line(SECOND_ID), 1);
    let in_script = COMPOSE.replace("sleep 2 &&", "for i in 1 2; do sleep 1; echo waiting; done;");
    for (mut spec, expected) in [
        (spec(COMPOSE, OUTPUT), [7001, 7002, 7003]),
        (spec(&in_script, &exchanged), [7002, 7001, 7003]),
    ] {
        for seed in 0..5 {
            spec.start += Millis(1300);
            let world = started(&spec, seed);
            assert_eq!(masters(&world), expected);
            assert_eq!(ids(&world)[..2], [FIRST_ID, SECOND_ID]);
        }
    }
}

#[test]
fn a_typed_create_takes_the_pinned_pairs() {
    let spec = spec(COMPOSE.split("  create:").next().expect("the servers"), OUTPUT);
    let nodes: String = (7001..=7006).map(|port| format!("127.0.0.1:{port} ")).collect();
    let line = format!("--cluster create {nodes}--cluster-replicas 1 --cluster-yes");
    let argv = line.split(' ').map(String::from).collect();
    let create = Action::RunJob { at: Place::Host, argv, stdin: None };
    for delay in 0..4 {
        let mut world = started(&spec, 1);
        world.run_until(world.now() + Millis::from_s(delay), &mut ());
        world.apply(&create, &mut ()).expect("it starts");
        world.run_until(world.now() + Millis::from_s(6), &mut ());
        assert_eq!(masters(&world), [7001, 7002, 7003]);
    }
}

#[test]
fn output_is_read_as_people_paste_it() {
    let prefixed = |prefix: &str| OUTPUT.lines().map(|it| format!("{prefix}{it}\r\n")).collect();
    let entries = &OUTPUT[OUTPUT.find("M: ").expect("an entry")..];
    for output in [
        prefixed("2024-09-21 14:36:08 "),
        prefixed("create  | "),
        prefixed("\x1b[0m"),
        format!("\u{feff}{entries}"),
        format!("{OUTPUT}>>> Performing Cluster Check\n{entries}"),
        OUTPUT.replace(' ', "\u{a0}"),
        OUTPUT.replace("127.0.0.1", "172.19.0.2"),
    ] {
        assert!(spec(COMPOSE, &output) == spec(COMPOSE, OUTPUT), "{output}");
    }
}

#[test]
fn output_that_does_not_fit_is_reported_and_pins_nothing() {
    let unbalanced = OUTPUT.replace(&format!("tes {SECOND_ID}"), &format!("tes {FIRST_ID}"));
    let servers = COMPOSE.split("  create:").next().expect("the servers");
    let four_entries = &OUTPUT[..OUTPUT.match_indices("S: ").nth(1).expect("a replica").0];
    for (files, reason) in [
        (project(servers, four_entries), "complete node ids"),
        (project(COMPOSE, ""), "complete node ids"),
        (project(COMPOSE, &OUTPUT[..OUTPUT.len() - 9]), "complete node ids"),
        (project(COMPOSE, &OUTPUT.replace(":7006", ":7009")), "other nodes"),
        (project(COMPOSE, &unbalanced), "cannot produce"),
        (project(&COMPOSE.replace("replicas 1", "replicas 0"), OUTPUT), "cannot produce"),
        (project(&COMPOSE.replace("create.txt", "lost.txt"), OUTPUT), "refers to lost.txt"),
    ] {
        let english = errors(&files, Lang::En);
        assert!(english.len() == 1 && english[0].contains(reason), "{reason}: {english:?}");
        assert_ne!(errors(&files, Lang::Ko), english);
        let spec = compose::read(&files).spec.expect("it still runs");
        assert!(spec.servers().all(|(_, server)| server.node_id.is_none()));
    }
}

#[test]
fn a_moved_start_keeps_the_cluster_of_its_seed() {
    let original = spec(&COMPOSE.replace("x-slotlab", "x-unused"), "");
    let mut outcomes = BTreeSet::new();
    for seed in 0..6 {
        let mut moved = original.clone();
        pins::move_start(&mut moved, Time::from_unix_ms(1_800_000_000_000 + 1237 * seed));
        let (before, after) = (started(&original, seed), started(&moved, seed));
        assert_eq!((ids(&before), masters(&before)), (ids(&after), masters(&after)));
        outcomes.insert(masters(&after));
    }
    assert!(1 < outcomes.len(), "the seed matters");
}

#[test]
fn a_recording_keeps_the_pins_and_programs_do_not_see_them() {
    let json = Recording::new(spec(COMPOSE, OUTPUT), Seed(3)).to_json();
    assert!(json.ends_with(r#""version":5}"#));
    let spec = Recording::read(&json).expect("it opens").spec;
    assert_eq!(masters(&started(&spec, 3)), [7001, 7002, 7003]);
    let mut visible = spec.containers.iter().flat_map(compose::gaps::visible_variables);
    assert_eq!(visible.find(|(name, _)| name.starts_with("SLOTLAB")), None);
}

#[test]
fn the_address_sets_the_seed() {
    let open = |query: &str| {
        let mut tab = Tab::new();
        let pairs = query.split('&').filter_map(|it| it.split_once('='));
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
        let seed = tab.world().seed().0;
        (seed, format!("{:?}", tab.session.notice))
    };
    assert_eq!(open("seed=0").0, 0);
    assert_eq!(open("seed=7&server=valkey:9.1").0, 7);
    assert_eq!(open("seed=18446744073709551615").0, u64::MAX);
    for query in ["seed=-1", "seed=1.5", "seed=x", "seed=18446744073709551616"] {
        let (seed, notice) = open(query);
        assert!(seed == 331_893 && notice.contains("whole number"), "{query}: {notice}");
    }
}
