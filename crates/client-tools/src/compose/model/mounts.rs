//! Parses the mounts of a service: `volumes:`, `configs:`, `secrets:` and `tmpfs:`.

use super::fields::{LocatedText, field, text, texts};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::yaml::{YamlKind, YamlValue};

/// One mount.
#[derive(Clone, Debug)]
pub(in crate::compose) struct Mount {
    pub(in crate::compose) at: FilePlace,
    /// The source of the mount.
    pub(in crate::compose) source: MountSource,
    /// The mount point, as an absolute path in the container.
    pub(in crate::compose) target: String,
    pub(in crate::compose) is_read_only: bool,
    /// Whether it is a named volume that has files from outside the project.
    pub(in crate::compose) is_external: bool,
}

/// The source of a mount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::compose) enum MountSource {
    /// A file or folder of the host, as written.
    Host(String),
    /// A named volume, shared by all containers that mount it.
    Volume(String),
    /// An anonymous volume of this container.
    Anonymous,
    /// Memory, which is emptied when the container stops.
    Tmpfs,
    /// An entry of the top-level `configs:`.
    Config(String),
}

/// `volumes:` of a service.
pub(super) fn volumes(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<Mount> {
    items(value, "volumes", diagnostics)
        .into_iter()
        .filter_map(|item| match item.map() {
            Some(_) => long_volume(item, diagnostics),
            None => text(item, "volumes", diagnostics).map(|text| short_volume(&text)),
        })
        .collect()
}

/// `configs:` or `secrets:` of a service.
pub(super) fn configs(
    value: &YamlValue,
    section: &str,
    diagnostics: &mut Diagnostics,
) -> Vec<Mount> {
    let folder = if section == "secrets" { "/run/secrets" } else { "" };
    items(value, section, diagnostics)
        .into_iter()
        .filter_map(|item| {
            let name = match item.map() {
                Some(_) => field(item, "source", diagnostics)?,
                None => text(item, section, diagnostics)?,
            };
            let target = field(item, "target", diagnostics)
                .map_or_else(|| name.value.clone(), |text| text.value);
            let target =
                if target.starts_with('/') { target } else { format!("{folder}/{target}") };
            let source = MountSource::Config(format!("{section}/{}", name.value));
            Some(Mount {
                at: item.at.clone(),
                source,
                target,
                is_read_only: false,
                is_external: false,
            })
        })
        .collect()
}

/// `tmpfs:` of a service: memory of this container only.
pub(super) fn tmpfs(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<Mount> {
    texts(value, "tmpfs", diagnostics)
        .into_iter()
        .map(|LocatedText { value, at }| {
            let target = value.split(':').next().unwrap_or_default().to_owned();
            Mount {
                at,
                source: MountSource::Tmpfs,
                target,
                is_read_only: false,
                is_external: false,
            }
        })
        .collect()
}

fn items<'a>(value: &'a YamlValue, key: &str, diagnostics: &mut Diagnostics) -> Vec<&'a YamlValue> {
    match &value.kind {
        YamlKind::List(items) => items.iter().collect(),
        YamlKind::Null => Vec::new(),
        YamlKind::Scalar(_) | YamlKind::Map(_) => {
            super::fields::report_wrong_type(&value.at, key, "list", diagnostics);
            Vec::new()
        }
    }
}

fn short_volume(text: &LocatedText) -> Mount {
    let (source, target) = split_volume(&text.value);
    let mode = text.value.rsplit(':').next().unwrap_or_default();
    let is_read_only = mode.split(',').any(|it| it == "ro");
    Mount {
        at: text.at.clone(),
        source: source_of(source),
        target: target.into(),
        is_read_only,
        is_external: false,
    }
}

/// The mount point of a volume in short syntax.
pub(in crate::compose) fn target(text: &str) -> &str {
    split_volume(text).1
}

/// Splits `source:target[:mode]`, or `target` alone, into source and target. A drive letter (`C:\x:/y`) is part of the
/// source.
pub(in crate::compose) fn split_volume(text: &str) -> (&str, &str) {
    let drive = match text.as_bytes() {
        [letter, b':', b'\\' | b'/', ..] if letter.is_ascii_alphabetic() => 2,
        _ => 0,
    };
    match text[drive..].split_once(':') {
        None => ("", text),
        Some((source, rest)) => {
            let target = rest.split_once(':').map_or(rest, |(target, _)| target);
            (&text[..drive + source.len()], target)
        }
    }
}

/// Whether the source of a volume is a path of the host, not a volume's name.
pub(in crate::compose) fn is_path(source: &str) -> bool {
    source.starts_with(['.', '/', '~']) || source.contains(['\\', ':'])
}

fn source_of(text: &str) -> MountSource {
    match text {
        "" => MountSource::Anonymous,
        _ if is_path(text) => MountSource::Host(text.into()),
        name => MountSource::Volume(name.into()),
    }
}

fn long_volume(item: &YamlValue, diagnostics: &mut Diagnostics) -> Option<Mount> {
    let target = field(item, "target", diagnostics)?.value;
    let kind = field(item, "type", diagnostics).map(|text| text.value);
    let source = field(item, "source", diagnostics).map(|text| text.value);
    let source = match (kind.as_deref(), source) {
        (Some("bind"), Some(path)) => MountSource::Host(path),
        (Some("volume"), Some(name)) => MountSource::Volume(name),
        (Some("tmpfs"), _) => MountSource::Tmpfs,
        (None, Some(text)) => source_of(&text),
        (Some(_), Some(_)) | (_, None) => MountSource::Anonymous,
    };
    let is_read_only = field(item, "read_only", diagnostics).is_some_and(|it| it.value == "true");
    Some(Mount { at: item.at.clone(), source, target, is_read_only, is_external: false })
}
