//! Reads the browser storage of Slotlab 0.1.0.
//!
//! Its keys, such as `lab.<id>` and `lessons`, hold version 1 of a record without an envelope. They are never written,
//! and each is removed once its replacement is stored.

use super::entry::{ReadError, RecordHeader, RecordKind, StoredValue};
use super::lab_format::Lab;
use serde::de::Error;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::{Files, labs};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::storage::checksum;

/// The id of the one attempt that it saved.
pub(crate) const ATTEMPT_ID: &str = "last";

/// The record under a key of Slotlab 0.1.0. None if the key holds no record.
pub(super) fn stored_value(key: &str, text: String) -> Option<StoredValue> {
    let (kind, id) = match key.split_once('.').unwrap_or((key, "")) {
        ("lab" | "gone", id) => (RecordKind::Lab, id),
        ("files", "") => (RecordKind::Lab, "f"),
        ("made", digest) => (RecordKind::Exercise, digest),
        ("lessons", "") => (RecordKind::Progress, "lessons"),
        ("exercise", "") => (RecordKind::Attempt, ATTEMPT_ID),
        _ => return None,
    };
    let version = from_json::<RecordHeader>(&text).map_or(1, |header| header.version);
    let content = (kind == RecordKind::Lab).then(|| lab_content(&text)).flatten();
    Some(StoredValue {
        kind: Some(kind),
        id: id.to_owned(),
        header: RecordHeader { version: 1, ..RecordHeader::default() },
        revision: checksum(content.as_ref().unwrap_or(&text)),
        is_legacy: true,
        error: (1 < version).then_some(ReadError::NewerVersion(version)),
        text,
    })
}

/// The lab under `key`, and when it was deleted if it is in the trash.
pub(super) fn lab(key: &str, text: &str) -> serde_json::Result<(Lab, Option<u64>)> {
    if key == "files" {
        // This key holds one project and no runs; an empty one means the first built-in lab.
        let files: Files = from_json(text)?;
        let files = if files.is_empty() { labs::LABS[0].files() } else { files };
        return Ok((Lab { files, ..Lab::default() }, None));
    }
    let lab: Lab = from_json(text)?;
    if lab == Lab::default() {
        return Err(serde_json::Error::missing_field("files"));
    }
    let deleted_at = key.starts_with("gone.").then_some(lab.date);
    Ok((lab, deleted_at))
}

/// What a user changed in a version 1 lab. Slotlab 0.1.0 rewrites its dates at each visit, which is no change.
fn lab_content(text: &str) -> Option<String> {
    #[derive(Serialize, Deserialize)]
    struct Content {
        name: String,
        files: Files,
        #[serde(default)]
        past: String,
        runs: Vec<RunContent>,
    }
    #[derive(Serialize, Deserialize)]
    struct RunContent {
        nth: u32,
        acts: usize,
    }
    serde_json::to_string(&from_json::<Content>(text).ok()?).ok()
}
