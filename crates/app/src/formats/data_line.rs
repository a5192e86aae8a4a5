//! Parses the lines of a lesson that add keys, set traffic, change settings, send commands or submit its form. They are
//! stored as [`LessonLine::Directive`].

use slotlab_client_tools::key_set::KeySet;
use slotlab_common::model::key_workload::Traffic;
use slotlab_common::primitives::quote;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::LessonError;
use slotlab_what_if::checks::key_pattern::key_set;

pub(crate) type Words = Vec<Vec<u8>>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum DataLine {
    AddKeys(KeySet),
    DeleteKeys,
    Traffic(Option<Traffic>),
    /// The arguments of `CONFIG SET`.
    ConfigAll(Words),
    Send(Request),
    /// Fills the named fields of the part's form, and presses a button.
    Submit {
        button: String,
        values: Vec<(String, String)>,
    },
}

/// Commands on one connection.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Request {
    /// `host`, or the node beside which the client runs.
    pub(crate) from: Option<String>,
    /// The node that it connects to.
    pub(crate) node: Option<String>,
    pub(crate) follows_redirects: bool,
    pub(crate) commands: Vec<Words>,
}

impl DataLine {
    pub(super) const NAMES: [&str; 6] =
        ["add-keys", "delete-keys", "traffic", "config-all", "send", "submit"];

    /// Returns `None` for any other line.
    #[inline(never)]
    pub(super) fn parse(line: usize, text: &str) -> Result<Option<DataLine>, LessonError> {
        let (name, args) = text.split_once(' ').unwrap_or((text, ""));
        let (parse, usage): (fn(Words) -> Option<DataLine>, _) = match name {
            "add-keys" => return key_set(line, args).map(|keys| Some(DataLine::AddKeys(keys))),
            "delete-keys" => (|it| it.is_empty().then_some(DataLine::DeleteKeys), ""),
            "traffic" => (|it| traffic(&it), " off|even|hot KEY [replica-reads]"),
            "config-all" => (config, " NAME VALUE..."),
            "send" => (|it| send(&it), " [from NODE] [to|via NODE] COMMAND [; COMMAND]..."),
            "submit" => (|it| submit(&it), " BUTTON [FIELD=VALUE]..."),
            _ => return Ok(None),
        };
        let parsed = quote::split(args.as_bytes()).and_then(parse);
        parsed.map(Some).ok_or_else(|| usage_error(line, &format!("{name}{usage}")))
    }

    pub(crate) fn of(line: &LessonLine) -> Option<DataLine> {
        let LessonLine::Directive(text) = line else { return None };
        DataLine::parse(0, text).ok()?
    }

    /// The words that are only data, whatever they contain.
    pub(super) fn arguments(&mut self) -> Vec<&mut Vec<u8>> {
        match self {
            DataLine::Traffic(traffic) => {
                traffic.iter_mut().flat_map(|it| &mut it.hot_key).collect()
            }
            DataLine::ConfigAll(words) => words.iter_mut().skip(1).step_by(2).collect(),
            DataLine::Send(it) => it.commands.iter_mut().flat_map(|it| &mut it[1..]).collect(),
            DataLine::AddKeys(_) | DataLine::DeleteKeys | DataLine::Submit { .. } => Vec::new(),
        }
    }
}

pub(super) fn usage_error(line: usize, usage: &str) -> LessonError {
    LessonError::new(line, "wrong-input-usage").with("usage", usage)
}

fn traffic(words: &[Vec<u8>]) -> Option<DataLine> {
    let (hot_key, rest) = match words {
        [mode] if mode == b"off" => return Some(DataLine::Traffic(None)),
        [mode, rest @ ..] if mode == b"even" => (None, rest),
        [mode, key, rest @ ..] if mode == b"hot" => (Some(key.clone()), rest),
        _ => return None,
    };
    let reads_from_replicas = matches!(rest, [option] if option == b"replica-reads");
    let traffic = Traffic { hot_key, reads_from_replicas };
    (reads_from_replicas || rest.is_empty()).then_some(DataLine::Traffic(Some(traffic)))
}

fn config(words: Words) -> Option<DataLine> {
    (!words.is_empty() && words.len().is_multiple_of(2)).then_some(DataLine::ConfigAll(words))
}

fn send(mut words: &[Vec<u8>]) -> Option<DataLine> {
    let mut option = |name: &str| match words {
        [first, node, rest @ ..] if first == name.as_bytes() => {
            words = rest;
            Some(String::from_utf8_lossy(node).into_owned())
        }
        _ => None,
    };
    let (from, to) = (option("from"), option("to"));
    let (follows_redirects, node) = (to.is_none(), to.or_else(|| option("via")));
    let commands: Vec<Words> =
        words.split(|it| it == b";").filter(|it| !it.is_empty()).map(Vec::from).collect();
    (!commands.is_empty()).then_some(DataLine::Send(Request {
        from,
        node,
        follows_redirects,
        commands,
    }))
}

fn submit(words: &[Vec<u8>]) -> Option<DataLine> {
    let mut words = words.iter().map(|it| str::from_utf8(it).ok());
    let button = words.next()??.to_owned();
    let values = words.map(|it| it?.split_once('=').map(|(name, it)| (name.into(), it.into())));
    Some(DataLine::Submit { button, values: values.collect::<Option<_>>()? })
}
