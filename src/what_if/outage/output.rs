//! An outage as unwrapped text and as JSON.

use super::{Outage, listed};
use crate::internal::diagnosis::{Cause, Evidence, Finding, Statement, Wording};
use crate::paste::internal::outage_assumptions;
use crate::say::{Lang, text, word};
use crate::server_names;
use crate::shapes::spec::ContainerIx;
use crate::what_if::listing;
use crate::what_if::remedy::{Remedies, Shell, Source};
use crate::words::Slot;
use serde_json::{Value, json};
use std::net::Ipv4Addr;

/// How many findings of one kind a text has, unless it is verbose.
const MAX_OF_A_KIND: usize = 3;
/// The notes on a listing that its causes and remedies state in their own words.
const STATED: [&str; 4] = [
    "listing-assumed-stopped",
    "listing-unexplained",
    "listing-cut-off",
    "listing-assumed-in-sync",
];

impl Outage {
    /// One line: how much is down, the kinds of causes, and whether waiting helps.
    pub fn headline(&self, lang: Lang) -> String {
        let wording = Wording { lang, name: &self.names() };
        let mut titles = Vec::new();
        for mut title in self.diagnosis.causes().map(|cause| wording.title(cause)) {
            if let Some(initial) = title.get_mut(..1) {
                initial.make_ascii_lowercase();
            }
            titles.extend((!titles.contains(&title)).then_some(title));
        }
        format!(
            "{} {}",
            self.state(lang, titles.join(", ")),
            wording.waiting(self.diagnosis.waiting)
        )
    }

    /// The headline, and each cause with its evidence.
    pub fn causes_text(&self, lang: Lang, is_verbose: bool) -> String {
        let wording = Wording { lang, name: &self.names() };
        let (mut lines, mut kinds) = (vec![self.headline(lang), String::new()], Vec::new());
        let mut shown: Vec<&Evidence> = Vec::new();
        for finding in &self.diagnosis.findings {
            let kind = finding.cause.name();
            if !is_verbose && MAX_OF_A_KIND <= kinds.iter().filter(|it| **it == kind).count() {
                continue;
            }
            kinds.push(kind);
            lines.push(self.explanation(wording, finding));
            for evidence in &finding.evidence {
                if !shown.iter().any(|earlier| includes(earlier, evidence)) {
                    lines.push(format!("- {}: {}", evidence.command(), wording.evidence(evidence)));
                    shown.push(evidence);
                }
            }
        }
        let rest = self.diagnosis.findings.len() - kinds.len();
        lines.extend((0 < rest).then(|| text(lang, "outage-more", &[("count", rest.into())])));
        lines.extend(self.missing_output(lang));
        lines.join("\n") + "\n"
    }

    /// The tried remedies with their commands, after an empty line.
    pub fn remedies_text(&self, lang: Lang, remedies: &Remedies) -> String {
        let heading = match remedies.best() {
            Some(_) => "outage-remedies",
            None if remedies.list().is_empty() => "outage-remedies.none",
            None => "outage-remedies.incomplete",
        };
        let list = self.with_shell(|shell| remedies.text(lang, &self.names(), Some(shell)));
        format!("\n{}\n{list}", word(lang, heading)).trim_end().to_owned() + "\n"
    }

    /// What the input leaves open, after an empty line.
    pub fn assumptions_text(&self, lang: Lang, is_verbose: bool) -> String {
        let list = self.assumptions(lang, is_verbose).join("\n- ");
        format!("\n{}\n- {list}\n", word(lang, "outage-assumptions"))
    }

    /// The field `diagnosis`. Its `remedies` are null if none were tried.
    pub fn json(&self, remedies: Option<&Remedies>) -> Value {
        let (lang, name) = (Lang::En, self.names());
        let wording = Wording { lang, name: &name };
        let evidence = |it: &Evidence| json!({"node": name(it.node), "command": it.command(), "text": wording.evidence(it)});
        let finding = |it: &Finding| {
            json!({
                "cause": it.cause.name(),
                "nodes": it.cause.nodes().into_iter().map(&name).collect::<Value>(),
                "text": self.explanation(wording, it),
                "evidence": it.evidence.iter().map(evidence).collect::<Value>(),
            })
        };
        json!({
            "headline": self.headline(lang),
            "down": self.is_reproduced.then_some(self.is_down()),
            "findings": self.diagnosis.findings.iter().map(finding).collect::<Value>(),
            "waiting_helps": self.diagnosis.waiting.name(),
            "remedies": remedies.map(|it| self.with_shell(|shell| it.json(lang, &name, shell))),
            "assumptions": self.assumptions(lang, true),
            "missing_output": self.missing_output(lang),
        })
    }

    fn state(&self, lang: Lang, causes: String) -> String {
        let count = self.slots_down();
        let id = match count {
            _ if !self.is_reproduced => "outage-state.listed",
            _ if count == u32::from(Slot::COUNT) => "outage-state",
            _ if !self.is_down() => "outage-state.at-risk",
            0 => "outage-state.requests",
            _ => "outage-state.partly",
        };
        text(lang, id, &[("count", u64::from(count).into()), ("causes", causes.into())])
    }

    fn explanation(&self, wording: Wording<'_>, finding: &Finding) -> String {
        if self.is_reproduced {
            wording.cause(&finding.cause)
        } else {
            word(wording.lang, "outage-not-reproduced")
        }
    }

    /// Which commands would tell apart the causes that a listing leaves open.
    fn missing_output(&self, lang: Lang) -> Vec<String> {
        if self.source != Source::Listing {
            return Vec::new();
        }
        let message = |finding: &Finding| match finding.cause {
            Cause::UncoveredSlots { .. } if finding.evidence.is_empty() => Some("outage-ask.owner"),
            Cause::NotReplaced { .. } => Some("outage-ask.replica"),
            Cause::Unreachable { .. } => Some("outage-ask.addresses"),
            Cause::Unknown => Some("outage-ask.all"),
            _ => None,
        };
        let mut ids: Vec<&str> = self.diagnosis.findings.iter().filter_map(message).collect();
        ids.dedup();
        let lacks_master = self.world.service().owners().iter().any(|ix| !self.world.is_up(*ix));
        let has_no_address = |ix| listed::listed(self.world.spec(), ix).has_no_address;
        ids.extend(self.world.container_ixs().any(has_no_address).then_some("outage-ask.noaddr"));
        ids.extend(lacks_master.then_some("outage-ask"));
        ids.into_iter().map(|id| word(lang, id)).collect()
    }

    fn assumptions(&self, lang: Lang, is_verbose: bool) -> Vec<String> {
        let general = match self.source {
            Source::Listing => "outage-assumptions.listing",
            Source::Project | Source::Simulation => "outage-assumptions.project",
        };
        let mut notes = outage_assumptions(self.world.spec());
        notes.retain(|note| is_verbose || !STATED.contains(&note.id));
        notes.iter().map(|note| note.told(lang)).chain([word(lang, general)]).collect()
    }

    /// The names that a report gives the nodes.
    fn names(&self) -> impl Fn(ContainerIx) -> String {
        let spec = self.world.spec();
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let short = server_names::of(spec, &servers);
        move |ix| match (self.source, servers.binary_search(&ix)) {
            (Source::Project, Ok(index)) => short[index].clone(),
            _ => listed::name(spec, ix),
        }
    }

    fn with_shell<T>(&self, write: impl Fn(&Shell<'_>) -> T) -> T {
        let spec = self.world.spec();
        let address = |ix| {
            listing::address(spec, ix).unwrap_or_else(|| {
                let ip = spec.address_of(ix).unwrap_or(Ipv4Addr::LOCALHOST);
                (ip.to_string(), self.world.server(ix).map_or(0, |it| it.config.port))
            })
        };
        let has_docker = self.source == Source::Project && !spec.is_plain();
        let container = |ix| {
            let outer = spec.container(spec.container(ix)?.inside.unwrap_or(ix))?;
            has_docker.then(|| outer.name.clone())
        };
        write(&Shell { address: &address, container: &container })
    }
}

/// Whether `earlier` says all that `later` does.
fn includes(earlier: &Evidence, later: &Evidence) -> bool {
    match (&earlier.says, &later.says) {
        (Statement::Suspects(all), Statement::Suspects(some))
        | (Statement::MarksFailed(all), Statement::MarksFailed(some)) => {
            some.iter().all(|ix| all.contains(ix))
        }
        _ => earlier == later,
    }
}
