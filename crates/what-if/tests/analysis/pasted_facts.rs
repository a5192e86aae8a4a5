//! Tests what a lab made from a pasted listing preserves: addresses, hosts, the version, and which details are only
//! guessed.

use slotlab_client_tools::compose::{self, Files, labs};
use slotlab_client_tools::paste::{Listing, Summary};
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Profile, Spec};
use slotlab_what_if::analysis::Placement::{self, EntryNode, Known, OneProject, OwnAddress};
use slotlab_what_if::analysis::{Host, check_listing, start_cluster};
use std::fs;

/// A file of `tests/cases/what-if`, or a folder of `tests/cases/pasted`.
pub(crate) fn case(name: &str) -> String {
    fs::read_to_string(format!("../../tests/cases/what-if/{name}"))
        .or_else(|_| fs::read_to_string(format!("../../tests/cases/pasted/{name}/state.txt")))
        .expect(name)
}

pub(crate) fn files(text: &str) -> Files {
    Listing::read(text).project(Lang::En).files.expect("a project")
}

pub(crate) fn spec(files: &Files) -> Spec {
    let reading = compose::read(files);
    let errors = reading.diagnostics.iter().filter(|it| it.severity() == compose::Severity::Error);
    assert_eq!(errors.map(|it| it.localize(Lang::En).description).collect::<Vec<_>>(), [""; 0]);
    reading.spec.expect("a spec")
}

pub(crate) fn notes(text: &str) -> String {
    Listing::read(text)
        .project(Lang::En)
        .notes
        .iter()
        .map(|it| it.message(Lang::En) + "\n")
        .collect()
}

fn hosts(files: &Files) -> Vec<Host> {
    Host::of_project(&spec(files), files)
}

fn summary(hosts: &[Host]) -> Vec<(&str, usize, Placement)> {
    hosts.iter().map(|host| (&*host.name, host.servers.len(), host.placement)).collect()
}

fn placements(files: &Files) -> Vec<Placement> {
    hosts(files).iter().map(|host| host.placement).collect()
}

pub(crate) fn differences(files: &Files) -> String {
    check_listing(&start_cluster(&spec(files), None))
        .err()
        .map(|it| it.to_string())
        .unwrap_or_default()
}

/// A `CLUSTER NODES` listing of three masters followed by their replicas. Node `n`, from 1, is at `address(n)`, and
/// node `me` is `myself`.
fn view(count: usize, me: usize, address: impl Fn(usize) -> String) -> String {
    let line = |n: usize| {
        let (shard, myself) = ((n - 1) % 3 + 1, if n == me { "myself," } else { "" });
        let slots = ["0-5460", "5461-10922", "10923-16383"].get(n - 1).unwrap_or(&"");
        let role = if n <= 3 { "master -".into() } else { format!("slave {shard:040x}") };
        format!("{n:040x} {} {myself}{role} 0 0 {shard} connected {slots}\n", address(n))
    };
    (1..=count).map(line).collect()
}

pub(crate) fn healthy(me: usize) -> String {
    view(6, me, |n| format!("10.8.0.{n}:6379@16379"))
}

#[test]
fn a_listing_that_can_be_reproduced_has_no_differences() {
    let names = "open-slot-6.txt open-slot-32.txt uneven.txt uncovered.txt entry-localhost entry-loopback \
        pod-table lost-address lone-nodes empty-shard bold-line wrapped long-names short-ids tls-port";
    let further = [
        healthy(1) + &format!("{:040x} 10.8.0.7:6379@16379 master,fail - 1 1 0 disconnected", 7),
        healthy(1) + &format!("{:040x} :0@0 slave,fail,noaddr - 1 1 0 disconnected", 7),
        healthy(1) + &format!("{:040x} 10.8.0.2:6379@16379 handshake - 1 0 0 disconnected", 7),
        healthy(1) + "All of them are connected\ncluster_state:ok\ncluster_known_nodes:6\n",
        healthy(1).replace("10.8.0.1:", "10.8.0.3:") + &healthy(2),
        healthy(1).replace("0-5460", "**0-5460**").replace("myself,master", "_myself,master_"),
        case("entry-localhost").replace("localhost", "::1"),
        view(6, 1, |n| format!("{}:700{n}", if n == 1 { "localhost" } else { "127.0.0.1" })),
        view(6, 1, |n| format!("${{IP'{n}}}:6379")),
    ];
    for text in names.split_whitespace().map(case).chain(further) {
        assert_eq!(differences(&files(&text)), "", "{text}");
    }
}

#[test]
fn unreproducible_state_is_reported_with_the_users_addresses() {
    let changed = |from: &str, to: &str| healthy(1).replacen(from, to, 1);
    let suspected = changed(" master ", " master,fail? ");
    let handshake = format!("{:040x} 10.8.0.7:6379@16379 handshake - 1 0 0 disconnected", 7);
    for (text, expected) in [
        (case("all-suspected"), "cannot reach them: 10.8.0.1:6379, 10.8.0.2:6379"),
        (case("loading-replica.json"), "not in sync (127.0.0.12:6380 loading)"),
        (healthy(1) + &case("loading-replica.json"), "not in sync"),
        (healthy(1) + "# Replication\r\nmaster_link_status:down\r\n", "not in sync"),
        (healthy(1) + "slave0:ip=10.8.0.4,port=6379,state=wait_bgsave", "not in sync"),
        (healthy(1) + "cluster_state:fail", "shows cluster_state:fail"),
        (healthy(1) + "cluster_known_nodes:8", "lacks some"),
        (healthy(1) + "redis_version:7.4.1\nvalkey_version:9.0.0", "different versions"),
        (healthy(1) + &handshake, "handshake with 10.8.0.7:6379"),
        (healthy(1) + "...", "(lines: 7)"),
        (suspected.clone() + &healthy(2), "cannot reach them: 10.8.0.2:6379."),
        (suspected, "link to it may be: 10.8.0.2:6379."),
        (changed("2 connected", "2 disconnected"), "link to it may be: 10.8.0.2:6379."),
        (changed("10.8.0.2:6379@16379 master", ":0@0 master,noaddr"), "missing (noaddr)"),
        (changed("10.8.0.2:", "10.8.0.3:"), "used by another node"),
        (changed("10.8.0.5:6379", "10.8.0.5:port"), "(lines: 5)"),
        (changed(" 2 connected 5461-10922", ""), "(lines: 2)"),
        (changed("slave 0", "slave f"), "the master of 10.8.0.4:6379"),
        (changed("0-5460", "0-5461"), "disagree"),
        (changed("0-5460", "0-5459") + &healthy(2), "roles or slots (10.8.0.1:6379)"),
        (case("pod-table").replacen("Running", "CrashLoopBackOff", 1), "10.8.0.9:6379 as up"),
        (case("entry-localhost") + "[ERR] Nodes don't agree about configuration!", "disagree"),
        (case("entry-localhost") + "Could not connect to Redis at 10.8.0.7:6379: x", "10.8.0.7"),
        (
            case("entry-localhost")
                + "[WARNING] Node 10.8.0.2:6379 has slots in importing state 7.",
            "(7)",
        ),
    ] {
        let said = differences(&files(&text));
        assert!(said.contains(expected), "{expected}: {said}\n{text}");
    }
}

#[test]
fn a_copy_that_changes_by_itself_differs_from_its_listing() {
    for (name, setting, expected) in [
        ("uneven.txt", "cluster-allow-replica-migration yes", "The role or master of 127.0.0.1"),
        ("healthy.txt", "requirepass example", "cannot sync"),
    ] {
        let files =
            files(&case(name)).with("redis.conf", format!("cluster-enabled yes\n{setting}\n"));
        let mut world = start_cluster(&compose::read(&files).spec.expect("a spec"), None);
        world.run_until(world.now() + slotlab_common::primitives::Millis::from_s(20), &mut ());
        let said = check_listing(&world).err().map(|it| it.to_string()).unwrap_or_default();
        assert!(said.contains(expected), "{name}: {said}");
    }
}

#[test]
fn a_master_that_only_one_view_has_lost_is_running_and_has_its_replica() {
    let all = case("lost-address");
    let first = all.split("\n\n").next().expect("a view");
    let suspected = healthy(1).replacen(" master ", " master,fail? ", 1) + &healthy(3);
    for text in [&all, first, &suspected] {
        let world = start_cluster(&spec(&files(text)), None);
        assert_eq!(world.nodes().filter(|(_, it)| it.cluster().state_ok()).count(), 6);
        assert_eq!(world.nodes().filter(|(_, it)| it.replication().link_is_up()).count(), 3);
        assert!(!notes(text).contains("stale"));
    }
}

#[test]
fn every_node_that_answers_is_counted_and_has_not_failed() {
    for name in ["lone-nodes", "all-suspected"] {
        let summary = Summary::of(&Listing::read(&case(name)).pasted).expect("a cluster");
        assert_eq!((summary.nodes, summary.failed.len()), (6, 0), "{name}");
    }
}

#[test]
fn a_spec_without_its_files_keeps_guesses_as_guesses() {
    let mut spec = spec(&files(&case("pods.txt")));
    let variables = [("SLOTLAB_HOST", "a"), ("SLOTLAB_PLACEMENT", EntryNode.name())];
    spec.containers[0].variables.extend(variables.map(|(name, value)| (name.into(), value.into())));
    let hosts = Host::of_project(&spec, &Files::new());
    assert_eq!(summary(&hosts)[..2], [("a", 1, EntryNode), ("10.244.1.6", 1, OwnAddress)]);
}

#[test]
fn a_lab_saved_without_listed_addresses_keeps_its_names_and_has_guessed_hosts() {
    let mut older = Files::new();
    for (path, text) in files(&case("pods.txt")).iter() {
        older.insert(path, text.replace("SLOTLAB_ADDRESS", "OTHER").replace("placement", "other"));
    }
    assert_eq!(placements(&older), [OwnAddress; 6]);
    let error = Host::declare(hosts(&older), &spec(&older), &["a=b".into()], &[], Lang::En);
    assert!(error.expect_err("no such node").contains("are 10.244.1.5, 10.244.1.6"));
}

#[test]
fn addresses_that_must_move_share_one_diagnostic() {
    let text = view(6, 1, |n| format!("fd00::{n}:6379@16379"));
    assert_eq!(notes(&text).lines().count(), 1);
    assert_eq!(spec(&files(&text)).containers[0].listed_address(), Some(("fd00::1", 6379)));
}

#[test]
fn an_address_is_a_known_host_only_where_nodes_share_addresses() {
    let of = |text: &str| placements(&files(text));
    assert_eq!(of(&case("healthy.txt")), [Known; 3]);
    assert_eq!(of(&case("uneven.txt")), [Known; 3]);
    assert_eq!(of(&case("pods.txt")), [OwnAddress; 6]);
    assert_eq!(of(&case("long-names")), [OwnAddress; 6]);
    assert_eq!(of(&view(6, 1, |_| "x.x.x.x:6379".into())), [OwnAddress; 6]);
    assert_eq!(of(&view(6, 1, |n| format!("x.x.x.x:700{n}"))), [OwnAddress]);
    assert_eq!(of(&view(6, 1, |n| format!("127.0.0.1:700{n}"))), [Known]);
    assert_eq!(of(&view(120, 1, |n| format!("10.8.0.{}:{}", n % 60 + 2, 7000 + n))), [Known; 60]);
    for entry in ["127.0.0.1", "localhost", "cache.example"] {
        let hosts = hosts(&files(&case("entry-loopback").replace("127.0.0.1", entry)));
        assert!(summary(&hosts).contains(&(entry, 1, EntryNode)), "{hosts:?}");
    }
}

#[test]
fn a_table_of_pods_gives_the_hosts() {
    let text = case("pod-table");
    let (table, listing) = text.split_at(text.find("$ kubectl exec").expect("a command"));
    let workers = [("worker-0", 2, Known), ("worker-1", 2, Known), ("worker-2", 2, Known)];
    let others = "job-1 0/1 Completed 0 9d 10.8.1.9 worker-7 <none> <none>\n\
        test cache-1 1/1 Running 0 9d 10.9.9.9 worker-8 <none> <none>\n\
        web 0/1 Pending 0 1s <none> <none> <none> <none>\n";
    let all_namespaces =
        table.replace("NAME ", "NAMESPACE NAME ").replace("cache-", "prod cache-") + others;
    let custom: String = (0..6).map(|n| format!("worker-{} 10.8.{n}.9\n", n % 3)).collect();
    for text in [
        text.replace('\n', "\r\n"),
        format!("{listing}{}", table.replace("0          3d", "2 (3d ago) 9d")),
        format!("{all_namespaces}{listing}"),
        format!("NODE IP\n{custom}{listing}"),
        all_namespaces.clone() + &view(6, 1, |n| format!("cache-{}.cache.prod.svc:6379", n - 1)),
        table.to_owned() + &view(6, 1, |n| format!("10.7.0.{n}:6379@16379,cache-{}", n - 1)),
        text.replace("10.8.0.9:", ":"),
    ] {
        assert_eq!(summary(&hosts(&files(&text))), workers, "{text}");
        assert_eq!(Listing::read(&text).pasted.notes, [], "{text}");
    }
    let mut joined = Listing::read(table);
    joined.join(Listing::read(listing));
    assert_eq!(summary(&hosts(&joined.project(Lang::En).files.expect("a project"))), workers);
    let partial = text.replace("10.8.5.9 ", "10.8.6.9 ");
    assert_eq!(summary(&hosts(&files(&partial)))[3], ("10.8.5.9", 1, OwnAddress));
    assert!(notes(&partial).contains("no unique match for 10.8.5.9:6379"));
}

#[test]
fn containers_of_a_project_are_guessed_hosts_unless_they_are_declared_or_announce_one_address() {
    let project = |option: &str| {
        let service =
            |n| format!("  r{n}: {{image: redis, command: redis-server --port 700{n} {option}}}\n");
        let services: String = (1..=3).map(service).collect();
        Files::new().with("compose.yaml", format!("services:\n{services}"))
    };
    assert_eq!(placements(&project("")), [OneProject; 3]);
    assert_eq!(placements(&project("--cluster-announce-ip 192.168.1.20")), [Known]);
    assert_eq!(placements(&labs::find("three-hosts").expect("a lab").files()), [Known; 3]);
}

#[test]
fn flags_declare_hosts_and_zones() {
    let files = files(&case("entry-loopback"));
    let declare = |host_flags: &str, zone_flags: &str| {
        let split = |text: &str| text.split_whitespace().map(String::from).collect::<Vec<_>>();
        Host::declare(
            hosts(&files),
            &spec(&files),
            &split(host_flags),
            &split(zone_flags),
            Lang::En,
        )
    };
    let merged = declare("10.8.0.1=127.0.0.1", "").expect("valid");
    assert_eq!(
        summary(&merged),
        [("10.8.0.1", 2, Known), ("10.8.0.2", 2, Known), ("10.8.0.3", 2, Known)]
    );
    let named = declare("a=127.0.0.1:6379,redis-10-8-0-1 a=10.8.0.2", "z=a").expect("valid");
    assert_eq!(summary(&named), [("10.8.0.3", 2, Known), ("a", 4, Known)]);
    assert_eq!(named[1].zone, "z");
    for (host_flags, zone_flags, expected) in [
        ("a", "", "--host a: expected NAME=NODE,NODE"),
        ("a=10.8.0.9", "", "no node or host \"10.8.0.9\"; the nodes are 10.8.0.1, 10.8.0.2:6379"),
        ("a=6380", "", "several nodes have port 6380"),
        ("a=10.8.0.2 b=10.8.0.2:6380", "", "10.8.0.2:6380 is already on a"),
        ("", "y=10.8.0.2 z=10.8.0.2", "host 10.8.0.2 is in two zones: y, z"),
        ("", "z=a", "there is no host \"a\""),
    ] {
        let error = declare(host_flags, zone_flags).expect_err(expected);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn the_version_that_a_text_shows_is_simulated_and_named() {
    for (shown, profile) in [
        ("# Server\r\nredis_version:7.2.5\r\n", Profile::Redis74),
        ("redis_version:7.2.4\nserver_name:valkey\nvalkey_version:8.1.1\n", Profile::Valkey91),
        ("$ valkey-cli cluster nodes\n", Profile::Valkey91),
        ("$ valkey-cli info\nredis_version:8.0.2\n", Profile::Redis88),
    ] {
        let text = shown.to_owned() + &case("open-slot-6.txt");
        assert_eq!(spec(&files(&text)).profiles(), [profile], "{shown}");
        assert!(notes(&text).contains(&format!("simulated as {profile}")));
        assert_eq!(differences(&files(&text)), "");
    }
}

#[test]
fn ipv4_addresses_stay_and_an_added_server_is_not_listed() {
    for name in ["first-address", "several-ranges"] {
        let mut spec = spec(&files(&case(name)));
        for (ix, _) in spec.servers() {
            let (host, _) = spec.container(ix).and_then(|it| it.listed_address()).expect("listed");
            assert_eq!(spec.address_of(ix), host.parse().ok());
        }
        let added = spec.add_server_like(Default::default()).expect("a free address");
        assert_eq!(spec.container(added).and_then(|it| it.listed_address()), None);
    }
}
