//! The simulated cluster: servers, containers, networks and clients in virtual time.
//!
//! Change a [`World`] by applying an [`Action`], such as killing a server, and by advancing its time. It reports each event
//! as an [`Entry`] to a [`Log`] that you provide. A *container* runs one program, usually a server.
//!
//! A server's own view ([`World::node`]) can be out of date. For the actual state of the cluster, use [`World::state`],
//! [`World::availability`] and [`World::history`].

pub use slotlab_engine::sim::{
    Action, ActionResult, Cause, ClientId, ClientView, ClockChange, ContainerEvent, ContainerState,
    DialState, Entry, EntryData, EntryId, EntryKind, EntrySource, Log, Place, PlaceSet, Refusal,
    Rule, RuleEffect, SlotAvailability, World,
};
