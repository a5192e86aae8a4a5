//! The items of the node menu. The playground has at most six verbs; lessons and embeds without panels keep
//! the other actions in a submenu.

use crate::app::Session;
use crate::app::controls::view::node_actions::{At, NodeButton, is_offered};
use crate::app::nodes::cluster::Blocker;
use crate::app::nodes::view::verbs::verbs;
use crate::app::numbers::grouped;
use crate::app::run::view::server_state::{Member, Members, ProcessState};
use crate::protocol::internal::bar::{Section, Sections};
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
    if !session.has_panels() {
        return Some(NodeMenuView { items: without_panels(session, &at, menu), ..view });
    }
    let layout = verbs(session, members, menu.node).into_iter().map(|mut verb| {
        if verb.message.is_none() && session.layout_blocker().is_some_and(Blocker::is_temporary) {
            verb.reason = format!("{} {}", verb.reason, word(lang, "menu-pauses-time"));
        }
        MenuItem::from(verb)
    });
    let sections = session.sections();
    let promote = at.promote().filter(|_| sections.has(Section::Promote));
    let mut groups =
        vec![promote.into_iter().chain(layout).collect(), faults(&at, member, sections)];
    groups.retain(|it: &Vec<MenuItem>| !it.is_empty());
    view.items = groups.join(&MenuItem::Separator);
    view.shortcuts.retain(|(_, msg)| is_offered(session, msg));
    if sections.has(Section::Links) {
        view.items.extend(footer(lang));
    } else if view.items.is_empty() {
        view.items.push(Button { label: word(lang, "menu-empty"), ..Button::default() }.into());
    }
    let slots = member.myself().map_or(0, |me| usize::from(me.slots.len()));
    if 0 < slots && member.answers() && !run.world().service().is_off(Some(menu.node)) {
        view.summary =
            text(lang, "menu-slots", &[("count", slots.into()), ("slots", grouped(slots).into())]);
    }
    Some(view)
}

/// The usual faults, or what ends those that the node has.
fn faults(at: &At<'_>, member: &Member, sections: Sections) -> Vec<MenuItem> {
    let fault = |kind| (Section::FailNode, MenuItem::from(at.fault_button(kind)));
    let restore = |button: NodeButton| (Section::Restore, MenuItem::from(button));
    let mut items = match member.state {
        ProcessState::Off => vec![restore(at.restart())],
        ProcessState::Paused => vec![restore(at.pause()), fault(FaultKind::Kill)],
        ProcessState::Up | ProcessState::Loading => {
            vec![fault(FaultKind::Kill), fault(FaultKind::Freeze)]
        }
    };
    items.push(if member.isolated {
        restore(at.isolate())
    } else {
        (Section::CutNetwork, at.fault_button(FaultKind::CutOff).into())
    });
    items.into_iter().filter(|(section, _)| sections.has(*section)).map(|it| it.1).collect()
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
