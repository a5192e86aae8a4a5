//! The values that keys hold, one type per Redis data type. Clones share them until one writes.
//!
//! Hashes and sets iterate in insertion order. Real Redis uses hash order, which it does not guarantee. In Redis:
//! t_string.c, t_list.c, t_set.c, t_hash.c, object.c.

use super::{Stream, Zset};
use bytes::Bytes;
use indexmap::{IndexMap, IndexSet};
use slotlab_common::model::config::strict_integer;
use std::collections::VecDeque;
use std::hash::{BuildHasherDefault, DefaultHasher};
use std::sync::Arc;

/// A hasher without a random key. It is used only for lookups and never determines an order.
type DeterministicHasher = BuildHasherDefault<DefaultHasher>;

/// The value of a key, by Redis data type. `Text` is a string and `Zset` a sorted set.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "the types of Redis")]
pub enum Value {
    Text(Text),
    List(Arc<List>),
    Set(Arc<Set>),
    Hash(Arc<Hash>),
    Zset(Arc<Zset>),
    Stream(Arc<Stream>),
}

/// How a string was written, which affects its `OBJECT ENCODING`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum StringForm {
    /// Set as a whole, so that an integer has the `int` encoding.
    #[default]
    Whole,
    /// Computed (INCRBYFLOAT): a number, but kept as text.
    Plain,
    /// Changed in place (APPEND, SETRANGE, SETBIT).
    Edited,
}

/// A string.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text {
    /// Its bytes.
    pub bytes: Bytes,
    /// How the string was written.
    pub form: StringForm,
}

impl Text {
    fn is_number(&self) -> bool {
        self.form == StringForm::Whole && strict_integer(&self.bytes).is_some()
    }
}

impl From<Bytes> for Text {
    fn from(bytes: Bytes) -> Text {
        Text { bytes, form: StringForm::Whole }
    }
}

/// A list, head first.
pub type List = VecDeque<Bytes>;

/// A hash. It is encoded as a listpack until it first exceeds the size limits.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Hash {
    /// The fields in order of insertion.
    pub fields: IndexMap<Bytes, Bytes, DeterministicHasher>,
    large: bool,
}

/// A set. A small set of integers is encoded as an intset, in ascending order.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Set {
    members: IndexSet<Bytes, DeterministicHasher>,
    hashed: bool,
}

/// `set-max-intset-entries`.
const INTSET_ENTRIES: usize = 512;
/// `hash-max-listpack-entries` of 7.0.
const HASH_ENTRIES: usize = 512;
/// `hash-max-listpack-value` in bytes.
const LISTPACK_VALUE: usize = 64;
/// Longest string that shares an allocation with its object, in bytes.
const EMBSTR: usize = 44;

impl Value {
    pub(crate) fn has_content_of(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Text(a), Value::Text(b)) => a.bytes == b.bytes,
            (Value::List(a), Value::List(b)) => a == b,
            (Value::Set(a), Value::Set(b)) => a.members == b.members,
            (Value::Hash(a), Value::Hash(b)) => a.fields == b.fields,
            (Value::Zset(a), Value::Zset(b)) => a.iter().eq(b.iter()),
            (Value::Stream(a), Value::Stream(b)) => a.is_copy_of(b),
            _ => false,
        }
    }
    /// The type name that `TYPE` returns.
    pub fn type_name(&self) -> &'static str {
        match self {
            Value::Text(_) => "string",
            Value::List(_) => "list",
            Value::Set(_) => "set",
            Value::Hash(_) => "hash",
            Value::Zset(_) => "zset",
            Value::Stream(_) => "stream",
        }
    }
    /// The encoding that `OBJECT ENCODING` returns in Redis 7.0.
    pub fn encoding(&self) -> &'static str {
        match self {
            Value::Text(text) if text.form == StringForm::Edited => "raw",
            Value::Text(text) if text.is_number() => "int",
            Value::Text(text) if text.bytes.len() <= EMBSTR => "embstr",
            Value::Text(_) => "raw",
            Value::List(_) => "quicklist",
            Value::Set(set) if set.hashed => "hashtable",
            Value::Set(_) => "intset",
            Value::Hash(hash) if hash.large => "hashtable",
            Value::Hash(_) => "listpack",
            Value::Zset(zset) if zset.is_large() => "skiplist",
            Value::Zset(_) => "listpack",
            Value::Stream(_) => "stream",
        }
    }
    /// The encoding in the version that `rules` describes, which may store small lists and sets as listpacks. A set
    /// that has shrunk counts as small.
    pub(crate) fn encoding_in(
        &self,
        rules: &slotlab_common::model::profile::Rules,
    ) -> &'static str {
        const SET_ENTRIES: usize = 128;
        const LIST_BYTES: usize = 8192;
        let is_small = match self {
            _ if !rules.small_listpacks => false,
            Value::List(_) => self.approximate_bytes() < LIST_BYTES,
            Value::Set(set) => {
                set.hashed
                    && set.members.len() <= SET_ENTRIES
                    && set.iter().all(|member| member.len() <= LISTPACK_VALUE)
            }
            _ => false,
        };
        if is_small { "listpack" } else { self.encoding() }
    }

    /// The approximate serialized size, in bytes.
    pub fn approximate_bytes(&self) -> usize {
        let bytes = |all: &mut dyn Iterator<Item = &Bytes>| all.map(|b| b.len() + 2).sum();
        match self {
            Value::Text(text) => text.bytes.len(),
            Value::List(list) => bytes(&mut list.iter()),
            Value::Set(set) => bytes(&mut set.iter()),
            Value::Hash(hash) => bytes(&mut hash.fields.iter().flat_map(|(f, v)| [f, v])),
            Value::Zset(zset) => bytes(&mut zset.members()) + 8 * zset.len(),
            Value::Stream(stream) => stream.nodes().values().map(|node| node.size()).sum(),
        }
    }
    /// The number of elements of a list, set, hash or sorted set; 1 for a string or stream.
    pub fn element_count(&self) -> usize {
        match self {
            Value::Text(_) | Value::Stream(_) => 1,
            Value::List(list) => list.len(),
            Value::Set(set) => set.len(),
            Value::Hash(hash) => hash.fields.len(),
            Value::Zset(zset) => zset.len(),
        }
    }
}

impl Hash {
    /// Sets a field and returns whether it is new.
    pub fn set(&mut self, field: Bytes, value: Bytes) -> bool {
        self.large |= LISTPACK_VALUE < field.len() || LISTPACK_VALUE < value.len();
        let is_new = self.fields.insert(field, value).is_none();
        self.large |= HASH_ENTRIES < self.fields.len();
        is_new
    }
}

impl Set {
    /// The number of members.
    pub fn len(&self) -> usize {
        self.members.len()
    }
    /// Whether the set has no members.
    pub fn is_empty(&self) -> bool {
        self.members.is_empty()
    }
    /// Adds a member and returns whether it is new.
    pub fn insert(&mut self, member: Bytes) -> bool {
        let integer = strict_integer(&member);
        self.hashed |= integer.is_none();
        let is_new = match self.members.contains(&member) {
            true => false,
            false if self.hashed => self.members.insert(member),
            false => {
                let below = |other: &Bytes| strict_integer(other) < integer;
                let at = self.members.iter().take_while(|other| below(other)).count();
                self.members.shift_insert(at, member)
            }
        };
        self.hashed |= INTSET_ENTRIES < self.members.len();
        is_new
    }
    /// Removes a member and returns whether it was present.
    pub fn remove(&mut self, member: &[u8]) -> bool {
        self.members.shift_remove(member)
    }
    /// Whether `member` is in the set.
    pub fn contains(&self, member: &[u8]) -> bool {
        self.members.contains(member)
    }
    /// The members: ascending for an intset, with later additions in insertion order otherwise.
    pub fn iter(&self) -> impl Iterator<Item = &Bytes> {
        self.members.iter()
    }
    /// The member at `index` in the order of [`Set::iter`].
    pub fn at(&self, index: usize) -> Option<&Bytes> {
        self.members.get_index(index)
    }
}

/// A Redis data type that a `Value` can hold, for type-checked access.
pub trait Typed: Sized + Clone + Default {
    /// The value, if it is of this type.
    fn of(value: &Value) -> Option<&Self>;
    /// Mutable access to the value, if it is of this type.
    fn of_mut(value: &mut Value) -> Option<&mut Self>;
    /// Wraps this in a `Value`.
    fn into_value(self) -> Value;
}

impl Typed for Text {
    fn of(value: &Value) -> Option<&Text> {
        if let Value::Text(text) = value { Some(text) } else { None }
    }
    fn of_mut(value: &mut Value) -> Option<&mut Text> {
        if let Value::Text(text) = value { Some(text) } else { None }
    }
    fn into_value(self) -> Value {
        Value::Text(self)
    }
}

macro_rules! shared {
    ($($name:ident)*) => { $(
        impl Typed for $name {
            fn of(value: &Value) -> Option<&$name> {
                if let Value::$name(inner) = value { Some(inner) } else { None }
            }
            fn of_mut(value: &mut Value) -> Option<&mut $name> {
                if let Value::$name(inner) = value { Some(Arc::make_mut(inner)) } else { None }
            }
            fn into_value(self) -> Value {
                Value::$name(Arc::new(self))
            }
        }
    )* };
}
shared!(List Set Hash Zset Stream);
