//! A client's way through a cluster: which server it asks for which slot, and what it does when that
//! was the wrong one.
//!
//! It knows what it was told: one server at first, then CLUSTER SLOTS, then every MOVED. When a
//! server is gone it asks another one anew. What it waits for (a failover, a slot on its way) it
//! tries again after a short rest, for half a minute.

use crate::cli::io::{CliAnswer, LinkId, Request};
use crate::cli::tape::{Flow, Tape};
use crate::words::{Argv, Millis, Reply, Slot};
use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddrV4;

/// How long it rests before it tries again.
const REST: Millis = Millis(50);
/// How often it tries.
const ATTEMPTS: u32 = 600;

/// Counts of a client's redirections, retries and connection failures.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Detours {
    /// The number of `MOVED` replies.
    pub moved: u32,
    /// The number of `ASK` replies.
    pub asked: u32,
    /// The number of temporary errors, such as `TRYAGAIN`, `CLUSTERDOWN` and `LOADING`.
    pub waited: u32,
    /// The number of connections that were refused or closed.
    pub cut: u32,
}

/// What came of a command.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum RoutedOutcome {
    /// A server answered.
    Answer(Reply),
    /// The connection was closed before the answer: it may have been executed.
    Unknown,
    /// Nobody executed it within half a minute.
    GaveUp,
}

/// What came of one attempt.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum Tried {
    /// A server did it, or said why not.
    Answer(Reply),
    /// It could not be sent; the system's words, as `Connection refused`.
    Refused(String),
    /// It was sent, and the connection ended before the answer.
    NoAnswer,
}

/// So many redirections are followed in one attempt.
const MOST_REDIRECTIONS: u32 = 5;

/// What a client knows of a cluster.
#[derive(Clone, Debug)]
pub(super) struct Guide {
    /// First slot, last slot, master; as CLUSTER SLOTS said.
    ranges: Vec<(Slot, Slot, SocketAddrV4)>,
    /// What MOVED said since.
    moved: BTreeMap<Slot, SocketAddrV4>,
    /// Every server it ever heard of.
    doors: BTreeSet<SocketAddrV4>,
    links: BTreeMap<SocketAddrV4, LinkId>,
    next_link: u32,
    pub(super) detours: Detours,
    /// The server that is asked first for the way.
    first_door: usize,
    /// Whether an attempt failed: the next one begins with a look around.
    lost: bool,
}

/// What to do about an answer.
enum Next {
    /// It is the answer.
    Take(Reply),
    /// Ask there, for good or once.
    Go { to: SocketAddrV4, once: bool },
    /// Ask again after a rest.
    Wait,
}

impl Guide {
    pub(super) fn new(door: SocketAddrV4) -> Guide {
        Guide {
            ranges: Vec::new(),
            moved: BTreeMap::new(),
            doors: BTreeSet::from([door]),
            links: BTreeMap::new(),
            next_link: 0,
            detours: Detours::default(),
            first_door: 0,
            lost: false,
        }
    }

    /// Sends a command on one slot once, and follows a few redirections.
    pub(super) fn attempt(&mut self, tape: &mut Tape, slot: Slot, argv: &Argv) -> Flow<Tried> {
        if std::mem::take(&mut self.lost) || self.ranges.is_empty() {
            self.look_around(tape)?;
        }
        let mut sent_to: Option<SocketAddrV4> = None;
        let mut answer = Tried::Refused("Too many redirections".into());
        for _ in 0..=MOST_REDIRECTIONS {
            let to = sent_to.or_else(|| self.owner(slot));
            let asking = sent_to.take().is_some();
            let link = match self.connect(tape, to)? {
                Ok(link) => link,
                Err(why) => {
                    self.turn_away(to);
                    return Ok(Tried::Refused(why));
                }
            };
            if asking {
                tape.call(link, "ASKING")?;
            }
            let Some(reply) = tape.call(link, argv.clone())? else {
                self.lose(link);
                self.turn_away(to);
                return Ok(Tried::NoAnswer);
            };
            let waits = reply.clone();
            match self.judge(slot, reply) {
                Next::Take(reply) => return Ok(Tried::Answer(reply)),
                Next::Go { to, once } => sent_to = once.then_some(to),
                Next::Wait => {
                    self.turn_away(to);
                    return Ok(Tried::Answer(waits));
                }
            }
            answer = Tried::Answer(waits);
        }
        Ok(answer)
    }

    /// Has a command on one slot executed, wherever that is.
    pub(super) fn ask(&mut self, tape: &mut Tape, slot: Slot, argv: &Argv) -> Flow<RoutedOutcome> {
        if self.ranges.is_empty() {
            self.look_around(tape)?;
        }
        let mut sent_to: Option<SocketAddrV4> = None;
        for _ in 0..ATTEMPTS {
            let to = sent_to.or_else(|| self.owner(slot));
            let asking = sent_to.take().is_some();
            let Some(link) = self.reach(tape, to)? else {
                self.rest(tape)?;
                self.look_around(tape)?;
                continue;
            };
            if asking {
                tape.call(link, "ASKING")?;
            }
            let Some(reply) = tape.call(link, argv.clone())? else {
                self.lose(link);
                return Ok(RoutedOutcome::Unknown);
            };
            match self.judge(slot, reply) {
                Next::Take(reply) => return Ok(RoutedOutcome::Answer(reply)),
                Next::Go { to, once: true } => sent_to = Some(to),
                Next::Go { .. } => {}
                Next::Wait => self.rest(tape)?,
            }
        }
        Ok(RoutedOutcome::GaveUp)
    }

    /// The next attempt begins with a look around, and this server is asked for the way last.
    fn turn_away(&mut self, from: Option<SocketAddrV4>) {
        self.lost = true;
        let place = self.doors.iter().position(|door| Some(*door) == from);
        self.first_door = place.map_or(0, |place| place + 1);
    }

    fn judge(&mut self, slot: Slot, reply: Reply) -> Next {
        const LATER: [&str; 6] =
            ["TRYAGAIN", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "READONLY"];
        let Some(text) = reply.as_error() else { return Next::Take(reply) };
        let word = text.split(' ').next().unwrap_or_default();
        if LATER.contains(&word) {
            self.detours.waited += 1;
            return Next::Wait;
        }
        let address = text.rsplit(' ').next().and_then(|address| address.parse().ok());
        match (word, address) {
            ("MOVED", Some(to)) => {
                self.detours.moved += 1;
                self.doors.insert(to);
                self.moved.insert(slot, to);
                Next::Go { to, once: false }
            }
            ("ASK", Some(to)) => {
                self.detours.asked += 1;
                self.doors.insert(to);
                Next::Go { to, once: true }
            }
            _ => Next::Take(reply),
        }
    }

    fn owner(&self, slot: Slot) -> Option<SocketAddrV4> {
        let range = self.ranges.iter().find(|(first, last, _)| *first <= slot && slot <= *last);
        self.moved.get(&slot).copied().or_else(|| range.map(|(.., at)| *at))
    }

    fn rest(&mut self, tape: &mut Tape) -> Flow<()> {
        tape.ask(Request::Sleep(REST)).map(|_| ())
    }

    /// An open connection to a server; any, if nobody is known to be right.
    fn reach(&mut self, tape: &mut Tape, to: Option<SocketAddrV4>) -> Flow<Option<LinkId>> {
        self.connect(tape, to).map(Result::ok)
    }

    /// As `reach`; if that cannot be, the system says why.
    fn connect(
        &mut self,
        tape: &mut Tape,
        to: Option<SocketAddrV4>,
    ) -> Flow<Result<LinkId, String>> {
        let Some(to) = to.or_else(|| self.doors.first().copied()) else {
            return Ok(Err("No address".into()));
        };
        if let Some(link) = self.links.get(&to) {
            return Ok(Ok(*link));
        }
        let link = LinkId(self.next_link);
        self.next_link += 1;
        let request = Request::Connect { link, host: to.ip().to_string(), port: to.port().into() };
        match tape.ask(request)? {
            CliAnswer::Connected => {
                self.links.insert(to, link);
                Ok(Ok(link))
            }
            answer => {
                self.detours.cut += 1;
                let why = match answer {
                    CliAnswer::NotConnected(why) => why,
                    _ => String::new(),
                };
                Ok(Err(why))
            }
        }
    }

    fn lose(&mut self, link: LinkId) {
        self.detours.cut += 1;
        self.links.retain(|_, other| *other != link);
    }

    /// Asks the servers it knows for CLUSTER SLOTS until one answers.
    fn look_around(&mut self, tape: &mut Tape) -> Flow<()> {
        let doors: Vec<SocketAddrV4> = self.doors.iter().copied().collect();
        let first = self.first_door % doors.len().max(1);
        for &door in doors[first..].iter().chain(&doors[..first]) {
            let Some(link) = self.reach(tape, Some(door))? else { continue };
            match tape.call(link, "CLUSTER SLOTS")? {
                Some(Reply::Array(rows)) => {
                    self.ranges = rows.iter().filter_map(row).collect();
                    self.doors.extend(rows.iter().flat_map(servers));
                    self.moved.clear();
                    return Ok(());
                }
                Some(_) => {}
                None => self.lose(link),
            }
        }
        Ok(())
    }
}

fn row(row: &Reply) -> Option<(Slot, Slot, SocketAddrV4)> {
    let Reply::Array(parts) = row else { return None };
    let slot = |at: usize| match parts.get(at) {
        Some(Reply::Int(number)) => u16::try_from(*number).ok().and_then(Slot::new),
        _ => None,
    };
    Some((slot(0)?, slot(1)?, server(parts.get(2)?)?))
}

fn servers(row: &Reply) -> Vec<SocketAddrV4> {
    let Reply::Array(parts) = row else { return Vec::new() };
    parts.iter().filter_map(server).collect()
}

fn server(reply: &Reply) -> Option<SocketAddrV4> {
    let Reply::Array(parts) = reply else { return None };
    match parts.as_slice() {
        [Reply::Bulk(ip), Reply::Int(port), ..] => {
            let ip = std::str::from_utf8(ip).ok()?.parse().ok()?;
            Some(SocketAddrV4::new(ip, u16::try_from(*port).ok()?))
        }
        _ => None,
    }
}
