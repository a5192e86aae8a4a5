//! The messages of the list of challenges.

use crate::app::Session;
use crate::protocol::internal::challenges::ChallengesMessage;

pub(super) fn update(_session: &mut Session, message: ChallengesMessage) {
    match message {}
}

/// Runs after every message.
pub(super) fn follow(_session: &mut Session) {}
