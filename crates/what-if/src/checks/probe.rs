//! The lesson check `reply`: a server's current reply to a command. The command is sent in a copy of the world, so it
//! changes nothing.

use crate::checks::check_value::CheckValue;
use crate::checks::context::{CheckContext, text};
use slotlab_client_tools::cli::args::ReplyFormat;
use slotlab_client_tools::cli::format::{as_received, format};
use slotlab_common::model::ContainerIx;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Millis, Reply};
use slotlab_engine::sim::{Action, Entry, EntryKind, EntrySource, World};

const TIMEOUT: Millis = Millis(2000);

impl CheckContext<'_> {
    /// The reply as redis-cli prints it, on one line; empty if there is none.
    #[inline(never)]
    pub(super) fn reply(&self, args: &[CheckValue]) -> CheckValue {
        let argv: Vec<String> = text(args, 1).split_whitespace().map(str::to_owned).collect();
        let node = self.find(text(args, 0)).filter(|_| !argv.is_empty());
        let reply = node.and_then(|node| send(self.world.clone(), node, argv));
        CheckValue::Text(reply.map(one_line).unwrap_or_default())
    }
}

fn send(mut world: World, node: ContainerIx, argv: Vec<String>) -> Option<Reply> {
    let (mut log, until) = (Vec::<Entry>::new(), world.now() + TIMEOUT);
    let client = world.apply(&Action::Command { node, argv }, &mut log).ok()?.client?;
    loop {
        let reply = log.drain(..).find_map(|entry| match &entry.kind {
            EntryKind::Reply(reply) if entry.source == EntrySource::Client(client) => {
                Some(reply.clone())
            }
            _ => None,
        });
        if reply.is_some() || !world.step_event(until, &mut log) {
            return reply;
        }
    }
}

fn one_line(reply: Reply) -> String {
    let is_raw = matches!(reply, Reply::Verbatim(_));
    let printed = format(&as_received(reply, Protocol::Resp2), ReplyFormat::Standard, is_raw);
    String::from_utf8_lossy(&printed).lines().collect::<Vec<_>>().join(" ")
}
