//! The menu's items that restart one node, or all running nodes, at a new address.

use super::{At, NodeButton, Row};
use crate::protocol::msg::Msg;
use crate::say::text;
use crate::shapes::spec::ContainerIx;
use crate::sim::Action;

pub(super) fn buttons(at: &At<'_>) -> [NodeButton; 3] {
    let world = at.run.world();
    let button = |label, says, nodes: &[ContainerIx], keeps_disk| {
        let row = Row {
            key: "",
            label,
            says,
            command: at.comment("commands-new-address"),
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
    let own = [at.ix()];
    let running: Vec<ContainerIx> =
        at.run.servers().iter().copied().filter(|ix| world.is_up(*ix)).collect();
    [
        button("new-address", "new-address-says", &own, true),
        button("new-address-no-disk", "new-address-no-disk-says", &own, false),
        button("new-address-all", "new-address-all-says", &running, true),
    ]
}
