//! The `server` field of `lab.json`: which version a project's servers run.
//!
//! Set it with [`write()`]. `"image"` follows each image's tag, and a name such as `"redis:8.8"`
//! applies to all servers. Without the field they run Redis 7.0.15 whatever the tag, so that
//! projects saved without it replay unchanged.

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::lab::LAB_FILE;
use super::{Caller, Files};
use serde_json::{Map, Value};
use slotlab_common::model::profile::UnknownProfile;
use slotlab_common::model::{Profile, Spec};
use slotlab_common::primitives::from_json;

const FIELD: &str = "server";
const IMAGE: &str = "image";

/// How the version of a project's servers is chosen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ServerChoice {
    /// By the tag of each server's image.
    Image,
    /// Every server runs this version.
    Fixed(Profile),
}

impl std::str::FromStr for ServerChoice {
    type Err = UnknownProfile;

    fn from_str(text: &str) -> Result<ServerChoice, UnknownProfile> {
        if text.trim() == IMAGE {
            Ok(ServerChoice::Image)
        } else {
            text.parse().map(ServerChoice::Fixed)
        }
    }
}

impl ServerChoice {
    /// The version that a server in this image runs.
    pub(super) fn profile(choice: Option<ServerChoice>, image: &str) -> Profile {
        match choice {
            None => Profile::default(),
            Some(ServerChoice::Image) => Profile::of_image(image).unwrap_or_default(),
            Some(ServerChoice::Fixed(profile)) => profile,
        }
    }
}

fn fields(files: &Files) -> Option<Map<String, Value>> {
    from_json(files.get(LAB_FILE).unwrap_or("{}")).ok()
}

/// The `server` field of the project's `lab.json`; `None` if it is missing or invalid.
pub fn read(files: &Files) -> Option<ServerChoice> {
    fields(files)?.get(FIELD)?.as_str()?.parse().ok()
}

/// Copies the project and sets its `server` field, unless `lab.json` is not a JSON object.
#[must_use]
pub fn write(files: &Files, choice: ServerChoice) -> Files {
    let Some(mut lab) = fields(files) else { return files.clone() };
    let value = if let ServerChoice::Fixed(profile) = choice { profile.name() } else { IMAGE };
    lab.insert(FIELD.into(), value.into());
    files.clone().with(LAB_FILE, serde_json::to_string_pretty(&lab).unwrap_or_default() + "\n")
}

/// Copies the project and sets all its servers to one version.
///
/// Official images in the Compose files are retagged where possible. If that does not cover every
/// server, as with a Dockerfile or a variable, `lab.json` names the version.
#[must_use]
pub fn switch(files: &Files, profile: Profile) -> Files {
    // Valkey's image has Redis's program names too, but not the reverse.
    let needs_valkey =
        |(_, text): (&str, &str)| text.contains("valkey-server") || text.contains("valkey-cli");
    if profile != Profile::Valkey91 && files.iter().any(needs_valkey) {
        return write(files, ServerChoice::Fixed(profile));
    }
    let mut retagged = write(files, ServerChoice::Image);
    for (path, text) in
        files.iter().filter(|(path, _)| path.ends_with(".yml") || path.ends_with(".yaml"))
    {
        retagged.insert(
            path,
            text.split_inclusive('\n').map(|line| retag(line, profile)).collect::<String>(),
        );
    }
    let tags_suffice = super::read(&retagged).spec.is_some_and(|spec| spec.profiles() == [profile]);
    if tags_suffice { retagged } else { write(&retagged, ServerChoice::Fixed(profile)) }
}

/// The value of a line `image: …`.
pub fn image_in(line: &str) -> Option<&str> {
    let value = line.trim_start().strip_prefix("image:")?;
    Some(value.split_whitespace().next()?.trim_matches(['"', '\'']))
}

fn retag(line: &str, profile: Profile) -> String {
    let is_official = |image: &&str| {
        let name = image.trim_start_matches("docker.io/").trim_start_matches("library/");
        !image.contains('$')
            && matches!(name.split([':', '@']).next(), Some("redis" | "valkey/valkey"))
    };
    image_in(line)
        .filter(is_official)
        .map_or_else(|| line.to_owned(), |image| line.replacen(image, profile.image(), 1))
}

/// Makes a project that has no `lab.json` follow its image tags.
///
/// The file is added only if that changes a server's version, and keeps `caller`'s directory as the
/// project name. A project with a `lab.json` is returned unchanged.
#[must_use]
pub fn for_new_project(files: Files, caller: &Caller) -> Files {
    if files.get(LAB_FILE).is_some() {
        return files;
    }
    let following = following_tags(&files, caller);
    if super::read_for(caller, &following).spec.is_some_and(|spec| has_later_version(&spec)) {
        following
    } else {
        files
    }
}

/// Copies the project and makes it follow its image tags, under the same project name.
#[must_use]
pub fn following_tags(files: &Files, caller: &Caller) -> Files {
    let folder = caller.folder.iter().filter(|_| files.get(LAB_FILE).is_none());
    let with_name = folder.fold(files.clone(), |files, folder| {
        files.with(LAB_FILE, serde_json::json!({ "project": folder }).to_string())
    });
    write(&with_name, ServerChoice::Image)
}

pub(crate) fn has_later_version(spec: &Spec) -> bool {
    spec.servers().any(|(_, server)| server.config.profile() != Profile::default())
}

/// The choice for containers that join `running`. Without a `server` field, they follow their tags if `running` has a
/// later version than the default.
pub(super) fn for_joining(files: &Files, running: Option<&Spec>) -> Option<ServerChoice> {
    read(files).or_else(|| running.is_some_and(has_later_version).then_some(ServerChoice::Image))
}

/// Reports an unknown `server` value, and servers of different versions.
pub(super) fn check(files: &Files, spec: &Spec, diagnostics: &mut Diagnostics) {
    let line = files
        .get(LAB_FILE)
        .and_then(|text| text.lines().position(|line| line.contains("\"server\"")));
    let at = FilePlace::file(LAB_FILE).line(line.map_or(0, |line| line as u32 + 1));
    let value = fields(files).and_then(|mut lab| lab.remove(FIELD));
    if let Some(value) = value.filter(|_| read(files).is_none()) {
        diagnostics.add(
            &at,
            DiagnosticCode::ServerUnknown,
            [("name", super::env::shorten(&value.to_string()))],
        );
    }
    if let versions @ [_, _, ..] = &spec.profiles()[..] {
        let versions: Vec<String> = versions.iter().map(Profile::to_string).collect();
        diagnostics.add(&at, DiagnosticCode::VersionsMixed, [("versions", versions.join(", "))]);
    }
}
