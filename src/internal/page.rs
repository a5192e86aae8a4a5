//! The backend and the view of the whole page.

pub use crate::app::view::{View, of as view};
pub use crate::backend::{Backend, Gauges};

use crate::app::run::view::server_state::Members;
use crate::app::session::diagnosis;
use crate::app::{Session, nodes};
use crate::protocol::internal::Message;
use crate::protocol::internal::nodes::MigrationView;

/// Handles any message, as `Session::update` does a released one.
pub fn dispatch(session: &mut Session, message: Message) {
    session.dispatch(message);
}

/// Tries the remedies of the card "Why is it down?" to the end, as [`Backend`] does over several frames.
pub fn try_remedies(session: &mut Session) {
    diagnosis::sync(session);
    while session.diagnosis.is_trying() {
        diagnosis::advance(session);
    }
}

/// The latest move of slots, also while another subject has the card.
pub fn migration(session: &Session) -> Option<MigrationView> {
    nodes::view::migration(session, &Members::of(session.run.as_ref()?))
}

use crate::app::sharing::view::animation::{self, Look, Reel};
use crate::protocol::internal::data::DataView;

/// The shots of a recording's picture, and the keys in each. An error is a sentence.
pub fn reel(recording: &str, look: Look) -> Result<(Reel, Vec<DataView>), String> {
    animation::with_data(recording, look)
}
