//! Serializes a recording as JSON for a file, or as compressed JSON in the fragment of a share link.
//!
//! A link is `#run=1.` followed by the JSON, compressed with zlib and encoded as base64url. The fragment is never sent
//! to a server, and zlib's checksum detects a damaged link. The caller adds the page's URL. The number is the link's
//! version. In version 2, `"lab": [name, revision]` replaces the spec of a built-in lab. In version 3, `"switched"`
//! replaces the spec and files of a built-in lab on another server version.
//!
//! The JSON has its own `"version"`, which is 1 when absent. [`RECORDING_VERSION`] lists the later ones.
//!
//! Invariant: for any text, reading returns a recording that has passed [`Recording::check`], or a [`RecordingError`].
//! Its cost is bounded by [`MAX_JSON_BYTES`] and [`MAX_ACTIONS`].

use crate::cli::pins::CreatePins;
use crate::client::ClientConfig;
use crate::compose::server_choice::has_later_version;
use crate::recording::check::MAX_ACTIONS;
use crate::recording::revisions::SwitchedLab;
use crate::recording::{Recording, RecordingContext, revisions};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, SeqAccess, Visitor};
use slotlab_common::model::Spec;
use slotlab_common::model::action::Action;
use slotlab_common::model::application::ClientChoice;
pub use slotlab_common::model::history::{MAX_JSON_BYTES, URL_PREFIX};
use slotlab_common::model::recording_error::RecordingError;
use slotlab_common::model::stored::RECORDING_VERSION;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::Seed;
use std::fmt;

/// The maximum length of a link worth sharing, in characters. Two fit into a GitHub issue (65,536) with some text, and
/// browsers still show such a URL. Longer runs are shared as files.
pub const MAX_LINK_LEN: usize = 32_000;
/// Some chats refuse longer messages: Discord's limit, in characters.
pub const MAX_CHAT_LINK: usize = 2_000;
/// The newest version of run links that this build reads.
pub const LINK_VERSION: u32 = 3;
/// The zlib compression level, out of 10. Higher levels take longer and save less than 1%.
const COMPRESSION_LEVEL: u8 = 7;

impl Recording {
    /// Serializes it as the JSON of a recording file.
    pub fn to_json(&self) -> String {
        let json = serde_json::to_string(self).unwrap_or_default();
        let spec_version =
            if self.spec.containers.iter().any(|it| ListedServer::of(it).link.is_some()) {
                8
            } else if CreatePins::of(&self.spec) != CreatePins::default() {
                5
            } else if has_later_version(&self.spec) {
                3
            } else {
                1
            };
        let action_versions = self.actions.iter().map(|(_, action)| recording_version(action));
        let version = action_versions.fold(spec_version, u32::max);
        match json.strip_suffix('}') {
            Some(fields) if 1 < version => format!(r#"{fields},"version":{version}}}"#),
            _ => json,
        }
    }
    /// The URL fragment of a version 1 link, including the `#`. It contains the whole spec.
    pub fn to_link(&self) -> String {
        format!("{URL_PREFIX}{}", pack(&self.to_json()))
    }
    /// The link to share: version 2 or 3 for a built-in lab, else [`Recording::to_link`].
    pub fn to_short_link(&self) -> String {
        let built_in = || {
            let (name, revision) = revisions::identify(&self.spec)?;
            self.link_without_spec(2, &format!(r#""lab":["{name}",{revision}]"#))
        };
        self.switched_link().or_else(built_in).unwrap_or_else(|| self.to_link())
    }
    fn switched_link(&self) -> Option<String> {
        let run_context = self.context.as_ref().filter(|it| !it.files.is_empty())?;
        let lab =
            serde_json::to_string(&SwitchedLab::identify(&self.spec, &run_context.files)?).ok()?;
        let mut short = self.clone();
        short.context.as_mut()?.files = crate::compose::Files::new();
        short.link_without_spec(3, &format!(r#""switched":{lab}"#))
    }
    /// A link in which the JSON field `replacement` takes the place of the spec.
    fn link_without_spec(&self, version: u32, replacement: &str) -> Option<String> {
        let start = format!(r#"{{"spec":{}"#, serde_json::to_string(&self.spec).ok()?);
        let json = format!("{{{replacement}{}", self.to_json().strip_prefix(&start)?);
        Some(format!("{URL_PREFIX}{}", pack_version(version, &json)))
    }

    /// Parses and validates a link (the URL, or its end from `#run=` on) or the contents of a file.
    pub fn read(text: &str) -> Result<Recording, RecordingError> {
        if MAX_JSON_BYTES < text.len() {
            return Err(RecordingError::TooLarge { max: MAX_JSON_BYTES });
        }
        let text = text.trim_start_matches('\u{feff}').trim();
        let recording = match text.find(URL_PREFIX) {
            _ if text.starts_with('{') => from_json(text.as_bytes())?,
            Some(at) => {
                from_json(&unpack_version(&text[at + URL_PREFIX.len()..], LINK_VERSION)?.1)?
            }
            None => return Err(RecordingError::NotARun),
        };
        recording.check()?;
        Ok(recording)
    }
}

/// The first version of recordings whose readers simulate the action as this build does.
fn recording_version(action: &Action) -> u32 {
    match action {
        Action::StartApplication { spec, .. } if let ClientChoice::Library(_) = spec.client => {
            ClientConfig::of(spec).recording_version()
        }
        _ => action.format_version(),
    }
}

/// JSON as compressed base64url, in version 1 of whichever format it is.
pub fn pack(json: &str) -> String {
    pack_version(1, json)
}

/// The JSON in a link of version 1, after its URL prefix.
pub fn unpack(text: &str) -> Result<Vec<u8>, RecordingError> {
    unpack_version(text, 1).map(|(_, json)| json)
}

/// JSON as compressed base64url, after the version of its format.
pub fn pack_version(version: u32, json: &str) -> String {
    let packed = compress_to_vec_zlib(json.as_bytes(), COMPRESSION_LEVEL);
    format!("{version}.{}", BASE64_URL_SAFE_NO_PAD.encode(packed))
}

/// The version and the JSON in a link, after its mark, if the version is from 1 to `newest`.
pub fn unpack_version(text: &str, newest: u32) -> Result<(u32, Vec<u8>), RecordingError> {
    let (version, packed) = split_version(text).ok_or(RecordingError::Damaged)?;
    if newest < version {
        return Err(RecordingError::NewerVersion { version: version.to_string() });
    }
    Ok((version, unpack_lines(packed)?))
}

/// The version before a packed text, and what follows it; None if the text does not begin with one.
pub fn split_version(text: &str) -> Option<(u32, &str)> {
    let (digits, packed) = text.split_once('.')?;
    let is_number = (1..6).contains(&digits.len()) && digits.bytes().all(|b| b.is_ascii_digit());
    Some((digits.parse().ok().filter(|version| is_number && 0 < *version)?, packed))
}

/// Unpacks a link that other text follows, or that an email has broken into lines.
fn unpack_lines(packed: &str) -> Result<Vec<u8>, RecordingError> {
    let first = packed.split_whitespace().next().unwrap_or_default();
    match decode_payload(first) {
        Err(RecordingError::Damaged) => {
            decode_payload(&packed.split_whitespace().collect::<String>())
        }
        read => read,
    }
}

fn decode_payload(text: &str) -> Result<Vec<u8>, RecordingError> {
    let is_base64 = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let letters = text.split(|c| !is_base64(c)).next().unwrap_or_default();
    let packed = BASE64_URL_SAFE_NO_PAD.decode(letters).map_err(|_| RecordingError::Damaged)?;
    decompress_to_vec_zlib_with_limit(&packed, MAX_JSON_BYTES).map_err(|failed| {
        match failed.status {
            TINFLStatus::HasMoreOutput => RecordingError::TooLarge { max: MAX_JSON_BYTES },
            _ => RecordingError::Damaged,
        }
    })
}

/// A recording being deserialized. Its actions are capped while they are read, because a short link can expand to many.
#[derive(Deserialize)]
struct RawRecording {
    version: Option<u32>,
    spec: Option<Spec>,
    lab: Option<(String, u32)>,
    switched: Option<SwitchedLab>,
    seed: Seed,
    #[serde(deserialize_with = "deserialize_capped")]
    actions: Vec<(u64, Action)>,
    at: u64,
    #[serde(default)]
    fingerprint: Option<u64>,
    #[serde(default)]
    #[serde(rename = "zero")]
    clock_origin: u64,
    #[serde(default)]
    #[serde(rename = "setting")]
    context: Option<Box<RecordingContext>>,
}

fn from_json(json: &[u8]) -> Result<Recording, RecordingError> {
    let read: RawRecording =
        serde_json::from_slice(json).map_err(|error| parse_error(json, &error))?;
    let RawRecording {
        version,
        spec,
        lab,
        switched,
        seed,
        actions,
        at,
        fingerprint,
        clock_origin,
        mut context,
    } = read;
    check_version(version)?;
    let spec = match (spec, lab, &switched) {
        (Some(spec), ..) => spec,
        (None, Some((name, revision)), _) => revisions::spec(&name, revision)?,
        (None, None, Some(switched)) => switched.spec()?,
        (None, None, None) => {
            return Err(RecordingError::NotARecording("missing field `spec`".into()));
        }
    };
    if let Some(files) = switched.and_then(|it| it.files(&spec)) {
        context.get_or_insert_default().files = files;
    }
    Ok(Recording { spec, seed, actions, at, fingerprint, clock_origin, context })
}

/// JSON that does not parse as a recording may be one of a newer version.
fn parse_error(json: &[u8], error: &serde_json::Error) -> RecordingError {
    #[derive(Deserialize)]
    struct Tagged {
        version: Option<u32>,
        /// Tells a recording from other JSON that has a version.
        #[expect(dead_code, reason = "only its presence counts")]
        seed: IgnoredAny,
    }
    let version = serde_json::from_slice::<Tagged>(json).ok().and_then(|tagged| tagged.version);
    check_version(version).err().unwrap_or_else(|| RecordingError::NotARecording(error.to_string()))
}

fn check_version(version: Option<u32>) -> Result<(), RecordingError> {
    let newer = version.filter(|version| RECORDING_VERSION < *version);
    newer.map_or(Ok(()), |version| {
        Err(RecordingError::NewerVersion { version: version.to_string() })
    })
}

/// Deserializes at most one action more than `MAX_ACTIONS`, which is enough to show that there are too many.
fn deserialize_capped<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<(u64, Action)>, D::Error> {
    struct Few;
    impl<'de> Visitor<'de> for Few {
        type Value = Vec<(u64, Action)>;
        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a list of moments and actions")
        }
        fn visit_seq<A: SeqAccess<'de>>(self, mut all: A) -> Result<Self::Value, A::Error> {
            let mut kept = Vec::new();
            while kept.len() <= MAX_ACTIONS {
                match all.next_element()? {
                    Some(action) => kept.push(action),
                    None => return Ok(kept),
                }
            }
            while all.next_element::<IgnoredAny>()?.is_some() {}
            Ok(kept)
        }
    }
    from.deserialize_seq(Few)
}
