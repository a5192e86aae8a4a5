//! Public fields of types that have no public path, named through the API that exposes them.

use slotlab::compose::remark::Remark;
use slotlab::node::clients::{Client, Clients};
use slotlab::node::persistence::Persistence;
use slotlab_engine::data::Hll;

use crate::macros::any;

macro_rules! fields {
    ($value:expr; $($field:ident),*) => { $(let _ = &$value.$field;)* };
}

fn fields_of_unnamed_types() {
    fields!(any::<Remark>().told(any()); says, more);
    fields!(any::<Persistence>().load(any(), any(), any()); keyspace, history);
    fields!(any::<Hll>().runs().unwrap()[0]; value, len);
    fields!(any::<Client>().silence; off, skip, skip_next);
    fields!(any::<Clients>().kept; current, declared);
    fields!(
        any::<Clients>().stats;
        connections_received, connections_rejected, commands_processed, expired_keys, keyspace_hits,
        keyspace_misses, error_replies, rdb_saves, net_input, net_output
    );
}
