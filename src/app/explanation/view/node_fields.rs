//! What each field of a `CLUSTER NODES` line means.

use crate::app::run::Run;
use crate::app::view::numbers::grouped;
use crate::say::{Arg, Lang, text, word};
use crate::seam::msg::Msg;
use crate::seam::msg::navigation::NavigationMsg;
use crate::seam::page::StageKind;
use crate::seam::view::explanation::Explanation;
use crate::seam::view::partition::Choice;
use crate::seam::view::rich::{self, Rich};
use crate::shapes::message::Flags;
use crate::shapes::topology::{NodeLine, SlotDirection};
use crate::words::Time;

const FLAGS: [(Flags, &str); 8] = [
    (Flags::MYSELF, "field-myself"),
    (Flags::MASTER, "field-master"),
    (Flags::REPLICA, "field-slave"),
    (Flags::PFAIL, "field-pfail"),
    (Flags::FAIL, "field-fail"),
    (Flags::HANDSHAKE, "field-handshake"),
    (Flags::NOADDR, "field-noaddr"),
    (Flags::NOFAILOVER, "field-nofailover"),
];

/// The line as it was printed at a moment.
pub(super) fn draw(lang: Lang, run: &Run, node: &NodeLine, at: Time) -> Explanation {
    let age = |millis: u64| Arg::from(grouped(at.unix_ms().saturating_sub(millis) as usize));
    let args = [
        ("who", run.node_name(node.id).into()),
        ("port", node.address.port.to_string().into()),
        ("bus", node.address.bus_port.to_string().into()),
        ("master", node.master.map(|id| run.node_name(id)).unwrap_or_default().into()),
        ("ping", age(node.ping_sent)),
        ("pong", age(node.pong_received)),
        ("count", grouped(node.slots.len().into()).into()),
    ];
    let field = |name: &str, value: String, id: &str| (name.to_owned(), value, rich::text(lang, id, &args));
    let either = |is: bool, yes: &'static str, no: &'static str| if is { yes } else { no };
    let is_self = node.flags.has(Flags::MYSELF);
    let mut fields = vec![field("id", node.id.to_string(), "field-id"), field("ip:port@cport", node.address.to_string(), "field-address")];
    fields.extend(FLAGS.iter().filter(|(flag, _)| node.flags.has(*flag)).map(|(flag, id)| field("flags", flag.to_string(), id)));
    fields.extend([
        field("master", node.master.map_or("-".into(), |id| id.to_string()), either(node.master.is_some(), "field-replicates", "field-no-master")),
        field("ping-sent", node.ping_sent.to_string(), either(node.ping_sent == 0, "field-no-ping", "field-ping")),
        field("pong-recv", node.pong_received.to_string(), either(is_self || node.pong_received == 0, "field-no-pong", "field-pong")),
        field("config-epoch", node.config_epoch.to_string(), either(node.master.is_some(), "field-epoch-replica", "field-epoch")),
        field("link-state", either(node.connected, "connected", "disconnected").into(), either(node.connected, "field-connected", "field-disconnected")),
        field("slot", node.slots.to_string(), either(node.slots.is_empty(), "field-no-slots", "field-slots")),
    ]);
    fields.extend(node.open.iter().map(|open| {
        let id = either(open.way == SlotDirection::Migrating, "slots-migrating", "slots-importing");
        let says = text(lang, id, &[args[0].clone(), ("peer", run.node_name(open.peer).into())]);
        ("slot".into(), open.to_string(), Rich::of(&says))
    }));
    let label = text(lang, "explain-view", &[("view", word(lang, "view-beliefs").into())]);
    let beliefs = Choice { label, msg: Some(Msg::Navigate(NavigationMsg::View(StageKind::Beliefs))), on: false };
    Explanation {
        title: text(lang, "field-title", &args),
        line: node.to_string(),
        paragraphs: vec![rich::text(lang, "field-intro", &args)],
        fields,
        links: vec![beliefs],
    }
}
