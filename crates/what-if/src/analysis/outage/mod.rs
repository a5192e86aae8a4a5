//! Diagnoses a pasted cluster or a project that is broken before any fault is injected, and describes it with the
//! user's addresses.

mod faults;
mod findings;
mod listed;
pub mod next_step;
mod output;
pub mod pasted;
mod startup;
mod terminal;

pub use findings::{Findings, project_error};
pub use startup::{creation_error, missing_servers, start_error};

use super::remedy::{Remedies, Source};
use super::service::DowntimeMeter;
use super::settings::client::is_client_setting;
use super::settings::{LATENCY, SERVER, WAIT, WRITE_RATE, configure};
use super::simulation::wait_for;
use next_step::NextStep;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::diagnosis::{Cause, Diagnosis, SelfRecovery};
use slotlab_engine::sim::World;

/// The time for a copy to start up: a master serves 2 s after its start, and counts a replica a second after its sync.
const STARTUP: Millis = Millis(2200);
/// Enough for a first sync with the default delay.
const SYNC_TIMEOUT: Millis = Millis::from_s(7);

/// The diagnosis of a cluster that is currently broken or at risk.
#[derive(Debug)]
pub struct Outage {
    world: World,
    source: Source,
    diagnosis: Diagnosis,
    /// Advice for the user if remedies cannot be tried. `None` if they can.
    next_step: Option<NextStep>,
}

impl Outage {
    /// Diagnoses a world from [`start_cluster`](super::start_cluster). `None` if nothing is wrong or no node has slots.
    pub fn of(world: &World) -> Option<Outage> {
        let spec = world.spec();
        let (mut world, mut diagnosis) = (world.clone(), Diagnosis::of(world));
        if world.availability().owners().is_empty() {
            return None;
        }
        let is_pasted = super::is_pasted(spec);
        if is_pasted && !diagnosis.is_healthy() {
            world = after_startup(world);
            diagnosis = Diagnosis::of(&world);
        }
        let (source, next_step) = if is_pasted {
            diagnosis = pasted::diagnose(&world, diagnosis);
            (Source::Listing, NextStep::of(spec, &diagnosis))
        } else {
            (Source::Project, None)
        };
        (!diagnosis.is_healthy()).then_some(Outage { world, source, diagnosis, next_step })
    }

    /// Whether requests fail in the copy. Otherwise the findings only put the cluster at risk.
    pub fn is_down(&self) -> bool {
        self.diagnosis.is_down
    }

    /// Whether remedies can be tried: the copy reproduces the fault, and the input has the facts needed to choose
    /// between them.
    pub fn can_try_remedies(&self) -> bool {
        self.next_step.is_none()
    }

    /// The candidate remedies, not yet tried. `None` if trying them would rest on a guess.
    pub fn remedies(&self) -> Option<Remedies> {
        self.can_try_remedies().then(|| Remedies::new(&self.world, self.source))
    }

    /// Whether remedies are tried only on request.
    pub fn is_large(&self) -> bool {
        super::size::is_large_outage(&self.world, &self.diagnosis)
    }

    /// How many slots take no writes once every node has noticed the failure.
    fn slots_down(&self) -> u32 {
        let (world, spans) = (&self.world, self.world.availability().spans);
        let is_unnoticed = |ix: ContainerIx| {
            let mut causes = self.diagnosis.causes();
            causes.any(|it| matches!(it, Cause::NotDetected { master, .. } if *master == ix))
        };
        let seems_up = |ix: ContainerIx| world.node(ix).is_some() || is_unnoticed(ix);
        let is_covered = spans.iter().all(|it| it.owner.is_some_and(seems_up));
        let stops_all = !is_covered && world.nodes().all(|it| it.1.config().require_full_coverage)
            || self.diagnosis.causes().any(|it| matches!(it, Cause::NoMajority { .. }));
        if stops_all && self.diagnosis.self_recovery != SelfRecovery::Yes {
            return Slot::COUNT.into();
        }
        DowntimeMeter::new(world, 0).unserved_slots
    }
}

/// `spec` with the directives among an analysis's settings. `None` if they change nothing or are invalid.
pub fn with_settings(spec: &Spec, settings: &[(String, String)]) -> Option<Spec> {
    let is_directive = |name: &str| {
        ![LATENCY, SERVER, WAIT, WRITE_RATE].contains(&name) && !is_client_setting(name)
    };
    let directives: Vec<_> = settings.iter().filter(|it| is_directive(&it.0)).cloned().collect();
    let mut configured = spec.clone();
    configure(&mut configured, &directives).ok()?;
    (configured != *spec).then_some(configured)
}

/// Lets the servers of a pasted cluster connect and sync, as the real ones already have. Returns the world unchanged if
/// a failover would happen meanwhile.
fn after_startup(world: World) -> World {
    let mut later = world.clone();
    wait_for(&mut later, SYNC_TIMEOUT, |it| !it.is_syncing());
    later.run_until(later.now() + STARTUP, &mut ());
    if later.availability().owners() == world.availability().owners() { later } else { world }
}
