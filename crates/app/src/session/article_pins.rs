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
    let Some(old_run) = &mut session.run else { return Ok(()) };
    if session.sharing.shared_run.is_some() || old_run.world().spec().containers.is_empty() {
        return old_run
            .act(Action::Pin(pins.clone().into()))
            .map(|_| ())
            .map_err(|refusal| refusal.to_string());
    }
    let project = (&Caller::default(), session.editor.files());
    let pinned_spec = addresses::read(&pins.addresses, old_run.initial_spec(), project, None)
        .and_then(|it| it.spec);
    let spec = pinned_spec.as_ref().unwrap_or(old_run.initial_spec());
    let new_run =
        Run::formed_with_pins(spec, pins, old_run).map_err(|refusal| refusal.to_string())?;
    let (awaits_action, was_playing) =
        (session.simulation.awaits_first_action, session.playback.playing);
    session.enter_run(session.labs.open(), new_run);
    session.playback_handler().restore_narration();
    session.playback.play_if(was_playing);
    session.simulation.awaits_first_action = awaits_action;
    Ok(())
}
