//! Functions on a session that the worker, the command line and the tests need beside the released ones.

use crate::app::Session;
use crate::app::controls::nodes;
use crate::app::session::diagnosis;
use crate::app::simulation::run::view::server_state::Members;
use crate::app::view::animation::{self, PictureFrames, PictureOptions};
use crate::protocol::internal::Message;
use crate::protocol::internal::data::DataView;
use crate::protocol::internal::nodes::MigrationView;

/// Handles any message, as `Session::update` does a released one.
pub fn dispatch(session: &mut Session, message: Message) {
    session.dispatch(message);
}

/// Does what `Backend::set_partial` does, for the first view of a session.
pub fn set_partial(session: &mut Session, is_partial: bool) {
    session.is_program_partial = is_partial;
}

/// Tries the remedies of the card "Why is it down?" to the end, as `Backend` does over several frames.
pub fn try_remedies(session: &mut Session) {
    diagnosis::sync(session);
    while session.diagnosis.is_trying() {
        diagnosis::advance(session);
    }
}

/// The latest slot migration, even while the card shows another subject.
pub fn migration(session: &Session) -> Option<MigrationView> {
    nodes::view::migration(session, &Members::of(session.run.as_ref()?))
}

/// The captured frames of a recording, and the keys in each. The error is a sentence for the user.
pub fn reel(
    recording: &str,
    look: PictureOptions,
) -> Result<(PictureFrames, Vec<DataView>), String> {
    animation::with_data(recording, look)
}
