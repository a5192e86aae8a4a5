//! Notes that accompany a result and explain where the real client library may differ from its model.

use super::go;
use crate::client::config::{ClientConfig, changed_options, requested_name};
use crate::client::option::{ClientOption, OptionKind, OptionValue};
use crate::client::presets::Library;
use crate::client::presets::measured::Measurement;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::action::Action;

/// Every note about the version and the options.
pub fn notes(lang: Lang, config: &ClientConfig) -> Vec<String> {
    let mut notes = Vec::from_iter(version_note(lang, config));
    for (option, value) in config.changed() {
        notes.extend(option_note(lang, config.preset().library, option, value));
    }
    notes.extend(unmeasured_note(lang, config));
    notes
}

/// Names the preset that is used for a version without a preset of its own.
pub fn version_note(lang: Lang, config: &ClientConfig) -> Option<String> {
    let args = [
        ("name", requested_name(config)?.into()),
        ("client", config.preset().title().into()),
        ("version", config.preset().measured_version?.into()),
    ];
    Some(text(lang, "client-note-version", &args))
}

/// Names the behaviour that was not measured with these options.
pub fn unmeasured_note(lang: Lang, config: &ClientConfig) -> Option<String> {
    let measurements = [Measurement::Recovery, Measurement::Duplicates];
    let id = match measurements.map(|it| it.is_missing_for_options(config)) {
        [true, true] => "client-note-unmeasured",
        [true, false] => "client-note-unmeasured.recovery",
        [false, true] => "client-note-unmeasured.duplicates",
        [false, false] => return None,
    };
    Some(text(lang, id, &[("options", changed_options(config).join(", ").into())]))
}

/// Explains a value that does not do what it seems to.
fn option_note(
    lang: Lang,
    library: Library,
    option: &ClientOption,
    value: OptionValue,
) -> Option<String> {
    let name = ("name", option.name.into());
    Some(match (library, value) {
        _ if option.kind == OptionKind::DisableReplay => word(lang, "client-note-replay-filter"),
        (Library::GoRedis, OptionValue::Ignored(_)) => text(
            lang,
            "client-note-go-ignored",
            &[name, ("default", option.default.to_string().into())],
        ),
        (Library::GoRedis, OptionValue::Off | OptionValue::Count(0)) => {
            text(lang, "client-note-go-zero", &[name, ("value", go::literal(value).into())])
        }
        _ => return None,
    })
}

/// A line with the [`version_note`] of each application that a directive's actions start.
pub fn directive_notes(actions: &[Action]) -> String {
    let note = |action: &Action| {
        let Action::StartApplication { spec, .. } = action else {
            return None;
        };
        Some(version_note(Lang::En, &ClientConfig::of(spec))? + "\n")
    };
    actions.iter().filter_map(note).collect()
}
