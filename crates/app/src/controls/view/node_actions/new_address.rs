//! The menu's items that restart one node, or all running nodes, at a new address.

use super::NodeActionBuilder;
use slotlab_common::model::fault::FaultKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::script::refusal;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;

pub(super) fn of_node(at: &NodeActionBuilder<'_>, keeps_disk: bool) -> Button {
    let (name, own) = (at.run.world().name(at.ix()), [at.ix()]);
    if keeps_disk {
        return button(at, FaultKind::NewAddress, "new-address-says", name, &own);
    }
    let args = format!("{name} no-disk");
    button(at, FaultKind::NewAddressWithoutDisk, "new-address-no-disk-says", &args, &own)
}

pub(super) fn of_all(at: &NodeActionBuilder<'_>) -> Button {
    let servers = at.run.shown_servers().iter().copied();
    let running: Vec<ContainerIx> = servers.filter(|ix| at.run.world().is_up(*ix)).collect();
    button(at, FaultKind::NewAddressForAll, "new-address-all-says", "all", &running)
}

/// `says` is the message ID of the description, and `args` are the arguments of the directive.
fn button(
    at: &NodeActionBuilder<'_>,
    kind: FaultKind,
    description: &str,
    args: &str,
    nodes: &[ContainerIx],
) -> Button {
    let (world, label) = (at.run.world(), kind.names().label);
    let keeps_disk = kind != FaultKind::NewAddressWithoutDisk;
    let button = at.disabled_if(
        nodes.is_empty().then_some("act-why-not-running"),
        at.action(
            label,
            description,
            format!("SLOTLAB NEW-ADDRESS {args}"),
            Message::Act(Action::new_address(nodes, keeps_disk)),
        ),
    );
    match nodes.iter().find_map(|&ix| world.address_obstacle(ix)) {
        Some(why) => button.disabled(refusal(at.lang, &why, &|ix| at.run.name_of(ix))),
        None => button,
    }
}
