//! Builds the first lines of a result: availability, data loss, exceeded limits, and what was guessed about the input.

use super::{exact_seconds, list, seconds};
use crate::analysis::{Cluster, Placement, Tally, Thresholds};
use slotlab_client_tools::paste::skipped_lines;
use slotlab_client_tools::paste::stored_gaps::{has_settings, provider, verdict_assumptions};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Arrange;

/// The maximum number of guessed hosts that a sentence names.
const MAX_HOSTS: usize = 4;
const TLS: [&str; 3] = ["tls-port", "tls-cluster", "tls-replication"];

/// A verdict in one line, and the sentences that belong with it.
#[derive(Debug)]
pub struct Headline {
    /// The verdict.
    pub title: String,
    /// The sentences that follow the verdict.
    pub details: Vec<String>,
}

impl Headline {
    /// The title and the sentences, one on each line.
    pub fn to_text(&self) -> String {
        [&self.title].into_iter().chain(&self.details).map(|line| format!("{line}\n")).collect()
    }
}

/// The names of the hosts that were not declared, and may not be machines of their own.
pub(super) fn guessed_hosts(cluster: &Cluster) -> Vec<&str> {
    let guessed = cluster.hosts.iter().filter(|host| host.placement != Placement::Known);
    guessed.map(|host| host.name.as_str()).collect()
}

/// The caveats about the input that a title must mention, such as guessed placement and lines or directives that were
/// left out.
fn caveats(lang: Lang, cluster: &Cluster) -> Vec<String> {
    let guessed = (!guessed_hosts(cluster).is_empty()).then(|| word(lang, "what-if-title-guessed"));
    let skipped = skipped_lines(&cluster.spec)
        .map(|it| text(lang, "what-if-title-skipped", &[("lines", it.into())]));
    let has_tls =
        cluster.configs().any(|config| config.unsimulated().any(|name| TLS.contains(&name)));
    let tls = has_tls.then(|| word(lang, "what-if-title-tls"));
    let names = cluster.unchecked_directives().join(", ");
    let unchecked = (!names.is_empty())
        .then(|| text(lang, "what-if-title-unchecked", &[("names", names.into())]));
    let managed = provider(&cluster.spec)
        .map(|it| text(lang, "listing-title-managed", &[("provider", it.into())]));
    guessed.into_iter().chain(managed).chain(skipped).chain(tls).chain(unchecked).collect()
}

/// A title with its [`caveats`].
pub(super) fn with_caveats(lang: Lang, cluster: &Cluster, title: String) -> String {
    match &caveats(lang, cluster)[..] {
        [] => title,
        all => format!("{title} ({})", all.join("; ")),
    }
}

/// Sentences about what had to be guessed from the input, and about settings that would not survive a restart.
pub(super) fn guesses(lang: Lang, cluster: &Cluster) -> Vec<String> {
    let placements = [
        (Placement::EntryNode, "what-if-guess-entry-node"),
        (Placement::OwnAddress, "what-if-guess-own-address"),
        (Placement::OneProject, "what-if-guess-one-project"),
    ];
    let sentence = |(placement, id)| {
        let hosts = cluster.hosts.iter().filter(|host| host.placement == placement);
        let names: Vec<String> = hosts.map(|host| host.name.clone()).collect();
        (!names.is_empty())
            .then(|| text(lang, id, &[("hosts", list(lang, &names, MAX_HOSTS).into())]))
    };
    let mut sentences: Vec<String> = placements.into_iter().filter_map(sentence).collect();
    if let Some(last) = sentences.last_mut() {
        let id = if cluster.is_pasted() {
            "what-if-guess-declare.pasted"
        } else {
            "what-if-guess-declare"
        };
        *last += &format!(" {}", word(lang, id));
    }
    sentences.extend(verdict_assumptions(&cluster.spec).iter().map(|note| note.message(lang)));
    if cluster.is_pasted() && !has_settings(&cluster.spec) {
        sentences.push(word(lang, "what-if-guess-settings"));
    }
    let mut unsaved: Vec<String> =
        cluster.runtime_settings.0.iter().map(|(_, name, _)| name.clone()).collect();
    unsaved.arrange(Ord::cmp);
    unsaved.dedup();
    if !unsaved.is_empty() {
        sentences.push(text(
            lang,
            "what-if-unsaved-settings",
            &[("names", unsaved.join(", ").into())],
        ));
    }
    if !cluster.unfinished_jobs.is_empty() {
        sentences.push(text(
            lang,
            "what-if-guess-jobs",
            &[("jobs", cluster.unfinished_jobs.join(", ").into())],
        ));
    }
    sentences
}

/// The longest downtime and the most lost writes of these runs; None if none recovers.
pub(super) fn cost(lang: Lang, cluster: &Cluster, runs: &Tally) -> Option<String> {
    let [.., longest] = runs.downtime()?;
    let lost = runs.lost_writes().map_or(0, |(_, max)| u64::from(max));
    let id = match lost {
        _ if runs.has_unknown_loss => "what-if-cost-unknown",
        0 if longest == Millis(0) => "what-if-cost-none",
        0 => "what-if-cost-no-loss",
        // A library waits for each reply, so its rate is not the stated one.
        _ if cluster.client.is_some() => "what-if-cost.count-only",
        _ => "what-if-cost",
    };
    let args = [
        ("downtime", seconds(lang, longest).into()),
        ("count", lost.into()),
        ("time", seconds(lang, Millis(lost * 1000 / cluster.write_rate)).into()),
    ];
    Some(text(lang, id, &args))
}

/// The sentence about the [`cost`] of the failures that the cluster recovers from.
pub(super) fn recovered_cost(lang: Lang, cluster: &Cluster, cost: String) -> String {
    let id =
        if cluster.client.is_some() { "what-if-cost-cluster" } else { "what-if-cost-recovered" };
    text(lang, id, &[("cost", cost.into())])
}

/// The limits that these runs exceed.
pub(super) fn exceeded(lang: Lang, thresholds: Thresholds, runs: &Tally) -> Vec<String> {
    let downtime = thresholds.max_downtime.filter(|_| thresholds.exceeds_downtime(runs));
    let lost = thresholds.max_lost_writes.filter(|_| thresholds.exceeds_lost_writes(runs));
    let downtime = downtime
        .map(|it| text(lang, "what-if-over-downtime", &[("time", exact_seconds(lang, it).into())]));
    let lost =
        lost.map(|it| text(lang, "what-if-over-lost-writes", &[("count", u64::from(it).into())]));
    let client = thresholds
        .max_downtime
        .filter(|_| downtime.is_none() && thresholds.exceeds_client_downtime(runs))
        .map(|it| {
            text(lang, "what-if-over-client-downtime", &[("time", exact_seconds(lang, it).into())])
        });
    downtime.into_iter().chain(client).chain(lost).collect()
}
