//! Packets in flight in a fingerprint. Every string here is part of the stored format.

use super::encoder::{Encode, Encoder};
use crate::sim::{PacketId, PacketInfo, PacketKind, Place};
use slotlab_common::model::interned::CardNo;
use slotlab_common::model::message::{Body, Epoch, Flags, Gossip, Header, Message, MessageKind};
use slotlab_common::model::spec::Port;
use std::num::NonZeroU32;

impl Encode for PacketInfo {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "PacketNote",
            &[
                ("id", &self.id),
                ("kind", &self.kind),
                ("port", &self.port),
                ("from", &self.from),
                ("to", &self.to),
                ("sent_at", &self.sent_at),
                ("arrives_at", &self.arrives_at),
                ("mentions", &self.gossip_count),
                ("lost_at", &self.lost_at),
            ],
        );
    }
}

impl Encode for PacketId {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("PacketId", &[&self.0]);
    }
}

impl Encode for PacketKind {
    fn encode(&self, out: &mut Encoder) {
        match self {
            PacketKind::Syn => out.text("Syn"),
            PacketKind::SynAck => out.text("SynAck"),
            PacketKind::Bus(kind) => out.tuple("Bus", &[kind]),
            PacketKind::Request => out.text("Request"),
            PacketKind::Reply => out.text("Reply"),
            PacketKind::Stream => out.text("Stream"),
            PacketKind::Fin => out.text("Fin"),
        }
    }
}

impl Encode for MessageKind {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            MessageKind::Ping => "Ping",
            MessageKind::Pong => "Pong",
            MessageKind::Meet => "Meet",
            MessageKind::Fail => "Fail",
            MessageKind::Publish => "Publish",
            MessageKind::AuthRequest => "AuthRequest",
            MessageKind::AuthAck => "AuthAck",
            MessageKind::Update => "Update",
            MessageKind::MfStart => "MfStart",
            MessageKind::PublishShard => "PublishShard",
        });
    }
}

impl Encode for Port {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            Port::Bus => "Bus",
            Port::Client => "Client",
        });
    }
}

impl Encode for Place {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Place::Host => out.text("Host"),
            Place::Container(ix) => out.display(&format_args!("Container(ContainerIx({}))", ix.0)),
        }
    }
}

impl Encode for Message {
    fn encode(&self, out: &mut Encoder) {
        out.record("Message", &[("header", &self.header), ("body", &self.body)]);
    }
}

impl Encode for Header {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "Header",
            &[
                ("sender", &self.sender),
                ("current_epoch", &self.current_epoch),
                ("config_epoch", &self.config_epoch),
                ("offset", &self.offset),
                ("slots", &self.slots),
                ("master", &self.master),
                ("announced_ip", &self.announced_ip),
                ("port", &self.port),
                ("bus_port", &self.bus_port),
                ("flags", &self.flags),
                ("state_ok", &self.state_ok),
                ("paused", &self.paused),
                ("force_ack", &self.force_ack),
                ("hostname", &self.hostname),
            ],
        );
    }
}

impl Encode for Body {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Body::Ping(gossip) => out.tuple("Ping", &[gossip]),
            Body::Pong(gossip) => out.tuple("Pong", &[gossip]),
            Body::Meet(gossip) => out.tuple("Meet", &[gossip]),
            Body::Fail(node) => out.tuple("Fail", &[node]),
            Body::AuthRequest => out.text("AuthRequest"),
            Body::AuthAck => out.text("AuthAck"),
            Body::Update { node, config_epoch, slots } => out.record(
                "Update",
                &[("node", node), ("config_epoch", config_epoch), ("slots", slots)],
            ),
            Body::MfStart => out.text("MfStart"),
            Body::Publish { channel, message, shard } => out
                .record("Publish", &[("channel", channel), ("message", message), ("shard", shard)]),
        }
    }
}

impl Encode for Gossip {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "Gossip",
            &[
                ("card", &self.card),
                ("ping_sent_s", &self.ping_sent_s),
                ("pong_received_s", &self.pong_received_s),
                ("flags", &self.flags),
            ],
        );
    }
}

impl Encode for CardNo {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("CardNo", &[&NonZeroU32::from(*self).get()]);
    }
}

impl Encode for Epoch {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("Epoch", &[&self.0]);
    }
}

impl Encode for Flags {
    fn encode(&self, out: &mut Encoder) {
        out.display(self);
    }
}
