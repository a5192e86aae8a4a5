//! The limits on keys that are made in bulk, which the client tools and the nodes share.

/// Keys are made in bulk only up to this number: by a key set in a lab, and by `DEBUG POPULATE` on a node.
pub const MAX_BULK_KEYS: u64 = 250_000;
/// The limit on the total size of keys made in bulk, in bytes.
pub const MAX_BULK_BYTES: u64 = 64_000_000;
/// The maximum length of a key that a workload writes, in bytes.
pub const MAX_KEY_BYTES: usize = 1024;
