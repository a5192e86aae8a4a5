//! Parses the command line of `slotlab` into a subcommand with its options, and prints help and shell completions.

mod commands;

use crate::conf::{self, Conf};
use crate::flags::Flags;
use crate::grade::GradeOptions;
use crate::source::{self, ClusterSource};
use crate::test::TestOptions;
use crate::what_if::{self, args::WhatIfOptions};
use clap::error::{ContextKind, ErrorKind};
use clap_complete::Shell;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::page::Theme;
use slotlab_ui_protocol::view::animation::PictureOptions;
use slotlab_ui_stage::still::PictureFormat;
use std::ffi::OsString;
use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;

/// The subcommand to run, with its options.
#[derive(Debug)]
pub(crate) enum Subcommand {
    /// Print the help of the named command, or of all commands.
    Help(Option<OsString>),
    Completions(Shell),
    Version,
    Serve(Box<ServeOptions>),
    /// `check`, `compare` or `search`.
    WhatIf(Box<WhatIfOptions>),
    Test(TestOptions),
    Stills(TestOptions),
    Replay(PathBuf),
    Link {
        path: PathBuf,
        page: String,
    },
    Grade(GradeOptions),
    Export {
        path: PathBuf,
        folder: PathBuf,
    },
    Picture {
        path: PathBuf,
        options: PictureOptions,
        format: PictureFormat,
    },
}

/// The options of `slotlab serve`.
#[derive(Clone, Debug)]
pub(crate) struct ServeOptions {
    pub(crate) source: ClusterSource,
    /// The version of all servers. `None` keeps the versions of the lab or listing.
    pub(crate) server: Option<slotlab_common::model::Profile>,
    pub(crate) conf: Conf,
    /// A script that runs before clients can connect.
    pub(crate) setup: Option<PathBuf>,
    pub(crate) bind: IpAddr,
    pub(crate) control_port: Option<u16>,
    /// Whether clients get the nodes' own addresses, untranslated.
    pub(crate) announced_addresses: bool,
    /// Simulated seconds per real second.
    pub(crate) speed: f64,
    pub(crate) seed: Seed,
    pub(crate) record: Option<PathBuf>,
    pub(crate) print_mode: PrintMode,
}

impl ServeOptions {
    /// Whether the addresses in replies are translated. Plain `--nodes` servers need no translation, since they already
    /// announce this process's ports.
    pub(crate) fn translates_addresses(&self) -> bool {
        let are_local = match &self.source {
            ClusterSource::Nodes { .. } => {
                let announces = |(name, _): &(String, String)| {
                    name.to_ascii_lowercase().starts_with("cluster-announce-")
                };
                self.bind == Ipv4Addr::LOCALHOST
                    && !self.conf.command_line_settings().any(announces)
            }
            ClusterSource::Lab(_) | ClusterSource::State(_) => false,
        };
        !are_local && !self.announced_addresses
    }
}

/// The output that `slotlab serve` prints while it runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum PrintMode {
    /// Cluster events, as sentences.
    Events,
    /// The servers' own logs.
    Logs,
    #[default]
    Nothing,
}

/// The reason why no command runs.
#[derive(Debug)]
pub(crate) enum ArgsError {
    /// A usage error, or the help that was asked for.
    Usage(clap::Error),
    /// Any other error, as a sentence for the user.
    Other(String),
}

/// The exit code for an error: 2 for the analyses and `test`, where 1 is a result, and for an unknown command, which
/// may be meant as one of them. Otherwise 1.
pub(crate) fn error_code(words: &[OsString]) -> u8 {
    let name =
        words.iter().find(|word| *word != "--").and_then(|word| word.to_str()).unwrap_or_default();
    let is_known = commands::slotlab().find_subcommand(name).is_some();
    if is_known && name != "test" && !what_if::COMMANDS.contains(&name) { 1 } else { 2 }
}

/// Reads the words after the program's name.
pub(crate) fn read(words: &[OsString]) -> Result<Subcommand, ArgsError> {
    let words = words.strip_prefix(&[OsString::from("--")]).unwrap_or(words);
    // These accept any further words.
    match words.first().map(|word| word.to_str()) {
        None => return read(&["--help".into()]),
        Some(Some("help")) => return Ok(Subcommand::Help(words.get(1).cloned())),
        Some(Some("version" | "--version" | "-V" | "-v")) => return Ok(Subcommand::Version),
        Some(_) => {}
    }
    let mut root = commands::slotlab();
    if words[0] == "check" && words.iter().any(|word| word == "-h") {
        root = root.mut_subcommand("check", what_if::args::with_short_help);
    }
    if words.windows(3).any(is_unquoted_directive) {
        // The value is not repeated, as it may be a password.
        let advice = "put the directive and its value in quotes: --conf 'NAME VALUE'";
        return Err(ArgsError::Other(advice.into()));
    }
    let matches = root.no_binary_name(true).try_get_matches_from(words);
    let matches = matches.map_err(|error| {
        stray_word_advice(&error, words).map_or(ArgsError::Usage(error), ArgsError::Other)
    })?;
    let Some((name, flags)) = matches.subcommand() else { return Ok(Subcommand::Version) };
    subcommand(name, Flags(flags)).map_err(ArgsError::Other)
}

/// Whether three words are `--conf NAME VALUE`.
fn is_unquoted_directive(words: &[OsString]) -> bool {
    let [name, value] = [1, 2].map(|index| words[index].to_string_lossy());
    words[0] == "--conf"
        && !name.contains([' ', '='])
        && !conf::is_path(&name)
        && !value.starts_with('-')
}

/// Advice for a positional argument that the command does not take, and that probably lacks `--state` or `--lab`.
fn stray_word_advice(error: &clap::Error, words: &[OsString]) -> Option<String> {
    let word = error.get(ContextKind::InvalidArg)?.to_string();
    let takes_cluster = words[0] == "serve" || what_if::COMMANDS.iter().any(|it| words[0] == *it);
    if error.kind() != ErrorKind::UnknownArgument || word.starts_with('-') || !takes_cluster {
        return None;
    }
    Some(format!("say what {word} is: --state {word} for a cluster's listing, or --lab {word}"))
}

fn subcommand(name: &str, flags: Flags<'_>) -> Result<Subcommand, String> {
    let path = flags.value("run");
    Ok(match name {
        "serve" => Subcommand::Serve(Box::new(read_serve(flags)?)),
        "test" => Subcommand::Test(read_test(flags)),
        "stills" => Subcommand::Stills(read_test(flags)),
        "replay" => Subcommand::Replay(path),
        "link" => Subcommand::Link { path, page: flags.value("page") },
        "export" => Subcommand::Export { path, folder: flags.value("FOLDER") },
        "picture" => read_picture(path, flags)?,
        "grade" => read_grade(flags)?,
        "completions" => Subcommand::Completions(flags.get("SHELL").expect("it is required")),
        _ => Subcommand::WhatIf(Box::new(what_if::args::read(name, flags)?)),
    })
}

fn read_test(flags: Flags<'_>) -> TestOptions {
    TestOptions {
        files: flags.all("FILE"),
        update: flags.value("update"),
        server: flags.get("server"),
        cluster: flags.get("cluster"),
        root: flags.get("root"),
        seeds: flags.get("seeds"),
        lang: if flags.value("korean") { Lang::Ko } else { Lang::default() },
    }
}

fn read_grade(flags: Flags<'_>) -> Result<Subcommand, String> {
    let options = GradeOptions {
        inputs: flags.all("WHAT"),
        exercises: flags.all("exercise"),
        accepted: flags.all("accept-outside"),
        matches: flags.all("match"),
        roster: crate::grade::RosterArgs::read(flags),
        feedback: crate::grade::FeedbackArgs::read(flags),
        gradebook: flags.value("gradebook"),
        csv: flags.value("csv"),
        lang: if flags.value("korean") { Lang::Ko } else { Lang::default() },
    };
    if options.inputs.is_empty() {
        return Err(
            "grade needs hand-ins: a folder, a file or a link (slotlab grade --help)".into()
        );
    }
    Ok(Subcommand::Grade(options))
}

fn read_picture(path: PathBuf, flags: Flags<'_>) -> Result<Subcommand, String> {
    let (mut options, mut format) = (PictureOptions::default(), PictureFormat::Svg);
    for name in flags.switches(&["moves", "png", "gif", "light", "korean"]) {
        match name {
            "moves" => options.is_animated = true,
            "png" => format = PictureFormat::Png,
            "gif" => (format, options.is_animated) = (PictureFormat::Gif, true),
            "light" => options.theme = Theme::Light,
            _ => options.lang = Lang::Ko,
        }
    }
    if options.is_animated && format == PictureFormat::Png {
        return Err("a PNG cannot be animated: use --gif, or --moves alone for SVG".into());
    }
    Ok(Subcommand::Picture { path, options, format })
}

fn read_serve(flags: Flags<'_>) -> Result<ServeOptions, String> {
    let (cluster_source, speed) = (source::read("serve", flags)?, flags.value("speed"));
    if !(0.0..=100_000.0).contains(&speed) {
        return Err("--speed must be between 0 and 100000".into());
    }
    let conf = flags.in_order(&["conf", "conf-file"]);
    if matches!(cluster_source, ClusterSource::Lab(_)) && !conf.is_empty() {
        return Err(
            "--conf and --conf-file require --nodes or --state; a lab's files define its settings"
                .into(),
        );
    }
    Ok(ServeOptions {
        source: cluster_source,
        server: flags.get("server"),
        conf: Conf::read(&conf, |line| vec![conf::name_and_value(line)])?,
        setup: flags.get("setup"),
        bind: flags.get("bind").expect("it has a default"),
        control_port: flags.get("control-port"),
        announced_addresses: flags.value("announced-addresses"),
        speed,
        seed: Seed(flags.value("seed")),
        record: flags.get("record"),
        print_mode: match flags.switches(&["logs", "quiet"]).pop() {
            Some("logs") => PrintMode::Logs,
            Some(_) => PrintMode::Nothing,
            None => PrintMode::Events,
        },
    })
}

/// Prints the help of the named command, or of all if there is no such command.
pub(crate) fn print_help(name: Option<OsString>) -> std::io::Result<()> {
    let mut root = commands::slotlab();
    root.build();
    if let Some(command) = name.and_then(|name| root.find_subcommand_mut(name)) {
        return command.print_help();
    }
    root.print_help()?;
    let commands = root.get_subcommands().filter(|command| command.get_after_help().is_some());
    commands.cloned().try_for_each(|command| {
        let template = "{name}: {about}\n\n{usage-heading} {usage}\n\n{all-args}{after-help}";
        std::io::Write::write_all(&mut std::io::stdout(), b"\n\n")?;
        let name = command.get_name().to_owned();
        command.display_name(name).help_template(template).print_help()
    })
}

/// The completion script for a shell.
pub(crate) fn completions(shell: Shell) -> String {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut commands::slotlab(), "slotlab", &mut script);
    String::from_utf8_lossy(&script).into_owned()
}
