//! Prints why a cluster is broken now. The causes are printed before the remedies are tried.

use super::args::{Format, Tool, WhatIfOptions};
use super::printing;
use crate::{progress, terminal};
use serde_json::Value;
use slotlab::internal::outage::Outage;
use slotlab::internal::remedy::{Remedies, SLICE};
use slotlab::say::text;
use slotlab::what_if::Error;

/// What was said of the cluster's present state; nothing by default.
#[derive(Default)]
pub(super) struct Diagnosed {
    pub(super) is_down: bool,
    /// The remarks on the input that it has dealt with.
    pub(super) text: String,
    pub(super) json: Value,
}

impl Diagnosed {
    /// Prints an outage, or keeps it for the JSON.
    pub(super) fn print(outage: &Outage, options: &WhatIfOptions) -> Diagnosed {
        let wants_remedies = matches!(options.tool, Tool::Check { fixes: true, .. });
        let remedies = || wants_remedies.then(|| try_remedies(outage));
        let lang = options.lang;
        if printing::is_full_text(options) {
            terminal::print(&outage.causes_text(lang, options.verbose));
            if let Some(remedies) = remedies() {
                terminal::print(&outage.remedies_text(lang, &remedies));
            }
            terminal::print(&outage.assumptions_text(lang, options.verbose));
        } else if options.format == Format::Text {
            terminal::print(&outage.headline(lang));
        } else {
            terminal::warn(&outage.headline(lang));
        }
        let json = (options.format == Format::Json).then(|| outage.json(remedies().as_ref()));
        Diagnosed {
            is_down: outage.is_down(),
            text: outage.assumptions_text(lang, true),
            json: json.into(),
        }
    }

    /// Says why there is no verdict, unless the diagnosis has.
    pub(super) fn print_error(&self, error: &Error, options: &WhatIfOptions) {
        if !self.is_down || error.no_verdict_reason().is_none() || matches!(error, Error::Script(_))
        {
            terminal::warn(&error.message(options.lang));
        } else if let Some(path) = &options.save_fix {
            let file = path.display().to_string();
            terminal::warn(&text(options.lang, "outage-not-saved", &[("file", file.into())]));
        }
    }

    /// Adds the field `diagnosis` to the JSON of a result. Other output stays as it is.
    pub(super) fn add_to(&self, output: String, has_passed: bool) -> String {
        match (!self.json.is_null()).then(|| serde_json::from_str::<Value>(&output)) {
            Some(Ok(mut result)) => {
                (result["diagnosis"], result["passed"]) = (self.json.clone(), has_passed.into());
                format!("{result}\n")
            }
            Some(Err(_)) | None => output,
        }
    }
}

fn try_remedies(outage: &Outage) -> Remedies {
    let mut remedies = outage.remedies();
    while !remedies.is_done() {
        if remedies.advance(SLICE) {
            let tried = remedies.list().iter().filter(|it| it.outcome.is_some()).count();
            progress::show(Some((tried, remedies.list().len())));
        }
    }
    progress::show(None);
    remedies
}
