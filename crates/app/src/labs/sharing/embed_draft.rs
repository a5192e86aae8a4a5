//! Stores what an author has entered in the embed dialog, so that a return to the same lab finds it.

use super::embed_options::Embedding;
use crate::effects::Effects;
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::LabId;

const STORAGE_KEY: &str = "embed";

/// The lab, the caption, the buttons and the height.
type Draft = (LabId, String, String, u32);

/// The draft of an earlier visit, until it is resumed or replaced.
#[derive(Debug, Default)]
pub(crate) struct EmbedDraft {
    stored: Option<String>,
}

impl EmbedDraft {
    pub(crate) fn restore(browser: &BrowserState) -> EmbedDraft {
        EmbedDraft { stored: browser.local_storage.get(STORAGE_KEY).cloned() }
    }

    /// Fills in the stored fields, once, if they were entered for this lab.
    #[inline(never)]
    pub(crate) fn resume(&mut self, lab: LabId, embedding: &mut Embedding) {
        let draft: Option<Draft> = self.stored.as_deref().and_then(|it| from_json(it).ok());
        if let Some((_, task, buttons, height)) = draft.filter(|it| it.0 == lab) {
            (embedding.article.task, embedding.buttons, embedding.height) = (task, buttons, height);
            self.stored = None;
        }
    }

    #[inline(never)]
    pub(crate) fn save(&mut self, lab: LabId, embedding: &Embedding, effects: &mut Effects) {
        let draft = (lab, &embedding.article.task, &embedding.buttons, embedding.height);
        effects.persist(STORAGE_KEY, serde_json::to_string(&draft).unwrap_or_default());
        self.stored = None;
    }
}
