//! Builds the buttons for a node, which the node menu, the Failures panel and the keyboard shortcuts share.
//!
//! Each action has a label, an equivalent command, and a sentence about its effect that names every other server that
//! it takes down. An unavailable action gives the reason instead.
//!
//! A shortcut always does the same as its button. Network faults between nodes are not listed: they are drawn on the
//! stage.

mod commands;
pub(crate) mod faults;
mod joining;
mod new_address;
mod promote;
mod replicate;

use crate::Session;
use crate::controls::cluster_commands::cli;
use crate::controls::failures::active::missing_owner;
use crate::simulation::run::Run;
use crate::simulation::run::view::next_step::{self, Advice};
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::spec::{ContainerIx, Restart};
use slotlab_engine::sim::terminal::docker::containers;
use slotlab_engine::sim::{Action, ClockChange};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, OperationMessage};
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::button::Button;

/// The next step in setting up a cluster or adding a server, if there is one.
pub(crate) fn advice(session: &Session, members: &Members) -> Option<Advice> {
    next_step::advice(session).or_else(|| joining::new_node_advice(session, members))
}

/// Returns the message for the shortcut `key` on the node called `name`, if that action is available.
pub fn for_key(session: &Session, name: &str, key: &str) -> Option<Message> {
    let run = session.run.as_ref()?;
    let members = Members::of(run);
    let member = members.0.iter().find(|member| member.name == name)?;
    let all = NodeActionBuilder::new(session.page.lang, run, &members, member).shortcuts(session);
    all.into_iter().find(|it| it.0.eq_ignore_ascii_case(key)).map(|it| it.1)
}

/// Whether the current lesson part, which may restrict the controls, permits a shortcut's action.
fn is_offered(session: &Session, shortcut: &Message) -> bool {
    let section = match shortcut {
        Message::Act(Action::KillProcess(_) | Action::Pause(_) | Action::Restart(_)) => {
            Section::FailNode
        }
        Message::Operation(OperationMessage::Isolate(_)) => Section::CutNetwork,
        _ => Section::Restore,
    };
    allows(session, section)
}

/// Whether the node menu offers the actions of a section. A lesson part that names no sections offers all of them.
pub(crate) fn allows(session: &Session, section: Section) -> bool {
    session.sections().has(section) || !session.screen().follows_run && is_unlimited(session)
}

/// Whether no lesson limits the node menu to the sections that it names.
pub(crate) fn is_unlimited(session: &Session) -> bool {
    session.lessons.part_view().is_none_or(|part| part.sections.is_empty())
}

/// Builds the action buttons for one node.
pub(crate) struct NodeActionBuilder<'a> {
    lang: Lang,
    run: &'a Run,
    members: &'a Members<'a>,
    member: &'a Member<'a>,
    container: &'a str,
}

impl<'a> NodeActionBuilder<'a> {
    pub(crate) fn new(
        lang: Lang,
        run: &'a Run,
        members: &'a Members<'a>,
        member: &'a Member<'a>,
    ) -> NodeActionBuilder<'a> {
        NodeActionBuilder { lang, run, members, member, container: run.container_name(member.ix) }
    }
    fn ix(&self) -> ContainerIx {
        self.member.ix
    }
    /// The buttons that have a keyboard shortcut, with their keys.
    pub(crate) fn shortcut_buttons(&self) -> [(&'static str, Button); 4] {
        [("K", self.kill()), ("P", self.pause()), ("R", self.restart()), ("I", self.isolate())]
    }
    /// The shortcuts that work now.
    pub(crate) fn shortcuts(&self, session: &Session) -> Vec<(String, Message)> {
        let all = self.shortcut_buttons().into_iter();
        let enabled = all.filter_map(|(key, button)| Some((key.to_owned(), button.message?)));
        enabled.filter(|it| is_offered(session, &it.1)).collect()
    }
    /// The buttons for the server's next step in joining the cluster.
    pub(crate) fn join_buttons(&self) -> Vec<Button> {
        joining::actions(self.lang, self.run, self.members, self.member)
    }
    pub(crate) fn replicate_buttons(&self) -> Vec<Button> {
        replicate::buttons(self)
    }
    pub(crate) fn has_master(&self) -> bool {
        self.members.master_of(self.member).is_some()
    }
    /// The message id of the reason to disable a button, if the server is not running.
    fn is_off(&self) -> Option<&'static str> {
        (self.member.state == ProcessState::Off).then_some("act-why-not-running")
    }

    /// The Docker container that the server runs in, or `None` for a process on the host.
    pub(crate) fn docker_container(&self) -> Option<ContainerIx> {
        let spec = self.run.world().spec();
        let outer = spec.container(self.ix())?.parent.unwrap_or(self.ix());
        containers(spec).contains(&outer).then_some(outer)
    }
    fn names(&self, nodes: &[ContainerIx]) -> String {
        nodes.iter().map(|&ix| self.run.name_of(ix)).collect::<Vec<_>>().join(", ")
    }

    /// An enabled button. `label` and `description` are message ids.
    pub(crate) fn action(
        &self,
        label: &str,
        description: &str,
        command: String,
        message: Message,
    ) -> Button {
        self.action_with(label, description, command, message, &[])
    }
    /// Like `action`, for texts that also name other nodes.
    fn action_with(
        &self,
        label: &str,
        description: &str,
        command: String,
        message: Message,
        others: &[ContainerIx],
    ) -> Button {
        let args = [
            ("who", Arg::from(self.member.name.as_str())),
            ("others", self.names(others).into()),
            ("count", others.len().into()),
        ];
        Button {
            commands: vec![command],
            description: text(self.lang, description, &args),
            ..Button::new(text(self.lang, label, &args), message)
        }
    }
    /// Disables the button if there is a reason, which is a message id.
    fn disabled_if(&self, reason: Option<&str>, button: Button) -> Button {
        match reason {
            Some(id) => {
                button.disabled(text(self.lang, id, &[("who", self.member.name.as_str().into())]))
            }
            None => button,
        }
    }

    fn kill(&self) -> Button {
        let command = self.kill_command();
        self.disabled_if(
            self.is_off(),
            self.action(
                "action-kill",
                "action-kill-says",
                command,
                Message::Act(Action::KillProcess(self.ix())),
            ),
        )
    }

    pub(crate) fn pause(&self) -> Button {
        let is_paused = self.member.state == ProcessState::Paused;
        let (label, description, signal, action) = if is_paused {
            ("act-resume", "action-resume-says", "CONT", Action::Resume(self.ix()))
        } else {
            ("act-pause", "action-pause-says", "STOP", Action::Pause(self.ix()))
        };
        let disabled_reason =
            (!is_paused && !self.member.is_responsive()).then_some("act-why-not-running");
        let command = self.signal(signal);
        self.disabled_if(
            disabled_reason,
            self.action(label, description, command, Message::Act(action)),
        )
    }

    pub(crate) fn restart(&self) -> Button {
        let (label, description, action) = match self.member.state {
            ProcessState::Off => ("act-start", "action-start-says", Action::Start(self.ix())),
            ProcessState::Paused | ProcessState::Loading | ProcessState::Up => {
                ("act-restart", "action-restart-says", Action::Restart(self.ix()))
            }
        };
        // Docker does not start a container whose network is gone.
        if let Some(owner) = missing_owner(self.run, self.ix()).filter(|_| self.is_off().is_some())
        {
            let command =
                format!("docker start {} {}", self.run.container_name(owner), self.container);
            let msg = Message::Console(ConsoleMessage::RunLine(command.clone()));
            return self.action(label, description, command, msg);
        }
        let command = self.start_command();
        self.action(label, description, command, Message::Act(action))
    }

    pub(crate) fn isolate(&self) -> Button {
        let (label, description) = if self.member.is_isolated {
            ("act-rejoin", "action-rejoin-says")
        } else {
            ("act-isolate", "action-isolate-says")
        };
        let command = self.isolate_command();
        self.action(
            label,
            description,
            command,
            Message::Operation(OperationMessage::Isolate(self.ix())),
        )
    }

    /// The button that crashes the process. Its description follows the container's restart policy.
    fn crash(&self) -> Button {
        let spec = self.run.world().spec();
        let policy = spec
            .container(self.ix())
            .map(|container_spec| container_spec.restart)
            .unwrap_or_default();
        let description = match policy {
            Restart::No => "action-crash-stays",
            Restart::Always => "action-crash-always",
            Restart::UnlessStopped => "action-crash-unless-stopped",
            Restart::OnFailure(_) => "action-crash-on-failure",
        };
        let others = self.network_dependents(self.ix());
        let mut button = self.disabled_if(
            self.is_off(),
            self.action_with(
                "action-crash",
                description,
                self.signal("9"),
                Message::Act(Action::Crash(self.ix())),
                &others,
            ),
        );
        if button.message.is_some() && !others.is_empty() {
            let args = [("others", self.names(&others).into())];
            button.description +=
                &format!(" {}", text(self.lang, "action-kill-container-others", &args));
        }
        button
    }

    fn stop(&self, container: ContainerIx) -> Button {
        let others = self.network_dependents(container);
        self.disabled_if(
            self.is_off(),
            self.action_with(
                "action-stop",
                if others.is_empty() { "action-stop-says" } else { "action-stop-others" },
                format!("docker stop {}", self.run.container_name(container)),
                Message::Act(Action::Stop(container)),
                &others,
            ),
        )
    }

    fn kill_container(&self, container: ContainerIx) -> Button {
        let others = self.network_dependents(container);
        self.disabled_if(
            self.is_off(),
            self.action_with(
                "action-kill-container",
                if others.is_empty() {
                    "action-kill-container-says"
                } else {
                    "action-kill-container-others"
                },
                format!("docker kill {}", self.run.container_name(container)),
                Message::Act(Action::Kill(container)),
                &others,
            ),
        )
    }

    fn power(&self) -> Button {
        let machine = self.run.servers_on_same_host(self.ix());
        let others: Vec<ContainerIx> = self
            .run
            .world()
            .with_namespace_peers(&machine)
            .into_iter()
            .filter(|ix| self.is_other_server(*ix))
            .collect();
        self.disabled_if(
            self.is_off(),
            self.action_with(
                "action-power",
                if others.is_empty() { "action-power-says" } else { "action-power-others" },
                format!("poweroff -f {}", self.comment("commands-on-host")),
                Message::Act(Action::LosePower(machine)),
                &others,
            ),
        )
    }

    fn disk(&self) -> Button {
        self.action(
            "action-disk",
            "action-disk-says",
            self.comment("commands-wipe-disk"),
            Message::Operation(OperationMessage::LoseDisk(self.ix())),
        )
    }

    fn change_clock(&self, jump_ms: i64, is_reset: bool) -> Button {
        let (label, description, command, change) = match (is_reset, 0 < jump_ms) {
            (true, true) => (
                "action-clock-right",
                "action-clock-right-says",
                "chronyc makestep",
                ClockChange::Reset,
            ),
            (_, true) => (
                "action-clock-ahead",
                "action-clock-ahead-says",
                "date -s '+1 minute'",
                ClockChange::Jump(jump_ms),
            ),
            (_, false) => (
                "action-clock-back",
                "action-clock-back-says",
                "date -s '-1 minute'",
                ClockChange::Jump(jump_ms),
            ),
        };
        let msg = Message::Act(Action::Clock { node: self.ix(), change });
        let command = format!("{command} {}", self.comment("commands-own-clock"));
        self.action(label, description, command, msg)
    }

    /// The manual failover as offered on a master, where users look for it. The command is still sent to one of its
    /// replicas.
    pub(crate) fn failover_to_replica(&self) -> Option<Button> {
        let is_its_replica = |other: &&Member| {
            let master = self.members.master_of(other).map(|index| self.members.0[index].ix);
            master == Some(self.ix()) && other.is_responsive()
        };
        let replica =
            self.members.0.iter().find(is_its_replica).filter(|_| self.member.is_responsive())?.ix;
        let command = format!("{} cluster failover", cli(self.run.world(), replica));
        let (label, description, msg) = (
            "act-hand-over",
            "act-hand-over-says",
            Message::Console(ConsoleMessage::RunLine(command.clone())),
        );
        Some(self.action_with(label, description, command, msg, &[replica]))
    }

    /// The other running servers that use this container's network namespace, and so lose their network with it.
    fn network_dependents(&self, container: ContainerIx) -> Vec<ContainerIx> {
        let spec = self.run.world().spec();
        let namespace_ix = spec.container(self.ix()).map(|container_spec| container_spec.namespace);
        let owner = namespace_ix
            .and_then(|namespace_ix| spec.namespaces.get(usize::from(namespace_ix.0))?.owner);
        let shares_namespace = |ix: &ContainerIx| {
            spec.container(*ix).map(|container_spec| container_spec.namespace) == namespace_ix
        };
        let servers = self.run.shown_servers().iter().copied();
        if owner == Some(container) {
            servers.filter(|ix| shares_namespace(ix) && self.is_other_server(*ix)).collect()
        } else {
            Vec::new()
        }
    }
    fn is_other_server(&self, ix: ContainerIx) -> bool {
        ix != self.ix()
            && self.members.get(ix).is_some_and(|other| other.state != ProcessState::Off)
    }
}
