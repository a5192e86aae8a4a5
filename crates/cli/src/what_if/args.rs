//! The flags of `check`, `compare` and `search`.

use crate::language;
use crate::record::PAGE;
use crate::source::{Simulated, SourceFlags};
use lexopt::prelude::{Long, Short, Value, ValueExt};
use slotlab::say::Lang;
use slotlab::what_if::parse_directives;
use std::num::NonZeroU8;
use std::path::PathBuf;

/// How the result is printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Format {
    Text,
    Json,
    Csv,
    Svg,
}

/// A command with its own flags.
#[derive(Debug)]
pub(super) enum Tool {
    Check { pairs: bool, isolates: bool, fixes: bool },
    Compare { vary: String, case: String, pause: String },
    Search { goal: String, faults: String, page: String },
}

/// What is analysed, and how.
#[derive(Debug)]
pub(crate) struct WhatIfOptions {
    pub(super) tool: Tool,
    pub(super) source: Simulated,
    pub(super) server: Option<slotlab::shapes::Profile>,
    pub(super) seeds: String,
    pub(super) threads: Option<NonZeroU8>,
    /// Names and values for `Cluster::assume`.
    pub(super) settings: Vec<(String, String)>,
    /// `NAME=HOST,HOST`
    pub(super) zones: Vec<String>,
    pub(super) record: Option<PathBuf>,
    pub(super) format: Format,
    pub(super) lang: Lang,
}

fn defaults(command: &str) -> WhatIfOptions {
    let (tool, seeds) = match command {
        "check" => (Tool::Check { pairs: false, isolates: true, fixes: true }, "20"),
        "compare" => (
            Tool::Compare {
                vary: "cluster-node-timeout".into(),
                case: String::new(),
                pause: String::new(),
            },
            "20",
        ),
        _ => (
            Tool::Search {
                goal: "lost-write".into(),
                faults: "kill,restart,pause,partition".into(),
                page: PAGE.into(),
            },
            "100",
        ),
    };
    WhatIfOptions {
        tool,
        source: Simulated::State(Vec::new()),
        server: None,
        seeds: seeds.into(),
        threads: None,
        settings: Vec::new(),
        zones: Vec::new(),
        record: None,
        format: Format::Text,
        lang: language(),
    }
}

/// None if help is asked for.
pub(crate) fn read(
    command: &str,
    words: &mut lexopt::Parser,
) -> Result<Option<WhatIfOptions>, lexopt::Error> {
    let (mut options, mut source) = (defaults(command), SourceFlags::default());
    while let Some(word) = words.next()? {
        match (word, &mut options.tool) {
            (Short('h') | Long("help"), _) => return Ok(None),
            (Long("seeds"), _) => options.seeds = words.value()?.string()?,
            (Long("seed"), _) => {
                options.seeds = format!("{0}..={0}", words.value()?.parse::<u32>()?)
            }
            (Long("threads"), _) => options.threads = Some(words.value()?.parse()?),
            (Long("conf"), _) => {
                let lines = words.value()?.string()?;
                options.settings.extend(
                    parse_directives(&lines)
                        .into_iter()
                        .map(|(name, value)| (name.into(), value.into())),
                );
            }
            (Long(name @ ("latency" | "write-rate" | "wait")), _) => {
                let name = name.to_owned();
                options.settings.push((name, words.value()?.string()?));
            }
            (Long("zone"), _) => options.zones.push(words.value()?.string()?),
            (Long("korean"), _) => options.lang = Lang::Ko,
            (Long("json"), _) => options.format = Format::Json,
            (Long("csv"), Tool::Check { .. } | Tool::Compare { .. }) => {
                options.format = Format::Csv
            }
            (Long("svg"), Tool::Compare { .. }) => options.format = Format::Svg,
            (Long("record"), Tool::Check { .. } | Tool::Search { .. }) => {
                options.record = Some(words.value()?.into())
            }
            (Long("pairs"), Tool::Check { pairs, .. }) => *pairs = true,
            (Long("no-isolate"), Tool::Check { isolates, .. }) => *isolates = false,
            (Long("no-fix"), Tool::Check { fixes, .. }) => *fixes = false,
            (Long("vary"), Tool::Compare { vary: text, .. })
            | (Long("case"), Tool::Compare { case: text, .. })
            | (Long("pause"), Tool::Compare { pause: text, .. })
            | (Long("goal"), Tool::Search { goal: text, .. })
            | (Long("faults"), Tool::Search { faults: text, .. })
            | (Long("page"), Tool::Search { page: text, .. }) => *text = words.value()?.string()?,
            (Value(path), _) => {
                let path = path.to_string_lossy();
                return Err(format!(
                    "say what {path} is: --state {path} for a cluster's listing, or --lab {path}"
                )
                .into());
            }
            (other, _) => source.read(SourceFlags::name(other)?, words)?,
        }
    }
    options.server = source.server;
    let source = source.finish(command).map_err(|why| why.replace(" (slotlab help)", ""))?;
    Ok(Some(WhatIfOptions { source, ..options }))
}
