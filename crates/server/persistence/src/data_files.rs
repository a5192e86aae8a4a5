//! The files that a running server has on its disk.

use super::Persistence;
use slotlab_common::model::Config;
use slotlab_context::dataset::SavedSnapshot;

/// A running server's append-only file and snapshot. An append-only file in use is left out, since it equals memory.
pub fn data_files<'a>(
    persistence: &'a Persistence,
    config: &Config,
) -> [Option<&'a SavedSnapshot>; 2] {
    let is_in_use = config.appendonly && !persistence.load_failed;
    [persistence.old_aof.as_ref().filter(|_| !is_in_use), persistence.rdb.as_ref()]
}
