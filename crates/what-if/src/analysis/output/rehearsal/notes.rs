//! Builds the sentences under a rehearsal's verdict: what happened at which line, what was tried, and the next step.

use crate::analysis::output::list;
use crate::analysis::rehearsal::changes::Line;
use crate::analysis::rehearsal::restart::RestartFailure;
use crate::analysis::rehearsal::run::UndisturbedRun;
use crate::analysis::{Analysis, Rehearsal};
use crate::redact::Secrets;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;

/// The maximum number of script lines that one sentence names.
const MAX_LINES: usize = 6;

/// The distinct numbers of these lines, in ascending order.
pub(super) fn numbers(lines: impl Iterator<Item = Line>) -> Vec<u32> {
    let mut numbers: Vec<u32> = lines.map(|line| line.number).collect();
    numbers.arrange(Ord::cmp);
    numbers.dedup();
    numbers
}

pub(super) fn with_lines(lang: Lang, id: &str, numbers: &[u32]) -> String {
    let names: Vec<String> = numbers.iter().map(u32::to_string).collect();
    text(
        lang,
        id,
        &[("lines", list(lang, &names, MAX_LINES).into()), ("count", names.len().into())],
    )
}

/// Sentences on what went wrong in the undisturbed run, and at which lines.
pub(super) fn observations(lang: Lang, first: &UndisturbedRun, secrets: &Secrets) -> Vec<String> {
    let mut details = restart_notes(lang, first, secrets);
    let about_node = |id, ix, error: &str| {
        text(
            lang,
            id,
            &[("node", first.cluster.name(ix).into()), ("error", secrets.mask(error).into())],
        )
    };
    details.extend(
        first
            .startup_error
            .iter()
            .map(|(ix, it)| about_node("what-if-script-breaks-start.why", *ix, it)),
    );
    details.extend(
        first.broken_replica.map(|ix| about_node("what-if-script-breaks-sync.why", ix, "")),
    );
    details.extend(
        first.loss_line.map(|line| with_lines(lang, "what-if-script-loss-line", &[line.number])),
    );
    details.extend(
        first.data_line.map(|line| with_lines(lang, "what-if-script-needs-keys.why", &[line])),
    );
    let outages = numbers(first.outage_lines.iter().copied());
    details.extend(
        (!outages.is_empty()).then(|| with_lines(lang, "what-if-script-outage-lines", &outages)),
    );
    details.extend(first.warnings.iter().map(|(line, error)| {
        let args = [("line", u64::from(*line).into()), ("error", secrets.mask(error).into())];
        text(lang, "what-if-script-warning", &args)
    }));
    details
}

fn restart_notes(lang: Lang, first: &UndisturbedRun, secrets: &Secrets) -> Vec<String> {
    let (restarts, mut notes) = (&first.restarts, Vec::new());
    if let Some((node, failures)) = &restarts.first_failure {
        let sentence = |failure: &RestartFailure| {
            let (id, detail) = match failure {
                RestartFailure::DoesNotStart(error) => ("what-if-restart.start", error.as_str()),
                RestartFailure::Login(user) => ("what-if-restart.login", user.as_str()),
                RestartFailure::Down => ("what-if-restart.down", ""),
                RestartFailure::Rejected(error) => ("what-if-restart.rejected", error.as_str()),
                RestartFailure::DataLost => ("what-if-restart.data", ""),
                RestartFailure::Unsynced(ix) => ("what-if-restart.sync", first.cluster.name(*ix)),
            };
            text(lang, id, &[("what", secrets.mask(detail).into())])
        };
        let mut parts =
            vec![text(lang, "what-if-restart.node", &[("node", first.cluster.name(*node).into())])];
        parts.extend(failures.iter().map(sentence));
        notes.push(parts.join(" "));
    }
    let setting = |(name, line): &(String, u32)| {
        text(
            lang,
            "what-if-restart.setting",
            &[("name", name.as_str().into()), ("line", line.to_string().into())],
        )
    };
    let unsaved: Vec<String> = restarts.unsaved.iter().map(setting).collect();
    if !unsaved.is_empty() {
        notes.push(text(
            lang,
            "what-if-restart.unsaved",
            &[("names", list(lang, &unsaved, MAX_LINES).into())],
        ));
    }
    notes.extend(restarts.has_earlier_failure.then(|| word(lang, "what-if-restart.earlier")));
    notes
}

/// For a pass, what was tried and assumed. For a failure, the next step.
pub(super) fn conclusion(lang: Lang, rehearsal: &Rehearsal) -> Vec<String> {
    let Some(first) = rehearsal.first_run.as_ref().filter(|_| rehearsal.is_done()) else {
        return Vec::new();
    };
    if !rehearsal.passes() {
        let is_unsaved =
            first.restarts.first_failure.is_some() && !first.restarts.unsaved.is_empty();
        return vec![word(
            lang,
            if is_unsaved { "what-if-script-next.save" } else { "what-if-script-next" },
        )];
    }
    let args = [
        ("cases", rehearsal.cases.len().into()),
        ("count", first.restarts.count.into()),
        ("nodes", first.cluster.members.len().into()),
    ];
    let id = if rehearsal.has_failures {
        "what-if-script-tried"
    } else {
        "what-if-script-tried.undisturbed"
    };
    let mut notes = vec![text(lang, id, &args)];
    notes.extend(
        first.password_line.map(|it| with_lines(lang, "what-if-script-tried.password", &[it])),
    );
    notes.extend(first.read_line.map(|it| with_lines(lang, "what-if-script-tried.read", &[it])));
    notes.extend(first.has_rewritten.then(|| word(lang, "what-if-script-tried.rewrite")));
    notes
}
