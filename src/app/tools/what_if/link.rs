//! Builds the URL options and result links of "What if". They contain no script, no password and no truncated option.

use super::options::Options;
use crate::app::address::query;
use crate::compose::Files;
use crate::protocol::page::Topic;
use crate::timeline::link::LONGEST_LINK;
use crate::what_if::{Cluster, Secrets, parse_directives, record_idle, replace_in_directives};

/// Web servers commonly refuse a request line of 8 KB.
const MAX_QUERY_BYTES: usize = 4000;
/// The option that lists those which an address leaves out.
pub(super) const OMITTED: &str = "omitted";

/// The open tool's options for an address, and the names of those that are left out.
pub(super) fn shareable(options: &Options) -> (Options, Vec<&'static str>) {
    let (mut shared, mut omitted) = (options.relevant(), Vec::new());
    shared.set("conf", &replace_in_directives(options.get("conf")));
    if !shared.get("values").is_empty() && has_password(shared.setting(), shared.get("values")) {
        shared.set("values", "");
        omitted.push("values");
    }
    while MAX_QUERY_BYTES < query(&shared.pairs()).len() {
        let longest = shared.pairs().into_iter().max_by_key(|(_, value)| value.len());
        let Some((name, _)) = longest else { break };
        shared.set(name, "");
        omitted.push(name);
    }
    let all = [shared.list(OMITTED), omitted.clone()].concat().join(",");
    shared.set(OMITTED, &all);
    (shared, omitted)
}

fn has_password(name: &str, value: &str) -> bool {
    let line = format!("{name} {value}");
    replace_in_directives(&line) != line
}

/// Whether a link to the whole run would hold a password of the cluster or of its files.
pub(super) fn lab_has_password(cluster: &Cluster, files: &Files) -> bool {
    let secrets = Secrets::of(cluster);
    secrets.cluster(cluster) != *cluster || files.iter().any(|(_, it)| secrets.replace(it) != it)
}

/// A link, from its `?` on, to a copy of the cluster with placeholders for its passwords. None if it is too long,
/// or the directives are invalid.
pub(super) fn without_passwords(mut cluster: Cluster, options: &Options) -> Option<String> {
    // Assumed passwords go into the copy, so that only equal passwords get equal placeholders.
    let (mut secret, mut conf) = (Vec::new(), String::new());
    for (name, value) in parse_directives(options.get("conf")) {
        if has_password(name, value) {
            secret.push((name.to_owned(), value.to_owned()));
        } else {
            conf.extend([name, " ", value, "\n"]);
        }
    }
    cluster.assume_all(&secret).ok()?;
    let mut options = options.clone();
    options.set("conf", &conf);
    let mut pairs = vec![("topic", Topic::WhatIf.name().to_owned())];
    pairs.extend(shareable(&options).0.pairs());
    let run = record_idle(&cluster).to_short_link();
    (run.len() <= LONGEST_LINK).then(|| format!("?{}{run}", query(&pairs)))
}
