//! Which packets the ring shows. Outside lessons it leaves routine messages to the view Sequence.

use crate::app::Session;
use crate::app::run::Run;
use crate::app::run::story_steps::Pace;
use crate::internal::traffic;
use crate::shapes::message::MessageKind;
use crate::sim::{PacketKind, PacketNote, Place};

pub(crate) struct PacketFilter<'a> {
    run: &'a Run,
    is_lesson: bool,
    /// Whether the narration is following single packets, such as the PONG that announces a new master.
    is_narrated: bool,
    /// Continuous traffic is shown as each node's share.
    has_traffic: bool,
}

impl<'a> PacketFilter<'a> {
    pub(crate) fn new(session: &Session, run: &'a Run) -> PacketFilter<'a> {
        let director = &session.playback.director;
        PacketFilter {
            run,
            is_lesson: session.class.at.is_some(),
            is_narrated: !director.is_done()
                && director.beat().is_some_and(|it| it.pace == Pace::Packets),
            has_traffic: traffic::traffic(run.world()).is_some(),
        }
    }

    pub(crate) fn shows(&self, note: &PacketNote) -> bool {
        let is_server =
            |place| matches!(place, Place::Container(ix) if self.run.servers().contains(&ix));
        match note.kind {
            _ if self.is_lesson || note.lost_at.is_some() => true,
            PacketKind::Bus(MessageKind::Ping | MessageKind::Pong) => self.is_narrated,
            PacketKind::Bus(_) => true,
            PacketKind::Stream | PacketKind::Syn | PacketKind::SynAck | PacketKind::Fin => {
                self.is_narrated
            }
            PacketKind::Request | PacketKind::Reply => {
                !(self.has_traffic || is_server(note.from) && is_server(note.to))
            }
        }
    }
}
