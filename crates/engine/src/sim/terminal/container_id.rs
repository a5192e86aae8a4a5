//! Docker's ids, derived from names so that every replay shows the same.

use sha1::{Digest, Sha1};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;

/// An id of 64 hexadecimal digits.
pub(super) fn long_id(project: &str, name: &str) -> String {
    let first = Sha1::digest(format!("{project}/{name}"));
    base16ct::lower::encode_string(&[&first[..], &Sha1::digest(first)[..12]].concat())
}

pub(super) fn container_id(spec: &Spec, ix: ContainerIx) -> String {
    long_id(&spec.project, spec.container(ix).map_or("", |container| &container.name))
}

/// A container's id, of which Docker shows twelve digits.
pub fn id(spec: &Spec, ix: ContainerIx) -> String {
    container_id(spec, ix)[..12].to_owned()
}
