//! What a person does with one gesture and an operator with several commands: a fresh server, a disk that
//! is lost, an application that keeps writing, slots that move.
//!
//! Commands are typed into the console, one after the other, so that whoever watches learns them.
//! Absent: the table of what can be done to a node (`view::deeds`), and rules of the network.

use super::key_form;
use super::key_form::KeysMsg;
use super::slot_migration::{MoveStep, Moving};
use crate::app::Session;
use crate::app::effects::Wish;
use crate::node::Node;
use crate::seam::msg::Msg;
use crate::seam::page::InspectorTab;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Application, ClientId, Place};

impl Session {
    pub(crate) fn control(&mut self, msg: Msg) {
        match msg {
            Msg::AddServer => self.add_server(),
            Msg::LoseDisk(ix) => self.lose_disk(ix),
            Msg::Application(on) => self.run_application(on),
            Msg::MoveSlots { first, last, to } => {
                let moving = self.run.as_ref().and_then(|run| Moving::plan(run, first, last, to));
                self.moving = moving;
                self.go_on_moving();
            }
            Msg::Keys(deed) => self.keys_deed(deed),
            _ => {}
        }
    }

    /// Beside the server that is looked at, or the first. The prompt stays where it is: the newcomer could
    /// answer nothing yet, and what brings it into the cluster is offered beside the stage.
    fn add_server(&mut self) {
        let Some(run) = &self.run else { return };
        let like = self.selected.or(run.servers().first().copied());
        let Some(like) = like else { return };
        if self.act(Action::AddServer { like }).is_some() {
            // What to do with it stands above all else.
            self.wish(Wish::Top);
            self.selected = self.run.as_ref().and_then(|run| run.servers().last().copied());
        }
    }

    /// It dies, its files are deleted, and it starts again with nothing.
    fn lose_disk(&mut self, ix: ContainerIx) {
        let Some(run) = &self.run else { return };
        let runs = run.world().is_up(ix);
        if runs && self.act(Action::KillProcess(ix)).is_none() {
            return;
        }
        if self.act(Action::LoseDisk(ix)).is_some() && runs {
            self.act(Action::Start(ix));
        }
    }

    /// The applications that write now.
    fn applications(&self) -> Vec<ClientId> {
        let Some(run) = &self.run else { return Vec::new() };
        run.world().clients().filter(|client| client.writes).map(|client| client.id).collect()
    }
    /// Whether an application keeps writing.
    pub fn is_writing(&self) -> bool {
        !self.applications().is_empty()
    }

    fn run_application(&mut self, on: bool) {
        let running = self.applications();
        if on != running.is_empty() {
            return;
        }
        for client in running {
            self.act(Action::CloseClient(client));
        }
        let Some(run) = self.run.as_ref().filter(|_| on) else { return };
        let door = run.world().nodes().next().map(|(ix, _)| ix).or(run.servers().first().copied());
        let Some(door) = door else { return };
        let application = Application::default();
        self.act(Action::StartApplication { at: Place::Host, door, application });
    }

    /// Does the next step of a move once its moment has come.
    pub(crate) fn go_on_moving(&mut self) {
        let Some(run) = &self.run else { return };
        // A move of one step is there until somebody has noted what it was.
        self.moving = self.moving.take().filter(|moving| !moving.is_over());
        let Some(moving) = &mut self.moving else { return };
        match moving.next(run) {
            Some(MoveStep::Type(line)) => self.take(Msg::Say(line)),
            Some(MoveStep::Pipe(node, lines)) => self.pipe(node, lines),
            Some(MoveStep::AskFor(node, key)) => self.ask_for(node, key),
            Some(MoveStep::Arrived(arrival)) => self.past.arrived(arrival, self.shelf.date()),
            Some(MoveStep::Keys(_) | MoveStep::Ask | MoveStep::Wait) | None => {}
        }
        if let (Some(moving), Some(run)) = (&mut self.moving, &self.run) {
            moving.is_under_way(run);
        }
    }

    /// Asks one server for a key, as a client that knows no other; nobody typed that.
    fn ask_for(&mut self, node: ContainerIx, key: String) {
        let Some(run) = &self.run else { return };
        let at = run.world().door_from(Place::Host, node);
        let argv = ["-h", &at.ip().to_string(), "-p", &at.port().to_string(), "get", &key];
        let argv = argv.map(str::to_owned).into();
        self.act(Action::RunJob { at: Place::Host, argv, stdin: None });
    }

    /// `redis-cli -c ... < lines`, on the host.
    fn pipe(&mut self, node: ContainerIx, lines: String) {
        let Some(run) = &self.run else { return };
        let at = run.world().door_from(Place::Host, node);
        let argv = ["-c", "-h", &at.ip().to_string(), "-p", &at.port().to_string()];
        let argv = argv.map(str::to_owned).into();
        self.act(Action::RunJob { at: Place::Host, argv, stdin: Some(lines) });
    }

    /// One command is typed into the console; many are piped into `redis-cli -c`, as from a file.
    pub(crate) fn keys_deed(&mut self, deed: KeysMsg) {
        self.keys.fill(&deed);
        match deed {
            KeysMsg::Send => self.write_keys(),
            KeysMsg::Delete(key) => self.take(Msg::Say(format!("del {}", key_form::word(&key)))),
            KeysMsg::Open(Some(key)) => self.look_for(&key),
            KeysMsg::Name(_)
            | KeysMsg::Value(_)
            | KeysMsg::Count(_)
            | KeysMsg::Spread(_)
            | KeysMsg::Open(None) => {}
        }
    }

    fn write_keys(&mut self) {
        let mut commands = self.keys.commands();
        if commands.len() <= 1 {
            if let Some(command) = commands.pop() {
                self.take(Msg::Say(command));
            }
            return;
        }
        let Some(run) = &self.run else { return };
        let Some(door) = run.world().nodes().next().map(|(ix, _)| ix) else { return };
        self.pipe(door, commands.join("\n") + "\n");
    }

    /// Whoever has the key is looked at.
    fn look_for(&mut self, key: &str) {
        let Some(run) = &self.run else { return };
        let has = |(ix, node): (ContainerIx, &Node)| {
            let there = node.keyspace().get(key.as_bytes()).is_some();
            (there && node.cluster().me().is_master()).then_some(ix)
        };
        let holder = run.world().nodes().find_map(has);
        let looks_at_it = self.selected.and_then(|ix| run.world().node(ix));
        if looks_at_it.is_none_or(|node| node.keyspace().get(key.as_bytes()).is_none()) {
            self.selected = holder.or(self.selected);
        }
        self.page.inspector = InspectorTab::Keys;
    }
}
