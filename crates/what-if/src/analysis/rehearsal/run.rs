//! Performs the runs of a rehearsal: an undisturbed run that takes a snapshot at each step, and runs that inject a
//! failure into each snapshot.

use super::audit::Audit;
use super::changes::{ChangeTracker, Line};
use super::coverage::first_read_of_data;
use super::final_state::{has_split_passwords, replica_that_cannot_reconnect, startup_error};
use super::replacement;
use super::restart::Restarts;
use crate::analysis::simulation::{Simulation, TICK};
use crate::analysis::trial::{Limits, Outcome, RECORDING_TAIL, Trial};
use crate::analysis::{Case, Cluster, Error, Script, ScriptError, clients, data};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot, SlotSet, Time};
use slotlab_engine::sim::World;
use slotlab_engine::sim::terminal::observed::ScriptView;
use slotlab_engine::timeline::Recording;

/// The number of steps is limited because each keeps a snapshot.
const MAX_STEPS: usize = 1000;
/// Each range of slots has about this many keys, beside those in the slots that the script names.
const KEYS_PER_RANGE: usize = 4;
const MAX_KEYS: usize = 500;
/// For how long a script that waits after a failure is followed, in case its wait times out and it goes on.
pub(crate) const MAX_WAIT: Millis = Millis::from_s(330);

/// When a failure is injected.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Moment {
    /// Without the script.
    Before,
    At(Line),
    /// When the script has ended and the cluster has settled.
    After,
}

/// A run of the script in progress.
#[derive(Clone, Debug)]
struct ScriptTrial {
    trial: Trial,
    changes: ChangeTracker,
}

/// The results of the run without a failure.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct UndisturbedRun {
    pub(crate) outcome: Outcome,
    /// The cluster with the nodes and hosts that the script adds.
    pub(crate) cluster: Cluster,
    pub(crate) duration: Millis,
    /// How many steps change the cluster.
    pub(crate) steps: usize,
    /// The nodes that they change.
    pub(super) changed: Vec<ContainerIx>,
    /// The lines at which an outage begins, and the first after which data is missing.
    pub(crate) outage_lines: Vec<Line>,
    pub(crate) loss_line: Option<Line>,
    /// A replica that could not sync again afterwards.
    pub(crate) broken_replica: Option<ContainerIx>,
    /// A node that no longer starts, and why.
    pub(crate) startup_error: Option<(ContainerIx, String)>,
    pub(crate) has_split_passwords: bool,
    /// The first line that relies on data which a copy lacks, and the last that changes the password.
    pub(crate) data_line: Option<u32>,
    pub(crate) password_line: Option<u32>,
    /// The first line that reads keys or sizes.
    pub(crate) read_line: Option<u32>,
    /// Whether a `CONFIG REWRITE` was assumed to work.
    pub(crate) has_rewritten: bool,
    pub(crate) restarts: Restarts,
    /// The first change whose real effect is unknown.
    #[serde(rename = "untried")]
    pub(super) unjudged_change: Option<Error>,
    /// Set if the script exits with an error.
    pub(crate) error: Option<ScriptError>,
    /// The errors that the script ignored, each with its line.
    pub(crate) warnings: Vec<(u32, String)>,
}

impl UndisturbedRun {
    /// Whether the script fails by itself, whatever the limits.
    pub(super) fn has_failure(&self) -> bool {
        self.error.is_some()
            || !self.outcome.causes.is_empty()
            || self.broken_replica.is_some()
            || self.startup_error.is_some()
            || self.has_split_passwords
            || self.restarts.first_failure.is_some()
    }
}

/// The undisturbed run of one seed.
#[derive(Debug)]
pub(in crate::analysis) struct Baseline {
    pub(in crate::analysis) result: UndisturbedRun,
    steps: Vec<(Moment, ScriptTrial)>,
    /// The longest time between two steps.
    longest_gap: Millis,
    script: Script,
    /// Each changed setting, with its line.
    setting_lines: Vec<(&'static str, u32)>,
}

impl Baseline {
    pub(in crate::analysis) fn new(
        cluster: &Cluster,
        settled: &Simulation,
        script: &Script,
    ) -> Result<Baseline, Error> {
        let mut run = ScriptTrial::new(cluster, settled.clone(), script);
        let (start, mut steps) = (run.trial.world().now(), vec![(Moment::Before, run.clone())]);
        let mut audit = Audit::new(cluster, script, run.trial.world(), &run.changes);
        script.actions().into_iter().for_each(|action| run.trial.apply_action(action));
        let (outage_lines, loss_line) = run.run_to_end(&mut audit, &mut steps)?;
        let error = exit_error(cluster, script, run.trial.world())?;
        let ended = run.trial.world().now();
        let outcome = run.trial.finish(cluster, ended);
        let world = run.trial.world();
        // A node that the last line started may not have been running yet.
        run.changes.update(&run.trial);
        audit.check_settings(world, &run.changes)?;
        audit.finish(world);
        let result = UndisturbedRun {
            cluster: cluster.with_added_nodes(world),
            duration: ended.since(start),
            steps: steps.len() - 1,
            changed: run.changes.changed.clone(),
            outage_lines,
            loss_line: loss_line.filter(|_| outcome.has_lost_data),
            error,
            data_line: audit.data_line(world),
            has_rewritten: audit.has_rewritten(),
            password_line: audit.password_line,
            read_line: first_read_of_data(world).and_then(|time| audit.line_at(time)),
            has_split_passwords: has_split_passwords(cluster, world),
            broken_replica: replica_that_cannot_reconnect(&settled.world, world),
            startup_error: startup_error(world, cluster.members.iter().map(|it| it.ix)),
            warnings: Script::warnings(world),
            restarts: Restarts::default(),
            unjudged_change: audit.unjudged_change,
            outcome,
        };
        let longest_gap = longest_gap(&steps, ended);
        steps.push((Moment::After, run));
        Ok(Baseline {
            result,
            steps,
            longest_gap,
            script: script.clone(),
            setting_lines: audit.lines,
        })
    }

    /// The undisturbed run. Only with `is_thorough` are the nodes restarted after it, and unknown effects reported.
    pub(in crate::analysis) fn undisturbed(&self, is_thorough: bool) -> UndisturbedRun {
        let mut result = self.result.clone();
        result.unjudged_change.take_if(|_| !is_thorough);
        if is_thorough && !result.has_failure() {
            let copies = [0, self.steps.len() - 1].map(|it| &self.steps[it].1.trial.copy);
            result.restarts =
                Restarts::run(&result.cluster, copies, &result.changed, &self.setting_lines);
        }
        result
    }

    pub(in crate::analysis) fn is_of(&self, script: &Script) -> bool {
        self.script == *script
    }

    /// The outcome of a failure at each step, with the step's index. A step before the node exists is left out.
    pub(in crate::analysis) fn outcomes(
        &self,
        case: &Case,
        waits_long: bool,
    ) -> Result<Vec<(usize, Moment, Outcome)>, Error> {
        let exists = |step: &usize| {
            let count = self.steps[*step].1.trial.world().spec().containers.len();
            case.affected(&self.result.cluster).iter().any(|ix| usize::from(ix.0) < count)
        };
        let outcome = |step: usize| {
            Ok((step, self.steps[step].0, self.inject_failure(step, case, waits_long)?.0))
        };
        (0..self.steps.len()).filter(exists).map(outcome).collect()
    }

    /// Injects a failure at a step. The script goes on until it ends, or waits without changing anything.
    fn inject_failure(
        &self,
        step: usize,
        case: &Case,
        waits_long: bool,
    ) -> Result<(Outcome, Trial), Error> {
        let (cluster, (moment, mut run)) = (&self.result.cluster, self.steps[step].clone());
        let start = run.trial.world().now();
        run.changes.changed_at = start;
        run.trial.inject(cluster, case);
        if !matches!(moment, Moment::At(_)) {
            return Ok((run.trial.finish(cluster, start), run.trial));
        }
        let detection = Limits::new(cluster, run.trial.world(), &run.trial.impact).detection;
        let max_wait = Millis(
            self.longest_gap.0 + if waits_long { MAX_WAIT.max(detection).0 } else { detection.0 },
        );
        loop {
            // A lost node must stay lost, so kill it again if the script has started it.
            if run.trial.has_lost_node_returned() {
                run.trial.inject(cluster, case);
            }
            let world = run.trial.world();
            run.changes.update(&run.trial);
            match Script::progress(world).end {
                Some(Err(ScriptError::NeverEnds { .. })) => break,
                Some(_) => {
                    exit_error(cluster, &self.script, world)?;
                    break;
                }
                None if max_wait < world.now().since(run.changes.changed_at) => break,
                None => run.advance(false),
            }
        }
        Ok((run.trial.finish(cluster, run.changes.changed_at), run.trial))
    }
}

impl ScriptTrial {
    /// A copy with keys, and a client that writes to each shard.
    fn new(cluster: &Cluster, mut copy: Simulation, script: &Script) -> ScriptTrial {
        let numbers = script.text.split(|it: char| !it.is_ascii_alphanumeric() && it != '.');
        let named_slots = numbers.filter_map(|word| word.parse().ok());
        let spread_slots = copy.world.availability().spans.into_iter().flat_map(|span| {
            let (first, last) = (span.first.number(), span.last.number());
            (first..last)
                .step_by((span.count() as usize).div_ceil(KEYS_PER_RANGE - 1))
                .chain([last])
        });
        let slots =
            spread_slots.take(MAX_KEYS).chain(named_slots.take(MAX_KEYS)).filter_map(Slot::new);
        copy.store(cluster, data::keys_in(SlotSet::of_ranges(slots.map(|it| (it, it)).collect())));
        let place = clients::unaffected_place(cluster, &copy.world, &[]);
        let writers: Vec<_> = cluster.masters().map(|master| (master, place)).collect();
        let mut trial = Trial::start(cluster, copy, &writers);
        trial.impact.has_script = true;
        ScriptTrial { changes: ChangeTracker::new(trial.world()), trial }
    }

    /// Runs the script to its end, and adds its steps. Returns the lines at which an outage begins, and the first
    /// after which data is missing.
    fn run_to_end(
        &mut self,
        audit: &mut Audit<'_>,
        steps: &mut Vec<(Moment, ScriptTrial)>,
    ) -> Result<(Vec<Line>, Option<Line>), Error> {
        let (mut outage_lines, mut loss_line, mut is_down) = (Vec::new(), None, false);
        loop {
            let (world, revision) = (self.trial.world(), self.changes.key.revision);
            let edit = audit.check_files(world);
            if let Some((line, nodes)) = &edit {
                self.changes.add_edit(*line, nodes);
            }
            let has_changed = self.changes.update(&self.trial) || edit.is_some();
            let key = &self.changes.key;
            if key.revision != revision {
                audit.check_settings(world, &self.changes)?;
            }
            if has_changed && steps.iter().all(|(_, step)| step.changes.key != *key) {
                steps.pop_if(|(_, last)| edit.is_none() && self.changes.continues(&last.changes));
                steps.push((Moment::At(key.line), self.clone()));
            }
            let was_down = std::mem::replace(&mut is_down, self.trial.is_down());
            if is_down && !was_down && key.line.number != 0 && !outage_lines.contains(&key.line) {
                outage_lines.push(key.line);
            }
            if has_changed
                && loss_line.is_none()
                && data::is_any_lost(world, &self.trial.copy.keys, &[])
            {
                loss_line = Some(key.line);
            }
            match Script::progress(world).end {
                _ if MAX_STEPS < steps.len() => return Err(too_many_steps()),
                Some(_) => return Ok((outage_lines, loss_line)),
                None => self.advance(true),
            }
        }
    }

    /// Runs for a tick, or until a lost node returns. With `is_exact` it also stops at whatever may begin a step.
    fn advance(&mut self, is_exact: bool) {
        let (until, revision) =
            (self.trial.world().now() + TICK, self.trial.world().availability_revision());
        while self.trial.step(until) && !self.trial.has_lost_node_returned() {
            let world = self.trial.world();
            if is_exact
                && (world.availability_revision() != revision
                    || self.changes.is_outdated(&self.trial))
            {
                break;
            }
        }
    }
}

/// The script's error if it exited with a nonzero code, which is a valid result. Any other error means that the script
/// was not simulated to its end, and is returned as `Err`.
fn exit_error(
    cluster: &Cluster,
    script: &Script,
    world: &World,
) -> Result<Option<ScriptError>, Error> {
    let progress = Script::progress(world);
    match progress.end.and_then(Result::err) {
        error @ (None | Some(ScriptError::Failed { .. })) => Ok(error),
        Some(error) => {
            let (secrets, has_variables) =
                (script.secrets(&cluster.spec), script.line(progress.line).contains('$'));
            let call = ScriptView::of(world).map(ScriptView::unsupported_args).unwrap_or_default();
            let hint = |lang| replacement::hint(lang, cluster, world, call, has_variables);
            Err(Error::Script(
                Lang::ALL
                    .map(|lang| {
                        secrets.mask(&error.message(lang)) + &secrets.mask_passwords(&hint(lang))
                    })
                    .into(),
            ))
        }
    }
}

fn longest_gap(steps: &[(Moment, ScriptTrial)], end: Time) -> Millis {
    let times: Vec<_> = steps.iter().map(|(_, it)| it.trial.world().now()).chain([end]).collect();
    times.windows(2).map(|pair| pair[1].since(pair[0])).max().unwrap_or_default()
}

fn too_many_steps() -> Error {
    let args = [("count", MAX_STEPS.into())];
    Error::Script(Lang::ALL.map(|lang| text(lang, "what-if-too-many-steps", &args)).into())
}

/// Records a run for replay; `None` if it ends differently once it is redacted. `failure` has the arguments of
/// [`Baseline::inject_failure`].
pub(super) fn record(
    cluster: &Cluster,
    script: &Script,
    seed: u64,
    failure: Option<(usize, &Case, bool)>,
) -> Option<Recording> {
    let mut baseline = Baseline::new(cluster, &Simulation::settled(cluster, seed), script).ok()?;
    let clock_origin = baseline.steps[0].1.trial.world().now();
    let mut trial = match failure {
        Some((step, ..)) if baseline.steps.len() <= step => return None,
        Some((step, case, waits_long)) => baseline.inject_failure(step, case, waits_long).ok()?.1,
        None => baseline.steps.pop()?.1.trial,
    };
    trial.copy.advance(RECORDING_TAIL, &mut ());
    let expected = topologies(trial.world());
    let recording = trial.copy.recording(cluster, clock_origin);
    let (mut world, start) = (World::new(&recording.spec, recording.seed), recording.spec.start);
    for (since, action) in &recording.actions {
        world.run_until(start.plus_micros(*since), &mut ());
        world.apply(action, &mut ()).ok()?;
    }
    world.run_until(start.plus_micros(recording.at), &mut ());
    (topologies(&world) == expected).then_some(recording)
}

fn topologies(world: &World) -> Vec<String> {
    world.nodes().map(|(_, node)| node.cluster().topology().to_string()).collect()
}
