//! Finds the reason why the last typed line behaved differently than on a single server, or than its tutorial shows.

use crate::simulation::console::failure::first_operation_after;
use crate::simulation::console::shell::address;
use crate::simulation::console::shell::command::starts_redis_cli;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::login_options;
use slotlab_client_tools::cli::KnownError;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::quote::{self, for_shell};
use slotlab_engine::sim::history::{ClientKind, History, Operation, Outcome};
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::{Action, Entry, EntryId, EntryKind, Place};
use std::borrow::Cow;
use std::net::{IpAddr, SocketAddr};

/// How many operations before an `EXEC` are searched.
const MAX_OPERATIONS_BEFORE: u64 = 64;
/// How many operations after a line are searched. A longer line gets no tip about its commands.
const MAX_OPERATIONS_AFTER: u64 = 4096;
/// The beginnings of the settings whose values must differ between nodes.
const PER_NODE_SETTINGS: [&str; 8] = [
    "port",
    "bind",
    "dir",
    "dbfilename",
    "cluster-port",
    "cluster-announce-",
    "replica-announce-",
    "tls-port",
];

/// The characters that editors put in the place of command syntax, each with the text that was meant.
const LOOKALIKES: [(char, &str); 11] = [
    ('“', "\""),
    ('”', "\""),
    ('„', "\""),
    ('‘', "'"),
    ('’', "'"),
    ('–', "--"),
    ('—', "--"),
    ('−', "-"),
    ('｛', "{"),
    ('｝', "}"),
    ('＊', "*"),
];

/// What a command covers that a single server would apply to all data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Scope {
    Keys,
    Flush,
    Setting,
    Activity,
    Subscribers,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Surprise {
    /// A character only resembles command syntax.
    Punctuation {
        found: char,
        /// `None` if plain characters alone do not make the line valid, as with nested quotes.
        corrected: Option<String>,
    },
    /// The name of a program was sent to a node.
    ProgramAtPrompt,
    /// Only this node executed the command.
    OneNode {
        node: ContainerIx,
        scope: Scope,
        /// The arguments with which `redis-cli --cluster call` sends it to every node, if that would work.
        call: Option<String>,
        /// The numbers of keys that the node and the cluster had after the line.
        keys: [u64; 2],
    },
    /// A redirection led to this node, to which the client has not sent its password.
    Password(ContainerIx),
    /// A redirection or a second slot ended a transaction.
    Transaction,
    /// The server listens only on its loopback address.
    Bind(ContainerIx),
    CommentAfterDirective,
    /// A client on the host followed a redirection to this address of a container.
    ContainerAddress(IpAddr),
    /// No server of the lab has the port that refused a connection.
    NoServer,
    MissingConfig,
    ClusterDisabled,
    SharedConfigFile,
    SortPattern,
    ScriptKeys,
}

impl Surprise {
    /// The surprise in the last typed line, whose output so far has these errors.
    #[inline(never)]
    pub(crate) fn of(
        run: &Run,
        (typed, line): (&Entry, &str),
        errors: &[KnownError],
        has_ended: bool,
    ) -> Option<Surprise> {
        if matches!(typed.kind, EntryKind::Action(Action::Type { .. })) && starts_redis_cli(line) {
            return Some(Surprise::ProgramAtPrompt);
        }
        let explained = errors.iter().filter_map(|it| Some((*it, of_error(run, *it)?)));
        let error = explained.min_by_key(|it| it.0).map(|it| it.1);
        punctuation(line).or(error).or_else(|| {
            let sent = operations_of(run, typed)?;
            let of_one_node = || one_node(run, &sent, has_ended);
            let [operation] = sent[..] else { return of_one_node() };
            transaction(run.world().history(), operation)
                .or_else(of_one_node)
                .or_else(|| missing_password(operation))
                .or_else(|| bound_to_loopback(run, operation))
                .or_else(|| container_address(run, typed, operation))
        })
    }
}

/// Finds a lookalike outside real quotes. An apostrophe or a dash within a word is ordinary text.
fn punctuation(line: &str) -> Option<Surprise> {
    let (mut found, mut corrected, mut quote) = (None, String::new(), None);
    let mut letters = line.chars().peekable();
    while let Some(letter) = letters.next() {
        let starts_word = corrected.is_empty() || corrected.ends_with(' ');
        let next = letters.peek().copied().unwrap_or(' ');
        let is_syntax = match letter {
            '‘' => starts_word,
            '’' => found.is_some() && next == ' ',
            '–' | '—' | '−' => starts_word && next != ' ',
            _ => true,
        };
        let lookalike = LOOKALIKES.iter().find(|it| it.0 == letter && is_syntax && quote.is_none());
        match lookalike {
            // An option of one letter, or a negative number, has one hyphen.
            Some((_, "--")) if letters.clone().nth(1).is_none_or(|it| !it.is_alphabetic()) => {
                corrected.push('-')
            }
            Some((_, text)) => corrected.push_str(text),
            None => corrected.push(letter),
        }
        found = found.or(lookalike.map(|it| it.0));
        if matches!(letter, '"' | '\'') && quote.is_none_or(|it| it == letter) {
            quote = quote.xor(Some(letter));
        }
    }
    let corrected = Some(corrected).filter(|it| quote::split(it.as_bytes()).is_some());
    Some(Surprise::Punctuation { found: found?, corrected })
}

fn of_error(run: &Run, error: KnownError) -> Option<Surprise> {
    Some(match error {
        KnownError::CommentAfterDirective => Surprise::CommentAfterDirective,
        KnownError::MissingConfig => Surprise::MissingConfig,
        KnownError::ClusterDisabled => Surprise::ClusterDisabled,
        KnownError::SharedConfigFile => Surprise::SharedConfigFile,
        KnownError::SortPattern => Surprise::SortPattern,
        KnownError::ScriptKeys => Surprise::ScriptKeys,
        KnownError::Refused(port) => return unused_port(run, port),
    })
}

fn unused_port(run: &Run, port: u16) -> Option<Surprise> {
    let spec = run.world().spec();
    let has_port = |ix| {
        let bus = run.world().node(ix).map(|it| it.config().bus_port());
        [address::port(spec, ix), address::published_port(spec, ix), bus].contains(&Some(port))
    };
    (!spec.servers().any(|it| has_port(it.0))).then_some(Surprise::NoServer)
}

/// Whether a background job was running at this line or began with it. The history does not tell their commands apart.
fn overlaps_job(run: &Run, typed: &Entry) -> bool {
    let log_index = run.log().partition_point(|it| it.id < typed.id);
    // A program starts in the entry after its line.
    let mut jobs = run.branch_data().terminals.background_jobs(EntryId(typed.id.0 + 1));
    jobs.any(|it| run.index().exit_code(it, log_index).is_none())
}

/// The commands that a line has sent, including each `SCAN` of `--scan`. `None` if they are not all known, as those of
/// `redis-cli --cluster` are not.
fn operations_of<'a>(run: &'a Run, typed: &Entry) -> Option<Vec<&'a Operation>> {
    let history = run.world().history();
    let first = first_operation_after(history, typed.id);
    let later = || (first..history.end()).filter_map(|it| history.numbered(it));
    if first + MAX_OPERATIONS_AFTER < history.end()
        || overlaps_job(run, typed)
        || later().any(|it| it.kind == ClientKind::ClusterManager)
    {
        return None;
    }
    let is_asked_for = |it: &Operation| !it.is_auxiliary || word(it, 0) == "scan";
    Some(later().filter(|it| it.kind == ClientKind::RedisCli && is_asked_for(it)).collect())
}

/// The argument with this index, in lower case.
fn word(operation: &Operation, index: usize) -> String {
    let argument = operation.command.get(index).map(|it| String::from_utf8_lossy(it));
    argument.unwrap_or_default().to_lowercase()
}

fn scope(operation: &Operation) -> Option<Scope> {
    Some(match (word(operation, 0).as_str(), word(operation, 1).as_str()) {
        ("keys" | "scan" | "dbsize" | "randomkey", _) | ("info", "keyspace") => Scope::Keys,
        ("flushall" | "flushdb", _) => Scope::Flush,
        ("config", "set")
            if PER_NODE_SETTINGS.iter().any(|it| word(operation, 2).starts_with(it)) =>
        {
            return None;
        }
        ("config", "set")
        | ("acl", "setuser")
        | ("script" | "function", "load")
        | ("save" | "bgsave", _) => Scope::Setting,
        ("monitor", _) | ("slowlog", "get") => Scope::Activity,
        ("publish", _) | ("pubsub", "channels" | "numsub" | "numpat") => Scope::Subscribers,
        _ => return None,
    })
}

/// A line that asks several nodes is no surprise, and a line that still runs may yet ask another one.
fn one_node(run: &Run, sent: &[&Operation], has_ended: bool) -> Option<Surprise> {
    let (operation, scope) = sent.iter().rev().find_map(|it| Some((*it, scope(it)?)))?;
    let is_final = has_ended || word(operation, 0) == "monitor";
    if !is_final || sent.iter().any(|it| it.slot().is_none() && it.node() != operation.node()) {
        return None;
    }
    let has_run = operation.outcome == Outcome::Acknowledged && !is_queued(operation);
    let node = operation.node().filter(|_| has_run)?;
    run.world().node(node).filter(|it| 1 < it.cluster().size())?;
    let counts_keys = matches!(scope, Scope::Keys | Scope::Flush);
    let keys = if counts_keys { keys_after(run, sent.last()?, node)? } else { [0, 0] };
    // A node that has all keys replies as a single server does.
    let has_all_keys = counts_keys && keys[0] == keys[1];
    let call = call_arguments(run, operation, node);
    (!has_all_keys).then_some(Surprise::OneNode { node, scope, call, keys })
}

fn is_queued(operation: &Operation) -> bool {
    matches!(operation.reply(), Some(Reply::Simple(it)) if it[..] == *b"QUEUED")
}

/// The numbers of keys of the node and of the cluster when the operation ended.
fn keys_after(run: &Run, operation: &Operation, node: ContainerIx) -> Option<[u64; 2]> {
    let world = run.timeline().find_world(operation.ended_at?, run.world().now(), &|_| true)?;
    let mut census = KeyCensus::default();
    census.update(&world);
    Some([world.node(node)?.keyspace().len() as u64, census.total().existing().into()])
}

/// `None` for a cursor of one node, a new password, and an argument that redis-cli would take for an option.
fn call_arguments(run: &Run, operation: &Operation, node: ContainerIx) -> Option<String> {
    let command: Vec<_> = operation.command.iter().map(|it| String::from_utf8_lossy(it)).collect();
    let is_password = |it: &Cow<'_, str>| it.eq_ignore_ascii_case("requirepass");
    if word(operation, 0) == "scan"
        || command.iter().any(|it| it.starts_with('-') || is_password(it))
    {
        return None;
    }
    let login = login_options(run.world(), node);
    let words = command.iter().map(|it| &it[..]).chain(login.iter().map(|it| &it[..]));
    Some(words.map(for_shell).collect::<Vec<_>>().join(" "))
}

fn missing_password(operation: &Operation) -> Option<Surprise> {
    let is_refused = operation.was_redirected() && operation.error_code() == Some("NOAUTH");
    operation.node().filter(|_| is_refused).map(Surprise::Password)
}

/// Finds a rejected `EXEC` after a command since `MULTI` was redirected away from the transaction's node.
fn transaction(history: &History, exec: &Operation) -> Option<Surprise> {
    if word(exec, 0) != "exec" || exec.outcome != Outcome::Rejected {
        return None;
    }
    let earlier = (exec.id.number().saturating_sub(MAX_OPERATIONS_BEFORE)..exec.id.number()).rev();
    let client_operations =
        earlier.filter_map(|it| history.numbered(it)).filter(|it| it.client == exec.client);
    let is_end = |it: &Operation| ["exec", "discard", "reset"].contains(&word(it, 0).as_str());
    let client_operations: Vec<&Operation> =
        client_operations.take_while(|it| !is_end(it)).collect();
    let multi = client_operations.iter().position(|it| word(it, 0) == "multi")?;
    let left_its_node = |it: &&Operation| {
        it.was_redirected()
            && it.attempts.first().and_then(|it| it.node) == client_operations[multi].node()
    };
    client_operations[..multi].iter().any(left_its_node).then_some(Surprise::Transaction)
}

fn bound_to_loopback(run: &Run, operation: &Operation) -> Option<Surprise> {
    let has_no_reply = operation.reply().is_none() && operation.outcome != Outcome::Waiting;
    let node = operation.node().filter(|_| has_no_reply && !run.world().spec().is_host_only())?;
    let bind = &run.world().node(node)?.config().bind;
    let is_outside = run.places.get(&operation.client) != Some(&Place::Container(node))
        || run.world().entry_address(Place::Host, node) != run.world().local_address(node);
    (is_outside && !bind.is_empty() && bind.iter().all(IpAddr::is_loopback))
        .then_some(Surprise::Bind(node))
}

fn container_address(run: &Run, typed: &Entry, operation: &Operation) -> Option<Surprise> {
    let spec = run.world().spec();
    let is_followed = 1 < operation.attempts.len() && operation.outcome == Outcome::Acknowledged;
    let is_on_host = match &typed.kind {
        EntryKind::Action(Action::Shell { at, line }) => {
            *at == Place::Host && starts_redis_cli(line)
        }
        _ => run.places.get(&operation.client) == Some(&Place::Host),
    };
    let node = operation.node().filter(|_| is_followed && is_on_host && !spec.is_host_only())?;
    let namespace = spec.namespaces.get(usize::from(spec.container(node)?.namespace.0))?;
    let Reply::Error(error) = operation.attempts.iter().rev().nth(1)?.reply()? else { return None };
    let target: SocketAddr = str::from_utf8(error).ok()?.rsplit(' ').next()?.parse().ok()?;
    let address = namespace.addresses.iter().find(|it| it.1 == target.ip())?;
    Some(Surprise::ContainerAddress(address.1.into()))
}
