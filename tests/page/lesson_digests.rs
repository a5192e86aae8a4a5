//! A hand-in names its lesson by digest, so rewording a lesson must not change it.

use crate::browser::lessons;
use slotlab::say::Lang;
use slotlab::teach::{bundle, read};
use std::collections::BTreeMap;

/// Every built-in lesson. If a digest has to change, list the old one under `replaces:` in the lesson.
const DIGESTS: &[(&str, &str)] = &[
    ("acknowledged", "63c01597"),
    ("ask", "4fcbc025"),
    ("atomic-migration", "cce1ae9f"),
    ("clusterdown", "d3da4678"),
    ("create-output", "6af5ee06"),
    ("crossslot", "f83177fb"),
    ("docker-ports", "c83590d1"),
    ("find-a-failure", "03e3498e"),
    ("hashing", "27e1a07a"),
    ("how-long", "d83d9c80"),
    ("machines", "23f3b9f1"),
    ("memory", "a1ef806c"),
    ("minority", "6218ab41"),
    ("moved", "1cdd7bc3"),
    ("new-node", "01f07fb3"),
    ("no-failback", "1e508cc2"),
    ("one-node-view", "abed6b7b"),
    ("one-tag", "1f2fa109"),
    ("pubsub", "f3427017"),
    ("redis-and-valkey", "434b45b1"),
    ("replica-placement", "71ca80a2"),
    ("replica-reads", "ecef1af4"),
    ("ring", "0bf5db11"),
    ("rolling", "df59ffaf"),
    ("slot-allocation", "5208f563"),
    ("spare", "d3615f78"),
    ("too-stale", "177ad836"),
    ("two-masters", "6f669660"),
    ("why-three", "64e35509"),
    ("zones", "474fd1b2"),
];

#[test]
fn every_lesson_keeps_its_digest_in_both_languages() {
    let pinned: BTreeMap<&str, String> =
        DIGESTS.iter().map(|&(id, digest)| (id, digest.to_owned())).collect();
    for lang in Lang::ALL {
        let text = lessons(lang.tag());
        let found: BTreeMap<&str, String> = bundle(&text)
            .map(|(id, file)| (id, read(id, file).expect("it parses").digest))
            .collect();
        assert_eq!(found, pinned, "{}", lang.tag());
    }
}
