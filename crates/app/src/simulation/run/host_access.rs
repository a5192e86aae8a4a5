//! The addresses and `redis-cli` options with which a user on the host machine reaches a server.

use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::{Place, World};
use slotlab_what_if::analysis::credentials;
use std::net::SocketAddrV4;

/// A server's address as seen from the host, in the `ip:port` form that `redis-cli --cluster` takes.
pub fn address(world: &World, node: ContainerIx) -> String {
    world.entry_address(Place::Host, node).to_string()
}

/// The `redis-cli` command line that connects from the host to a server.
pub(crate) fn cli_line(world: &World, node: ContainerIx) -> String {
    let at: SocketAddrV4 = world.entry_address(Place::Host, node);
    match (at.ip(), at.port()) {
        (ip, port) if ip.is_loopback() => format!("redis-cli -p {port}"),
        (ip, 6379) => format!("redis-cli -h {ip}"),
        (ip, port) => format!("redis-cli -h {ip} -p {port}"),
    }
}

/// The options with which `redis-cli` logs in to a running server.
pub(crate) fn login_options(world: &World, node: ContainerIx) -> Vec<String> {
    let login = world.node(node).map(|it| credentials(it.config())).unwrap_or_default();
    let options: Vec<&str> = match &login[..] {
        [password] => vec!["--no-auth-warning", "-a", password],
        [user, password] => vec!["--no-auth-warning", "--user", user, "-a", password],
        _ => Vec::new(),
    };
    options.into_iter().map(str::to_owned).collect()
}

/// Whether a command from the host gets a reply.
pub(crate) fn is_reachable(world: &World, node: ContainerIx) -> bool {
    !matches!(world.slot_status_from(Place::Host, node), SlotStatus::Silent(why) if why != NoReplyReason::Held)
}
