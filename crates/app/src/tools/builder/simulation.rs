//! Gets the output of `--cluster create`, from a run's log or by simulating it in a hidden temporary world.

use crate::simulation::console::shell::address;
use crate::simulation::run::seed::SEED;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::Program;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::{Action, Entry, EntryKind, EntrySource, Log, Place, World};

/// The first line that a create prints once it has accepted its nodes.
const FIRST_LINE: &str = ">>> Performing hash slots allocation";
/// The start of the check's last section.
const LAST_SECTION: &str = ">>> Check slots coverage";
/// How long to wait for a lab's own create job to begin, after its containers were created.
const START_TIMEOUT: Millis = Millis::from_s(20);
/// Long enough for redis-cli to say which bus ports are closed.
const JOIN_TIMEOUT: Millis = Millis::from_s(40);
const STEP: Millis = Millis(100);

/// The output of one `--cluster create`.
#[derive(Debug, Default)]
pub(super) struct CreateOutput {
    pub(super) text: String,
    /// The time at which it made its plan, and the program that printed it.
    began: Option<(Time, EntrySource)>,
}

impl CreateOutput {
    /// The last create in a log.
    pub(super) fn find(log: &[Entry]) -> Option<CreateOutput> {
        let mut output = CreateOutput::default();
        log.iter().for_each(|entry| output.read(entry));
        output.began.is_some().then_some(output)
    }

    pub(super) fn planned_at(&self) -> Option<Time> {
        self.began.map(|(at, _)| at)
    }

    fn read(&mut self, entry: &Entry) {
        let EntryKind::Output(output) = &entry.kind else { return };
        let text = String::from_utf8_lossy(&output.bytes);
        if let Some(start) = text.find(FIRST_LINE) {
            *self = CreateOutput {
                text: text[start..].to_owned(),
                began: Some((entry.at, entry.source)),
            };
        } else if self.began.is_some_and(|(_, program)| program == entry.source) {
            self.text += &text;
        }
    }

    /// Runs a world and collects its output until `is_done` or the timeout.
    fn follow(&mut self, world: &mut World, timeout: Millis, is_done: fn(&CreateOutput) -> bool) {
        let end = world.now() + timeout;
        while !is_done(self) && world.now() < end {
            world.run_until(world.now() + STEP, self);
        }
    }

    fn finish(mut self, mut world: World) -> Option<CreateOutput> {
        self.began?;
        self.follow(&mut world, JOIN_TIMEOUT, |output| output.text.contains(LAST_SECTION));
        Some(self)
    }
}

impl Log for CreateOutput {
    fn entry(&mut self, entry: Entry) {
        self.read(&entry);
    }
}

/// Simulates `spec` until its own create job has made a plan, or until the timeout.
fn until_plan(spec: &Spec, seed: Seed) -> (CreateOutput, World) {
    let (mut output, mut world) = (CreateOutput::default(), World::new(spec, seed));
    let timeout = Millis(World::creation_deadline(spec).0 + START_TIMEOUT.0);
    output.follow(&mut world, timeout, |output| output.began.is_some());
    (output, world)
}

/// The time at which a project's own create job makes its plan.
pub(super) fn planned_at(spec: &Spec) -> Option<Time> {
    until_plan(spec, Seed(SEED)).0.planned_at()
}

/// The output of the lab's own create job. If it has none, runs create on all its servers with `replicas` per master.
pub(super) fn run_create(spec: &Spec, seed: Seed, replicas: usize) -> Option<CreateOutput> {
    let own_job = spec.is_fresh().then(|| until_plan(spec, seed));
    own_job
        .and_then(|(output, world)| output.finish(world))
        .or_else(|| create_anew(spec, seed, replicas))
}

/// Runs create on a copy of the spec whose servers all start empty, and whose other containers do nothing.
fn create_anew(spec: &Spec, seed: Seed, replicas: usize) -> Option<CreateOutput> {
    let mut spec = Spec { shared_nodes_conf: None, ..spec.clone() };
    for container in &mut spec.containers {
        (container.starts_stopped, container.depends_on) = (false, Vec::new());
        match &mut container.program {
            Program::Server(server) => server.nodes_conf = None,
            program => *program = Program::Other { image: String::new() },
        }
    }
    let (first, server) = spec.servers().next()?;
    let password = server.config.requirepass.iter().flat_map(|it| ["-a".to_owned(), it.clone()]);
    let options = ["--cluster-replicas", &replicas.to_string(), "--cluster-yes"].map(str::to_owned);
    let command = ["--cluster", "create"].map(str::to_owned).into_iter();
    let argv =
        password.chain(command).chain(address::cluster_addresses(&spec)).chain(options).collect();
    let (mut output, mut world) = (CreateOutput::default(), World::new(&spec, seed));
    world.run_until(spec.start + World::creation_deadline(&spec) + Millis::from_s(3), &mut ());
    world
        .apply(&Action::RunJob { at: Place::Container(first), argv, stdin: None }, &mut output)
        .ok()?;
    output.follow(&mut world, Millis::from_s(3), |output| output.began.is_some());
    output.finish(world)
}
