//! Builds the view data that changes with every frame: the clock, the playhead and the packets.

use slotlab_ui_protocol::view::moment::Moment;

use super::card::subject::promotion_in_caption;
use crate::Session;
use crate::lessons::PartPhase;
use crate::picture::stage::view::label_layout::LabelLayout;
use crate::picture::stage::view::packet_routes::PacketRouter;
use crate::picture::stage::view::packets;
use crate::picture::stage::view::packets::VisiblePacket;
use crate::picture::stage::view::packets::captions::PacketTexts;
use crate::picture::stage::view::packets::filter::PacketFilter;
use crate::simulation::playback::view::{buttons, magnifier};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::MessageKind;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Action, PacketId, PacketInfo, PacketKind, Place};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::packets::{
    FADE_OUT_US, Flight, Glyph, IMPORTANT_FADE_OUT_US, Packets,
};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::timeline::TimelineView;

/// Builds the data for the current frame.
pub fn draw(
    session: &Session,
    stage: &Stage,
    taken: &LabelLayout,
    timeline: &TimelineView,
) -> Moment {
    let Some(run) = &session.run else { return Moment::default() };
    let (clock, speed_text) = buttons::clock(session);
    Moment {
        clock,
        speed_text,
        is_in_past: buttons::is_past(session),
        loupe: magnifier::draw(session),
        playhead: timeline.x(run.world().now()),
        packets: packets(session, run, stage, taken),
    }
}

/// The positions on the stage of all senders and receivers of packets.
struct StagePositions<'a> {
    run: &'a Run,
    stage: &'a Stage,
}

impl StagePositions<'_> {
    fn is_server(&self, place: Place) -> bool {
        matches!(place, Place::Container(ix) if self.run.shown_servers().contains(&ix))
    }
    /// Whether `place` is a server that a lesson leaves out, or a hidden client.
    fn is_hidden(&self, place: Place) -> bool {
        if self.stage.client.name.is_empty() && !self.is_server(place) {
            return true;
        }
        let node_positions = &self.stage.positions;
        node_positions.len() < self.run.shown_servers().len()
            && self.is_server(place)
            && node_positions.iter().all(|(ix, ..)| Place::Container(*ix) != place)
    }
    /// The center and the radius of a server's disc, or of the client for any other place.
    fn at(&self, place: Place) -> (Point, f64) {
        let position = match place {
            Place::Host => None,
            Place::Container(ix) => self.stage.positions.iter().find(|(server, ..)| *server == ix),
        };
        position
            .map_or((self.stage.client.at, self.stage.client.frame[2] / 2.0), |&(_, at, radius)| {
                (at, radius)
            })
    }
}

fn packets(session: &Session, run: &Run, stage: &Stage, taken: &LabelLayout) -> Packets {
    // Packets that stand still would distract from a figure, a lesson's question and its result.
    let is_still = |stage| match stage {
        PartPhase::Predicting { .. } | PartPhase::Solved => true,
        PartPhase::Watched(watched) => watched.end == run.world().now(),
        _ => false,
    };
    let is_at_rest = session.embed.figure.is_some()
        || session.lessons.active.as_ref().is_some_and(|at| is_still(at.phase));
    // A figure shows one thing, so a request's hops replace the packets.
    let has_hops =
        session.embed.figure.is_some() && session.navigation.requests.drawn(run).is_some();
    if has_hops || !session.playback.playing && is_at_rest {
        return Packets::default();
    }
    let positions = StagePositions { run, stage };
    let now = run.world().now();
    let wall = session.playback.wall_us;
    let flying = run.world().packets();
    let filter = PacketFilter::new(session, run, promotion_in_caption(session).is_some());
    // While paused, any packet can be dropped or delayed.
    let flying = flying.iter().filter(|(info, _)| !session.playback.playing || filter.shows(info));
    let flying = flying.filter_map(|(info, _)| visible_packet(&positions, info, now)).collect();
    let fading = run.arrived_packets().rev().filter(|(_, info)| filter.shows(info)).filter_map(
        |(arrived, info)| {
            let packet = visible_packet(&positions, info, now)?;
            let fade_out_us =
                if packet.glyph.is_important() { IMPORTANT_FADE_OUT_US } else { FADE_OUT_US };
            // Connection attempts to a dead node come ten a second. They are drawn in flight, but leave no trail unless
            // they were lost on the way.
            let is_visible = (packet.is_dropped || packet.glyph != Glyph::Handshake)
                && wall < arrived + fade_out_us;
            (info.ended_at() <= now && is_visible).then_some(packet)
        },
    );
    let labels = PacketLabels { lang: session.page.lang, run };
    let router =
        PacketRouter { center: stage.ring.center, walls: &stage.partition_lines, labels: taken };
    let drawn = packets::draw(
        flying,
        fading.collect(),
        router,
        session.page.prefers_reduced_motion,
        &labels,
    );
    // Packets cannot be manipulated while a partition is being drawn across them.
    let is_paused = !session.playback.playing && session.controls.partition_draft.is_none();
    let mut packets = Packets { is_paused, ..drawn };
    if packets.is_paused {
        let size = (stage.width, stage.height);
        packets
            .flights
            .iter_mut()
            .for_each(|flight| add_packet_menu(session.page.lang, flight, size));
    }
    packets
}

/// Adds the menu of a paused packet: drop it, delay it or deliver it.
fn add_packet_menu(lang: Lang, flight: &mut Flight, (width, height): (f64, f64)) {
    /// The menu's width and height, in pixels.
    const MENU: (f64, f64) = (232.0, 230.0);
    let id = PacketId(flight.id);
    let act = |label, action| Button::new(word(lang, label), Message::Act(action));
    flight.actions = vec![
        act("packet-drop", Action::DropPacket(id)),
        act("packet-delay", Action::DelayPacket(id, Millis(1000))),
        act("packet-deliver", Action::DeliverNow(id)),
    ];
    let beside = |at: f64, size: f64, room: f64| {
        if at + 20.0 + size < room { at + 20.0 } else { (at - 20.0 - size).max(8.0) }
    };
    flight.menu_at = (beside(flight.at.x, MENU.0, width), beside(flight.at.y, MENU.1, height));
}

fn visible_packet(
    positions: &StagePositions<'_>,
    info: &PacketInfo,
    now: Time,
) -> Option<VisiblePacket> {
    let (from, to) = (positions.at(info.from), positions.at(info.to));
    // Nothing is drawn for a packet from a node to itself, between clients, or with a hidden end.
    if from.0 == to.0 || positions.is_hidden(info.from) || positions.is_hidden(info.to) {
        return None;
    }
    let travel_us = info.arrives_at.micros_since(info.sent_at).max(1) as f64;
    let until = info.lost_at.unwrap_or(now);
    let progress = match (info.lost_at, until.micros_since(info.sent_at)) {
        // A packet that was dropped as it was sent is drawn halfway.
        (Some(_), 0) => 0.5,
        (_, elapsed_us) => (elapsed_us as f64 / travel_us).min(1.0),
    };
    let glyph = glyph(info.kind, positions.is_server(info.from) && positions.is_server(info.to));
    Some(VisiblePacket {
        ends: (info.from, info.to),
        subject: info.subject.and_then(|id| positions.run.world().container_of_any_id(id)),
        id: info.id.0,
        glyph,
        from,
        to,
        progress,
        is_error: false,
        is_dropped: info.lost_at.is_some(),
        ends_at: info.ended_at().0,
    })
}

/// Provides the localised labels and descriptions of packets.
struct PacketLabels<'a> {
    lang: Lang,
    run: &'a Run,
}

impl PacketLabels<'_> {
    /// Whether `place` is a master with slots, and so has a vote.
    fn votes(&self, place: Place) -> bool {
        let Place::Container(ix) = place else { return false };
        let node = self.run.world().node(ix);
        node.is_some_and(|node| !node.cluster().me().slots().is_empty())
    }
    fn args(&self, packet: &VisiblePacket) -> [(&'static str, Arg); 3] {
        let about = packet.subject.map(|ix| self.run.name_of(ix)).unwrap_or_default();
        [
            ("from", self.name(packet.ends.0).into()),
            ("to", self.name(packet.ends.1).into()),
            ("about", about.into()),
        ]
    }
    fn name(&self, place: Place) -> String {
        match place {
            Place::Host => word(self.lang, "client"),
            Place::Container(ix) => self.run.name_of(ix),
        }
    }
}

impl PacketTexts for PacketLabels<'_> {
    /// Formats a packet's title, such as `PING 7001 → 7003`.
    fn title(&self, packet: &VisiblePacket) -> String {
        let what = packet.glyph.name().map_or_else(|id| word(self.lang, id), str::to_owned);
        let title = format!("{what} {} → {}", self.name(packet.ends.0), self.name(packet.ends.1));
        if packet.is_dropped {
            text(self.lang, "packet-lost", &[("packet", title.into())])
        } else {
            title
        }
    }
    fn means(&self, packet: &VisiblePacket) -> String {
        text(self.lang, packet.glyph.explanation_id(), &self.args(packet))
    }
    fn words(&self, packet: &VisiblePacket, arrived: bool) -> Option<[String; 2]> {
        let [label_id, in_flight_id, arrived_id] = packet.glyph.caption_ids()?;
        // Only masters vote, so a vote request to a replica gets no label.
        if packet.glyph == Glyph::AuthRequest && !self.votes(packet.ends.1) {
            return None;
        }
        let detail_id = match (arrived, packet.is_dropped) {
            // A broadcast also goes to unreachable nodes, so do not label a lost copy as if it had arrived.
            (_, true) if arrived_id != in_flight_id => "was-lost",
            (true, _) => arrived_id,
            (false, _) => in_flight_id,
        };
        let args = self.args(packet);
        Some([text(self.lang, label_id, &args), text(self.lang, detail_id, &args)])
    }
}

/// The symbol for a packet. `inside` means that it goes between two servers, where requests and replies belong to
/// replication.
fn glyph(kind: PacketKind, inside: bool) -> Glyph {
    match kind {
        PacketKind::Request | PacketKind::Reply if inside => Glyph::Stream,
        PacketKind::Syn | PacketKind::SynAck | PacketKind::Fin => Glyph::Handshake,
        PacketKind::Request => Glyph::Request,
        PacketKind::Reply => Glyph::Reply,
        PacketKind::Stream => Glyph::Stream,
        PacketKind::Bus(kind) => match kind {
            MessageKind::Ping => Glyph::Ping,
            MessageKind::Pong => Glyph::Pong,
            MessageKind::Meet => Glyph::Meet,
            MessageKind::Fail => Glyph::Fail,
            MessageKind::AuthRequest => Glyph::AuthRequest,
            MessageKind::AuthAck => Glyph::AuthAck,
            MessageKind::Update => Glyph::Update,
            MessageKind::MfStart => Glyph::MfStart,
            MessageKind::Publish | MessageKind::PublishShard => Glyph::Publish,
        },
    }
}
