//! Reads the gaps and assumptions that a lab stores about the pasted text that it was made from. Not part of the public
//! API.

use super::note::PasteNote;
use slotlab_common::model::Spec;
use slotlab_common::model::variables::Variables;
use slotlab_common::model::variables::gaps::ListingGap as Gap;

const OUTAGE_ASSUMPTIONS: [Gap; 7] = [
    Gap::AssumedStopped,
    Gap::AssumedRunning,
    Gap::AssumedInSync,
    Gap::Unexplained,
    Gap::CutOff,
    Gap::Managed,
    Gap::SettingsUsed,
];
const VERDICT_ASSUMPTIONS: [Gap; 7] = [
    Gap::LeftOver,
    Gap::Chain,
    Gap::Managed,
    Gap::SettingsUsed,
    Gap::SettingsUnused,
    Gap::AssumedPassword,
    Gap::Supervisor,
];

/// The assumptions behind the outage diagnosis of a pasted cluster.
pub fn outage_assumptions(spec: &Spec) -> Vec<PasteNote> {
    notes(spec, &|gap| OUTAGE_ASSUMPTIONS.contains(&gap))
}

/// The assumptions behind a verdict on a pasted cluster.
pub fn verdict_assumptions(spec: &Spec) -> Vec<PasteNote> {
    notes(spec, &|gap| VERDICT_ASSUMPTIONS.contains(&gap))
}

/// The managed service that the cluster seems to belong to.
pub fn provider(spec: &Spec) -> Option<String> {
    detail(spec, Gap::Managed)
}

/// Whether settings were taken from the text.
pub fn has_settings(spec: &Spec) -> bool {
    detail(spec, Gap::SettingsUsed).is_some()
}

/// Whether the text seems to have every node and slot.
pub fn has_whole_layout(spec: &Spec) -> bool {
    use slotlab_common::model::variables::gaps::ListingGap::{
        Incomplete, NoMaster, Omitted, TooLong, UnreadLines,
    };
    notes(spec, &|gap| matches!(gap, TooLong | UnreadLines | Incomplete | Omitted | NoMaster))
        .is_empty()
}

/// The gaps that withhold a verdict, each with the nodes, lines or slots that it is about.
pub fn blocking_gaps(spec: &Spec) -> Vec<(Gap, String)> {
    read(spec).into_iter().filter(|(gap, _)| withholds_verdict(*gap)).collect()
}

pub(super) fn withholds_verdict(gap: Gap) -> bool {
    gap != Gap::Skipped && !OUTAGE_ASSUMPTIONS.contains(&gap) && !VERDICT_ASSUMPTIONS.contains(&gap)
}

pub(super) fn notes(spec: &Spec, is_wanted: &dyn Fn(Gap) -> bool) -> Vec<PasteNote> {
    let gaps = read(spec).into_iter().filter(|(gap, _)| is_wanted(*gap));
    gaps.map(|(gap, detail)| gap_note(gap, detail)).collect()
}

pub(super) fn detail(spec: &Spec, wanted: Gap) -> Option<String> {
    read(spec).into_iter().find(|(gap, _)| *gap == wanted).map(|(_, detail)| detail)
}

fn read(spec: &Spec) -> Vec<(Gap, String)> {
    let stored = spec.containers.iter().find_map(|it| Variables::of(it).listing_gaps);
    stored
        .map_or(Some(Vec::new()), |json| json.decode())
        .unwrap_or_else(|| vec![(Gap::Incomplete, String::new())])
}

/// The sentence for a gap.
pub fn gap_note(gap: Gap, detail: String) -> PasteNote {
    let id = match gap {
        Gap::UnreadLines | Gap::Skipped => "listing-unread",
        Gap::Incomplete => "listing-incomplete",
        Gap::Partitioned => "listing-partitioned",
        Gap::Suspected => "listing-suspected",
        Gap::NoAddress => "listing-no-address",
        Gap::TooLong => "listing-too-long",
        Gap::Omitted => "listing-omitted",
        Gap::NoMaster => "listing-no-master",
        Gap::Handshake => "listing-handshake",
        Gap::Disagreement => "listing-disagreement",
        Gap::HalfOpen => "listing-half-open",
        Gap::NotSynced => "listing-not-synced",
        Gap::Down => "listing-down",
        Gap::PodStopped => "listing-pod-stopped",
        Gap::MixedVersions => "listing-mixed-versions",
        Gap::Settings => "listing-settings",
        Gap::Zones => "listing-zones",
        Gap::Refuses => "listing-refuses",
        Gap::LeftOver => "listing-left-over",
        Gap::Chain => "listing-chain",
        Gap::Managed => "listing-managed",
        Gap::SettingsUsed => "listing-settings-used",
        Gap::SettingsUnused => "listing-settings-unused",
        Gap::AssumedPassword => "listing-assumed-password",
        Gap::Supervisor => "listing-supervisor",
        Gap::AssumedStopped => "listing-assumed-stopped",
        Gap::AssumedRunning => "listing-assumed-running",
        Gap::AssumedInSync => "listing-assumed-in-sync",
        Gap::Unexplained => "listing-unexplained",
        Gap::CutOff => "listing-cut-off",
    };
    PasteNote::new(0, id, [("names", detail)])
}
