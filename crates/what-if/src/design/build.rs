//! Builds a learner's design as a cluster in a simulated world. It uses only actions, so a recording can replay it.

use super::{Design, DesignError, Role, Setting, application_wait, container};
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::key_set::KeySet;
use slotlab_client_tools::workload::keys::adding::AddProgress;
use slotlab_client_tools::workload::keys::spec;
use slotlab_common::i18n::Lang;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::key_workload::Access;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::client::application::keys::add_progress;
use slotlab_engine::sim::{Action, Place, World};

/// The interval between progress checks. A master starts streaming to a new replica once that has acknowledged, which
/// happens within this time.
const STEP: Millis = Millis(1100);
/// Enough for gossip to spread at the longest node timeout.
const MAX_STEPS: usize = 120;

/// The simulation that a design is built in: a world, or a run that records the actions.
pub trait BuildTarget {
    /// The present state.
    fn state(&self) -> &World;
    /// Applies an action; false if it is refused.
    fn perform(&mut self, action: Action) -> bool;
    /// Advances the simulated time.
    fn wait(&mut self, span: Millis);
}

impl BuildTarget for World {
    fn state(&self) -> &World {
        self
    }
    fn perform(&mut self, action: Action) -> bool {
        self.apply(&action, &mut ()).is_ok()
    }
    fn wait(&mut self, span: Millis) {
        self.run_until(self.now() + span, &mut ());
    }
}

impl Design {
    /// Starts the cluster with these keys in a world without servers, or changes the pairs and settings of a cluster
    /// that has the same nodes. Time passes until all replicas are in sync.
    #[inline(never)]
    pub fn build(
        &self,
        target: &mut dyn BuildTarget,
        keys: Option<&KeySet>,
    ) -> Result<(), DesignError> {
        self.validate()?;
        let world = target.state();
        let is_new = world.spec().servers().next().is_none();
        let actions = if is_new {
            self.deployment(world)
        } else {
            self.changes(world).ok_or(DesignError::FixedNodes)?
        };
        run(target, actions, &|world| {
            Design::of(world).is_some_and(|it| it.nodes == self.nodes) && world.is_settled()
        })?;
        let actions = self.clients(target.state(), keys.filter(|_| is_new));
        run(target, actions, &|world| !add_progress(world).is_some_and(AddProgress::is_running))
    }

    fn deployment(&self, world: &World) -> Vec<Action> {
        let (folder, files) = (world.project_folder(), self.files(Lang::En));
        let copies =
            files.iter().map(|(name, text)| (format!("{folder}/{name}"), Some(text.into())));
        let mut actions = Action::mount_files(copies.collect());
        actions.push(Action::script_job(Place::Host, "docker compose up -d"));
        actions
    }

    /// The commands that turn the world's cluster into this design, or `None` if commands cannot.
    fn changes(&self, world: &World) -> Option<Vec<Action>> {
        let present = Design::of(world).filter(|it| it.has_nodes_of(self))?;
        let mut actions = Vec::new();
        for (wanted, old) in self.nodes.iter().zip(&present.nodes) {
            let node = container(world, wanted.port)?;
            let mut send = |words: &[&str]| {
                let argv = words.iter().map(|word| (*word).to_owned()).collect();
                actions.push(Action::Command { node, argv });
            };
            if wanted.role != old.role {
                let Role::Replica(Some(master)) = wanted.role else { return None };
                let id = world.node_id(container(world, master)?)?;
                send(&["CLUSTER", "REPLICATE", &id.to_string()]);
            }
            for setting in [Setting::NodeTimeout, Setting::MinReplicas] {
                if self.get(setting) != present.get(setting) {
                    send(&["CONFIG", "SET", setting.name(), &self.get(setting).to_string()]);
                }
            }
        }
        Some(actions)
    }

    /// Writes the keys, and starts an idle application with the design's `WAIT`, which failure tests then use.
    fn clients(&self, world: &World, keys: Option<&KeySet>) -> Vec<Action> {
        let seeds: Vec<ContainerIx> = world.availability().owners();
        let access = Access { seeds: seeds.clone(), credentials: Vec::new(), is_cluster: true };
        let mut actions = Vec::from_iter(keys.map(|it| spec::add_keys(Place::Host, it, access)));
        if self.get(Setting::Wait) != application_wait(world) {
            let mut application = ApplicationSpec::new(ClientConfig::default(), seeds);
            (application.wait, application.count) = (self.get(Setting::Wait), Some(0));
            actions.push(application.start(Place::Host));
        }
        actions
    }
}

/// Performs the actions, and waits for their result.
fn run(
    target: &mut dyn BuildTarget,
    actions: Vec<Action>,
    is_done: &dyn Fn(&World) -> bool,
) -> Result<(), DesignError> {
    let is_built = actions.into_iter().all(|action| target.perform(action))
        && (0..MAX_STEPS).any(|_| {
            let was_done = is_done(target.state());
            target.wait(STEP);
            was_done
        });
    if is_built { Ok(()) } else { Err(DesignError::NotBuilt) }
}
