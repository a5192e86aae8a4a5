//! Refuses a verdict that would depend on a gap: something in the user's project that is ambiguous or not simulated.

use super::Error;
use slotlab_client_tools::compose::gaps::{GapKind, ServerGap};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Restart};
use slotlab_common::model::variables::Variables;
use slotlab_common::model::variables::listed::ListedServer;

/// The kinds of gap that matter in every case. `AT_RESTART` has those that matter when a server restarts, and
/// `AT_REPLACEMENT` those that matter when its container is replaced.
pub(super) const ALWAYS_RELEVANT: &[GapKind] = &[GapKind::Setting, GapKind::Versions];
pub(super) const AT_RESTART: &[GapKind] =
    &[GapKind::Deletes, GapKind::Tmpfs, GapKind::StartsOnce, GapKind::SharedFiles];
pub(super) const AT_REPLACEMENT: &[GapKind] = &[
    GapKind::Deletes,
    GapKind::Tmpfs,
    GapKind::StartsOnce,
    GapKind::SharedFiles,
    GapKind::SplitStorage,
];

/// Whether something other than Docker restarts the server: a loop, supervisord, systemd or Kubernetes.
pub(super) fn is_supervised(spec: &Spec, ix: ContainerIx) -> bool {
    spec.container(ix).is_some_and(|it| {
        Variables::of(it).is_supervised || ServerGap::find(it, &[GapKind::Supervised]).is_some()
    })
}

pub(super) fn restarts_after_crash(spec: &Spec, ix: ContainerIx) -> bool {
    let outer = spec.container(ix).and_then(|it| spec.container(it.parent.unwrap_or(ix)));
    outer.is_some_and(|it| it.restart != Restart::No) || is_supervised(spec, ix)
}

/// Fails if the pasted text is ambiguous about a setting of the server, and the user has not given a value.
pub(super) fn check_pasted_settings(spec: &Spec, ix: ContainerIx) -> Result<(), Error> {
    let names = spec.container(ix).map(ListedServer::of).unwrap_or_default().ambiguous;
    if names.is_empty() {
        return Ok(());
    }
    let args = [("names", names.join(", ").into())];
    Err(Error::InputMismatch(Lang::ALL.map(|lang| text(lang, "listing-ambiguous", &args)).into()))
}

/// Fails if the server has a gap of one of these kinds.
#[inline(never)]
pub(super) fn check(spec: &Spec, ix: ContainerIx, kinds: &[GapKind]) -> Result<(), Error> {
    let found = spec.container(ix).and_then(|it| Some((it, ServerGap::find(it, kinds)?)));
    let Some((container, gap)) = found else { return Ok(()) };
    let id = match gap.kind {
        GapKind::Versions => "procedure-gap-versions",
        GapKind::Deletes => "procedure-gap-deletes",
        GapKind::Tmpfs => "procedure-gap-tmpfs",
        GapKind::SplitStorage => "procedure-gap-storage",
        GapKind::SharedFiles => "procedure-gap-shared",
        GapKind::StartsOnce => "procedure-gap-starts-once",
        _ => "procedure-gap-setting",
    };
    let args = [
        ("place", gap.location.as_str().into()),
        ("node", container.service.as_str().into()),
        ("what", gap.detail.as_str().into()),
    ];
    Err(Error::InputMismatch(Lang::ALL.map(|lang| text(lang, id, &args)).into()))
}
