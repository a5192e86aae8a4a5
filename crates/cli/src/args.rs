//! What was typed after `slotlab`.

use crate::grade::GradeOptions;
use crate::record::PAGE;
use crate::source::{Simulated, SourceFlags};
use crate::what_if::{self, args::WhatIfOptions};
use lexopt::prelude::{Long, Short, Value, ValueExt};
use slotlab::say::Lang;
use slotlab::session::page::Theme;
use slotlab::view::reel::Look;
use slotlab::words::Seed;
use slotlab_ui::still::PictureFormat;
use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;

/// `slotlab help`.
pub(crate) const HELP: &str = include_str!("help.txt");

/// What is to be done.
#[derive(Debug)]
pub(crate) enum Subcommand {
    Help,
    Version,
    Serve(ServeOptions),
    /// `check`, `compare` or `search`.
    WhatIf(Box<WhatIfOptions>),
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
        look: Look,
        format: PictureFormat,
    },
}

/// What is to be served, and how.
#[derive(Clone, Debug)]
pub(crate) struct ServeOptions {
    pub(crate) what: Simulated,
    /// The version of all servers, if it is not left to the source.
    pub(crate) server: Option<slotlab::shapes::Profile>,
    pub(crate) bind: IpAddr,
    /// Whether clients get the nodes' own addresses, untranslated.
    pub(crate) announced_addresses: bool,
    /// Virtual seconds a second.
    pub(crate) speed: f64,
    pub(crate) seed: Seed,
    pub(crate) record: Option<PathBuf>,
    pub(crate) prints: Prints,
}

impl ServeOptions {
    /// Whether the addresses in replies are translated. Those of plain `--nodes` are this process's already.
    pub(crate) fn translates_addresses(&self) -> bool {
        let are_local = match &self.what {
            Simulated::Nodes { conf, .. } => {
                let announces = |(name, _): &(String, String)| {
                    name.to_ascii_lowercase().starts_with("cluster-announce-")
                };
                self.bind == Ipv4Addr::LOCALHOST && !conf.iter().any(announces)
            }
            Simulated::Lab(_) | Simulated::State(_) => false,
        };
        !are_local && !self.announced_addresses
    }
}

/// What is printed while it runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Prints {
    /// What becomes true, in sentences.
    Facts,
    /// The servers' own logs.
    Logs,
    #[default]
    Nothing,
}

/// Reads a command line. An error is a sentence.
pub(crate) fn read(mut words: lexopt::Parser) -> Result<Subcommand, String> {
    let plain = |error: lexopt::Error| format!("{error} (slotlab help)");
    let command = match words.next().map_err(plain)? {
        None | Some(Short('h') | Long("help")) => return Ok(Subcommand::Help),
        Some(Short('v' | 'V') | Long("version")) => return Ok(Subcommand::Version),
        Some(Value(word)) => word.string().map_err(plain)?,
        Some(other) => return Err(plain(other.unexpected())),
    };
    match command.as_str() {
        "help" => Ok(Subcommand::Help),
        "version" => Ok(Subcommand::Version),
        "serve" => read_serve(&mut words).map_err(plain)?,
        "replay" => {
            let path = words.value().map_err(plain)?;
            end(&mut words).map_err(plain)?;
            Ok(Subcommand::Replay(path.into()))
        }
        "check" | "compare" | "search" => {
            let options = what_if::args::read(&command, &mut words).map_err(plain)?;
            Ok(options.map_or(Subcommand::Help, |it| Subcommand::WhatIf(Box::new(it))))
        }
        "link" => read_link(&mut words).map_err(plain),
        "grade" => read_grade(&mut words).map_err(plain),
        "export" => {
            let path = words.value().map_err(plain)?.into();
            let folder = words.value().map_err(plain)?.into();
            end(&mut words).map_err(plain)?;
            Ok(Subcommand::Export { path, folder })
        }
        "picture" => read_picture(&mut words).map_err(plain),
        other => Err(format!(
            "there is no command {other:?}; there are serve, check, compare, search, replay, link, grade, \
             export, picture, help, version"
        )),
    }
}

fn read_link(words: &mut lexopt::Parser) -> Result<Subcommand, lexopt::Error> {
    let (mut path, mut page) = (None, PAGE.to_owned());
    while let Some(word) = words.next()? {
        match word {
            Long("page") => page = words.value()?.string()?,
            Value(file) if path.is_none() => path = Some(PathBuf::from(file)),
            other => return Err(other.unexpected()),
        }
    }
    let path = path.ok_or("link needs a recorded file")?;
    Ok(Subcommand::Link { path, page })
}

fn read_grade(words: &mut lexopt::Parser) -> Result<Subcommand, lexopt::Error> {
    let mut order = GradeOptions::default();
    while let Some(word) = words.next()? {
        match word {
            Long("exercise") => order.exercises.push(words.value()?.string()?),
            Long("roster") => order.roster = Some(words.value()?.into()),
            Long("gradebook") => order.gradebook = true,
            Long("csv") => order.csv = true,
            Long("korean") => order.lang = Lang::Ko,
            Value(what) => order.what.push(what),
            other => return Err(other.unexpected()),
        }
    }
    if order.what.is_empty() {
        return Err("grade needs hand-ins: a folder, a file or a link".into());
    }
    Ok(Subcommand::Grade(order))
}

fn read_picture(words: &mut lexopt::Parser) -> Result<Subcommand, lexopt::Error> {
    let (mut path, mut look, mut format) = (None, Look::default(), PictureFormat::Svg);
    while let Some(word) = words.next()? {
        match word {
            Long("moves") => look.moves = true,
            Long("png") => format = PictureFormat::Png,
            Long("gif") => (format, look.moves) = (PictureFormat::Gif, true),
            Long("light") => look.theme = Theme::Light,
            Long("korean") => look.lang = Lang::Ko,
            Value(file) if path.is_none() => path = Some(PathBuf::from(file)),
            other => return Err(other.unexpected()),
        }
    }
    let path = path.ok_or("picture needs a recorded file or a link")?;
    if look.moves && format == PictureFormat::Png {
        return Err("a PNG cannot be animated: use --gif, or --moves alone for SVG".into());
    }
    Ok(Subcommand::Picture { path, look, format })
}

fn end(words: &mut lexopt::Parser) -> Result<(), lexopt::Error> {
    words.next()?.map_or(Ok(()), |word| Err(word.unexpected()))
}

fn read_serve(words: &mut lexopt::Parser) -> Result<Result<Subcommand, String>, lexopt::Error> {
    let mut options = ServeOptions {
        what: Simulated::State(Vec::new()),
        server: None,
        bind: IpAddr::V4(Ipv4Addr::LOCALHOST),
        announced_addresses: false,
        speed: 1.0,
        seed: Seed(1),
        record: None,
        prints: Prints::Facts,
    };
    let mut source = SourceFlags::default();
    while let Some(word) = words.next()? {
        match word {
            Short('h') | Long("help") => return Ok(Ok(Subcommand::Help)),
            Long("conf") => source.add_directive(&words.value()?.string()?),
            Long("bind") => options.bind = words.value()?.parse()?,
            Long("announced-addresses") => options.announced_addresses = true,
            Long("speed") => options.speed = words.value()?.parse()?,
            Long("seed") => options.seed = Seed(words.value()?.parse()?),
            Long("record") => options.record = Some(words.value()?.into()),
            Long("logs") => options.prints = Prints::Logs,
            Long("quiet") => options.prints = Prints::Nothing,
            other => source.read(SourceFlags::name(other)?, words)?,
        }
    }
    options.server = source.server;
    Ok(source.finish("serve").and_then(|what| {
        if !(0.0..=100_000.0).contains(&options.speed) {
            return Err("--speed must be between 0 and 100000".into());
        }
        Ok(Subcommand::Serve(ServeOptions { what, ..options }))
    }))
}
