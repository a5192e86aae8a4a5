//! The state of the step-by-step walkthrough of one `--cluster create`.

use super::layout::{ClusterLayout, MAX_NODES};
use super::simulation::{self, CreateOutput};
use super::transcript::{Transcript, TranscriptError};
use crate::simulation::run::Run;
use slotlab_client_tools::cli::pins::{CreatePins, unpin_pairs};
use slotlab_common::model::Spec;
use slotlab_common::primitives::{Millis, Seed};

/// The steps, in order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Step {
    Masters,
    Slots,
    Draft,
    Affinity,
    Epochs,
    Meet,
    Replicate,
    Check,
}

impl Step {
    pub(crate) const ALL: [Step; 8] = [
        Step::Masters,
        Step::Slots,
        Step::Draft,
        Step::Affinity,
        Step::Epochs,
        Step::Meet,
        Step::Replicate,
        Step::Check,
    ];

    /// Its name in an address.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Step::Masters => "masters",
            Step::Slots => "slots",
            Step::Draft => "draft",
            Step::Affinity => "affinity",
            Step::Epochs => "epochs",
            Step::Meet => "meet",
            Step::Replicate => "replicate",
            Step::Check => "check",
        }
    }

    /// The id of its name in the locale files.
    pub(crate) const fn label(self) -> &'static str {
        match self {
            Step::Masters => "create-step-masters",
            Step::Slots => "create-step-slots",
            Step::Draft => "create-step-draft",
            Step::Affinity => "create-step-affinity",
            Step::Epochs => "create-step-epochs",
            Step::Meet => "create-step-meet",
            Step::Replicate => "create-step-replicate",
            Step::Check => "create-step-check",
        }
    }
}

/// How long each step is shown during automatic playback, in microseconds.
const STEP_US: u64 = 12_000_000;

/// Where the explained create comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Source {
    /// The builder's layout, which can then be created.
    Layout,
    /// The create that formed the open lab's cluster.
    Lab,
    /// A simulated create that the open lab has not run.
    Hypothetical,
    Pasted,
}

/// The input from which a create can be repeated, such as for a link.
#[derive(Clone, Debug)]
pub(super) enum Origin {
    Lab,
    Layout(ClusterLayout),
    Output,
}

#[derive(Debug)]
pub(crate) struct CreateSteps {
    pub(crate) transcript: Transcript,
    pub(crate) source: Source,
    pub(super) origin: Origin,
    /// The number of times that the create was run again.
    pub(super) reruns: u16,
    /// The spec and seed for running the create again; `None` for pasted output.
    spec: Option<(Spec, Seed)>,
    pub(crate) step: Step,
    /// The swap that is shown instead of the result.
    pub(crate) swap: Option<usize>,
    pub(crate) has_all_lines: bool,
    /// For how long this step has been playing, in microseconds.
    pub(crate) playing: Option<u64>,
}

impl CreateSteps {
    /// Whether its servers are those of the open lab.
    pub(crate) fn is_of_lab(&self) -> bool {
        matches!(self.origin, Origin::Lab)
    }

    fn new(transcript: Transcript, source: Source, spec: Option<(Spec, Seed)>) -> CreateSteps {
        let step = Step::ALL[transcript.failure().and_then(|line| line.step).unwrap_or(0)];
        CreateSteps {
            transcript,
            source,
            origin: if source == Source::Pasted { Origin::Output } else { Origin::Lab },
            reruns: 0,
            spec,
            step,
            swap: None,
            has_all_lines: false,
            playing: None,
        }
    }

    pub(super) fn pasted(text: &str) -> Result<CreateSteps, TranscriptError> {
        Transcript::read(text).map(|transcript| CreateSteps::new(transcript, Source::Pasted, None))
    }

    /// Builds the steps from simulated output. The recomputed swaps are only used if they lead to the printed pairs.
    fn of_output(
        output: &CreateOutput,
        source: Source,
        spec: &Spec,
        seed: Seed,
    ) -> Option<CreateSteps> {
        let mut transcript = Transcript::read(&output.text).ok()?;
        let swap_seed = CreatePins::of(spec).swap_seed(output.planned_at()?);
        let (pairs, swaps) = transcript.plan.optimise(swap_seed);
        transcript.plan.swaps = (pairs == transcript.plan.result()).then_some(swaps);
        Some(CreateSteps::new(transcript, source, Some((spec.clone(), seed))))
    }

    pub(super) fn simulated(
        spec: &Spec,
        seed: Seed,
        replicas: usize,
        source: Source,
    ) -> Option<CreateSteps> {
        let output = (spec.servers().count() <= MAX_NODES)
            .then(|| simulation::run_create(spec, seed, replicas))??;
        CreateSteps::of_output(&output, source, spec, seed)
    }

    /// The last create of a run; if it has none, the one that its servers would get.
    pub(crate) fn of_run(run: &Run) -> Option<CreateSteps> {
        if let Some(output) = CreateOutput::find(run.timeline().whole_log()) {
            return CreateSteps::of_output(
                &output,
                Source::Lab,
                run.initial_spec(),
                run.world().seed(),
            );
        }
        let (servers, masters) =
            (run.initial_spec().servers().count(), run.world().availability().owners().len());
        let replicas = (servers / masters.max(3)).saturating_sub(1);
        CreateSteps::simulated(
            run.initial_spec(),
            run.world().seed(),
            replicas,
            Source::Hypothetical,
        )
    }

    pub(crate) fn replicas(&self) -> usize {
        let plan = &self.transcript.plan;
        (plan.nodes.len() / plan.masters().len().max(1)).saturating_sub(1)
    }

    /// Whether the output gets as far as this step.
    pub(crate) fn is_reached(&self) -> bool {
        self.step as usize <= self.transcript.last_step()
    }

    pub(crate) fn can_run_again(&self) -> bool {
        self.spec.is_some()
    }

    /// Runs the same create again in a temporary world, one second later for each rerun.
    pub(super) fn run_again(&self, reruns: u16) -> Option<CreateSteps> {
        let (spec, seed) = self.spec.as_ref()?;
        let mut later = Spec { start: spec.start + Millis::from_s(reruns.into()), ..spec.clone() };
        unpin_pairs(&mut later);
        let again = CreateSteps::simulated(&later, *seed, self.replicas(), Source::Hypothetical)?;
        let (origin, reruns) = (self.origin.clone(), self.reruns.saturating_add(reruns));
        Some(CreateSteps { step: self.step, origin, reruns, ..again })
    }

    pub(super) fn go_to_step(&mut self, step: usize) {
        if let Some(step) = Step::ALL.get(step) {
            (self.step, self.swap, self.playing) = (*step, None, self.playing.map(|_| 0));
        }
    }

    /// Goes to the step of a line, and returns the node that it is about.
    pub(super) fn go_to_line(&mut self, index: usize) -> Option<usize> {
        let line = self.transcript.lines.get(index)?;
        let (step, node) = (line.step?, line.nodes.first().copied());
        self.go_to_step(step);
        node
    }

    pub(super) fn next_swap(&mut self) {
        let swap_count = self.transcript.plan.swaps.as_ref().map_or(0, |swaps| swaps.first.len());
        self.swap = Some(self.swap.map_or(0, |swap| swap + 1)).filter(|swap| *swap < swap_count);
    }

    /// Advances automatic playback by `elapsed` wall-clock microseconds.
    pub(super) fn advance(&mut self, elapsed: u64) {
        self.playing = self.playing.map(|shown_us| shown_us + elapsed);
        if self.playing.is_some_and(|shown_us| STEP_US <= shown_us) {
            self.go_to_step(self.step as usize + 1);
            self.playing = self.playing.filter(|_| self.step != Step::Check);
        }
    }
}
