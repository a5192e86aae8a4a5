//! The view of the list of challenges.

use crate::app::Session;
use crate::protocol::internal::challenges::ChallengesView;

pub(crate) fn draw(_session: &Session) -> Option<ChallengesView> {
    None
}
