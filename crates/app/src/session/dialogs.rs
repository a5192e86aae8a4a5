//! Opens and closes dialogs, and handles the choices of the embed dialog.

use crate::Session;
use crate::labs::sharing::embed_options::Embedding;
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::page::Dialog;

impl Session {
    /// Opens a dialog, or closes the open one with `None`.
    pub(crate) fn show_dialog(&mut self, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Embed) {
            let is_untouched = self.run.as_ref().is_some_and(|run| run.user_actions() == 0);
            let options =
                self.sharing.embedding.get_or_insert(Embedding::new(self.page.lang, is_untouched));
            self.sharing.embed_draft.resume(self.labs.open().lab, options);
            options.first_sketch.take();
            options.content.take();
            // When opened from a built-in lesson, preselect that lesson for the embed.
            let is_built_in =
                |id: &&String| self.lessons.library().iter().any(|lesson| lesson.id == **id);
            if let Some(id) = self.lessons.active.as_ref().map(|at| &at.id).filter(is_built_in) {
                options.update(EmbedMessage::Lesson(id.clone()));
            }
        }
        self.sharing.moment = matches!(dialog, Some(Dialog::Share | Dialog::Embed))
            .then(|| self.shared_moment().unwrap_or_default());
        (self.page.dialog, self.page.open_term) = (dialog, None);
        (self.import.pasted, self.simulation.why_question) = (None, None);
        self.labs.is_list_open &= dialog.is_none();
        if dialog == Some(Dialog::Paste) {
            self.paste_cluster(PasteMessage::Text(String::new()));
        }
    }

    pub(super) fn choose_for_embed(&mut self, msg: EmbedMessage) {
        let Some(embedding) = &mut self.sharing.embedding else { return };
        let is_stored = matches!(
            msg,
            EmbedMessage::Task(_) | EmbedMessage::Height(_) | EmbedMessage::Buttons(_)
        );
        embedding.update(msg);
        if is_stored {
            self.sharing.embed_draft.save(self.labs.open().lab, embedding, &mut self.effects);
        }
    }
}
