//! `kubectl get nodes` with a `ZONE` column or with labels: the availability zone of each worker node.

use std::collections::BTreeMap;
use std::net::IpAddr;

/// Reads the zones by the name and the addresses of each worker, and empties those rows.
pub(super) fn take(lines: &mut [&str]) -> BTreeMap<String, String> {
    let (mut zones, mut header) = (BTreeMap::new(), Vec::new());
    for line in lines {
        let fields: Vec<&str> = line.split_whitespace().collect();
        if matches!(fields.first(), Some(&("NAME" | "NODE")))
            && fields.contains(&"ZONE")
            && !fields.contains(&"READY")
        {
            (header, *line) = (fields, "");
        } else if let Some(zone) = zone(&header, &fields) {
            let addresses = fields.iter().filter(|it| it.parse::<IpAddr>().is_ok());
            zones.extend(
                addresses.chain(fields.first()).map(|it| ((*it).to_owned(), zone.to_owned())),
            );
            *line = "";
        } else if !has_status(&fields) {
            header.clear();
        }
    }
    zones
}

fn has_status(fields: &[&str]) -> bool {
    fields.get(1).is_some_and(|it| it.starts_with("Ready") || it.starts_with("NotReady"))
}

fn zone<'a>(header: &[&str], fields: &[&'a str]) -> Option<&'a str> {
    let is_name = |it: &str| it.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    let is_custom = header.len() == fields.len() && fields.iter().all(|it| is_name(it));
    if !has_status(fields) && !is_custom || fields.len() < header.len() {
        return None;
    }
    // Columns are counted from the end, since OS-IMAGE has spaces.
    let zone = match header.iter().rev().position(|it| *it == "ZONE") {
        Some(column) => fields[fields.len() - 1 - column],
        None => fields.last()?.split_once("kubernetes.io/zone=")?.1.split(',').next()?,
    };
    is_name(zone).then_some(zone)
}
