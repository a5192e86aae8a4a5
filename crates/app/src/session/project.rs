//! Handles the messages about the lab as a whole: its files, its storage and sharing it.

use super::teacher;
use crate::Session;
use crate::labs::opening::Opening;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{BrowserMessage, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;

impl Session {
    pub(super) fn on_project(&mut self, msg: ProjectMessage) {
        match msg {
            ProjectMessage::Boot => self.boot(),
            ProjectMessage::SetServerVersion(name) => self.choose_server(&name),
            ProjectMessage::Files(FileChange::Import(files))
                if self.page.dialog == Some(Dialog::Classroom) =>
            {
                self.upload_to_classroom(&files);
            }
            ProjectMessage::Files(change) => self.change(change),
            ProjectMessage::OpenFile(file) => self.editor.open(&file),
            ProjectMessage::ShowDiagnostic { file, line } => self.editor.show(&file, line),
            ProjectMessage::Edit { file, text } => self.write(&file, text),
            ProjectMessage::CopyConf => self.copy_conf(),
            ProjectMessage::OpenLab(name) => self.open_lab(&name),
            ProjectMessage::Paste(text) => teacher::paste(self, text),
            ProjectMessage::PasteInPrompt { text, before } => self.paste_in_prompt(&text, before),
            ProjectMessage::PasteDialog(step) => self.paste_cluster(step),
            ProjectMessage::Uploads(uploads) => self.take_uploads(uploads),
        }
    }

    pub(super) fn on_share(&mut self, msg: ShareMessage) {
        match msg {
            ShareMessage::Copy(text) => self.effects.push(Effect::Copy(text)),
            ShareMessage::OpenInWindow => self.open_in_new_window(),
            ShareMessage::Open(text) => self.open_recording(&text),
            ShareMessage::Fail(error) => self.opening = Some(Opening::Failed(error)),
            ShareMessage::CloseOpening => self.close_opening(),
            ShareMessage::Embed(pick) => self.choose_for_embed(pick),
            // `Backend` answers these with frames that a separate session renders.
            ShareMessage::ExportPicture { .. } | ShareMessage::SaveStill => {}
            ShareMessage::Save => self.save(),
            ShareMessage::Export => self.export(),
            ShareMessage::Transcript => self.effects.push(Effect::CopyTranscript),
        }
    }

    pub(super) fn on_browser(&mut self, msg: BrowserMessage) {
        match msg {
            BrowserMessage::Leave => self.save_open_lab(),
            BrowserMessage::StorageChanged { key, value } => {
                self.on_external_storage_change(&key, value.as_deref());
            }
            BrowserMessage::SaveFailed { effect, is_full } => self.on_save_failed(&effect, is_full),
            BrowserMessage::Resized { window, stage, track } => {
                self.page.resize(window, stage, track)
            }
        }
    }
}
