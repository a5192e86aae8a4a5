//! Diagnoses a pasted cluster, for both the page and the command line.

use super::listed::{View, evidence, initial_view, listed_server};
use super::{faults, next_step};
use slotlab_client_tools::paste::stored_gaps::{blocking_gaps, has_whole_layout};
use slotlab_engine::diagnosis::{Cause, Diagnosis, SelfRecovery};
use slotlab_engine::sim::World;

/// The findings for a pasted cluster: those of its copy and of its text, with only the evidence that the text shows.
#[inline(never)]
pub fn diagnose(world: &World, mut diagnosis: Diagnosis) -> Diagnosis {
    let (spec, gaps) = (world.spec(), blocking_gaps(world.spec()));
    if diagnosis.is_healthy() && gaps.is_empty() {
        return diagnosis;
    }
    if !has_whole_layout(spec) {
        // The copy's faults may only come from the lines that are missing.
        diagnosis = Diagnosis {
            findings: Vec::new(),
            is_down: false,
            self_recovery: SelfRecovery::Uncertain,
        };
    }
    let with_view = spec.servers().filter(|(ix, _)| listed_server(spec, *ix).has_view);
    let views: Vec<View> = with_view.map(|(ix, _)| (ix, initial_view(spec, ix))).collect();
    faults::add(world, &views, &mut diagnosis);
    faults::add_gaps(gaps, &mut diagnosis);
    for finding in &mut diagnosis.findings {
        finding.evidence = evidence(world, &views, finding);
    }
    let is_election = diagnosis.causes().any(|it| matches!(it, Cause::FailingOver { .. }));
    if is_election
        && diagnosis.self_recovery == SelfRecovery::Yes
        && !next_step::has_deciding_facts(spec, &diagnosis)
    {
        diagnosis.self_recovery = SelfRecovery::Uncertain;
    }
    diagnosis
}
