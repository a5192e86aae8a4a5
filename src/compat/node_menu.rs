//! The released node menu, whose two pages a lesson can rearrange.

use crate::app::Session;
use crate::app::controls::view::node_actions::NodeActionBuilder;
use crate::app::controls::view::node_menu;
use crate::app::picture::stage::view::node::Disc;
use crate::app::simulation::run::view::server_state::Members;
use crate::protocol::view::menu::Menu;
use crate::teach::part_view::Control;

/// The menu that is open, if one is.
pub fn draw(session: &Session, members: &Members, discs: &[Disc]) -> Option<Menu> {
    let mut menu = node_menu::draw(session, members, discs)?;
    arrange(session, &mut menu);
    Some(menu)
}

/// With the control `roles`, the first page has the role changes. With `replicate`, it has only a replica's other
/// masters.
pub(super) fn arrange(session: &Session, menu: &mut Menu) -> Option<()> {
    let (run, part) = (session.run.as_ref()?, session.class.part_view()?);
    if !part.offers(Control::Roles) && !part.offers(Control::Replicate) {
        return None;
    }
    let (members, actions) = (Members::of(run), &mut menu.deeds);
    let node = NodeActionBuilder::new(session.page.lang, run, &members, members.get(menu.node)?);
    let faults = std::mem::take(&mut actions.first);
    actions.first = actions.more.splice(..node.role_changes().count(), faults).collect();
    if !part.offers(Control::Roles) {
        let failover = actions.first.remove(0);
        actions.more.insert(0, failover);
    }
    Some(())
}
