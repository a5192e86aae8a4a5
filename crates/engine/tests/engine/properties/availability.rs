//! Checks that the availability that the world reports matches what a client on the host actually gets.

use slotlab_common::primitives::{Millis, Reply, Slot};
use slotlab_engine::sim::availability::{AvailabilitySamples, SlotAvailability, SlotStatus};
use slotlab_engine::sim::{self, Action, ClientId, Entry, Log, World};

/// How long the client waits for a reply. Packets of an external client have no latency.
const WAIT_TIMEOUT: Millis = Millis(100);

/// Collects the replies to external clients.
#[derive(Default)]
struct ReplyCollector(Vec<(ClientId, Reply)>);

impl Log for ReplyCollector {
    fn entry(&mut self, _: Entry) {}
    fn answer(&mut self, answer: sim::ExternalReply<'_>) {
        self.0.push((answer.to, answer.reply.clone()));
    }
}

/// Checks the recorded availability samples, and sends a write to a slot's owner in a copy of the world.
pub(crate) fn check(world: &World, samples: &AvailabilitySamples) -> Result<(), String> {
    let service = world.availability();
    let last = samples.list.last().map(|(_, service)| service);
    if last != Some(&service) {
        return Err(format!("clients get {service:?}, and nobody noticed: the last is {last:?}"));
    }
    let key = format!("key:{}", world.now().0 % 99_991);
    let span = *service.of(Slot::of(key.as_bytes()));
    let Some(owner) = span.owner else { return Ok(()) };
    let mut world = world.clone();
    let Some(heard) = ask(&mut world, owner, &key, &service) else { return Ok(()) };
    let said = heard.as_ref().map(|reply| reply.as_error().unwrap_or("OK"));
    let expected = match span.status {
        SlotStatus::Served => Some("OK"),
        SlotStatus::Refused(text) => Some(text),
        SlotStatus::Silent(_) | SlotStatus::Unowned => None,
    };
    if said == expected {
        Ok(())
    } else {
        Err(format!(
            "{} should answer {expected:?} ({:?}) for {key}, and says {said:?}",
            world.name(owner),
            span.status
        ))
    }
}

/// The owner's reply to a write; `None` if the availability changed meanwhile.
fn ask(
    world: &mut World,
    owner: slotlab_common::model::ContainerIx,
    key: &str,
    before: &SlotAvailability,
) -> Option<Option<Reply>> {
    let mut replies = ReplyCollector::default();
    let dial = Action::Dial { to: world.local_address(owner) };
    let client = world.apply(&dial, &mut replies).expect("anybody may try").client?;
    let bytes = format!("SET {key} 1\r\n").into();
    // Sending fails if the connection was already refused.
    _ = world.apply(&Action::Bytes { client, bytes }, &mut replies);
    let until = world.now() + WAIT_TIMEOUT;
    let stirs = world.availability_revision();
    while replies.0.is_empty() && world.step_event(until, &mut replies) {
        if world.availability_revision() != stirs && world.availability() != *before {
            return None;
        }
    }
    Some(replies.0.pop().map(|(_, reply)| reply))
}
