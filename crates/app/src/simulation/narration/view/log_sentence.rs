//! Formats a log entry as one plain sentence, for the log panel, the caption and the timeline's marks.

use crate::simulation::application::view::wording;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::Run;
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::key_set::display_name;
use slotlab_common::i18n::{self, Arg, Lang, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::action::ScriptMode;
use slotlab_common::model::key_workload::Traffic;
use slotlab_common::model::new_address::NewAddress;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::script::{describe_write, keys_added, load_report};
use slotlab_engine::sim::{
    Action, ClockChange, ContainerEvent, Entry, EntryKind, EntrySource, Place, Rule,
};
use slotlab_ui_protocol::messages::partition::{CutDirection, PartitionEffect, Scope};

/// The sentence for an entry. `None` for raw output of a terminal or a server, which is not reworded.
pub fn of(lang: Lang, run: &Run, entry: &Entry) -> Option<String> {
    let who = match entry.source {
        EntrySource::Container(ix) => run.name_of(ix),
        EntrySource::User | EntrySource::Client(_) => String::new(),
    };
    match &entry.kind {
        EntryKind::Server(ServerEvent::SlotsMoved { to, first, count, .. }) => {
            let last = range_end(run, entry, *first, *count);
            let args = [
                ("who", who.into()),
                ("to", run.node_name(*to).into()),
                ("count", u64::from(*count).into()),
                ("first", first.to_string().into()),
                ("last", last.unwrap_or(*first).to_string().into()),
            ];
            Some(text(
                lang,
                if last.is_some() { "log-owns-range" } else { "log-owns-slots" },
                &args,
            ))
        }
        EntryKind::Server(reported) => {
            Some(i18n::server_event(lang, &who, reported, &|id| run.node_name(id)))
        }
        EntryKind::KeysAdded { written, total } => Some(keys_added(lang, *written, *total)),
        EntryKind::Container(event) => Some(of_container_event(lang, &who, *event)),
        EntryKind::Action(action) => of_action(lang, run, action),
        EntryKind::Load(report) => Some(load_report(lang, report)),
        EntryKind::Write(write) => Some(describe_write(lang, write)),
        EntryKind::Logged(_)
        | EntryKind::Output(_)
        | EntryKind::Reply(_)
        | EntryKind::NoReply(_)
        | EntryKind::Ended(_) => None,
    }
}

/// The last of `count` slots from `first` on, if they are certain to be one range.
fn range_end(run: &Run, entry: &Entry, first: Slot, count: u32) -> Option<Slot> {
    let samples = run.timeline().availability();
    let (_, sample) = samples[..samples.partition_point(|(at, _)| *at <= entry.at)].last()?;
    let span = sample.spans.iter().find(|span| span.first == first && span.count() == count)?;
    let has_more = sample.spans.iter().any(|it| it.owner == span.owner && first < it.first);
    (1 < count && !has_more).then_some(span.last)
}

fn of_container_event(lang: Lang, who: &str, event: ContainerEvent) -> String {
    let (id, count) = match event {
        ContainerEvent::Created => ("life-created", 0),
        ContainerEvent::Starting => ("life-starting", 0),
        ContainerEvent::Started => ("life-started", 0),
        ContainerEvent::Ready => ("life-ready", 0),
        ContainerEvent::Exited(137) => ("life-killed", 137),
        ContainerEvent::Exited(code) => ("life-exited", u64::from(code.unsigned_abs())),
        ContainerEvent::PowerLost => ("life-power-lost", 0),
        ContainerEvent::RestartPlanned { delay_ms } => ("life-restart-planned", delay_ms),
        ContainerEvent::NewAddressAssigned { ip, delay_ms } => {
            let args =
                [("who", who.into()), ("ip", ip.to_string().into()), ("count", delay_ms.into())];
            return text(lang, "life-new-address-assigned", &args);
        }
        ContainerEvent::NoNetworkToJoin => ("life-no-network", 0),
        ContainerEvent::AddressInUse => ("life-address-in-use", 0),
        ContainerEvent::PortAllocated { port } => ("life-port-allocated", u64::from(port)),
        ContainerEvent::NetworkLost => ("life-lost-network", 0),
        ContainerEvent::Paused => ("life-paused", 0),
        ContainerEvent::Resumed => ("life-resumed", 0),
        ContainerEvent::Removed => ("life-removed", 0),
        ContainerEvent::DiskLost => ("life-disk-lost", 0),
    };
    text(lang, id, &[("who", who.into()), ("count", count.into())])
}

fn of_new_address(lang: Lang, run: &Run, fault: &NewAddress) -> String {
    let id = if fault.keeps_disk { "did-new-address" } else { "did-new-address-no-disk" };
    let first = fault.nodes.first().map(|ix| run.name_of(*ix)).unwrap_or_default();
    text(lang, id, &[("who", first.into()), ("count", fault.nodes.len().into())])
}

fn of_application(lang: Lang, config: &ClientConfig) -> String {
    if *config == ClientConfig::default() {
        return word(lang, "did-start-application");
    }
    text(lang, "application-started", &[("client", wording::client(lang, config).into())])
}

/// The sentence of an action; None for a client's connection or keystroke.
#[expect(clippy::too_many_lines, reason = "a table: the sentence of each action")]
pub(crate) fn of_action(lang: Lang, run: &Run, action: &Action) -> Option<String> {
    let about_node = |id: &str, ix: ContainerIx| {
        let container = run.world().spec().container(ix).map(|c| c.name.as_str()).unwrap_or("");
        let args = [("who", Arg::from(run.name_of(ix))), ("container", container.into())];
        Some(text(lang, id, &args))
    };
    match action {
        Action::Kill(ix) if run.world().has_docker() => about_node("did-kill-container", *ix),
        Action::Kill(ix) | Action::KillProcess(ix) => about_node("did-kill-process", *ix),
        Action::Crash(ix) => about_node("did-crash", *ix),
        Action::Terminate(ix) => about_node("did-terminate", *ix),
        Action::Stop(ix) => about_node("did-stop", *ix),
        Action::Start(ix) => about_node("did-start", *ix),
        Action::Restart(ix) => about_node("did-restart", *ix),
        Action::Remove { node, .. } => about_node("did-remove", *node),
        Action::Pause(ix) => about_node("did-pause", *ix),
        Action::Resume(ix) => about_node("did-resume", *ix),
        Action::LoseDisk(ix) => about_node("did-lose-disk", *ix),
        Action::LosePower(nodes) => {
            let names: Vec<String> = run
                .world()
                .with_namespace_peers(nodes)
                .into_iter()
                .map(|ix| run.name_of(ix))
                .collect();
            Some(text(lang, "did-lose-power", &[("who", names.join(", ").into())]))
        }
        Action::Clock { node, change } => Some(of_clock(lang, &run.name_of(*node), *change)),
        Action::AddServer { .. } => Some(word(lang, "did-add-server")),
        Action::RemoveRule(rule) => Some(of_rule_removal(lang, run, rule)),
        Action::NewAddress(fault) => Some(of_new_address(lang, run, fault)),
        Action::StartApplication { spec, .. } => {
            Some(of_application(lang, &ClientConfig::of(spec)))
        }
        Action::StartWriter { .. } => Some(word(lang, "did-start-application")),
        Action::AddKeys { spec, .. } => {
            Some(text(lang, "did-add-keys", &[("keys", spec.short_text().into())]))
        }
        Action::CancelAddKeys => Some(word(lang, "did-cancel-add-keys")),
        Action::SetTraffic { spec, .. } => Some(of_traffic(lang, spec.traffic.as_ref())),
        Action::Rule(rule) => Some(of_rule(lang, run, rule)),
        Action::Heal => Some(word(lang, "did-heal")),
        Action::Latency(_) => Some(word(lang, "did-latency")),
        Action::DropPacket(_) => Some(word(lang, "did-drop-packet")),
        Action::DelayPacket(..) => Some(word(lang, "did-delay-packet")),
        Action::DeliverNow(_) => Some(word(lang, "did-deliver-now")),
        Action::Shell { line, .. }
        | Action::Type { line, .. }
        | Action::Script { line, mode: ScriptMode::Job | ScriptMode::Procedure, .. } => {
            Some(text(lang, "did-type", &[("line", line.as_str().into())]))
        }
        Action::Command { node, argv } => {
            let args = [("who", Arg::from(run.name_of(*node))), ("line", argv.join(" ").into())];
            Some(text(lang, "did-command", &args))
        }
        Action::RunJob { argv, .. } => {
            Some(text(lang, "did-run-job", &[("line", argv.join(" ").into())]))
        }
        Action::StartLoad { load, .. } => {
            let args =
                [("writes", u64::from(load.writes).into()), ("keys", u64::from(load.keys).into())];
            Some(text(lang, "did-start-load", &args))
        }
        Action::OpenClient { .. }
        | Action::Script { mode: ScriptMode::Terminal, .. }
        | Action::CopyFiles { .. }
        | Action::Pin(_)
        | Action::InvalidScript { .. }
        | Action::Interrupt(_)
        | Action::CloseClient(_)
        | Action::Dial { .. }
        | Action::Bytes { .. }
        | Action::BytesAccepted { .. } => None,
    }
}

fn of_traffic(lang: Lang, traffic: Option<&Traffic>) -> String {
    let Some(traffic) = traffic else { return word(lang, "did-traffic-off") };
    let action = match &traffic.hot_key {
        Some(key) => text(lang, "did-traffic-hot", &[("key", display_name(key).into())]),
        None => word(lang, "did-traffic-even"),
    };
    if traffic.reads_from_replicas {
        text(lang, "did-traffic-replicas", &[("action", action.into())])
    } else {
        action
    }
}

fn of_rule_removal(lang: Lang, run: &Run, rule: &Rule) -> String {
    match NetworkPartition::latest(std::iter::once(rule)).and_then(|cut| cut.effect) {
        Some(PartitionEffect::Delay | PartitionEffect::PacketLoss) => {
            text(lang, "did-lift-harm", &[("who", cut_off_names(run, rule).into())])
        }
        Some(PartitionEffect::Block) | None => word(lang, "did-lift"),
    }
}

fn of_clock(lang: Lang, who: &str, change: ClockChange) -> String {
    let (id, amount) = match change {
        ClockChange::Jump(ms) if ms < 0 => ("did-clock-back", ms.unsigned_abs() / 1000),
        ClockChange::Jump(ms) => ("did-clock-ahead", ms.unsigned_abs() / 1000),
        ClockChange::Drift(drift) if drift < 0 => {
            ("did-clock-slow", u64::from(drift.unsigned_abs()) / 10_000)
        }
        ClockChange::Drift(drift) => ("did-clock-fast", u64::from(drift.unsigned_abs()) / 10_000),
        ClockChange::Reset => ("did-clock-right", 0),
    };
    text(lang, id, &[("who", who.into()), ("by", amount.into())])
}

fn of_rule(lang: Lang, run: &Run, rule: &Rule) -> String {
    if let Some(partition) = NetworkPartition::latest(std::iter::once(rule))
        .filter(|partition| !partition.cut_off.is_empty())
    {
        if let (Scope::Pair, [one, other]) = (partition.scope, &partition.cut_off[..]) {
            let effect_name = match partition.effect {
                Some(PartitionEffect::Delay) => "slow",
                Some(PartitionEffect::PacketLoss) => "lossy",
                Some(PartitionEffect::Block) | None => "stop",
            };
            let link = partition.direction.between(&run.name_of(*one), &run.name_of(*other));
            return text(lang, "did-link", &[("harm", effect_name.into()), ("link", link.into())]);
        }
        let id = match partition.effect {
            Some(PartitionEffect::Delay) => "did-slow-line",
            Some(PartitionEffect::PacketLoss) => "did-lossy-line",
            Some(PartitionEffect::Block) | None => "did-cut-off",
        };
        let direction_name = match partition.direction {
            CutDirection::Both => "both",
            CutDirection::Out => "out",
            CutDirection::In => "in",
        };
        return text(
            lang,
            id,
            &[("who", cut_off_names(run, rule).into()), ("way", direction_name.into())],
        );
    }
    match &rule.from {
        slotlab_engine::sim::PlaceSet::Only(places) => {
            let name = |place: &Place| match place {
                Place::Host => word(lang, "client"),
                Place::Container(ix) => run.name_of(*ix),
            };
            let names: Vec<String> = places.iter().map(name).collect();
            text(lang, "did-cut-off", &[("who", names.join(", ").into()), ("way", "both".into())])
        }
        slotlab_engine::sim::PlaceSet::Everyone | slotlab_engine::sim::PlaceSet::AllBut(_) => {
            word(lang, "did-rule")
        }
    }
}

/// The names of the nodes that a partition rule cuts off.
fn cut_off_names(run: &Run, rule: &Rule) -> String {
    let partition = NetworkPartition::latest(std::iter::once(rule));
    let nodes = partition.map(|partition| partition.cut_off).unwrap_or_default();
    let names: Vec<String> = nodes.into_iter().map(|ix| run.name_of(ix)).collect();
    names.join(", ")
}
