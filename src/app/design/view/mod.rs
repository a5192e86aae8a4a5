//! The view of the design editor.

use crate::app::Session;
use crate::protocol::internal::design::DesignView;

pub(crate) fn draw(_session: &Session) -> Option<DesignView> {
    None
}
