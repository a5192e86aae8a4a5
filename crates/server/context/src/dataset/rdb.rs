//! Encodes a snapshot as the bytes of a `dump.rdb`, which `SYNC` sends to a client.
//!
//! Simulated replicas receive the snapshot itself, so only `redis-cli --cluster backup` reads these bytes. In Redis:
//! `rdbSaveRio`, `rdbSaveInfoAuxFields`.

use super::Snapshot;
use crate::VERSION;
use bytes::Bytes;
use slotlab_keyspace::dump;

const MAGIC: &[u8] = b"REDIS0010";
const AUX: u8 = 0xfa;
const RESIZE: u8 = 0xfb;
const EXPIRES_MS: u8 = 0xfc;
const SELECT: u8 = 0xfe;
const END: u8 = 0xff;
/// The approximate memory use of an empty Redis 7.0 server.
const EMPTY_SERVER_BYTES: u64 = 1_900_000;

/// An estimate of a server's memory use in bytes, with a dataset of `dataset` bytes.
pub const fn used_memory(dataset: u64) -> u64 {
    EMPTY_SERVER_BYTES + dataset
}

impl Snapshot {
    /// Encodes the snapshot as an RDB file of version 10, that of Redis 7.0.
    pub fn rdb(&self) -> Bytes {
        let mut out = MAGIC.to_vec();
        let history = &self.history;
        let used = used_memory(self.keyspace.approximate_bytes());
        let aux = [
            ("redis-ver", VERSION.to_owned()),
            ("redis-bits", "64".to_owned()),
            ("ctime", self.created_at.unix_s().to_string()),
            ("used-mem", used.to_string()),
            ("repl-stream-db", "0".to_owned()),
            ("repl-id", history.id.to_string()),
            ("repl-offset", history.offset.to_string()),
            ("aof-base", "0".to_owned()),
        ];
        for (name, value) in aux {
            out.push(AUX);
            dump::put(&mut out, name.as_bytes());
            dump::put(&mut out, value.as_bytes());
        }
        self.write_keys(&mut out);
        out.push(END);
        dump::append_checksum(&mut out);
        out.into()
    }

    fn write_keys(&self, out: &mut Vec<u8>) {
        if self.keyspace.is_empty() {
            return;
        }
        out.extend([SELECT, 0, RESIZE]);
        dump::put_len(out, self.keyspace.len() as u64);
        dump::put_len(out, self.keyspace.expiring() as u64);
        for (key, entry) in self.keyspace.by_age() {
            if let Some(at) = entry.expires {
                out.push(EXPIRES_MS);
                out.extend(at.to_le_bytes());
            }
            // The key goes between the value's type byte and its contents.
            let value = dump::encode(&entry.value);
            out.push(value[0]);
            dump::put(out, key);
            out.extend(&value[1..]);
        }
    }
}
