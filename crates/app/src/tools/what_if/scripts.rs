//! The scripts that can be rehearsed: the user's own, the examples, and the lab's files.
//!
//! The user's script and each edited example are stored under their own keys, apart from the options, so neither
//! another choice nor an address replaces them.

use super::options::Options;
use crate::effects::Effects;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::effect::Effect;
use std::collections::BTreeMap;

/// The name of the field.
pub(super) const SCRIPT: &str = "script";
/// The key of the user's script. That of an edited example has a dot and its name appended.
const STORAGE_KEY: &str = "what-if-script";

macro_rules! example_file {
    ($name:literal) => {
        include_str!(concat!("../../../", env!("SLOTLAB_ASSETS"), "/examples/procedures/", $name))
    };
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Example {
    pub(super) name: &'static str,
    text: &'static str,
    /// The Compose profile of the example project that it needs.
    profile: Option<&'static str>,
}

pub(super) static EXAMPLES: [Example; 4] = [
    Example {
        name: "rolling-restart-careless",
        text: example_file!("rolling-restart-careless.sh"),
        profile: None,
    },
    Example { name: "rolling-restart", text: example_file!("rolling-restart.sh"), profile: None },
    Example { name: "scale-in", text: example_file!("scale-in.sh"), profile: Some("four-shards") },
    Example { name: "upgrade", text: example_file!("upgrade.sh"), profile: None },
];

impl Example {
    /// The project that it is written for.
    pub(super) fn project(&self) -> Files {
        let files = Files::new()
            .with("compose.yaml", example_file!("compose.yaml"))
            .with("create.sh", example_file!("create.sh"))
            .with("lab.json", example_file!("lab.json"));
        match self.profile {
            Some(profile) => files.with(".env", format!("COMPOSE_PROFILES={profile}\n")),
            None => files,
        }
    }

    /// Whether these files are that project.
    pub(super) fn fits(&self, files: &Files) -> bool {
        self.project().iter().all(|(path, text)| files.get(path) == Some(text))
    }
}

/// Which script is chosen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ScriptChoice<'a> {
    Own,
    Example(&'static Example),
    /// A path in the lab.
    File(&'a str),
}

impl ScriptChoice<'_> {
    pub(super) fn of(options: &Options) -> ScriptChoice<'_> {
        let example = EXAMPLES.iter().find(|it| it.name == options.get("example"));
        match options.get("file") {
            "" => example.map_or(ScriptChoice::Own, ScriptChoice::Example),
            path => ScriptChoice::File(path),
        }
    }

    fn storage_key(self) -> Option<String> {
        match self {
            ScriptChoice::Own => Some(STORAGE_KEY.into()),
            ScriptChoice::Example(example) => Some(format!("{STORAGE_KEY}.{}", example.name)),
            ScriptChoice::File(_) => None,
        }
    }
}

/// The scripts that the user has written or edited, by storage key.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Scripts(BTreeMap<String, String>);

impl Scripts {
    /// Loads an entry of the browser's storage, if it is a script.
    pub(crate) fn load(&mut self, key: &str, text: Option<&str>) {
        match text {
            _ if !key.starts_with(STORAGE_KEY) => {}
            Some(text) => _ = self.0.insert(key.into(), text.into()),
            None => _ = self.0.remove(key),
        }
    }

    /// Replaces all scripts with `other`, and stores those that differ.
    pub(super) fn replace(&mut self, other: &Scripts, effects: &mut Effects) {
        for key in self.0.keys().filter(|key| !other.0.contains_key(*key)) {
            effects.push(Effect::RemovePreference(key.clone()));
        }
        for (key, text) in other.0.iter().filter(|(key, text)| self.0.get(*key) != Some(text)) {
            effects.persist(key, text);
        }
        self.clone_from(other);
    }

    pub(super) fn edited(&self, choice: ScriptChoice<'_>) -> Option<&str> {
        self.0.get(&choice.storage_key()?).map(String::as_str)
    }

    /// The text of the chosen script; empty if the lab has no such file.
    pub(super) fn text<'a>(&'a self, choice: ScriptChoice<'_>, files: &'a Files) -> &'a str {
        self.edited(choice).unwrap_or_else(|| match choice {
            ScriptChoice::Own => "",
            ScriptChoice::Example(example) => example.text,
            ScriptChoice::File(path) => files.get(path).unwrap_or_default(),
        })
    }

    /// Stores a script's text, or with None discards its edits.
    pub(super) fn save(
        &mut self,
        choice: ScriptChoice<'_>,
        text: Option<&str>,
        effects: &mut Effects,
    ) {
        let Some(key) = choice.storage_key() else { return };
        self.load(&key, text);
        match text {
            Some(text) => effects.persist(&key, text),
            None => effects.push(Effect::RemovePreference(key)),
        }
    }
}
