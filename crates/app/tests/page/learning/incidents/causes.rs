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

fn cli(address: &str) -> String {
    format!("redis-cli -h {}", address.replace(':', " -p "))
}

fn port(address: &str) -> &str {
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
fn running(tab: &mut Tab) -> Vec<String> {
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

fn writes(tab: &Tab) -> Vec<Write> {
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
fn has_all_data(tab: &mut Tab) -> bool {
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

/// Opens an incident, and gives the addresses of the node at fault, its replica and another master.
fn open_with_nodes(id: &str) -> (Tab, [String; 3]) {
    let mut tab = super::open(id);
    let faulty = tab.session.lessons.expected_answers()[1].to_string();
    let asked = running(&mut tab).into_iter().find(|it| port(it) != faulty).expect("another node");
    let nodes = tab.output_of(&format!("{} cluster nodes", cli(&asked)));
    let lines: Vec<Vec<_>> = nodes.lines().map(|it| it.split(' ').collect()).collect();
    let master = lines.iter().find(|it| it[1].ends_with(&faulty)).expect("listed");
    let replica = lines.iter().find(|it| it[3] == master[0]).expect("a replica");
    let other = lines.iter().find(|it| it[3] == "-" && it[0] != master[0]).expect("a master");
    (tab, [master, replica, other].map(|it| it[1].split('@').next().expect("an address").into()))
}

fn goals_after(tab: &mut Tab, lines: &[String]) -> Vec<bool> {
    lines.iter().for_each(|line| _ = tab.output_of(line));
    tab.wait_for(40);
    tab.session.checks().expect("an exercise").0
}

#[test]
fn removing_the_replica_that_has_the_fault_too_is_no_repair() {
    for id in ["incident-2", "incident-9", "incident-10"] {
        let (mut tab, [master, replica, other]) = open_with_nodes(id);
        let lines = [
            "iptables -F".into(),
            format!("{} config set maxmemory 8mb", cli(&master)),
            format!("{} config set cluster-replica-no-failover no", cli(&replica)),
            format!("{} cluster replicate $({} cluster myid)", cli(&replica), cli(&other)),
        ];
        assert_eq!(goals_after(&mut tab, &lines), [true, false], "{id}");
    }
}

#[test]
fn the_keys_of_a_restarted_application_must_be_kept() {
    let (mut tab, [master, ..]) = open_with_nodes("incident-2");
    let (cli, app_keys) = (cli(&master), |tab: &Tab| writes(tab).pop().expect("a write").key);
    let earlier = app_keys(&tab);
    tab.output_of(&format!("{cli} unlink $({cli} keys 'cache:*')"));
    tab.run_line(super::LessonLine::Directive("application client jedis:7.5 keys 6".into()));
    assert_eq!(goals_after(&mut tab, &[]), [true, true]);
    let key = app_keys(&tab);
    assert_ne!(key.split(':').next(), earlier.split(':').next());
    assert_eq!(tab.session.checks().expect("an exercise").1, [true]);
    assert_eq!(tab.output_of(&format!("{cli} -c del {key} | tail -1")), "1");
    assert_eq!(tab.session.checks().expect("an exercise").1, [false]);
}

#[test]
fn a_big_key_counts_under_any_name() {
    let (mut tab, [master, ..]) = open_with_nodes("incident-2");
    let cli = cli(&master);
    let tag = tab.output_of(&format!("{cli} keys 'order:*' | head -1"));
    let lines = [
        format!("{cli} unlink $({cli} keys 'cache:*')"),
        format!("{cli} config set maxmemory 8mb"),
        format!("{cli} setrange 'old{{{tag}}}' 3000000 x"),
    ];
    assert_eq!(goals_after(&mut tab, &lines), [true, false]);
}

#[test]
fn retiring_the_node_at_fault_is_a_repair() {
    for id in ["incident-8", "incident-10"] {
        let (mut tab, [_, replica, other]) = open_with_nodes(id);
        let faulty = tab.session.lessons.expected_answers()[1].to_string();
        let master = running(&mut tab).into_iter().find(|it| port(it) == faulty).expect("it runs");
        let node_id = tab.output_of(&format!("{} cluster myid | cat", cli(&master)));
        tab.output_of("docker compose start");
        tab.output_of(&format!("{} config set cluster-announce-port 0", cli(&master)));
        tab.output_of(&format!("{} config set cluster-replica-no-failover no", cli(&replica)));
        tab.wait_for(20);
        let removal = format!("docker compose rm -sf redis-{faulty}");
        assert_eq!(goals_after(&mut tab, &[removal]), [true, false], "{id}");
        // The spare replica has migrated to the new master.
        let forget = format!("redis-cli --cluster call {other} cluster forget {node_id}");
        assert_eq!(goals_after(&mut tab, &[forget]), [true, true], "{id}");
        assert!(has_all_data(&mut tab), "{id}");
    }
}

fn keeps_the_data(tab: &Tab) -> bool {
    tab.session.checks().expect("an exercise").1 == [true]
}

#[test]
fn a_half_moved_list_may_be_merged_by_hand() {
    let mut tab = super::open("incident-6");
    let nodes = running(&mut tab);
    let is_source =
        |it: &&String| tab.output_of(&format!("{} cluster nodes", cli(it))).contains("->-");
    let source = cli(nodes.iter().find(is_source).expect("a migrating master"));
    let open = tab.output_of(&format!("{source} cluster nodes | grep -o '[0-9]*->-[0-9a-f]*'"));
    let (slot, target_id) = open.split_once("->-").expect(&open);
    let target = nodes
        .iter()
        .map(|it| cli(it))
        .find(|it| tab.output_of(&format!("{it} cluster myid | cat")) == target_id)
        .expect("the target");
    let key = tab.output_of(&format!("{target} cluster getkeysinslot {slot} 1 | cat"));
    let ask = |command: &str| format!("printf 'asking\\n{command}\\n' | {target} | tail -n +2");
    let lines = [
        format!("{source} cluster setslot {slot} stable"),
        format!("{target} cluster setslot {slot} importing $({source} cluster myid)"),
    ];
    goals_after(&mut tab, &lines);
    let values = tab.output_of(&format!("{} | xargs", ask(&format!("lrange {key} 0 -1"))));
    let (first, others) = values.split_once(' ').expect(&values);
    let lines = [
        format!("{source} lpush {key} {others}"),
        ask(&format!("del {key}")),
        format!("{target} cluster setslot {slot} stable"),
    ];
    assert_eq!(goals_after(&mut tab, &lines), [true, true]);
    assert!(!keeps_the_data(&tab) && !has_all_data(&mut tab));
    tab.output_of(&format!("{source} lpush {key} {first}"));
    assert!(has_all_data(&mut tab));
    assert!(keeps_the_data(&tab));
}

#[test]
fn a_key_is_whole_again_once_it_has_its_value_and_no_expiry() {
    let (mut tab, [_, _, other]) = open_with_nodes("incident-2");
    let cli = cli(&other);
    let key = tab.output_of(&format!("{cli} keys 'order:*' | head -1"));
    let value = tab.output_of(&format!("{cli} get {key} | cat"));
    let restore = format!("set {key} '{value}'");
    for (damage, repair) in [
        (format!("expire {key} 600"), &format!("persist {key}")),
        (format!("append {key} x"), &restore),
        (format!("del {key}"), &restore),
    ] {
        tab.output_of(&format!("{cli} {damage}"));
        assert!(!keeps_the_data(&tab), "{damage}");
        tab.output_of(&format!("{cli} {repair}"));
        assert!(keeps_the_data(&tab), "{repair}");
    }
}

#[test]
fn a_big_key_counts_in_any_number_of_pieces_and_on_any_master() {
    for is_moved in [false, true] {
        let (mut tab, [master, _, other]) = open_with_nodes("incident-2");
        let target = cli(if is_moved { &other } else { &master });
        let tag = tab.output_of(&format!("{target} keys 'order:*' | head -1"));
        let lines = [
            format!("{0} unlink $({0} keys 'cache:*')", cli(&master)),
            format!("{target} config set maxmemory 8mb"),
            format!("seq 4 | sed 's/.*/setrange old{{{tag}}}& 750000 x/' | {target}"),
        ];
        assert_eq!(goals_after(&mut tab, &lines), [true, false], "{target}");
    }
}

#[test]
fn recreating_a_container_is_refused_in_a_lab_without_compose_files() {
    let mut tab = super::open("incident-3");
    let frozen = tab.session.lessons.expected_answers()[1].to_string();
    let output =
        tab.output_of(&format!("docker compose up -d --force-recreate redis-{frozen} 2>&1"));
    assert!(!output.contains("Running"), "{output}");
    assert_eq!(tab.output_of("echo $?"), "127");
}

#[test]
fn a_migrated_key_is_whole_in_any_encoding() {
    let (mut tab, [master, _, other]) = open_with_nodes("incident-9");
    let (source, target) = (cli(&master), cli(&other));
    let slot = tab.output_of(&format!("{source} cluster keyslot $({source} keys '*:stock') | cat"));
    let lines = [
        format!("redis-cli --cluster call {other} config set maxmemory 16mb"),
        format!("{target} cluster setslot {slot} importing $({source} cluster myid)"),
        format!("{source} cluster setslot {slot} migrating $({target} cluster myid)"),
        format!("redis-cli --cluster fix {other}"),
    ];
    assert_eq!(goals_after(&mut tab, &lines), [true, true]);
    assert_eq!(tab.output_of(&format!("{source} cluster countkeysinslot {slot} | cat")), "0");
    assert!(keeps_the_data(&tab));
}

#[test]
fn a_key_that_is_written_again_at_its_new_owner_is_whole() {
    let (mut tab, [master, _, other]) = open_with_nodes("incident-2");
    let (source, target) = (cli(&master), cli(&other));
    let key = tab.output_of(&format!("{source} keys 'order:*' | head -1"));
    let value = tab.output_of(&format!("{source} get {key} | cat"));
    let slot = tab.output_of(&format!("{source} cluster keyslot {key} | cat"));
    let lines = [
        format!("{source} unlink $({source} keys 'cache:*')"),
        format!(
            "redis-cli --cluster call {other} cluster delslots {slot}; {target} cluster addslots {slot}"
        ),
    ];
    goals_after(&mut tab, &lines);
    assert!(!keeps_the_data(&tab));
    assert_eq!(tab.output_of(&format!("{target} set {key} '{value}'")), "OK");
    assert_eq!(tab.output_of(&format!("{source} cluster countkeysinslot {slot} | cat")), "1");
    assert!(has_all_data(&mut tab) && keeps_the_data(&tab));
}

/// Sets a directive on every running node that is a replica.
fn set_on_replicas(tab: &mut Tab, directive: &str) {
    for node in running(tab).iter().map(|it| cli(it)) {
        if tab.output_of(&format!("{node} role | head -1")) == "slave" {
            assert_eq!(tab.output_of(&format!("{node} config set {directive}")), "OK");
        }
    }
}

#[test]
fn replicas_that_cannot_take_over_do_not_keep_the_fault_away() {
    let address = ("cluster-announce-port 6999", "cluster-announce-port 0");
    let option = ("cluster-replica-no-failover yes", "cluster-replica-no-failover no");
    let cases = [(8, address), (2, address), (1, option), (7, option), (9, option), (10, option)];
    parallel::map(&cases, |(number, (wrong, right))| {
        let mut tab = super::open(&format!("incident-{number}"));
        tab.repair();
        set_on_replicas(&mut tab, wrong);
        assert_eq!(goals_after(&mut tab, &[]), [true, false], "{number}");
        set_on_replicas(&mut tab, right);
        assert_eq!(goals_after(&mut tab, &[]), [true, true], "{number}");
    });
}

#[test]
fn a_node_that_has_become_a_master_may_keep_its_option_for_replicas() {
    let (mut tab, [_, replica, _]) = open_with_nodes("incident-10");
    let lines = [format!("{} cluster failover takeover", cli(&replica)), "iptables -F".into()];
    assert_eq!(goals_after(&mut tab, &lines), [true, true]);
}

#[test]
fn a_limit_just_above_the_memory_of_an_almost_empty_server_is_too_low() {
    let (mut tab, [master, _, other]) = open_with_nodes("incident-2");
    let lines = [
        format!("{0} unlink $({0} keys 'cache:*')", cli(&master)),
        format!("{} config set maxmemory 1950000", cli(&other)),
    ];
    assert_eq!(goals_after(&mut tab, &lines), [true, false]);
}
