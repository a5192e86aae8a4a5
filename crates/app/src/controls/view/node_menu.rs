//! The menu of a node: its heading and its position on the stage. `failures::view::menu` adds the actions.

use crate::Session;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::message::Flags;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::node_menu::NodeMenu;
use slotlab_ui_protocol::view::point::Point;

/// The width of a card with descriptions, in pixels, as in the style sheet.
const WIDTH: f64 = 288.0;
/// The width of the menu, in pixels, as in the style sheet.
const MENU_WIDTH: f64 = 200.0;
/// The room for a node's label between the node and its menu.
const LABEL_WIDTH: f64 = 100.0;
/// The margin around a menu or card, in pixels.
const MARGIN: f64 = 8.0;

/// The open menu's node, and the menu without its actions.
pub(crate) fn heading<'a>(
    session: &Session,
    members: &'a Members<'a>,
    discs: &[Disc],
) -> Option<(&'a Member<'a>, NodeMenu)> {
    let run = session.run.as_ref()?;
    let ix = session.controls.menu.as_ref()?.node;
    let (member, disc) = (members.get(ix)?, discs.iter().find(|disc| disc.ix == ix));
    // A diagram has no disc for the node, so the menu goes to the right edge.
    let corner = Point { x: session.page.stage_size.0 + MARGIN, y: 0.0 };
    let (at, radius) = disc.map_or((corner, 0.0), |disc| (disc.at, disc.radius));
    let is_isolated = run.world().availability().is_cut_off(Some(ix));
    let menu = NodeMenu {
        node: ix,
        title: member.name.clone(),
        summary: describe_node(session.page.lang, members, member, is_isolated),
        at: position(session.page.stage_size.0, at, radius),
        items: Vec::new(),
        shortcuts: Vec::new(),
    };
    Some((member, menu))
}

/// Places the menu outside the ring and the node's label if there is room, and otherwise on the node's inner side.
fn position(width: f64, at: Point, radius: f64) -> (f64, f64) {
    let right = |gap: f64| at.x + radius + gap;
    let left = |gap: f64| at.x - radius - gap - MENU_WIDTH;
    let (outer, inner) = if width / 2.0 <= at.x {
        ([LABEL_WIDTH, MARGIN].map(right), left(2.0 * MARGIN))
    } else {
        ([LABEL_WIDTH, MARGIN].map(left), right(2.0 * MARGIN))
    };
    let x = outer.into_iter().find(|x| (0.0..=width - MENU_WIDTH).contains(x));
    (x.unwrap_or(inner), (at.y - 56.0).max(MARGIN))
}

/// Returns the top left corner of a card of height `card_height` next to a circle, to its right if there is room.
pub(crate) fn position_beside(
    (width, height): (f64, f64),
    at: Point,
    radius: f64,
    card_height: f64,
) -> (f64, f64) {
    let right = at.x + radius + 2.0 * MARGIN;
    let x =
        if right + WIDTH + MARGIN <= width { right } else { at.x - radius - 2.0 * MARGIN - WIDTH };
    let clamp_into = |at: f64, size: f64, room: f64| at.min(room - size - MARGIN).max(MARGIN);
    (clamp_into(x, WIDTH, width), clamp_into(at.y - 56.0, card_height, height))
}

/// Describes a node's role, such as `master, slots 0-5460` or `replica of 7001`, and its state if it is not running or
/// is cut off.
pub(crate) fn describe_node(
    lang: Lang,
    members: &Members,
    member: &Member,
    is_cut_off: bool,
) -> String {
    let state = match member.state {
        ProcessState::Up if is_cut_off => "cut-off",
        ProcessState::Up => "up",
        ProcessState::Off => "off",
        ProcessState::Loading => "loading",
        ProcessState::Paused => "paused",
    };
    let entry = members.current_entry(member);
    let is_replica = entry.is_some_and(|entry| entry.flags.has(Flags::REPLICA));
    let slots = entry.map(|entry| entry.slots.to_string()).unwrap_or_default();
    let master_name = members.master_of(member).map(|index| members.0[index].name.clone());
    let role = match (is_replica, slots.is_empty()) {
        (true, _) => "replica",
        (false, true) if member.is_joining() => "joining",
        (false, true) if member.is_alone() => "alone",
        (false, true) => "empty",
        (false, false) => "master",
    };
    let args = [
        ("role", Arg::from(role)),
        ("of", master_name.unwrap_or_default().into()),
        ("slots", slots.replace(' ', ", ").into()),
        ("state", state.into()),
    ];
    text(lang, "node-is", &args)
}
