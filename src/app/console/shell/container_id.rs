//! The ids of containers.

use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use sha1::{Digest, Sha1};

/// A container's id, of which Docker shows twelve digits.
pub fn id(spec: &Spec, ix: ContainerIx) -> String {
    let name = spec.container(ix).map(|own| own.name.as_str()).unwrap_or_default();
    let digest = Sha1::digest(format!("{}/{name}", spec.project));
    digest.iter().take(6).map(|byte| format!("{byte:02x}")).collect()
}
