//! What `--bigkeys` finds: the biggest key and the total size of each type.

use super::{fail_with_error, label, query};
use crate::cli::replay_log::{Flow, ReplayLog};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// A type of key, the command that measures it, and the unit of the result.
struct KeyType {
    name: &'static str,
    size_command: &'static str,
    unit: &'static str,
}

/// The real `redis-cli` lists the types in an order that changes between runs. This is one of its orders.
const TYPES: [KeyType; 6] = [
    KeyType { name: "list", size_command: "LLEN", unit: "items" },
    KeyType { name: "hash", size_command: "HLEN", unit: "fields" },
    KeyType { name: "string", size_command: "STRLEN", unit: "bytes" },
    KeyType { name: "stream", size_command: "XLEN", unit: "entries" },
    KeyType { name: "set", size_command: "SCARD", unit: "members" },
    KeyType { name: "zset", size_command: "ZCARD", unit: "members" },
];

#[derive(Clone, Debug, Default)]
pub(super) struct BigKeys {
    /// In the order of [`TYPES`].
    totals: [Totals; TYPES.len()],
    name_bytes: u64,
}

#[derive(Clone, Debug, Default)]
struct Totals {
    keys: u64,
    size: u64,
    biggest_key: Bytes,
    /// Zero until a key that is not empty is found.
    biggest_size: u64,
}

impl BigKeys {
    /// Measures the keys of one batch, and returns how many of them still existed.
    pub(super) fn examine(
        &mut self,
        log: &mut ReplayLog,
        keys: &[Bytes],
        progress: &str,
    ) -> Flow<u64> {
        let mut found = Vec::new();
        for key in keys {
            found.extend(type_index(log, key)?.map(|index| (key, index, 0)));
        }
        for (key, index, size) in &mut found {
            *size = measure(log, key, TYPES[*index].size_command)?;
        }
        for &(key, index, size) in &found {
            let (KeyType { name, unit, .. }, totals) = (&TYPES[index], &mut self.totals[index]);
            self.name_bytes += key.len() as u64;
            totals.keys += 1;
            totals.size += size;
            if totals.biggest_size < size {
                (totals.biggest_key, totals.biggest_size) = (key.clone(), size);
                let key = label(log, key);
                log.print_stdout(format!(
                    "{progress} Biggest {name:<6} found so far {key} with {size} {unit}\n"
                ));
            }
        }
        Ok(found.len() as u64)
    }

    pub(super) fn summary(&self, log: &ReplayLog, sampled: u64) -> String {
        let (mut biggest, mut averages) = (String::new(), String::new());
        for (KeyType { name, unit, .. }, totals) in TYPES.iter().zip(&self.totals) {
            let Totals { keys, size, biggest_key, biggest_size } = totals;
            if 0 < *biggest_size {
                let key = label(log, biggest_key);
                biggest += &format!("Biggest {name:>6} found {key} has {biggest_size} {unit}\n");
            }
            let (share, average) = (ratio(100 * keys, sampled), ratio(*size, *keys));
            averages += &format!(
                "{keys} {name}s with {size} {unit} ({share:05.2}% of keys, avg size {average:.2})\n"
            );
        }
        let (bytes, average) = (self.name_bytes, ratio(self.name_bytes, sampled));
        format!(
            "Total key length in bytes is {bytes} (avg len {average:.2})\n\n{biggest}\n{averages}"
        )
    }
}

/// The key's position in [`TYPES`], or `None` if the key is gone.
fn type_index(log: &mut ReplayLog, key: &Bytes) -> Flow<Option<usize>> {
    match query(log, Argv::new([Bytes::from("TYPE"), key.clone()]), "type", key)? {
        Reply::Error(text) => fail_with_error(log, "TYPE returned an error: ", &text),
        Reply::Simple(name) => Ok(TYPES.iter().position(|it| name == it.name)),
        _ => Ok(None),
    }
}

fn measure(log: &mut ReplayLog, key: &Bytes, command: &'static str) -> Flow<u64> {
    if let Reply::Int(size) = query(log, Argv::new([command.into(), key.clone()]), "size", key)? {
        return Ok(size as u64);
    }
    let start = format!("Warning:  {command} on '");
    log.print_stderr([start.as_bytes(), key, b"' failed (may have changed type)\n"].concat());
    Ok(0)
}

fn ratio(total: u64, count: u64) -> f64 {
    total as f64 / count.max(1) as f64
}
