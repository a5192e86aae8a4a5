//! What was typed after `slotlab`.

use crate::grade::GradeOptions;
use crate::record::PAGE;
use lexopt::prelude::{Long, Short, Value, ValueExt};
use slotlab::say::Lang;
use slotlab::session::page::Theme;
use slotlab::view::reel::Look;
use slotlab::words::{Seed, quote};
use slotlab_ui::still::PictureFormat;
use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;

/// `slotlab help`.
pub(crate) const HELP: &str = "\
Slotlab: a Redis Cluster simulator, tested against Redis 7.0.15.

usage: slotlab serve --nodes N [--replicas R] [--empty] [options]
       slotlab serve (--lab WHAT | -f FILE) [--profile NAME] [--env-file FILE] [--publish] [options]
       slotlab serve --state FILE [--state FILE ...] [options]
       slotlab replay FILE-OR-LINK
       slotlab link FILE [--page ADDRESS]
       slotlab grade WHAT... [--exercise WHICH ...] [--roster FILE] [--gradebook] [--csv] [--korean]
       slotlab export FILE-OR-LINK FOLDER
       slotlab picture FILE-OR-LINK [--moves | --png | --gif] [--light] [--korean]
       slotlab help | version

serve: simulated nodes listen on real ports of this machine and speak RESP2 and RESP3, so that any
redis-cli or client library can talk to them. SLOTLAB HELP on any connection lists the faults to inject.
  --nodes N           N servers on ports 7001, 7002, ..., joined into a cluster
  --replicas R        replicas per master (default 0)
  --empty             start the servers without running redis-cli --cluster create
  --conf 'NAME VALUE' a redis.conf directive for all --nodes servers; may be repeated
  --lab WHAT          a built-in lab (tutorial-6, three-hosts, ...), or a Compose folder or file;
                      its published client ports are opened. Variables come from this shell and from .env
  -f FILE             a Compose file; several are merged, as docker compose does
  --profile NAME      activate a profile of --lab; may be repeated
  --env-file FILE     variables for --lab, instead of .env; may be repeated
  --publish           also open ports for --lab servers that publish none
  --state FILE        your cluster's CLUSTER NODES, SHARDS or SLOTS output, its nodes.conf, or the output of
                      redis-cli --cluster check; - reads stdin; several files show where nodes disagree
  --port PORT         the first port of --nodes (default 7001)
  --bind ADDRESS      where to listen (default 127.0.0.1)
  --announced-addresses
                      tell clients the addresses that the nodes announce, not the ports of this process; a
                      client that follows them may reach real servers
  --speed X           virtual seconds per real second (default 1; 0 pauses)
  --seed S            the random seed (default 1)
  --record FILE       save the spec, seed and actions on exit (Ctrl-C), for replay and the page
  --logs              print the servers' own logs instead of cluster events
  --quiet             print neither

replay: replays a recorded run and prints its log, a summary of each failure, and its fingerprint.
  It fails if the recording has a different fingerprint.

link: prints the URL that opens a recorded run in the page, at its last moment.
  --page ADDRESS      the page's URL (default http://127.0.0.1:8080/, as for cargo xtask serve)

grade: replays the hand-ins of a class and prints a gradebook: a row for each student, a score from 0 to 100 for each
exercise. WHAT is a folder with its subfolders, a zip, a file (even a chat or emails with many links), a link, or - for
stdin. Every input is accounted for below the table, or on stderr with --csv. Lessons are built in, and exercise
files among WHAT are used too.
  --exercise WHICH    grade only this: a lesson's name, a Markdown file, or the link of an exercise or an assignment;
                      may be repeated. For one exercise the table shows what each student did
  --roster FILE       the expected students, one per line, to see who is missing
  --gradebook         print the gradebook even for one exercise
  --csv               print CSV for a spreadsheet
  --korean            in Korean

export: writes a recorded run into a folder that works without Slotlab: its Compose project, lab.sh, which
repeats the run on real containers, a transcript of commands and replies, and the log as JSON and CSV.

picture: prints a recorded run as SVG, at its last moment, for a README, slides or a blog.
  --moves             an animated SVG of its last failure instead, chapter by chapter
  --png, --gif        the moment as PNG, or the failure as GIF, where SVG is not supported
  --light, --korean   light theme; in Korean
";

/// What is to be done.
#[derive(Debug)]
pub(crate) enum Subcommand {
    Help,
    Version,
    Serve(ServeOptions),
    Replay(PathBuf),
    Link { path: PathBuf, page: String },
    Grade(GradeOptions),
    Export { path: PathBuf, folder: PathBuf },
    Picture { path: PathBuf, look: Look, format: PictureFormat },
}

/// What is to be served, and how.
#[derive(Clone, Debug)]
pub(crate) struct ServeOptions {
    pub(crate) what: Simulated,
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

/// What is simulated.
#[derive(Clone, Debug)]
pub(crate) enum Simulated {
    /// Servers on one machine.
    Nodes { count: u16, replicas: u16, empty: bool, port: u16, conf: Vec<(String, String)> },
    /// A compose project.
    Lab(LabArgs),
    /// A cluster as its nodes tell of it in these files.
    State(Vec<String>),
}

/// A compose project, and what `docker compose` would be told with it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LabArgs {
    /// A ready one by name, a folder or a file.
    pub(crate) what: Option<String>,
    /// `-f`
    pub(crate) files: Vec<String>,
    pub(crate) profiles: Vec<String>,
    pub(crate) env_files: Vec<String>,
    /// Whether servers that publish no port get one.
    pub(crate) publish: bool,
}

const WHICH: &str = "serve needs --nodes, --lab or --state (slotlab help)";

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
            "there is no command {other:?}; there are serve, replay, link, grade, export, picture, help, \
             version"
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

/// The flags of `serve`, before they are put together.
struct Flags {
    nodes: Option<u16>,
    lab: LabArgs,
    state: Vec<String>,
    replicas: u16,
    empty: bool,
    port: u16,
    conf: Vec<(String, String)>,
    options: ServeOptions,
}

fn read_serve(words: &mut lexopt::Parser) -> Result<Result<Subcommand, String>, lexopt::Error> {
    let options = ServeOptions {
        what: Simulated::Lab(LabArgs::default()),
        bind: IpAddr::V4(Ipv4Addr::LOCALHOST),
        announced_addresses: false,
        speed: 1.0,
        seed: Seed(1),
        record: None,
        prints: Prints::Facts,
    };
    let (nodes, lab, state, conf) = (None, LabArgs::default(), Vec::new(), Vec::new());
    let mut flags =
        Flags { nodes, lab, state, replicas: 0, empty: false, port: 7001, conf, options };
    while let Some(word) = words.next()? {
        match word {
            Short('h') | Long("help") => return Ok(Ok(Subcommand::Help)),
            Long("nodes") => flags.nodes = Some(words.value()?.parse()?),
            Long("lab") => flags.lab.what = Some(words.value()?.string()?),
            Short('f') | Long("file") => flags.lab.files.push(words.value()?.string()?),
            Long("profile") => flags.lab.profiles.push(words.value()?.string()?),
            Long("env-file") => flags.lab.env_files.push(words.value()?.string()?),
            Long("state") => flags.state.push(words.value()?.string()?),
            Long("publish") => flags.lab.publish = true,
            Long("replicas") => flags.replicas = words.value()?.parse()?,
            Long("empty") => flags.empty = true,
            Long("port") => flags.port = words.value()?.parse()?,
            Long("conf") => {
                flags.conf.push(directive(&words.value()?.string()?));
            }
            Long("bind") => flags.options.bind = words.value()?.parse()?,
            Long("announced-addresses") => flags.options.announced_addresses = true,
            Long("speed") => flags.options.speed = words.value()?.parse()?,
            Long("seed") => flags.options.seed = Seed(words.value()?.parse()?),
            Long("record") => flags.options.record = Some(words.value()?.into()),
            Long("logs") => flags.options.prints = Prints::Logs,
            Long("quiet") => flags.options.prints = Prints::Nothing,
            other => return Err(other.unexpected()),
        }
    }
    Ok(flags.put_together().map(Subcommand::Serve))
}

/// A line of redis.conf. `save ""` has an empty value, as it has there.
fn directive(line: &str) -> (String, String) {
    let (name, value) = line.trim().split_once(' ').unwrap_or((line, ""));
    let words = quote::split(value.as_bytes()).unwrap_or_default();
    let value = match words.as_slice() {
        [only] => String::from_utf8_lossy(only).into_owned(),
        _ => value.trim().to_owned(),
    };
    (name.to_owned(), value)
}

impl LabArgs {
    fn is_named(&self) -> bool {
        self.what.is_some() || !self.files.is_empty()
    }
    fn has_options(&self) -> bool {
        !self.profiles.is_empty() || !self.env_files.is_empty() || self.publish
    }
}

impl Flags {
    fn put_together(self) -> Result<ServeOptions, String> {
        let Flags { nodes, lab, state, replicas, empty, port, conf, options } = self;
        let what = match (nodes, lab.is_named()) {
            (None, false) if !state.is_empty() => Simulated::State(state),
            _ if !state.is_empty() => {
                return Err("--state cannot be combined with --nodes or --lab".into());
            }
            (None, false) => return Err(WHICH.into()),
            (Some(_), true) => return Err("use --nodes or --lab, not both".into()),
            (Some(_), false) if lab.has_options() => {
                return Err("--profile, --env-file and --publish require --lab".into());
            }
            (None, true) if replicas != 0 || empty || !conf.is_empty() || port != 7001 => {
                return Err("--replicas, --empty, --conf and --port require --nodes; a lab's \
                            files define these settings"
                    .into());
            }
            (None, true) => Simulated::Lab(lab),
            (Some(0), false) => return Err("--nodes must be at least 1".into()),
            (Some(_), false) if replicas != 0 && empty => {
                return Err("--empty cannot be combined with --replicas".into());
            }
            (Some(count), false) if 65_535 - 10_000 < u32::from(port) + u32::from(count) - 1 => {
                return Err("client ports and bus ports (10000 higher) must be below 65536".into());
            }
            (Some(count), false) => Simulated::Nodes { count, replicas, empty, port, conf },
        };
        if !(0.0..=100_000.0).contains(&options.speed) {
            return Err("--speed must be between 0 and 100000".into());
        }
        Ok(ServeOptions { what, ..options })
    }
}
