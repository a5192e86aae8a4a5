//! The limits of a design task, from a lesson's `design` block, and the checks that a learner's design keeps to them.

use super::{Design, DesignError, Setting, container};
use slotlab_client_tools::compose;
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::World;

/// The limits of a design, and where the editor starts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DesignSpec {
    /// The number of hosts.
    pub hosts: usize,
    /// The maximum number of nodes.
    pub max_nodes: usize,
    /// The editor's initial design. Without it, the editor starts from the world's cluster, or empty.
    pub start: Option<Design>,
    /// Whether only settings and the masters of replicas can change.
    pub is_fixed: bool,
    /// The keys to write once the cluster has formed.
    pub keys: Option<KeySet>,
    /// The settings that can be changed, each with its allowed values, the default first.
    pub settings: Vec<(Setting, Vec<u32>)>,
}

impl Default for DesignSpec {
    fn default() -> DesignSpec {
        DesignSpec {
            hosts: 3,
            max_nodes: 9,
            start: None,
            is_fixed: false,
            keys: None,
            settings: Vec::new(),
        }
    }
}

impl DesignSpec {
    /// The editor's initial design, given the world in which the lesson's part begins.
    pub fn first_draft(&self, start_world: &World) -> Design {
        let given = self.start.clone().or_else(|| Design::of(start_world));
        self.draft_of(given.unwrap_or_else(|| Design::new(0)))
    }

    /// A design with all of the task's hosts, and with its default settings.
    pub fn draft_of(&self, mut design: Design) -> Design {
        design.hosts = design.hosts.max(self.hosts);
        for (setting, values) in &self.settings {
            design.set(*setting, values.first().copied().unwrap_or(setting.initial()));
        }
        design
    }

    /// Whether a design keeps to the limits and can be built.
    pub fn check(&self, design: &Design) -> Result<(), DesignError> {
        self.check_limits(design)?;
        design.validate()
    }

    /// Checks that the design keeps to the task's numbers of nodes and hosts, its fixed nodes and its offered settings.
    pub fn check_limits(&self, design: &Design) -> Result<(), DesignError> {
        if self.max_nodes < design.nodes.len() {
            return Err(DesignError::TooManyNodes(self.max_nodes));
        }
        if self.hosts < design.hosts {
            return Err(DesignError::TooManyHosts(self.hosts));
        }
        if self.is_fixed && self.start.as_ref().is_some_and(|start| !design.has_nodes_of(start)) {
            return Err(DesignError::FixedNodes);
        }
        let not_offered = Setting::ALL.into_iter().find(|it| !self.offers(*it, design.get(*it)));
        not_offered.map_or(Ok(()), |setting| Err(DesignError::NotOffered(setting)))
    }

    fn offers(&self, setting: Setting, value: u32) -> bool {
        match self.settings.iter().find(|it| it.0 == setting) {
            Some((_, values)) => values.contains(&value),
            None => value == self.start.as_ref().map_or(setting.initial(), |it| it.get(setting)),
        }
    }

    /// Checks that the editor could have made a world's cluster. A replayed solution may have changed any directive.
    pub fn check_world(&self, world: &World) -> Result<(), DesignError> {
        let design = Design::of(world).ok_or(DesignError::UnsupportedCluster)?;
        self.check(&design)?;
        let expected =
            compose::read(&design.files(Lang::En)).spec.ok_or(DesignError::UnsupportedCluster)?;
        let is_same = expected.servers().all(|(_, server)| {
            let node = container(world, server.config.port).and_then(|ix| world.node(ix));
            node.is_some_and(|node| *node.config() == server.config)
        });
        if is_same { Ok(()) } else { Err(DesignError::UnsupportedCluster) }
    }
}
