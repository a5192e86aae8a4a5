//! The `LOLWUT` command, which prints the server version.
//!
//! In Redis: lolwut.c. Not simulated: the drawings of versions 5, 6, 8 and 9, which depend on C's `rand`.

use super::table::node;
use super::unsimulated::not_simulated;
use super::{Call, Command, Outcome};
use crate::node::Node;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::KeyPositions;
use slotlab_keyspace::arguments::{int, is_keyword};
use slotlab_keyspace::row::READ_FAST;

pub(super) const COMMANDS: &[Command] =
    &[node("lolwut", -1, READ_FAST, KeyPositions::None, lolwut)];

/// A version that has no drawing replies with only its version number.
fn lolwut(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let major =
        node.profile.version().split('.').next().and_then(|it| it.parse().ok()).unwrap_or(0);
    let version = match &call.argv[1..] {
        [word, version, ..] if is_keyword(word, "version") => match int(version) {
            Ok(version) => version as u32,
            Err(error) => return error.into(),
        },
        _ => major,
    };
    match version {
        5 | 6 => not_simulated(node, call),
        _ if version == major && node.profile.rules().lolwut_draws => not_simulated(node, call),
        _ => Reply::Verbatim(
            node.profile
                .translate_text(
                    slotlab_common::model::profile::Section::Server,
                    "Redis ver. 7.0.15\n",
                )
                .into(),
        )
        .into(),
    }
}
