//! Replaces an embed's initial lab with the file that its article names in `src`.

use crate::labs::sharing::article_script::REPLAY;
use crate::simulation::server_version;
use crate::{Notice, Session};
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::compose::server_choice;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::page::Topic;

/// A file that has been read and validated.
pub(crate) enum EmbedSource {
    Project {
        name: String,
        files: Files,
    },
    /// The text of a saved run.
    Recording(String),
    /// The text of an exercise or an assignment.
    Exercise(String),
    /// The output of `--cluster create`, as the option `create` holds it.
    CreateOutput(String),
}

impl EmbedSource {
    /// Opens the file as if the frame had started with it, then applies the article's `script` and `at`.
    pub(crate) fn open(self, session: &mut Session, script: String, at: String) {
        let mut address = session.navigation.embed_address.clone();
        // Opening a lab clears the error about an option of the address.
        let address_error = session.notice.take_if(|it| matches!(it, Notice::InvalidOption(_)));
        match self {
            EmbedSource::Project { name, files } => {
                discard_initial_lab(session);
                let files = match session.navigation.requested_server {
                    Some(profile) => server_choice::switch(&files, profile),
                    None => server_version::for_new_project(files),
                };
                session.open_pasted_lab(files, None);
                session.labs.rename(session.labs.open().lab, name);
            }
            EmbedSource::Recording(text) => {
                discard_initial_lab(session);
                session.open_recording(&text);
            }
            EmbedSource::Exercise(text) => session.open_recording(&text),
            EmbedSource::CreateOutput(output) => {
                // Of two options with one name, the first counts.
                address.insert(0, ("topic".into(), Topic::Build.name().into()));
                address.insert(0, ("create".into(), output));
            }
        }
        session.open_screen(&address);
        let is_replay = at == REPLAY;
        session.embed.pending_article =
            session.embed.article.clone().map(|article| Article { script, at, ..article });
        super::figure::on_source_loaded(session, is_replay);
        session.update(Message::Frame { elapsed: 0 });
        session.notice = session.notice.take().or(address_error);
    }
}

/// Neither undo nor the list of labs may lead back to a lab that the reader never saw.
pub(super) fn discard_initial_lab(session: &mut Session) {
    session.run = None;
    session.labs.put(session.labs.open().lab, None);
}
