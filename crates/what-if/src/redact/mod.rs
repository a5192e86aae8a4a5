//! Decides what leaves the user's machine in a link, an embed, a recording or a report.
//!
//! [`redact`] leaves out what the simulation does not read (`usage`), and gives the passwords that it does read
//! placeholders (`passwords`), so that a login succeeds or fails as before. A password is recognised by where it is
//! used, never by a variable's name. Keys and values that were sent to a server are the run itself, and stay.
//!
//! Saved labs and backups do not pass through here.

mod compose_file;
pub(crate) mod conf_text;
mod content;
mod names;
mod passwords;
mod report;
mod requests;
mod scan;
mod script;
mod usage;

pub use passwords::Secrets;
pub(crate) use passwords::passwords;
pub use report::{mask_diagnostics, mask_line};

use content::{Content, Item};
use slotlab_client_tools::compose::{self, Files};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::Program;
use slotlab_engine::timeline::Recording;
use std::collections::BTreeSet;
use usage::Usage;

/// The recording as others may get it, and the secrets that it no longer has.
///
/// ```
/// use slotlab_common::model::{Config, Spec};
/// use slotlab_common::primitives::{Seed, Time};
/// use slotlab_engine::timeline::Recording;
///
/// let config = Config { requirepass: Some("hunter2".into()), ..Config::default() };
/// let spec = Spec::loopback(Time::from_unix_s(0), &config, &[([127, 0, 0, 1].into(), 7001)]);
/// let (shared, secrets) = slotlab_what_if::redact::redact(Recording::new(spec, Seed(1)));
///
/// assert!(!shared.to_json().contains("hunter2"));
/// assert_eq!(secrets.replace("AUTH hunter2"), "AUTH password-1");
/// ```
pub fn redact(recording: Recording) -> (Recording, Secrets) {
    let files = recording.context.as_ref().map(|it| &it.files).filter(|it| !it.is_empty());
    let is_from_files =
        files.is_some_and(|it| compose::read(it).spec.as_ref() == Some(&recording.spec));
    let mut content = Content::new(recording);
    let usage = Usage::apply(&mut content);
    let secrets = Secrets::apply(&mut content, usage);
    // A fingerprint covers the configuration that CONFIG REWRITE has saved, with its passwords.
    let has_rewrite = secrets.has_passwords() && content.mentions("rewrite");
    let mut recording = content.into_recording();
    recording.fingerprint.take_if(|_| has_rewrite);
    if is_from_files {
        agree_with_files(&mut recording);
    }
    (recording, secrets)
}

/// Makes the spec that of the remaining files, which differs in line numbers and in values that are not read. If the
/// files would now give another cluster, they are left out.
#[inline(never)]
fn agree_with_files(recording: &mut Recording) {
    let Some(lab_context) = &mut recording.context else { return };
    let of_files = compose::read(&lab_context.files).spec;
    let has_files = |spec: &Spec| file_paths(&recording.spec).is_subset(&file_paths(spec));
    match of_files.filter(|it| has_files(it) && cluster_of(it) == cluster_of(&recording.spec)) {
        Some(spec) => recording.spec = spec,
        None => lab_context.files = Files::new(),
    }
}

/// The spec without the texts that it quotes from the files.
fn cluster_of(spec: &Spec) -> Spec {
    let mut spec = spec.clone();
    for container in &mut spec.containers {
        container.variables.clear();
        match &mut container.program {
            Program::Server(server) => {
                server
                    .config_error
                    .iter_mut()
                    .chain(&mut server.startup_error)
                    .for_each(String::clear);
            }
            Program::Shell(start) => {
                (start.argv, start.variables, start.files) = Default::default()
            }
            Program::Cli { .. } | Program::Other { .. } => {}
        }
    }
    spec
}

/// The files with any text that the containers' scripts have.
fn file_paths(spec: &Spec) -> BTreeSet<&String> {
    let mut paths = BTreeSet::new();
    for container in &spec.containers {
        if let Program::Shell(start) = &container.program {
            paths.extend(start.files.iter().filter(|it| !it.1.is_empty()).map(|it| it.0));
        }
    }
    paths
}

impl Content {
    /// Whether a command or script has this lower-case word in any case.
    #[inline(never)]
    fn mentions(&mut self, word: &str) -> bool {
        let has_word = |text: &String| {
            text.to_ascii_lowercase()
                .split(|it: char| it.is_whitespace() || "\"';".contains(it))
                .any(|it| it == word)
        };
        let mut found = false;
        self.visit(&mut |item| {
            found |= match item {
                Item::Files(files) => files.values().any(has_word),
                Item::Line(text) | Item::Input(text) => has_word(text),
                Item::Argv(words) | Item::Command(words) => words.iter().any(has_word),
                Item::Password(_) | Item::Variables(_) | Item::Server(_) => false,
            }
        });
        found
    }
}
