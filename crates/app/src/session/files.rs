//! Handles files and text: edits the lab's files, opens dropped or pasted content, and creates downloads.

use crate::Notice;
use crate::Session;
use crate::classroom::backup;
use crate::classroom::backup::is_backup;
use crate::formats::{Assignment, Handout};
use crate::labs::config_sync::ConfigSync;
use crate::labs::editor::with_bus_ports;
use crate::labs::incoming_files;
use crate::labs::opening::{Opening, RecordingOrigin, is_cluster, is_compose};
use crate::labs::storage::ReadError;
use crate::labs::undo::history::Transition;
use crate::labs::undo::user_action::UserAction;
use crate::labs::uploads::{project_files, without_sheets};
use crate::lessons::saved_progress::SavedProgress;
use crate::simulation::run::Run;
use crate::simulation::server_version;
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{Files, Severity};
use slotlab_client_tools::{compose, paste};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::Profile;
use slotlab_common::model::files::Upload;
use slotlab_engine::sim::Place;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage, HostMessage};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::feedback::FEEDBACK;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lessons::{ASSIGNMENT, HAND_IN};
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::page::{Dialog, Panel, Topic};
use slotlab_ui_protocol::view::challenges::CHALLENGE;

impl Session {
    /// Replaces the text of a project file, as an undoable edit.
    pub(crate) fn write(&mut self, file: &str, text: String) {
        let before = self.editor.clone();
        self.editor.edit(file, text);
        if let Some(files) = server_version::after_edit(before.files(), self.editor.files(), file)
            .filter(|_| self.lesson_visit().is_none())
        {
            self.editor.replace_files(files);
        }
        self.record_file_change(UserAction::EditedFile(file.to_owned()), before);
    }

    /// Starts the lab again on another version, or changes the version in the builder.
    pub(super) fn choose_server(&mut self, name: &str) {
        let Ok(profile) = name.parse::<Profile>() else {
            self.notice =
                Some(Notice::InvalidOption(server_version::unknown(self.page.lang, name)));
            return;
        };
        if self.navigation.topic == Topic::Build {
            let (builder, mut cx) = self.builder();
            return builder.set_server(profile, &mut cx);
        }
        if !self.can_switch_server() {
            return;
        }
        let without_files = self.run.as_ref().filter(|_| self.editor.is_blank());
        let spec = without_files.map(|run| run.initial_spec().clone().with_profile(profile));
        let (run_ref, before) = (self.labs.next_run(), self.leave_run());
        if let Some(spec) = spec {
            self.enter_run(run_ref, Run::formed(&spec, self.seed, Vec::new()));
        } else {
            self.editor.replace_files(server_choice::switch(self.editor.files(), profile));
            self.start_formed_cluster(run_ref);
        }
        if let Some(before) = before {
            self.record_undo_step(
                UserAction::ChangedVersion(server_version::label(profile)),
                Transition::OpenRun(before),
            );
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, run_ref.lab.0));
    }

    /// Shows in the editor what the shell has changed in a file, unless the user has edited it since.
    pub(super) fn sync_shell_edits(&mut self) {
        let Some(run) =
            self.run.as_ref().filter(|run| run.timeline().horizon() <= run.world().now())
        else {
            return;
        };
        for (path, text) in run.world().shell_edits(self.editor.files()) {
            self.editor.edit(&path, text);
            self.labs.schedule_save();
            // Sync the file to the simulated host, so that the user can revert the change later.
            let copies = self
                .run
                .iter()
                .flat_map(|run| run.world().file_updates(self.editor.files(), "cat", Place::Host));
            for action in copies.collect::<Vec<_>>() {
                self.context().act(action);
            }
        }
    }

    /// Applies a change, such as a new, renamed or deleted file, to the project.
    pub(super) fn change(&mut self, change: FileChange) {
        let before = self.editor.clone();
        let (has_changed, action) = match change {
            FileChange::New(path) => {
                self.route(PageMessage::ShowPanel(Panel::Files).into());
                self.effects.push(Effect::Focus("file-text"));
                (
                    self.editor.create_file(&compose::stored_path(&path)),
                    UserAction::CreatedFile(path),
                )
            }
            FileChange::Rename { from, to } => {
                (self.editor.rename(&from, &to), UserAction::MovedFile(from, to))
            }
            FileChange::Delete(path) => (self.editor.delete(&path), UserAction::DeletedFile(path)),
            FileChange::Import(files) => return self.take_files(files),
            FileChange::ApplyToOthers => return self.copy_edit_to_other_configs(),
            FileChange::PublishBusPorts => return self.add_bus_ports(),
        };
        if has_changed {
            self.record_file_change(action, before);
        }
    }

    /// Changes the preview in the builder; otherwise the open lab's `lab.json`, or the power of one of its hosts.
    pub(super) fn on_host(&mut self, msg: HostMessage) {
        if let (Topic::Build, HostMessage::Move(node, host)) = (self.navigation.topic, &msg) {
            let (builder, mut cx) = self.builder();
            return builder.move_node(*node, *host, &mut cx);
        }
        if let HostMessage::Power(host, is_on) = msg {
            return self.controls_handler().power_host(host, is_on);
        }
        let run = self.run.as_ref().filter(|_| self.can_edit_hosts());
        let hosts = run.and_then(|run| run.regrouped(msg));
        self.write_hosts(hosts);
    }

    pub(super) fn write_hosts(&mut self, hosts: Option<Vec<compose::hosts::DeclaredHost>>) {
        if let Some(text) =
            hosts.and_then(|hosts| compose::hosts::write(self.editor.files(), &hosts))
        {
            self.write(LAB_FILE, text);
        }
    }

    /// Opens a pasted cluster as a new lab, paused at the moment when its servers are up.
    pub(super) fn open_pasted_lab(&mut self, files: Files, run: Option<Run>) {
        self.leave_builder();
        self.open_named(files, word(self.page.lang, "paste-lab"), run);
    }

    /// Opens the builder's layout as a new lab.
    pub(super) fn create_cluster(&mut self) {
        let (lang, layout) = (self.page.lang, self.tools.builder.layout());
        let args = [("nodes", layout.nodes().into()), ("hosts", layout.hosts.into())];
        self.leave_lesson();
        // The preview's master-replica pairs are only valid for the default seed.
        let user_seed = std::mem::replace(&mut self.seed.0, crate::labs::editor::SEED);
        self.open_named(self.tools.builder.project(lang), text(lang, "build-size", &args), None);
        self.seed.0 = user_seed;
        self.navigation.show_cluster(StageKind::Hosts);
        self.effects.push(Effect::Focus("stage"));
    }

    /// Opens a new lab with this name. Without `run`, it starts at the moment when its cluster has formed.
    pub(super) fn open_named(&mut self, files: Files, name: String, run: Option<Run>) {
        let before = self.leave_run();
        self.new_lab(files);
        self.make_hosts_explicit();
        let run_ref = self.labs.open();
        self.labs.rename(run_ref.lab, name);
        match run {
            Some(run) => {
                self.enter_run(run_ref, run);
                self.simulation.awaits_first_action = true;
            }
            None => self.start_formed_cluster(run_ref),
        }
        if let Some(before) = before {
            self.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(before));
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, run_ref.lab.0));
    }

    /// Adds the cluster bus ports to the compose file, and shows the edit if there is room beside the stage.
    fn add_bus_ports(&mut self) {
        let Some((path, text)) = self.editor.files().compose_file() else { return };
        let Some((text, line)) = with_bus_ports(text) else { return };
        let path = path.to_owned();
        self.write(&path, text);
        self.editor.show(&path, line);
        if self.page.has_room_beside() {
            self.page.show(Panel::Files, true);
        }
    }

    /// Copies the edit of the open config file to the other servers' config files.
    fn copy_edit_to_other_configs(&mut self) {
        let Some(ConfigSync { files, .. }) = self.config_edit_to_copy() else { return };
        let before = self.editor.clone();
        self.editor.rewrite(&files);
        self.record_file_change(UserAction::SyncedConfigs(files.len() + 1), before);
    }

    pub(super) fn copy_conf(&mut self) {
        if let Some(copies) = self.editor.missing_conf_copies() {
            self.add_files(&copies.files);
        }
    }

    pub(super) fn add_files(&mut self, files: &Files) {
        let before = self.editor.clone();
        self.editor.add_files(files);
        self.record_file_change(UserAction::AddedFiles(files.iter().count()), before);
    }

    pub(super) fn take_uploads(&mut self, uploads: Vec<Upload>) {
        if crate::formats::course::parser::are_classes(&uploads) {
            self.show_dialog(Some(Dialog::Classroom));
        }
        if self.page.dialog == Some(Dialog::Classroom) {
            return self.update_classroom(ClassroomMessage::Files(uploads));
        }
        let uploads = without_sheets(uploads);
        if self.shows_key_list() {
            let (hashing, mut cx) = self.hashing();
            let skipped = hashing.take_uploads(uploads, &mut cx);
            self.warnings.skipped = Some(skipped).filter(|skipped| !skipped.is_empty());
            return;
        }
        if let [Upload { text: Ok(text), .. }] = &uploads[..]
            && self.is_create_output(text)
        {
            return self.route(Message::Build(BuildMessage::Steps(CreateStepsMessage::Paste(
                text.clone(),
            ))));
        }
        let (files, skipped) = project_files(uploads);
        if files.is_empty() {
            // A dialog would cover the warning.
            self.show_dialog(None);
            self.labs.is_list_open = false;
            self.warnings.skipped = Some(skipped);
        } else {
            self.warnings.skipped = Some(skipped).filter(|skipped| !skipped.is_empty());
            self.take_files(files);
        }
    }

    /// Handles dropped or pasted files, which may be a recording, a new project or more files for this one.
    pub(super) fn take_files(&mut self, files: Files) {
        let folder = files.common_folder().map(str::to_owned);
        let files = files.without_common_folder();
        let entries: Vec<(&str, &str)> = files.iter().collect();
        if let [(_, text)] = entries[..]
            && is_backup(text)
        {
            return self.import_backup(text);
        }
        // Cluster listings printed by nodes are not project files. Several listings are read as one text.
        let is_paste_dialog = self.page.dialog == Some(Dialog::Paste);
        let is_listing =
            |(_, text): &(&str, &str)| (is_paste_dialog && !is_compose(text)) || is_cluster(text);
        let is_listing_or_pods =
            |file: &(&str, &str)| is_listing(file) || paste::Listing::read(file.1).has_pods();
        if files.compose_file().is_none()
            && entries.iter().all(is_listing_or_pods)
            && entries.iter().any(is_listing)
        {
            let texts: Vec<&str> = entries.iter().map(|(_, text)| *text).collect();
            return self.offer_cluster(&texts.join("\n"));
        }
        if let [(_, text)] = entries[..]
            && let Some(progress) = SavedProgress::of_file(text)
        {
            return self.merge_progress(progress);
        }
        if let [(path, text)] = entries[..] {
            let is_recording = path.ends_with(".json") && path != LAB_FILE;
            // An uploaded compose file may have any name.
            let is_exercise = text.contains(HAND_IN)
                || text.contains(FEEDBACK)
                || text.contains(CHALLENGE)
                || text.contains(ASSIGNMENT)
                || Handout::read(text).is_some();
            if is_recording || is_exercise || (files.compose_file().is_none() && is_compose(text)) {
                return self.open_recording(text);
            }
        }
        // A folder's compose file may have another name, or be in a subfolder.
        if files.compose_file().is_some()
            || folder.is_some() && entries.iter().any(|(_, text)| is_compose(text))
        {
            return self.open_project(files, folder);
        }
        files.iter().for_each(|(path, text)| self.import.loose_files.insert(path, text));
        self.add_files(&incoming_files::place_files(&files, &self.editor));
    }

    /// Opens the user's own project, named after its folder. If it has errors, the Files panel shows them.
    pub(super) fn open_project(&mut self, files: Files, name: Option<String>) {
        let is_saved_lab = files.get(LAB_FILE).is_some();
        let mut files = incoming_files::with_project_name(files, name.as_deref());
        if !is_saved_lab && files.get(LAB_FILE).is_some() {
            files = server_choice::write(&files, ServerChoice::Image);
        }
        self.open_files(files);
        if let Some(name) = name {
            self.rename_lab(self.labs.open().lab, name);
        }
        let mut diagnostics = self.editor.parsed().diagnostics.iter();
        let has_errors =
            diagnostics.any(|diagnostic| diagnostic.code.severity() == Severity::Error);
        if has_errors && self.page.has_room_beside() {
            self.page.show(Panel::Files, true);
        }
    }

    /// Starts to open the content of a link or a file. A compose file opens as a project, not as a recording.
    pub(crate) fn open_recording(&mut self, text: &str) {
        self.navigation.showed_link_error = false;
        self.show_dialog(None);
        self.controls_handler().close_menu();
        self.leave_builder();
        if !text.starts_with('{') && text.contains(HAND_IN) {
            return self.open_hand_in(text);
        }
        if !text.starts_with('{') && text.contains(FEEDBACK) {
            return crate::learning::flow::feedback::open_link(self, text);
        }
        if let Some(read) = Assignment::read(text).filter(|_| !text.starts_with('{')) {
            return self.open_assignment(read);
        }
        if let Some(handout) = Handout::read(text) {
            return self.open_handout(handout);
        }
        if !text.starts_with('{') && text.contains(CHALLENGE) {
            return crate::learning::flow::challenges::open_link(self, text);
        }
        self.opening = Some(match Recording::read(text) {
            Ok(mut recording) => {
                let link_context = recording.context.take();
                Opening::replaying(
                    recording,
                    RecordingOrigin::Shared { text: text.into(), setting: link_context },
                )
            }
            Err(_) if is_compose(text) => {
                return self.open_files(Files::new().with("docker-compose.yml", text));
            }
            Err(error) => Opening::Failed(error),
        });
    }

    /// Imports a backup file and shows the result in the list of labs.
    pub(crate) fn import_backup(&mut self, text: &str) {
        let before = self.storage.lab_copies();
        let result = backup::read(text).map(|backup| self.classroom_handler().import_all(backup));
        if result.is_ok() {
            self.load_records(&before);
        }
        self.show_import_result(result);
    }

    /// Opens the list of labs, which says how many records a file added or why it cannot be read.
    fn show_import_result(&mut self, result: Result<usize, ReadError>) {
        self.show_dialog(None);
        (self.storage.imported, self.labs.is_list_open) = (Some(result), true);
        self.effects.push(Effect::ScrollIntoView("storage-status"));
    }

    /// Merges progress from another browser, where the later entry wins. The list of lessons shows the result.
    fn merge_progress(&mut self, imported: Result<SavedProgress, ReadError>) {
        let imported = match imported {
            Ok(imported) => imported,
            Err(ReadError::Damaged(_)) => {
                (self.lessons.imported_count, self.lessons.has_damaged_file) = (None, true);
                return self.show_dialog(Some(Dialog::Lessons));
            }
            Err(error) => return self.show_import_result(Err(error)),
        };
        self.lessons.has_damaged_file = false;
        self.lessons.imported_count = Some(self.lessons.merge_progress(imported));
        self.lesson_handler().persist_progress();
        self.show_dialog(Some(Dialog::Lessons));
    }
}
