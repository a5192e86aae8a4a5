//! Formats log entries, application writes and workload reports as lines of text.

use crate::sim::entry::POWER_LOSS_EXIT_CODE;
use crate::sim::{
    Action, ContainerEvent, Entry, EntryKind, EntrySource, Place, Report, World, Write,
    WriteOutcome,
};
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::workload::keys::spec::describe_traffic;
use slotlab_common::i18n::{self, Arg, Lang};

/// Formats a log entry in English, prefixed with the seconds since the start of the simulation.
///
/// A line from a server's own log has its own timestamp and gets no such prefix.
pub fn line(world: &World, entry: &Entry) -> String {
    let text = sentence(world, entry);
    // A line of a server's own log has its own time.
    if entry.logged().is_some() {
        return text;
    }
    let at = entry.at.micros_since(world.spec().start);
    format!("{:>4}.{:06} {text}", at / 1_000_000, at % 1_000_000)
}

/// The display name of an entry's subject, such as `you`, `7001` or `client 3`.
pub fn source_name(world: &World, source: EntrySource) -> String {
    match source {
        EntrySource::User => "you".into(),
        EntrySource::Container(ix) => world.name(ix).to_owned(),
        EntrySource::Client(id) => format!("client {}", id.0),
    }
}

/// Formats a log entry in English, like [`line()`] but without the elapsed time.
pub fn sentence(world: &World, entry: &Entry) -> String {
    let source = source_name(world, entry.source);
    match &entry.kind {
        EntryKind::Server(server_event) => {
            i18n::server_event(Lang::En, &source, server_event, &|id| world.name_of(id))
        }
        EntryKind::Logged(log_line) => format!("{source} | {}", log_line.format(entry.at)),
        EntryKind::Action(action) => format!("{source}: {}", describe(world, action)),
        EntryKind::KeysAdded { written, total } => keys_added(Lang::En, *written, *total),
        EntryKind::Container(event) => format!("{source}: {}", describe_container_event(*event)),
        EntryKind::Output(output) => format!("{source} prints {:?}", output.english_text()),
        EntryKind::Reply(reply) => format!("{source} gets {reply:?}"),
        EntryKind::NoReply(why) => format!("{source} gets no reply: {why}"),
        EntryKind::Load(report) => format!("{source}: {}", load_report(Lang::En, report)),
        EntryKind::Write(write) => format!("{source}: {}", describe_write(Lang::En, write)),
        EntryKind::Ended(code) => format!("{source} ends with exit code {code}"),
    }
}

fn describe(world: &World, action: &Action) -> String {
    let place = |at: &Place| match at {
        Place::Host => "on the host".to_owned(),
        Place::Container(ix) => format!("in {}", world.name(*ix)),
    };
    match action {
        Action::NewAddress(fault) => {
            let names: Vec<&str> = fault.nodes.iter().map(|ix| world.name(*ix)).collect();
            let disk = if fault.keeps_disk { "" } else { ", with an empty disk" };
            format!("restart {} at a new address{disk}", names.join(", "))
        }
        Action::StartApplication { at, spec } => {
            format!("start an application {} with {}", place(at), ClientConfig::of(spec))
        }
        Action::StartWriter { at, writer } => {
            format!("start a writer {} for the hash tag {:?}", place(at), writer.tag)
        }
        Action::AddKeys { spec, .. } => format!("add keys {}", spec.short_text()),
        Action::CancelAddKeys => "cancel adding keys".into(),
        Action::SetTraffic { spec, .. } => describe_traffic(spec),
        Action::Script { at, line, .. } => format!("run {line:?} {}", place(at)),
        Action::CopyFiles { files, .. } => {
            let paths: Vec<&str> = files.iter().map(|(path, _)| path.as_str()).collect();
            format!("update files on the host: {}", paths.join(", "))
        }
        Action::Pin(_) => "take node ids and addresses from a transcript".into(),
        Action::InvalidScript { .. } => "bash -c is not run: it needs one argument".into(),
        // Transcripts contain this text.
        Action::Kill(_)
        | Action::Crash(_)
        | Action::KillProcess(_)
        | Action::Terminate(_)
        | Action::Stop(_)
        | Action::Start(_)
        | Action::Restart(_)
        | Action::Remove { .. }
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::LoseDisk(_)
        | Action::LosePower(_)
        | Action::Clock { .. }
        | Action::AddServer { .. }
        | Action::Rule(_)
        | Action::RemoveRule(_)
        | Action::Heal
        | Action::Latency(_)
        | Action::DropPacket(_)
        | Action::DelayPacket(..)
        | Action::DeliverNow(_)
        | Action::OpenClient { .. }
        | Action::RunJob { .. }
        | Action::Shell { .. }
        | Action::Type { .. }
        | Action::Command { .. }
        | Action::StartLoad { .. }
        | Action::Dial { .. }
        | Action::Bytes { .. }
        | Action::BytesAccepted { .. }
        | Action::CloseClient(_)
        | Action::Interrupt(_) => format!("{action:?}"),
    }
}

fn describe_container_event(event: ContainerEvent) -> String {
    match event {
        ContainerEvent::Created => "created".into(),
        ContainerEvent::Starting => "starting".into(),
        ContainerEvent::Started => "started".into(),
        ContainerEvent::Ready => "ready to accept connections".into(),
        ContainerEvent::Exited(code) => format!("exited ({code})"),
        // Scripts match on the wording of these two.
        ContainerEvent::PowerLost => format!("exited ({POWER_LOSS_EXIT_CODE})"),
        ContainerEvent::RestartPlanned { delay_ms }
        | ContainerEvent::NewAddressAssigned { delay_ms, .. } => {
            format!("will be restarted in {delay_ms} ms")
        }
        ContainerEvent::NoNetworkToJoin => {
            "cannot start: the container whose network it joins is down".into()
        }
        ContainerEvent::AddressInUse => "cannot start: its address is in use".into(),
        ContainerEvent::PortAllocated { port } => {
            format!("cannot start: port {port} is already allocated")
        }
        ContainerEvent::NetworkLost => "lost its network".into(),
        ContainerEvent::Paused => "paused".into(),
        ContainerEvent::Resumed => "resumed".into(),
        ContainerEvent::Removed => "removed".into(),
        ContainerEvent::DiskLost => "lost its files".into(),
    }
}

/// Formats the result of adding a key set as a sentence in `lang`.
pub fn keys_added(lang: Lang, written: u32, total: u32) -> String {
    let args = [("written", Arg::Count(written.into())), ("total", Arg::Count(total.into()))];
    i18n::text(lang, "log-keys-added", &args)
}

/// Formats an application's write and its outcome as a sentence in `lang`.
pub fn describe_write(lang: Lang, write: &Write) -> String {
    let (id, why) = match &write.outcome {
        WriteOutcome::Acknowledged => ("write-fine", ""),
        WriteOutcome::Redirected { .. } => ("write-redirected", ""),
        WriteOutcome::Refused(why) => ("write-refused", why.as_str()),
        WriteOutcome::NoAnswer => ("write-no-answer", ""),
        WriteOutcome::Lost => ("write-lost", ""),
    };
    let (moved_redirects, ask_redirects) = match write.outcome {
        WriteOutcome::Redirected { moved_redirects, ask_redirects } => {
            (moved_redirects, ask_redirects)
        }
        WriteOutcome::Acknowledged
        | WriteOutcome::Refused(_)
        | WriteOutcome::NoAnswer
        | WriteOutcome::Lost => (0, 0),
    };
    let args = [
        ("nth", Arg::Count(write.sequence.into())),
        ("key", write.key.as_str().into()),
        ("why", why.into()),
        ("moved", Arg::Count(moved_redirects.into())),
        ("asked", Arg::Count(ask_redirects.into())),
    ];
    i18n::text(lang, id, &args)
}

/// Formats the report of a [`Load`](crate::sim::Load) as a sentence in `lang`.
pub fn load_report(lang: Lang, report: &Report) -> String {
    let number = |number: u32| Arg::Count(number.into());
    match report {
        Report::Written { acknowledged, unacknowledged, refused, retry_stats } => {
            let args = [
                ("acknowledged", number(*acknowledged)),
                ("unsure", number(*unacknowledged)),
                ("refused", number(*refused)),
                ("moved", number(retry_stats.moved_redirects)),
                ("asked", number(retry_stats.ask_redirects)),
                ("waited", number(retry_stats.temporary_errors)),
                ("cut", number(retry_stats.connection_errors)),
            ];
            i18n::text(lang, "load-written", &args)
        }
        Report::Checked(check) => {
            const SHOWN: usize = 3;
            let lost = check.lost.iter().take(SHOWN);
            let lost: Vec<String> =
                lost.map(|loss| format!("{} {}", loss.key, loss.value)).collect();
            let args = [
                ("lists", number(check.lists)),
                ("kept", number(check.present)),
                ("lost", check.lost.len().into()),
                ("first", lost.join(", ").into()),
                ("unsure", number(check.unacknowledged_present)),
                ("strange", number(check.unexpected)),
                ("unreadable", number(check.unreadable)),
            ];
            i18n::text(lang, "load-checked", &args)
        }
    }
}
