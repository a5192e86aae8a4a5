//! Starts a replica in the state that a pasted listing gives it.

use super::{Replication, Time};

/// Gives a newly started replica the offset and link-down time of one imported from pasted output.
pub fn continue_listed(replication: &mut Replication, down_since: Time, offset: u64) {
    replication.listed_down_since = Some(down_since);
    replication.history.offset = offset;
}
