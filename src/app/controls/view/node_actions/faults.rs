//! A node's faults by kind. Unlike the keys P, R and I, these buttons never end a fault.

use super::{At, JUMP, NodeButton, Row, new_address};
use crate::app::controls::network_commands;
use crate::app::controls::partition::{Cut, CutDirection, Harm, Scope};
use crate::app::run::view::server_state::ProcessState;
use crate::protocol::internal::Message;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::failures::{FailuresMessage, FaultKind};
use crate::protocol::internal::node_menu::MenuItem;
use crate::protocol::msg::Msg;
use crate::say::word;
use crate::sim::{Action, Rule, Verdict};

/// Long enough to read from the replica by hand before a write arrives.
const REPLICATION_DELAY_US: u64 = 2_000_000;

/// The id of a fault's name.
fn label_id(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Kill => "deed-kill",
        FaultKind::Freeze => "act-pause",
        FaultKind::CutOff => "act-isolate",
        FaultKind::CutReplication => "failures-cut-replication",
        FaultKind::SlowReplication => "failures-slow-replication",
        FaultKind::LoseHost => "deed-power",
        FaultKind::Restart => "act-restart",
        FaultKind::Crash => "deed-crash",
        FaultKind::StopContainer => "deed-stop",
        FaultKind::KillContainer => "deed-kill-container",
        FaultKind::WipeDisk => "deed-disk",
        FaultKind::ClockAhead => "deed-clock-ahead",
        FaultKind::ClockBack => "deed-clock-back",
        FaultKind::NewAddress => "new-address",
        FaultKind::NewAddressWithoutDisk => "new-address-no-disk",
        FaultKind::NewAddressForAll => "new-address-all",
    }
}

impl At<'_> {
    /// The fault with its effect, or with the reason why this node cannot have it.
    fn fault(&self, kind: FaultKind) -> NodeButton {
        self.try_fault(kind).unwrap_or_else(|reason| NodeButton {
            key: "",
            label: word(self.lang, label_id(kind)),
            command: String::new(),
            says: word(self.lang, reason),
            msg: None,
            danger: false,
        })
    }

    pub(crate) fn fault_item(&self, kind: FaultKind) -> MenuItem {
        MenuItem::Action(Box::new(self.fault_button(kind)), self.fault(kind).says)
    }

    pub(crate) fn fault_button(&self, kind: FaultKind) -> Button {
        let fault = self.fault(kind);
        let mut button = Button::from(fault.clone());
        if let Some(Msg::Act(Action::Rule(rule))) = fault.msg {
            button.message = Some(Message::Failures(FailuresMessage::AddRule(rule)));
        }
        if kind == FaultKind::CutOff && button.message.is_some() {
            button.message = Some(Message::Failures(FailuresMessage::CutOff(self.ix())));
        }
        button
    }

    pub(crate) fn correct_clock(&self) -> NodeButton {
        self.change_clock(JUMP, true)
    }

    /// A network rule between this replica and its master.
    fn replication_fault(
        &self,
        kind: FaultKind,
        says: &str,
        verdict: Verdict,
    ) -> Result<NodeButton, &'static str> {
        let master = self.members.master_of(self.member).ok_or("failures-no-replica")?;
        let master = self.members.0[master].ix;
        let behind = vec![master.min(self.ix()), master.max(self.ix())];
        let cut =
            Cut { behind, scope: Scope::Pair, way: CutDirection::Both, harm: Some(Harm::Stop) };
        let rule = Rule { verdict, ..cut.rule() };
        let why_not = self.run.world().rules().any(|it| *it == rule).then_some("failures-already");
        let command = network_commands::of(self.lang, self.run, &rule, true).replace('\n', "; ");
        let msg = Msg::Act(Action::Rule(rule));
        Ok(self.action(Row { key: "", label: label_id(kind), says, command, why_not, msg }))
    }

    fn try_fault(&self, kind: FaultKind) -> Result<NodeButton, &'static str> {
        let container = || self.docker_container().ok_or("failures-no-container");
        let new_address = |index: usize| new_address::buttons(self)[index].clone();
        Ok(match kind {
            FaultKind::Freeze if self.member.state == ProcessState::Paused => {
                return Err("failures-already");
            }
            FaultKind::CutOff if self.member.isolated => return Err("failures-already"),
            FaultKind::Restart if self.is_off().is_some() => return Err("act-why-not-running"),
            FaultKind::Kill => self.kill(),
            FaultKind::Freeze => self.pause(),
            FaultKind::CutOff => self.isolate(),
            FaultKind::CutReplication => {
                self.replication_fault(kind, "failures-cut-replication-says", Verdict::Drop)?
            }
            FaultKind::SlowReplication => self.replication_fault(
                kind,
                "failures-slow-replication-says",
                Verdict::Slow(REPLICATION_DELAY_US),
            )?,
            FaultKind::LoseHost => self.power(),
            FaultKind::Restart => self.restart(),
            FaultKind::Crash => self.crash(),
            FaultKind::StopContainer => self.stop(container()?),
            FaultKind::KillContainer => self.kill_container(container()?),
            FaultKind::WipeDisk => self.disk(),
            FaultKind::ClockAhead => self.change_clock(JUMP, false),
            FaultKind::ClockBack => self.change_clock(-JUMP, false),
            FaultKind::NewAddress => new_address(0),
            FaultKind::NewAddressWithoutDisk => new_address(1),
            FaultKind::NewAddressForAll => new_address(2),
        })
    }
}
