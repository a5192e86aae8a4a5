//! The reply to `act('help')`: the directives that an article can use.

use slotlab_engine::script::{DIRECTIVES, Directive};

/// These wait for a packet, which in the page only the reader can select.
const PACKET_DIRECTIVES: [&str; 2] = ["drop", "delay"];

/// Two lines for each directive: its usage, and what it does.
pub(super) fn lines() -> Vec<String> {
    let is_usable = |it: &&Directive| it.is_live() && !PACKET_DIRECTIVES.contains(&it.name);
    let describe = |it: &Directive| {
        [
            format!("{} {}", it.name, it.args).trim_end().to_owned(),
            format!("    {}", it.description),
        ]
    };
    DIRECTIVES.iter().filter(is_usable).flat_map(describe).collect()
}
