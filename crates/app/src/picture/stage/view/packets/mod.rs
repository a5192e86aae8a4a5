//! Draws packets on the stage: in flight between two nodes, or as a fading ghost where they arrived.
//!
//! At any moment a packet is either in flight or a ghost, never both. Positions depend only on virtual time, with no
//! easing.

pub(crate) mod captions;
pub(crate) mod filter;

pub(crate) use slotlab_ui_protocol::view::packets::{Flight, Ghost, Glyph, Packets, Traffic};

use super::geometry::Point;
use super::packet_path::PacketPath;
use super::packet_routes::PacketRouter;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::Place;
use captions::Speech;

/// The data needed to draw one packet.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct VisiblePacket {
    /// Its number.
    pub id: u64,
    /// Its shape.
    pub glyph: Glyph,
    /// The sender and the receiver.
    pub ends: (Place, Place),
    /// The node that the message is about, if any.
    pub about: Option<ContainerIx>,
    /// The sender's position, and the radius of its disc.
    pub from: (Point, f64),
    /// The receiver's position, and the radius of its disc.
    pub to: (Point, f64),
    /// The fraction of its path that it has travelled, from 0 to 1.
    pub done: f64,
    /// It carries an error.
    pub bad: bool,
    /// Whether the network dropped it before it arrived.
    pub held: bool,
    /// The time at which it arrives or is dropped, in microseconds.
    pub ended: u64,
}

/// The maximum number of packets drawn in flight. More would be unreadable.
const MAX_IN_FLIGHT: usize = 64;
/// The maximum number of ghosts. At high speeds gossip would otherwise cover the ring.
const MAX_GHOSTS: usize = 28;

/// Draws the packets in flight and those that have arrived. If `still` is set, nothing may move, so a packet in flight
/// is an arrow with its symbol halfway. Captions avoid the areas that `router` marks as occupied.
pub(crate) fn draw(
    mut flying: Vec<VisiblePacket>,
    mut arrived: Vec<VisiblePacket>,
    router: PacketRouter<'_>,
    still: bool,
    speech: &dyn Speech,
) -> Packets {
    for (packets, most) in [(&mut flying, MAX_IN_FLIGHT), (&mut arrived, MAX_GHOSTS)] {
        packets.arrange_by(|packet| (packet.glyph.rank(), std::cmp::Reverse(packet.id)));
        packets.truncate(most);
    }
    let mut flights: Vec<Flight> = flying
        .iter()
        .map(|packet| if still { arrow(packet, router) } else { flight(packet, router) })
        .collect();
    let mut ghosts: Vec<Ghost> = arrived.iter().map(|packet| ghost(packet, router)).collect();
    for (flight, packet) in flights.iter_mut().zip(&flying) {
        flight.title = speech.title(packet);
        flight.means = speech.means(packet);
    }
    for (ghost, packet) in ghosts.iter_mut().zip(&arrived) {
        ghost.title = speech.title(packet);
    }
    let said = captions::place_captions((&flying, &arrived), router, speech);
    Packets { flights, ghosts, said, resting: false }
}

/// The path of a packet, from the edge of one disc to the other.
pub(crate) fn way(packet: &VisiblePacket, router: PacketRouter<'_>) -> PacketPath {
    let clear = if packet.glyph.is_routine() { 5.0 } else { 12.0 };
    router.way(packet.from.0, packet.to.0).trimmed(packet.from.1 + clear, packet.to.1 + clear)
}

fn turn(glyph: Glyph, way: &PacketPath, share: f64) -> f64 {
    if glyph.points() { way.turn(share) } else { 0.0 }
}

fn flight(packet: &VisiblePacket, router: PacketRouter<'_>) -> Flight {
    let way = way(packet, router);
    let at = way.at(packet.done);
    let (behind, ahead) = way.split(packet.done);
    Flight {
        id: packet.id,
        glyph: packet.glyph,
        at,
        turn: turn(packet.glyph, &way, packet.done),
        behind,
        ahead,
        tip: None,
        title: String::new(),
        means: String::new(),
        acts: Vec::new(),
        menu_at: (0.0, 0.0),
    }
}

fn arrow(packet: &VisiblePacket, router: PacketRouter<'_>) -> Flight {
    let way = way(packet, router);
    let tip = format!("{} rotate({:.0})", way.at(1.0).translate(), way.turn(1.0));
    let at = way.at(0.5);
    Flight {
        id: packet.id,
        glyph: packet.glyph,
        at,
        turn: turn(packet.glyph, &way, 0.5),
        behind: way.path(),
        ahead: String::new(),
        tip: Some(tip),
        title: String::new(),
        means: String::new(),
        acts: Vec::new(),
        menu_at: (0.0, 0.0),
    }
}

fn ghost(packet: &VisiblePacket, router: PacketRouter<'_>) -> Ghost {
    let way = way(packet, router);
    // A packet that a partition dropped ends at the wall.
    let share = if packet.held { router.stop(&way).unwrap_or(packet.done) } else { 1.0 };
    let at = way.at(share);
    Ghost {
        key: (packet.id, packet.ended),
        glyph: packet.glyph,
        at,
        turn: turn(packet.glyph, &way, share),
        trail: if packet.held { way.split(share).0 } else { way.path() },
        held: packet.held,
        trail_class: match (packet.glyph.is_important(), packet.bad) {
            (true, _) => "trail loud",
            (false, true) => "trail error",
            (false, false) => "trail",
        },
        title: String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::stage::view::label_layout::LabelLayout;

    const HERE: (Place, Place) = (Place::Host, Place::Host);

    /// Simple captions for the tests.
    struct Plain;

    impl Speech for Plain {
        fn title(&self, _: &VisiblePacket) -> String {
            String::new()
        }
        fn means(&self, _: &VisiblePacket) -> String {
            String::new()
        }
        fn words(&self, packet: &VisiblePacket, _: bool) -> Option<[String; 2]> {
            packet.glyph.words().map(|[says, more, _]| [says.to_owned(), more.to_owned()])
        }
    }

    fn layout() -> LabelLayout {
        LabelLayout::new(600.0, 600.0)
    }

    #[test]
    fn votes_outrank_gossip_when_there_is_no_room() {
        let at = |x| (Point { x, y: 0.0 }, 10.0);
        let packet = |id, glyph| VisiblePacket {
            id,
            glyph,
            ends: HERE,
            about: None,
            from: at(0.0),
            to: at(100.0),
            done: 0.5,
            bad: false,
            held: false,
            ended: 0,
        };
        let mut flying: Vec<VisiblePacket> = (0..100).map(|id| packet(id, Glyph::Ping)).collect();
        flying.push(packet(100, Glyph::AuthAck));
        let center = Point { x: 50.0, y: 50.0 };
        let drawn = draw(
            flying,
            Vec::new(),
            PacketRouter { center, walls: &[], desk: &layout() },
            false,
            &Plain,
        );
        assert_eq!(drawn.flights.len(), MAX_IN_FLIGHT);
        assert_eq!(drawn.flights[0].glyph, Glyph::AuthAck);
    }

    #[test]
    fn with_reduced_motion_a_packet_is_a_static_arrow() {
        let at = |x| (Point { x, y: 0.0 }, 10.0);
        let packet = |done| VisiblePacket {
            id: 1,
            glyph: Glyph::AuthAck,
            ends: HERE,
            about: None,
            from: at(0.0),
            to: at(100.0),
            done,
            bad: false,
            held: false,
            ended: 0,
        };
        let center = Point { x: 50.0, y: 50.0 };
        let stand = |done| {
            draw(
                vec![packet(done)],
                Vec::new(),
                PacketRouter { center, walls: &[], desk: &layout() },
                true,
                &Plain,
            )
        };
        let early = stand(0.1);
        assert_eq!(early, stand(0.9));
        assert!(early.flights[0].tip.is_some());
    }

    #[test]
    fn a_broadcast_has_one_caption_beside_its_sender() {
        let sender = (Point { x: 300.0, y: 200.0 }, 24.0);
        let request = |id: u64| VisiblePacket {
            id,
            glyph: Glyph::AuthRequest,
            ends: HERE,
            about: None,
            from: sender,
            to: (Point { x: 100.0 * id as f64, y: 500.0 }, 30.0),
            done: 0.5,
            bad: false,
            held: false,
            ended: 0,
        };
        let center = Point { x: 300.0, y: 350.0 };
        let (flying, arrived) = ((0..3).map(request).collect(), (3..6).map(request).collect());
        let drawn = draw(
            flying,
            arrived,
            PacketRouter { center, walls: &[], desk: &layout() },
            false,
            &Plain,
        );
        assert_eq!(drawn.said.len(), 1, "{:?}", drawn.said);
        assert!(drawn.said[0].label.area.distance(sender.0) < 50.0);
        assert!(!drawn.said[0].past, "some have not heard it yet");
    }
}
