//! Lines of the log.

use crate::cli::io::Output;
use crate::say::{self, Arg, Lang};
use crate::sim::{Entry, Life, Report, What, Who, World, Write as Told, WriteOutcome};

/// Formats a log entry in English, prefixed with the seconds since the start of the simulation.
///
/// A line from a server's own log has its own timestamp and gets no such prefix.
pub fn line(world: &World, entry: &Entry) -> String {
    let said = sentence(world, entry);
    // A line of a server's own log has its own time.
    if entry.logged().is_some() {
        return said;
    }
    let at = entry.at.micros_since(world.spec().start);
    format!("{:>4}.{:06} {said}", at / 1_000_000, at % 1_000_000)
}

/// The display name of an entry's subject, such as `you`, `7001` or `client 3`.
pub fn who(world: &World, who: Who) -> String {
    match who {
        Who::Person => "you".into(),
        Who::Container(ix) => world.name(ix).to_owned(),
        Who::Client(id) => format!("client {}", id.0),
    }
}

/// Formats a log entry in English, like [`line()`] but without the elapsed time.
pub fn sentence(world: &World, entry: &Entry) -> String {
    let who = who(world, entry.who);
    match &entry.what {
        What::Fact(fact) => say::fact(Lang::En, &who, fact, &|id| world.name_of(id)),
        What::Logged(own) => format!("{who} | {}", own.shown(entry.at)),
        What::Action(action) => format!("{who}: {action:?}"),
        What::Life(life) => format!("{who}: {}", deed(*life)),
        What::Output(Output { bytes, .. }) => {
            format!("{who} prints {:?}", String::from_utf8_lossy(bytes))
        }
        What::Reply(reply) => format!("{who} gets {reply:?}"),
        What::NoReply(why) => format!("{who} gets no reply: {why}"),
        What::Load(report) => format!("{who}: {}", load_report(Lang::En, report)),
        What::Write(write) => format!("{who}: {}", write_told(Lang::En, write)),
        What::Ended(code) => format!("{who} ends with exit code {code}"),
    }
}

fn deed(life: Life) -> String {
    match life {
        Life::Created => "created".into(),
        Life::Starting => "starting".into(),
        Life::Started => "started".into(),
        Life::Ready => "ready to accept connections".into(),
        Life::Exited(code) => format!("exited ({code})"),
        Life::RestartPlanned { in_ms } => format!("will be restarted in {in_ms} ms"),
        Life::NoNetworkToJoin => {
            "cannot start: the container whose network it joins is down".into()
        }
        Life::AddressInUse => "cannot start: its address is in use".into(),
        Life::PortAllocated { port } => format!("cannot start: port {port} is already allocated"),
        Life::LostItsNetwork => "lost its network".into(),
        Life::Paused => "paused".into(),
        Life::Resumed => "resumed".into(),
        Life::Removed => "removed".into(),
        Life::DiskLost => "lost its files".into(),
    }
}

/// Formats an application's write and its outcome as a sentence in `lang`.
pub fn write_told(lang: Lang, write: &Told) -> String {
    let (id, why) = match &write.came {
        WriteOutcome::Fine => ("write-fine", ""),
        WriteOutcome::Redirected { .. } => ("write-redirected", ""),
        WriteOutcome::Refused(why) => ("write-refused", why.as_str()),
        WriteOutcome::NoAnswer => ("write-no-answer", ""),
        WriteOutcome::Lost => ("write-lost", ""),
    };
    let (moved, asked) = match write.came {
        WriteOutcome::Redirected { moved, asked } => (moved, asked),
        WriteOutcome::Fine
        | WriteOutcome::Refused(_)
        | WriteOutcome::NoAnswer
        | WriteOutcome::Lost => (0, 0),
    };
    let args = [
        ("nth", Arg::Count(write.nth.into())),
        ("key", write.key.as_str().into()),
        ("why", why.into()),
        ("moved", Arg::Count(moved.into())),
        ("asked", Arg::Count(asked.into())),
    ];
    say::text(lang, id, &args)
}

/// Formats the report of a [`Load`](crate::sim::Load) as a sentence in `lang`.
pub fn load_report(lang: Lang, report: &Report) -> String {
    let number = |number: u32| Arg::Count(number.into());
    match report {
        Report::Written { acknowledged, unsure, refused, detours } => {
            let args = [
                ("acknowledged", number(*acknowledged)),
                ("unsure", number(*unsure)),
                ("refused", number(*refused)),
                ("moved", number(detours.moved)),
                ("asked", number(detours.asked)),
                ("waited", number(detours.waited)),
                ("cut", number(detours.cut)),
            ];
            say::text(lang, "load-written", &args)
        }
        Report::Checked(found) => {
            const SHOWN: usize = 3;
            let lost = found.lost.iter().take(SHOWN);
            let lost: Vec<String> =
                lost.map(|loss| format!("{} {}", loss.key, loss.value)).collect();
            let args = [
                ("lists", number(found.lists)),
                ("kept", number(found.kept)),
                ("lost", found.lost.len().into()),
                ("first", lost.join(", ").into()),
                ("unsure", number(found.unsure_kept)),
                ("strange", number(found.strange)),
                ("unreadable", number(found.unreadable)),
            ];
            say::text(lang, "load-checked", &args)
        }
    }
}
