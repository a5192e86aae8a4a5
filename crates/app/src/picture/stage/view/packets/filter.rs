//! Decides which packets the ring shows. Most routine messages that arrive appear only in the Sequence view. A
//! client's packets are drawn as hops and streams instead.

use crate::Session;
use crate::formats::part_view;
use crate::picture::stage::view::node_facts::promoted_at;
use crate::simulation::run::Run;
use crate::simulation::run::story_steps::Pace;
use slotlab_common::model::message::MessageKind;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::client::application::traffic;
use slotlab_engine::sim::{PacketInfo, PacketKind, Place};
use slotlab_ui_protocol::view::packets::FADE_OUT_US;

/// More recent requests than this count as a bulk write.
const MAX_REQUESTS: usize = 12;

pub(crate) struct PacketFilter<'a> {
    run: &'a Run,
    shows_all: bool,
    /// Whether the narration is following single packets, such as the PONG that announces a new master.
    is_narrated: bool,
    /// Whether there is heavy traffic, a bulk write or a rebalance. The keys show these, and packets would cover them.
    is_busy: bool,
    figure: Option<FigureFilter>,
}

impl<'a> PacketFilter<'a> {
    pub(crate) fn new(session: &Session, run: &'a Run, has_vote_arrows: bool) -> PacketFilter<'a> {
        let auto_speed = &session.playback.auto_speed;
        let recent = run
            .arrived_packets()
            .rev()
            .take_while(|(at, _)| session.playback.wall_us < at + FADE_OUT_US);
        let mut requests =
            recent.filter(|(_, it)| it.kind == PacketKind::Request && !is_between_servers(run, it));
        PacketFilter {
            run,
            figure: session.embed.figure.as_ref().map(|_| FigureFilter {
                first_uncaptioned_at: run
                    .narration_steps()
                    .get(auto_speed.steps_shown())
                    .map(|it| it.at),
                has_vote_arrows,
            }),
            shows_all: session.lessons.part_view().is_some_and(|part| !part.has_data)
                && session.lessons.pace() == Some(part_view::Pace::Slow),
            is_narrated: !auto_speed.is_done()
                && auto_speed.step().is_some_and(|it| it.pace == Pace::Packets),
            is_busy: traffic::traffic(run.world()).is_some()
                || requests.nth(MAX_REQUESTS).is_some(),
        }
    }

    pub(crate) fn shows(&self, packet: &PacketInfo) -> bool {
        match packet.kind {
            _ if !is_between_servers(self.run, packet) => false,
            _ if self.figure.as_ref().is_some_and(|it| it.hides(self.run, packet)) => false,
            _ if self.shows_all || packet.lost_at.is_some() => true,
            PacketKind::Bus(MessageKind::Ping | MessageKind::Pong) => self.is_narrated,
            PacketKind::Bus(MessageKind::Update) => self.is_narrated || !self.is_busy,
            PacketKind::Bus(_) => true,
            PacketKind::Stream | PacketKind::Syn | PacketKind::SynAck | PacketKind::Fin => {
                self.is_narrated
            }
            PacketKind::Request | PacketKind::Reply => false,
        }
    }
}

/// A figure draws only the packets that its caption is about.
struct FigureFilter {
    /// The time of the first event whose caption is yet to be shown.
    first_uncaptioned_at: Option<Time>,
    has_vote_arrows: bool,
}

impl FigureFilter {
    fn hides(&self, run: &Run, packet: &PacketInfo) -> bool {
        let (Place::Container(from), Place::Container(to)) = (packet.from, packet.to) else {
            return false;
        };
        let is_to_voter =
            run.world().node(to).is_some_and(|it| !it.cluster().me().slots().is_empty());
        match packet.kind {
            _ if self.first_uncaptioned_at.is_some_and(|it| it <= packet.sent_at) => true,
            PacketKind::Bus(MessageKind::Ping) => true,
            // Only the PONG that announces a promotion is news.
            PacketKind::Bus(MessageKind::Pong) => {
                !is_to_voter || promoted_at(run, from, packet.sent_at) != Some(packet.sent_at)
            }
            PacketKind::Bus(MessageKind::Fail | MessageKind::AuthRequest) => {
                !is_to_voter || self.has_vote_arrows
            }
            PacketKind::Bus(MessageKind::AuthAck) => self.has_vote_arrows,
            _ => false,
        }
    }
}

fn is_between_servers(run: &Run, packet: &PacketInfo) -> bool {
    [packet.from, packet.to]
        .iter()
        .all(|it| matches!(it, Place::Container(ix) if run.shown_servers().contains(ix)))
}
