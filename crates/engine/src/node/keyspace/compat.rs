//! Re-exports keyspace types from `slotlab-data` under their paths of the first release, for backward compatibility.

#[doc(hidden)]
pub use crate::data::NoHll;
pub use crate::data::{
    Db, Digest, Hash, Hll, HllParseError, KeyEntry as Entry, List, REGISTERS, Score, Set, Stream,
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
    #[doc(hidden)]
    pub use crate::data::geohash::Edges;
    pub use crate::data::geohash::{
        BoundingBox, Cell, GeoPoint as Place, LATITUDE, LONGITUDE, STEPS,
    };
}

#[doc(hidden)]
pub mod number {
    #[doc(hidden)]
    pub use crate::data::number::Extended;
    pub use crate::data::number::{LongDouble, float, integer, show_float};
}

#[doc(hidden)]
pub mod stream {
    #[doc(hidden)]
    pub use crate::data::stream::Marks;
    pub use crate::data::stream::{
        Consumer, ConsumerGroup as Group, Keep, NODE_ENTRIES, PendingEntry as Pending,
        StreamEntry as Entry, StreamMetadata, StreamNode as Node, Trim,
    };
    pub use crate::data::{Stream, StreamId};
}

#[doc(hidden)]
pub mod value {
    pub use crate::data::{Hash, List, Set, StringForm as Form, Text, Typed, Value};
}
