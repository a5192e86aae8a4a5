//! A built-in lab that was switched to another server version, as a link names it.
//!
//! The spec is a patch of a frozen revision, so the run replays whatever later builds make of the files.

use super::REVISIONS;
use crate::compose::{Files, labs, server_choice};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use slotlab_common::model::Spec;
use slotlab_common::model::recording_error::RecordingError;
use slotlab_common::primitives::from_json;

/// The field names are part of the link format.
#[derive(Serialize, Deserialize)]
pub(crate) struct SwitchedLab {
    lab: (String, u32),
    /// The language of the comments in the files.
    lang: String,
    patch: Value,
}

impl SwitchedLab {
    /// None unless these are the files of a built-in lab, switched to the version that `spec` runs.
    pub(crate) fn identify(spec: &Spec, files: &Files) -> Option<SwitchedLab> {
        let profile = *spec.profiles().first()?;
        REVISIONS.iter().rev().find_map(|&(name, revision, json)| {
            // Switching reads the whole project, so other labs are ruled out first.
            from_json::<Spec>(json).ok().filter(|it| it.namespaces == spec.namespaces)?;
            let mut translations = labs::find(name)?.translations();
            let (lang, _) =
                translations.find(|it| server_choice::switch(&it.1, profile) == *files)?;
            let target = from_json(&serde_json::to_string(spec).ok()?).ok()?;
            let patch = diff(&from_json(json).ok()?, &target);
            let found = SwitchedLab { lab: (name.into(), revision), lang: lang.into(), patch };
            // A patch cannot remove a field.
            (found.spec().as_ref() == Ok(spec)).then_some(found)
        })
    }

    #[inline(never)]
    pub(crate) fn spec(&self) -> Result<Spec, RecordingError> {
        let invalid = |why: serde_json::Error| RecordingError::NotARecording(why.to_string());
        let mut spec: Value = from_json(super::json(&self.lab.0, self.lab.1)?).map_err(invalid)?;
        apply(&mut spec, &self.patch);
        from_json(&spec.to_string()).map_err(invalid)
    }

    #[inline(never)]
    pub(crate) fn files(&self, spec: &Spec) -> Option<Files> {
        let (_, files) = labs::find(&self.lab.0)?.translations().find(|it| it.0 == self.lang)?;
        Some(server_choice::switch(&files, *spec.profiles().first()?))
    }
}

/// Like a JSON merge patch, but `null` is a value, and an object changes an array's elements by index.
fn diff(base: &Value, target: &Value) -> Value {
    let mut patch = Map::new();
    match (base, target) {
        (Value::Object(old), Value::Object(new)) => {
            for (key, value) in new.iter().filter(|(key, value)| old.get(*key) != Some(*value)) {
                patch.insert(key.clone(), diff(&base[key], value));
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for index in (0..new.len()).filter(|index| old[*index] != new[*index]) {
                patch.insert(index.to_string(), diff(&old[index], &new[index]));
            }
        }
        _ => return target.clone(),
    }
    Value::Object(patch)
}

fn apply(base: &mut Value, patch: &Value) {
    match (base, patch) {
        (Value::Object(fields), Value::Object(changes)) => {
            for (key, change) in changes {
                apply(fields.entry(key.clone()).or_insert(Value::Null), change);
            }
        }
        (Value::Array(items), Value::Object(changes)) => {
            for (key, change) in changes {
                if let Some(item) = key.parse().ok().and_then(|index: usize| items.get_mut(index)) {
                    apply(item, change);
                }
            }
        }
        (base, _) => base.clone_from(patch),
    }
}
