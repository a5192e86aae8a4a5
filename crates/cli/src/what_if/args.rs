//! The flags of `check`, `compare` and `search`.

use crate::conf::Conf;
use crate::flags::{Flags, command, number, option, path, repeated, switch};
use crate::language;
use crate::notes::Notes;
use crate::record::DEFAULT_PAGE;
use crate::source::{self, ClusterSource};
use crate::terminal;
use clap::builder::{PossibleValue, StringValueParser, TypedValueParser};
use clap::{Arg, ArgAction, Command, ValueHint};
use slotlab_client_tools::client::Preset;
use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::report::fault_words;
use slotlab_what_if::analysis::{Search, parse_directives};
use std::ffi::OsStr;
use std::num::NonZeroU8;
use std::path::PathBuf;
use std::sync::Arc;

/// How the result is printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Format {
    Text,
    Json,
    Csv,
    Svg,
}

/// When a fix or a remedy is looked for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FixSearch {
    Never,
    UnlessLarge,
    Always,
}

impl FixSearch {
    pub(super) fn runs(self, is_large: bool) -> bool {
        self == FixSearch::Always || self == FixSearch::UnlessLarge && !is_large
    }
}

/// The analysis to run, with the flags that only it has.
#[derive(Debug)]
pub(super) enum Tool {
    Check { pairs: bool, isolates: bool, fix: FixSearch },
    Compare { vary: String, case: String, pause: String },
    Search { goal: String, faults: String, page: String },
}

/// The options of `check`, `compare` and `search`.
#[derive(Debug)]
pub(crate) struct WhatIfOptions {
    pub(super) tool: Tool,
    pub(super) source: ClusterSource,
    pub(super) server: Option<slotlab_common::model::Profile>,
    pub(super) seeds: String,
    pub(super) threads: Option<NonZeroU8>,
    /// The settings to assume: directives, latency, and the clients' load and library.
    pub(super) settings: Conf,
    /// The values of `--host`, each `NAME=ADDRESS,ADDRESS`.
    pub(super) hosts: Vec<String>,
    /// The values of `--zone`, each `NAME=HOST,HOST`.
    pub(super) zones: Vec<String>,
    pub(super) record: Option<PathBuf>,
    pub(super) format: Format,
    pub(super) lang: Lang,
    /// A script that prepares the cluster.
    pub(super) setup: Option<PathBuf>,
    /// Whether only the headline is printed.
    pub(super) quiet: bool,
    /// Whether nothing is left out of the text.
    pub(super) verbose: bool,
    /// The notes on the input, which are printed after the result.
    pub(super) notes: Notes,
    /// A script to rehearse. This and the following are flags of `check` alone.
    pub(super) during: Option<PathBuf>,
    /// Whether the script is rehearsed without failures.
    pub(super) undisturbed: bool,
    /// The names of further faults.
    pub(super) also: Vec<String>,
    /// The IDs of the cases to try; all if there is none.
    pub(super) cases: Vec<String>,
    /// The value of `--max-downtime`, in milliseconds or with a unit.
    pub(super) max_downtime: Option<String>,
    pub(super) max_lost_writes: Option<u32>,
    /// Whether equivalent cases are simulated and printed separately.
    pub(super) every_case: bool,
    /// Where the fix's script is written.
    pub(super) save_fix: Option<PathBuf>,
}

/// Offers the known clients for completion. The analysis checks the value, and accepts other spellings too.
#[derive(Clone)]
struct ClientName;

impl TypedValueParser for ClientName {
    type Value = String;

    fn parse_ref(
        &self,
        command: &Command,
        arg: Option<&Arg>,
        value: &OsStr,
    ) -> Result<String, clap::Error> {
        StringValueParser::new().parse_ref(command, arg, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(Preset::ALL.iter().map(|preset| PossibleValue::new(preset.name()))))
    }
}

/// `check`, `compare` and `search`.
pub(crate) fn commands() -> [Command; 3] {
    [check(), compare(), search()].map(|command| command.args(source::args()).args(shared()))
}

fn check() -> Command {
    command(
        "check",
        "Diagnose a broken cluster and try remedies, or find the failures that it does not survive",
        "Exits with 0 for a pass, 1 for a failure, and 2 for invalid input or no verdict.\n\
         A cluster that is down now, or a project with an error, never passes: it exits with 1 or 2.",
        &[
            "check nodes.txt",
            "check compose.yaml --max-downtime 20s",
            "check . --during rolling-restart.sh",
        ],
    )
    .args([
        Arg::new("PATH")
            .help("Output of CLUSTER NODES (- for stdin), a Compose file, or a folder with one")
            .action(ArgAction::Append)
            .value_hint(ValueHint::AnyPath),
        path(option("during", "SCRIPT", "Rehearse a shell script, with each failure at each step"))
            .conflicts_with_all(["pairs", "also", "case"]),
        switch("undisturbed", "With --during: inject no failures").requires("during"),
        repeated("also", "A,B", "Also try these faults").value_delimiter(',').value_parser(also_values()),
        switch("pairs", "Also lose every pair of nodes"),
        switch("no-isolate", "Do not try network isolation"),
        repeated("case", "ID", "Try only this case, such as lose:host:10.0.0.1; repeatable"),
        switch("every-case", "Simulate and print each case, even equivalent ones; implies --verbose"),
        option("max-downtime", "TIME", "Fail if a case is down for longer: 8000 (ms) or 8s"),
        option("max-lost-writes", "N", "Fail if a case loses more acknowledged writes")
            .value_parser(number(0, u32::MAX)),
        switch("fix", "Look for a fix even above 100 nodes or 100 open slots").conflicts_with("no-fix"),
        switch("no-fix", "Do not look for a fix"),
        path(option("save-fix", "FILE", "Save the fix as a shell script")).conflicts_with("no-fix"),
        path(option(
            "record",
            "FOLDER",
            "Save the worst run of each case, for replay and the page",
        )),
        option("seeds", "N|A..B", "The seeds from 0 or A, up to but excluding N or B [default: 20, with --during 5]"),
        switch("csv", "Print CSV"),
    ])
}

/// The values of `--also`. The help lists the faults that a check does not try anyway, each under one name.
fn also_values() -> Vec<PossibleValue> {
    const LISTED: [&str; 3] = ["pause", "new-address", "crash"];
    let others = fault_words().filter(|word| !LISTED.contains(word));
    let hidden = others.map(|word| PossibleValue::new(word).hide(true));
    LISTED.into_iter().map(PossibleValue::new).chain(hidden).collect()
}

/// `check` as `-h` shows it: with only the common options.
pub(crate) fn with_short_help(check: Command) -> Command {
    const COMMON: [&str; 8] =
        ["PATH", "conf", "during", "max-downtime", "save-fix", "json", "verbose", "korean"];
    let end = check.get_after_help().map(|it| it.ansi().to_string()).unwrap_or_default();
    check
        .mut_args(|arg| {
            let is_common = COMMON.contains(&arg.get_id().as_str());
            arg.hide(!is_common).help_heading(None)
        })
        .after_help(format!("{end}\n\n'slotlab check --help' lists all options."))
}

fn compare() -> Command {
    command(
        "compare",
        "Try the values of one setting against the same fault",
        "Exits with 1 if the cluster is down already or a client does not recover,\n\
         and with 2 if the input is invalid or there is no result.",
        &[
            "compare --state nodes.txt --vary cluster-node-timeout=2000,5000,15000",
            "compare --nodes 6 --replicas 1 --case lose:node:7001 --vary client=lettuce,jedis",
        ],
    )
    .args([
        option(
            "vary",
            "NAME[=A,B]",
            "server, replicas, latency, wait, write-rate, client, client.OPTION or a directive",
        )
        .default_value("cluster-node-timeout"),
        option(
            "case",
            "ID",
            "The fault, such as lose:host:10.0.0.1 [default: isolate the first master]",
        ),
        option("pause", "MS", "A pause that should not cause a failover [default: 4000]"),
        option("seeds", "N|A..B", "The seeds to run [default: 20]"),
        switch("csv", "Print CSV"),
        switch("svg", "Print a plot as SVG"),
    ])
}

fn search() -> Command {
    command(
        "search",
        "Find a short sequence of faults that loses a write, or reaches another goal",
        "Exits with 1 if it finds one, and with 2 if the input is invalid or there is no result.",
        &[
            "search --lab three-hosts --goal two-masters --record found.json",
            "search --lab three-hosts --goal duplicate-write --client jedis",
        ],
    )
    .args([
        option(
            "goal",
            "GOAL",
            "lost-write, duplicate-write, two-masters, or a check such as 'promotions >= 2'",
        )
        .default_value("lost-write"),
        option(
            "faults",
            "A,B",
            "Of kill, restart, pause, partition, failover, disconnect [default: the first \
             four, and disconnect for duplicate-write]",
        ),
        path(option("record", "FILE", "Save the run that was found")),
        option("page", "ADDRESS", "The page's URL, for the link to that run")
            .default_value(DEFAULT_PAGE),
        option("seeds", "N|A..B", "The seeds to run, each with ten sequences").default_value("100"),
    ])
}

fn shared() -> impl Iterator<Item = Arg> {
    let general = [
        switch("json", "Print JSON"),
        switch("quiet", "Print only the headline").short('q'),
        switch(
            "verbose",
            "Also print every finding, remedy, row and assumption, and the script of a fix",
        )
        .short('v')
        .conflicts_with("quiet"),
        switch("korean", "Print in Korean"),
        option("seed", "N", "Run only this seed")
            .value_parser(number(0, u32::MAX))
            .overrides_with("seeds"),
        option("threads", "N", "Results do not depend on it [default: one per core]")
            .value_parser(number(NonZeroU8::MIN, NonZeroU8::MAX)),
    ];
    let assumptions = [
        repeated("host", "NAME=A,B", "Put the nodes with these addresses on one host; repeatable"),
        repeated("zone", "NAME=A,B", "Put these hosts into one zone; repeatable"),
        option("latency", "MS", "The one-way network latency, at least 0.03 [default: 0.03]"),
        option("write-rate", "N", "Writes per second of each client [default: 10]"),
        option("wait", "N", "A write counts as acknowledged only after WAIT N"),
        option(
            "client",
            "NAME",
            "Write through a model of this library: lettuce:6.8, or lettuce for the newest",
        )
        .value_parser(ClientName)
        .hide_possible_values(true),
        repeated("client-option", "NAME=VALUE", "Set an option of that library; repeatable"),
    ];
    general.into_iter().chain(assumptions.map(|arg| arg.help_heading("Assumptions")))
}

/// Reads the options of `command`. An error is a sentence for the user.
pub(crate) fn read(command: &str, flags: Flags<'_>) -> Result<WhatIfOptions, String> {
    let source = source::read(command, flags)?;
    let during: Option<PathBuf> = flags.get("during");
    let seed = flags.get::<u32>("seed").map(|seed| format!("{seed}..={seed}"));
    let default_seeds = if during.is_some() { "5" } else { "20" };
    let settings = flags.in_order(&[
        "conf",
        "conf-file",
        "latency",
        "write-rate",
        "wait",
        "client",
        "client-option",
    ]);
    Ok(WhatIfOptions {
        tool: tool(command, flags),
        source,
        server: flags.get("server"),
        seeds: seed.or(flags.get("seeds")).unwrap_or_else(|| default_seeds.into()),
        threads: flags.get("threads"),
        settings: Conf::read(&settings, parse_directives)?,
        hosts: flags.all("host"),
        zones: flags.all("zone"),
        record: flags.get("record"),
        format: format(flags),
        lang: if flags.value("korean") { Lang::Ko } else { language() },
        setup: flags.get("setup"),
        quiet: flags.value("quiet"),
        verbose: flags.value("verbose") || flags.value("every-case"),
        notes: Notes::Buffered(Arc::default()),
        during,
        undisturbed: flags.value("undisturbed"),
        also: flags.all("also"),
        cases: if command == "check" { flags.all("case") } else { Vec::new() },
        max_downtime: flags.get("max-downtime"),
        max_lost_writes: flags.get("max-lost-writes"),
        every_case: flags.value("every-case"),
        save_fix: flags.get("save-fix"),
    })
}

fn tool(command: &str, flags: Flags<'_>) -> Tool {
    let (text, is_set) = (|name| flags.value::<String>(name), |name| flags.value::<bool>(name));
    match command {
        "check" => Tool::Check {
            pairs: is_set("pairs"),
            isolates: !is_set("no-isolate"),
            fix: match (
                is_set("no-fix"),
                is_set("fix") || flags.get::<PathBuf>("save-fix").is_some(),
            ) {
                (true, _) => FixSearch::Never,
                (false, true) => FixSearch::Always,
                (false, false) => FixSearch::UnlessLarge,
            },
        },
        "compare" => Tool::Compare { vary: text("vary"), case: text("case"), pause: text("pause") },
        _ => {
            let goal = text("goal");
            let faults =
                flags.get("faults").unwrap_or_else(|| Search::default_faults(&goal).into());
            Tool::Search { goal, faults, page: text("page") }
        }
    }
}

/// Of several formats the last one is used, with a warning.
fn format(flags: Flags<'_>) -> Format {
    let mut given = flags.switches(&["json", "csv", "svg"]);
    let Some(last) = given.pop() else { return Format::Text };
    for ignored in given {
        terminal::log_line(format_args!(
            "slotlab: warning: --{ignored} is ignored, because --{last} follows it"
        ));
    }
    match last {
        "json" => Format::Json,
        "csv" => Format::Csv,
        _ => Format::Svg,
    }
}
