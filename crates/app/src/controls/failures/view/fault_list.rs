//! Describes the active faults, each with the button that ends it.

use crate::controls::failures::active::{self, ActiveFault};
use crate::controls::network_commands;
use crate::controls::view::node_actions::NodeActionBuilder;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, Place, Rule, RuleEffect};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::{CutDirection, Scope};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::failures_panel::{FailuresMessage, FaultRow};

/// The maximum number of nodes named in one list of names.
const MAX_NAMES: usize = 6;

pub(super) struct FaultList<'a> {
    pub(super) lang: Lang,
    pub(super) run: &'a Run,
    pub(super) members: &'a Members<'a>,
}

impl FaultList<'_> {
    pub(super) fn row(&self, fault: &ActiveFault) -> FaultRow {
        let (id, button_id, subject) = match fault {
            ActiveFault::Down(node) => ("active-down", "active-start", self.names(&[*node])),
            ActiveFault::Frozen(node) => ("active-frozen", "active-resume", self.names(&[*node])),
            ActiveFault::PowerLost(servers) => {
                ("active-no-power", "active-power-on", self.names(servers))
            }
            ActiveFault::NetworkLost(servers) => {
                ("active-no-network", "act-restart", self.names(servers))
            }
            ActiveFault::WrongClock(node) => {
                ("active-clock", "action-clock-right", self.names(&[*node]))
            }
            ActiveFault::Network(rule) => match isolated_node(rule) {
                Some(node) => ("active-cut-off", "active-reconnect", self.names(&[node])),
                None => (rule_id(rule), "line-heal", self.sides(rule)),
            },
        };
        let format_message = |id| text(self.lang, id, &[("who", subject.as_str().into())]);
        FaultRow {
            text: format_message(id),
            restore: self.button(format_message(button_id), std::slice::from_ref(fault)),
        }
    }

    pub(super) fn button(&self, label: String, faults: &[ActiveFault]) -> Button {
        let actions = active::restore(self.run, faults);
        let commands = actions.iter().filter_map(|action| self.command(action)).collect();
        Button {
            commands,
            ..Button::new(label, Message::Failures(FailuresMessage::Restore(actions)))
        }
    }

    fn command(&self, action: &Action) -> Option<String> {
        let builder_for = |ix| {
            Some(NodeActionBuilder::new(self.lang, self.run, self.members, self.members.get(ix)?))
        };
        Some(match action {
            Action::Start(ix) | Action::Restart(ix) => match builder_for(*ix) {
                Some(server) => server.start_command(),
                None => format!("docker start {}", self.run.container_name(*ix)),
            },
            Action::Resume(ix) => builder_for(*ix)?.pause().commands.concat(),
            Action::Clock { node, .. } => builder_for(*node)?.correct_clock().commands.concat(),
            Action::RemoveRule(rule) => network_commands::of(self.lang, self.run, rule, false),
            _ => return None,
        })
    }

    /// Formats both sides of a rule, such as `7001, 7004 ↔ 7002, 7003`. A side without a server is the client.
    fn sides(&self, rule: &Rule) -> String {
        let [from, to] = [&rule.from, &rule.to].map(|group| {
            let mut servers = self.run.shown_servers().to_vec();
            servers.retain(|ix| group.has(Place::Container(*ix)));
            if servers.is_empty() { text(self.lang, "client", &[]) } else { self.names(&servers) }
        });
        if rule.both_ways { CutDirection::Both } else { CutDirection::Out }.between(&from, &to)
    }

    fn names(&self, nodes: &[ContainerIx]) -> String {
        let names = nodes.iter().take(MAX_NAMES).map(|ix| self.run.name_of(*ix));
        names.chain((MAX_NAMES < nodes.len()).then(|| "…".into())).collect::<Vec<_>>().join(", ")
    }
}

/// The isolated node, if the rule drops all packets to and from exactly one node.
fn isolated_node(rule: &Rule) -> Option<ContainerIx> {
    let drops_all = rule.verdict == RuleEffect::Drop && rule.both_ways && rule.port.is_none();
    let cut = NetworkPartition::of(rule)
        .filter(|cut| drops_all && cut.scope == Scope::Others && cut.rule() == *rule)?;
    cut.cut_off.first().copied().filter(|_| cut.cut_off.len() == 1)
}

fn rule_id(rule: &Rule) -> &'static str {
    match rule.verdict {
        RuleEffect::Drop | RuleEffect::Reject | RuleEffect::Reset => "active-partition",
        RuleEffect::Slow(_) => "active-latency",
        RuleEffect::Lossy(_) => "active-loss",
        RuleEffect::Pass => "active-exception",
    }
}
