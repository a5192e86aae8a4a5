//! Suggests the right container name when Docker does not find a server, because the stage labels servers by port while
//! Docker uses names.

use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::view::console::ConsoleLine;

/// A hint after `No such container: 7001`, if the stage has a 7001.
pub(super) fn names(lang: Lang, run: &Run, output: &[ConsoleLine]) -> Option<String> {
    let hints: Vec<String> = output.iter().filter_map(|line| name(run, &line.text())).collect();
    let args = [("count", hints.len().into()), ("list", hints.join(", ").into())];
    (!hints.is_empty()).then(|| text(lang, "shell-is-called", &args))
}

/// The hint for one error line, such as `7001 → redis-master-1`.
fn name(run: &Run, error: &str) -> Option<String> {
    let text_after = |words| error.rsplit_once(words).map(|(_, name)| name);
    let service = text_after("no such service: ");
    let shown = service.or_else(|| text_after("No such container: "))?;
    let ix = run.shown_servers().iter().copied().find(|&ix| run.name_of(ix) == shown)?;
    let docker_container = run.world().spec().container(ix)?;
    let docker_name =
        if service.is_some() { &docker_container.service } else { &docker_container.name };
    // The name may be right and the container removed.
    (docker_name != shown).then(|| format!("{shown} → {docker_name}"))
}
