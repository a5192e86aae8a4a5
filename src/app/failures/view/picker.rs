//! The choice of a fault, and the nodes or hosts that it can hit.

use crate::app::controls::view::node_actions::At;
use crate::app::controls::view::node_actions::faults::label_id;
use crate::app::run::Run;
use crate::app::run::view::server_state::{Member, Members, ProcessState};
use crate::protocol::internal::Message;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::failures::{FailuresMessage, FaultKind, FaultPicker, FaultTarget};
use crate::say::{Lang, word};

const USUAL: [FaultKind; 5] = [
    FaultKind::Kill,
    FaultKind::Freeze,
    FaultKind::CutOff,
    FaultKind::CutReplication,
    FaultKind::LoseHost,
];
const RARE: [FaultKind; 11] = [
    FaultKind::Restart,
    FaultKind::Crash,
    FaultKind::StopContainer,
    FaultKind::KillContainer,
    FaultKind::WipeDisk,
    FaultKind::SlowReplication,
    FaultKind::ClockAhead,
    FaultKind::ClockBack,
    FaultKind::NewAddress,
    FaultKind::NewAddressWithoutDisk,
    FaultKind::NewAddressForAll,
];
/// More masters would push the note of the drawn partition out of sight.
const MAX_QUICK_CUTS: usize = 6;

pub(super) struct Picker<'a> {
    pub(super) lang: Lang,
    pub(super) run: &'a Run,
    pub(super) members: &'a Members<'a>,
}

impl Picker<'_> {
    #[inline(never)]
    pub(super) fn draw(&self, chosen: FaultKind) -> FaultPicker {
        let choice = |kind| {
            let message = Message::Failures(FailuresMessage::Choose(Some(kind)));
            Button {
                is_on: kind == chosen,
                ..Button::new(word(self.lang, label_id(kind)), message)
            }
        };
        let is_rare = RARE.contains(&chosen);
        let other = Button {
            label: word(self.lang, "failures-other"),
            is_on: is_rare,
            ..choice(if is_rare { chosen } else { RARE[0] })
        };
        let members = self.members.0.iter();
        let all =
            |it| self.target(chosen, it, word(self.lang, "failures-all-nodes"), String::new());
        FaultPicker {
            kinds: USUAL.into_iter().map(choice).chain([other]).collect(),
            rare_kinds: RARE.into_iter().filter(|_| is_rare).map(choice).collect(),
            description: self.description(chosen),
            targets: match chosen {
                FaultKind::LoseHost => self.hosts(),
                FaultKind::NewAddressForAll => members.take(1).map(all).collect(),
                _ => members.map(|it| self.node(chosen, it)).collect(),
            },
        }
    }

    #[inline(never)]
    pub(super) fn quick_cuts(&self) -> Vec<FaultTarget> {
        let has_slots = |it: &&Member| it.myself().is_some_and(|me| !me.slots.is_empty());
        let masters = self.members.0.iter().filter(has_slots).take(MAX_QUICK_CUTS);
        masters
            .map(|it| self.target(FaultKind::CutOff, it, it.name.clone(), String::new()))
            .collect()
    }

    /// What the fault does. Where that depends on the node, the text holds for every node.
    fn description(&self, kind: FaultKind) -> String {
        let id = match kind {
            FaultKind::Kill => "deed-kill-says",
            FaultKind::Freeze => "deed-pause-says",
            FaultKind::CutOff => "deed-isolate-says",
            FaultKind::CutReplication => "failures-cut-replication-says",
            FaultKind::SlowReplication => "failures-slow-replication-says",
            FaultKind::LoseHost => "failures-lose-host-says",
            FaultKind::Restart => "deed-restart-says",
            FaultKind::Crash => "failures-crash-says",
            FaultKind::StopContainer => "deed-stop-says",
            FaultKind::KillContainer => "deed-kill-container-says",
            FaultKind::WipeDisk => "deed-disk-says",
            FaultKind::ClockAhead => "deed-clock-ahead-says",
            FaultKind::ClockBack => "deed-clock-back-says",
            FaultKind::NewAddress => "new-address-says",
            FaultKind::NewAddressWithoutDisk => "new-address-no-disk-says",
            FaultKind::NewAddressForAll => "new-address-all-says",
        };
        let ends_container =
            matches!(kind, FaultKind::Crash | FaultKind::StopContainer | FaultKind::KillContainer);
        let ids = [id].into_iter().chain(ends_container.then_some("failures-shared-network"));
        ids.map(|id| word(self.lang, id)).collect::<Vec<_>>().join(" ")
    }

    fn node(&self, kind: FaultKind, member: &Member) -> FaultTarget {
        let role = match self.members.line(member).and_then(|it| it.master) {
            _ if member.state == ProcessState::Off => "failures-target-down",
            Some(_) => "failures-target-replica",
            None => "failures-target-master",
        };
        self.target(kind, member, member.name.clone(), word(self.lang, role))
    }

    /// One target for each group of servers that loses power together.
    fn hosts(&self) -> Vec<FaultTarget> {
        let hosts = self.run.hosts();
        let (mut targets, mut rest): (Vec<_>, Vec<&Member>) =
            (Vec::new(), self.members.0.iter().collect());
        while let Some(&first) = rest.first() {
            let containers = self.run.world().all_on(&self.run.servers_beside(first.ix));
            let group: Vec<&Member>;
            (group, rest) =
                rest.into_iter().partition(|it| it.ix == first.ix || containers.contains(&it.ix));
            let host = hosts.iter().find(|host| host.servers.contains(&first.ix));
            let names: Vec<&str> = group.iter().map(|it| it.name.as_str()).collect();
            let member = group.iter().find(|it| it.state != ProcessState::Off).unwrap_or(&first);
            let label = host.map_or(&first.name, |host| &host.name).clone();
            targets.push(self.target(FaultKind::LoseHost, member, label, names.join(", ")));
        }
        targets
    }

    fn target(
        &self,
        kind: FaultKind,
        member: &Member,
        label: String,
        detail: String,
    ) -> FaultTarget {
        let button = At::new(self.lang, self.run, self.members, member).fault_button(kind);
        let name = format!("{}: {label} {detail}", button.label).trim_end().to_owned();
        FaultTarget { button: Button { label, ..button }, name, detail }
    }
}
