//! Chooses the shortest distinct display names for a lab's servers.
//!
//! It uses the ports if they are distinct, or else the addresses of a pasted cluster. Otherwise it uses the container
//! names without the words that all of them start and end with: `three-hosts-host-1a-1` becomes `host-1a`. Such a name
//! starts with a letter, because a bare number would look like a port.

use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::order::Arrange;
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};

/// A name for each server, in the order of the list.
pub fn of(spec: &Spec, servers: &[ContainerIx]) -> Vec<String> {
    let port = |ix: &ContainerIx| match spec.container(*ix).map(|c| &c.program) {
        Some(Program::Server(server)) => server.config.port.to_string(),
        Some(Program::Cli { .. } | Program::Shell(_) | Program::Other { .. }) | None => {
            String::new()
        }
    };
    let ports: Vec<String> = servers.iter().map(port).collect();
    if are_distinct(&ports) {
        return ports;
    }
    let addresses: Option<Vec<String>> = listed_names(spec, servers, &ports)
        .or_else(|| servers.iter().map(|ix| older_pasted_name(spec, *ix)).collect());
    if let Some(addresses) = addresses.filter(|all| are_distinct(all)) {
        return addresses;
    }
    let name = |ix: &ContainerIx| spec.container(*ix).map(|c| c.name.clone()).unwrap_or_default();
    let names: Vec<String> = servers.iter().map(name).collect();
    // A server that a script started is `container:port`, also if it is the only one there.
    let bare: Vec<String> =
        names.iter().filter_map(|it| it.split(':').next()).map(str::to_owned).collect();
    shortest(if are_distinct(&bare) { &bare } else { &names })
}

/// The names during a run that began with `first`. A server that is named by its address gets its new one.
pub fn current(first: &Spec, spec: &Spec, servers: &[ContainerIx]) -> Vec<String> {
    let renamed = |name: &str, ix: ContainerIx| {
        let (old, new) = (first.address_of(ix)?, spec.address_of(ix)?);
        let port = name.strip_prefix(&old.to_string())?;
        (port.is_empty() || port.starts_with(':')).then(|| format!("{new}{port}"))
    };
    let names = of(spec, servers).into_iter().zip(servers);
    names.map(|(name, ix)| renamed(&name, *ix).unwrap_or(name)).collect()
}

/// The addresses of a cluster that was listed by IP address, with the port where several servers share one.
#[inline(never)]
fn listed_names(spec: &Spec, servers: &[ContainerIx], ports: &[String]) -> Option<Vec<String>> {
    let listed = |ix: &ContainerIx| Some(spec.container(*ix)?.listed_address()?.0.to_owned());
    servers.iter().filter_map(listed).find(|host| host.parse::<IpAddr>().is_ok())?;
    let added = |ix| spec.address_of(ix).unwrap_or(Ipv4Addr::LOCALHOST).to_string();
    let hosts: Vec<String> =
        servers.iter().map(|ix| listed(ix).unwrap_or_else(|| added(*ix))).collect();
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    hosts.iter().for_each(|host| *counts.entry(host).or_default() += 1);
    let name = |(host, port): (&String, &String)| {
        if counts[host.as_str()] == 1 { host.clone() } else { format!("{host}:{port}") }
    };
    Some(hosts.iter().zip(ports).map(name).collect())
}

/// `10.0.1.5` for the service `redis-10-0-1-5`, so that labs saved without listed addresses keep their names.
fn older_pasted_name(spec: &Spec, ix: ContainerIx) -> Option<String> {
    let address = spec.container(ix)?.service.strip_prefix("redis-")?.replace('-', ".");
    address.parse::<Ipv4Addr>().is_ok().then_some(address)
}

fn are_distinct(names: &[String]) -> bool {
    let mut sorted = names.to_vec();
    sorted.arrange(Ord::cmp);
    sorted.dedup();
    sorted.len() == names.len()
}

/// The names without the words that all of them share at the start and at the end.
fn shortest(names: &[String]) -> Vec<String> {
    let words: Vec<Vec<&str>> = names.iter().map(|name| name.split(['-', '_']).collect()).collect();
    let fewest = words.iter().map(Vec::len).min().unwrap_or(0);
    let count_shared = |nth: &dyn Fn(&[&str], usize) -> String| {
        let all_same =
            |n: &usize| words.windows(2).all(|pair| nth(&pair[0], *n) == nth(&pair[1], *n));
        (0..fewest.saturating_sub(1)).take_while(all_same).count()
    };
    let mut start = count_shared(&|words, n| words[n].to_owned());
    let end = count_shared(&|words, n| words[words.len() - 1 - n].to_owned());
    let cut = |start: usize, end: usize| -> Vec<String> {
        let middle = |words: &Vec<&str>| words[start..words.len() - end].join("-");
        words.iter().map(middle).collect()
    };
    let end = end.min(fewest.saturating_sub(start + 1));
    while 0 < start && cut(start, end).iter().any(|name| !name.starts_with(char::is_alphabetic)) {
        start -= 1;
    }
    let short = cut(start, end);
    if are_distinct(&short) { short } else { names.to_vec() }
}

#[cfg(test)]
mod tests {
    use super::shortest;

    fn check<const N: usize>(names: [&str; N], short: [&str; N]) {
        assert_eq!(shortest(&names.map(str::to_owned)), short);
    }

    #[test]
    fn a_name_says_only_what_tells_servers_apart() {
        check(
            ["three-hosts-host-1a-1", "three-hosts-host-1b-1", "three-hosts-host-2a-1"],
            ["host-1a", "host-1b", "host-2a"],
        );
        check(["app-redis-node-1", "app-redis-node-2"], ["node-1", "node-2"]);
        check(["redis-master-1", "redis-replica-1"], ["master", "replica"]);
        check(["lab_alpha_1", "lab_beta_1"], ["alpha", "beta"]);
    }

    #[test]
    fn names_without_a_shared_word_stay() {
        check(["alpha", "beta"], ["alpha", "beta"]);
        check(["alone"], ["alone"]);
    }
}
