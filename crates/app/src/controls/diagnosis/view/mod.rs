//! Builds the "Why is it down?" card: causes, evidence and remedies.

mod remedies;

pub(crate) use remedies::remedy_commands;

use crate::Session;
use crate::controls::diagnosis::Visibility;
use crate::simulation::narration::view::outage;
use crate::simulation::run::Run;
use slotlab_client_tools::cli::args::ReplyFormat;
use slotlab_client_tools::cli::format::{as_received, format};
use slotlab_client_tools::paste::stored_gaps::outage_assumptions;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply};
use slotlab_engine::diagnosis::{Cause, DiagnosisFormatter, Evidence, SelfRecovery};
use slotlab_engine::sim::Place;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::view::diagnosis::{CardView, DiagnosisView, EvidenceView, FindingView};
use slotlab_what_if::analysis::credentials;
use slotlab_what_if::analysis::size::MAX_AUTOMATIC;

const MAX_FINDINGS: usize = 6;

pub(crate) fn draw(session: &Session) -> Option<DiagnosisView> {
    let (visibility, run) = (session.diagnosis_visibility()?, session.run.as_ref()?);
    let title = if run.diagnosis().is_down { "down-title" } else { "down-title-serving" };
    Some(DiagnosisView {
        title: word(session.page.lang, title),
        has_button: visibility == Visibility::Button,
        card: (visibility == Visibility::Open).then(|| card(session, run)),
    })
}

/// The message that returns to the original run, while a remedy is being watched on a copy.
pub(crate) fn leave_copy(session: &Session) -> Option<Message> {
    let watching =
        session.tools.what_if.watching.as_ref().filter(|_| session.is_watching_remedy())?;
    Some(Message::LabStore(LabStoreMessage::OpenRun(watching.return_to)))
}

#[inline(never)]
fn card(session: &Session, run: &Run) -> CardView {
    let (lang, diagnosis) = (session.page.lang, run.diagnosis());
    let formatter = DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) };
    let card = &session.controls.diagnosis;
    let (step, has_output) = (run.next_step(), !run.is_as_pasted());
    let evidence = |id: (usize, usize), it: &Evidence| {
        let is_shown = has_output && card.shown_evidence == Some(id);
        EvidenceView {
            id,
            text: formatter.evidence(it),
            has_output,
            output: is_shown.then(|| output(lang, run, it)),
        }
    };
    let findings =
        diagnosis.findings.iter().take(MAX_FINDINGS).enumerate().map(|(finding, it)| FindingView {
            cause: outage::cause_text(formatter, run, &it.cause),
            evidence: (0..)
                .zip(&it.evidence)
                .map(|(index, it)| evidence((finding, index), it))
                .collect(),
        });
    let mut titles: Vec<_> = diagnosis.causes().skip(1).map(|it| formatter.title(it)).collect();
    titles.arrange(Ord::cmp);
    titles.dedup();
    let mut notes = Vec::new();
    if let more @ 1.. = diagnosis.findings.len().saturating_sub(MAX_FINDINGS) {
        notes.push(text(lang, "down-more", &[("count", more.into())]));
    }
    let has_no_majority = diagnosis.causes().any(|it| matches!(it, Cause::NoMajority { .. }));
    if has_no_majority
        && diagnosis.self_recovery == SelfRecovery::No
        && 0 < run.world().availability().served()
    {
        notes.push(word(lang, "down-not-noticed"));
    }
    if session.screen().follows_run && session.lessons.assignment_withholds_solutions() {
        notes.push(word(lang, "down-withheld"));
    }
    if step.is_none() {
        notes.extend(outage_assumptions(run.initial_spec()).iter().map(|it| it.message(lang)));
    }
    let offers_trials =
        step.is_none() && !session.hides_remedies() && session.remedies_await_request(run);
    notes.extend(
        offers_trials.then(|| text(lang, "what-if-fix-large", &[("max", MAX_AUTOMATIC.into())])),
    );
    notes.extend(card.awaits_download.then(|| word(lang, "down-awaits-download")));
    let trials = card.trials.as_ref().filter(|it| !it.listed().list().is_empty());
    CardView {
        findings: findings.collect(),
        further_findings: text(lang, "down-further", &[("causes", titles.join(", ").into())]),
        waiting: formatter.self_recovery(diagnosis.self_recovery),
        notes,
        next_step: step
            .map(|it| it.sentences(formatter, run.initial_spec(), &diagnosis))
            .unwrap_or_default(),
        command: step.and_then(|it| it.command(run.initial_spec())),
        offers_trials,
        remedies: trials.map(|it| remedies::draw(session, run, it)),
    }
}

/// A node's host and port, as they were pasted or as the host reaches it.
fn address(run: &Run, node: ContainerIx) -> (String, u16) {
    let pasted = run.world().spec().container(node).and_then(|it| it.listed_address());
    let entry = run.world().entry_address(Place::Host, node);
    pasted.map_or((entry.ip().to_string(), entry.port()), |(host, port)| (host.to_owned(), port))
}

fn output(lang: Lang, run: &Run, evidence: &Evidence) -> String {
    let (host, port) = address(run, evidence.node);
    let reply = reply(run, evidence).unwrap_or_else(|| word(lang, "down-no-reply"));
    let note =
        if run.is_pasted() { word(lang, "down-simulated-reply") + "\n" } else { String::new() };
    format!("{note}{host}:{port}> {}\n{}", evidence.command(), reply.trim_end())
}

/// Runs the evidence command on a copy of the world, so that it is not recorded in the run and works while paused.
fn reply(run: &Run, evidence: &Evidence) -> Option<String> {
    let mut world = run.world().clone();
    let login = credentials(world.node(evidence.node)?.config());
    let client = world.open(evidence.node);
    if !login.is_empty() {
        world.call(client, Argv::new(["AUTH".to_owned()].into_iter().chain(login)))?;
    }
    let reply = world.call(client, evidence.command())?;
    let is_raw = matches!(reply, Reply::Verbatim(_));
    let printed = format(&as_received(reply, Protocol::Resp2), ReplyFormat::Standard, is_raw);
    Some(String::from_utf8_lossy(&printed).replace('\r', ""))
}
