//! The `load` request: a project, exercise or saved run from files beside the article.
//!
//! The frame's policy forbids requests to other origins, so the article's script downloads the files
//! (`embed/parts/source-files.js`). If a project refers to more files, the reply names them, and the script
//! repeats the request with those added. The session changes only when everything is there and valid.
//! Files must be UTF-8, except in a zip, which the frame unpacks like an upload (`www/upload-reader.js`).

use crate::Session;
use crate::formats::{Assignment, Handout, parse_exercise};
use crate::labs::editor::Editor;
use crate::labs::incoming_files;
use crate::labs::opening::is_compose;
use crate::labs::uploads::project_files;
use crate::session::embed_source::EmbedSource;
use crate::tools::builder::address::packed_output;
use crate::warnings::SkipReason;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::Deserialize;
use slotlab_client_tools::compose::{Files, Severity};
use slotlab_common::i18n::{self, Lang, text, word};
use slotlab_common::model::files::{Upload, UploadError, normalize_path};
use slotlab_common::model::history::MAX_FILES;
use slotlab_engine::script;
use slotlab_engine::timeline::{Recording, RecordingError};
use slotlab_ui_protocol::storage::checksum;

/// The limits that the article's script enforces while it downloads.
const MAX_FILE_MB: usize = 1;
const MAX_TOTAL_MB: usize = 4;
/// Room for the files in base64, and their paths.
pub(super) const MAX_REQUEST_BYTES: usize = (2 * MAX_TOTAL_MB) << 20;

/// The name given to a Compose file whose own name is not a standard one.
const COMPOSE_FILE: &str = "docker-compose.yml";
/// Compose reads this file automatically if it exists.
const ENV_FILE: &str = ".env";

#[derive(Debug, Deserialize)]
pub(super) struct LoadRequest {
    /// The file in `src`, then the others by their path from its folder.
    files: Vec<Download>,
    #[serde(default)]
    script: String,
    #[serde(default)]
    at: String,
    /// If the file in `src` is a zip, its entries. The engine has no zip reader, so its host supplies them.
    #[serde(skip)]
    pub(super) zip_entries: Vec<Upload>,
}

#[derive(Debug, Deserialize)]
struct Download {
    path: String,
    /// The content in base64, if `status` is 200.
    #[serde(default)]
    data: String,
    /// The HTTP status: 413 for a file over the limits, and 0 if there was no response.
    status: u16,
    /// Where the file was looked for, if that failed.
    tried: Option<String>,
}

/// Why the files were not opened.
pub(super) enum LoadError {
    /// The project also needs these files.
    NeedsFiles(Vec<String>),
    /// The message for the reader.
    Failed(String),
}

impl LoadRequest {
    pub(super) fn apply(self, session: &mut Session) -> Result<(), LoadError> {
        let source = read(session.page.lang, &self.files, self.zip_entries)?;
        let texts = self.files.iter().flat_map(|it| [&*it.path, &it.data]);
        let texts: Vec<&str> = texts.chain([&*self.script, &self.at]).collect();
        session.embed.frame.source = Some(checksum(&texts.join("\n")));
        source.open(session, self.script, self.at);
        Ok(())
    }
}

impl Download {
    fn bytes(&self, lang: Lang) -> Result<Vec<u8>, LoadError> {
        let reason = match self.status {
            200 => {
                let damaged = |_| unreadable(lang, &self.path, &UploadError::Unreadable);
                return BASE64.decode(&self.data).map_err(damaged);
            }
            0 => word(lang, "source-unreachable"),
            404 | 410 => word(lang, "source-not-found"),
            413 => {
                let (each, total) = (("each", MAX_FILE_MB.into()), ("total", MAX_TOTAL_MB.into()));
                text(lang, "source-too-large", &[each, total, ("count", MAX_FILES.into())])
            }
            status => text(lang, "source-http-error", &[("status", u64::from(status).into())]),
        };
        Err(failed(lang, self.tried.as_ref().unwrap_or(&self.path), reason))
    }

    fn text(&self, lang: Lang) -> Result<String, LoadError> {
        let bytes = self.bytes(lang)?;
        let text = str::from_utf8(&bytes).ok().filter(|text| !text.contains('\0'));
        let text = text.ok_or_else(|| unreadable(lang, &self.path, &UploadError::NotUtf8))?;
        Ok(text.trim_start_matches('\u{feff}').to_owned())
    }
}

fn read(
    lang: Lang,
    downloads: &[Download],
    zip_entries: Vec<Upload>,
) -> Result<EmbedSource, LoadError> {
    let Some((main, others)) = downloads.split_first() else {
        return Err(LoadError::Failed("load needs at least one file".to_owned()));
    };
    let name = main.path.as_str();
    if !zip_entries.is_empty() {
        return project(lang, name, zipped_files(lang, name, zip_entries)?);
    }
    let content = main.text(lang)?;
    match Handout::read(&content) {
        Some(Handout::File(file)) => {
            parse_exercise(&file).map_err(|error| failed(lang, name, error.description(lang)))?;
            return Ok(EmbedSource::Exercise(content));
        }
        _ if is_compose(&content) => {
            return project(lang, name, gather(lang, name, &content, others)?);
        }
        Some(Handout::BuiltIn(_)) => return Ok(EmbedSource::Exercise(content)),
        None if Assignment::read(&content).is_some() => return Ok(EmbedSource::Exercise(content)),
        None => {}
    }
    match Recording::read(&content) {
        Ok(_) => Ok(EmbedSource::Recording(content)),
        Err(RecordingError::NotARun) => packed_output(&content)
            .map(EmbedSource::CreateOutput)
            .ok_or_else(|| failed(lang, name, word(lang, "source-unknown-kind"))),
        Err(error) => Err(failed(lang, name, script::recording_error(lang, &error).0)),
    }
}

fn zipped_files(lang: Lang, name: &str, entries: Vec<Upload>) -> Result<Files, LoadError> {
    let (files, skipped) = project_files(entries);
    let files = files.without_common_folder();
    match skipped.first() {
        _ if files.compose_file().is_some() => Ok(files),
        Some((path, SkipReason::Unreadable(error))) => Err(unreadable(lang, path, error)),
        _ => Err(failed(lang, name, word(lang, "source-unknown-kind"))),
    }
}

/// A Compose file with all the files that it refers to.
fn gather(lang: Lang, name: &str, compose: &str, others: &[Download]) -> Result<Files, LoadError> {
    let mut files = Files::new().with(name, compose);
    if files.compose_file().is_none() {
        files = Files::new().with(COMPOSE_FILE, compose);
    }
    for other in others {
        // Many hosts refuse to serve any file whose name begins with a dot.
        if other.path != ENV_FILE || !(400..=410).contains(&other.status) {
            files.insert(&other.path, other.text(lang)?);
        }
    }
    let is_new = |path: &str| others.iter().all(|other| other.path != path);
    // Request `.env` first, because the paths of other files may contain its variables.
    if compose.replace("$$", "").contains('$') && is_new(ENV_FILE) {
        return Err(LoadError::NeedsFiles(vec![ENV_FILE.to_owned()]));
    }
    let mut needed = Vec::new();
    for path in missing_files(&Editor::new(files.clone())) {
        if is_new(&path) && !needed.contains(&path) {
            needed.push(path);
        }
    }
    if needed.is_empty() { Ok(files) } else { Err(LoadError::NeedsFiles(needed)) }
}

/// Paths that leave the project's folder are never downloaded.
fn missing_files(editor: &Editor) -> impl Iterator<Item = String> {
    let diagnostics = editor.parsed().diagnostics.iter();
    diagnostics.filter_map(incoming_files::missing_path).filter_map(|path| normalize_path(&path))
}

/// A project with errors is opened as long as it runs: the article may be about those errors.
fn project(lang: Lang, name: &str, files: Files) -> Result<EmbedSource, LoadError> {
    let editor = Editor::new(files.clone());
    if editor.parsed().spec.as_ref().is_some_and(|spec| spec.servers().next().is_some()) {
        return Ok(EmbedSource::Project { name: name.to_owned(), files });
    }
    let mut diagnostics = editor.parsed().diagnostics.iter();
    let Some(error) = diagnostics.find(|diagnostic| diagnostic.severity() == Severity::Error)
    else {
        return Err(failed(lang, name, word(lang, "source-no-servers")));
    };
    let file = if &*error.at.file == COMPOSE_FILE { name } else { &error.at.file };
    let location = match error.at.line {
        0 => file.to_owned(),
        line => format!("{file}:{line}"),
    };
    Err(failed(lang, &location, error.localize(lang).description))
}

fn unreadable(lang: Lang, file: &str, error: &UploadError) -> LoadError {
    let reason = i18n::upload_error(lang, error);
    failed(lang, file, text(lang, "source-unreadable", &[("reason", reason.into())]))
}

fn failed(lang: Lang, file: &str, reason: String) -> LoadError {
    let args = [("file", file.into()), ("reason", reason.into())];
    LoadError::Failed(text(lang, "source-failed", &args))
}
