//! Creates the `Narrator`, which formats a session's failure stories as text.

use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::story::narrator::Narrator;

/// Calls `narrate` with a `Narrator` for the session's language and the time at the cursor.
pub(crate) fn with_narrator<T>(
    session: &Session,
    run: &Run,
    narrate: impl FnOnce(&Narrator<'_>) -> T,
) -> T {
    let name = |ix: ContainerIx| run.name_of(ix);
    let (lang, zero, now) = (session.page.lang, run.zero(), run.world().now());
    narrate(&Narrator { lang, zero, now, name: &name })
}
