//! Parses one entry of the browser's storage: the kind of record it holds, its version, and the copies it replaces.
//!
//! Keys are `saved.<kind>.<id>.<tab>` and hold `{"version", "date", "replaces", "data"}`.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::storage::checksum;
use std::collections::BTreeMap;

pub(super) const PREFIX: &str = "saved.";

/// A kind of record. Each has its own format version.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RecordKind {
    Lab,
    Progress,
    Attempt,
    Exercise,
    Gradebook,
    Class,
}

impl RecordKind {
    const ALL: [RecordKind; 6] = [
        RecordKind::Lab,
        RecordKind::Progress,
        RecordKind::Attempt,
        RecordKind::Exercise,
        RecordKind::Gradebook,
        RecordKind::Class,
    ];

    /// The name in a key.
    fn name(self) -> &'static str {
        match self {
            RecordKind::Lab => "lab",
            RecordKind::Progress => "progress",
            RecordKind::Attempt => "attempt",
            RecordKind::Exercise => "exercise",
            RecordKind::Gradebook => "gradebook",
            RecordKind::Class => "class",
        }
    }
    /// The version that this build writes. Raise it with every change that an older build would drop or misread,
    /// also in nested formats such as run links, and read the previous one in `SavedRecord::read_older`.
    pub(crate) fn version(self) -> u32 {
        match self {
            RecordKind::Lab | RecordKind::Attempt => 2,
            RecordKind::Gradebook => 4,
            RecordKind::Progress => 3,
            RecordKind::Exercise | RecordKind::Class => 1,
        }
    }
    /// Whether a key is that of a record of this kind.
    pub(crate) fn has_key(self, key: &str) -> bool {
        key.strip_prefix(PREFIX).and_then(|it| it.split('.').next()) == Some(self.name())
    }
    /// The key under which a tab writes a record.
    pub(super) fn key(self, id: &str, tab: u64) -> String {
        format!("{PREFIX}{}.{id}.{tab:x}", self.name())
    }
}

/// Why stored data cannot be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ReadError {
    /// A newer Slotlab wrote it, in this format version.
    NewerVersion(u32),
    /// It is of a kind that this build does not know.
    UnknownKind,
    /// It does not parse; the parser's message.
    Damaged(String),
}

/// The metadata that is stored around a record's data.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct RecordHeader {
    pub(super) version: u32,
    /// When it was saved, in milliseconds since 1970.
    #[serde(default)]
    pub(super) date: u64,
    /// The copies that it was made from: key and [`StoredValue::revision`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) replaces: BTreeMap<String, u64>,
}

impl RecordHeader {
    /// The stored text of a record whose data is this JSON.
    pub(super) fn wrap(&self, data: &str) -> String {
        let header = serde_json::to_string(self).unwrap_or_default();
        format!("{},\"data\":{data}}}", header.strip_suffix('}').unwrap_or_default())
    }
}

/// A stored value.
#[derive(Clone, Debug)]
pub(super) struct StoredValue {
    pub(super) text: String,
    pub(super) kind: Option<RecordKind>,
    pub(super) id: String,
    pub(super) header: RecordHeader,
    /// Changes when the content does.
    pub(super) revision: u64,
    /// Whether Slotlab 0.1.0 wrote it.
    pub(super) is_legacy: bool,
    pub(super) error: Option<ReadError>,
}

impl StoredValue {
    /// None if the key does not begin with [`PREFIX`].
    pub(super) fn new(key: &str, text: String) -> Option<StoredValue> {
        let mut parts = key.strip_prefix(PREFIX)?.split('.');
        let (name, id) = (parts.next()?, parts.next().unwrap_or_default());
        let kind = RecordKind::ALL.into_iter().find(|kind| kind.name() == name);
        let (header, error) = match (kind, from_json::<RecordHeader>(&text)) {
            (None, _) => (RecordHeader::default(), Some(ReadError::UnknownKind)),
            (_, Err(error)) => {
                (RecordHeader::default(), Some(ReadError::Damaged(error.to_string())))
            }
            (Some(kind), Ok(header)) if kind.version() < header.version => {
                (RecordHeader::default(), Some(ReadError::NewerVersion(header.version)))
            }
            (Some(_), Ok(header)) => (header, None),
        };
        let revision = checksum(&text);
        Some(StoredValue {
            text,
            kind,
            id: id.to_owned(),
            header,
            revision,
            is_legacy: false,
            error,
        })
    }
}
