//! Directives that wait for a packet in flight.

use crate::script::directive_args::DirectiveArgs;
use crate::script::{Runner, ScriptError, show};
use crate::sim::{Action, World};
use slotlab_common::primitives::Millis;

/// How long the `drop` and `delay` directives wait for a matching packet, in simulated time.
pub const WAIT_TIMEOUT: Millis = Millis::from_s(60);

/// A pending `drop` or `delay` directive: which packet to wait for, and what to do to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PacketWait {
    /// Words that the packet's description must all contain.
    words: Vec<String>,
    /// How long to delay the packet. `None` drops it.
    delay: Option<Millis>,
}

impl PacketWait {
    /// If a matching packet is in flight, returns the action to apply and a description of the
    /// packet.
    pub fn action_if_in_flight(&self, world: &World) -> Option<(Action, String)> {
        world.packets().into_iter().find_map(|(info, _)| {
            let description = show::packet(world, &info);
            let action = match self.delay {
                None => Action::DropPacket(info.id),
                Some(span) => Action::DelayPacket(info.id, span),
            };
            self.words
                .iter()
                .all(|word| description.contains(word.as_str()))
                .then_some((action, description))
        })
    }
}

pub(super) fn drop_packet(words: &mut DirectiveArgs) -> Result<PacketWait, ScriptError> {
    Ok(PacketWait { words: words.rest(), delay: None })
}

pub(super) fn delay_packet(words: &mut DirectiveArgs) -> Result<PacketWait, ScriptError> {
    let span = Millis(words.duration_us()? / 1000);
    Ok(PacketWait { words: words.rest(), delay: Some(span) })
}

impl Runner {
    /// Advances time until a matching packet is in flight, then drops or delays it.
    pub(super) fn wait_for_packet(&mut self, wait: &PacketWait) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let limit = timeline.now() + WAIT_TIMEOUT;
        loop {
            if let Some((action, description)) = wait.action_if_in_flight(timeline.world()) {
                self.act(action)?;
                return Ok(description);
            }
            let next = timeline.world().next_event_time().filter(|&at| at <= limit);
            let next = next.ok_or("no such packet within a minute")?;
            timeline.seek(next);
        }
    }
}
