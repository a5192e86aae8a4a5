//! The released inspector, which also has the node's actions and the form for writing keys.

pub use self::{BeliefRow as Row, TabView as Body};
pub use crate::app::controls::view::inspector::{
    BeliefRow, Inspector, ServerChoice, TabView, entries,
};

use crate::app::Session;
use crate::app::controls::view::inspector;
use crate::app::simulation::run::view::server_state::Members;
use crate::protocol::view::disc::Disc;

/// The inspector of a session; None if nothing is selected.
pub fn draw(session: &Session, members: &Members, discs: &[Disc]) -> Option<Inspector> {
    let mut inspector = inspector::draw(session, members, discs)?;
    let (run, member) = (session.run.as_ref()?, members.get(session.selected?)?);
    inspector.deeds = super::node_actions::of(session.page.lang, run, members, member);
    super::key_form::fill(session, Some(&mut inspector));
    Some(inspector)
}
