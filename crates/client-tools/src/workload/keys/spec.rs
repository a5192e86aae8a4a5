//! Builds, checks and describes the parameters of the clients that add keys and send traffic.

use crate::key_set::{
    KeySet, KeySetErrorKind, MAX_BULK_BYTES, MAX_BULK_KEYS, MAX_KEY_BYTES, display_name,
};
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::application::MAX_SEEDS;
use slotlab_common::model::key_workload::{Access, AddKeys, SetTraffic};

/// The action that adds these keys.
pub fn add_keys(at: Place, keys: &KeySet, access: Access) -> Action {
    let spec = Box::new(AddKeys { keys: keys.to_string(), count: keys.count(), access });
    Action::AddKeys { at, spec }
}

/// The keys to add, or what is wrong with them.
pub fn key_set(spec: &AddKeys) -> Result<KeySet, String> {
    match KeySet::from_line(&spec.keys) {
        Ok(keys) if keys.count() == spec.count => Ok(keys),
        Ok(keys) => Err(format!("the key set has {} keys, not {}", keys.count(), spec.count)),
        Err(error) => Err(format!("key set, column {}: {}", error.column, cause(error.kind))),
    }
}

fn cause(kind: KeySetErrorKind) -> String {
    match kind {
        KeySetErrorKind::Empty => "there is no key".into(),
        KeySetErrorKind::UnbalancedQuote => "a quoted name must end with its quote".into(),
        KeySetErrorKind::IncompleteRange => "a range needs a number on each side".into(),
        KeySetErrorKind::ReversedRange => "a range must begin with the smaller number".into(),
        KeySetErrorKind::SeveralRanges => "a pattern has only one range".into(),
        KeySetErrorKind::NumberTooLarge => "a number is too large".into(),
        KeySetErrorKind::NameTooLong => format!("a name has at most {MAX_KEY_BYTES} bytes"),
        KeySetErrorKind::TooManyKeys => format!("a set has at most {MAX_BULK_KEYS} keys"),
        KeySetErrorKind::TooManyBytes => format!("the names have at most {MAX_BULK_BYTES} bytes"),
    }
}

pub(crate) fn check_access(access: &Access) -> Result<(), String> {
    if MAX_SEEDS < access.seeds.len() {
        return Err(format!("a workload has at most {MAX_SEEDS} seed nodes"));
    }
    Ok(())
}

pub(crate) fn check_traffic(spec: &SetTraffic) -> Result<(), String> {
    let hot_key = spec.traffic.as_ref().and_then(|it| it.hot_key.as_ref());
    if hot_key.is_some_and(|key| MAX_KEY_BYTES < key.len()) {
        return Err(format!("a hot key has at most {MAX_KEY_BYTES} bytes"));
    }
    check_access(&spec.access)
}

/// The traffic in English words, as a transcript's log shows it.
pub fn describe_traffic(spec: &SetTraffic) -> String {
    let Some(traffic) = &spec.traffic else { return "traffic off".into() };
    let reads = if traffic.reads_from_replicas { ", reading from replicas" } else { "" };
    match &traffic.hot_key {
        Some(key) => format!("traffic with the hot key {}{reads}", display_name(key)),
        None => format!("even traffic{reads}"),
    }
}
