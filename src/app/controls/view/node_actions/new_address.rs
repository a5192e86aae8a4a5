//! The menu's items that restart one node, or all running nodes, at a new address.

use super::{At, NodeButton, Row};
use crate::protocol::msg::Msg;
use crate::say::text;
use crate::shapes::spec::ContainerIx;
use crate::sim::Action;

pub(super) fn buttons(at: &At<'_>) -> [NodeButton; 3] {
    let world = at.run.world();
    let button = |label, says, args: &str, nodes: &[ContainerIx], keeps_disk| {
        let row = Row {
            key: "",
            label,
            says,
            command: format!("SLOTLAB NEW-ADDRESS {args}"),
            why_not: nodes.is_empty().then_some("act-why-not-running"),
            msg: Msg::Act(Action::new_address(nodes, keeps_disk)),
        };
        let mut button = at.danger(row, &[]);
        if let Some((ix, why)) =
            nodes.iter().find_map(|&ix| Some((ix, world.address_obstacle(ix)?)))
        {
            button.says = text(at.lang, why.message(), &[("who", at.run.name_of(ix).into())]);
            button.msg = None;
        }
        button
    };
    let (name, own) = (world.name(at.ix()), [at.ix()]);
    let running: Vec<ContainerIx> =
        at.run.shown_servers().iter().copied().filter(|ix| world.is_up(*ix)).collect();
    [
        button("new-address", "new-address-says", name, &own, true),
        button(
            "new-address-no-disk",
            "new-address-no-disk-says",
            &format!("{name} no-disk"),
            &own,
            false,
        ),
        button("new-address-all", "new-address-all-says", "all", &running, true),
    ]
}
