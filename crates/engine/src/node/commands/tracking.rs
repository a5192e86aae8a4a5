//! Client-side caching commands: `CLIENT TRACKING`, `CACHING`, `GETREDIR` and `TRACKINGINFO`.
//!
//! In Redis: `clientCommand` (networking.c), `checkPrefixCollisionsOrReply`, `enableTracking` (tracking.c). If two
//! prefixes of one request overlap, a real server sends an error but still enables tracking, unless one of them is the
//! first prefix. This is reproduced here.

use super::monitor::MonitorSource;
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::{Tracking, TrackingMode};
use crate::node::io::ConnId;
use bytes::Bytes;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{int, is_keyword, lower, text};
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};

const CLIENT: CommandFlags =
    CommandFlags::NOSCRIPT.or(CommandFlags::LOADING).or(CommandFlags::STALE);

pub(super) const CACHING: Command =
    node("client|caching", 3, CLIENT, KeyPositions::None, |node, call| caching(node, call).into());
pub(super) const GETREDIR: Command =
    node("client|getredir", 2, CLIENT, KeyPositions::None, |node, call| {
        Reply::Int(redirect(node, call.conn)).into()
    });
pub(super) const TRACKING: Command =
    node("client|tracking", -3, CLIENT, KeyPositions::None, tracking);
pub(super) const TRACKINGINFO: Command =
    node("client|trackinginfo", 2, CLIENT, KeyPositions::None, info);

/// The options of `CLIENT TRACKING`.
#[derive(Clone, Default)]
struct Options {
    broadcast: bool,
    opt_in: bool,
    opt_out: bool,
    no_loop: bool,
    redirect: u64,
    prefixes: Vec<Bytes>,
}

impl Options {
    fn read(node: &Node, words: &[Bytes]) -> Result<Options, CommandError> {
        let mut options = Options::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match lower(word).as_str() {
                "redirect" => {
                    let id = words.next().ok_or(CommandError::Syntax)?;
                    options.redirect = options.parse_redirect(node, id)?;
                }
                "bcast" => options.broadcast = true,
                "optin" => options.opt_in = true,
                "optout" => options.opt_out = true,
                "noloop" => options.no_loop = true,
                "prefix" => {
                    options.prefixes.push(words.next().ok_or(CommandError::Syntax)?.clone())
                }
                _ => return Err(CommandError::Syntax),
            }
        }
        Ok(options)
    }

    fn parse_redirect(&self, node: &Node, id: &Bytes) -> Result<u64, CommandError> {
        if self.redirect != 0 {
            return Err(CommandError::text(
                "ERR A client can only redirect to a single other client",
            ));
        }
        let id = int(id)?;
        let existing_id = u64::try_from(id).ok().filter(|id| node.clients.with_id(*id).is_some());
        existing_id.ok_or_else(|| {
            CommandError::text("ERR The client ID you want redirect to does not exist")
        })
    }

    fn mode(&self) -> TrackingMode {
        match self {
            Options { broadcast: true, .. } => TrackingMode::Broadcast,
            Options { opt_in: true, .. } => TrackingMode::OptIn,
            Options { opt_out: true, .. } => TrackingMode::OptOut,
            Options { .. } => TrackingMode::Plain,
        }
    }

    /// Checks that the options are compatible with each other and with the `current` tracking mode.
    fn check(&self, current: Option<TrackingMode>) -> Result<(), CommandError> {
        let broadcasts = current.map(|mode| mode == TrackingMode::Broadcast);
        let why = match self {
            Options { broadcast: false, prefixes, .. } if !prefixes.is_empty() => {
                "ERR PREFIX option requires BCAST mode to be enabled"
            }
            Options { broadcast, .. } if broadcasts.is_some_and(|old| old != *broadcast) => {
                "ERR You can't switch BCAST mode on/off before disabling tracking for this client, \
                 and then re-enabling it with a different mode."
            }
            Options { broadcast: true, opt_in, opt_out, .. } if *opt_in || *opt_out => {
                "ERR OPTIN and OPTOUT are not compatible with BCAST"
            }
            Options { opt_in: true, opt_out: true, .. } => {
                "ERR You can't specify both OPTIN mode and OPTOUT mode"
            }
            Options { opt_in, opt_out, .. }
                if *opt_in && current == Some(TrackingMode::OptOut)
                    || *opt_out && current == Some(TrackingMode::OptIn) =>
            {
                "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, \
                 and then re-enabling it with a different mode."
            }
            Options { .. } => return Ok(()),
        };
        Err(CommandError::text(why))
    }

    /// The error for the first pair of overlapping prefixes, and whether it prevents tracking from being enabled.
    /// `existing` are the prefixes that the client already has.
    fn collision(&self, existing: &[Bytes]) -> Option<(CommandError, bool)> {
        let overlap = |a: &Bytes, b: &Bytes| a.starts_with(b) || b.starts_with(a);
        let error = |given: &Bytes, which: &str, other: &Bytes| {
            CommandError::text(format!(
                "ERR Prefix '{}' overlaps with {which} prefix '{}'. Prefixes for a single client \
                 must not overlap.",
                text(given),
                text(other)
            ))
        };
        for (index, given) in self.prefixes.iter().enumerate() {
            if let Some(other) = existing.iter().find(|other| overlap(other, given)) {
                return Some((error(given, "an existing", other), true));
            }
            let mut later = self.prefixes[index + 1..].iter();
            if let Some(other) = later.find(|other| overlap(other, given)) {
                return Some((error(given, "another provided", other), index == 0));
            }
        }
        None
    }
}

fn tracking(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let options = match Options::read(node, &call.argv[3..]) {
        Ok(options) => options,
        Err(error) => return error.into(),
    };
    match &call.argv[2] {
        word if is_keyword(word, "off") => {
            node.clients.stop_tracking(call.conn);
            Reply::OK.into()
        }
        word if is_keyword(word, "on") => turn_on(node, call, options),
        _ => CommandError::Syntax.into(),
    }
}

fn turn_on(node: &mut Node, call: &mut Call<'_>, options: Options) -> Outcome {
    let client = node.clients.get(call.conn);
    let current_mode =
        client.and_then(|client| client.tracking.as_ref()).map(|tracking| tracking.mode);
    if let Err(error) = options.check(current_mode) {
        return error.into();
    }
    if options.broadcast
        && let Some((error, is_obstacle)) =
            options.collision(&node.clients.tracked_keys.prefixes_of(call.conn))
    {
        if is_obstacle {
            return error.into();
        }
        node.reply(call.now, call.conn, Reply::error(error.to_string()), call.out);
    }
    enable(node, call.conn, options);
    Reply::OK.into()
}

fn enable(node: &mut Node, conn: ConnId, options: Options) {
    let mode = options.mode();
    let Some(client) = node.clients.get_mut(conn) else { return };
    let caching = client.tracking.as_ref().is_some_and(|tracking| tracking.caching);
    let Options { no_loop, redirect, mut prefixes, .. } = options;
    client.tracking = Some(Tracking { mode, redirect, no_loop, broken: false, caching });
    if mode != TrackingMode::Broadcast {
        return;
    }
    if prefixes.is_empty() {
        prefixes.push(Bytes::new());
    }
    for prefix in prefixes {
        node.clients.tracked_keys.add_prefix(conn, prefix);
    }
}

/// The ID of the client that gets the invalidations: 0 without a redirection, -1 if tracking is off.
fn redirect(node: &Node, conn: ConnId) -> i64 {
    let tracking = node.clients.get(conn).and_then(|client| client.tracking.as_ref());
    tracking.map_or(-1, |tracking| tracking.redirect as i64)
}

fn caching(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let tracking = node.clients.get_mut(call.conn).and_then(|client| client.tracking.as_mut());
    let tracking = tracking.ok_or_else(|| {
        CommandError::text(
            "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN \
             or OPTOUT mode enabled",
        )
    })?;
    let (wanted, why) = match lower(&call.argv[2]).as_str() {
        "yes" => (
            TrackingMode::OptIn,
            "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.",
        ),
        "no" => (
            TrackingMode::OptOut,
            "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.",
        ),
        _ => return Err(CommandError::Syntax),
    };
    if tracking.mode != wanted {
        return Err(CommandError::text(why));
    }
    tracking.caching = true;
    Ok(Reply::OK)
}

fn info(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let tracking = node.clients.get(call.conn).and_then(|client| client.tracking.as_ref());
    let row = |name: &'static str, value| (Reply::bulk(name), value);
    let mut flags = vec![if tracking.is_some() { "on" } else { "off" }];
    if let Some(Tracking { mode, no_loop, broken, caching, .. }) = tracking {
        let of_mode: &[(&str, bool)] = match mode {
            TrackingMode::Plain => &[],
            TrackingMode::Broadcast => &[("bcast", true)],
            TrackingMode::OptIn => &[("optin", true), ("caching-yes", *caching)],
            TrackingMode::OptOut => &[("optout", true), ("caching-no", *caching)],
        };
        let more = [("noloop", *no_loop), ("broken_redirect", *broken)];
        flags.extend(of_mode.iter().chain(&more).filter(|(_, on)| *on).map(|(name, _)| name));
    }
    let prefixes =
        node.clients.tracked_keys.prefixes_of(call.conn).into_iter().map(Reply::Bulk).collect();
    Reply::Map(vec![
        row("flags", Reply::Set(flags.into_iter().map(Reply::bulk).collect())),
        row("redirect", Reply::Int(redirect(node, call.conn))),
        row("prefixes", Reply::Array(prefixes)),
    ])
    .into()
}

/// After a read command, records its keys for a tracking client, which may cache them. In Redis:
/// `trackingRememberKeys`.
pub(super) fn remember_keys(node: &mut Node, call: &Call<'_>) {
    let Some(client) = node.clients.get(call.conn) else { return };
    let remembers = client.tracking.as_ref().is_some_and(Tracking::tracks_reads);
    let reads = call.command.flags.has(CommandFlags::READONLY);
    if !remembers || !reads || call.command.flags.has(CommandFlags::RUNS_SCRIPT) {
        return;
    }

    let keys = match call.monitor_source {
        // For a script, its declared keys are tracked, whichever keys it actually reads.
        MonitorSource::ByScript => node.clients.tracked_keys.declared.clone(),
        MonitorSource::ByClient | MonitorSource::AlreadyShown => {
            let indices = call.command.keys.indices(&call.argv);
            indices.into_iter().filter_map(|at| call.argv.get(at).cloned()).collect()
        }
    };
    let id = client.id;
    node.clients.tracked_keys.record_reads(id, keys);
}
