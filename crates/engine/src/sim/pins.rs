//! Applies pins to servers and containers as they start. Pins are node IDs, addresses and replica assignments taken
//! from a pasted transcript, which replace random choices.

use super::World;
use slotlab_client_tools::cli::pins::CreatePins;
use slotlab_client_tools::compose::{self, Caller, Files, LoadedProject};
use slotlab_client_tools::pins::addresses;
use slotlab_cluster::NodePins;
use slotlab_common::model::pins::{ArticleHost, IdEvent, Pins};
use slotlab_common::model::spec::{ContainerIx, Server};
use slotlab_common::primitives::NodeId;

impl World {
    pub(in crate::sim) fn article_host(&self) -> Option<&ArticleHost> {
        self.pins.as_ref()?.host.as_ref()
    }

    /// The pins of a server that starts now.
    #[inline(never)]
    pub(in crate::sim) fn node_pins(
        &self,
        pins: &Pins,
        ix: ContainerIx,
        server: &Server,
    ) -> NodePins {
        let matching = pins.ids.iter().filter(|(name, _)| name.matches(&self.spec, ix));
        let events: Vec<IdEvent> = matching.map(|it| it.1).collect();
        let mut periods =
            events.split(|it| *it == IdEvent::Reset).skip(self.runtime(ix).hard_resets);
        let is_unused = |id: &NodeId| self.container_of_any_id(*id).is_none();
        let first_unused =
            |events: &[IdEvent]| events.iter().filter_map(|it| it.id()).find(is_unused);
        let current = periods.next().unwrap_or_default();
        // Reuse the ID if an earlier process took it, provided that the transcript does not show that process and no
        // node remembers it.
        let reused_id = self.node_id(ix).filter(|id| {
            current.contains(&IdEvent::ShownAfterRemoval(*id))
                && self.nodes().all(|(_, node)| node.cluster().find(id).is_none())
        });
        let has_create_output = server.node_id.as_ref().is_some_and(is_unused)
            && CreatePins::of(&self.spec).is_pinned();
        let has_own_disk = self.spec.containers[usize::from(ix.0)].has_own_disk();
        let loses_id = |it: &IdEvent| {
            *it == IdEvent::FilesRemoved || *it == IdEvent::ContainerRemoved && has_own_disk
        };
        let is_never_shown = self.node_id(ix).is_none()
            && current.iter().take_while(|it| it.id().is_none()).any(loses_id);
        let may_pin_id = server.config.cluster_enabled && !has_create_output && !is_never_shown;
        NodePins {
            id: first_unused(current).or(reused_id).filter(|_| may_pin_id),
            reset_ids: periods.map(first_unused).collect(),
            masters: pins.masters.clone(),
        }
    }

    /// Reads a Compose project whose containers are added to the existing ones, applying any pinned addresses.
    pub(in crate::sim) fn read_added_project(
        &self,
        caller: &Caller,
        files: &Files,
    ) -> LoadedProject {
        let project = compose::read_joining(caller, files, &self.spec);
        let pinned = self.pins.as_ref().zip(project.spec.as_ref());
        pinned
            .and_then(|(pins, spec)| {
                addresses::read(&pins.addresses, spec, (caller, files), Some(&self.spec))
            })
            .unwrap_or(project)
    }
}
