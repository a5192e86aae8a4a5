//! Tests the fixes that the what-if report suggests: which is planned, what its script does, and the text that
//! introduces it.

use crate::layout::{Layout, container};
use crate::what_if::{SPREAD, random_layout};
use serde_json::{Value, json};
use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::paste::{self, lab};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Millis, Rng, Seed};
use slotlab_engine::sim::{Action, World};
use slotlab_what_if::analysis::{
    Analysis, Cluster, Host, Report, Script, ScriptError, start_cluster,
};

const SWAP: &str = "m0 r0 | m1 r2 | m2 r1";
const SURPLUS: &str = "m0 r0 | m1 r2 | m2 r1 | r1";
const CROWDED: &str = "m0 m1 | m2 r0 | r1 r2";

struct Fix {
    json: Value,
    /// The whole report.
    text: String,
}

impl Fix {
    fn of(cluster: Cluster, faults: &str) -> Fix {
        let report = Report::new(cluster, 0..1, false).and_then(|it| it.with_faults(faults));
        let mut report = report.expect("a report").without_isolation().with_fix();
        report.run();
        assert_eq!(report.error(), None);
        let json = serde_json::from_str::<Value>(&report.to_json()).expect("JSON")["fix"].take();
        assert_eq!(
            (json.is_null(), json["script"].as_str()),
            (report.passes(), report.fix_script())
        );
        Fix { json, text: report.to_text(Lang::En) }
    }

    fn of_layout(layout: &str, settings: &[(&str, &str)]) -> Fix {
        Fix::of(Layout::parse(layout).cluster(&[], settings), "")
    }

    fn of_project(files: &Files) -> Fix {
        let spec = compose::read(files).spec.expect("a spec");
        let (world, hosts) = (start_cluster(&spec, None), Host::of_project(&spec, files));
        let mut cluster = Cluster::capture(&world, &hosts).expect("it is up");
        cluster.use_listed_names();
        cluster.assume("cluster-node-timeout", "2000").expect("a setting");
        Fix::of(cluster, "")
    }

    fn of_listing(listing: &str) -> Fix {
        Fix::of_project(&lab::project(&paste::read(listing), Lang::En).files.expect("a project"))
    }

    fn script(&self) -> &str {
        self.json["script"].as_str().unwrap_or_else(|| panic!("no script: {}", self.text))
    }

    #[track_caller]
    fn assert_complete(&self, actions: &[&str]) {
        let steps = self.json["steps"].as_array().into_iter().flatten();
        assert_eq!(steps.map(|step| &step["action"]).collect::<Vec<_>>(), actions, "{}", self.text);
        assert_eq!(self.json["complete"], true, "{}", self.text);
    }

    #[track_caller]
    fn assert_says_first(&self, words: &str) {
        let (above, _) = self.text.split_once(self.script()).expect("the script is printed");
        assert!(above.contains(words), "{words}: {above}");
    }
}

/// A Compose project with three shards. `line` is added to each service.
fn project(replicas: usize, line: &str) -> Files {
    let names: Vec<String> =
        (1..=3 + 3 * replicas).map(|number| format!("redis-{number}")).collect();
    let service = |name: &String| {
        format!(
            "  {name}:\n    image: redis:7.0\n    command: redis-server --cluster-enabled yes\n    {line}\n"
        )
    };
    let (services, nodes) = (names.iter().map(service).collect::<String>(), names.join(":6379 "));
    let create = format!(
        "redis-cli --cluster create {nodes}:6379 --cluster-replicas {replicas} --cluster-yes"
    );
    let text = format!(
        "services:\n{services}  create:\n    image: redis:7.0\n    command: sh -c 'sleep 3; {create}'\n"
    );
    Files::new().with("compose.yaml", text)
}

fn send(world: &mut World, node: usize, line: &str) {
    let argv = line.split(' ').map(String::from).collect();
    world.apply(&Action::Command { node: container(world, node), argv }, &mut ()).expect("it runs");
    world.run_until(world.now() + Millis::from_s(10), &mut ());
}

/// The message with which the script of a fix stops in this world.
fn stop_message(fix: &Fix, world: &mut World) -> String {
    match Script::new(fix.script(), &Files::new()).and_then(|script| script.run(world)) {
        Err(ScriptError::Failed { output, .. }) => output,
        other => panic!("{other:?}"),
    }
}

#[test]
fn random_layouts_get_a_complete_fix_that_never_risks_data() {
    let layouts = (100..104).map(|seed| random_layout(&mut Rng::new(Seed(seed), 0)).0);
    let fixes = layouts.map(|layout| Fix::of(layout.cluster(&[], &[]), ""));
    let fixes: Vec<Fix> = fixes.filter(|fix| !fix.json.is_null()).collect();
    assert!(2 <= fixes.len());
    for Fix { json, text } in fixes {
        assert!(json["complete"] == true && json["exposed_lines"].is_array(), "{text}");
        assert!(!text.contains("data can be lost") && !text.contains("only replica"), "{text}");
    }
}

#[test]
fn commands_come_before_a_new_node_and_that_before_a_new_host() {
    Fix::of_layout(CROWDED, &[]).assert_complete(&["failover"]);
    Fix::of_layout(SURPLUS, &[]).assert_complete(&["replicate"]);
    Fix::of_layout("m0 m1 r2 | m2 r0 r1", &[]).assert_complete(&["add-host", "failover"]);
}

#[test]
fn a_node_is_added_instead_of_swapping_sole_replicas() {
    let fix = Fix::of_layout(SWAP, &[]);
    fix.assert_complete(&["add-node"]);
    fix.assert_says_first("First start an empty server at 10.0.0.2:7004");
    assert_eq!(fix.json["exposed_lines"], json!([]));
    assert!(!fix.json.to_string().contains("machine-"), "{}", fix.json);
    let message = stop_message(&fix, &mut Layout::parse(SWAP).start());
    assert!(message.starts_with("Stopped: 10.0.0.2:7004"), "{message}");
}

#[test]
fn a_sole_replica_is_moved_only_if_no_node_can_be_added_and_the_exposure_is_stated() {
    // Without ACL LIST the users cannot be copied to a new node.
    let fix = Fix::of_layout(SWAP, &[("user", "default on nopass ~* &* +@all -acl")]);
    fix.assert_complete(&["replicate", "replicate"]);
    fix.assert_says_first("moves the only replica of");
    let line = fix.json["exposed_lines"][0].as_u64().expect("a line") as usize;
    let command = fix.script().lines().nth(line - 1).expect("such a line");
    assert!(command.starts_with("replicate 10.0.0."), "{command}");
    fix.assert_says_first(&format!("line {line} ({command})"));
    fix.assert_says_first("fails, the cluster can stay down (no replica left)");
    assert!(!fix.text.contains("data can be lost"), "no unsynced replica wins: {}", fix.text);
}

#[test]
fn writes_that_need_a_replica_get_a_second_one_for_each_master() {
    for setting in [("min-replicas-to-write", "1"), ("wait", "1")] {
        Fix::of_layout(SPREAD, &[setting]).assert_complete(&["add-node"; 3]);
    }
}

#[test]
fn nofailover_is_cleared_only_where_a_shard_needs_it() {
    let fix =
        Fix::of_layout("m0 r1 | m1 r2 | m2 r0 | r0", &[("cluster-replica-no-failover", "yes")]);
    fix.assert_complete(&["set"; 3]);
    fix.assert_says_first("also put cluster-replica-no-failover no into the configuration");
}

#[test]
fn a_missing_masterauth_is_set_without_printing_the_password() {
    let fix = Fix::of_layout(SWAP, &[("requirepass", "\"it's $ecret\"")]);
    fix.assert_complete(&[&["set"; 7][..], &["add-node"]].concat());
    assert!(!format!("{}{}", fix.text, fix.json).contains("ecret"));
}

#[test]
fn a_new_node_gets_the_acl_users() {
    let settings = [
        ("user", "default off"),
        ("user", "app on >app-secret ~* +@all -@admin"),
        ("user", "ops on >ops-secret ~* &* +@all"),
        ("masteruser", "ops"),
        ("masterauth", "ops-secret"),
    ];
    let fix = Fix::of_layout("m0 m1 r2 | m2 r0 r1", &settings);
    fix.assert_complete(&["add-host", "failover"]);
    assert!(!fix.text.contains("-secret"));
}

#[test]
fn an_open_slot_is_closed() {
    let listing = Layout::parse(SPREAD).listing();
    let target = &listing.lines().nth(2).expect("a master")[..40];
    let listing = listing.replacen("0-5460", &format!("0-5460 [100->-{target}]"), 1);
    Fix::of_listing(&listing).assert_complete(&["close-slots"]);
}

#[test]
fn a_lost_address_is_restored() {
    let healthy = Layout::parse(SPREAD).listing().replace("myself,", "");
    let masters = ["10.0.0.1:7000@17000 ", "10.0.0.2:7002@17002 ", "10.0.0.3:7004@17004 "];
    let mut views = masters.map(|own| healthy.replace(own, &format!("{own}myself,")));
    for (view, lost) in [(1, 2), (2, 1)] {
        views[view] =
            views[view].replace(&format!("{}master", masters[lost]), ":0@0 master,noaddr");
    }
    Fix::of_listing(&views.join("\n")).assert_complete(&["meet", "meet"]);
}

#[test]
fn appendonly_is_said_to_help_only_once_it_is_configured() {
    let fix = Fix::of_project(&project(1, "restart: always"));
    fix.assert_complete(&["set"; 6]);
    fix.assert_says_first("a crash still loses the data");
    fix.assert_says_first("only if the guessed hosts are separate machines");
}

#[test]
fn a_compose_project_gets_new_containers() {
    let fix = Fix::of_project(&project(0, ""));
    fix.assert_complete(&["add-host"; 3]);
    assert!(fix.script().contains("docker run -d --name redis-new-3 "), "{}", fix.text);
}

#[test]
fn a_script_has_the_listed_addresses() {
    for prefix in ["127.0.0.1", "fd00::", "cache-"] {
        let fix = Fix::of_listing(&Layout::parse(SWAP).listing().replace("10.0.0.", prefix));
        fix.assert_complete(&["add-node"]);
        assert!(fix.script().contains(&format!("{prefix}3:7005")), "{}", fix.text);
        assert!(!format!("{}{}", fix.text, fix.json).contains("172."), "{}", fix.text);
    }
}

#[test]
fn a_script_stops_if_the_cluster_has_changed_or_a_command_is_refused() {
    let fix = Fix::of_layout(CROWDED, &[]);
    let mut world = Layout::parse(CROWDED).start();
    let mut changed = world.clone();
    send(&mut changed, 5, "CLUSTER FAILOVER");
    assert_eq!(stop_message(&fix, &mut changed), "Stopped: 10.0.0.2:7002 is not a master");
    send(&mut world, 4, "ACL SETUSER default -cluster|failover");
    assert_eq!(
        stop_message(&fix, &mut world),
        "Stopped: 10.0.0.3:7004 did not accept: cluster failover"
    );
}

#[test]
fn without_a_fix_the_cases_that_remain_are_named() {
    let Fix { json, .. } = Fix::of_layout("m0 r1 | m1 r0", &[]);
    assert_eq!((&json["complete"], &json["script"]), (&json!(false), &Value::Null));
    assert!(json["remaining"].as_array().is_some_and(|ids| ids.contains(&json!("lose:node:7000"))));

    let pods = Layout::parse("m0 | m1 | m2 | r0 | r1 | r2").cluster(&[], &[]);
    let Fix { text, .. } = Fix::of(pods, "new-address");
    assert!(text.contains("No layout helps if all nodes change their addresses"), "{text}");
}
