//! The files that a shell sees: the project on the host, a container's image and mounts, and the servers' `nodes.conf`.

use super::baseline::is_definition;
use super::{Origin, TerminalState};
use crate::sim::World;
use crate::sim::entry::Trace;
use crate::sim::ids::ClientId;
use slotlab_client_tools::cli::{Note, OutputPart};
use slotlab_client_tools::compose::{self, Caller, Files, HOME, HOST_FOLDER, ROOT_VARIABLE};
use slotlab_client_tools::shell::ShellSession;
use slotlab_client_tools::shell::data_files::skipped_data_removal;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::Time;
use std::sync::Arc;

/// The path of the generated Compose file that represents a command line's options.
pub(super) const OPTIONS_FILE: &str = ".options.yml";

/// With more servers, the `nodes.conf` files of the running ones are too large to render for every line.
const MAX_DATA_FILES: usize = 100;

/// Commands and subcommands that may read the project without naming a file.
const READERS: &str = "up run config scale build start restart compose docker-compose redis-server sh bash cat cd make";

/// Directories that articles use without creating them.
const SYSTEM_FOLDERS: &str = "/data /etc /mnt /opt /root /srv /tmp /usr/local/bin /usr/local/etc /usr/local/src /var/lib /var/log";

/// A server's `nodes.conf`, as a file of a shell.
#[derive(Clone, Debug)]
pub(super) struct DataFile {
    pub(super) path: String,
    server: ContainerIx,
    text: Arc<str>,
}

/// Resolves `path` relative to `folder`, and removes `.` and `..`.
pub(super) fn absolute(folder: &str, path: &str) -> String {
    let whole = if path.starts_with('/') { path.to_owned() } else { format!("{folder}/{path}") };
    let mut parts = Vec::new();
    for part in whole.split('/') {
        match part {
            "" | "." => {}
            ".." => _ = parts.pop(),
            name => parts.push(name),
        }
    }
    format!("/{}", parts.join("/"))
}

impl World {
    /// Where the project is on the simulated host.
    pub fn project_folder(&self) -> String {
        format!("{HOME}/{}", self.spec.project)
    }

    /// The working directory and the variables that lines at `at` have left, if any has run there.
    pub fn shell_session(&self, at: Place) -> Option<&ShellSession> {
        self.terminal.sessions.get(&at)
    }

    /// The actions that bring the host's copy of a project up to date, as far as `line` may read it.
    pub fn file_updates(&self, files: &Files, line: &str, at: Place) -> Vec<Action> {
        let (root, copied) = (self.project_folder(), &self.terminal.copied);
        let words = || {
            line.split(|letter: char| letter.is_whitespace() || "|;&()<>'\"`/=".contains(letter))
        };
        let reads_all = words().any(|word| ["ls", "find", "cp"].contains(&word));
        let names_file = |word: &str| {
            files.iter().any(|(path, _)| {
                path.split('/').any(|name| name == word)
                    || word.starts_with("*.") && path.ends_with(&word[1..])
            })
        };
        let is_reader = |word: &str| {
            READERS.split(' ').any(|reader| reader == word)
                || ["ps", "inspect"].contains(&word) && self.needs_image_tags(files)
        };
        // A container sees files through its mounts, under other names.
        let is_inside = at != Place::Host || words().any(|word| word == "exec");
        if !reads_all && !is_inside && !words().any(|word| is_reader(word) || names_file(word)) {
            return Vec::new();
        }
        let wanted = compose::mentioned(files, line);
        let mut changes = Vec::new();
        for (name, text) in files.iter() {
            let path = name
                .strip_prefix(HOST_FOLDER)
                .filter(|path| path.starts_with('/'))
                .map_or_else(|| format!("{root}/{name}"), str::to_owned);
            let before = copied.get(&path).map(|text| &**text);
            if before != Some(text) && (reads_all || before.is_some() || wanted.contains(name)) {
                changes.push((path, Some(text.to_owned())));
            }
        }
        let is_gone = |path: &&String| {
            path.strip_prefix(&format!("{root}/")).is_some_and(|name| files.get(name).is_none())
        };
        changes.extend(copied.keys().filter(is_gone).map(|path| (path.clone(), None)));
        Action::mount_files(changes)
    }

    /// The files that the shell has changed and that are still as they were copied, with their new texts.
    pub fn shell_edits(&self, files: &Files) -> Vec<(String, String)> {
        let Some(session) = self.shell_session(Place::Host) else { return Vec::new() };
        let edit = |(path, copied): (&String, &Arc<str>)| {
            let text = session
                .files()
                .get(path)
                .filter(|text| !Arc::ptr_eq(text, copied) && *text != copied)?;
            let (name, _) = files
                .get_key_value(&self.project_path(path))
                .filter(|(_, current)| *current == &**copied)?;
            Some((name.to_owned(), text.to_string()))
        };
        self.terminal.copied.iter().filter_map(edit).collect()
    }

    /// `files` with what shells on the host have written and removed.
    pub fn changed_project(&self, files: &Files) -> Files {
        let (session, mut files) = (self.host_session(), files.clone());
        for path in self.terminal.copied.keys().chain(session.files().keys()) {
            match session.files().get(path) {
                Some(text) => files.insert(&self.project_path(path), &**text),
                None => _ = files.remove(&self.project_path(path)),
            }
        }
        files
    }

    /// Whether the host has files of the project.
    pub fn has_project_files(&self) -> bool {
        !self.terminal.copied.is_empty()
    }

    pub(super) fn terminal_mut(&mut self) -> &mut TerminalState {
        Arc::make_mut(&mut self.terminal)
    }

    pub(super) fn copy_to_host(&mut self, files: &[(&str, Option<&str>)]) {
        let (mut session, root) = (self.host_session(), self.project_folder());
        let terminal = self.terminal_mut();
        for (path, text) in files {
            let path =
                if path.starts_with('/') { (*path).to_owned() } else { absolute(&root, path) };
            let text: Option<Arc<str>> = text.map(Arc::from);
            session.set_file(&path, text.clone());
            let is_edit = terminal.copied.get(&path).is_some_and(|old| Some(old) != text.as_ref());
            terminal.has_edits |= is_edit && !is_definition(&path);
            match text {
                Some(text) => terminal.copied.insert(path, text),
                None => terminal.copied.remove(&path),
            };
        }
        terminal.sessions.insert(Place::Host, session.clone());
        self.read_initial_images(&session, false);
    }

    /// Writes the file `from` to the path or into the folder `to`.
    pub(super) fn copy_to_container(
        &mut self,
        ix: ContainerIx,
        from: &str,
        to: &str,
        text: &Arc<str>,
    ) {
        let (mut session, _) = self.open_session(Place::Container(ix));
        let mut path = absolute("/", to);
        if to.ends_with('/')
            || ["/", "/tmp", "/data", "/etc", session.folder()].contains(&path.as_str())
        {
            path = absolute(&path, from.rsplit('/').next().unwrap_or(from));
        }
        session.set_file(&path, Some(text.clone()));
        self.terminal_mut().sessions.insert(Place::Container(ix), session);
    }

    pub(super) fn host_session(&self) -> ShellSession {
        self.shell_session(Place::Host).cloned().unwrap_or_else(|| {
            let variables = [("HOME", HOME), ("USER", "slotlab")]
                .map(|(name, value)| (name.to_owned(), value.to_owned()));
            let (folder, hostname) = (self.project_folder(), "localhost".to_owned());
            let start = StartCommand {
                variables: variables.into(),
                folder,
                hostname,
                ..StartCommand::default()
            };
            let mut session = ShellSession::new(&start);
            if self.article_host().is_some() {
                SYSTEM_FOLDERS.split(' ').for_each(|path| session.set_folder(path));
                session.set_folder(&start.folder);
            }
            session
        })
    }

    /// The session in which a line starts, and the machine's name and addresses.
    pub(super) fn open_session(&mut self, at: Place) -> (ShellSession, StartCommand) {
        let Place::Container(ix) = at else {
            let session = self.host_session();
            self.terminal_mut().sessions.insert(at, session.clone());
            let addresses =
                self.spec.host_addresses.iter().map(ToString::to_string).take(1).collect();
            return (
                session,
                StartCommand { hostname: "localhost".into(), addresses, ..StartCommand::default() },
            );
        };
        let mut start = self.shell_start_in(ix, &[], None);
        start.files.remove(&format!("{}/nodes.conf", start.folder));
        start.hostname = super::container_id::id(&self.spec, ix);
        if let Some(service) = self.service_start(ix) {
            start.files.extend(service.files);
            start.variables.extend(service.variables);
            start.folder = service.folder;
        }
        let hosts: String =
            start.addresses.iter().map(|ip| format!("{ip}\t{}\n", start.hostname)).collect();
        start.files.insert("/etc/hosts".into(), format!("127.0.0.1\tlocalhost\n{hosts}"));
        start.files.insert("/etc/hostname".into(), format!("{}\n", start.hostname));
        let terminal = self.terminal_mut();
        let session = terminal.sessions.entry(at).or_insert_with(|| ShellSession::new(&start));
        let before = terminal.mounted.insert(ix, start.files.clone()).unwrap_or_default();
        for (path, text) in
            start.files.iter().filter(|(path, text)| before.get(*path) != Some(text))
        {
            session.set_file(path, Some(text.as_str().into()));
        }
        (
            session.clone(),
            StartCommand {
                hostname: start.hostname,
                addresses: start.addresses,
                ..StartCommand::default()
            },
        )
    }

    /// How the project was read when a container was created.
    pub(super) fn origin(&self, ix: ContainerIx, host: &ShellSession) -> Arc<Origin> {
        self.terminal.origins.get(&ix).cloned().unwrap_or_else(|| {
            Arc::new(Origin {
                caller: self.caller(host.environment()),
                options: String::new(),
                project: None,
                images: std::collections::BTreeMap::new(),
            })
        })
    }

    /// The command, variables and files that the project's files define for a container.
    pub(super) fn service_start(&self, ix: ContainerIx) -> Option<StartCommand> {
        let session = self.shell_session(Place::Host)?;
        let origin = self.origin(ix, session);
        let service = self.spec.container(ix)?.service.split(':').next()?;
        compose::service_start(
            &origin.caller,
            &self.project_files(session, &[], &origin.options),
            service,
        )
    }

    /// The context of a Compose invocation in the project's directory, with these variables.
    pub(super) fn caller(
        &self,
        mut variables: std::collections::BTreeMap<String, String>,
    ) -> Caller {
        variables.insert(ROOT_VARIABLE.into(), self.project_folder());
        Caller { variables, folder: Some(self.spec.project.clone()), ..Caller::default() }
    }

    /// The path that a file of the host has among [`World::project_files`].
    pub(super) fn project_path(&self, path: &str) -> String {
        match path.strip_prefix(&self.project_folder()) {
            Some(rest) if rest.is_empty() || rest.starts_with('/') => format!(".{rest}"),
            _ => format!("./{HOST_FOLDER}{path}"),
        }
    }

    /// The host's files as Compose reads them, excluding the servers' data files.
    pub(super) fn project_files(
        &self,
        session: &ShellSession,
        data: &[DataFile],
        options: &str,
    ) -> Files {
        let mut files = Files::new().with(OPTIONS_FILE, options);
        for (path, text) in session.files() {
            let is_data = data.iter().any(|file| file.path == *path);
            if let Some(text) = if is_data { self.terminal.copied.get(path) } else { Some(text) } {
                files.insert(&self.project_path(path), &**text);
            }
        }
        files
    }

    /// The files of a server, whether or not it runs.
    pub fn disk_of(&self, ix: ContainerIx) -> Option<crate::node::persistence::Disk> {
        self.node(ix).map(|node| node.disk()).or_else(|| {
            let server = self.server(ix)?;
            let mut disk = self.disks.get(&server.disk)?.clone();
            disk.nodes_conf = self.own_nodes_conf(server, disk.nodes_conf);
            Some(disk)
        })
    }

    /// Puts the `nodes.conf` files that can be seen at `at` into a session.
    pub(super) fn show_data_files(&self, at: Place, session: &mut ShellSession) -> Vec<DataFile> {
        let mut shown = Vec::new();
        let shows_all = self.spec.servers().count() <= MAX_DATA_FILES;
        for (ix, server) in self.spec.servers() {
            let container = self.spec.container(ix).and_then(|it| it.parent).unwrap_or(ix);
            let path = match (at, server.disk.strip_prefix("./")) {
                (Place::Host, _) if !shows_all && self.is_up(ix) => continue,
                (Place::Host, Some(path)) => match path.strip_prefix(HOST_FOLDER) {
                    Some(path) => path.to_owned(),
                    None => absolute(&self.project_folder(), path),
                },
                (Place::Host, None) if server.disk.starts_with('/') => server.disk.clone(),
                (Place::Container(here), _) if here == container => {
                    let folder = absolute("/data", &server.config.get("dir").unwrap_or_default());
                    absolute(&folder, &server.config.cluster_config_file)
                }
                _ => continue,
            };
            if let Some(text) = self.disk_of(ix).and_then(|disk| disk.nodes_conf) {
                session.set_file(&path, Some(text.clone()));
                shown.push(DataFile { path, server: ix, text });
            }
        }
        shown
    }

    /// Lets a running script see the `nodes.conf` files as they are now.
    pub(super) fn refresh_data_files(&mut self, client: ClientId) {
        let Some(job) = self.job(client) else { return };
        let mut before = job.before.clone();
        let files = self.show_data_files(Place::Host, &mut before);
        let Some(job) = self.job_mut(client) else { return };
        job.run.side_effects().files =
            files.iter().map(|it| (it.path.clone(), it.text.clone())).collect();
        (job.before, job.data_files) = (before, files);
    }

    /// Applies a script's changes to `nodes.conf` files. A stopped server's file can be edited, and deleting it deletes
    /// the server's data. Changing a running server's file is not simulated.
    pub(super) fn apply_data_file_changes(&mut self, client: ClientId, trace: &mut Trace<'_>) {
        self.note_hidden_data_files(client, trace);
        let Some(job) = self.job_mut(client) else { return };
        let files = job.run.session().files();
        let changed =
            job.data_files.extract_if(.., |file| files.get(&file.path) != Some(&file.text));
        let changed: Vec<_> = changed.map(|file| (files.get(&file.path).cloned(), file)).collect();
        if skipped_data_removal(&job.run) && changed.is_empty() {
            let began = job.began;
            self.terminal_mut().skipped_data_removal = Some(began);
        }
        for (text, file) in changed {
            let is_applied = match text {
                Some(text) => self.edit_data_file(client, DataFile { text, ..file.clone() }),
                None => self.apply_for_script(&Action::LoseDisk(file.server), trace.log).is_ok(),
            };
            if !is_applied {
                self.note_unsupported_write(client, &file.path);
                let note = Note::new("shell-note-data-file", &[("path", &file.path)]);
                self.show_note(client, note, trace);
            }
        }
    }

    pub(crate) fn has_skipped_data_removal(&self, since: Time) -> bool {
        Some(since) <= self.terminal.skipped_data_removal
    }

    /// Prints a note about the [`MAX_DATA_FILES`] limit after an error that mentions a file which the limit may hide.
    fn note_hidden_data_files(&mut self, client: ClientId, trace: &mut Trace<'_>) {
        let Some(job) = self.job(client) else { return };
        let may_be_hidden = |(_, error): &(u32, OutputPart)| {
            let OutputPart::Text(error) = error else { return false };
            MAX_DATA_FILES < self.spec.servers().count()
                && self
                    .spec
                    .servers()
                    .any(|(_, it)| error.contains(&*it.config.cluster_config_file))
        };
        if job.run.observation().errors.iter().any(may_be_hidden) {
            let note =
                Note::new("shell-note-hidden-files", &[("max", &MAX_DATA_FILES.to_string())]);
            self.show_note(client, note, trace);
        }
    }

    /// Writes a stopped server's `nodes.conf`. Returns false if the server runs or has no files.
    fn edit_data_file(&mut self, client: ClientId, file: DataFile) -> bool {
        let Some(server) = self.server(file.server).filter(|_| !self.is_up(file.server)) else {
            return false;
        };
        let disk = server.disk.clone();
        let Some(disk) = self.disks.get_mut(&disk) else { return false };
        disk.nodes_conf = Some(file.text.clone());
        let Some(job) = self.job_mut(client) else { return false };
        // The text belongs to the server's disk, so it is not kept among the host's files.
        job.before.set_file(&file.path, Some(file.text.clone()));
        job.data_files.push(file);
        true
    }

    /// Saves a finished line's file changes in its session and, if it was typed, also its variables and directory.
    pub(super) fn save_session(&mut self, client: ClientId, status: i32) {
        let Some(place) = self.clients.all.get(&client).map(|it| it.place) else { return };
        let Some(job) = self.job_mut(client) else { return };
        let (before, mut after, is_typed) =
            (job.before.clone(), job.run.session().clone(), job.is_typed);
        after.set_status(status);
        let Some(session) = self.terminal_mut().sessions.get_mut(&place) else { return };
        session.merge_files(&before, &after);
        if is_typed {
            session.merge_state(&before, &after);
        }
    }

    /// Keeps the files that a line has written so far, so that the containers which it starts see them.
    pub(super) fn save_files(&mut self, client: ClientId) {
        let Some(job) = self.job_mut(client) else { return };
        let (before, after) = (job.before.clone(), job.run.session().clone());
        job.before.merge_files(&before, &after);
        if let Some(session) = self.terminal_mut().sessions.get_mut(&Place::Host) {
            session.merge_files(&before, &after);
        }
    }

    /// Discards the shell session and files of a removed container.
    pub(in crate::sim) fn forget_shell(&mut self, at: Place) {
        if let (true, Place::Container(ix)) = (self.terminal.sessions.contains_key(&at), at) {
            self.terminal_mut().sessions.remove(&at);
            self.terminal_mut().mounted.remove(&ix);
        }
    }
}
