//! What a person does with one gesture and an operator with several commands: a fresh server, a disk that
//! is lost, an application that keeps writing, slots that move.
//!
//! Commands are typed into the console, one after the other, so that whoever watches learns them.
//! Absent: the table of what can be done to a node (`controls::view::node_actions`), and rules of the network.

use super::cluster_commands;
use super::key_form;
use super::key_form::KeysMsg;
use super::slot_migration::{MoveStep, SlotMigration};
use crate::app::controls::failures::active;
use crate::app::controls::handler::{ControlsHandler, ControlsRequest};
use crate::app::effects::Effect;
use crate::app::simulation::application::setup;
use crate::app::simulation::client_side::{self, applications};
use crate::app::simulation::console::terminal::Foreground;
use crate::node::Node;
use crate::protocol::msg::Msg;
use crate::protocol::page::InspectorTab;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Place};

impl ControlsHandler<'_> {
    pub(crate) fn control(&mut self, msg: Msg) -> Option<ControlsRequest> {
        match msg {
            Msg::AddServer => self.add_server(),
            Msg::LoseDisk(ix) => self.lose_disk(ix),
            Msg::MoveSlots { first, last, to } => {
                *self.migration =
                    self.cx.run.as_ref().and_then(|run| SlotMigration::plan(run, first, last, to));
            }
            Msg::Keys(action) => return self.keys_action(action).map(ControlsRequest::Type),
            _ => {}
        }
        None
    }

    /// Beside the server that is looked at, or the first. The prompt stays where it is: the newcomer could
    /// answer nothing yet, and what brings it into the cluster is offered beside the stage.
    fn add_server(&mut self) {
        let Some(run) = &self.cx.run else { return };
        let like = self.selected.or(run.shown_servers().first().copied());
        let Some(like) = like else { return };
        if self.cx.act(Action::AddServer { like }).is_some() {
            // What to do with it stands above all else.
            self.cx.effects.push(Effect::Top);
            *self.selected =
                self.cx.run.as_ref().and_then(|run| run.shown_servers().last().copied());
        }
    }

    /// It dies, its files are deleted, and it starts again with nothing.
    fn lose_disk(&mut self, ix: ContainerIx) {
        let Some(run) = &self.cx.run else { return };
        let runs = run.world().is_up(ix);
        if runs && self.cx.act(Action::KillProcess(ix)).is_none() {
            return;
        }
        if self.cx.act(Action::LoseDisk(ix)).is_some() && runs {
            self.cx.act(Action::Start(ix));
        }
    }

    /// Starts what is down on a host, the containers that hold its network first; or cuts its power.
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

    /// It starts on the same side of a partition as the prompt, which is `front`.
    pub(crate) fn run_application(&mut self, on: bool, front: Option<Foreground>) {
        let running = self.cx.run.as_ref().map(applications).unwrap_or_default();
        if on != running.is_empty() {
            return;
        }
        for client in running {
            self.cx.act(Action::CloseClient(client));
        }
        let Some(run) = self.cx.run.as_ref().filter(|_| on) else { return };
        let door =
            run.world().nodes().next().map(|(ix, _)| ix).or(run.shown_servers().first().copied());
        let cut = client_side::partition(run).filter(|cut| client_side::is_behind(run, cut, front));
        let behind = cut.and_then(|cut| client_side::entry_node(run, &cut, true));
        let Some(door) = behind.or(door) else { return };
        let start =
            setup::restarted_at(run, door).start(behind.map_or(Place::Host, Place::Container));
        self.cx.act(start);
    }

    /// Performs the next step of the slot migration if it is due.
    pub(crate) fn advance_migration(&mut self) -> Option<ControlsRequest> {
        let run = self.cx.run.as_ref()?;
        // A finished migration is only dropped on the next call, so that a one-step migration can still be recorded.
        *self.migration = self.migration.take().filter(|moving| !moving.is_over());
        match self.migration.as_mut()?.next(run)? {
            MoveStep::Type(line) if self.migration.as_ref()?.is_piped => {
                self.migration.as_mut()?.job = cluster_commands::start(&mut self.cx, line);
            }
            MoveStep::Type(line) => return Some(ControlsRequest::Type(line)),
            MoveStep::Arrived(arrival) => return Some(ControlsRequest::Arrived(arrival)),
            MoveStep::Pipe(node, lines) => self.migration.as_mut()?.job = self.cx.pipe(node, lines),
            MoveStep::AskFor(node, key) => self.send_get(node, key),
            MoveStep::Keys(_) | MoveStep::Ask | MoveStep::Wait => {}
        }
        None
    }

    /// Sends `GET` to one server from a background `redis-cli` that does not follow redirects.
    fn send_get(&mut self, node: ContainerIx, key: String) {
        let Some(run) = &self.cx.run else { return };
        let at = run.world().door_from(Place::Host, node);
        let argv = ["-h", &at.ip().to_string(), "-p", &at.port().to_string(), "get", &key];
        let argv = argv.map(str::to_owned).into();
        self.cx.act(Action::RunJob { at: Place::Host, argv, stdin: None });
    }

    /// One command is returned, to be typed into the console; many are piped into `redis-cli -c`, as from a file.
    fn keys_action(&mut self, action: KeysMsg) -> Option<String> {
        self.keys.fill(&action);
        match action {
            KeysMsg::Send => return self.write_keys(),
            KeysMsg::Delete(key) => return Some(format!("del {}", key_form::quote_argument(&key))),
            KeysMsg::Open(Some(key)) => self.inspect_key(&key),
            KeysMsg::Name(_)
            | KeysMsg::Value(_)
            | KeysMsg::Count(_)
            | KeysMsg::Spread(_)
            | KeysMsg::Open(None) => {}
        }
        None
    }

    fn write_keys(&mut self) -> Option<String> {
        let mut commands = self.keys.commands();
        if commands.len() <= 1 {
            return commands.pop();
        }
        let (door, _) = self.cx.run.as_ref()?.world().nodes().next()?;
        self.cx.pipe(door, commands.join("\n") + "\n");
        None
    }

    /// Opens the inspector's Keys tab, and selects the master that holds `key` unless the selected node has it.
    fn inspect_key(&mut self, key: &str) {
        let Some(run) = &self.cx.run else { return };
        let has = |(ix, node): (ContainerIx, &Node)| {
            let there = node.keyspace().get(key.as_bytes()).is_some();
            (there && node.cluster().me().is_master()).then_some(ix)
        };
        let holder = run.world().nodes().find_map(has);
        let looks_at_it = self.selected.and_then(|ix| run.world().node(ix));
        if looks_at_it.is_none_or(|node| node.keyspace().get(key.as_bytes()).is_none()) {
            *self.selected = holder.or(*self.selected);
        }
        self.cx.page.inspector = InspectorTab::Keys;
    }
}
