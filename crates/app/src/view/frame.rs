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
use crate::simulation::run::{FADE_OUT_US, IMPORTANT_FADE_OUT_US, Run};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::MessageKind;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Action, PacketId, PacketInfo, PacketKind, Place};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::packets::{Flight, Glyph, Packets};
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
        let seats = &self.stage.positions;
        seats.len() < self.run.shown_servers().len()
            && self.is_server(place)
            && seats.iter().all(|(ix, ..)| Place::Container(*ix) != place)
    }
    fn at(&self, place: Place) -> (Point, f64) {
        let seat = match place {
            Place::Host => None,
            Place::Container(ix) => self.stage.positions.iter().find(|(server, ..)| *server == ix),
        };
        seat.map_or((self.stage.client.at, self.stage.client.frame[2] / 2.0), |&(_, at, radius)| {
            (at, radius)
        })
    }
}

fn packets(session: &Session, run: &Run, stage: &Stage, taken: &LabelLayout) -> Packets {
    // Packets that stand still would distract from a figure, a lesson's question and its result.
    let is_still = |stage| match stage {
        PartPhase::Predicting { .. } | PartPhase::Solved => true,
        PartPhase::Watched(seeing) => seeing.end == run.world().now(),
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
    let map = StagePositions { run, stage };
    let now = run.world().now();
    let wall = session.playback.wall_us;
    let flying = run.world().packets();
    let filter = PacketFilter::new(session, run, promotion_in_caption(session).is_some());
    // While paused, any packet can be dropped or delayed.
    let flying = flying.iter().filter(|(note, _)| !session.playback.playing || filter.shows(note));
    let flying = flying.filter_map(|(note, _)| visible_packet(&map, note, now)).collect();
    let ghosts = run.arrived_packets().rev().filter(|(_, note)| filter.shows(note)).filter_map(
        |(arrived, note)| {
            let packet = visible_packet(&map, note, now)?;
            let shown =
                if packet.glyph.is_important() { IMPORTANT_FADE_OUT_US } else { FADE_OUT_US };
            // Connection attempts to a dead node come ten a second. They are drawn in flight, but leave no trail unless
            // they were lost on the way.
            let stays =
                (packet.is_dropped || packet.glyph != Glyph::Handshake) && wall < arrived + shown;
            (note.ended_at() <= now && stays).then_some(packet)
        },
    );
    let labels = PacketLabels { lang: session.page.lang, run };
    let router =
        PacketRouter { center: stage.ring.center, walls: &stage.partition_lines, labels: taken };
    let drawn = packets::draw(
        flying,
        ghosts.collect(),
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

fn visible_packet(map: &StagePositions<'_>, note: &PacketInfo, now: Time) -> Option<VisiblePacket> {
    let (from, to) = (map.at(note.from), map.at(note.to));
    // Nothing is drawn for a packet from a node to itself, between clients, or with a hidden end.
    if from.0 == to.0 || map.is_hidden(note.from) || map.is_hidden(note.to) {
        return None;
    }
    let way = note.arrives_at.micros_since(note.sent_at).max(1) as f64;
    let until = note.lost_at.unwrap_or(now);
    let progress = match (note.lost_at, until.micros_since(note.sent_at)) {
        // A packet that was dropped as it was sent is drawn halfway.
        (Some(_), 0) => 0.5,
        (_, gone) => (gone as f64 / way).min(1.0),
    };
    let glyph = glyph(note.kind, map.is_server(note.from) && map.is_server(note.to));
    Some(VisiblePacket {
        ends: (note.from, note.to),
        subject: note.subject.and_then(|id| map.run.world().container_of_any_id(id)),
        id: note.id.0,
        glyph,
        from,
        to,
        progress,
        is_error: false,
        is_dropped: note.lost_at.is_some(),
        ends_at: note.ended_at().0,
    })
}

/// Provides the localised labels and descriptions of packets.
struct PacketLabels<'a> {
    lang: Lang,
    run: &'a Run,
}

impl PacketLabels<'_> {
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
        let [says, flies, there] = packet.glyph.caption_ids()?;
        // Only masters vote, so a vote request to a replica gets no label.
        if packet.glyph == Glyph::AuthRequest && !self.votes(packet.ends.1) {
            return None;
        }
        let more = match (arrived, packet.is_dropped) {
            // A broadcast also goes to unreachable nodes, so do not label a lost copy as if it had arrived.
            (_, true) if there != flies => "was-lost",
            (true, _) => there,
            (false, _) => flies,
        };
        let args = self.args(packet);
        Some([text(self.lang, says, &args), text(self.lang, more, &args)])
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
