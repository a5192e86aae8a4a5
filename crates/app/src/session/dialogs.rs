//! Opens and closes dialogs, and handles the choices of the embed dialog.

use crate::Session;
use crate::labs::pasted_cluster::PasteMsg;
use crate::labs::sharing::embed_options::{EmbedMsg, Embedding};
use slotlab_ui_protocol::page::Dialog;

impl Session {
    /// Opens a dialog, or closes the open one with `None`.
    pub(crate) fn show_dialog(&mut self, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Embed) {
            let untouched = self.run.as_ref().is_some_and(|run| run.user_actions() == 0);
            let chosen = self.embedding.get_or_insert(Embedding::new(self.page.lang, untouched));
            self.embed_draft.resume(self.shelf.open().lab, chosen);
            chosen.first_sketch.take();
            chosen.content.take();
            // When opened from a built-in lesson, preselect that lesson for the embed.
            let is_ours =
                |id: &&String| self.class.library().iter().any(|lesson| lesson.id == **id);
            if let Some(id) = self.class.at.as_ref().map(|at| &at.id).filter(is_ours) {
                chosen.pick(EmbedMsg::Lesson(id.clone()));
            }
        }
        self.share = matches!(dialog, Some(Dialog::Share | Dialog::Embed))
            .then(|| self.shared_moment().unwrap_or_default());
        (self.page.dialog, self.page.asked) = (dialog, None);
        (self.pasted, self.question) = (None, None);
        self.shelf.listed &= dialog.is_none();
        if dialog == Some(Dialog::Paste) {
            self.paste_cluster(PasteMsg::Text(String::new()));
        }
    }

    pub(super) fn choose_for_embed(&mut self, pick: EmbedMsg) {
        let Some(embedding) = &mut self.embedding else { return };
        let is_stored =
            matches!(pick, EmbedMsg::Task(_) | EmbedMsg::Height(_) | EmbedMsg::Buttons(_));
        embedding.pick(pick);
        if is_stored {
            self.embed_draft.save(self.shelf.open().lab, embedding, &mut self.effects);
        }
    }
}
