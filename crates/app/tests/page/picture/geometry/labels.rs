//! The labels of the nodes: none collides, and each stands outside the ring beside its own shard.

use super::{Cluster, TROUBLES, Trouble, draw, faults};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::labels::Label;
use slotlab_ui_protocol::view::stage::Stage;

/// A laptop with and without its console, a phone, and two embeds.
const SIZES: [(f64, f64); 5] =
    [(880.0, 515.0), (880.0, 385.0), (390.0, 264.0), (440.0, 330.0), (360.0, 230.0)];

pub(crate) fn nearest<'a>(stage: &'a Stage, label: &Label) -> &'a Disc {
    let gap = |disc: &Disc| label.area.distance(disc.at) - disc.radius;
    stage.discs.iter().min_by(|a, b| gap(a).total_cmp(&gap(b))).expect("a node")
}

/// The labels, without those of boundaries and network rules.
fn node_labels(stage: &Stage) -> impl Iterator<Item = &Label> {
    let is_of_rule = |label| stage.partition_lines.iter().any(|wall| wall.labels.contains(label));
    stage.labels.iter().filter(move |it| it.lines[0].tone != "mut" && !is_of_rule(*it))
}

fn check(cluster: &Cluster, size: (f64, f64), lang: Lang) -> Vec<String> {
    let stage = draw(cluster, size, lang, &[]);
    let (ring, mut faults, mut counted) = (stage.ring, faults(&stage), Vec::new());
    for label in node_labels(&stage) {
        let lines: Vec<&str> = label.lines.iter().map(|it| it.text.as_str()).collect();
        let says = |id| lines.contains(&word(lang, id).as_str());
        let near = usize::from(nearest(&stage, label).ix.0);
        let node = lines[0].parse().map_or(near, |port: usize| port - 7001);
        let is_off = cluster.has(Trouble::Off, node) || cluster.has(Trouble::Fail, node);
        let has_count = lines.iter().any(|it| it.contains("slots") || it.contains("슬롯"));
        let shard = node % cluster.masters;
        let checks = [
            (
                label.area.distance(ring.center) < ring.radius + ring.band_width / 2.0,
                "is on the ring",
            ),
            (
                label.leader_line.is_none() && near % cluster.masters != shard,
                "is beside another shard",
            ),
            (has_count && counted.contains(&shard), "is the shard's second count"),
            (says("role-master") && cluster.masters <= node, "is beside a replica"),
            (says("role-replica") && node < cluster.masters, "is beside a master"),
            ((says("tag-off") || says("tag-fail")) && !is_off, "is beside a running node"),
        ];
        faults.extend(checks.iter().filter(|it| it.0).map(|it| format!("{lines:?} {}", it.1)));
        counted.extend(has_count.then_some(shard));
    }
    let failure = ["tag-off", "tag-fail"].map(|id| word(lang, id));
    let mut lines = stage.labels.iter().flat_map(|it| &it.lines);
    if matches!(cluster.trouble, Trouble::Off | Trouble::Fail)
        && !lines.any(|it| failure.contains(&it.text))
    {
        faults.push("the failed master has no label".into());
    }
    faults.iter().map(|it| format!("{cluster:?} {size:?} {lang:?}: {it}")).collect()
}

#[test]
fn no_label_collides_with_up_to_30_shards_and_3_replicas() {
    let (mut rng, mut faults) = (Rng::new(Seed(79), 0), Vec::new());
    for (masters, replicas) in (1..=30).flat_map(|it| (0..=3).map(move |count| (it, count))) {
        let fault = TROUBLES[1 + rng.below(TROUBLES.len() as u64 - 1) as usize];
        for (trouble, lang) in
            [Trouble::None, fault].into_iter().flat_map(|it| Lang::ALL.map(|lang| (it, lang)))
        {
            let cluster = Cluster { masters, replicas, long_names: false, trouble };
            for size in [rng.below(2), 2 + rng.below(3)] {
                faults.extend(check(&cluster, SIZES[size as usize], lang));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn more_shards_have_small_replicas_and_then_become_ticks() {
    for (size, named, small, labels) in [(SIZES[0], 6, 12, 8), (SIZES[2], 4, 6, 4)] {
        for masters in 1..=small + 1 {
            let cluster =
                Cluster { masters, replicas: 1, long_names: false, trouble: Trouble::None };
            let stage = draw(&cluster, size, Lang::En, &[]);
            let names = stage.discs.iter().filter(|it| it.typeface.is_some()).count();
            let per_shard = usize::from(masters <= named) + usize::from(masters <= small);
            assert_eq!(names, per_shard * masters, "{masters} at {size:?}");
            let figures = node_labels(&stage).filter(|it| it.lines[0].text.contains("slots"));
            assert!(size != SIZES[0] || small < masters || figures.count() == masters, "{masters}");
        }
        let cluster =
            Cluster { masters: 30, replicas: 1, long_names: false, trouble: Trouble::Everything };
        let count = node_labels(&draw(&cluster, size, Lang::En, &[])).count();
        assert!((2..=labels).contains(&count), "{count} at {size:?}");
    }
}
