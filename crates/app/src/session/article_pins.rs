//! Restarts an embedded article's run with its pins: the values, such as addresses, taken from the article's output.

use crate::Session;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::Caller;
use slotlab_client_tools::pins::addresses;
use slotlab_common::model::pins::Pins;
use slotlab_engine::sim::Action;

/// Restarts the run with `pins` and repeats its actions so far, such as the article's `script`. A shared run, or one
/// without containers, is not restarted: the pins are applied as a new action.
pub(crate) fn restart(session: &mut Session, pins: &Pins) -> Result<(), String> {
    let Some(old) = &mut session.run else { return Ok(()) };
    if session.sharing.shared_run.is_some() || old.world().spec().containers.is_empty() {
        return old
            .act(Action::Pin(pins.clone().into()))
            .map(|_| ())
            .map_err(|refusal| refusal.to_string());
    }
    let project = (&Caller::default(), session.editor.files());
    let moved =
        addresses::read(&pins.addresses, old.initial_spec(), project, None).and_then(|it| it.spec);
    let spec = moved.as_ref().unwrap_or(old.initial_spec());
    let repeated = Run::formed_with_pins(spec, pins, old).map_err(|refusal| refusal.to_string())?;
    let (waits, was_playing) = (session.simulation.awaits_first_action, session.playback.playing);
    session.enter_run(session.labs.open(), repeated);
    session.playback_handler().restore_narration();
    session.playback.play_if(was_playing);
    session.simulation.awaits_first_action = waits;
    Ok(())
}
