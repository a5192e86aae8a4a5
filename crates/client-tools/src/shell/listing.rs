//! `ls` and `find`. Files have no owner, mode or date here, so options that need one are not simulated.

use super::pattern::Glob;
use super::run::Shell;
use super::tools::split;
use crate::cli::Note;
use crate::shell::replay_log::ShellFlow;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeSet;

impl Shell<'_> {
    /// Every file and folder below a folder, as a relative path.
    fn paths_below(&mut self, folder: &str) -> ShellFlow<BTreeSet<String>> {
        let prefix = format!("{}/", self.state.absolute_path(folder).trim_end_matches('/'));
        let all = self.state.files.keys().chain(self.state.folders.iter());
        let with_parents = |path: &str| {
            let ends = path.match_indices('/').map(|(at, _)| at).chain([path.len()]);
            ends.map(|end| path[..end].to_owned()).collect::<Vec<_>>()
        };
        let paths: BTreeSet<String> =
            all.filter_map(|path| path.strip_prefix(&prefix)).flat_map(with_parents).gather();
        self.charge_steps(paths.len() / 8).map(|()| paths)
    }

    /// The exit code of `ls`; None for an option that is not simulated.
    pub(super) fn ls(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let (options, mut paths) = split(words, "");
        let has = |wanted: char| options.iter().any(|(option, _)| *option == wanted);
        if options.iter().any(|(option, _)| !"1aAdlh".contains(*option)) {
            return Ok(None);
        }
        if has('l') && self.interactive {
            self.write_note(Note::new("shell-note-ls", &[]))?;
        }
        paths.extend(paths.is_empty().then_some("."));
        let mut code = 0;
        for (nth, path) in paths.iter().enumerate() {
            self.check_path("ls", path);
            let is_folder = self.state.is_folder(path);
            if self.state.read(path).is_some() || is_folder && has('d') {
                self.print_stdout(&format!("{path}\n"))?;
            } else if is_folder {
                let is_listed = |name: &&String| {
                    !name.contains('/') && (has('a') || has('A') || !name.starts_with('.'))
                };
                let names: String = self
                    .paths_below(path)?
                    .iter()
                    .filter(is_listed)
                    .map(|name| format!("{name}\n"))
                    .collect();
                let gap = if nth == 0 { "" } else { "\n" };
                let title =
                    if paths.len() == 1 { String::new() } else { format!("{gap}{path}:\n") };
                self.print_stdout(&format!(
                    "{title}{}{names}",
                    if has('a') { ".\n..\n" } else { "" }
                ))?;
            } else {
                self.print_error(&format!(
                    "ls: cannot access '{path}': No such file or directory\n"
                ))?;
                code = 2;
            }
        }
        Ok(Some(code))
    }

    /// The exit code of `find FOLDER [-name PATTERN] [-type f|d] [-maxdepth N] [-delete]`; None for anything else.
    pub(super) fn find_files(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let (folder, mut rest) = match words {
            [folder, rest @ ..] if !folder.starts_with('-') => (folder.as_str(), rest),
            _ => (".", words),
        };
        let (mut name, mut kind, mut depth, mut deletes) = ("*", "", usize::MAX, false);
        while let [option, after @ ..] = rest {
            let value = after.first().map_or("", String::as_str);
            rest = after.get(1..).unwrap_or_default();
            match (option.as_str(), value.parse()) {
                ("-name", _) => name = value,
                ("-type", _) if value == "f" || value == "d" => kind = value,
                ("-maxdepth", Ok(levels)) => depth = levels,
                ("-delete", _) => (deletes, rest) = (true, after),
                _ => return Ok(None),
            }
        }
        self.check_path("find", folder);
        self.check_path("find", name);
        if !self.state.is_folder(folder) {
            self.print_error(&format!("find: '{folder}': No such file or directory\n"))?;
            return Ok(Some(1));
        }
        let below =
            self.paths_below(folder)?.into_iter().filter(|path| path.matches('/').count() < depth);
        let glob = Glob::new(name);
        for path in std::iter::once(folder.to_owned())
            .chain(below.map(|path| format!("{}/{path}", folder.trim_end_matches('/'))))
        {
            let is_kind = kind.is_empty() || (kind == "d") == self.state.is_folder(&path);
            match (is_kind && glob.matches(path.rsplit('/').next().unwrap_or(&path)), deletes) {
                (true, true) => _ = self.state.remove(&path),
                (true, false) => self.print_stdout(&format!("{path}\n"))?,
                (false, _) => {}
            }
        }
        self.charge_steps(glob.steps_used()?).map(|()| Some(0))
    }
}
