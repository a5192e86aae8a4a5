//! Functions on a session that the worker, the command line and the tests need beside the released ones.

use crate::app::Session;
use crate::app::controls::nodes;
use crate::app::session::diagnosis;
use crate::app::simulation::run::view::server_state::Members;
use crate::app::view::animation::{self, PictureFrames, PictureOptions};
use crate::app::view::frame::Moment;
use crate::app::view::{self, View};
use crate::client::CachedRange;
use crate::protocol::internal::Message;
use crate::protocol::internal::card::Card;
use crate::protocol::internal::data::DataView;
use crate::protocol::internal::nodes::MigrationView;
use crate::sim::Place;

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

/// The card as it is after a press on Details.
pub fn card_with_details(session: &Session) -> Option<Card> {
    let members = session.run.as_ref().map(Members::of).unwrap_or_default();
    view::card::view::draw(session, &members, &view::of(session), true)
}

/// The parts of the view that change on every frame.
pub fn moment(session: &Session, view: &View) -> Moment {
    view::frame::draw(session, &view.stage, &view.taken, &view.timeline)
}

/// The captured frames of a recording, and the keys in each. The error is a sentence for the user.
pub fn reel(
    recording: &str,
    look: PictureOptions,
) -> Result<(PictureFrames, Vec<DataView>), String> {
    animation::with_data(recording, look)
}

/// Where the client in the centre of the ring runs, and its cached slot map.
pub fn drawn_client(session: &Session) -> Option<(Place, Vec<CachedRange>)> {
    let client = session.current_client(session.run.as_ref()?);
    Some((client.place, client.map))
}
