//! Parses a service's `ports:`, such as `8001:7001`, `127.0.0.1:8001:7001/tcp`, `7001-7006:7001-7006`, and the long
//! syntax.

use super::fields::{LocatedText, field, text};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::env::shorten;
use crate::compose::yaml::{YamlKind, YamlValue};
use slotlab_common::model::spec::Publish;
use std::net::Ipv4Addr;

/// A published port with its source position. A host port of 0 means that Docker assigns one when the container starts.
#[derive(Clone, Debug)]
pub(in crate::compose) struct PublishedPort {
    pub(in crate::compose) at: FilePlace,
    pub(in crate::compose) publish: Publish,
    /// With `7001-7006:6379`, the last port of the host that a container may take.
    pub(in crate::compose) last_host_port: u16,
}

/// The maximum number of published ports of a service.
const MAX_PORTS: usize = 8192;

/// Reads the list under `ports:`.
pub(super) fn read(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<PublishedPort> {
    let YamlKind::List(items) = &value.kind else {
        super::fields::report_wrong_type(&value.at, "ports", "list", diagnostics);
        return Vec::new();
    };
    let (mut ports, mut seen) = (Vec::new(), std::collections::BTreeSet::new());
    for item in items.iter() {
        let range = if item.map().is_some() {
            parse_long(item, diagnostics)
        } else {
            text(item, "ports", diagnostics).map(|text| parse_short(&text))
        };
        match range {
            Some(Some(range)) if range.udp => {}
            Some(Some(range))
                if ports.len() + usize::from(range.container.1 - range.container.0) < MAX_PORTS =>
            {
                let new = range.each(&item.at).into_iter();
                ports.extend(new.filter(|port| {
                    port.publish.host_port == 0
                        || seen.insert((
                            port.publish.host_ip,
                            port.publish.host_port,
                            port.publish.container_port,
                        ))
                }));
            }
            Some(Some(_)) => diagnostics.add_limit(&item.at, "ports", MAX_PORTS),
            Some(None) => {
                let text = item.text().map(shorten).unwrap_or_default();
                diagnostics.add(&item.at, DiagnosticCode::PortInvalid, [("text", text)]);
            }
            None => {}
        }
    }
    ports
}

/// A mapping of port ranges, each given as its first and last port.
struct Range {
    host_ip: Ipv4Addr,
    host: Option<(u16, u16)>,
    container: (u16, u16),
    udp: bool,
}

impl Range {
    fn each(&self, at: &FilePlace) -> Vec<PublishedPort> {
        let (first, last) = self.container;
        (first..=last)
            .map(|container_port| {
                let (host, last_host) = self.host.unwrap_or((0, 0));
                let host_port =
                    if host == 0 { 0 } else { host.saturating_add(container_port - first) };
                let publish = Publish { host_ip: self.host_ip, host_port, container_port };
                let last_host_port = if first == last { last_host } else { host_port };
                PublishedPort { at: at.clone(), publish, last_host_port }
            })
            .collect()
    }
}

fn parse_short(text: &LocatedText) -> Option<Range> {
    let (body, protocol) = text.value.split_once('/').unwrap_or((&text.value, "tcp"));
    let (head, container) = body.rsplit_once(':').unwrap_or(("", body));
    let (ip, host) = match head.rsplit_once(':') {
        Some((ip, host)) => (ip, host),
        None if head.contains('.') => (head, ""),
        None => ("", head),
    };
    let host = if host.is_empty() || host == "0" { None } else { Some(range(host)?) };
    let container = range(container)?;
    let sizes_match =
        container.0 == container.1 || host.is_none_or(|(a, b)| b - a == container.1 - container.0);
    let protocol = protocol.to_lowercase();
    let is_known_protocol = matches!(protocol.as_str(), "tcp" | "udp" | "sctp");
    (sizes_match && is_known_protocol).then_some(Range {
        host_ip: host_ip(ip)?,
        host,
        container,
        udp: protocol != "tcp",
    })
}

/// The host's address. IPv6 is not simulated, so its loopback and its wildcard count as those of IPv4.
fn host_ip(text: &str) -> Option<Ipv4Addr> {
    match text.trim_matches(['[', ']']) {
        "" | "::" => Some(Ipv4Addr::UNSPECIFIED),
        "::1" => Some(Ipv4Addr::LOCALHOST),
        ip => ip.parse().ok(),
    }
}

/// A key that is equal for two entries that publish the same ports, in either syntax.
pub(in crate::compose) fn identity(item: &YamlValue) -> Option<String> {
    let discarded = &mut Diagnostics::default();
    let range = if item.map().is_some() {
        parse_long(item, discarded)?
    } else {
        parse_short(&text(item, "ports", discarded)?)
    }?;
    Some(format!("{} {:?} {:?} {}", range.host_ip, range.host, range.container, range.udp))
}

/// Parses the long syntax: `target:`, `published:`, `host_ip:`, `protocol:`. A field of the wrong type is reported at
/// its own position.
fn parse_long(value: &YamlValue, diagnostics: &mut Diagnostics) -> Option<Option<Range>> {
    let mut part = |key: &str| field(value, key, diagnostics).map(|text| text.value);
    let (target, published) = (part("target"), part("published"));
    let (ip, protocol) = (part("host_ip"), part("protocol"));
    let parse = || {
        let container = range(&target?)?;
        let host = match published.filter(|text| !text.is_empty() && text != "0") {
            Some(text) => Some(range(&text)?),
            None => None,
        };
        let host_ip = host_ip(&ip.unwrap_or_default())?;
        Some(Range { host_ip, host, container, udp: protocol.as_deref() == Some("udp") })
    };
    Some(parse())
}

/// `7001` or `7001-7006`.
fn range(text: &str) -> Option<(u16, u16)> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let (first, last): (u16, u16) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
    (0 < first && first <= last).then_some((first, last))
}
