//! Suggests the right container name when Docker does not find a server, because the stage labels servers by port while
//! Docker uses names.

use super::ConsoleLine;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text};

/// A hint after `No such container: 7001`, if the stage has a 7001.
pub(super) fn names(lang: Lang, run: &Run, said: &[ConsoleLine]) -> Option<String> {
    let found: Vec<String> = said.iter().filter_map(|line| name(run, &line.text())).collect();
    let args = [("count", found.len().into()), ("list", found.join(", ").into())];
    (!found.is_empty()).then(|| text(lang, "shell-is-called", &args))
}

/// The hint for one error line, such as `7001 → redis-master-1`.
fn name(run: &Run, said: &str) -> Option<String> {
    let behind = |words| said.rsplit_once(words).map(|(_, name)| name);
    let service = behind("no such service: ");
    let shown = service.or_else(|| behind("No such container: "))?;
    let ix = run.shown_servers().iter().copied().find(|&ix| run.name_of(ix) == shown)?;
    let own = run.world().spec().container(ix)?;
    let known = if service.is_some() { &own.service } else { &own.name };
    // The name may be right and the container removed.
    (known != shown).then(|| format!("{shown} → {known}"))
}
