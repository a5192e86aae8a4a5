//! The requests `press` and `figure`, with which an article presses a figure's buttons and saves its reader's presses.

use crate::session::figure;
use crate::{Session, view};
use serde::{Deserialize, Serialize};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::figure::FigureMessage;
use slotlab_ui_protocol::view::figure::{BUTTON_IDS, PLAY_ID};

#[derive(Debug, Deserialize)]
pub(super) struct PressRequest {
    /// The index of the author's button. Without one, a replay plays from its beginning.
    index: Option<usize>,
    /// Whether the reader has pressed the same button below the still, so that this one takes over the focus.
    #[serde(default)]
    focus: bool,
}

/// The reply to `figure`.
#[derive(Serialize)]
pub(super) struct WorkReply {
    id: u64,
    /// The query that repeats the presses. It is absent if a request has changed the run.
    work: Option<String>,
}

impl WorkReply {
    pub(super) fn of(id: u64, session: &Session) -> WorkReply {
        WorkReply { id, work: figure::press_options(session) }
    }
}

impl PressRequest {
    /// The error says why the press had no effect.
    #[inline(never)]
    pub(super) fn apply(self, session: &mut Session) -> Result<(), String> {
        let count = session.embed.figure.as_ref().ok_or("this embed is no figure")?.buttons.len();
        let (message, id) = match self.index {
            Some(index) if index < count => (FigureMessage::Press(index), BUTTON_IDS[index]),
            Some(index) => return Err(format!("the figure has no button {index}")),
            None => (FigureMessage::Restart, PLAY_ID),
        };
        // A script is told of a refusal even while the last press still plays.
        figure::skip_to_end(session);
        session.update(Message::Figure(message));
        if self.focus {
            session.context().effects.push(Effect::Focus(id));
        }
        view::notice(session).map_or(Ok(()), Err)
    }
}
