//! Pasted `INFO` and `CONFIG GET` reach the right servers, and a broken listing starts a cluster that is broken alike.

use crate::pasted_facts::{case, differences, files, healthy, notes, spec};
use slotlab_client_tools::paste::{Listing, stored_gaps};
use slotlab_common::model::message::Flags;
use slotlab_common::model::variables::Variables;
use slotlab_common::model::variables::listed::{ListedLink, ListedServer};
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::{Cluster, Host, Report, start_cluster};

const TIMEOUT: &str = "cluster-node-timeout";

/// A directive's value on each server, if this text follows a healthy listing.
#[track_caller]
fn values(beside: &str, name: &str) -> Vec<String> {
    let text = healthy(1) + beside;
    assert_eq!(Listing::read(&text).pasted.notes, [], "{beside}");
    spec(&files(&text)).servers().filter_map(|(_, server)| server.config.get(name)).collect()
}

fn listed(text: &str) -> Vec<ListedServer> {
    spec(&files(text)).containers.iter().map(ListedServer::of).collect()
}

fn after_half_a_minute(text: &str) -> World {
    let mut world = World::new(&spec(&files(&format!("{TIMEOUT} 2000\n{text}"))), Seed(1));
    world.run_until(world.now() + Millis::from_s(30), &mut ());
    world
}

fn is_up(world: &World) -> bool {
    world.nodes().all(|(_, node)| node.cluster().state_ok())
}

#[test]
fn every_form_of_a_setting_is_read() {
    for form in [
        "save\n\ncluster-node-timeout\n5000\n",
        "save\ncluster-node-timeout\n5000\n",
        "search.threads\n4\ncluster-node-timeout\r\n5000\r\nsave",
        "1) \"save\"\n2) \"\"\n3) \"cluster-node-timeout\"\n4) \"5000\"\n",
        "1# \"save\" => \"\"\n2# \"cluster-node-timeout\" => \"5000\"\n",
        "$ redis-cli -3 config get '*'\nsave \nlogfile \ncluster-node-timeout 5000\n",
        "{\"save\":\"\",\"cluster-node-timeout\":\"5000\"}",
        "\"save\",\"\",\"cluster-node-timeout\",\"5000\"",
        "port 6379\nsave 60 1\nsave \"\"\nCLUSTER-NODE-TIMEOUT 5000\n",
        "a.conf:3:save ''\na.conf:9:cluster-node-timeout 5000\n",
        "redis 7 redis-server --save '' --cluster-node-timeout 5000\n",
    ] {
        assert_eq!(values(form, TIMEOUT), ["5000"; 6], "{form}");
        assert_eq!(values(form, "save"), [""; 6], "{form}");
    }
    assert_eq!(values("save 900 1\nsave 60 5\n", "save"), ["900 1 60 5"; 6]);
    assert_eq!(values("save\n\n900 1\n", "save"), ["900 1"; 6]);
}

/// The files are `INFO everything` and `CONFIG GET *` of real servers, with other paths and ports.
#[test]
fn the_whole_output_of_real_servers_is_read_without_a_caveat() {
    for name in ["redis-7.0", "redis-8.8", "valkey-9.1"] {
        let real =
            std::fs::read_to_string(format!("../../tests/pasted/info-{name}.txt")).expect(name);
        let real = real.replace("connected_slaves:0", "connected_slaves:1").replace('\n', "\r\n");
        assert_eq!(values(&real, "appendonly"), ["yes"; 6]);
        let text = healthy(1) + &real;
        let assumed = stored_gaps::verdict_assumptions(&spec(&files(&text)));
        let names: Vec<&str> = assumed.iter().map(|note| note.args[0].1.as_str()).collect();
        assert_eq!(names, ["appendonly, cluster-node-timeout"], "{name}");
        assert_eq!(differences(&files(&text)), "");
        for server in listed(&text) {
            assert!(
                server.ambiguous.is_empty() && Some(500_000) < server.used_memory,
                "{server:?}"
            );
            assert_eq!(server.keys, Some(1));
        }
    }
}

#[test]
fn a_reply_belongs_to_the_node_that_gave_it() {
    for clue in [
        "10.8.0.5:6379> info\n",
        "$ redis-cli -h 10.8.0.5 info\n",
        "$ redis-cli -u redis://:secret@10.8.0.5:6379/0 info\n",
        "$ ssh me@10.8.0.5 redis-cli info\n",
        "== 10.8.0.5:6379 ==\n",
        "10.8.0.5:6379: # Persistence\n",
        "c-4 1/1 Running 0 3d 10.8.0.5 w\n$ kubectl exec c-4 -- redis-cli info\n",
        "$ redis-cli info\nrole:slave\nmaster_host:10.8.0.2\nmaster_port:6379\n",
        &format!(
            "$ docker exec e redis-cli cluster nodes\n{}$ docker exec e redis-cli info\n",
            healthy(5)
        ),
    ] {
        let text = format!("appendonly yes\n{clue}aof_enabled:0\n");
        assert_eq!(
            values(&text, "appendonly"),
            ["yes", "yes", "yes", "yes", "no", "yes"],
            "{clue}"
        );
    }
}

#[test]
fn a_value_that_is_contradicted_or_only_mentioned_is_not_guessed() {
    for beside in [
        "aof_enabled:1\naof_enabled:0\n",
        "We plan to set appendonly yes soon.\n",
        "10.8.0.1:6379> info\naof_enabled:1\n10.8.0.1:6379> config set appendonly no\nOK\n",
    ] {
        assert_eq!(listed(&(healthy(1) + beside))[0].ambiguous, ["appendonly"], "{beside}");
    }
}

#[test]
fn a_password_that_is_not_shown_matches_and_none_is_repeated() {
    let shown = "requirepass\nhunter \"$2\n10.8.0.5:6379> config get masterauth\nmasterauth\nold\n";
    let right = "hunter \"$2";
    assert_eq!(values(shown, "masterauth"), [right, right, right, right, "old", right]);
    assert!(!notes(&(healthy(1) + shown)).contains("hunter"));
}

#[test]
fn a_supervisor_is_recognised() {
    for (beside, expected) in [
        ("process_supervised:systemd", true),
        ("process_supervised:no", false),
        ("supervised systemd", true),
        ("# supervised systemd", false),
        ("$ kubectl get pods", true),
        ("c-0.c.prod.svc:6379> ping", true),
        ("restart: unless-stopped", true),
        ("Restart=always", true),
        ("CGroup: /system.slice/redis-server.service", true),
        ("systemd[1]: redis.service: Scheduled restart job", true),
        ("[program:redis]", true),
        ("kind: StatefulSet", true),
        ("$ k exec redis-0 -- redis-cli ping", true),
        ("restart_policy:\n  condition: any", true),
        ("unless-stopped", true),
        ("restart: \"no\"", false),
    ] {
        let spec = spec(&files(&(healthy(1) + beside)));
        assert!(
            spec.containers.iter().all(|it| Variables::of(it).is_supervised == expected),
            "{beside}"
        );
    }
}

#[test]
fn a_replica_of_a_failed_master_takes_over_only_if_its_info_allows_that() {
    let failed = healthy(1).replacen(" master ", " master,fail ", 1);
    let with = |seconds: i32| {
        format!("{failed}10.8.0.5:6379> info\nmaster_link_down_since_seconds:{seconds}\n")
    };
    for (text, link, recovers) in [
        (with(3), ListedLink::DownFor(3), true),
        (with(900), ListedLink::DownFor(900), false),
        (with(-1), ListedLink::NeverUp, false),
        (failed.clone(), ListedLink::Unexplained, false),
        (
            failed.replace("10.8.0.2:6379@16379 master", ":0@0 master,noaddr"),
            ListedLink::Unexplained,
            false,
        ),
        (
            healthy(1).replacen("2 connected", "2 disconnected", 1),
            ListedLink::AssumedDownFor(0),
            true,
        ),
    ] {
        assert_eq!(listed(&text).iter().find_map(|it| it.link), Some(link));
        assert_eq!(notes(&text).contains("does not show why"), link == ListedLink::Unexplained);
        let world = after_half_a_minute(&text);
        assert_eq!((world.nodes().count(), is_up(&world)), (5, recovers), "{text}");
    }
}

#[test]
fn without_a_majority_no_takeover_is_promised() {
    let text = case("two-masters-one-down");
    let said = notes(&text);
    assert!(
        said.contains("no majority")
            && !said.contains("takes over")
            && !said.contains("marked fail"),
        "{said}"
    );
    assert!(!is_up(&after_half_a_minute(&text)));
}

#[test]
fn an_address_that_the_only_view_has_lost_stays_lost() {
    let text = healthy(1).replace("10.8.0.2:6379@16379 master", ":0@0 master,noaddr");
    let world = after_half_a_minute(&text);
    let (_, asked) = world.nodes().next().expect("it runs");
    assert!(asked.cluster().peers().any(|(_, peer)| peer.flags().has(Flags::NOADDR)));
}

#[test]
fn nodes_that_answer_at_other_addresses_have_moved() {
    let unknown = case("all-suspected");
    assert!(listed(&unknown).iter().all(|it| it.is_cut_off && !it.has_moved));
    let text =
        unknown.replace("kubectl exec cache-", "redis-cli -h 10.9.0.").replace("-- redis-cli ", "");
    assert!(listed(&text).iter().all(|it| it.has_moved && !it.is_cut_off));
    assert_eq!(spec(&files(&text)).containers[0].listed_address(), Some(("10.9.0.1", 6379)));
}

#[test]
fn a_left_over_entry_is_dead_even_if_only_some_views_have_it() {
    for role in [format!("slave,noaddr {:040x}", 1), "master,fail?,noaddr -".into()] {
        let text =
            format!("{}{:040x} :0@0 {role} 1 1 0 disconnected\n{}", healthy(1), 7, healthy(2));
        assert_eq!(differences(&files(&text)), "");
        assert!(notes(&text).contains("assumed to be dead"));
    }
}

#[test]
fn a_supervised_host_adds_crash_cases() {
    let files = files(&healthy(1));
    let lab = files.get("lab.json").expect("a file").replacen(
        "\"services\"",
        "\"supervised\": true, \"services\"",
        1,
    );
    let files = files.with("lab.json", lab);
    let spec = spec(&files);
    let cluster = Cluster::capture(&start_cluster(&spec, None), &Host::of_project(&spec, &files));
    let report = Report::new(cluster.expect("it is up"), 0..1, false).expect("a report");
    assert_eq!(report.cases().filter(|(case, _)| case.id().starts_with("crash")).count(), 1);
}
