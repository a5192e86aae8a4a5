//! An exported run with a command, a crash and a partition.

use slotlab_client_tools::compose::{self, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::export;
use slotlab_engine::sim::{Action, Entry, Place, PlaceSet, World};

/// The exported files of a run of a built-in lab with several kinds of actions.
pub(crate) fn run() -> Vec<(String, String)> {
    let files = labs::find("three-hosts").expect("a lab").files();
    let spec = compose::read(&files).spec.expect("it runs");
    let mut world = World::new(&spec, Seed(1));
    let mut log: Vec<Entry> = Vec::new();
    let ix = |name: &str| spec.find(name).expect("it is there");
    let (first, second) = (ix("host-1a"), ix("host-2a"));
    let cut = |a: ContainerIx, b: ContainerIx| {
        Action::partition(PlaceSet::of([a]), PlaceSet::of([b]), false)
    };
    let words = |line: &str| line.split(' ').map(str::to_owned).collect::<Vec<_>>();
    for (seconds, action) in [
        (10, Action::Command { node: first, argv: words("SET name it's") }),
        (12, Action::Kill(first)),
        (
            20,
            Action::RunJob {
                at: Place::Container(second),
                argv: words("cluster nodes"),
                stdin: None,
            },
        ),
        (21, cut(second, ix("host-3b"))),
        (25, Action::Heal),
        (26, Action::Start(first)),
    ] {
        world.run_until(spec.start + Millis(seconds * 1000), &mut log);
        world.apply(&action, &mut log).expect("it can be done");
    }
    world.run_until(world.now() + Millis(1000), &mut log);
    export::folder(&files, &world, &log, Lang::En)
}

pub(crate) fn text<'a>(files: &'a [(String, String)], name: &str) -> &'a str {
    let file = files.iter().find(|(path, _)| path == name);
    &file.unwrap_or_else(|| panic!("{name} is missing")).1
}
