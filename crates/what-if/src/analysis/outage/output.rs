//! Formats an outage as localized text, with the user's names and addresses.

use super::faults::is_only_in_text;
use super::findings::{Entry, Quote};
use super::{Outage, listed};
use crate::analysis::listing;
use crate::analysis::remedy::{Shell, Source};
use crate::server_names;
use slotlab_client_tools::paste::stored_gaps::outage_assumptions;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::diagnosis::{Cause, DiagnosisFormatter, Evidence, Finding};
use std::net::Ipv4Addr;

impl Outage {
    /// A summary of how much is down, the kinds of causes, and whether waiting helps. `None` if the only findings are
    /// reasons to withhold a verdict.
    pub(super) fn state(&self, lang: Lang) -> Option<String> {
        let formatter = DiagnosisFormatter { lang, name: &self.names() };
        let causes = self.diagnosis.causes().filter(|it| !matches!(it, Cause::Gap { .. }));
        let mut titles = Vec::new();
        for mut title in causes.map(|cause| formatter.title(cause)) {
            if let Some(initial) = title.get_mut(..1) {
                initial.make_ascii_lowercase();
            }
            titles.extend((!titles.contains(&title)).then_some(title));
        }
        let count = self.slots_down();
        let id = match count {
            _ if titles.is_empty() => return None,
            _ if !self.is_reproduced() => "outage-state.listed",
            _ if count == u32::from(Slot::COUNT) => "outage-state",
            _ if !self.is_down() => "outage-state.at-risk",
            0 => "outage-state.requests",
            _ => "outage-state.partly",
        };
        let args = [("count", u64::from(count).into()), ("causes", titles.join(", ").into())];
        Some(format!(
            "{} {}",
            text(lang, id, &args),
            formatter.self_recovery(self.diagnosis.self_recovery)
        ))
    }

    /// Whether the copy shows how much of the real cluster is down.
    pub(super) fn is_reproduced(&self) -> bool {
        let is_unlike_text = self.diagnosis.causes().take(1).any(is_only_in_text)
            || !self.is_down() && self.has_gaps();
        self.source != Source::Listing || !is_unlike_text
    }

    /// Whether the pasted text has gaps that prevent a verdict.
    pub(super) fn has_gaps(&self) -> bool {
        !slotlab_client_tools::paste::gaps(self.world.spec()).is_empty()
    }

    pub(super) fn entries(&self, lang: Lang) -> Vec<Entry> {
        let name = self.names();
        let formatter = DiagnosisFormatter { lang, name: &name };
        let quote = |it: &Evidence| Quote {
            node: name(it.node),
            command: it.command(),
            text: formatter.evidence(it),
        };
        let entry = |it: &Finding| Entry {
            cause: it.cause.name(),
            nodes: it.cause.nodes().into_iter().map(&name).collect(),
            text: formatter.cause(&it.cause),
            evidence: it.evidence.iter().map(quote).collect(),
        };
        self.diagnosis.findings.iter().map(entry).collect()
    }

    /// The sentences and the command that take the place of remedies.
    pub(super) fn instructions(&self, lang: Lang) -> Option<(Vec<String>, Option<String>)> {
        let (step, spec) = (self.next_step?, self.world.spec());
        let formatter = DiagnosisFormatter { lang, name: &self.names() };
        Some((step.sentences(formatter, spec, &self.diagnosis), step.command(spec)))
    }

    pub(super) fn assumptions(&self, lang: Lang) -> Vec<String> {
        let general = match self.source {
            Source::Listing => "outage-assumptions.listing",
            Source::Project | Source::Simulation => "outage-assumptions.project",
        };
        let notes = outage_assumptions(self.world.spec());
        notes.iter().map(|note| note.message(lang)).chain([word(lang, general)]).collect()
    }

    /// The names that a report gives the nodes.
    pub(super) fn names(&self) -> impl Fn(ContainerIx) -> String {
        let spec = self.world.spec();
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let short_names = server_names::of(spec, &servers);
        move |ix| match (self.source, servers.binary_search(&ix)) {
            (Source::Project, Ok(index)) => short_names[index].clone(),
            _ => listed::name(spec, ix),
        }
    }

    pub(super) fn with_shell<T>(&self, write: impl Fn(&Shell<'_>) -> T) -> T {
        let spec = self.world.spec();
        let address = |ix| {
            listing::address(spec, ix).unwrap_or_else(|| {
                let ip = spec.address_of(ix).unwrap_or(Ipv4Addr::LOCALHOST);
                (ip.to_string(), self.world.server(ix).map_or(0, |it| it.config.port))
            })
        };
        let has_docker = self.source == Source::Project && !spec.is_host_only();
        let container = |ix| {
            let outer = spec.container(spec.container(ix)?.parent.unwrap_or(ix))?;
            has_docker.then(|| outer.name.clone())
        };
        write(&Shell { address: &address, container: &container })
    }
}
