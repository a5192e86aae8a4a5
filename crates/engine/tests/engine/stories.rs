//! Tests the narration of failures (`Stories`): built as a run advances, or cut back to an earlier time, it must be the
//! same.

use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::{Action, Application, Place, PlaceSet, World};
use slotlab_engine::story::{ChapterKind, ElectionReason, Outage, Stories, Story, StoryOutcome};
use slotlab_engine::timeline::Timeline;
use std::collections::BTreeSet;

const START: Time = Time::from_unix_s(1_726_896_960);
const STEP: Millis = Millis(173);

/// Runs a cluster with a writing application and periodic faults. Also returns the stories as they were at intermediate
/// times.
fn history(seed: u64) -> (Timeline, Vec<(Time, Stories)>) {
    let config = Config {
        cluster_enabled: true,
        cluster_node_timeout: Millis(1000),
        repl_diskless_sync_delay: 0,
        ..Config::default()
    };
    let mut history = Timeline::new(World::ready(START, 3, 4, &config, Seed(seed)));
    history.seek(START + Millis(4000));
    let application = Application::default();
    let (at, entry_node) = (Place::Host, ContainerIx(0));
    history
        .act(ApplicationSpec::built_in(&application, vec![entry_node]).start(at))
        .expect("anybody may write");
    let (mut rng, mut stories, mut known) =
        (Rng::new(Seed(seed), 77), Stories::default(), Vec::new());
    for step in 0..140 {
        if step % 12 == 5 {
            let ix = ContainerIx(rng.below(7) as u16);
            let cut = Action::partition(PlaceSet::of([ix]), PlaceSet::all_but([ix]), true);
            let faults =
                [Action::Kill(ix), Action::Start(ix), Action::Pause(ix), Action::Resume(ix), cut];
            let fault = faults[rng.below(5) as usize].clone();
            // An action that is impossible now is ignored.
            _ = history.act(if step % 36 == 29 { Action::Heal } else { fault });
        }
        history.seek(history.now() + STEP);
        stories.read(history.world(), history.log(), history.availability());
        // Skip times at which an action follows, since a story cut there includes that action.
        if (step + 1) % 12 != 5 {
            known.push((history.now(), stories.clone()));
        }
    }
    (history, known)
}

#[test]
fn a_story_cut_at_a_moment_is_what_was_known_then() {
    for seed in 0..12 {
        let (history, known) = history(seed);
        let mut at_once = Stories::default();
        at_once.read(history.world(), history.log(), history.availability());
        for (at, then) in &known {
            let cut: Vec<Story> = at_once.all().filter_map(|story| story.until(*at)).collect();
            let then: Vec<Story> = then.all().cloned().collect();
            for (cut, then) in cut.iter().zip(&then) {
                assert_eq!(cut, then, "seed {seed}, {} ms", at.since(START).0);
            }
            assert_eq!(cut.len(), then.len(), "seed {seed}, {} ms", at.since(START).0);
        }
        assert!(0 < at_once.all().len(), "seed {seed}: something fails in it");
        let order = |story: &Story| story.chapters.windows(2).all(|pair| pair[0].at <= pair[1].at);
        assert!(at_once.all().all(order), "seed {seed}: chapters are in the order of time");
    }
}

#[test]
fn why_a_replica_asked_first_is_not_denied_by_its_numbers() {
    let (mut rng, mut late) = (0, 0);
    for seed in 0..12 {
        let (history, _) = history(seed);
        let mut stories = Stories::default();
        stories.read(history.world(), history.log(), history.availability());
        for story in stories.all() {
            for election in &story.elections {
                match story.reason(election) {
                    Some(ElectionReason::ShorterDelay(mine, _, theirs)) => {
                        rng += 1;
                        assert!(mine.delay <= theirs.delay, "seed {seed}: {mine:?}, {theirs:?}");
                    }
                    Some(ElectionReason::OtherFailed(other)) => {
                        let won = matches!(story.outcome, StoryOutcome::TookOver { by, at } if by == other && at <= election.at);
                        assert!(!won, "seed {seed}: who asked before had won");
                    }
                    Some(ElectionReason::OtherAlreadyWon(_)) => late += 1,
                    _ => {}
                }
            }
        }
    }
    assert!(0 < rng, "chance decided now and then");
    println!("{rng} by luck, {late} too late");
}

/// The story reaches an ending whether a killed master is restarted at once or a little later.
#[test]
fn a_master_that_is_started_again_has_a_story_with_an_end() {
    let mut ends = BTreeSet::new();
    for wait in (0..12).map(|nth| Millis(nth * 900 + 50)) {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(5000),
            ..Config::default()
        };
        let mut history = Timeline::new(World::ready(START, 3, 3, &config, Seed(1)));
        history.seek(START + Millis(8000));
        history.act(Action::Kill(ContainerIx(0))).expect("it runs");
        history.seek(history.now() + wait);
        history.act(Action::Start(ContainerIx(0))).expect("it is there");
        history.seek(history.now() + Millis(25_000));
        let mut stories = Stories::default();
        stories.read(history.world(), history.log(), history.availability());
        let served = history.world().availability().count(|answer| answer == SlotStatus::Served);
        assert_eq!(served, 16_384, "{wait:?}: all is well again");
        assert_eq!(stories.all().len(), 1, "{wait:?}");
        for story in stories.all() {
            let kinds: Vec<ChapterKind> =
                story.chapters.iter().map(|chapter| chapter.kind).collect();
            assert!(kinds.contains(&ChapterKind::ServedAgain), "{wait:?}: {kinds:?}");
            assert!(kinds.contains(&ChapterKind::Returned), "{wait:?}: {kinds:?}");
            let lasts = |outage: Option<Outage>| outage.is_some_and(|outage| outage.to.is_none());
            assert!(
                story.is_complete && !lasts(story.outage) && !lasts(story.cluster_outage),
                "{wait:?}: {story:?}"
            );
        }
        ends.insert(matches!(
            stories.all().next().map(|s| &s.outcome),
            Some(StoryOutcome::TookOver { .. })
        ));
    }
    assert_eq!(ends.len(), 2, "some are back in time, some are replaced");
}

/// The first master has two replicas. The second shard is left without one, because its replica either dies or is
/// promoted.
#[test]
fn a_replica_migration_is_narrated_with_the_failure_that_caused_it() {
    for (victim, orphan) in [(4, 1), (1, 4)] {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(2000),
            ..Config::default()
        };
        let mut history = Timeline::new(World::ready(START, 3, 4, &config, Seed(1)));
        history.seek(START + Millis(10_000));
        history.act(Action::Kill(ContainerIx(victim))).expect("it runs");
        history.seek(START + Millis(30_000));
        let mut stories = Stories::default();
        stories.read(history.world(), history.log(), history.availability());
        let last = stories.all().next().and_then(|story| story.chapters.last()).expect("one");
        assert_eq!(last.kind, ChapterKind::Migrated(ContainerIx(orphan)));
        assert!([3, 6].contains(&last.node.0), "{last:?}");
    }
}
