//! Reads and writes the `SLOTLAB_*` environment variables of a container. Slotlab stores its own metadata in them, so
//! that every copy of a spec has it.
//!
//! Only this file knows their names and encodings, which are part of labs and recordings.

pub mod gaps;
pub mod listed;
pub mod placement;

use crate::model::spec::Container;
use crate::primitives::{NodeId, from_json};
use gaps::{ListingGap, ServerGap};
use listed::ListedServer;
use placement::Placement;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::marker::PhantomData;

const HOST: &str = "SLOTLAB_HOST";
const ZONE: &str = "SLOTLAB_ZONE";
const PLACEMENT: &str = "SLOTLAB_PLACEMENT";
const ADDRESS: &str = "SLOTLAB_ADDRESS";
const LISTED: &str = "SLOTLAB_LISTED";
const SUPERVISED: &str = "SLOTLAB_SUPERVISED";
const LISTING_GAPS: &str = "SLOTLAB_GAPS";
const SERVER_GAPS: &str = "SLOTLAB_SERVER_GAPS";
const CREATE_PAIRS: &str = "SLOTLAB_CREATE_PAIRS";
const CREATE_OFFSET: &str = "SLOTLAB_CREATE_OFFSET_US";
const KEEP_CR: &str = "SLOTLAB_KEEP_CR";
const STDIN_OPEN: &str = "SLOTLAB_STDIN_OPEN";
const AWAIT_DAEMON: &str = "SLOTLAB_AWAIT_DAEMON";

/// Slotlab's variables of a container or of its start-up script. Reading them allocates nothing.
#[derive(Clone, Debug, Default)]
pub struct Variables<'a> {
    /// The host of a server that `lab.json` does not list.
    pub host: Option<&'a str>,
    /// That host's zone.
    pub zone: Option<&'a str>,
    /// Whether that host is known or guessed. An `Err` holds an unrecognized placement name.
    pub placement: Option<Result<Placement, &'a str>>,
    /// The host and port that a server had in a pasted listing.
    pub listed_address: Option<(&'a str, u16)>,
    /// Other facts that the pasted text shows about the server.
    pub listed: Option<Json<'a, ListedServer>>,
    /// Whether the input shows a supervisor outside the simulation, such as systemd or Kubernetes.
    pub is_supervised: bool,
    /// On the first server only: the gaps of the listing (what it leaves unclear), each with its details.
    pub listing_gaps: Option<Json<'a, Vec<(ListingGap, String)>>>,
    /// The gaps of this server: things that the project does to it but that are not simulated.
    pub server_gaps: Option<Json<'a, Vec<ServerGap>>>,
    /// On the first server: each replica with the master that `--cluster create` is to give it.
    pub create_pairs: Option<Json<'a, Vec<(NodeId, NodeId)>>>,
    /// On the first server: the offset of the clock that seeds the swaps of `--cluster create`.
    pub create_offset_us: Option<i64>,
    /// Whether a script's carriage returns are kept as ordinary characters, as in a real shell.
    pub keeps_cr: bool,
    /// Whether a shell without a script waits for input, as with `tty` or `stdin_open`.
    pub is_stdin_open: bool,
    /// Whether a script waits until a daemonized server listens.
    pub awaits_daemon: bool,
}

impl<'a> Variables<'a> {
    /// Reads the variables of a container.
    pub fn of(container: &'a Container) -> Self {
        Variables::read(&container.variables)
    }

    /// Reads the variables from an environment.
    pub fn read(environment: &'a BTreeMap<String, String>) -> Self {
        let mut variables = Variables::default();
        for (name, value) in environment {
            match name.as_str() {
                HOST => variables.host = Some(value),
                ZONE => variables.zone = Some(value),
                PLACEMENT => {
                    variables.placement = Some(Placement::named(value).ok_or(value.as_str()))
                }
                ADDRESS => {
                    let parts = value.rsplit_once(':');
                    variables.listed_address =
                        parts.and_then(|(host, port)| Some((host, port.parse().ok()?)));
                }
                LISTED => variables.listed = Some(Json(value.into(), PhantomData)),
                SUPERVISED => variables.is_supervised = true,
                LISTING_GAPS => variables.listing_gaps = Some(Json(value.into(), PhantomData)),
                SERVER_GAPS => variables.server_gaps = Some(Json(value.into(), PhantomData)),
                CREATE_PAIRS => variables.create_pairs = Some(Json(value.into(), PhantomData)),
                CREATE_OFFSET => variables.create_offset_us = value.parse().ok(),
                KEEP_CR => variables.keeps_cr = true,
                STDIN_OPEN => variables.is_stdin_open = true,
                AWAIT_DAEMON => variables.awaits_daemon = true,
                _ => {}
            }
        }
        variables
    }

    /// The names and encoded values of the variables that are set.
    pub fn entries(self) -> Vec<(String, String)> {
        let Variables {
            host,
            zone,
            placement,
            listed_address,
            listed,
            is_supervised,
            listing_gaps,
            server_gaps,
            create_pairs,
            create_offset_us,
            keeps_cr,
            is_stdin_open,
            awaits_daemon,
        } = self;
        let flag = |is_set: bool| is_set.then(|| "1".to_owned());
        let all = [
            (HOST, host.map(String::from)),
            (ZONE, zone.map(String::from)),
            (PLACEMENT, placement.map(|it| it.map_or_else(String::from, |it| it.name().into()))),
            (ADDRESS, listed_address.map(|(host, port)| format!("{host}:{port}"))),
            (LISTED, listed.map(|it| it.0.into())),
            (SUPERVISED, flag(is_supervised)),
            (LISTING_GAPS, listing_gaps.map(|it| it.0.into())),
            (SERVER_GAPS, server_gaps.map(|it| it.0.into())),
            (CREATE_PAIRS, create_pairs.map(|it| it.0.into())),
            (CREATE_OFFSET, create_offset_us.map(|it| it.to_string())),
            (KEEP_CR, flag(keeps_cr)),
            (STDIN_OPEN, flag(is_stdin_open)),
            (AWAIT_DAEMON, flag(awaits_daemon)),
        ];
        all.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
    }

    /// Sets or removes variables in an environment.
    pub fn update(
        environment: &mut BTreeMap<String, String>,
        change: impl FnOnce(&mut Variables<'_>),
    ) {
        let mut variables = Variables::read(environment);
        let before = variables.clone().entries();
        change(&mut variables);
        let after = variables.entries();
        for (name, _) in before {
            environment.remove(&name);
        }
        environment.extend(after);
    }
}

/// Whether a variable holds Slotlab's own data, which programs do not see.
pub fn is_hidden(name: &str) -> bool {
    [SERVER_GAPS, CREATE_PAIRS, CREATE_OFFSET].contains(&name)
}

/// A value in JSON. It is decoded on demand, because the other variables are read for every frame.
#[derive(Clone, Debug)]
pub struct Json<'a, T>(Cow<'a, str>, PhantomData<T>);

impl<T: Serialize + DeserializeOwned> Json<'_, T> {
    /// Encodes a value.
    pub fn new(value: &T) -> Self {
        Json(serde_json::to_string(value).unwrap_or_default().into(), PhantomData)
    }

    /// The value; `None` if the text is damaged.
    #[inline(never)]
    pub fn decode(&self) -> Option<T> {
        from_json(&self.0).ok()
    }
}

impl Container {
    /// The host and port as listed; `None` if the server was not pasted.
    pub fn listed_address(&self) -> Option<(&str, u16)> {
        Variables::of(self).listed_address
    }
}
