//! How somebody on the host reaches a server.

use crate::shapes::spec::ContainerIx;
use crate::sim::{Place, World};
use std::net::SocketAddrV4;

/// A server's address as the host reaches it, as `redis-cli --cluster` wants it.
pub fn address(world: &World, node: ContainerIx) -> String {
    world.door_from(Place::Host, node).to_string()
}

/// How a shell on the host talks to a server.
pub fn shell_to(world: &World, node: ContainerIx) -> String {
    let at: SocketAddrV4 = world.door_from(Place::Host, node);
    match at.ip().is_loopback() {
        true => format!("redis-cli -p {}", at.port()),
        false if at.port() == 6379 => format!("redis-cli -h {}", at.ip()),
        false => format!("redis-cli -h {} -p {}", at.ip(), at.port()),
    }
}
