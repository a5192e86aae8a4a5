//! The released node menu, whose two pages a lesson can rearrange.

use super::node_actions::{self, role_changes};
use crate::app::Session;
use crate::app::controls::view::node_actions::NodeActionBuilder;
use crate::app::controls::view::node_menu;
use crate::app::picture::stage::view::node::Disc;
use crate::app::simulation::run::view::server_state::Members;
use crate::protocol::internal::node_menu::NodeMenuView;
use crate::protocol::view::menu::Menu;
use crate::teach::part_view::Control;

/// The menu that is open, if one is.
pub fn draw(session: &Session, members: &Members, discs: &[Disc]) -> Option<Menu> {
    let (member, heading) = node_menu::heading(session, members, discs)?;
    let deeds = node_actions::of(session.page.lang, session.run.as_ref()?, members, member);
    let NodeMenuView { node, title, summary, at, .. } = heading;
    let mut menu = Menu { node, title, sub: summary, deeds, at };
    arrange(session, &mut menu);
    Some(menu)
}

/// With the control `roles`, the first page has the role changes. With `replicate`, it has only a replica's other
/// masters.
fn arrange(session: &Session, menu: &mut Menu) -> Option<()> {
    let (run, part) = (session.run.as_ref()?, session.class.part_view()?);
    if !part.offers(Control::Roles) && !part.offers(Control::Replicate) {
        return None;
    }
    let (members, actions) = (Members::of(run), &mut menu.deeds);
    let member = members.get(menu.node)?;
    let node = NodeActionBuilder::new(session.page.lang, run, &members, member);
    let count = role_changes(&node, run, &members, member).len();
    let faults = std::mem::take(&mut actions.first);
    actions.first = actions.more.splice(..count, faults).collect();
    if !part.offers(Control::Roles) {
        let failover = actions.first.remove(0);
        actions.more.insert(0, failover);
    }
    Some(())
}
