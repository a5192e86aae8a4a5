//! Helpers that classify commands and replies before they are compared, and that format a difference.

use super::value::Value;
use slotlab_common::primitives::Argv;
use std::collections::VecDeque;

/// The lines that only one side has, or all lines of both if they differ only in order or repetition.
pub(crate) fn differing_lines(real: &[String], ours: &[String]) -> (String, String) {
    const SHOWN: usize = 12;
    let only = |these: &[String], others: &[String]| {
        let only = these.iter().filter(|line| !others.contains(line));
        only.take(SHOWN).cloned().collect::<Vec<_>>().join(" / ")
    };
    match (only(real, ours), only(ours, real)) {
        (one, other) if one.is_empty() && other.is_empty() => (real.join(" / "), ours.join(" / ")),
        apart => apart,
    }
}

/// Whether a command may change which slots a node serves.
pub(crate) fn moves_slots(argv: &Argv) -> bool {
    let word = |at: usize| argv.get(at).map(|word| word.to_ascii_lowercase()).unwrap_or_default();
    match (&word(0)[..], &word(1)[..], &word(3)[..]) {
        (b"cluster", b"delslots", _) => true,
        (b"cluster", b"setslot", b"node") => true,
        (b"config", _, _) => word(2) == b"cluster-require-full-coverage",
        _ => false,
    }
}

/// Whether one command may bring several values, on its connection or on others.
pub(crate) fn may_yield_several_values(argv: &Argv) -> bool {
    let name = argv.name();
    name.contains("subscribe") || ["publish", "spublish", "exec", "client"].contains(&name.as_str())
}

/// Finds the command that each element of an `EXEC` reply, and each value after it, belongs to. A message to the
/// publishing client arrives inside the array without making it longer.
pub(crate) fn commands_of_values(
    asked: &Argv,
    queue: &[Argv],
    said: &[Value],
) -> (Vec<Argv>, VecDeque<Argv>) {
    let array = said.first().filter(|value| value.parts().len() == queue.len());
    let (Some(array), true) = (array, asked.name() == "exec") else {
        return (queue.to_vec(), VecDeque::new());
    };
    let mut queued = queue.iter();
    let mut all: Vec<Argv> = Vec::new();
    for value in array.parts().iter().chain(&said[1..]) {
        let next = if is_message(value) { None } else { queued.next() };
        all.push(next.cloned().unwrap_or(Argv::from("PING")));
    }
    let after = all.split_off(queue.len());
    (all, after.into())
}

/// Whether a value is a Pub/Sub message.
fn is_message(value: &Value) -> bool {
    let kind = value.parts().first().and_then(Value::text).unwrap_or_default();
    [&b"message"[..], b"pmessage", b"smessage"].contains(&kind)
}

/// Whether a command may publish something.
pub(crate) fn may_publish(argv: &Argv) -> bool {
    ["publish", "spublish", "exec"].contains(&argv.name().as_str())
}
