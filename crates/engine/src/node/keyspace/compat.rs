//! The paths that the keyspace had in the first release, before it became the `slotlab-data` package.

pub use crate::data::{
    Db, Digest, Hash, Hll, KeyEntry as Entry, List, NoHll, REGISTERS, Score, Set, Stream,
    StringForm as Form, Text, Typed, Zset, estimate, matches,
};

#[doc(hidden)]
pub mod db {
    pub use crate::data::Db;
    pub use crate::data::db::{Effects, Expired, Lookups};
}

#[doc(hidden)]
pub mod dump {
    pub use crate::data::dump::{dump, encode, is_whole, memory_usage, payload, restore, sign};
}

#[doc(hidden)]
pub mod geohash {
    pub use crate::data::geohash::{Cell, Edges, GeoPoint as Place, LATITUDE, LONGITUDE, STEPS};
}

#[doc(hidden)]
pub mod number {
    pub use crate::data::number::{Extended, float, integer, show_float};
}

#[doc(hidden)]
pub mod stream {
    pub use crate::data::stream::{
        Consumer, ConsumerGroup as Group, Keep, Marks, NODE_ENTRIES, PendingEntry as Pending,
        StreamEntry as Entry, StreamNode as Node, Trim,
    };
    pub use crate::data::{Stream, StreamId};
}

#[doc(hidden)]
pub mod value {
    pub use crate::data::{Hash, List, Set, StringForm as Form, Text, Typed, Value};
}
