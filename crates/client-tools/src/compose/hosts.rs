//! The `hosts` field of `lab.json`: which services share a machine or an availability zone.
//!
//! [`read`] returns the hosts. They define which servers fail together, and do not otherwise affect
//! a run.

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::lab::LAB_FILE;
use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::files::Files;
use slotlab_common::primitives::from_json;

pub use slotlab_common::model::variables::placement::Placement;

fn is_known(placement: &Placement) -> bool {
    *placement == Placement::Known
}

/// A machine declared in the `hosts` field of `lab.json`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DeclaredHost {
    /// The host's name.
    pub name: String,
    /// Its availability zone; empty if it has none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub zone: String,
    /// The names of the services or containers that run on it.
    pub services: Vec<String>,
    /// Whether the host is a guess.
    #[serde(default, skip_serializing_if = "is_known")]
    pub placement: Placement,
    /// Whether it restarts a crashed server, as a Kubernetes worker does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub supervised: bool,
}

impl DeclaredHost {
    /// A host with these services.
    pub fn new(name: String, zone: String, services: Vec<String>) -> DeclaredHost {
        DeclaredHost { name, zone, services, placement: Placement::Known, supervised: false }
    }
}

#[derive(Deserialize)]
struct HostsField {
    hosts: Option<Vec<DeclaredHost>>,
}

/// The hosts that a project declares; None if its `lab.json` has no valid `hosts`.
pub fn read(files: &Files) -> Option<Vec<DeclaredHost>> {
    from_json::<HostsField>(files.get(LAB_FILE)?).ok()?.hosts
}

/// Returns the text of `lab.json` with `hosts` replaced; `None` if the file is not a JSON object.
pub fn write(files: &Files, hosts: &[DeclaredHost]) -> Option<String> {
    let mut lab: serde_json::Map<String, serde_json::Value> =
        from_json(files.get(LAB_FILE).unwrap_or("{}")).ok()?;
    lab.insert("hosts".into(), serde_json::to_value(hosts).ok()?);
    Some(serde_json::to_string_pretty(&lab).ok()? + "\n")
}

/// Reports a malformed list, and services that do not exist.
pub(super) fn check(files: &Files, spec: &Spec, diagnostics: &mut Diagnostics) {
    let Some(text) = files.get(LAB_FILE) else { return };
    let at = |line: usize| FilePlace::file(LAB_FILE).line(line as u32);
    match from_json::<HostsField>(text) {
        // Broken JSON has been reported with the other fields.
        Err(error) if !error.is_data() => {}
        Err(error) => diagnostics.add(
            &at(error.line()),
            DiagnosticCode::YamlBroken,
            [("text", error.to_string())],
        ),
        Ok(HostsField { hosts }) => {
            let services = hosts.into_iter().flatten().flat_map(|host| host.services);
            for name in services.filter(|name| spec.find(name).is_none()) {
                let quoted = format!("\"{name}\"");
                let line = text.lines().position(|line| line.contains(&quoted)).unwrap_or(0);
                diagnostics.add(&at(line + 1), DiagnosticCode::ServiceMissing, [("name", name)]);
            }
        }
    }
}
