//! A hand-in names its lesson by digest, so rewording a lesson must not change it.

use crate::browser::lessons;
use slotlab_app::formats::{Lesson, bundle};
use slotlab_common::i18n::Lang;
use std::collections::BTreeMap;

/// Every digest that each built-in lesson has had, the current one last. If it has to change, append the new one, and
/// list the earlier ones under `replaces:` in the lesson.
const DIGESTS: &[(&str, &str)] = &[
    ("acknowledged", "63c01597 c9d21e09"),
    ("ask", "4fcbc025 0c7a7f21 6ab7f985"),
    ("atomic-migration", "cce1ae9f b5eff261"),
    ("challenge-bad-day", "0a3d0bce"),
    ("challenge-bad-neighbours", "03e24cd0"),
    ("challenge-big-tenant", "41761064"),
    ("challenge-broken-promise", "84363ee7"),
    ("challenge-checkout", "8a301eb9"),
    ("challenge-checkout-2", "aaf52f11"),
    ("challenge-half-moved", "eeddadf8"),
    ("challenge-hot-counter", "65fab8de"),
    ("challenge-hot-counter-2", "24cc960d"),
    ("challenge-no-majority", "80209418"),
    ("challenge-old-news", "4735bb8a"),
    ("challenge-one-too-many", "f497a158"),
    ("challenge-pile-up", "206dc504"),
    ("challenge-worth-the-wait", "cdae117b"),
    ("challenge-worth-the-wait-2", "5d4c1fa9"),
    ("clusterdown", "d3da4678 69676142"),
    ("course-failover", "da7b2bb9"),
    ("course-hashing", "90c1961d"),
    ("course-migration", "c00645bb"),
    ("course-redirects", "fd66e301"),
    ("course-replicas", "38255a54"),
    ("course-servers", "334ed9c2"),
    ("course-slots", "dc090a5d"),
    ("course-spare", "050a1faa"),
    ("course-writes", "eb1f6a6b"),
    ("create-output", "6af5ee06 b93d5966"),
    ("crossslot", "f83177fb"),
    ("docker-ports", "c83590d1 40c6d619"),
    ("errors-after-failover", "c39644bc"),
    ("exercise-create-order", "ca5a27e3"),
    ("exercise-hash-tags", "107dfc28"),
    ("exercise-key-placement", "545e412c"),
    ("exercise-lost-majority", "436b5744"),
    ("exercise-misplaced-replica", "6e27ba05"),
    ("exercise-missing-slots", "9277a1c1"),
    ("exercise-planned-failover", "7cd4b34f"),
    ("exercise-slot-ranges", "c2e27afa"),
    ("find-a-failure", "03e3498e"),
    ("frozen-master", "532d7f92"),
    ("hashing", "27e1a07a 7ba8dfc1 458de18c"),
    ("how-long", "d83d9c80 6dda78c9"),
    ("incident-1", "a7ae453f"),
    ("incident-10", "2a538e65"),
    ("incident-2", "7b6f9ce7"),
    ("incident-3", "d8e70204"),
    ("incident-4", "39f4e4ba"),
    ("incident-5", "a2afe3b9"),
    ("incident-6", "a5818c88"),
    ("incident-7", "ea20df14"),
    ("incident-8", "45f58f18"),
    ("incident-9", "8ae8a3f0"),
    ("incr-twice", "3dba03a8"),
    ("machines", "23f3b9f1 317da679"),
    ("memory", "a1ef806c 0a0102fd"),
    ("minority", "6218ab41 33a3fe60"),
    ("moved", "1cdd7bc3"),
    ("new-address", "ddffa6c6"),
    ("new-node", "01f07fb3 43245194"),
    ("no-failback", "1e508cc2 0bfcee95"),
    ("one-node-view", "abed6b7b db51a997"),
    ("one-server", "284a1a72"),
    ("one-tag", "1f2fa109 46c86f6a"),
    ("pubsub", "f3427017 4cf54f5b"),
    ("redis-and-valkey", "434b45b1 8aaf512b"),
    ("replica-placement", "71ca80a2 260c8f11 20f25b23"),
    ("replica-reads", "ecef1af4 26ef733a"),
    ("ring", "0bf5db11 89111e0d"),
    ("rolling", "df59ffaf 20954140"),
    ("shop-design", "309d05bf 8ed7bf4c"),
    ("shop-failover", "v1:36693424 23627103"),
    ("shop-hashing", "28c2792f"),
    ("shop-placement", "9c942efd"),
    ("shop-redirects", "47a4520b"),
    ("shop-replicas", "851ffdb9"),
    ("shop-servers", "8193361a"),
    ("shop-slots", "19dc277e"),
    ("shop-writes", "511bced2"),
    ("slot-allocation", "5208f563"),
    ("spare", "d3615f78 03549857"),
    ("too-stale", "177ad836 86f761ab"),
    ("two-masters", "6f669660 0b279321"),
    ("typed-failover", "52a6b5c9"),
    ("typed-slots", "51ef5cd5"),
    ("why-16384", "f5914b79"),
    ("why-three", "64e35509 fdc4df4b"),
    ("zones", "474fd1b2"),
];

fn versions(id: &str, file: &str) -> String {
    let current = Lesson::parse(id, file).expect("it parses").digest;
    let earlier = file.lines().filter_map(|line| line.strip_prefix("replaces: "));
    earlier.chain([current.as_str()]).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_lesson_keeps_its_digest_in_both_languages() {
    let pinned: BTreeMap<&str, String> =
        DIGESTS.iter().map(|&(id, digest)| (id, digest.to_owned())).collect();
    for lang in Lang::ALL {
        let text = lessons(lang.tag());
        let found: BTreeMap<&str, String> =
            bundle(&text).map(|(id, file)| (id, versions(id, file))).collect();
        assert_eq!(found, pinned, "{}", lang.tag());
    }
}
