//! `DUMP` and `RESTORE`, which serialize and deserialize a value. `MIGRATE` transfers keys in this format.
//!
//! In Redis: `dumpCommand`, `restoreCommand` (cluster.c). Spec: commands 4.

use crate::arguments::{command, int, lower};
use crate::row::{CommandFlags, CommandRow, Executor, GROW, data, key};
use crate::{CommandError, CommandResult, Db, dump};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("dump", 2, CommandFlags::READONLY, key(1), dump_command),
            data("restore", -4, GROW, key(1), restore),
            data("restore-asking", -4, GROW.or(CommandFlags::ASKING), key(1), restore),
        ]
    }
}

fn dump_command(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let rules = db.rules;
    let value = db.value(&argv[1]);
    Ok(value.map_or(Reply::Nil, |value| Reply::Bulk(dump::dump_in(rules, value))))
}

fn restore(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (replace, absolute) = restore_options(argv)?;
    let key = &argv[1];
    if !replace && db.has(key) {
        return Err(CommandError::BusyKey);
    }
    let ttl = int(&argv[2])?;
    let Ok(ttl) = u64::try_from(ttl) else {
        return Err(CommandError::text("ERR Invalid TTL value, must be >= 0"));
    };
    let reads = |version| db.reads_any_rdb_version || db.rules.reads_rdb_version(version);
    if !dump::is_readable(&argv[3], reads) {
        return Err(CommandError::text("ERR DUMP payload version or checksum are wrong"));
    }
    let Some(value) = dump::restore(&argv[3]) else {
        return Err(CommandError::text("ERR Bad data format"));
    };
    let expires = match (ttl, absolute) {
        (0, _) => None,
        (at, true) => Some(at),
        (ttl, false) => Some(db.now_ms() + ttl),
    };
    let replaced = replace && db.keys.remove(key).is_some();
    if expires.is_some_and(|at| db.is_already_expired(at)) {
        if replaced {
            db.changed(key);
            db.notify("del", key);
            db.rewrite(command([b"DEL", key]));
        }
        return Ok(Reply::OK);
    }
    db.put(key, value, expires);
    db.changed(key);
    db.notify("restore", key);
    if let Some(at) = expires {
        let at = Bytes::from(at.to_string());
        let words = ["RESTORE".into(), key.clone(), at, argv[3].clone(), "ABSTTL".into()];
        let replace = replace.then(|| Bytes::from("REPLACE"));
        db.rewrite(Argv::new(words.into_iter().chain(replace)));
    }
    Ok(Reply::OK)
}

/// Checks the options of `RESTORE`, and returns whether `REPLACE` and `ABSTTL` are among them.
fn restore_options(argv: &Argv) -> Result<(bool, bool), CommandError> {
    let (mut replace, mut absolute, mut idle, mut frequency) = (false, false, false, false);
    let mut words = argv[4..].iter();
    while let Some(word) = words.next() {
        match lower(word).as_str() {
            "replace" => replace = true,
            "absttl" => absolute = true,
            "idletime" if !frequency => {
                idle = true;
                if int(words.next().ok_or(CommandError::Syntax)?)? < 0 {
                    return Err(CommandError::text("ERR Invalid IDLETIME value, must be >= 0"));
                }
            }
            "freq" if !idle => {
                frequency = true;
                if !(0..256).contains(&int(words.next().ok_or(CommandError::Syntax)?)?) {
                    return Err(CommandError::text(
                        "ERR Invalid FREQ value, must be >= 0 and <= 255",
                    ));
                }
            }
            _ => return Err(CommandError::Syntax),
        }
    }
    Ok((replace, absolute))
}
