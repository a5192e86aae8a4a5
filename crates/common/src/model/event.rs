//! Log events for which the released enums `Fact` and `Life` have no variant. Add new events here.

use serde::Serialize;
use std::net::Ipv4Addr;

/// An event in the log. Its text is `fact-<variant>` in `www/locales/*/facts.ftl`, with the fields
/// as arguments.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub enum LogEvent {
    /// The container's host lost power.
    PowerLost,
    /// The server will start at the address `ip` in `in_ms` milliseconds.
    NewAddressAssigned { ip: Ipv4Addr, in_ms: u64 },
    /// The server cannot start on a data file of another version, and printed `text`.
    DataFileUnreadable { text: String },
    /// A client has stopped adding a set of `total` keys, of which it created `written`.
    KeysAdded { written: u32, total: u32 },
}
