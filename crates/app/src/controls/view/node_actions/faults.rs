//! Builds the button for each `FaultKind` on a node. Unlike the shortcuts P, R and I, which toggle, these buttons never
//! end a fault.

use super::{NodeActionBuilder, new_address};
use crate::controls::network_commands;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::view::server_state::ProcessState;
use slotlab_common::i18n::word;
use slotlab_common::model::fault::{CLOCK_JUMP_MS, REPLICATION_DELAY_US};
use slotlab_engine::sim::{Rule, RuleEffect};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::{CutDirection, PartitionEffect, Scope};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::failures_panel::{FailuresMessage, FaultKind};

impl NodeActionBuilder<'_> {
    /// The button for a fault, which describes its effect or the reason why it is unavailable for this node.
    pub(crate) fn fault(&self, kind: FaultKind) -> Button {
        self.try_fault(kind).unwrap_or_else(|reason| {
            let button = Button { label: word(self.lang, kind.names().label), ..Button::default() };
            button.disabled(word(self.lang, reason))
        })
    }

    pub(crate) fn correct_clock(&self) -> Button {
        self.change_clock(CLOCK_JUMP_MS, true)
    }

    /// The button that adds a network rule between this replica and its master.
    fn replication_fault(
        &self,
        kind: FaultKind,
        description: &str,
        verdict: RuleEffect,
    ) -> Result<Button, &'static str> {
        let master = self.members.master_of(self.member).ok_or("failures-no-replica")?;
        let master = self.members.0[master].ix;
        let cut_off = vec![master.min(self.ix()), master.max(self.ix())];
        let cut = NetworkPartition {
            cut_off,
            scope: Scope::Pair,
            direction: CutDirection::Both,
            effect: Some(PartitionEffect::Block),
        };
        let rule = Rule { verdict, ..cut.rule() };
        let disabled_reason =
            self.run.world().rules().any(|it| *it == rule).then_some("failures-already");
        let command = network_commands::of(self.lang, self.run, &rule, true).replace('\n', "; ");
        let msg = Message::Failures(FailuresMessage::AddRule(rule));
        Ok(self.disabled_if(
            disabled_reason,
            self.action(kind.names().label, description, command, msg),
        ))
    }

    fn try_fault(&self, kind: FaultKind) -> Result<Button, &'static str> {
        let container = || self.docker_container().ok_or("failures-no-container");
        Ok(match kind {
            FaultKind::Freeze if self.member.state == ProcessState::Paused => {
                return Err("failures-already");
            }
            FaultKind::CutOff if self.member.is_isolated => return Err("failures-already"),
            FaultKind::Restart if self.is_off().is_some() => return Err("act-why-not-running"),
            FaultKind::Kill => self.kill(),
            FaultKind::Freeze => self.pause(),
            FaultKind::CutOff => Button {
                message: Some(Message::Failures(FailuresMessage::CutOff(self.ix()))),
                ..self.isolate()
            },
            FaultKind::CutReplication => {
                self.replication_fault(kind, "failures-cut-replication-says", RuleEffect::Drop)?
            }
            FaultKind::SlowReplication => self.replication_fault(
                kind,
                "failures-slow-replication-says",
                RuleEffect::Slow(REPLICATION_DELAY_US),
            )?,
            FaultKind::LoseHost => self.power(),
            FaultKind::Restart => self.restart(),
            FaultKind::Crash => self.crash(),
            FaultKind::StopContainer => self.stop(container()?),
            FaultKind::KillContainer => self.kill_container(container()?),
            FaultKind::WipeDisk => self.disk(),
            FaultKind::ClockAhead => self.change_clock(CLOCK_JUMP_MS, false),
            FaultKind::ClockBack => self.change_clock(-CLOCK_JUMP_MS, false),
            FaultKind::NewAddress => new_address::of_node(self, true),
            FaultKind::NewAddressWithoutDisk => new_address::of_node(self, false),
            FaultKind::NewAddressForAll => new_address::of_all(self),
        })
    }
}
