//! Infers the address and process ids of the author's machine from an article's commands and output, so that the
//! simulation can use the same.

use super::Command;
use super::block::Block;
use crate::simulation::console::shell::address::LOCAL_HOSTS;
use crate::simulation::console::shell::direct::docker_call;
use slotlab_common::model::pins::ArticleHost;
use std::collections::BTreeSet;
use std::net::{Ipv4Addr, SocketAddrV4};

/// Without one of these in the article, its servers are in protected mode and answer only on loopback.
const REMOTE_ACCESS: [&str; 5] = ["protected-mode", "bind", "requirepass", "docker", "image"];

/// The author's machine, or `None` if the article starts no servers in its own terminal and so does not need it.
pub(super) fn read(commands: &[&Command], is_empty_lab: bool) -> Option<ArticleHost> {
    let starts_server = |it: &&Command| {
        it.text.contains("redis-server")
            || docker_call(&it.text).is_some_and(|call| call.is_attached_up())
    };
    (is_empty_lab || commands.iter().any(starts_server)).then(|| {
        let listings = commands.iter().filter(|it| it.text.contains("ps "));
        let pids = listings.flat_map(|it| &it.output).filter_map(|line| process(line)).collect();
        ArticleHost { address: address(commands), pids }
    })
}

/// Sets [`Command::is_other_host`]. A host that appears only in prompts can be the author's machine if it is the first
/// such host, and the article gives that machine no other address.
pub(super) fn mark_other_hosts(blocks: &mut [Block]) {
    let commands: Vec<&Command> = blocks.iter().flat_map(|it| &it.commands).collect();
    let files = blocks.iter().flat_map(|it| &it.files).map(|it| &it.text);
    let lines =
        commands.iter().flat_map(|it| it.typed_lines.iter().chain(&it.output).chain([&it.text]));
    let texts = files.chain(lines).filter(|it| !it.contains("Could not connect"));
    let words =
        texts.flat_map(|text| text.split(|it: char| !it.is_alphanumeric() && !"._-".contains(it)));
    let words: BTreeSet<&str> = words.map(|it| it.trim_matches(['-', '.'])).collect();
    let is_loopback_only = LOCAL_HOSTS.iter().any(|it| words.contains(it))
        && !REMOTE_ACCESS.iter().any(|it| words.contains(it));
    let prompt_only_hosts = commands.iter().map(|command| {
        let (host, _) = command.target.rsplit_once(':')?;
        (!words.contains(host) && !LOCAL_HOSTS.contains(&host)).then_some(host)
    });
    let author_host = prompt_only_hosts
        .clone()
        .flatten()
        .next()
        .filter(|_| !is_loopback_only && address(&commands).is_none());
    let marks: Vec<bool> =
        prompt_only_hosts.map(|host| host.is_some() && host != author_host).collect();
    for (command, is_other) in blocks.iter_mut().flat_map(|it| &mut it.commands).zip(marks) {
        command.is_other_host = is_other;
    }
}

/// The only address that the commands use with several ports. Two such addresses are two machines.
fn address(commands: &[&Command]) -> Option<Ipv4Addr> {
    let mut sockets: Vec<SocketAddrV4> = Vec::new();
    for command in commands {
        let words: Vec<&str> = command.text.split_whitespace().filter(|it| *it != "-p").collect();
        sockets.extend(words.iter().filter_map(|it| it.parse::<SocketAddrV4>().ok()));
        sockets
            .extend(words.windows(2).filter_map(|two| two.join(":").parse::<SocketAddrV4>().ok()));
    }
    sockets.retain(|it| !it.ip().is_loopback());
    let pairs = sockets.windows(2).filter(|two| two[0].ip() == two[1].ip() && two[0] != two[1]);
    let mut shared = pairs.map(|two| *two[0].ip());
    shared.next().filter(|first| shared.all(|other| other == *first))
}

/// The port and process id in a server's line of `ps`.
fn process(line: &str) -> Option<(u16, u32)> {
    let (columns, title) = line.split_once("-server ")?;
    let port = title.split_whitespace().next()?.rsplit_once(':')?.1.parse().ok()?;
    // The pid follows the user name, which may also be a number, or else is the first column.
    let pid = columns.split_whitespace().take(2).filter_map(|it| it.parse().ok()).last()?;
    Some((port, pid))
}
