//! Words what has happened to the keys and settings.

use crate::numbers::count_args;
use crate::simulation::requests::text::argument;
use crate::simulation::run::Run;
use crate::simulation::run::changes::Change;
use slotlab_common::i18n::{Lang, text};

#[inline(never)]
pub(crate) fn sentence(lang: Lang, run: &Run, change: &Change) -> String {
    let who = |node| ("who", run.name_of(node).into());
    let (id, count, mut args) = match *change {
        Change::Evicted { node, keys } => ("change-evicted", keys, vec![who(node)]),
        Change::Deleted { keys } => ("change-deleted", keys, Vec::new()),
        Change::Expired { keys } => ("change-expired", keys, Vec::new()),
        Change::Moved { slot, to, keys } => {
            ("change-moved", keys, vec![who(to), ("slot", slot.to_string().into())])
        }
        Change::Setting { ref name, ref value, ref nodes } => {
            let setting = format!("{} {}", argument(name), argument(value));
            ("change-setting", nodes.len() as u64, vec![who(nodes[0]), ("setting", setting.into())])
        }
    };
    args.extend(count_args(count as u32));
    text(lang, id, &args)
}
