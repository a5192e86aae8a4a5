//! A lesson's switch for the periodic refresh of the application's slot map.

use crate::Session;
use crate::lessons::handler::PART_START_GAP;
use crate::simulation::application;
use slotlab_client_tools::client::OptionKind;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Entry, EntryKind};
use slotlab_what_if::checks::table::actions::injects_fault;

const PERIOD: &str = "5s";
/// The restarted application has loaded its map after this time.
const START_TIME: Millis = Millis::from_s(1);

/// Turns the periodic refresh on or off. A restarted application loads a new slot map anyway, so this restarts the part
/// and repeats the learner's faults.
#[inline(never)]
pub(crate) fn set(session: &mut Session, is_on: bool) {
    let (Some(begin), Some(run)) =
        (session.lessons.active.as_ref().and_then(|it| it.part_start()), &mut session.run)
    else {
        return;
    };
    let Some(mut config) = run.world().applications().last().map(|it| it.config) else { return };
    let mut options = config.preset().options.iter();
    let Some(option) = options.find(|it| it.kind == OptionKind::RefreshPeriod) else { return };
    if config.set(option.name, if is_on { PERIOD } else { "off" }).is_err() {
        return;
    }
    let fault = |entry: &Entry| match &entry.kind {
        EntryKind::Action(action) if injects_fault(action) => Some(action.clone()),
        _ => None,
    };
    let faults: Vec<_> = run.actions_since(&begin.mark).into_iter().filter_map(fault).collect();
    run.rewind_to_mark(&begin.mark);
    run.seek(begin.at + PART_START_GAP);
    session.simulation.narration.on_cursor_moved();
    let mut cx = session.context();
    application::restart(&mut cx, &config);
    cx.run.iter_mut().for_each(|run| run.seek(run.world().now() + START_TIME));
    faults.into_iter().for_each(|fault| _ = cx.act(fault));
    session.playback_handler().follow_cursor();
    session.playback.play();
}
