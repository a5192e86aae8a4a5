//! Summarizes a student's actions in a lesson part without translation: command lines as they were typed, and faults as
//! a lesson file names them.

use crate::simulation::run::{Run, action_impact};
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::workload::keys::spec::describe_traffic;
use slotlab_common::model::application::{ApplicationSpec, WorkloadKind};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::history::ClientKind;
use slotlab_engine::sim::{Action, Entry, Place, PlaceSet};

const DELETE_KEYS: &str = "delete keys";

/// Describes the timestamped actions in `acts`. A shell line counts as one action, whatever else it does at that
/// moment.
pub(crate) fn describe_actions(run: &Run, acts: &[(u64, Action)]) -> Vec<String> {
    let mut shell_line_at = None;
    let is_separate = |(at, action): &&(u64, Action)| match action {
        Action::Shell { .. } => {
            shell_line_at = Some(*at);
            true
        }
        Action::Type { .. } => true,
        _ => shell_line_at != Some(*at),
    };
    let mut descriptions: Vec<_> = acts
        .iter()
        .filter(is_separate)
        .filter_map(|(_, action)| describe_action(run, action))
        .collect();
    descriptions.dedup_by(|one, other| one == other && one == DELETE_KEYS);
    descriptions
}

/// Describes one action, such as `start 7001` or `cluster failover`. `None` if the action changes nothing.
pub(crate) fn describe_action(run: &Run, action: &Action) -> Option<String> {
    let on_node = |name: &str, ix: &ContainerIx| Some(format!("{name} {}", run.name_of(*ix)));
    match action {
        Action::Shell { line, .. } => Some(line.clone()),
        _ if !action_impact::changes(action) => None,
        Action::Kill(ix) if run.world().has_docker() => on_node("kill-container", ix),
        Action::Kill(ix) | Action::KillProcess(ix) => on_node("kill", ix),
        Action::Crash(ix) => on_node("crash", ix),
        Action::Terminate(ix) | Action::Stop(ix) => on_node("stop", ix),
        Action::Start(ix) => on_node("start", ix),
        Action::Restart(ix) => on_node("restart", ix),
        Action::Remove { node, .. } => on_node("remove", node),
        Action::Pause(ix) => on_node("pause", ix),
        Action::Resume(ix) => on_node("resume", ix),
        Action::LoseDisk(ix) => on_node("lose-disk", ix),
        Action::LosePower(nodes) => on_node("lose-power", nodes.first()?),
        Action::Clock { node, .. } => on_node("clock", node),
        Action::AddServer { .. } => Some("add".into()),
        Action::Rule(rule) => Some(format!("partition {}", group(run, &rule.from))),
        Action::RemoveRule(_) | Action::Heal => Some("heal".into()),
        Action::Latency(_) => Some("latency".into()),
        Action::DropPacket(_) => Some("drop".into()),
        Action::DelayPacket(..) => Some("delay".into()),
        Action::NewAddress(fault) => Some(fault.directive(|ix| run.name_of(ix))),
        Action::StartApplication { spec, .. } => Some(application(spec)),
        Action::AddKeys { spec, .. } => Some(format!("add keys {}", spec.short_text())),
        // A lesson's `delete-keys` sends this to each master. What a student types is a `Shell` or a `Type`.
        Action::RunJob { at: Place::Container(_), argv, .. }
            if argv.last().is_some_and(|it| it == "flushall") =>
        {
            Some(DELETE_KEYS.into())
        }
        Action::CancelAddKeys => Some("cancel adding keys".into()),
        Action::SetTraffic { spec, .. } => Some(describe_traffic(spec)),
        Action::StartWriter { .. } => Some("application".into()),
        Action::Script { .. }
        | Action::Type { .. }
        | Action::Command { .. }
        | Action::OpenClient { .. }
        | Action::RunJob { .. } => command(action),
        Action::DeliverNow(_)
        | Action::StartLoad { .. }
        | Action::Dial { .. }
        | Action::Bytes { .. }
        | Action::BytesAccepted { .. }
        | Action::CloseClient(_)
        | Action::Interrupt(_)
        | Action::CopyFiles { .. }
        | Action::Pin(_)
        | Action::InvalidScript { .. } => None,
    }
}

/// The command line, if the action is one.
fn command(action: &Action) -> Option<String> {
    match action {
        Action::Script { line, .. } | Action::Type { line, .. } => Some(line.clone()),
        Action::Command { argv, .. } => Some(argv.join(" ")),
        Action::OpenClient { argv, .. } | Action::RunJob { argv, .. } => {
            Some(format!("redis-cli {}", argv.join(" ")))
        }
        _ => None,
    }
}

/// The `application` directive with the client, its options and its command.
fn application(spec: &ApplicationSpec) -> String {
    let config = ClientConfig::of(spec);
    let mut words = vec!["application".to_owned()];
    if config != ClientConfig::default() {
        words.push(format!("client {}", config.preset().name()));
    }
    words.extend(config.changed().iter().map(|(it, value)| format!("option {}={value}", it.name)));
    words.extend(match &spec.workload {
        WorkloadKind::Push(key) => Some(format!("push {key}")),
        WorkloadKind::Set(key) => Some(format!("set {key}")),
        WorkloadKind::Incr(key) => Some(format!("incr {key}")),
        _ => None,
    });
    words.extend(spec.count.map(|count| format!("count {count}")));
    words.join(" ")
}

fn group(run: &Run, group: &PlaceSet) -> String {
    let (places, prefix) = match group {
        PlaceSet::Everyone => return "all".into(),
        PlaceSet::Only(places) => (places, ""),
        PlaceSet::AllBut(places) => (places, "all but "),
    };
    let name = |place: &Place| match place {
        Place::Host => "host".into(),
        Place::Container(ix) => run.name_of(*ix),
    };
    format!("{prefix}{}", places.iter().map(name).collect::<Vec<_>>().join(" "))
}

/// The first command that was rejected, its error message and its time.
pub(crate) fn first_refusal(run: &Run, log: &[Entry]) -> Option<(String, String, Time)> {
    refusals(run, log).find_map(|(action, code, error, at)| {
        // Other errors of a read, such as CLUSTERDOWN, are how a student examines the cluster.
        let read = || command(action).filter(|_| code == Some("CROSSSLOT"));
        Some((describe_action(run, action).or_else(read)?, error, at))
    })
}

/// The first command that failed with this error code, even if it only reads, and when it was sent.
pub(super) fn first_failure_with(run: &Run, log: &[Entry], code: &str) -> Option<(String, Time)> {
    let (action, .., at) =
        refusals(run, log).find(|(_, error_code, ..)| *error_code == Some(code))?;
    Some((describe_action(run, action).or_else(|| command(action))?, at))
}

/// Each refused action with its error's code and message, and its time.
fn refusals<'a>(
    run: &'a Run,
    log: &'a [Entry],
) -> impl Iterator<Item = (&'a Action, Option<&'a str>, String, Time)> {
    let operations = run.world().history().operations();
    operations.filter(|it| it.kind == ClientKind::RedisCli && !it.is_auxiliary).filter_map(
        move |operation| {
            let error = operation.reply()?.as_error()?;
            let before = &log[..log.partition_point(|entry| entry.id <= operation.after)];
            let (action, at) =
                before.iter().rev().find_map(|entry| Some((entry.action()?, entry.at)))?;
            Some((action, operation.error_code(), error.trim().to_owned(), at))
        },
    )
}
