//! The HyperLogLog commands (`PFADD`, `PFCOUNT`, `PFMERGE`), which store their data in string values.
//!
//! In Redis: hyperloglog.c. `PFCOUNT` on a single key caches its estimate in the string, which counts as a write.

use crate::arguments::{lower, text};
use crate::row::{
    CommandFlags, CommandRow, DERIVE, Executor, GROW, GROW_FAST, READ, data, key, keys_from,
};
use crate::{
    CommandError, CommandResult, Db, Hll, HllParseError, KeyPositions, REGISTERS, StringForm, Text,
    estimate,
};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("pfadd", -2, GROW_FAST, key(1), pfadd),
            data("pfcount", -2, READ.or(CommandFlags::MAY_REPLICATE), keys_from(1), pfcount),
            data("pfmerge", -2, DERIVE, keys_from(1), pfmerge),
            data("pfdebug", 3, GROW.or(CommandFlags::ADMIN), key(2), pfdebug),
            // Redis runs a long self-test of its two encodings; this only replies `OK`.
            data("pfselftest", 1, CommandFlags::ADMIN, KeyPositions::None, |_, _| Ok(Reply::OK)),
        ]
    }
}

fn read(db: &mut Db<'_>, key: &Bytes) -> Result<Option<Hll>, CommandError> {
    let Some(text) = db.get::<Text>(key)? else { return Ok(None) };
    Hll::parse(&text.bytes).map(Some).map_err(|why| {
        CommandError::text(match why {
            HllParseError::InvalidHeader => {
                "WRONGTYPE Key is not a valid HyperLogLog string value."
            }
            HllParseError::Corrupt => "INVALIDOBJ Corrupted HLL object detected",
        })
    })
}

fn write(db: &mut Db<'_>, key: &Bytes, hll: &Hll, changes: usize) {
    db.put_keeping_deadline(key, Text { bytes: hll.to_bytes(), form: StringForm::Edited });
    db.changed_by(key, changes);
}

fn pfadd(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let before = read(db, &argv[1])?;
    let is_new = before.is_none();
    let mut hll = before.unwrap_or_default();
    let raised = argv[2..].iter().filter(|element| hll.add(element)).count();
    let changes = usize::from(is_new) + raised;
    if 0 < changes {
        hll.invalidate_estimate();
        write(db, &argv[1], &hll, changes);
        db.notify("pfadd", &argv[1]);
    }
    Ok(Reply::Int(i64::from(0 < changes)))
}

/// The register-wise maximum of the HyperLogLogs at `keys`, and whether any of them is dense.
fn union(db: &mut Db<'_>, keys: &[Bytes]) -> Result<(Vec<u8>, bool), CommandError> {
    let mut merged = vec![0; REGISTERS];
    let mut dense = false;
    for key in keys {
        let Some(hll) = read(db, key)? else { continue };
        dense |= hll.is_dense();
        merged.iter_mut().zip(hll.registers()).for_each(|(max, other)| *max = other.max(*max));
    }
    Ok((merged, dense))
}

fn pfcount(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let [key] = &argv[1..] else {
        return Ok(Reply::Int(estimate(&union(db, &argv[1..])?.0) as i64));
    };
    let Some(mut hll) = read(db, key)? else { return Ok(Reply::Int(0)) };
    if let Some(estimate) = hll.estimate() {
        return Ok(Reply::Int(estimate as i64));
    }
    let count = hll.count();
    write(db, key, &hll, 1);
    Ok(Reply::Int(count as i64))
}

fn pfmerge(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (merged, dense) = union(db, &argv[1..])?;
    let mut target = db.without_counting_lookups(|db| read(db, &argv[1]))?.unwrap_or_default();
    if dense {
        target.make_dense();
    }
    for (index, value) in merged.into_iter().enumerate().filter(|(_, value)| *value != 0) {
        target.raise(index, value);
    }
    target.invalidate_estimate();
    write(db, &argv[1], &target, 1);
    db.notify("pfadd", &argv[1]);
    Ok(Reply::OK)
}

fn pfdebug(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[2];
    let missing = || CommandError::text("ERR The specified key does not exist");
    let mut hll = read(db, key)?.ok_or_else(missing)?;
    match lower(&argv[1]).as_str() {
        "getreg" => {
            if hll.make_dense() {
                write(db, key, &hll, 1);
            }
            let registers = hll.registers().into_iter();
            Ok(Reply::Array(registers.map(|register| Reply::Int(register.into())).collect()))
        }
        "decode" => decode(&hll),
        "encoding" => Ok(Reply::Simple(if hll.is_dense() { "dense" } else { "sparse" }.into())),
        "todense" => {
            let changed = hll.make_dense();
            if changed {
                write(db, key, &hll, 1);
            }
            Ok(Reply::Int(i64::from(changed)))
        }
        _ => {
            Err(CommandError::text(format!("ERR Unknown PFDEBUG subcommand '{}'", text(&argv[1]))))
        }
    }
}

/// Lists the sparse opcodes: `Z:` for a long run of zeros, `z:` for a short one, and `v:` for a value and its run
/// length.
fn decode(hll: &Hll) -> CommandResult {
    let runs = hll.runs().ok_or_else(|| CommandError::text("ERR HLL encoding is not sparse"))?;
    let opcodes = runs.iter().map(|run| match run.value {
        0 if run.is_long() => format!("Z:{}", run.len),
        0 => format!("z:{}", run.len),
        value => format!("v:{value},{}", run.len),
    });
    Ok(Reply::bulk(opcodes.collect::<Vec<_>>().join(" ")))
}
