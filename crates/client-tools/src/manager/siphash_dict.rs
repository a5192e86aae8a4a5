//! Reproduces the iteration order of `redis-cli`'s hash tables of strings.
//!
//! It models Redis's dict: a power-of-two number of chained buckets, insertion at the head of a chain, and incremental
//! rehashing of one bucket per operation. `redis-cli` never seeds the hash function, so the order depends only on the
//! keys and the sequence of operations. The anti-affinity search picks replicas by their position in this order, so it
//! decides replica placement.
//!
//! Invariant: keys are distinct. Values, deletion and shrinking are not modelled; the caller stores the values.
//!
//! In Redis: dict.c (`dictFind`, `dictReplace`, `_dictExpandIfNeeded`, `dictRehash`).

/// SipHash-1-2 of `text` with a key of zeros.
pub fn siphash_1_2(text: &[u8]) -> u64 {
    let mut state = SipState::new();
    let (chunks, tail) = text.as_chunks();
    for &chunk in chunks {
        state.absorb(u64::from_le_bytes(chunk));
    }
    let mut last = [0; 8];
    last[..tail.len()].copy_from_slice(tail);
    last[7] = text.len() as u8;
    state.absorb(u64::from_le_bytes(last));
    state.finish()
}

struct SipState([u64; 4]);

impl SipState {
    fn new() -> SipState {
        // "somepseudorandomlygeneratedbytes", as in the paper.
        SipState([
            0x736f_6d65_7073_6575,
            0x646f_7261_6e64_6f6d,
            0x6c79_6765_6e65_7261,
            0x7465_6462_7974_6573,
        ])
    }
    fn round(&mut self) {
        let [a, b, c, d] = &mut self.0;
        *a = a.wrapping_add(*b);
        *b = b.rotate_left(13) ^ *a;
        *a = a.rotate_left(32);
        *c = c.wrapping_add(*d);
        *d = d.rotate_left(16) ^ *c;
        *a = a.wrapping_add(*d);
        *d = d.rotate_left(21) ^ *a;
        *c = c.wrapping_add(*b);
        *b = b.rotate_left(17) ^ *c;
        *c = c.rotate_left(32);
    }
    fn absorb(&mut self, word: u64) {
        self.0[3] ^= word;
        self.round();
        self.0[0] ^= word;
    }
    fn finish(mut self) -> u64 {
        self.0[2] ^= 0xff;
        self.round();
        self.round();
        self.0.iter().fold(0, |all, word| all ^ word)
    }
}

/// A dict whose keys are identified by a number and a hash.
#[derive(Clone, Debug, Default)]
pub struct Dict {
    entries: Vec<Entry>,
    table: Table,
    rehash: Option<Rehash>,
}

/// A key, and the index of the next entry in its chain.
#[derive(Clone, Copy, Debug)]
struct Entry {
    key: usize,
    hash: u64,
    next: Option<usize>,
}

/// The head of each bucket's chain, as an index into `entries`.
#[derive(Clone, Debug, Default)]
struct Table {
    heads: Vec<Option<usize>>,
    used: usize,
}

/// An ongoing rehash: the new table, and the first bucket that has not moved yet.
#[derive(Clone, Debug)]
struct Rehash {
    table: Table,
    next: usize,
}

const FIRST_SIZE: usize = 4;
/// How many empty buckets one step may skip.
const EMPTY_VISITS: usize = 10;

impl Dict {
    /// An empty dict.
    pub fn new() -> Dict {
        Dict::default()
    }
    /// Returns whether `key` is present. During a rehash, the lookup also moves one bucket.
    pub fn find(&mut self, key: usize, hash: u64) -> bool {
        if self.len() == 0 {
            return false;
        }
        self.step();
        self.contains(key, hash)
    }
    /// Sets the value of `key`, adding the key if need be.
    pub fn replace(&mut self, key: usize, hash: u64) {
        self.step();
        self.expand_if_needed();
        if self.contains(key, hash) {
            return;
        }
        let entry = self.entries.len();
        self.entries.push(Entry { key, hash, next: None });
        let table = match &mut self.rehash {
            Some(ongoing) => &mut ongoing.table,
            None => &mut self.table,
        };
        table.push(&mut self.entries, entry);
    }
    /// Its keys, in iteration order.
    pub fn keys(&self) -> impl Iterator<Item = usize> + '_ {
        let tables = std::iter::once(&self.table).chain(self.rehash.iter().map(|g| &g.table));
        let chains = tables.flat_map(|table| table.heads.iter().copied());
        chains.flat_map(|head| self.chain(head)).map(|entry| entry.key)
    }

    fn chain(&self, head: Option<usize>) -> impl Iterator<Item = &Entry> + '_ {
        let entry = |at: usize| &self.entries[at];
        std::iter::successors(head.map(entry), move |e| e.next.map(entry))
    }
    fn len(&self) -> usize {
        self.table.used + self.rehash.as_ref().map_or(0, |ongoing| ongoing.table.used)
    }
    fn contains(&self, key: usize, hash: u64) -> bool {
        let in_table = |table: &Table| {
            let head = table.bucket(hash).and_then(|bucket| table.heads[bucket]);
            self.chain(head).any(|entry| entry.key == key)
        };
        in_table(&self.table)
            || self.rehash.as_ref().is_some_and(|ongoing| in_table(&ongoing.table))
    }
    fn expand_if_needed(&mut self) {
        if self.rehash.is_some() {
            return;
        }
        let size = self.table.heads.len();
        if size == 0 {
            self.table = Table::of_size(FIRST_SIZE);
        } else if self.table.used >= size {
            let table = Table::of_size((self.table.used + 1).next_power_of_two());
            self.rehash = Some(Rehash { table, next: 0 });
        }
    }
    /// Moves one bucket to the larger table, if there is one.
    fn step(&mut self) {
        let Some(ongoing) = &mut self.rehash else { return };
        let mut empty_visits = EMPTY_VISITS;
        while self.table.heads[ongoing.next].is_none() {
            ongoing.next += 1;
            empty_visits -= 1;
            if empty_visits == 0 {
                return;
            }
        }
        let mut next = self.table.heads[ongoing.next].take();
        while let Some(entry) = next {
            next = self.entries[entry].next;
            self.table.used -= 1;
            ongoing.table.push(&mut self.entries, entry);
        }
        ongoing.next += 1;
        if self.table.used == 0
            && let Some(grown) = self.rehash.take()
        {
            self.table = grown.table;
        }
    }
}

impl Table {
    fn of_size(size: usize) -> Table {
        Table { heads: vec![None; size], used: 0 }
    }
    /// The bucket for this hash; `None` if the table has no buckets.
    fn bucket(&self, hash: u64) -> Option<usize> {
        Some(hash as usize & self.heads.len().checked_sub(1)?)
    }
    /// Puts an entry at the head of its chain.
    fn push(&mut self, entries: &mut [Entry], entry: usize) {
        let Some(bucket) = self.bucket(entries[entry].hash) else { return };
        entries[entry].next = self.heads[bucket].replace(entry);
        self.used += 1;
    }
}

/// The distinct strings among `keys`, in the dict's iteration order after a `dictReplace` of each in turn.
pub fn order_after_replacing<'a>(keys: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let mut known: Vec<&str> = Vec::new();
    let mut dict = Dict::new();
    for key in keys {
        let number = known.iter().position(|&k| k == key).unwrap_or_else(|| {
            known.push(key);
            known.len() - 1
        });
        dict.replace(number, siphash_1_2(key.as_bytes()));
    }
    dict.keys().map(|number| known[number]).collect()
}

#[cfg(test)]
mod tests {
    use super::{Dict, order_after_replacing, siphash_1_2};

    #[test]
    fn the_hash_of_an_id_is_what_redis_cli_computes() {
        let id = b"866a95987cd8f228c2a99d31f2928d64ebbdcd34";
        assert_eq!(siphash_1_2(id), 0x52f4_1379_bb0a_d5fd);
    }

    #[test]
    fn open_slots_come_in_the_order_that_was_recorded() {
        assert_eq!(order_after_replacing(["5", "6", "5"]), ["6", "5"]);
    }

    #[test]
    fn a_chain_is_walked_from_its_youngest_entry() {
        let mut dict = Dict::new();
        for key in 0..3 {
            dict.replace(key, 4 * key as u64);
        }
        assert_eq!(dict.keys().collect::<Vec<_>>(), [2, 1, 0]);
    }

    #[test]
    fn while_it_grows_new_keys_go_to_the_larger_table() {
        let mut dict = Dict::new();
        for key in 0..5 {
            dict.replace(key, key as u64);
        }
        assert_eq!(dict.keys().collect::<Vec<_>>(), [0, 1, 2, 3, 4]);
        // Each lookup moves one bucket behind the others.
        assert!(dict.find(4, 4));
        assert_eq!(dict.keys().collect::<Vec<_>>(), [1, 2, 3, 0, 4]);
    }
}
