//! Formats remedies and their results as sentences, as a numbered list, and as JSON.

use super::commands::Shell;
use super::loss::LossCause;
use super::outcome::{Outcome, Recovery};
use super::step::{Setting, Step};
use super::{Names, Remedies, Remedy, Source};
use crate::analysis::output::seconds;
use serde_json::{Value, json};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::diagnosis::{Cause, DiagnosisFormatter};

/// An attribute of a message.
fn attribute(lang: Lang, id: &str, part: &str, args: &[(&str, Arg)]) -> String {
    text(lang, &format!("{id}.{part}"), args)
}

/// An attribute of a message, with the names and the number of `nodes` as its arguments.
fn attribute_with_nodes(
    formatter: DiagnosisFormatter<'_>,
    id: &str,
    name: &str,
    nodes: &[ContainerIx],
) -> String {
    let args = [("nodes", formatter.names(nodes).into()), ("count", nodes.len().into())];
    attribute(formatter.lang, id, name, &args)
}

fn count(name: &str, count: u32) -> (&str, Arg) {
    (name, u64::from(count).into())
}

impl Remedy {
    /// The remedy's title, such as `Start both masters`.
    pub fn title(&self, lang: Lang, names: Names<'_>) -> String {
        let title = |step: &Step| {
            let stopped = &self.stopped_masters;
            let name = match step {
                _ if self.is_like_waiting => "force-or-wait",
                Step::Start(nodes)
                    if 1 < stopped.len() && nodes.iter().all(|ix| stopped.contains(ix)) =>
                {
                    match self.steps.len() {
                        _ if nodes.len() == stopped.len() => "start-masters",
                        1 => "start-only",
                        _ => "start",
                    }
                }
                _ => step.name(),
            };
            let nodes = step.nodes().unwrap_or_default();
            attribute_with_nodes(
                DiagnosisFormatter { lang, name: names },
                "remedy-title",
                name,
                nodes,
            )
        };
        // Every English title begins with a verb.
        let join_titles = |first: String, mut next: String| {
            if let (Lang::En, Some(initial)) = (lang, next.get_mut(..1)) {
                initial.make_ascii_lowercase();
            }
            text(lang, "remedy-title", &[("first", first.into()), ("next", next.into())])
        };
        let mut titles: Vec<String> = self.steps.iter().map(title).collect();
        let owners = &self.plan.network_owners;
        let start = self.steps.iter().position(|step| matches!(step, Step::Start(_)));
        if let Some(at) = start.filter(|_| !owners.is_empty()) {
            let formatter = DiagnosisFormatter { lang, name: names };
            titles.insert(at, attribute_with_nodes(formatter, "remedy-title", "start", owners));
        }
        titles.into_iter().reduce(join_titles).unwrap_or_default()
    }

    /// The result in a few words: `Loses 196 keys`.
    pub fn label(&self, lang: Lang) -> String {
        let Some(outcome) = &self.outcome else { return word(lang, "remedy-label") };
        let name = match (outcome.service, outcome.lost_keys) {
            (Recovery::Down, _) => "down",
            (Recovery::Partial { .. }, _) => "partial",
            (Recovery::Uncertain { .. }, _) => "uncertain",
            _ if !self.restores() => "not-fixed",
            (_, None) if self.works() => "works-on-copy",
            _ if self.works() => "works",
            (_, None) if self.has(|step| matches!(step, Step::Forget(_))) => "loses-data",
            (_, None | Some((_, 0))) => "may-lose-data",
            (_, Some((fewest, most))) if fewest == most => "loses",
            (_, Some(_)) => "loses-about",
        };
        attribute(lang, "remedy-label", name, &[count("keys", outcome.loss())])
    }

    /// The state of the first copy at its end: `Cluster ok, with 104 keys`.
    pub fn summary(&self, lang: Lang) -> String {
        let Some(outcome) = &self.outcome else { return String::new() };
        let slots = match outcome.service {
            Recovery::Restored { .. } => Slot::COUNT.into(),
            Recovery::Partial { slots } => slots,
            Recovery::Down | Recovery::Uncertain { .. } => outcome.slots.served(),
        };
        let name = match slots {
            0 => "down",
            _ if slots < Slot::COUNT.into() => "partial",
            _ if outcome.total.total() == 0 => return word(lang, "remedy-summary"),
            _ => "keys",
        };
        let args = [count("keys", outcome.total.served), count("slots", slots)];
        attribute(lang, "remedy-summary", name, &args)
    }

    /// When service returns or why it does not, what is lost, and what else it costs.
    pub fn detail(&self, lang: Lang, names: Names<'_>) -> String {
        self.detail_without(lang, names, &[])
    }

    /// Like `detail`, but names the `known` causes only briefly, because the reader has just seen them.
    fn detail_without(&self, lang: Lang, names: Names<'_>, known: &[&Cause]) -> String {
        let Some(outcome) = &self.outcome else { return String::new() };
        let formatter = DiagnosisFormatter { lang, name: names };
        if outcome.may_rejoin && outcome.loss() == 0 {
            return word(lang, "remedy-service.may-rejoin");
        }
        let mut sentences = Vec::from_iter(self.service_text(lang, outcome));
        sentences.extend(outcome.remaining.first().map(|cause| match cause {
            Cause::NoMajority { masters, .. }
                if self.has(|step| matches!(step, Step::Force(_))) =>
            {
                text(lang, "remedy-needs-votes", &[("count", (masters / 2 + 1).into())])
            }
            _ if known.contains(&cause) => {
                text(lang, "remedy-remains", &[("cause", formatter.title(cause).into())])
            }
            _ => formatter.cause(cause),
        }));
        sentences.extend(self.loss_text(formatter, outcome));
        for step in self.steps.iter().filter(|_| self.restores()) {
            let has_cost = match step {
                Step::Takeover(_) => self.source != Source::Listing,
                Step::Forget(_) => self.source != Source::Listing && 0 < outcome.loss(),
                _ => matches!(step, Step::Set(Setting::AllowStale | Setting::NoMinReplicas, _)),
            };
            sentences.extend(has_cost.then(|| {
                attribute_with_nodes(formatter, "remedy-cost", step.name(), &self.replaced)
            }));
        }
        let is_setting =
            |it: &Step| matches!(it, Step::Set(..) | Step::MasterAuth(_) | Step::ResetAddress(_));
        if self.restores() && self.steps.iter().any(is_setting) {
            sentences.push(word(lang, "remedy-cost"));
        }
        sentences.join(" ")
    }

    fn service_text(&self, lang: Lang, outcome: &Outcome) -> Option<String> {
        let sentence =
            |name, args: &[(&str, Arg)]| Some(attribute(lang, "remedy-service", name, args));
        match outcome.service {
            Recovery::Restored { .. } if !self.restores() => None,
            Recovery::Restored { after: Millis(0) } => Some(word(lang, "remedy-service")),
            Recovery::Restored { after } => {
                let keys = outcome.total.served;
                let name = if 1 < keys && keys == outcome.total.total() { "keys" } else { "slots" };
                sentence(name, &[count("keys", keys), ("time", seconds(lang, after).into())])
            }
            Recovery::Partial { slots } if slots < Slot::COUNT.into() => {
                sentence("partial", &[count("slots", slots)])
            }
            Recovery::Uncertain { restored, runs } => {
                sentence("uncertain", &[count("restored", restored), count("runs", runs)])
            }
            Recovery::Partial { .. } | Recovery::Down => None,
        }
    }

    fn loss_text(&self, formatter: DiagnosisFormatter<'_>, outcome: &Outcome) -> Option<String> {
        let is_uncertain = matches!(outcome.service, Recovery::Uncertain { .. });
        let (shards, replicas) = (&outcome.lost_shards, self.promoted_doubtful_replicas());
        let unsaved = self.started_unsaved_masters();
        let name = match (self.source, outcome.loss_cause) {
            _ if outcome.loss() == 0 && !unsaved.is_empty() => {
                return Some(attribute_with_nodes(formatter, "remedy-loss", "unsaved", &unsaved));
            }
            _ if outcome.loss() == 0
                && is_uncertain
                && self.has(|step| matches!(step, Step::Start(_))) =>
            {
                "race"
            }
            _ if outcome.loss() == 0 && self.restores() && 0 < outcome.total.lost => {
                let args = [count("keys", outcome.total.lost)];
                return Some(attribute(formatter.lang, "remedy-loss", "earlier", &args));
            }
            _ if outcome.loss() == 0 => {
                return (!replicas.is_empty()).then(|| {
                    attribute_with_nodes(formatter, "remedy-loss", "doubtful", &replicas)
                });
            }
            (Source::Listing, _)
                if shards.iter().all(|ix| self.steps.iter().any(|it| it.starts(*ix))) =>
            {
                "unsaved"
            }
            // A replica that has not synced since its start may have loaded its own files.
            (Source::Listing, Some(LossCause::PromotedReplica)) if !replicas.is_empty() => {
                return Some(attribute_with_nodes(formatter, "remedy-loss", "doubtful", &replicas));
            }
            (Source::Listing, _) => "data",
            _ if is_uncertain => "at-most",
            (_, None) => {
                return Some(text(formatter.lang, "remedy-loss", &[count("keys", outcome.loss())]));
            }
            _ if !self.restores() => "keys",
            (_, Some(LossCause::EmptyCopied)) => "empty-copied",
            (_, Some(LossCause::Empty)) => "empty",
            (_, Some(LossCause::OldFile)) => "old-file",
            (_, Some(LossCause::PromotedReplica)) => "replica",
            (_, Some(LossCause::Other)) => "keys",
        };
        let nodes = ("nodes", formatter.names(shards).into());
        let args = [nodes, ("count", shards.len().into()), count("keys", outcome.loss())];
        Some(attribute(formatter.lang, "remedy-loss", name, &args))
    }

    /// For a listing: the assumptions behind the result that the listing does not show, and what happens if they are
    /// wrong.
    pub fn assumptions(&self, lang: Lang, names: Names<'_>) -> Vec<String> {
        let Some(outcome) = self.outcome.as_ref().filter(|_| self.source == Source::Listing) else {
            return Vec::new();
        };
        let formatter = DiagnosisFormatter { lang, name: names };
        let assumption = |name: &str, nodes: &[ContainerIx]| {
            attribute_with_nodes(formatter, "remedy-assumes", name, nodes)
        };
        let (mut sentences, mut promoted) = (Vec::new(), outcome.elected.clone());
        for step in &self.steps {
            let nodes = step.nodes().unwrap_or_default();
            match step {
                Step::Force(_) if outcome.service == Recovery::Down => {}
                Step::Takeover(_) | Step::Force(_) => {
                    sentences.push(assumption(step.name(), &self.replaced));
                    promoted.extend(nodes);
                }
                Step::Start(_) | Step::Restart(_) => sentences.push(assumption("start", nodes)),
                Step::Wait if !outcome.is_restored() => {
                    sentences.push(word(lang, "remedy-assumes"))
                }
                Step::MasterAuth(_)
                | Step::Meet(_)
                | Step::Fix
                | Step::CloseSlots(_)
                | Step::AddSlots
                | Step::Forget(_) => sentences.push(assumption(step.name(), nodes)),
                Step::Wait
                | Step::Resume(_)
                | Step::Heal
                | Step::Set(..)
                | Step::Unpause(_)
                | Step::ResetAddress(_) => {}
            }
        }
        promoted.retain(|ix| !self.doubtful_replicas.contains(ix));
        if !promoted.is_empty() && outcome.loss_cause != Some(LossCause::PromotedReplica) {
            sentences.push(assumption("in-sync", &promoted));
        }
        if !outcome.elected.is_empty()
            && !self.has(|step| matches!(step, Step::Set(Setting::AllowStale, _)))
        {
            sentences.push(assumption("eligible", &outcome.elected));
        }
        sentences
    }

    fn json(&self, lang: Lang, names: Names<'_>, shell: &Shell<'_>) -> Option<Value> {
        let outcome = self.outcome.as_ref()?;
        let (service, after_ms, slots) = match outcome.service {
            Recovery::Restored { after } => ("restored", Some(after.0), Some(Slot::COUNT.into())),
            Recovery::Partial { slots } => ("partial", None, Some(slots)),
            Recovery::Down => ("down", None, Some(0)),
            Recovery::Uncertain { .. } => ("uncertain", None, None),
        };
        Some(json!({
            "kinds": self.steps.iter().map(Step::name).collect::<Vec<_>>(),
            "title": self.title(lang, names),
            "works": self.works(),
            "service": service,
            "after_ms": after_ms,
            "served_slots": slots,
            "runs": outcome.runs,
            "lost_keys": outcome.lost_keys.map(|(min, max)| json!({ "min": min, "max": max })),
            "lost_shards": outcome.lost_shards.iter().map(|ix| names(*ix)).collect::<Vec<_>>(),
            "remaining_causes": outcome.remaining.iter().map(Cause::name).collect::<Vec<_>>(),
            "detail": self.detail(lang, names),
            "assumptions": self.assumptions(lang, names),
            "commands": self.commands(lang, names, shell),
        }))
    }
}

impl Remedies {
    /// A numbered list to follow the diagnosis, with sentences indented by three spaces and commands by five.
    /// An assumption is stated once, and a remedy that leaves the cluster down has no commands.
    pub fn text(&self, lang: Lang, names: Names<'_>, shell: Option<&Shell<'_>>) -> String {
        let known: Vec<&Cause> = self.diagnosis.causes().collect();
        let (mut text, mut stated) = (String::new(), Vec::new());
        for (number, remedy) in (1_u32..).zip(&self.list) {
            text += &format!("{number}. {}: {}\n", remedy.title(lang, names), remedy.label(lang));
            let Some(outcome) = &remedy.outcome else { continue };
            text += &format!("   {}\n", remedy.detail_without(lang, names, &known));
            if outcome.service == Recovery::Down {
                continue;
            }
            for assumption in remedy.assumptions(lang, names) {
                if !stated.contains(&assumption) {
                    text += &format!("   {assumption}\n");
                    stated.push(assumption);
                }
            }
            let commands = shell.into_iter().flat_map(|it| remedy.commands(lang, names, it));
            text.extend(commands.map(|line| format!("     {line}\n")));
        }
        text
    }

    /// An array of the remedies that have been tried.
    pub fn json(&self, lang: Lang, names: Names<'_>, shell: &Shell<'_>) -> Value {
        self.list.iter().filter_map(|remedy| remedy.json(lang, names, shell)).collect()
    }
}
