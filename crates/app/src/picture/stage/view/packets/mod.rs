//! Draws packets on the stage: in flight between two nodes, or as a fading ghost where they arrived.
//!
//! At any moment a packet is either in flight or a ghost, never both. Positions depend only on virtual time, with no
//! easing.

pub(crate) mod captions;
pub(crate) mod filter;

use super::packet_path::PacketPath;
use super::packet_routes::PacketRouter;
use captions::PacketTexts;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::Place;
use slotlab_ui_protocol::view::packets::{ArrivedPacket, Flight, Glyph, Packets};
use slotlab_ui_protocol::view::point::Point;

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
    pub subject: Option<ContainerIx>,
    /// The sender's position, and the radius of its disc.
    pub from: (Point, f64),
    /// The receiver's position, and the radius of its disc.
    pub to: (Point, f64),
    /// The fraction of its path that it has travelled, from 0 to 1.
    pub progress: f64,
    /// It carries an error.
    pub is_error: bool,
    /// Whether the network dropped it before it arrived.
    pub is_dropped: bool,
    /// The time at which it arrives or is dropped, in microseconds.
    pub ends_at: u64,
}

/// The maximum number of packets drawn in flight. More would be unreadable.
const MAX_IN_FLIGHT: usize = 64;
/// The maximum number of ghosts. At high speeds gossip would otherwise cover the ring.
const MAX_GHOSTS: usize = 28;

/// Draws the packets in flight and those that have arrived. With `is_still`, nothing may move, so a packet in flight
/// is an arrow with its symbol halfway. Captions avoid the areas that `router` marks as occupied.
pub(crate) fn draw(
    mut flying: Vec<VisiblePacket>,
    mut arrived: Vec<VisiblePacket>,
    router: PacketRouter<'_>,
    is_still: bool,
    texts: &dyn PacketTexts,
) -> Packets {
    for (packets, max_count) in [(&mut flying, MAX_IN_FLIGHT), (&mut arrived, MAX_GHOSTS)] {
        packets.arrange_by(|packet| (packet.glyph.rank(), std::cmp::Reverse(packet.id)));
        packets.truncate(max_count);
    }
    let mut flights: Vec<Flight> = flying
        .iter()
        .map(|packet| if is_still { arrow(packet, router) } else { flight(packet, router) })
        .collect();
    let mut ghosts: Vec<ArrivedPacket> =
        arrived.iter().map(|packet| ghost(packet, router)).collect();
    for (flight, packet) in flights.iter_mut().zip(&flying) {
        flight.title = texts.title(packet);
        flight.explanation = texts.means(packet);
    }
    for (ghost, packet) in ghosts.iter_mut().zip(&arrived) {
        ghost.title = texts.title(packet);
    }
    let captions = captions::place_captions((&flying, &arrived), router, texts);
    Packets { flights, arrived: ghosts, captions, is_paused: false }
}

/// The path of a packet, from the edge of one disc to the other.
pub(crate) fn route(packet: &VisiblePacket, router: PacketRouter<'_>) -> PacketPath {
    let clearance = if packet.glyph.is_routine() { 5.0 } else { 12.0 };
    router
        .route(packet.from.0, packet.to.0)
        .trimmed(packet.from.1 + clearance, packet.to.1 + clearance)
}

fn rotation(glyph: Glyph, trajectory: &PacketPath, share: f64) -> f64 {
    if glyph.is_directional() { trajectory.direction(share) } else { 0.0 }
}

fn flight(packet: &VisiblePacket, router: PacketRouter<'_>) -> Flight {
    let trajectory = route(packet, router);
    let at = trajectory.at(packet.progress);
    let (path_behind, path_ahead) = trajectory.split(packet.progress);
    Flight {
        id: packet.id,
        glyph: packet.glyph,
        at,
        rotation: rotation(packet.glyph, &trajectory, packet.progress),
        path_behind,
        path_ahead,
        arrowhead: None,
        title: String::new(),
        explanation: String::new(),
        actions: Vec::new(),
        menu_at: (0.0, 0.0),
    }
}

fn arrow(packet: &VisiblePacket, router: PacketRouter<'_>) -> Flight {
    let trajectory = route(packet, router);
    let tip =
        format!("{} rotate({:.0})", trajectory.at(1.0).translate(), trajectory.direction(1.0));
    let at = trajectory.at(0.5);
    Flight {
        id: packet.id,
        glyph: packet.glyph,
        at,
        rotation: rotation(packet.glyph, &trajectory, 0.5),
        path_behind: trajectory.path(),
        path_ahead: String::new(),
        arrowhead: Some(tip),
        title: String::new(),
        explanation: String::new(),
        actions: Vec::new(),
        menu_at: (0.0, 0.0),
    }
}

fn ghost(packet: &VisiblePacket, router: PacketRouter<'_>) -> ArrivedPacket {
    let trajectory = route(packet, router);
    // A packet that a partition dropped ends at the wall.
    let share = if packet.is_dropped {
        router.first_crossing(&trajectory).unwrap_or(packet.progress)
    } else {
        1.0
    };
    let at = trajectory.at(share);
    ArrivedPacket {
        key: (packet.id, packet.ends_at),
        glyph: packet.glyph,
        at,
        rotation: rotation(packet.glyph, &trajectory, share),
        trail: if packet.is_dropped { trajectory.split(share).0 } else { trajectory.path() },
        is_dropped: packet.is_dropped,
        trail_class: match (packet.glyph.is_important(), packet.is_error) {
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

    impl PacketTexts for Plain {
        fn title(&self, _: &VisiblePacket) -> String {
            String::new()
        }
        fn means(&self, _: &VisiblePacket) -> String {
            String::new()
        }
        fn words(&self, packet: &VisiblePacket, _: bool) -> Option<[String; 2]> {
            packet
                .glyph
                .caption_ids()
                .map(|[caption, more, _]| [caption.to_owned(), more.to_owned()])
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
            subject: None,
            from: at(0.0),
            to: at(100.0),
            progress: 0.5,
            is_error: false,
            is_dropped: false,
            ends_at: 0,
        };
        let mut flying: Vec<VisiblePacket> = (0..100).map(|id| packet(id, Glyph::Ping)).collect();
        flying.push(packet(100, Glyph::AuthAck));
        let center = Point { x: 50.0, y: 50.0 };
        let drawn = draw(
            flying,
            Vec::new(),
            PacketRouter { center, walls: &[], labels: &layout() },
            false,
            &Plain,
        );
        assert_eq!(drawn.flights.len(), MAX_IN_FLIGHT);
        assert_eq!(drawn.flights[0].glyph, Glyph::AuthAck);
    }

    #[test]
    fn with_reduced_motion_a_packet_is_a_static_arrow() {
        let at = |x| (Point { x, y: 0.0 }, 10.0);
        let packet = |progress| VisiblePacket {
            id: 1,
            glyph: Glyph::AuthAck,
            ends: HERE,
            subject: None,
            from: at(0.0),
            to: at(100.0),
            progress,
            is_error: false,
            is_dropped: false,
            ends_at: 0,
        };
        let center = Point { x: 50.0, y: 50.0 };
        let stand = |progress| {
            draw(
                vec![packet(progress)],
                Vec::new(),
                PacketRouter { center, walls: &[], labels: &layout() },
                true,
                &Plain,
            )
        };
        let early = stand(0.1);
        assert_eq!(early, stand(0.9));
        assert!(early.flights[0].arrowhead.is_some());
    }

    #[test]
    fn a_broadcast_has_one_caption_beside_its_sender() {
        let sender = (Point { x: 300.0, y: 200.0 }, 24.0);
        let request = |id: u64| VisiblePacket {
            id,
            glyph: Glyph::AuthRequest,
            ends: HERE,
            subject: None,
            from: sender,
            to: (Point { x: 100.0 * id as f64, y: 500.0 }, 30.0),
            progress: 0.5,
            is_error: false,
            is_dropped: false,
            ends_at: 0,
        };
        let center = Point { x: 300.0, y: 350.0 };
        let (flying, arrived) = ((0..3).map(request).collect(), (3..6).map(request).collect());
        let drawn = draw(
            flying,
            arrived,
            PacketRouter { center, walls: &[], labels: &layout() },
            false,
            &Plain,
        );
        assert_eq!(drawn.captions.len(), 1, "{:?}", drawn.captions);
        assert!(drawn.captions[0].label.area.distance(sender.0) < 50.0);
        assert!(!drawn.captions[0].has_arrived, "some have not heard it yet");
    }
}
