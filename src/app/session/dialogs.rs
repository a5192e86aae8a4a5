//! Opens and closes dialogs, and handles the choices of the embed dialog.

use crate::app::Session;
use crate::app::labs::pasted_cluster::PasteMsg;
use crate::app::labs::sharing::embed_options::{EmbedMsg, Embedding};
use crate::protocol::msg::figure::EmbedFormMessage;
use crate::protocol::page::Dialog;

impl Session {
    /// Opens a dialog, or closes the open one with `None`.
    pub(crate) fn show_dialog(&mut self, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Embed) {
            let untouched = self.run.as_ref().is_some_and(|run| run.user_actions() == 0);
            let chosen = self.embedding.get_or_insert(Embedding::new(self.page.lang, untouched));
            self.embed_form.resume(self.shelf.open().lab, chosen);
            chosen.first_sketch.take();
            self.embed_form.content.take();
            // When opened from a built-in lesson, preselect that lesson for the embed.
            let is_ours =
                |id: &&String| self.class.library().iter().any(|lesson| lesson.id == **id);
            if let Some(id) = self.class.at.as_ref().map(|at| &at.id).filter(is_ours) {
                chosen.pick(EmbedMsg::Lesson(id.clone()));
            }
        }
        self.share = matches!(dialog, Some(Dialog::Share | Dialog::Embed))
            .then(|| self.shared_moment().unwrap_or_default());
        self.page.dialog = dialog;
        self.page.asked = None;
        (self.pasted, self.question) = (None, None);
        self.shelf.listed &= dialog.is_none();
        if dialog == Some(Dialog::Paste) {
            self.paste_cluster(PasteMsg::Text(String::new()));
        }
    }

    pub(super) fn choose_for_embed(&mut self, pick: EmbedMsg) {
        match pick {
            // Only the playground has these parts.
            EmbedMsg::Control(_) | EmbedMsg::Story | EmbedMsg::Steps | EmbedMsg::Launch(_) => {
                self.embed_form.is_playground = true;
            }
            EmbedMsg::Moment | EmbedMsg::Beginning | EmbedMsg::Lang(_) => {
                self.embed_form.content.take();
            }
            EmbedMsg::Lesson(_) | EmbedMsg::Task(_) | EmbedMsg::Height(_) | EmbedMsg::Theme(_) => {}
        }
        let is_stored = matches!(pick, EmbedMsg::Task(_) | EmbedMsg::Height(_));
        if let Some(embedding) = &mut self.embedding {
            embedding.pick(pick);
        }
        if is_stored {
            self.save_embed_draft();
        }
    }

    fn save_embed_draft(&mut self) {
        if let Some(embedding) = &self.embedding {
            self.embed_form.save(self.shelf.open().lab, embedding, &mut self.effects);
        }
    }

    pub(super) fn on_embed_form(&mut self, message: EmbedFormMessage) {
        match message {
            EmbedFormMessage::Compact(is_on) => self.embed_form.is_playground = !is_on,
            EmbedFormMessage::Buttons(text) => {
                self.embed_form.buttons = text;
                self.save_embed_draft();
            }
            // `Backend` answers this with the still's frames.
            EmbedFormMessage::SaveStill => {}
        }
    }
}
