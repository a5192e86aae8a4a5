//! Replays the `keyslots` recordings: many kinds of keys, and the slot that `CLUSTER KEYSLOT` returned for each.

use crate::Case;
use crate::support::folder::Folder;
use serde_json::Value;
use slotlab_common::primitives::Slot;

/// Every key of every recording in the folder.
pub(crate) fn replay(folder: &Folder) -> Vec<Case> {
    folder.recordings().iter().flat_map(|(name, recording)| keys_of(name, recording)).collect()
}

fn keys_of(name: &str, recording: &Value) -> Vec<Case> {
    let rows = recording["cases"].as_array().into_iter().flatten();
    rows.map(|row| Case::new(format!("keyslots/{name}/{}", row["n"]), check(row))).collect()
}

fn check(row: &Value) -> Result<(), String> {
    let hex = row["key_hex"].as_str().ok_or("no key_hex")?;
    let key = base16ct::mixed::decode_vec(hex).map_err(|_| "key_hex is not hex")?;
    let ours = Slot::of(&key).number();
    if row["slot"].as_u64() == Some(u64::from(ours)) {
        Ok(())
    } else {
        Err(format!("the slot is {}, ours {ours}", row["slot"]))
    }
}
