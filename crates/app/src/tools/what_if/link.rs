//! Builds the URL options of "What if". They contain no script, no password and no truncated option.

use super::options::Options;
use crate::address::query;
use slotlab_what_if::redact::Secrets;

/// Web servers commonly refuse a request line of 8 KB.
const MAX_QUERY_BYTES: usize = 4000;
/// The option that lists those which an address leaves out.
pub(super) const OMITTED: &str = "omitted";

/// The open tool's options for an address, and the names of those that are left out. Passwords get the placeholders
/// that they have in `secrets`.
pub(super) fn shareable(options: &Options, secrets: &Secrets) -> (Options, Vec<&'static str>) {
    let (mut shared, mut omitted) = (options.relevant(), Vec::new());
    shared.set("conf", &secrets.replace_in_directives(options.get("conf")));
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
    Secrets::default().replace_in_directives(&line) != line
}
