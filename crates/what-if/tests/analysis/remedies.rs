//! Remedies are judged by what clients can read and write after applying them.

use slotlab_client_tools::compose::{self, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx as Ix;
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::{Millis, Reply, Rng, Seed, Slot, Time};
use slotlab_engine::sim::access::reseed;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::{Action, ContainerState, Place, PlaceSet, World};
use slotlab_what_if::analysis::remedy::{Recovery, Remedies, Remedy, Shell, Source, Step};
use slotlab_what_if::analysis::start_cluster;

const PASSWORD: &str = "s3cret";
const KEYS: u32 = 30;
const SHELL: Shell<'_> =
    Shell { address: &|ix| (format!("10.0.0.{}", ix.0 + 1), 6379), container: &|_| None };

fn name(ix: Ix) -> String {
    (7001 + ix.0).to_string()
}

fn config() -> Config {
    let cluster_node_timeout = Millis::from_s(5);
    Config { cluster_enabled: true, cluster_node_timeout, save: Vec::new(), ..Config::default() }
}

fn cluster(masters: u16, replicas: u16, config: &Config, keys: u32) -> World {
    let mut world =
        World::ready(Time::from_unix_s(1_700_000_000), masters, replicas, config, Seed(1));
    wait(&mut world, 10);
    for key in 1..=keys {
        request(&mut world, &format!("SET user:{key} 1")).expect("it serves");
    }
    wait(&mut world, 2);
    world
}

fn wait(world: &mut World, seconds: u64) {
    world.run_until(world.now() + Millis::from_s(seconds), &mut ());
}

fn kill(world: &mut World, nodes: &[u16], seconds: u64) {
    nodes.iter().for_each(|ix| _ = world.apply(&Action::Kill(Ix(*ix)), &mut ()));
    wait(world, seconds);
}

/// The last reply, if a client on the host can reach the node.
fn send(world: &mut World, ix: Ix, commands: &[&str]) -> Option<Reply> {
    let is_cut = world.rules().any(|rule| rule.from.has(Place::Container(ix)));
    let has_password = world.node(ix)?.config().requirepass.is_some();
    if is_cut || world.state(ix) == ContainerState::Paused {
        return None;
    }
    let client = world.open(ix);
    let mut reply =
        has_password.then(|| world.call(client, &*format!("AUTH {PASSWORD}"))).flatten();
    for command in commands {
        reply = world.call(client, *command);
    }
    world.close_direct(client);
    reply
}

/// Follows redirections from each node in turn, until a reply is no error.
fn request(world: &mut World, command: &str) -> Option<Reply> {
    world.container_ixs().find_map(|ix| {
        let mut reply = send(world, ix, &[command])?;
        for _ in 0..4 {
            let Some(error) = reply.as_error() else { return Some(reply) };
            let port: u16 = error.rsplit_once(':')?.1.parse().ok()?;
            let first = if error.starts_with("ASK") { "ASKING" } else { "PING" };
            reply = send(world, Ix(port.checked_sub(7001)?), &[first, command])?;
        }
        None
    })
}

fn apply(mut world: World, remedy: &Remedy) -> World {
    let start = world.now();
    for (offset, action) in remedy.actions() {
        world.run_until(start + *offset, &mut ());
        world.apply(action, &mut ()).expect("it is possible");
    }
    world.run_until(start + remedy.outcome.as_ref().expect("tried").duration, &mut ());
    world
}

/// Applies a remedy under another seed. Returns what clients see, if that is not what it stated.
fn contradiction(before: &World, remedy: &Remedy, keys: u32) -> Option<String> {
    let mut world = before.clone();
    reseed(&mut world, Seed(1000));
    let world = &mut apply(world, remedy);
    let (mut missing, mut written) = (0, 0);
    for key in 1..=keys {
        missing += u32::from(request(world, &format!("GET user:{key}")) == Some(Reply::Nil));
        written += u32::from(request(world, &format!("SET user:{key} 2")).is_some());
    }
    let outcome = remedy.outcome.as_ref().expect("tried");
    let (fewest, most) = outcome.lost_keys.expect("a count");
    let lost = missing.saturating_sub(KeyCensus::of(before).total().lost);
    let holds = match outcome.service {
        Recovery::Restored { .. } => written == keys && (fewest..=most).contains(&lost),
        Recovery::Partial { slots } => 0 < written && (written < keys || 16_380 < slots),
        Recovery::Down => written == 0,
        Recovery::Uncertain { .. } => true,
    };
    (!holds).then(|| format!("{:?}: {written} written, {lost} lost", remedy.steps))
}

fn text(remedies: &Remedies) -> String {
    let korean = remedies.text(Lang::Ko, &name, Some(&SHELL));
    let english = remedies.text(Lang::En, &name, Some(&SHELL));
    let json = remedies.json(Lang::En, &name, &SHELL).to_string();
    for text in [&korean, &english, &json] {
        assert!(["remedy-", "{$", PASSWORD].iter().all(|it| !text.contains(it)), "{text}");
    }
    english
}

fn rows(remedies: &Remedies) -> Vec<String> {
    let row = |it: &Remedy| format!("{}: {}", it.title(Lang::En, &name), it.label(Lang::En));
    remedies.list().iter().map(row).collect()
}

/// The first row begins as given, the text has the others, and every result holds.
#[track_caller]
fn check(world: &World, first: &str, others: &[&str]) {
    let remedies = Remedies::run_all(world, Source::Simulation);
    let text = text(&remedies);
    assert!(
        rows(&remedies)[0].starts_with(first) && others.iter().all(|it| text.contains(it)),
        "{text}"
    );
    for remedy in remedies.list() {
        assert_eq!(contradiction(world, remedy, KEYS), None, "{text}");
    }
}

/// Moves `user:1` to another master, and leaves its slot open.
fn open_slot(world: &mut World) -> Option<Reply> {
    let (slot, service) = (Slot::of(b"user:1"), world.availability());
    let source = service.of(slot).owner?;
    let target = service.owners().into_iter().find(|ix| *ix != source)?;
    let (source_id, target_id) = (world.node_id(source)?, world.node_id(target)?);
    send(world, target, &[&format!("CLUSTER SETSLOT {slot} IMPORTING {source_id}")])?;
    let migrate = format!("MIGRATE 127.0.0.1 {} user:1 0 1000", name(target));
    send(world, source, &[&format!("CLUSTER SETSLOT {slot} MIGRATING {target_id}"), &migrate])
}

fn two_masters_dead(keys: u32) -> World {
    let mut world = cluster(3, 3, &config(), keys);
    kill(&mut world, &[0, 1], 75);
    world
}

#[test]
fn a_healthy_cluster_has_no_remedies() {
    let remedies = Remedies::new(&cluster(3, 3, &config(), 0), Source::Simulation);
    assert!(remedies.is_done() && remedies.list().is_empty());
}

#[test]
fn without_a_majority_or_files_only_takeover_keeps_the_keys() {
    let remedies = Remedies::run_all(&two_masters_dead(300), Source::Simulation);
    let expected = [
        "Promote both without a vote: Works",
        "Start both masters: Loses 196 keys",
        "Start 7001 only: Still down",
        "Force an election, or wait: Still down",
    ];
    assert_eq!(rows(&remedies), expected);
    let text: String = remedies.list().iter().map(|it| it.detail(Lang::En, &name)).collect();
    for part in [
        "All 300 keys",
        "really gone",
        "return empty",
        "too old",
        "95 keys of 7001",
        "needs 2 votes",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert_eq!(remedies.list()[1].summary(Lang::En), "Cluster ok, with 104 keys");
}

#[test]
fn slices_change_no_result_and_applying_gives_the_first_copy() {
    let world = two_masters_dead(KEYS);
    let (mut sliced, mut slices) = (Remedies::new(&world, Source::Simulation), 0);
    assert_eq!(sliced.list()[0].label(Lang::En), "Trying…");
    while !sliced.is_done() {
        sliced.advance(100);
        slices += 1;
    }
    assert!((200..3000).contains(&slices), "{slices}");
    assert_eq!(text(&sliced), text(&Remedies::run_all(&world, Source::Simulation)));
    for remedy in sliced.list() {
        let (after, outcome) =
            (apply(world.clone(), remedy), remedy.outcome.as_ref().expect("tried"));
        assert_eq!(after.availability(), outcome.slots);
        assert_eq!(KeyCensus::of(&after).slots().collect::<Vec<_>>(), outcome.keys);
    }
}

#[test]
fn another_seed_continues_differently() {
    let world = cluster(3, 3, &config(), 0);
    let next_event = |seed| {
        let mut world = world.clone();
        reseed(&mut world, Seed(seed));
        wait(&mut world, 5);
        world.next_event_time()
    };
    assert!(next_event(1) == next_event(1) && next_event(1) != next_event(2));
}

#[test]
fn restarting_during_a_failover_is_a_race() {
    let mut world = cluster(3, 3, &config(), KEYS);
    kill(&mut world, &[0], 5);
    check(&world, "Wait: Works", &["Start 7001: Uncertain"]);
}

#[test]
fn keys_left_on_a_forgotten_master_count_as_lost() {
    let mut world = cluster(3, 0, &Config { appendonly: true, ..config() }, KEYS);
    kill(&mut world, &[0], 20);
    check(
        &world,
        "Start 7001: Works",
        &["reassign the slots: Loses", "remaining slots: Partly down"],
    );
}

#[test]
fn settings_that_block_a_failover_and_then_writes_are_changed_in_turn() {
    let config = Config { replica_no_failover: true, min_replicas_to_write: 1, ..config() };
    let mut world = cluster(3, 3, &config, KEYS);
    kill(&mut world, &[0], 15);
    check(&world, "Allow failover on 7004, then start 7001: Works", &["sleep "]);
}

#[test]
fn a_wrong_password_is_corrected_and_never_printed() {
    let mut world = cluster(3, 3, &Config { requirepass: Some(PASSWORD.into()), ..config() }, KEYS);
    send(&mut world, Ix(0), &["CONFIG SET min-replicas-to-write 1"]);
    wait(&mut world, 10);
    let line = "redis-cli -h 10.0.0.4 -p 6379 CONFIG SET masterauth \"$REDISCLI_AUTH\"";
    check(&world, "Correct masterauth", &[line, ": Works"]);
}

#[test]
fn open_and_uncovered_slots_are_repaired_with_their_keys() {
    let mut open = cluster(3, 3, &config(), KEYS);
    let mut uncovered = open.clone();
    open_slot(&mut open);
    wait(&mut open, 30);
    check(
        &open,
        "Run redis-cli --cluster fix: Works",
        &["moving keys: Loses 1 key", "Wait: Not fixed"],
    );
    (0..6).for_each(|ix| _ = send(&mut uncovered, Ix(ix), &["CLUSTER DELSLOTSRANGE 6000 9000"]));
    wait(&mut uncovered, 10);
    let line = "-h 10.0.0.2 -p 6379 CLUSTER ADDSLOTSRANGE 6000 9000";
    check(&uncovered, "Assign the uncovered slots: Works", &[line]);
}

#[test]
fn nodes_at_new_addresses_meet_again() {
    let mut world = cluster(3, 3, &Config { appendonly: true, ..config() }, KEYS);
    let all: Vec<Ix> = world.container_ixs().collect();
    world.apply(&Action::new_address(&all, true), &mut ()).expect("there are addresses");
    wait(&mut world, 40);
    check(&world, "Reconnect", &["MEET: Works", "CLUSTER MEET 10.0.0.2 6379"]);
}

#[test]
fn a_wrong_announced_address_is_cleared() {
    let mut world = cluster(3, 0, &config(), KEYS);
    send(&mut world, Ix(0), &["CONFIG SET cluster-announce-bus-port 1"]);
    wait(&mut world, 30);
    check(&world, "Clear the announced address of 7001", &[": Works"]);
}

#[test]
fn the_users_of_a_shared_network_restart_after_its_owner() {
    let spec = compose::read(&labs::find("tutorial-6").expect("built in").files()).spec;
    let mut world = start_cluster(&spec.expect("it has servers"), None);
    kill(&mut world, &[0], 30);
    let remedies = Remedies::run_all(&world, Source::Simulation);
    let best = remedies.best().unwrap_or_else(|| panic!("{}", text(&remedies)));
    assert!(matches!(best.steps[..], [Step::Start(_), Step::Restart(_)]), "{:?}", best.steps);
    assert_eq!(apply(world, best).availability().served(), 16384);
}

#[test]
fn a_title_names_the_owner_of_a_network_that_is_started_too() {
    let spec = compose::read(&labs::find("tutorial-6").expect("built in").files()).spec;
    let mut world = start_cluster(&spec.expect("it has servers"), None);
    wait(&mut world, 10);
    // With the only replica of 7001 as a master, no remedy needs 7001 itself.
    let is_replica_of_7001 = |ix: &Ix| {
        let role = send(&mut world.clone(), *ix, &["ROLE"]);
        matches!(role, Some(Reply::Array(items)) if items.get(2) == Some(&Reply::Int(7001)))
    };
    let replica = (3..6).map(Ix).find(is_replica_of_7001).expect("it has one");
    send(&mut world, replica, &["CLUSTER FAILOVER TAKEOVER"]);
    wait(&mut world, 10);
    kill(&mut world, &[1, 2, 3, 4, 5, 0], 5);
    let rows = rows(&Remedies::run_all(&world, Source::Simulation));
    let title = "Start 7001, then start all 3 stopped masters";
    assert!(rows.iter().any(|it| it.starts_with(title)), "{rows:?}");
}

#[test]
fn a_listing_gets_assumptions_and_no_key_count() {
    let remedies = Remedies::run_all(&two_masters_dead(0), Source::Listing);
    let expected =
        ["Promote both without a vote: Works on the copy", "Start both masters: May lose data"];
    assert_eq!(rows(&remedies)[..2], expected);
    let (text, json) = (text(&remedies), remedies.json(Lang::En, &name, &SHELL));
    assert!(["only cut off", "in sync", "AOF"].iter().all(|it| text.contains(it)), "{text}");
    assert!(!text.contains(" keys") && json[0]["lost_keys"].is_null(), "{text}");
    assert_eq!(json[1]["lost_shards"].to_string(), r#"["7001","7002"]"#);
    assert_eq!(json[0]["commands"][0], "redis-cli -h 10.0.0.4 -p 6379 CLUSTER FAILOVER TAKEOVER");
}

#[test]
fn a_listed_replica_that_a_majority_has_not_elected_may_lack_data() {
    let mut world = cluster(3, 3, &config(), 0);
    let cut = Action::partition(PlaceSet::of([Ix(0)]), PlaceSet::of([Ix(3)]), true);
    world.apply(&cut, &mut ()).expect("a rule");
    wait(&mut world, 140);
    kill(&mut world, &[0], 20);
    world.apply(&Action::Heal, &mut ()).expect("it is possible");
    let remedies = Remedies::run_all(&world, Source::Listing);
    assert_eq!(rows(&remedies)[0], "Force an election for 7004: May lose data");
    assert!(!remedies.list().iter().any(Remedy::works), "{}", text(&remedies));
}

#[test]
fn a_name_never_becomes_a_command() {
    let remedies = Remedies::new(&two_masters_dead(0), Source::Listing);
    let shell = Shell { address: &|_| ("a; b".into(), 1), ..SHELL };
    let lines = |nth: usize| remedies.list()[nth].commands(Lang::En, &|_| "a\nb".into(), &shell);
    assert_eq!(lines(0)[0], "redis-cli -h 'a; b' -p 1 CLUSTER FAILOVER TAKEOVER");
    assert_eq!(lines(1)[0], "# Start the server a b.");
}

fn broken_at_random(seed: u64) -> World {
    let mut rng = Rng::new(Seed(seed), 0);
    let masters = [2, 3, 3, 5][rng.below(4) as usize];
    let replicas = masters * [0, 1, 1, 1, 2][rng.below(5) as usize];
    let config = Config {
        cluster_node_timeout: Millis::from_s([2, 5, 15][rng.below(3) as usize]),
        appendonly: rng.below(2) == 0,
        replica_no_failover: rng.below(5) == 0,
        require_full_coverage: rng.below(5) != 0,
        min_replicas_to_write: u32::from(0 < replicas && rng.below(5) == 0),
        ..config().with_profile(Profile::ALL[rng.below(4) as usize])
    };
    let mut world = cluster(masters, replicas, &config, KEYS);
    reseed(&mut world, Seed(seed));
    for _ in 0..2 + rng.below(3) {
        let among = if rng.below(3) == 0 { masters + replicas } else { masters };
        let ix = Ix(rng.below(among.into()) as u16);
        let isolate = Action::partition(PlaceSet::of([ix]), PlaceSet::all_but([ix]), true);
        match rng.below(10) {
            0 => _ = world.apply(&Action::Pause(ix), &mut ()),
            1 => _ = world.apply(&isolate, &mut ()),
            2 => _ = world.apply(&Action::Restart(ix), &mut ()),
            3 => _ = open_slot(&mut world),
            4 => _ = world.apply(&Action::new_address(&[ix], rng.below(2) == 0), &mut ()),
            _ => kill(&mut world, &[ix.0], 0),
        }
        wait(&mut world, rng.below(2) * rng.below(8));
    }
    world.run_until(world.now() + Millis(rng.below(90_000)), &mut ());
    world
}

#[test]
fn a_stated_result_follows_under_another_seed() {
    let seeds = crate::seeds::count(12);
    let (mut wrong, mut tried, mut uncertain) = (Vec::new(), 0, 0);
    for seed in 0..seeds {
        let world = broken_at_random(seed);
        let remedies = Remedies::run_all(&world, Source::Simulation);
        let text = text(&remedies);
        for remedy in remedies.list() {
            tried += 1;
            uncertain += u64::from(remedy.label(Lang::En) == "Uncertain");
            let seen = contradiction(&world, remedy, KEYS);
            wrong.extend(seen.map(|seen| format!("seed {seed}: {seen}\n{text}")));
        }
    }
    assert!(wrong.is_empty(), "{} of {tried}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(2 * seeds < tried && uncertain * 5 < tried, "{uncertain} of {tried} are uncertain");
}
