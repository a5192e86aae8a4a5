//! The server versions that a lab can run, and when a project starts to follow its image tags.

use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{Caller, Files};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::Profile;
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::button::Button;

/// The display name of a version, such as `Redis 8.8`.
pub(crate) fn label(profile: Profile) -> String {
    format!("{} {}", profile.product(), profile.name().rsplit(':').next().unwrap_or_default())
}

/// A choice for each supported version, with `selected` marked.
pub(crate) fn choices(selected: Option<Profile>) -> Vec<Button> {
    let choice = |&profile: &Profile| Button {
        is_on: Some(profile) == selected,
        ..Button::new(
            label(profile),
            Message::Project(ProjectMessage::SetServerVersion(profile.name().into())),
        )
    };
    Profile::ALL.iter().map(choice).collect()
}

/// The error message for an unknown version name.
pub(crate) fn unknown(lang: Lang, name: &str) -> String {
    let all: Vec<&str> = Profile::ALL.iter().map(|profile| profile.name()).collect();
    let name: String = name.chars().take(40).collect();
    text(lang, "server-unknown", &[("name", name.into()), ("all", all.join(", ").into())])
}

/// A project from outside Slotlab follows its image tags, unless its own `lab.json` says otherwise.
pub(crate) fn for_new_project(files: Files) -> Files {
    server_choice::for_new_project(files, &Caller::default())
}

/// The project with `"server": "image"`, if it has made no choice and this edit changes an image to a later version.
pub(crate) fn after_edit(before: &Files, after: &Files, file: &str) -> Option<Files> {
    let images = |files: &'_ Files| -> Vec<String> {
        files
            .get(file)
            .unwrap_or_default()
            .lines()
            .filter_map(server_choice::image_in)
            .map(str::to_owned)
            .collect()
    };
    let known = images(before);
    let is_later =
        |image: &String| Profile::of_image(image).is_some_and(|it| it != Profile::default());
    let has_new = images(after).iter().any(|image| !known.contains(image) && is_later(image));
    (has_new && server_choice::read(after).is_none())
        .then(|| server_choice::write(after, ServerChoice::Image))
}
