//! Images: which version of Redis they bring.

use super::contents::split;
use super::model::fields::PlacedText;
use super::remark::{Code, Remarks};

/// The version whose behaviour is simulated.
const BASELINE: &str = "7.0.15";

/// Remarks on what differs between the image `text` and the baseline.
pub(super) fn read(text: &PlacedText, remarks: &mut Remarks) {
    let arg = || [("image", super::env::shorten(&text.value))];
    let (path, tag) = split(&text.value);
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_redis = ["redis", "valkey", "keydb"].iter().any(|base| name.starts_with(base));
    if !is_redis || !super::contents::of(&text.value).has_redis {
        return;
    }
    match version(tag) {
        None => remarks.add_once(&text.at, Code::ImageLatest, arg()),
        Some(tag) if name.starts_with("redis") && covers(tag) => {}
        Some(_) => remarks.add_once(&text.at, Code::ImageOther, arg()),
    }
}

/// The version in a tag such as `7.0.15-alpine`; none for `latest`, `alpine` and the like.
fn version(tag: &str) -> Option<&str> {
    let version = tag.split_once('-').map_or(tag, |(version, _)| version);
    version.starts_with(|c: char| c.is_ascii_digit()).then_some(version)
}

/// Whether the tag may well mean the baseline: `7.0`, `7.0.15`.
fn covers(version: &str) -> bool {
    version == BASELINE || version == "7.0"
}
