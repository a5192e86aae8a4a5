//! Builds a container's `redis-server`: its configuration from file and flags, its storage and its node ID.

use super::PlannedContainer;
use super::launch::{Launch, command_place};
use super::paths::{self, PathContents};
use super::server_files::ServerFiles;
use crate::compose::conf::{IncludeResolver, LoadedConfig, cannot_read};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::image::ServerVersion;
use crate::compose::lab::LabFile;
use crate::compose::model::ConfigDef;
use crate::compose::model::mounts::MountSource;
use crate::compose::server_choice::ServerChoice;
use slotlab_common::model::Profile;
use slotlab_common::model::config::ConfigFile;
use slotlab_common::model::files::Files;
use slotlab_common::model::spec::Server;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A built server, with the source positions of its directives.
pub(super) struct BuiltServer {
    pub(super) server: Server,
    pub(super) loaded: LoadedConfig,
    /// The position for diagnostics about its configuration: its file, or else its command.
    pub(super) at: FilePlace,
    /// The file that it reads, if it is one of the project.
    pub(super) file: Option<Arc<str>>,
    /// The storage identifier of its data directory, which is equal for servers that share it.
    pub(super) folder: String,
    /// The paths of its data folder and its `nodes.conf` in the container.
    pub(super) paths: [String; 2],
    /// Whether its configuration file is missing, so that it runs with defaults. The diagnostic about the file covers
    /// the consequences.
    pub(super) lacks_config_file: bool,
}

/// A cache that the servers of a project share while they are built.
#[derive(Default)]
pub(super) struct ConfigCache {
    /// Parsed configuration files by source position and version. A thousand servers may share one.
    files: BTreeMap<(FilePlace, (ServerVersion, Profile)), LoadedConfig>,
    /// The directives that were reported as not simulated.
    reported: BTreeSet<String>,
}

impl ConfigCache {
    pub(super) fn new() -> ConfigCache {
        ConfigCache::default()
    }
}

impl PlannedContainer<'_> {
    /// Builds the container's server from its arguments and files, if it runs one.
    #[expect(clippy::too_many_lines, reason = "each place in which a file may be")]
    pub(super) fn build_server(
        &mut self,
        files: &Files,
        configs: &[ConfigDef],
        (lab, choice): (&LabFile, Option<ServerChoice>),
        cache: &mut ConfigCache,
        diagnostics: &mut Diagnostics,
    ) {
        let Launch::Server { args, folder, files: written } = &self.launch else { return };
        let folder = folder.as_deref();
        let command = command_place(self.service);
        let mut discarded = Diagnostics::default();
        // Problems that may be caused by an unknown program are not reported.
        let diagnostics = if self.has_unknown_program { &mut discarded } else { diagnostics };
        let (service, has_unknown_program) = (self.service, self.has_unknown_program);
        let server_files =
            ServerFiles { files, configs, service, folder, written, has_unknown_program };
        let find: &IncludeResolver = &|name| server_files.find(name);
        let image = self.start_template.image.name.as_str();
        let profile = ServerChoice::profile(choice, image);
        let is_fixed = matches!(choice, Some(ServerChoice::Fixed(_)));
        let version = (ServerVersion::of(if is_fixed { profile.image() } else { image }), profile);
        let mut loaded = LoadedConfig::new(version);
        let mut at = command.clone();
        let (mut fatal, mut file_read, mut lacks_config_file) = (None, None, false);
        let mut flags = args.as_slice();
        if let Some((path, rest)) = args.split_first().filter(|(first, _)| !first.starts_with('-'))
        {
            flags = rest;
            let path = paths::absolute(self.service, folder, path);
            match written.get(&path) {
                Some(text) => match origin(files, text) {
                    Some((name, text)) => {
                        at = FilePlace::file(name);
                        loaded = load_config(text, &at, version, find, cache, diagnostics);
                        file_read = Some(at.file.clone());
                    }
                    None => {
                        loaded.read_generated(text, command, find, diagnostics);
                        loaded.config.file = ConfigFile::ReadOnly;
                    }
                },
                None => match paths::look_up(files, configs, self.service, &path) {
                    PathContents::File { text, at: file } => {
                        loaded = load_config(text, &file, version, find, cache, diagnostics);
                        // One that is written into the compose file has no file of its own.
                        file_read = (file.line == 0).then(|| file.file.clone());
                        at = file;
                    }
                    // Redis opens the directory, reads nothing, and starts with its defaults.
                    PathContents::EmptyFolder { source, at } => {
                        let args = [("path", path.clone()), ("file", source.into())];
                        diagnostics.add(at, DiagnosticCode::ConfigMissing, args);
                        lacks_config_file = true;
                    }
                    // An unknown program may have written the file.
                    PathContents::Nothing if self.has_unknown_program && !self.is_sealed(&path) => {
                        return;
                    }
                    PathContents::Nothing if self.may_have_unseen_file(&path) => {
                        diagnostics.add(command, DiagnosticCode::PathOutside, [("path", path)]);
                        (lacks_config_file, self.has_unknown_program) = (true, true);
                    }
                    PathContents::Nothing => {
                        diagnostics.add(
                            command,
                            DiagnosticCode::ConfigNotMounted,
                            [("path", path.clone())],
                        );
                        fatal = Some(cannot_read(&path));
                    }
                },
            }
        }
        loaded.read_flags(flags, command, find, diagnostics);
        loaded.finish(&at, diagnostics);
        loaded.read_acl_file(find, &at, diagnostics);
        loaded.report_ignored(&mut cache.reported, diagnostics);
        let config = loaded.config.clone();
        // Without `dir` a server stays in its working directory.
        let dir = loaded.place("dir").and_then(|_| config.get("dir")).unwrap_or_default();
        let folder = paths::absolute(self.service, folder, &dir);
        let file = paths::absolute(self.service, Some(&folder), &config.cluster_config_file);
        let node_id = lab.ids.get(&self.service.name).copied().filter(|_| self.number == 0);
        let nodes_conf = match paths::look_up(files, configs, self.service, &file) {
            PathContents::File { text, .. } if config.cluster_enabled => Some(text.to_owned()),
            _ => None,
        };
        let server = Server {
            nodes_conf,
            disk: paths::disk(self.service, &self.name, &file).to_string(),
            node_id,
            config_error: fatal.or_else(|| loaded.fatal_error.clone()),
            startup_error: loaded.abort_message.clone(),
            config,
        };
        let paths = [folder.clone(), file];
        let folder = paths::disk(self.service, &self.name, &folder).to_string();
        self.server = Some(BuiltServer {
            server,
            loaded,
            at,
            file: file_read,
            folder,
            paths,
            lacks_config_file,
        });
    }

    /// Whether `path` is in a folder of the host that the container cannot write to.
    fn is_sealed(&self, path: &str) -> bool {
        let mount = paths::covering_mount(self.service, path).map(|it| it.0);
        mount.is_some_and(|it| it.is_read_only && matches!(it.source, MountSource::Host(_)))
    }

    /// Whether a custom image or another container may provide a file that the project lacks.
    fn may_have_unseen_file(&self, path: &str) -> bool {
        let image = &self.start_template.image;
        let is_custom =
            !image.name.is_empty() && !image.name.contains("bitnami") && !image.is_official();
        paths::may_be_provided(self.service, path)
            || is_custom && paths::covering_mount(self.service, path).is_none()
    }
}

/// Loads a configuration file, from the cache if possible.
fn load_config(
    text: &str,
    file: &FilePlace,
    version: (ServerVersion, Profile),
    find: &IncludeResolver,
    cache: &mut ConfigCache,
    diagnostics: &mut Diagnostics,
) -> LoadedConfig {
    let mut read = || {
        let mut parsed = LoadedConfig::new(version);
        parsed.read_file(text, file, find, diagnostics);
        parsed
    };
    // Includes depend on the container's mounts, so such a file is not cached.
    let has_include = text.to_ascii_lowercase().contains("include");
    let mut loaded = if has_include {
        read()
    } else {
        cache.files.entry((file.clone(), version)).or_insert_with(read).clone()
    };
    loaded.config.file = ConfigFile::ReadOnly;
    loaded
}

/// The project's file that a text was copied from.
fn origin<'a>(files: &'a Files, text: &str) -> Option<(&'a str, &'a str)> {
    files.iter().find(|(_, other)| *other == text && !text.trim().is_empty())
}

impl BuiltServer {
    /// Whether all of its configuration is known. An `include` may match files outside the project.
    pub(super) fn is_fully_read(&self) -> bool {
        self.server.config_error.is_none()
            && !self.lacks_config_file
            && self.loaded.place("include").is_none()
    }

    /// The position where `directive` was set, or else that of the configuration.
    pub(super) fn place(&self, directive: &str) -> &FilePlace {
        self.loaded.place(directive).unwrap_or(&self.at)
    }
}
