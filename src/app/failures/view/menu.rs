//! The items of the node menu. The playground has at most six verbs; lessons and embeds, which have no panels, keep
//! the other actions in a submenu.

use crate::app::Session;
use crate::app::controls::view::node_actions::{At, NodeButton};
use crate::app::nodes::cluster::Blocker;
use crate::app::nodes::view::verbs::verbs;
use crate::app::numbers::grouped;
use crate::app::run::view::server_state::{Member, Members, ProcessState};
use crate::protocol::internal::button::Button;
use crate::protocol::internal::failures::FaultKind;
use crate::protocol::internal::node_menu::{MenuItem, NodeMenuView};
use crate::protocol::msg::Msg;
use crate::protocol::page::Panel;
use crate::protocol::view::menu::Menu;
use crate::say::{Lang, text, word};

pub(crate) fn draw(session: &Session, members: &Members, menu: &Menu) -> Option<NodeMenuView> {
    let (lang, run, member) = (session.page.lang, session.run.as_ref()?, members.get(menu.node)?);
    let at = At::new(lang, run, members, member);
    let mut view = NodeMenuView::from(menu);
    if !session.has_bar() {
        return Some(NodeMenuView { items: without_panels(session, &at, menu), ..view });
    }
    let layout = verbs(session, members, menu.node).into_iter().map(|mut verb| {
        if verb.message.is_none() && session.layout_blocker().is_some_and(Blocker::is_temporary) {
            verb.reason = format!("{} {}", verb.reason, word(lang, "menu-pauses-time"));
        }
        MenuItem::from(verb)
    });
    view.items = at.promote().into_iter().chain(layout).collect();
    if !view.items.is_empty() {
        view.items.push(MenuItem::Separator);
    }
    view.items.extend(faults(&at, member));
    view.items.extend(footer(lang));
    let slots = member.myself().map_or(0, |me| usize::from(me.slots.len()));
    if 0 < slots && member.answers() && !run.world().service().is_off(Some(menu.node)) {
        view.summary =
            text(lang, "menu-slots", &[("count", slots.into()), ("slots", grouped(slots).into())]);
    }
    Some(view)
}

/// The usual faults, or what ends those that the node has.
fn faults(at: &At<'_>, member: &Member) -> Vec<MenuItem> {
    let fault = |kind| MenuItem::from(at.fault_button(kind));
    let mut items = match member.state {
        ProcessState::Off => vec![at.restart().into()],
        ProcessState::Paused => vec![at.pause().into(), fault(FaultKind::Kill)],
        ProcessState::Up | ProcessState::Loading => {
            vec![fault(FaultKind::Kill), fault(FaultKind::Freeze)]
        }
    };
    items.push(if member.isolated { at.isolate().into() } else { fault(FaultKind::CutOff) });
    items
}

fn footer(lang: Lang) -> [MenuItem; 3] {
    let details = Button::new(word(lang, "deeds-details"), Msg::Show(Panel::Node));
    [MenuItem::Separator, details.into(), MenuItem::ShowCommands]
}

#[inline(never)]
fn without_panels(session: &Session, at: &At<'_>, menu: &Menu) -> Vec<MenuItem> {
    let (lang, failover) = (session.page.lang, at.failover());
    let item = |it: &NodeButton| {
        (*it == failover).then(|| at.promote()).flatten().unwrap_or_else(|| it.clone().into())
    };
    // Promote has it already.
    let takeover = at.takeover();
    let is_listed = |it: &&NodeButton| Some(*it) != takeover.as_ref();
    let mut first: Vec<_> =
        menu.deeds.join.iter().chain(&menu.deeds.first).filter(is_listed).map(item).collect();
    let mut more: Vec<_> = menu.deeds.more.iter().filter(is_listed).map(item).collect();
    more.push(Button::new(word(lang, "act-terminal"), Msg::OpenTerminal(menu.node)).into());
    // A lesson keeps the first page short.
    let mut footer = Vec::from(footer(lang));
    if session.class.at.is_some() {
        more.append(&mut footer);
    }
    first.push(MenuItem::Submenu(word(lang, "menu-more"), more));
    first.append(&mut footer);
    first
}
