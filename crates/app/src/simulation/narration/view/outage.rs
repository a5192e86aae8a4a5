//! Short forms of the diagnosis and its tested remedies, for chapters, summaries, lessons and What if.

use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::Millis;
use slotlab_engine::diagnosis::{Cause, Diagnosis, DiagnosisFormatter, SelfRecovery};
use slotlab_engine::story::narrator::Narrator;
use slotlab_engine::story::present::{event_summary, has_failure, ongoing_outage_text};
use slotlab_engine::story::{Fault, Story};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_what_if::hosts::Host;

const MAX_CAUSES: usize = 3;

/// Why the cluster is down at the cursor. None if it is up, or recovers by itself.
pub(crate) fn cause(lang: Lang, run: &Run) -> Option<String> {
    let diagnosis = run.diagnosis();
    (diagnosis.is_down && is_lasting(run, &diagnosis)).then(|| sentences(lang, run, &diagnosis))
}

pub(crate) fn is_lasting(run: &Run, diagnosis: &Diagnosis) -> bool {
    diagnosis.self_recovery != SelfRecovery::Yes
        && has_failure(run.stories(), diagnosis, run.world().now())
}

#[inline(never)]
pub(crate) fn sentences(lang: Lang, run: &Run, diagnosis: &Diagnosis) -> String {
    let formatter = DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) };
    let causes = diagnosis.causes().take(MAX_CAUSES).map(|it| cause_text(formatter, run, it));
    // Do not predict recovery while nodes are starting. The diagnosis can only tell once they are up.
    let is_starting = diagnosis.causes().all(|it| matches!(it, Cause::Restarting { .. }));
    causes
        .chain((!is_starting).then(|| formatter.self_recovery(diagnosis.self_recovery)))
        .collect::<Vec<_>>()
        .join(" ")
}

/// Describes a cause. If one of several hosts had the nodes that are missing, that comes first.
pub(crate) fn cause_text(formatter: DiagnosisFormatter<'_>, run: &Run, cause: &Cause) -> String {
    let is_loss = matches!(cause, Cause::NoReplica { .. } | Cause::NoMajority { .. });
    let (nodes, hosts) = (cause.nodes(), if is_loss { run.hosts() } else { Vec::new() });
    let has_all = |host: &&Host| nodes.iter().all(|it| host.servers.contains(it));
    let Some(host) = hosts.iter().find(has_all).filter(|_| 1 < nodes.len().min(hosts.len())) else {
        return formatter.cause(cause);
    };
    let args = [("nodes", formatter.names(&nodes).into()), ("host", host.name.as_str().into())];
    format!("{} {}", text(formatter.lang, "diagnosis-same-host", &args), formatter.cause(cause))
}

/// Says that the cluster is still down, since when and why. This can be so even after the current story has ended.
pub(crate) fn status(narrator: &Narrator<'_>, run: &Run) -> Option<String> {
    let cause = cause(narrator.lang, run)?;
    let since = ongoing_outage_text(narrator, run.stories(), run.world());
    Some(since.map_or(String::new(), |it| it + " ") + &cause)
}

/// The sentence that a manual failover was aborted. Empty for any other story.
pub(crate) fn aborted_sentence(narrator: &Narrator<'_>, story: &Story) -> String {
    if story.fault == Fault::ManualFailover {
        narrator.stuck_sentence(story)
    } else {
        String::new()
    }
}

/// Formats a story as text, followed by the [`status`] if the narrator's time is the cursor's.
pub(crate) fn summary(narrator: &Narrator<'_>, run: &Run, story: &Story) -> String {
    let status = status(narrator, run).filter(|_| narrator.now == run.world().now());
    event_summary(narrator, story) + &status.map_or(String::new(), |it| format!(" {it}"))
}

/// The button for the best remedy that worked on copies without data loss. It must be a single action, since a [`Message`]
/// carries only one.
pub(crate) fn remedy(session: &Session, run: &Run) -> Option<Button> {
    session.remedies()?.list().iter().filter(|it| it.works()).find_map(|remedy| {
        let [(Millis(0), action)] = remedy.actions() else { return None };
        let label = remedy.title(session.page.lang, &|ix| run.name_of(ix));
        Some(Button::new(label, Message::Act(action.clone())))
    })
}
