//! Runs the script of a fix plan, either in a copy of the cluster or in the user's own simulation.

use super::new_node::Launch;
use super::plan::Plan;
use crate::analysis::procedure::MAX_DURATION;
use crate::analysis::simulation::{Simulation, TICK};
use crate::analysis::{Cluster, Script, ScriptError};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, World};

/// A world in which a script runs.
pub trait Driver {
    /// The current state of the simulated cluster.
    fn world(&self) -> &World;
    /// Applies an action to the world at the current time.
    fn act(&mut self, action: Action);
    /// Lets `span` of simulated time pass.
    fn advance(&mut self, span: Millis);
}

impl Driver for Simulation {
    fn world(&self) -> &World {
        &self.world
    }
    fn act(&mut self, action: Action) {
        Simulation::apply_action(self, action, &mut ());
    }
    fn advance(&mut self, span: Millis) {
        Simulation::advance(self, span, &mut ());
    }
}

/// Carries out a plan in the run that `cluster` was captured from.
pub fn apply(cluster: &Cluster, plan: &Plan, driver: &mut dyn Driver) -> Result<(), ScriptError> {
    // A run knows the host of a new server only from the variables of its container.
    let has_process = plan.new_nodes.iter().any(|node| node.launch == Launch::Process);
    if plan.needs_setup() || has_process && 1 < cluster.hosts.len() {
        run(plan, &plan.setup, driver)?;
    }
    run(plan, &plan.text, driver).map(|_| ())
}

/// Runs the plan's `text` or `setup` script to its end, and returns it with its variables exported.
pub(super) fn run(plan: &Plan, text: &str, driver: &mut dyn Driver) -> Result<Script, ScriptError> {
    let script = plan.script(text, driver.world())?;
    script.actions().into_iter().for_each(|action| driver.act(action));
    for _ in 0..MAX_DURATION.0 / TICK.0 {
        driver.advance(TICK);
        if let Some(end) = Script::progress(driver.world()).end {
            return end.map(|()| script);
        }
    }
    Err(ScriptError::NeverEnds { line: Script::progress(driver.world()).line })
}
