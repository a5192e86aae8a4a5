//! Reads the directives of `--conf` and `--conf-file`, from the command line and from `redis.conf` files, and applies
//! them.
//!
//! `include` and `aclfile` are replaced by the lines of their files, which are looked up relative to
//! the file that names them.

use crate::text_file;
use slotlab_client_tools::paste::stored_gaps::has_settings;
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::Server;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{glob, quote};
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::{Cluster, Error, Host, configure};
use std::path::{Path, PathBuf};

const MAX_FILE_BYTES: u64 = 2 << 20;
/// The maximum number of files to read. In practice only a file that includes itself reaches it.
const MAX_FILES: usize = 100;

/// A file and a line number; None for the command line.
type Origin = Option<(PathBuf, usize)>;

/// Settings in the order in which they were given.
#[derive(Clone, Debug, Default)]
pub(crate) struct Conf {
    pub(crate) settings: Vec<(String, String)>,
    /// Where each of `settings` came from.
    origins: Vec<Origin>,
    files_read: usize,
}

impl Conf {
    /// Reads flags with their values. `split` finds the directives in a `--conf` that is no file.
    pub(crate) fn read(
        flags: &[(&str, String)],
        split: fn(&str) -> Vec<(&str, &str)>,
    ) -> Result<Conf, String> {
        let mut conf = Conf::default();
        for (flag, text) in flags {
            match *flag {
                "conf" if !is_path(text) => {
                    split(text)
                        .into_iter()
                        .try_for_each(|(name, value)| conf.add(name, value, None))?;
                }
                "conf" | "conf-file" => conf.add_file(Path::new(text), &None)?,
                name => conf.add(name, text, None)?,
            }
        }
        Ok(conf)
    }

    pub(crate) fn has_files(&self) -> bool {
        0 < self.files_read
    }

    /// The settings that were typed on the command line.
    pub(crate) fn command_line_settings(&self) -> impl Iterator<Item = &(String, String)> {
        self.settings
            .iter()
            .zip(&self.origins)
            .filter(|(_, origin)| origin.is_none())
            .map(|it| it.0)
    }

    /// Captures a cluster for an analysis, with the settings assumed.
    pub(crate) fn capture(&self, world: &World, hosts: &[Host]) -> Result<Cluster, Error> {
        let Ok(mut cluster) = Cluster::capture(world, hosts) else {
            // How many slots are down depends on the settings.
            return Cluster::capture_with(world, hosts, &self.settings);
        };
        cluster.assume_indexed(&self.settings).map_err(|error| self.locate(error))?;
        // An assumed timeout may have a unit, but Redis refuses that in a directive.
        for (index, line) in self.settings.iter().enumerate() {
            if line.0.eq_ignore_ascii_case("cluster-node-timeout") {
                configure(&mut world.spec().clone(), std::slice::from_ref(line))
                    .map_err(|(_, error)| self.locate((index, error)))?;
            }
        }
        Ok(cluster)
    }

    /// Applies the settings to all servers, and returns the names of those that were left out.
    pub(crate) fn configure(&self, spec: &mut Spec, lang: Lang) -> Result<Vec<String>, String> {
        let result = configure(spec, &self.settings);
        Ok(result.map_err(|error| self.locate(error).message(lang))?.ignored)
    }

    /// Replaces the pasted values of these settings before the servers start, since one may keep them from working.
    pub(crate) fn override_pasted(&self, spec: &mut Spec) {
        let is_pasted = |name: &str| {
            spec.servers().any(|(_, Server { config, .. })| {
                let is_needed = config.requirepass.is_some() && name.ends_with("auth");
                is_needed
                    || config.get(name)
                        != Config::default().with_profile(config.profile()).get(name)
            })
        };
        let lines: Vec<_> = self.settings.iter().filter(|it| is_pasted(&it.0)).cloned().collect();
        if has_settings(spec) {
            // An invalid one is reported when it is assumed.
            _ = configure(spec, &lines);
        }
    }

    /// Adds the file and line of the setting at `index` to its error, unless it came from the command line.
    fn locate(&self, (index, error): (usize, Error)) -> Error {
        let Some((file, line)) = &self.origins[index] else { return error };
        Error::InFile { file: file.display().to_string(), line: *line, error: error.into() }
    }

    fn add(&mut self, name: &str, value: &str, origin: Origin) -> Result<(), String> {
        let is_include = name.eq_ignore_ascii_case("include");
        if !is_include && !name.eq_ignore_ascii_case("aclfile") {
            self.settings.push((name.into(), value.into()));
            self.origins.push(origin);
            return Ok(());
        }
        let words = quote::split(value.as_bytes()).unwrap_or_default();
        let [file] = &words[..] else {
            return Err(with_origin(&origin, &format!("{name} needs one file name")));
        };
        let folder = origin.as_ref().and_then(|(file, _)| file.parent()).unwrap_or(Path::new(""));
        let path = folder.join(&*String::from_utf8_lossy(file));
        if is_include {
            expand(path).iter().try_for_each(|path| self.add_file(path, &origin))
        } else if file.is_empty() {
            Ok(())
        } else {
            self.add_users(&path, origin)
        }
    }

    fn add_file(&mut self, path: &Path, named_at: &Origin) -> Result<(), String> {
        for (line, origin) in self.lines(path, named_at)? {
            let (name, value) = name_and_value(&line);
            self.add(name, value, origin)?;
        }
        Ok(())
    }

    fn add_users(&mut self, path: &Path, named_at: Origin) -> Result<(), String> {
        let lines = self.lines(path, &named_at)?;
        // An ACL file that does not name the default user leaves it open, whatever `requirepass` says.
        self.add("user", "default on nopass ~* &* +@all", named_at)?;
        for (line, origin) in lines {
            let ("user", rules) = name_and_value(&line) else {
                return Err(with_origin(
                    &origin,
                    "each line of an ACL file must begin with \"user\"",
                ));
            };
            // In an ACL file, quotes are ordinary characters.
            let mut value = Vec::new();
            for rule in rules.split_whitespace() {
                quote::quoted(rule.as_bytes(), &mut value);
                value.push(b' ');
            }
            self.add("user", &String::from_utf8_lossy(&value), origin)?;
        }
        Ok(())
    }

    /// The lines of a file that are neither blank nor comments.
    fn lines(&mut self, path: &Path, named_at: &Origin) -> Result<Vec<(String, Origin)>, String> {
        let error =
            |reason: String| with_origin(named_at, &format!("{}: {reason}", path.display()));
        self.files_read += 1;
        if MAX_FILES < self.files_read {
            return Err(error(format!(
                "more than {MAX_FILES} files are included; does one include itself?"
            )));
        }
        let text = text_file::read(path, MAX_FILE_BYTES).map_err(error)?.replace("\r\n", "\n");
        let lines = text.split(['\n', '\r']).map(str::trim).zip(1..);
        let lines = lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
        Ok(lines.map(|(line, number)| (line.into(), Some((path.into(), number)))).collect())
    }
}

pub(crate) fn name_and_value(line: &str) -> (&str, &str) {
    line.trim().split_once(char::is_whitespace).unwrap_or((line.trim(), ""))
}

/// Whether the value of `--conf` is an existing file, or can only be meant as one.
pub(crate) fn is_path(text: &str) -> bool {
    let is_one_word = !text.contains(|c: char| c.is_whitespace() || c == '=');
    Path::new(text).is_file() || is_one_word && text.contains(['/', '\\', '.'])
}

fn with_origin(origin: &Origin, message: &str) -> String {
    match origin {
        Some((file, line)) => format!("{}:{line}: {message}", file.display()),
        None => message.into(),
    }
}

/// The files that match the wildcards in a file name, or the path itself if none does.
fn expand(path: PathBuf) -> Vec<PathBuf> {
    let pattern = path.file_name().unwrap_or_default().as_encoded_bytes();
    let entries = path.with_file_name(".").read_dir().into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name()).filter(|name| {
        let name = name.as_encoded_bytes();
        !name.starts_with(b".") && glob::matches(pattern, name)
    });
    let mut found: Vec<PathBuf> = names.map(|name| path.with_file_name(name)).collect();
    found.sort();
    if found.is_empty() { vec![path] } else { found }
}
