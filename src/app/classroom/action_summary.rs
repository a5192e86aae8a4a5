//! Summarizes a student's actions in a lesson part without translation: command lines as they were typed, and faults as
//! a lesson file names them.

use crate::action::SimAction;
use crate::app::simulation::run::{Run, action_impact};
use crate::client::{ApplicationSpec, ClientConfig, WorkloadKind};
use crate::model::spec::ContainerIx;
use crate::primitives::Time;
use crate::sim::entry::kind::EntryExt;
use crate::sim::history::ClientKind;
use crate::sim::{Action, Entry, Group, Place};

/// Describes the timestamped actions in `acts`. A shell line counts as one action, whatever else it does at that
/// moment.
pub(crate) fn describe_actions(run: &Run, acts: &[(u64, Action)]) -> Vec<String> {
    let mut shelled = None;
    let own = |(at, action): &&(u64, Action)| match action {
        Action::Shell { .. } => {
            shelled = Some(*at);
            true
        }
        Action::Type { .. } => true,
        _ => shelled != Some(*at),
    };
    acts.iter().filter(own).filter_map(|(_, action)| describe_action(run, action)).collect()
}

/// Describes one action, such as `start 7001` or `cluster failover`. `None` if the action changes nothing.
pub(crate) fn describe_action(run: &Run, action: &Action) -> Option<String> {
    summary(run, &SimAction::decode(action))
}

fn summary(run: &Run, action: &SimAction) -> Option<String> {
    let on = |name: &str, ix: &ContainerIx| Some(format!("{name} {}", run.name_of(*ix)));
    match action {
        SimAction::Shell { line, .. } => Some(line.clone()),
        _ if !action_impact::changes(action) => None,
        SimAction::Kill(ix) if run.world().has_docker() => on("kill-container", ix),
        SimAction::Kill(ix) | SimAction::KillProcess(ix) => on("kill", ix),
        SimAction::Crash(ix) => on("crash", ix),
        SimAction::Terminate(ix) | SimAction::Stop(ix) => on("stop", ix),
        SimAction::Start(ix) => on("start", ix),
        SimAction::Restart(ix) => on("restart", ix),
        SimAction::Remove { node, .. } => on("remove", node),
        SimAction::Pause(ix) => on("pause", ix),
        SimAction::Resume(ix) => on("resume", ix),
        SimAction::LoseDisk(ix) => on("lose-disk", ix),
        SimAction::LosePower(all) => on("lose-power", all.first()?),
        SimAction::Clock { node, .. } => on("clock", node),
        SimAction::AddServer { .. } => Some("add".into()),
        SimAction::Rule(rule) => Some(format!("partition {}", group(run, &rule.from))),
        SimAction::Lift(_) | SimAction::Heal => Some("heal".into()),
        SimAction::Latency(_) => Some("latency".into()),
        SimAction::DropPacket(_) => Some("drop".into()),
        SimAction::DelayPacket(..) => Some("delay".into()),
        SimAction::NewAddress(fault) => Some(fault.directive(|ix| run.name_of(ix))),
        SimAction::StartApplication { spec, .. } => Some(application(spec)),
        SimAction::AddKeys { spec, .. } => Some(format!("add keys {}", spec.short_text())),
        SimAction::CancelAddKeys => Some("cancel adding keys".into()),
        SimAction::SetTraffic { spec, .. } => Some(spec.to_string()),
        SimAction::StartWriter { .. } => Some("application".into()),
        SimAction::Script { .. }
        | SimAction::Type { .. }
        | SimAction::Command { .. }
        | SimAction::OpenClient { .. }
        | SimAction::RunJob { .. } => command(action),
        SimAction::DeliverNow(_)
        | SimAction::StartLoad { .. }
        | SimAction::Dial { .. }
        | SimAction::Bytes { .. }
        | SimAction::Took { .. }
        | SimAction::CloseClient(_)
        | SimAction::Interrupt(_)
        | SimAction::CopyFiles { .. }
        | SimAction::Pin(_)
        | SimAction::InvalidScript { .. } => None,
    }
}

/// The command line, if the action is one.
fn command(action: &SimAction) -> Option<String> {
    match action {
        SimAction::Script { line, .. } | SimAction::Type { line, .. } => Some(line.clone()),
        SimAction::Command { argv, .. } => Some(argv.join(" ")),
        SimAction::OpenClient { argv, .. } | SimAction::RunJob { argv, .. } => {
            Some(format!("redis-cli {}", argv.join(" ")))
        }
        _ => None,
    }
}

/// The `application` directive with the client, its options and its command.
fn application(spec: &ApplicationSpec) -> String {
    let mut words = vec!["application".to_owned()];
    if spec.config != ClientConfig::default() {
        words.push(format!("client {}", spec.config.preset().name()));
    }
    words.extend(
        spec.config.changed().iter().map(|(it, value)| format!("option {}={value}", it.name)),
    );
    words.extend(match &spec.workload {
        WorkloadKind::Push(key) => Some(format!("push {key}")),
        WorkloadKind::Set(key) => Some(format!("set {key}")),
        WorkloadKind::Incr(key) => Some(format!("incr {key}")),
        _ => None,
    });
    words.extend(spec.count.map(|count| format!("count {count}")));
    words.join(" ")
}

fn group(run: &Run, group: &Group) -> String {
    let (places, but) = match group {
        Group::Everyone => return "all".into(),
        Group::These(places) => (places, ""),
        Group::AllBut(places) => (places, "all but "),
    };
    let name = |place: &Place| match place {
        Place::Host => "host".into(),
        Place::Container(ix) => run.name_of(*ix),
    };
    format!("{but}{}", places.iter().map(name).collect::<Vec<_>>().join(" "))
}

/// The first command that was rejected, its error message and its time.
pub(crate) fn refused(run: &Run, log: &[Entry]) -> Option<(String, String, Time)> {
    refusals(run, log).find_map(|(action, code, error, at)| {
        // Other errors of a read, such as CLUSTERDOWN, are how a student examines the cluster.
        let read = || command(action).filter(|_| code == Some("CROSSSLOT"));
        Some((summary(run, action).or_else(read)?, error, at))
    })
}

/// The first command that failed with this error code, even if it only reads, and when it was sent.
pub(super) fn failed_with(run: &Run, log: &[Entry], code: &str) -> Option<(String, Time)> {
    let (action, .., at) = refusals(run, log).find(|(_, own, ..)| *own == Some(code))?;
    Some((summary(run, action).or_else(|| command(action))?, at))
}

/// Each refused action with its error's code and message, and its time.
fn refusals<'a>(
    run: &'a Run,
    log: &'a [Entry],
) -> impl Iterator<Item = (&'a SimAction, Option<&'a str>, String, Time)> {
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
