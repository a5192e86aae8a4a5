//! The menu's items that restart one node, or all running nodes, at a new address.

use super::NodeActionBuilder;
use slotlab_common::model::fault::FaultKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::script::refusal;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;

pub(super) fn of_node(builder: &NodeActionBuilder<'_>, keeps_disk: bool) -> Button {
    let (name, nodes) = (builder.run.world().name(builder.ix()), [builder.ix()]);
    if keeps_disk {
        return button(builder, FaultKind::NewAddress, "new-address-says", name, &nodes);
    }
    let args = format!("{name} no-disk");
    button(builder, FaultKind::NewAddressWithoutDisk, "new-address-no-disk-says", &args, &nodes)
}

pub(super) fn of_all(builder: &NodeActionBuilder<'_>) -> Button {
    let servers = builder.run.shown_servers().iter().copied();
    let running: Vec<ContainerIx> = servers.filter(|ix| builder.run.world().is_up(*ix)).collect();
    button(builder, FaultKind::NewAddressForAll, "new-address-all-says", "all", &running)
}

/// `description` is a message ID, and `args` are the arguments of the directive.
fn button(
    builder: &NodeActionBuilder<'_>,
    kind: FaultKind,
    description: &str,
    args: &str,
    nodes: &[ContainerIx],
) -> Button {
    let (world, label) = (builder.run.world(), kind.names().label);
    let keeps_disk = kind != FaultKind::NewAddressWithoutDisk;
    let button = builder.disabled_if(
        nodes.is_empty().then_some("act-why-not-running"),
        builder.action(
            label,
            description,
            format!("SLOTLAB NEW-ADDRESS {args}"),
            Message::Act(Action::new_address(nodes, keeps_disk)),
        ),
    );
    match nodes.iter().find_map(|&ix| world.address_obstacle(ix)) {
        Some(obstacle) => {
            button.disabled(refusal(builder.lang, &obstacle, &|ix| builder.run.name_of(ix)))
        }
        None => button,
    }
}
