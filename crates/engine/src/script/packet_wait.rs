//! Directives that wait for a packet in flight.

use slotlab_common::primitives::Millis;
use crate::script::words::Words;
use crate::script::{Runner, ScriptError, show};
use crate::sim::{Action, World};

/// How long the `drop` and `delay` directives wait for a matching packet, in simulated time.
pub const WAIT_TIMEOUT: Millis = Millis::from_s(60);

/// A pending `drop` or `delay` directive: which packet to wait for, and what to do to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Catch {
    /// Words that the packet's description must all contain.
    words: Vec<String>,
    /// How long to delay the packet. `None` drops it.
    delay: Option<Millis>,
}

impl Catch {
    /// If a matching packet is in flight, returns the action to apply and a description of the
    /// packet.
    pub fn in_flight(&self, world: &World) -> Option<(Action, String)> {
        world.packets().into_iter().find_map(|(note, _)| {
            let said = show::packet(world, &note);
            let action = match self.delay {
                None => Action::DropPacket(note.id),
                Some(span) => Action::DelayPacket(note.id, span),
            };
            self.words.iter().all(|word| said.contains(word.as_str())).then_some((action, said))
        })
    }
}

pub(super) fn drop_packet(words: &mut Words) -> Result<Catch, ScriptError> {
    Ok(Catch { words: words.rest(), delay: None })
}

pub(super) fn delay_packet(words: &mut Words) -> Result<Catch, ScriptError> {
    let span = Millis(words.span_us()? / 1000);
    Ok(Catch { words: words.rest(), delay: Some(span) })
}

impl Runner {
    /// Advances time until a matching packet is in flight, then drops or delays it.
    pub(super) fn catch(&mut self, catch: &Catch) -> Result<String, ScriptError> {
        let history = self.history()?;
        let limit = history.now() + WAIT_TIMEOUT;
        loop {
            if let Some((action, said)) = catch.in_flight(history.world()) {
                self.act(action)?;
                return Ok(said);
            }
            let next = history.world().next_event_time().filter(|&at| at <= limit);
            let next = next.ok_or("no such packet within a minute")?;
            history.seek(next);
        }
    }
}
