//! The view data of the packets that are in flight or have just arrived, and of their captions.

use crate::view::button::Button;
use crate::view::labels::Label;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};
use slotlab_common::model::action::Place;
use slotlab_common::primitives::token::{self, Token};
use std::mem::take;

/// The symbol of a packet, which shows its kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Glyph {
    /// A hollow dot.
    Ping,
    /// A filled dot.
    Pong,
    /// A dot with a plus.
    Meet,
    /// A red octagon with a cross.
    Fail,
    /// A diamond with a question mark.
    AuthRequest,
    /// A filled square with a tick.
    AuthAck,
    /// A triangle with an arrow.
    Update,
    /// A square with two bars: pause for a manual failover.
    MfStart,
    /// A small square: a message for subscribers.
    Publish,
    /// A short bar: the replication stream.
    Stream,
    /// An arrowhead: a command.
    Request,
    /// A hollow arrowhead: a reply.
    Reply,
    /// A small slash: a connection opens or closes.
    Handshake,
}

impl Glyph {
    /// Whether it is routine traffic, such as gossip, which is drawn unobtrusively.
    pub const fn is_routine(self) -> bool {
        match self {
            Glyph::Ping | Glyph::Pong | Glyph::Meet | Glyph::Stream | Glyph::Handshake => true,
            Glyph::Fail
            | Glyph::AuthRequest
            | Glyph::AuthAck
            | Glyph::Update
            | Glyph::MfStart
            | Glyph::Publish
            | Glyph::Request
            | Glyph::Reply => false,
        }
    }
    /// Whether it is important to an election or a failure, and therefore stays visible longer.
    pub const fn is_important(self) -> bool {
        self.rank() < 2
    }
    /// Whether its symbol is rotated to its direction of travel.
    pub const fn is_directional(self) -> bool {
        matches!(self, Glyph::Request | Glyph::Reply | Glyph::Stream | Glyph::Handshake)
    }
    /// The message IDs of its caption: the main text, the note while in flight, and the note after arrival. `None` for
    /// packets without a caption.
    pub const fn caption_ids(self) -> Option<[&'static str; 3]> {
        match self {
            Glyph::Fail => Some(["say-fail", "to-everybody", "to-everybody"]),
            Glyph::AuthRequest => Some(["say-vote-for-me", "to-everybody", "to-everybody"]),
            Glyph::AuthAck => Some(["say-yes", "not-counted", "counted"]),
            Glyph::Update => Some(["say-update", "on-its-way", "has-heard"]),
            Glyph::MfStart => Some(["say-pause", "on-its-way", "has-heard"]),
            Glyph::Ping
            | Glyph::Pong
            | Glyph::Meet
            | Glyph::Publish
            | Glyph::Stream
            | Glyph::Request
            | Glyph::Reply
            | Glyph::Handshake => None,
        }
    }
    /// Its name: `Ok` with the protocol's own word, or `Err` with the ID of a translated name.
    pub const fn name(self) -> Result<&'static str, &'static str> {
        match self {
            Glyph::Ping => Ok("PING"),
            Glyph::Pong => Ok("PONG"),
            Glyph::Meet => Ok("MEET"),
            Glyph::Publish => Ok("PUBLISH"),
            Glyph::Stream => Err("packet-stream"),
            Glyph::Request => Err("packet-request"),
            Glyph::Reply => Err("packet-reply"),
            Glyph::Handshake => Err("packet-knock"),
            Glyph::Fail => Ok("FAIL"),
            Glyph::AuthRequest => Ok("AUTH_REQUEST"),
            Glyph::AuthAck => Ok("AUTH_ACK"),
            Glyph::Update => Ok("UPDATE"),
            Glyph::MfStart => Ok("MFSTART"),
        }
    }
    /// The message ID of its explanation.
    pub const fn explanation_id(self) -> &'static str {
        match self {
            Glyph::Ping => "means-ping",
            Glyph::Pong => "means-pong",
            Glyph::Meet => "means-meet",
            Glyph::Fail => "means-fail",
            Glyph::AuthRequest => "means-auth-request",
            Glyph::AuthAck => "means-auth-ack",
            Glyph::Update => "means-update",
            Glyph::MfStart => "means-mfstart",
            Glyph::Publish => "means-publish",
            Glyph::Stream => "means-stream",
            Glyph::Request => "means-request",
            Glyph::Reply => "means-reply",
            Glyph::Handshake => "means-knock",
        }
    }
    /// Its priority when not all packets can be drawn. Lower is more important.
    pub const fn rank(self) -> u8 {
        match self {
            Glyph::AuthRequest | Glyph::AuthAck | Glyph::Fail => 0,
            Glyph::Update | Glyph::MfStart => 1,
            Glyph::Request | Glyph::Reply => 2,
            Glyph::Meet | Glyph::Publish => 3,
            Glyph::Ping | Glyph::Pong => 4,
            Glyph::Stream | Glyph::Handshake => 5,
        }
    }
}

/// The packet layer above the ring.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Packets {
    /// In flight.
    pub flights: Vec<Flight>,
    /// Arrived a moment ago.
    pub arrived: Vec<ArrivedPacket>,
    /// The captions of the packets.
    pub captions: Vec<PacketCaption>,
    /// Whether time is paused, so that packets in flight can be reached by keyboard.
    pub is_paused: bool,
}

/// The packets while time runs. They are not interactive then, so they are painted instead of being elements.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Traffic {
    /// In flight.
    pub flights: Vec<Flight>,
    /// Arrived a moment ago.
    pub arrived: Vec<ArrivedPacket>,
}

impl Packets {
    /// Takes out the moving packets, leaving the captions.
    pub fn take_traffic(&mut self) -> Traffic {
        Traffic { flights: take(&mut self.flights), arrived: take(&mut self.arrived) }
    }
}

/// A packet in flight: a solid tail and a dotted path ahead.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Flight {
    /// Its number.
    pub id: u64,
    /// Its shape.
    pub glyph: Glyph,
    /// Where it is.
    pub at: Point,
    /// The rotation of its symbol, in degrees clockwise from the right.
    pub rotation: f64,
    /// The SVG path that it has travelled.
    pub path_behind: String,
    /// The SVG path still ahead of it.
    pub path_ahead: String,
    /// The SVG transform of the arrowhead; only set for reduced motion, where the packet is drawn as an arrow.
    pub arrowhead: Option<String>,
    /// Its kind, sender and receiver.
    pub title: String,
    /// An explanation of its kind.
    pub explanation: String,
    /// The actions on it; empty while it moves.
    pub actions: Vec<Button>,
    /// The upper left corner of the menu with those actions, in pixels of the stage.
    pub menu_at: (f64, f64),
}

/// A packet that arrived: dotted, at its target, fading.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ArrivedPacket {
    /// Its number, and when its path ended in microseconds. The time is needed because a packet may be lost more than
    /// once.
    pub key: (u64, u64),
    /// Its shape.
    pub glyph: Glyph,
    /// Where it arrived or was dropped.
    pub at: Point,
    /// The rotation of its symbol, in degrees clockwise from the right.
    pub rotation: f64,
    /// The SVG path that it travelled.
    pub trail: String,
    /// Whether it was dropped, which is marked with a red cross.
    pub is_dropped: bool,
    /// The class of its trail: `trail`, `trail loud`, `trail loud error`.
    #[serde(with = "token")]
    pub trail_class: Token,
    /// Its kind, sender and receiver.
    pub title: String,
}

/// How long an arrived packet is shown, in wall-clock microseconds.
pub const FADE_OUT_US: u64 = 900_000;
/// How long an important arrived packet is shown, in wall-clock microseconds.
pub const IMPORTANT_FADE_OUT_US: u64 = 2_400_000;

/// The caption of a message, shown beside its sender.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PacketCaption {
    /// The sender and the kind of message. It identifies the caption for as long as that is shown.
    pub key: (Place, Glyph),
    /// The caption's text and position.
    pub label: Label,
    /// Whether the message has arrived, so that the caption fades.
    pub has_arrived: bool,
}
