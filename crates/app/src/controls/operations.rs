//! Operations that take the user one gesture and an operator several commands: adding a server, losing a disk, running
//! a client application, writing keys and moving slots.
//!
//! Commands are typed into the console one after another, so that the user can learn them. The list of actions for a
//! node is in `controls::view::node_actions`.

use super::cluster_commands;
use super::slot_migration::{MoveStep, SlotMigration};
use crate::controls::failures::active;
use crate::controls::handler::{ControlsHandler, ControlsRequest};
use crate::simulation::application::setup;
use crate::simulation::client_side::{self, applications};
use crate::simulation::console::terminal::Foreground;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::node::Node;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::keys::NodeKeysMessage;
use slotlab_ui_protocol::page::InspectorTab;

impl ControlsHandler<'_> {
    /// Starts to migrate these slots to another master, step by step.
    pub(crate) fn move_slots(&mut self, first: u16, last: u16, to: ContainerIx) {
        *self.migration =
            self.cx.run.as_ref().and_then(|run| SlotMigration::plan(run, first, last, to));
    }

    /// Adds a server modelled on the selected one, or on the first. The prompt stays connected where it is, because the
    /// new server cannot serve anything yet. The actions that join it to the cluster are offered beside the stage.
    pub(crate) fn add_server(&mut self) {
        let Some(run) = &self.cx.run else { return };
        let template = self.selected.or(run.shown_servers().first().copied());
        let Some(template) = template else { return };
        if self.cx.act(Action::AddServer { template }).is_some() {
            // Scroll to the top, where the actions for the new server appear.
            self.cx.effects.push(Effect::ResetTextScroll);
            *self.selected =
                self.cx.run.as_ref().and_then(|run| run.shown_servers().last().copied());
        }
    }

    /// Deletes the server's files. A running server is killed first, and restarted empty afterwards.
    pub(crate) fn lose_disk(&mut self, ix: ContainerIx) {
        let Some(run) = &self.cx.run else { return };
        let is_running = run.world().is_up(ix);
        if is_running && self.cx.act(Action::KillProcess(ix)).is_none() {
            return;
        }
        if self.cx.act(Action::LoseDisk(ix)).is_some() && is_running {
            self.cx.act(Action::Start(ix));
        }
    }

    /// Powers a host on or off. Powering on starts its stopped containers, the owners of network namespaces first.
    pub(crate) fn power_host(&mut self, host: usize, is_on: bool) {
        let Some(run) = &self.cx.run else { return };
        let Some(host) = run.hosts().into_iter().nth(host) else { return };
        let actions = if is_on {
            let owners = host.servers.iter().filter_map(|ix| run.network_owner(*ix));
            let mut down: Vec<ContainerIx> = Vec::new();
            for ix in owners.chain(host.servers.iter().copied()) {
                if !run.world().is_up(ix) && !down.contains(&ix) {
                    down.push(ix);
                }
            }
            down.into_iter().map(Action::Start).collect()
        } else {
            vec![Action::LosePower(host.servers)]
        };
        active::apply(&mut self.cx, actions);
    }

    /// Starts or stops the client application. It starts on the same side of a partition as the prompt, `foreground`.
    pub(crate) fn run_application(&mut self, is_on: bool, foreground: Option<Foreground>) {
        let running = self.cx.run.as_ref().map(applications).unwrap_or_default();
        if is_on != running.is_empty() {
            return;
        }
        for client in running {
            self.cx.act(Action::CloseClient(client));
        }
        let Some(run) = self.cx.run.as_ref().filter(|_| is_on) else { return };
        let entry_node =
            run.world().nodes().next().map(|(ix, _)| ix).or(run.shown_servers().first().copied());
        let cut = client_side::partition(run)
            .filter(|cut| client_side::is_behind_partition(run, cut, foreground));
        let cut_off_node = cut.and_then(|cut| client_side::entry_node(run, &cut, true));
        let Some(entry_node) = cut_off_node.or(entry_node) else { return };
        let start = setup::restarted_at(run, entry_node)
            .start(cut_off_node.map_or(Place::Host, Place::Container));
        self.cx.act(start);
    }

    /// Performs the next step of the slot migration if it is due.
    pub(crate) fn advance_migration(&mut self) -> Option<ControlsRequest> {
        let run = self.cx.run.as_ref()?;
        // A finished migration is only dropped on the next call, so that a one-step migration can still be recorded.
        *self.migration = self.migration.take().filter(|it| !it.is_finished());
        match self.migration.as_mut()?.next(run)? {
            MoveStep::Type(line) if self.migration.as_ref()?.is_piped => {
                self.migration.as_mut()?.job = cluster_commands::start(&mut self.cx, line);
            }
            MoveStep::Type(line) => return Some(ControlsRequest::Type(line)),
            MoveStep::Completed(arrival) => return Some(ControlsRequest::SlotsArrived(arrival)),
            MoveStep::Pipe(node, lines) => self.migration.as_mut()?.job = self.cx.pipe(node, lines),
            MoveStep::GetKey(node, key) => self.send_get(node, key),
            MoveStep::Keys(_) | MoveStep::ReadMigratedKey | MoveStep::Wait => {}
        }
        None
    }

    /// Sends `GET` to one server from a background `redis-cli` that does not follow redirects.
    fn send_get(&mut self, node: ContainerIx, key: String) {
        let Some(run) = &self.cx.run else { return };
        let at = run.world().entry_address(Place::Host, node);
        let argv = ["-h", &at.ip().to_string(), "-p", &at.port().to_string(), "get", &key];
        let argv = argv.map(str::to_owned).into();
        self.cx.act(Action::RunJob { at: Place::Host, argv, stdin: None });
    }

    /// Returns the command to type into the console, if there is one.
    pub(crate) fn keys_action(&mut self, action: NodeKeysMessage) -> Option<String> {
        match action {
            NodeKeysMessage::Delete(key) => {
                self.open_key.take_if(|open| *open == key);
                Some(format!("del {}", cluster_commands::quote_argument(&key)))
            }
            NodeKeysMessage::Open(key) => {
                key.iter().for_each(|key| self.inspect_key(key));
                *self.open_key = key;
                None
            }
        }
    }

    /// Opens the inspector's Keys tab, and selects the master that holds `key` unless the selected node has it.
    fn inspect_key(&mut self, key: &str) {
        let Some(run) = &self.cx.run else { return };
        let master_with_key = |(ix, node): (ContainerIx, &Node)| {
            let has_key = node.keyspace().get(key.as_bytes()).is_some();
            (has_key && node.cluster().me().is_master()).then_some(ix)
        };
        let holder = run.world().nodes().find_map(master_with_key);
        let selected_node = self.selected.and_then(|ix| run.world().node(ix));
        if selected_node.is_none_or(|node| node.keyspace().get(key.as_bytes()).is_none()) {
            *self.selected = holder.or(*self.selected);
        }
        self.cx.page.inspector = InspectorTab::Keys;
    }
}
