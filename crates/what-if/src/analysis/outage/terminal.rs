//! Formats the findings for a terminal: either briefly, with the causes and one next step, or in full.

use super::findings::Entry;
use super::{Findings, Outage};
use crate::analysis::output::columns::Layout;
use crate::analysis::output::wrap::{COMMAND_INDENT, wrap};
use crate::analysis::remedy::{Remedies, Source};
use crate::analysis::size::MAX_AUTOMATIC;
use slotlab_client_tools::paste::stored_gaps::{gap_note, provider};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::variables::gaps::ListingGap;

/// How many findings of one kind a short text has.
const MAX_OF_A_KIND: usize = 2;

impl Findings {
    /// Unless it is verbose, the text has at most `max_lines` besides its commands. The first finding and the next
    /// step are never cut.
    pub fn to_text(&self, layout: Layout, remedies: Option<&Remedies>, max_lines: usize) -> String {
        let Layout { lang, columns, is_verbose } = layout;
        let entries = self.entries(lang);
        let state = self.state(lang).unwrap_or_else(|| word(lang, "outage-state.no-verdict"));
        let step = self.next_step(layout, remedies).join("\n");
        let compose = |shown: &[&Entry], has_evidence: bool, footer: &str| {
            wrap(&format!("{state}\n{}\n\n{step}\n{footer}", list(shown, has_evidence)), columns)
        };
        if is_verbose {
            let footer = self.outage.as_ref().map(|it| {
                format!(
                    "\n{}\n- {}",
                    word(lang, "outage-assumptions"),
                    it.assumptions(lang).join("\n- ")
                )
            });
            return compose(&Vec::from_iter(&entries), true, &footer.unwrap_or_default());
        }
        let mut shown: Vec<&Entry> = Vec::new();
        for entry in &entries {
            if shown.iter().filter(|it| it.cause == entry.cause).count() < MAX_OF_A_KIND {
                shown.push(entry);
            }
        }
        let mut has_evidence = true;
        loop {
            let footer =
                text(lang, "outage-more", &[("count", (entries.len() - shown.len()).into())]);
            let output = compose(&shown, has_evidence, &footer);
            let height = output.lines().filter(|line| !line.starts_with(COMMAND_INDENT)).count();
            if height <= max_lines || !has_evidence && shown.len() <= 1 {
                return output;
            }
            if !std::mem::take(&mut has_evidence) {
                shown.pop();
            }
        }
    }

    fn next_step(&self, layout: Layout, remedies: Option<&Remedies>) -> Vec<String> {
        let Layout { lang, is_verbose, .. } = layout;
        let mut lines =
            Vec::from_iter(self.errors.first().map(|_| word(lang, "outage-next.errors")));
        let Some(outage) = self.outage.as_ref().filter(|_| is_verbose || lines.is_empty()) else {
            return lines;
        };
        let managed = provider(outage.world.spec()).filter(|_| !is_verbose);
        lines.extend(managed.map(|name| gap_note(ListingGap::Managed, name).message(lang)));
        match (outage.instructions(lang), remedies) {
            (Some((sentences, command)), _) => {
                lines.extend(sentences);
                if let Some(command) = command {
                    lines.extend(command.lines().map(indented));
                    lines.push(word(lang, "outage-next.check"));
                }
            }
            (None, Some(remedies)) if is_verbose => lines.push(outage.all_remedies(lang, remedies)),
            (None, Some(remedies)) => lines.extend(outage.best_remedy(lang, remedies)),
            (None, None) if outage.is_large() => {
                lines.push(text(lang, "what-if-next.large", &[("max", MAX_AUTOMATIC.into())]));
            }
            (None, None) => lines.push(word(lang, "what-if-next.no-fix")),
        }
        lines
    }
}

impl Outage {
    fn all_remedies(&self, lang: Lang, remedies: &Remedies) -> String {
        let heading = match remedies.best() {
            Some(_) => "outage-remedies",
            None if remedies.list().is_empty() => "outage-remedies.none",
            None => "outage-remedies.incomplete",
        };
        let list = self.with_shell(|shell| remedies.text(lang, &self.names(), Some(shell)));
        format!("{}\n{list}", word(lang, heading)).trim_end().to_owned()
    }

    fn best_remedy(&self, lang: Lang, remedies: &Remedies) -> Vec<String> {
        let Some(best) = remedies.best() else { return vec![word(lang, "outage-next.no-remedy")] };
        let names = &self.names();
        let args = [("title", best.title(lang, names).into()), ("result", best.label(lang).into())];
        let mut details = [vec![best.detail(lang, names)], best.assumptions(lang, names)].concat();
        details.extend(
            (self.source == Source::Project).then(|| word(lang, "outage-assumptions.project")),
        );
        let commands = self.with_shell(|shell| best.commands(lang, names, shell));
        let sentences = [text(lang, "outage-next.remedy", &args), details.join(" ")];
        sentences.into_iter().chain(commands.iter().map(|line| indented(line))).collect()
    }
}

/// Each finding, with the evidence that no earlier one has.
fn list(entries: &[&Entry], has_evidence: bool) -> String {
    let mut lines = Vec::new();
    for entry in entries {
        lines.push(format!("- {}", entry.text));
        for quote in entry.evidence.iter().filter(|_| has_evidence) {
            let line = format!("  {}: {}", quote.command, quote.text);
            lines.extend((!lines.contains(&line)).then_some(line));
        }
    }
    lines.join("\n")
}

fn indented(command: &str) -> String {
    format!("{COMMAND_INDENT}{command}")
}
