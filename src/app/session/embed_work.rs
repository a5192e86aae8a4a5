//! An embed saves nothing, so its page keeps a link to the run in case the frame has to be reloaded.

use crate::app::Session;
use crate::app::labs::sharing::recording;
use crate::protocol::internal::EmbedWork;

impl Session {
    /// What a reload of an embed's frame must restore.
    pub(crate) fn embed_work(&self) -> EmbedWork {
        if self.article.is_none() {
            return EmbedWork::Nothing;
        }
        if let Some(query) = super::figure::work(self) {
            return EmbedWork::Options(query);
        }
        if self.lesson_visit().is_some() || self.class.assignment.is_some() {
            return EmbedWork::Unlinkable;
        }
        match self
            .run
            .as_ref()
            .filter(|run| self.pending_article.is_none() && 0 < run.user_actions())
        {
            Some(run) if !recording::is_quick_to_link(run) => EmbedWork::Unlinkable,
            Some(_) => {
                self.own_recording().map_or(EmbedWork::Nothing, |it| EmbedWork::Link(it.to_link()))
            }
            None => EmbedWork::Nothing,
        }
    }
}
