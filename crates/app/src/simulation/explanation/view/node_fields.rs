//! Explains each field of a `CLUSTER NODES` line.

use crate::numbers::with_separators;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, SlotDirection};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::explanation::Explanation;
use slotlab_ui_protocol::view::rich::{self, Rich};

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

/// Builds the explanation of a line that was printed at `at`.
pub(super) fn draw(lang: Lang, run: &Run, node: &NodeLine, at: Time) -> Explanation {
    let age =
        |millis: u64| Arg::from(with_separators(at.unix_ms().saturating_sub(millis) as usize));
    let args = [
        ("who", run.node_name(node.id).into()),
        ("port", node.address.port.to_string().into()),
        ("bus", node.address.bus_port.to_string().into()),
        ("master", node.master.map(|id| run.node_name(id)).unwrap_or_default().into()),
        ("ping", age(node.ping_sent)),
        ("pong", age(node.pong_received)),
        ("count", with_separators(node.slots.len().into()).into()),
    ];
    let explain = |(name, value, id): (&str, String, &str)| {
        (name.to_owned(), value, rich::text(lang, id, &args))
    };
    let mut fields: Vec<_> = fixed_fields(node).into_iter().map(explain).collect();
    fields.extend(node.open_slots.iter().map(|open| {
        let id = either(
            open.direction == SlotDirection::Migrating,
            "slots-migrating",
            "slots-importing",
        );
        let description =
            text(lang, id, &[args[0].clone(), ("peer", run.node_name(open.peer).into())]);
        ("slot".into(), open.to_string(), Rich::of(&description))
    }));
    let label = text(lang, "explain-view", &[("view", word(lang, "view-beliefs").into())]);
    let beliefs = Button::new(label, Message::Navigate(Navigation::View(StageKind::Beliefs)));
    Explanation {
        title: text(lang, "field-title", &args),
        line: node.to_string(),
        paragraphs: vec![rich::text(lang, "field-intro", &args)],
        fields,
        links: vec![beliefs],
    }
}

fn either(condition: bool, yes: &'static str, no: &'static str) -> &'static str {
    if condition { yes } else { no }
}

/// The fields up to the slots, each with its name in Redis's documentation, its value and the id of its text.
fn fixed_fields(node: &NodeLine) -> Vec<(&'static str, String, &'static str)> {
    let (is_replica, is_linked) = (node.master.is_some(), node.connected);
    let has_no_pong = node.flags.has(Flags::MYSELF) || node.pong_received == 0;
    let master = node.master.map_or("-".into(), |id| id.to_string());
    let flags = FLAGS.iter().filter(|(flag, _)| node.flags.has(*flag));
    let mut fields = vec![
        ("id", node.id.to_string(), "field-id"),
        ("ip:port@cport", node.address.to_string(), "field-address"),
    ];
    fields.extend(flags.map(|(flag, id)| ("flags", flag.to_string(), *id)));
    fields.extend([
        ("master", master, either(is_replica, "field-replicates", "field-no-master")),
        (
            "ping-sent",
            node.ping_sent.to_string(),
            either(node.ping_sent == 0, "field-no-ping", "field-ping"),
        ),
        (
            "pong-recv",
            node.pong_received.to_string(),
            either(has_no_pong, "field-no-pong", "field-pong"),
        ),
        (
            "config-epoch",
            node.config_epoch.to_string(),
            either(is_replica, "field-epoch-replica", "field-epoch"),
        ),
        (
            "link-state",
            either(is_linked, "connected", "disconnected").into(),
            either(is_linked, "field-connected", "field-disconnected"),
        ),
        (
            "slot",
            node.slots.to_string(),
            either(node.slots.is_empty(), "field-no-slots", "field-slots"),
        ),
    ]);
    fields
}
