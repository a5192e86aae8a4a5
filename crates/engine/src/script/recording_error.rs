//! Formats recording errors and refused actions as localized sentences.

use crate::sim::Refusal;
use crate::timeline::RecordingError;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::spec::ContainerIx;

/// Formats a recording error as two texts in `lang`: the problem, and how to fix it.
pub fn recording_error(lang: Lang, error: &RecordingError) -> (String, String) {
    let count = |count: usize| Arg::from(count);
    let (id, args) = match error {
        RecordingError::NotARun => ("error-not-a-run", vec![]),
        RecordingError::Damaged => ("error-damaged", vec![]),
        RecordingError::NewerVersion { version } => {
            ("error-other-form", vec![("form", Arg::from(version.as_str()))])
        }
        RecordingError::TooLarge { max } => ("error-too-large", vec![("most", count(max >> 20))]),
        RecordingError::NotARecording(why) => {
            ("error-not-a-recording", vec![("why", why.as_str().into())])
        }
        RecordingError::NoServers => ("error-no-servers", vec![]),
        RecordingError::TooManyContainers { count: actual, max } => {
            ("error-too-many-containers", vec![("count", count(*actual)), ("most", count(*max))])
        }
        RecordingError::TooManyActions { max } => {
            ("error-too-many-actions", vec![("most", count(*max))])
        }
        RecordingError::TooLong { days } => ("error-too-long", vec![("days", (*days).into())]),
        RecordingError::InvalidValue(part) => {
            ("error-impossible", vec![("part", part.as_str().into())])
        }
        RecordingError::OutOfOrder { nth } => ("error-out-of-order", vec![("nth", count(*nth))]),
        RecordingError::Refused { nth, container, refusal: why } => {
            let why = refusal(lang, why, &|_| container.clone());
            ("error-refused", vec![("nth", count(*nth)), ("why", why.into())])
        }
        RecordingError::MemoryLimit => ("error-too-much", vec![]),
    };
    (text(lang, id, &args), text(lang, &format!("{id}.fix"), &args))
}

/// Formats a [`Refusal`] as a sentence in `lang`. `name` gives a container's display name.
pub fn refusal(lang: Lang, refusal: &Refusal, name: &dyn Fn(ContainerIx) -> String) -> String {
    let (id, ix) = match refusal {
        Refusal::NoSuchContainer(ix) => ("refused-no-container", Some(*ix)),
        Refusal::AlreadyRunning(ix) => ("refused-already-running", Some(*ix)),
        Refusal::NotRunning(ix) => ("refused-not-running", Some(*ix)),
        Refusal::AlreadyPaused(ix) => ("refused-already-paused", Some(*ix)),
        Refusal::NotPaused(ix) => ("refused-not-paused", Some(*ix)),
        Refusal::DiskInUse(ix) => ("refused-disk-in-use", Some(*ix)),
        Refusal::NotAServer(ix) => ("refused-not-a-server", Some(*ix)),
        Refusal::NoSuchPacket(_) => ("refused-no-packet", None),
        Refusal::NoSuchClient(_) => ("refused-no-client", None),
        Refusal::EmptyCommand => ("refused-empty-command", None),
        Refusal::NoKeys => ("refused-no-keys", None),
        Refusal::NoSuchRule => ("refused-no-rule", None),
        Refusal::NoFreeAddress => ("refused-no-room", None),
        Refusal::AddressUnavailable(ix) => ("new-address-unavailable", Some(*ix)),
        Refusal::AddressShared(ix) => ("new-address-shared", Some(*ix)),
    };
    let name = ix.map(name).unwrap_or_default();
    text(lang, id, &[("who", Arg::from(name))])
}
