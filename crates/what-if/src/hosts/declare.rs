//! Applies the options `--host NAME=NODE,NODE` and `--zone NAME=HOST,HOST`, with which the user states where servers
//! run.

use super::{Host, Placement};
use crate::server_names;
use slotlab_client_tools::paste::list;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Server};
use slotlab_common::primitives::order::Arrange;
use std::collections::BTreeMap;

/// One `--host` or `--zone`.
struct Flag<'a> {
    typed: String,
    name: &'a str,
    members: Vec<&'a str>,
    lang: Lang,
}

impl<'a> Flag<'a> {
    fn parse(option: &str, form: &str, value: &'a str, lang: Lang) -> Result<Flag<'a>, String> {
        let (name, members) = value.split_once('=').unwrap_or_default();
        let members = members.split(',').map(str::trim).collect();
        let flag = Flag { typed: format!("{option} {value}"), name: name.trim(), members, lang };
        if flag.name.is_empty()
            || flag.name.contains(char::is_control)
            || flag.members.contains(&"")
        {
            return Err(flag.error("declare-form", form, Vec::new()));
        }
        Ok(flag)
    }

    fn error(&self, id: &str, name: &str, names: Vec<String>) -> String {
        let args: [(&str, Arg); 2] = [("name", name.into()), ("names", list(names).into())];
        format!("{}: {}", self.typed, text(self.lang, id, &args))
    }
}

impl Host {
    /// Applies the values of `--host` and `--zone`. A `--host` with the name of an existing host adds to it.
    ///
    /// # Errors
    /// A sentence that names the flag: for an unknown or ambiguous name, a node on two hosts, or a host in two zones.
    pub fn declare(
        mut hosts: Vec<Host>,
        spec: &Spec,
        host_flags: &[String],
        zone_flags: &[String],
        lang: Lang,
    ) -> Result<Vec<Host>, String> {
        let zones = zone_flags.iter().map(|it| Flag::parse("--zone", "NAME=HOST,HOST", it, lang));
        let zones = zones.collect::<Result<Vec<Flag<'_>>, String>>()?;
        let (before, mut declared) = (hosts.clone(), BTreeMap::new());
        for value in host_flags {
            let flag = Flag::parse("--host", "NAME=NODE,NODE", value, lang)?;
            let has_zone = zones.iter().any(|zone| zone.members.contains(&flag.name));
            for member in &flag.members {
                for ix in servers_named(&before, spec, &flag, member)? {
                    if let Some(other) =
                        declared.insert(ix, flag.name).filter(|it| *it != flag.name)
                    {
                        return Err(flag.error("declare-two-hosts", member, vec![other.into()]));
                    }
                    let old_zone = zone_of(&before, ix).filter(|_| !has_zone);
                    let host = move_server(&mut hosts, ix, flag.name);
                    old_zone.map_or(Ok(()), |zone| inherit_zone(host, zone, &flag))?;
                }
            }
        }
        hosts.retain(|host| !host.servers.is_empty());
        assign_zones(&mut hosts, &zones)?;
        Ok(hosts)
    }
}

/// Moves a server to the host of this name, which is added if necessary, and marks that host's placement as known.
pub fn move_server<'a>(hosts: &'a mut Vec<Host>, ix: ContainerIx, name: &str) -> &'a mut Host {
    hosts.iter_mut().for_each(|host| host.servers.retain(|other| *other != ix));
    let at = hosts.iter().position(|host| host.name == name).unwrap_or(hosts.len());
    if at == hosts.len() {
        hosts.push(Host::new(name.into(), Vec::new()));
    }
    let host = &mut hosts[at];
    host.servers.push(ix);
    host.servers.arrange(Ord::cmp);
    host.placement = Placement::Known;
    host
}

fn zone_of(hosts: &[Host], ix: ContainerIx) -> Option<&str> {
    let host = hosts.iter().find(|host| host.servers.contains(&ix))?;
    Some(host.zone.as_str()).filter(|zone| !zone.is_empty())
}

fn inherit_zone(host: &mut Host, zone: &str, flag: &Flag<'_>) -> Result<(), String> {
    if !host.zone.is_empty() && host.zone != zone {
        return Err(flag.error(
            "declare-two-zones",
            &host.name,
            vec![host.zone.clone(), zone.into()],
        ));
    }
    zone.clone_into(&mut host.zone);
    Ok(())
}

fn servers_named(
    hosts: &[Host],
    spec: &Spec,
    flag: &Flag<'_>,
    name: &str,
) -> Result<Vec<ContainerIx>, String> {
    if let Some(host) = hosts.iter().find(|host| host.name == name) {
        return Ok(host.servers.clone());
    }
    let all: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
    let display_names = server_names::of(spec, &all);
    let named = spec.servers().zip(&display_names);
    let found = named.filter(|((ix, server), display_names)| {
        *display_names == name || has_name(spec, *ix, server, name)
    });
    let (found, names): (Vec<ContainerIx>, Vec<String>) =
        found.map(|((ix, _), display_names)| (ix, display_names.clone())).unzip();
    match found.len() {
        0 => Err(flag.error("declare-no-node", name, display_names)),
        2.. if name.parse::<u16>().is_ok() => Err(flag.error("declare-ambiguous", name, names)),
        _ => Ok(found),
    }
}

fn has_name(spec: &Spec, ix: ContainerIx, server: &Server, name: &str) -> bool {
    let Some(container) = spec.container(ix) else { return false };
    let config = &server.config;
    let mut names = vec![container.service.clone(), container.name.clone()];
    names.extend(container.parent.and_then(|outer| Some(spec.container(outer)?.name.clone())));
    names.extend(config.get("cluster-announce-hostname"));
    match container.listed_address() {
        Some((host, _)) => names.push(host.into()),
        None => {
            names.push(spec.address_of(ix).map_or("127.0.0.1".into(), |ip| ip.to_string()));
            names.extend(config.announce_ip.iter().map(ToString::to_string));
            names.extend(config.bind_source_addr.map(|ip| ip.to_string()));
        }
    }
    let is_host = |text: &str| !text.is_empty() && names.iter().any(|known| known == text);
    let is_port = |text: &str| {
        text.parse()
            .is_ok_and(|port: u16| port != 0 && [config.port, config.announce_port].contains(&port))
    };
    is_host(name)
        || is_port(name)
        || name.rsplit_once(':').is_some_and(|it| is_host(it.0) && is_port(it.1))
}

fn assign_zones(hosts: &mut [Host], flags: &[Flag<'_>]) -> Result<(), String> {
    let mut declared = BTreeMap::new();
    for flag in flags {
        for &name in &flag.members {
            let Some(host) = hosts.iter_mut().find(|host| host.name == name) else {
                let known = hosts.iter().map(|host| host.name.clone()).collect();
                return Err(flag.error("declare-no-host", name, known));
            };
            if let Some(other) = declared.insert(name, flag.name).filter(|it| *it != flag.name) {
                return Err(flag.error(
                    "declare-two-zones",
                    name,
                    vec![other.into(), flag.name.into()],
                ));
            }
            flag.name.clone_into(&mut host.zone);
        }
    }
    Ok(())
}
