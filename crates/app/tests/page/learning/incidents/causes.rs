//! Each cause, for several seeds: its alert is true, its commands tell it from the others, its repair passes, and blind
//! repairs pass only if they do no harm.
//!
//! `SLOTLAB_SEEDS=50 cargo test --test page incidents::causes -- --nocapture` prints the alerts and the blind repairs.

use super::{incidents, numbers};
use crate::tab::Tab;
use crate::{parallel, seeds};
use slotlab_client_tools::workload::{Write, WriteOutcome};
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::EntryKind;
use slotlab_ui_protocol::view::lesson_part::BlockView;
use std::collections::{BTreeMap, BTreeSet};

/// Each incident's name with its numbers.
fn cases(usual_seeds: u64) -> Vec<(String, u64)> {
    let only = std::env::var("ONLY").unwrap_or_default();
    let ids =
        incidents(Lang::En).into_iter().map(|it| it.id).filter(|id| only.is_empty() || *id == only);
    let count = seeds::count(usual_seeds) as usize;
    ids.flat_map(|id| numbers(&id, count).into_iter().map(move |it| (id.clone(), it))).collect()
}

pub(super) fn cli(address: &str) -> String {
    format!("redis-cli -h {}", address.replace(':', " -p "))
}

pub(super) fn port(address: &str) -> &str {
    address.split(':').nth(1).expect(address)
}

/// A line of `CLUSTER NODES`.
struct Listed {
    /// With the port that its bus port implies.
    address: String,
    announced: String,
    flags: String,
    ranges: usize,
}

fn listed(output: &str) -> Vec<Listed> {
    let line = |line: &str| {
        let words: Vec<_> = line.split(' ').collect();
        let (announced, bus_port) = words[1].split_once('@').expect(line);
        let address = format!("{}:{}", announced.split(':').next().expect(line), &bus_port[1..]);
        let ranges = words[8..].iter().filter(|it| !it.starts_with('[')).count();
        Listed { address, announced: announced.into(), flags: words[2].into(), ranges }
    };
    output.lines().filter(|it| it.contains('@')).map(line).collect()
}

/// The nodes that run and are not paused.
pub(super) fn running(tab: &mut Tab) -> Vec<String> {
    let containers = tab.output_of("docker ps --format '{{.Names}} {{.Status}}'");
    let is_up = |it: &String| {
        containers.lines().any(|line| line.contains(port(it)) && !line.contains("Paused"))
    };
    tab.incident().commands.into_iter().map(|it| it.0).filter(is_up).collect()
}

fn is_full(info: &str) -> bool {
    let bytes =
        |name| info.lines().find_map(|it| it.strip_prefix(name)?.trim().parse::<u64>().ok());
    bytes("maxmemory:") != Some(0) && bytes("maxmemory:") < bytes("used_memory:")
}

fn has_big_key(bigkeys: &str) -> bool {
    let mut words =
        bigkeys.lines().filter(|it| it.starts_with("Biggest")).flat_map(|it| it.split(' '));
    words.any(|it| it.parse().is_ok_and(|size: u64| 1_000_000 < size))
}

fn has_hot_tag(hotkeys: &str) -> bool {
    hotkeys.lines().find(|it| it.starts_with("hot key found")).is_some_and(|it| it.contains('{'))
}

/// Every cause whose signs the commands print, with a node. It knows nothing else about the incident.
fn diagnose(tab: &mut Tab) -> Vec<(&'static str, String)> {
    let (up, is_failing) = (running(tab), tab.incident().is_failing);
    let views: Vec<_> = up
        .iter()
        .map(|it| (it, listed(&tab.output_of(&format!("{} cluster nodes", cli(it))))))
        .collect();
    let failures = |nodes: &[Listed]| nodes.iter().filter(|it| it.flags.contains("fail")).count();
    let (asked, nodes) = views.iter().min_by_key(|it| failures(&it.1)).expect("a node runs");
    let containers = tab.output_of("docker ps --format '{{.Names}} {{.Status}}'");
    let is_paused = |it: &Listed| {
        containers.lines().any(|line| line.contains(port(&it.address)) && line.contains("Paused"))
    };
    // It would wait for a frozen node.
    let can_check = !nodes.iter().any(is_paused);
    let check = if can_check {
        tab.output_of(&format!("redis-cli --cluster check {asked}"))
    } else {
        String::new()
    };
    let suspected = nodes.iter().filter(|it| it.flags == "master,fail?").count();
    let mut found = Vec::new();
    for node in nodes.iter().filter(|it| it.flags.contains("master")) {
        let (is_up, has_slots, has_failed) =
            (up.contains(&node.address), 0 < node.ranges, node.flags == "master,fail");
        let mut ask = |command: &str| {
            if is_up {
                tab.output_of(&format!("{} {command}", cli(&node.address)))
            } else {
                String::new()
            }
        };
        let host = node.address.split(':').next().expect("a host");
        let has_lost_replica =
            nodes.iter().any(|it| it.flags == "slave,fail" && it.address.starts_with(host));
        let is_full = is_full(&ask("info memory"));
        let (has_big_key, has_hot_tag) =
            (has_big_key(&ask("--bigkeys")), has_hot_tag(&ask("--hotkeys")));
        let signs = [
            ("lost-majority", 2 <= suspected && node.flags == "master,fail?"),
            ("lost-shard", has_slots && has_failed && !is_up && has_lost_replica),
            ("blocked-bus-port", has_failed && ask("ping") == "PONG"),
            ("frozen-master", has_slots && is_paused(node)),
            ("stale-slot-map", !has_slots && has_failed && !is_up && is_failing),
            ("wrong-address", node.address != node.announced),
            (
                "open-slot",
                check.contains(&format!("{} has slots in migrating state", node.address)),
            ),
            ("unassigned-slot", check.contains("Not all 16384") && 1 < node.ranges),
            ("full-master", is_full && has_big_key),
            ("hot-hash-tag", is_full && has_hot_tag),
        ];
        found.extend(
            signs.iter().filter(|it| it.1).map(|it| (it.0, port(&node.address).to_owned())),
        );
    }
    found.dedup_by_key(|it| it.0);
    found
}

pub(super) fn writes(tab: &Tab) -> Vec<Write> {
    let log = tab.session.run.as_ref().expect("it runs").log();
    log.iter()
        .filter_map(|it| {
            if let EntryKind::Write(write) = &it.kind { Some(Write::clone(write)) } else { None }
        })
        .collect()
}

fn has_failed(write: &Write) -> bool {
    matches!(write.outcome, WriteOutcome::Refused(_) | WriteOutcome::NoAnswer)
}

#[test]
fn the_alert_is_true_the_commands_tell_the_cause_and_the_repair_passes() {
    parallel::map(&cases(2), |(id, number)| {
        let mut tab = Tab::at(&format!("incident={number}"));
        let (at, part) = (format!("{id} ?incident={number}"), tab.part());
        assert_eq!(tab.session.lessons.script_error, None, "{at}");
        let BlockView::Output(errors) = &part.before[1] else { panic!("{at}: {}", part.title) };
        println!("{id}: {} | {}", part.title, &errors.last().expect("an error")[9..]);
        let stated: usize = part.title.split('%').next().and_then(|it| it.parse().ok()).expect(&at);
        let logged: Vec<_> = writes(&tab).into_iter().skip_while(|it| !has_failed(it)).collect();
        let latest = &logged[logged.len().saturating_sub(12)..];
        let measured = 100 * latest.iter().filter(|it| has_failed(it)).count() / latest.len();
        assert!(
            stated.abs_diff(measured) <= 1 && 6 <= latest.len(),
            "{at}: {stated}, {measured} of {}",
            latest.len()
        );

        let found = diagnose(&mut tab);
        let [(cause, node)] = &found[..] else { panic!("{at}: {found:?}") };
        tab.send(super::Message::Answer(0, (*cause).into()));
        tab.send(super::Message::Answer(1, node.clone()));
        assert!(tab.view().lesson.answer_fields.iter().all(|it| it.is_right), "{at}: {found:?}");
        tab.repair();
        assert!(tab.is_solved(), "{at}: {:?}", tab.part().body);
        for block in tab.part().before {
            let BlockView::MarkedOutput(lines) = block else { continue };
            assert!(lines.iter().any(|it| it.1), "{at}: {lines:?}");
        }
    });
}

/// Each of an alert's errors beside its client library, and for Lettuce, which all causes have, beside its percentage.
/// Times, addresses and versions are left out.
fn alert_details(tab: &Tab) -> Vec<String> {
    let part = tab.part();
    let [BlockView::Text(source), BlockView::Output(errors), ..] = &part.before[..] else {
        panic!("{}", part.title)
    };
    let words = |text: &str| text.replace(|it: char| it.is_ascii_digit(), "");
    let source = words(&source.to_text());
    let percent = if source.contains("Lettuce") { part.title.as_str() } else { "" };
    errors.iter().map(|it| format!("{percent} {source} {}", words(it))).collect()
}

#[test]
fn no_alert_belongs_to_only_one_cause() {
    let cases = cases(30);
    let alerts =
        parallel::map(&cases, |(_, number)| alert_details(&Tab::at(&format!("incident={number}"))));
    let mut causes = BTreeMap::<_, BTreeSet<_>>::new();
    for ((id, _), details) in cases.iter().zip(alerts) {
        details.into_iter().for_each(|it| _ = causes.entry(it).or_default().insert(id));
    }
    assert!(4 <= causes.len(), "{causes:#?}");
    causes.retain(|_, ids| ids.len() < 2);
    assert!(causes.is_empty(), "{causes:#?}");
}

/// Whether a client finds every order and every confirmed write of the application.
pub(super) fn has_all_data(tab: &mut Tab) -> bool {
    let client = format!("{} -c", cli(&running(tab)[0]));
    let orders =
        tab.output_of(&format!("seq 300 | sed 's/^/exists order:/' | {client} | grep -c '^1$'"));
    let confirmed: Vec<_> = writes(tab).into_iter().filter(|it| !has_failed(it)).collect();
    let keys: BTreeSet<_> = confirmed.iter().map(|it| &it.key).collect();
    let is_whole = |key: &&String| {
        let values = tab.output_of(&format!("{client} lrange {key} 0 -1 | xargs"));
        confirmed
            .iter()
            .filter(|it| it.key == **key)
            .all(|it| values.split(' ').any(|value| value == it.sequence.to_string()))
    };
    orders == "300" && keys.iter().all(is_whole)
}

#[test]
fn a_blind_repair_passes_only_if_it_removes_the_cause_and_keeps_the_data() {
    let blind = ["restart", "--cluster fix", "cluster failover takeover"];
    let cases: Vec<_> =
        cases(1).into_iter().flat_map(|case| blind.map(|it| (case.clone(), it))).collect();
    let passed = parallel::map(&cases, |((id, number), repair)| {
        let mut tab = Tab::at(&format!("incident={number}"));
        let lines = match (*repair, running(&mut tab)) {
            ("--cluster fix", up) => vec![format!(
                "echo yes | redis-cli --cluster fix {} --cluster-yes --cluster-fix-with-unreachable-masters",
                up[0]
            )],
            ("cluster failover takeover", up) => {
                up.iter().map(|it| format!("{} {repair}", cli(it))).collect()
            }
            _ => {
                let nodes = tab.incident().commands.into_iter();
                let services: String = nodes.map(|it| format!(" redis-{}", port(&it.0))).collect();
                vec!["docker compose start".into(), format!("docker compose restart{services}")]
            }
        };
        lines.iter().for_each(|line| _ = tab.output_of(line));
        tab.wait_for(75);
        let (goals, rules) = tab.session.checks().expect("an exercise");
        let passes = !goals.contains(&false) && !rules.contains(&false);
        println!("{id}: {repair}: {goals:?} {rules:?}");
        if passes {
            assert_eq!(diagnose(&mut tab), [], "{id} ?incident={number}: {repair}");
            assert!(has_all_data(&mut tab), "{id} ?incident={number}: {repair}");
        }
        passes
    });
    assert!(passed.contains(&true) && passed.contains(&false) || std::env::var("ONLY").is_ok());
}
