//! Repairs that differ from the reference: those that are sound pass, and those that only hide the fault do not.

use super::causes::{cli, has_all_data, port, running, writes};
use crate::parallel;
use crate::tab::Tab;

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
