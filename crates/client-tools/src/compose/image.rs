//! Derives the Redis or Valkey version from an image name, and checks RDB compatibility between versions.

use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::image_contents::split;
use super::model::fields::LocatedText;
use super::server_choice::ServerChoice;
use slotlab_common::model::Profile;

/// The release whose directives a server accepts. The server's behaviour always follows its profile.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum ServerVersion {
    /// Redis 7.0 or older.
    #[default]
    Redis70,
    Redis72,
    Redis74,
    Redis8,
    Valkey,
    /// The image name gives no version, as when a Dockerfile installs Redis, so any version is possible.
    Unknown,
}

impl ServerVersion {
    /// The version in the image of this name. A tag that names no minor version means the newest.
    pub(super) fn of(image: &str) -> ServerVersion {
        let (path, tag) = split(image);
        let name = path.rsplit('/').next().unwrap_or(path);
        if name.starts_with("valkey") {
            return ServerVersion::Valkey;
        }
        if !name.starts_with("redis") {
            return ServerVersion::Unknown;
        }
        let mut numbers = version(tag).unwrap_or_default().split('.').map(str::parse::<u32>);
        match (numbers.next(), numbers.next()) {
            (Some(Ok(..7)), _) | (Some(Ok(7)), Some(Ok(0))) => ServerVersion::Redis70,
            (Some(Ok(7)), Some(Ok(1 | 2))) => ServerVersion::Redis72,
            (Some(Ok(7)), _) => ServerVersion::Redis74,
            _ => ServerVersion::Redis8,
        }
    }

    /// Whether it accepts what `other` introduced. Valkey has the directives of Redis 7.4, not those of Redis 8.
    pub(super) fn includes(self, other: ServerVersion) -> bool {
        other <= self && (self, other) != (ServerVersion::Valkey, ServerVersion::Redis8)
    }
}

/// Reports an image whose tag is unpinned or differs from the simulated version.
pub(super) fn check_tag(
    text: &LocatedText,
    choice: Option<ServerChoice>,
    diagnostics: &mut Diagnostics,
) {
    let profile = ServerChoice::profile(choice, &text.value);
    let arg = || {
        [
            ("image", super::env::shorten(&text.value)),
            ("version", profile.to_string()),
            ("exact", profile.image().to_owned()),
        ]
    };
    let (path, tag) = split(&text.value);
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_redis = ["redis", "valkey", "keydb"].iter().any(|base| name.starts_with(base));
    if !is_redis || !super::image_contents::of(&text.value).has_redis {
        return;
    }
    match version(tag) {
        None => diagnostics.add_once(&text.at, DiagnosticCode::ImageLatest, arg()),
        Some(_) if profile.is_named_by(&text.value) => {}
        Some(_) => diagnostics.add_once(&text.at, DiagnosticCode::ImageOther, arg()),
    }
}

/// The version in a tag such as `7.0.15-alpine`; none for `latest`, `alpine` and the like.
fn version(tag: &str) -> Option<&str> {
    let version = tag.split_once('-').map_or(tag, |(version, _)| version);
    version.starts_with(|c: char| c.is_ascii_digit()).then_some(version)
}

/// Whether two servers, each with its image and simulated version, read each other's snapshots as the real ones do.
pub fn is_compatibility_simulated(one: (&str, Profile), other: (&str, Profile)) -> bool {
    let can_read = |reader: &str, writer: &str| {
        let (reader_rdb, writer_rdb) = (rdb_version(reader)?, rdb_version(writer)?);
        Some(
            writer_rdb == reader_rdb
                || writer_rdb <= if reader_rdb == VALKEY_9_RDB { VALKEY_8_RDB } else { reader_rdb },
        )
    };
    [(one, other), (other, one)].into_iter().all(|(reader, writer)| {
        let real = can_read(reader.0, writer.0);
        real.is_none() || real == can_read(reader.1.image(), writer.1.image())
    })
}

/// The last RDB version that Redis and Valkey share.
const VALKEY_8_RDB: u16 = 11;
const VALKEY_9_RDB: u16 = 80;

/// The RDB version that the release in an image writes. A missing number in the tag means the newest.
fn rdb_version(image: &str) -> Option<u16> {
    let is_valkey = Profile::of_image(image)? == Profile::Valkey91;
    let mut numbers = version(split(image).1).unwrap_or_default().split('.');
    let mut next = || numbers.next().and_then(|it| it.parse().ok()).unwrap_or(u32::MAX);
    Some(match (next(), next()) {
        (..=8, _) if is_valkey => VALKEY_8_RDB,
        _ if is_valkey => VALKEY_9_RDB,
        (..=3, _) => 7,
        (4, _) => 8,
        (5 | 6, _) => 9,
        (7, 0) => 10,
        (7, 1 | 2) => 11,
        (7, _) | (8, ..=4) => 12,
        (8, 5 | 6) => 13,
        _ => 14,
    })
}
