//! The string commands: `GET` and `SET` with their variants, counters, substrings and `LCS`.
//!
//! In Redis: t_string.c. Relative expiry times are propagated as absolute ones (`PXAT`).

use crate::arguments::{clamp_byte_range, command, int, is_keyword, lower, number_word};
use crate::number::LongDouble;
use crate::row::{
    CommandFlags, CommandRow, DERIVE, Executor, GROW, GROW_FAST, READ, READ_FAST, WRITE_FAST, data,
    key, keys_from,
};
use crate::{CommandError, CommandResult, Db, KeyPositions, StringForm, Text};
use bytes::Bytes;
use slotlab_common::model::config::strict_integer;
use slotlab_common::primitives::{Argv, Reply};

const PAIRS: KeyPositions = KeyPositions::Range { first: 1, last: -1, step: 2 };

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("get", 2, READ_FAST, key(1), |db, argv| get(db, &argv[1])),
            data("set", -3, DERIVE.or(CommandFlags::VARIABLE_KEY_FLAGS), key(1), set),
            data("setnx", 3, GROW_FAST, key(1), setnx),
            data("setex", 4, GROW, key(1), |db, argv| setex(db, argv, 1000)),
            data("psetex", 4, GROW, key(1), |db, argv| setex(db, argv, 1)),
            data("getset", 3, GROW_FAST.or(CommandFlags::COUNTS_LOOKUPS), key(1), getset),
            data("getdel", 2, WRITE_FAST.or(CommandFlags::COUNTS_LOOKUPS), key(1), getdel),
            data("getex", -2, WRITE_FAST.or(CommandFlags::COUNTS_LOOKUPS), key(1), getex),
            data("append", 3, GROW_FAST, key(1), append),
            data("strlen", 2, READ_FAST, key(1), strlen),
            data("getrange", 4, READ, key(1), getrange),
            data("substr", 4, READ, key(1), getrange),
            data("setrange", 4, GROW, key(1), setrange),
            data("mget", -2, READ_FAST, keys_from(1), mget),
            data("mset", -3, GROW, PAIRS, |db, argv| mset(db, argv, false)),
            data("msetnx", -3, GROW, PAIRS, |db, argv| mset(db, argv, true)),
            data("incr", 2, GROW_FAST, key(1), |db, argv| add(db, argv, 1)),
            data("decr", 2, GROW_FAST, key(1), |db, argv| add(db, argv, -1)),
            data("incrby", 3, GROW_FAST, key(1), |db, argv| {
                let by = int(&argv[2])?;
                add(db, argv, by)
            }),
            data("decrby", 3, GROW_FAST, key(1), decrby),
            data("incrbyfloat", 3, GROW_FAST, key(1), incrbyfloat),
            data("lcs", -3, READ, KeyPositions::Range { first: 1, last: 2, step: 1 }, lcs),
        ]
    }
}

fn get(db: &mut Db<'_>, key: &Bytes) -> CommandResult {
    Ok(db.get::<Text>(key)?.map_or(Reply::Nil, |text| Reply::Bulk(text.bytes.clone())))
}

/// The parsed options of `SET`, `GETEX` or `MSETEX`.
#[derive(Default)]
pub(super) struct Options {
    pub(super) only_if_exists: bool,
    pub(super) only_if_missing: bool,
    /// IFEQ (true) or IFNE, and the value.
    compare: Option<(bool, Bytes)>,
    get: bool,
    pub(super) keep_ttl: bool,
    /// PERSIST of GETEX.
    persist: bool,
    pub(super) expires: Option<u64>,
}

impl Options {
    fn may_compare(&self, db: &Db<'_>, equal: bool) -> bool {
        let is_supported = if equal { db.rules.set_if_equal } else { db.rules.set_if_not_equal };
        is_supported && !self.only_if_exists && !self.only_if_missing && self.compare.is_none()
    }
}

fn set(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = options(db, argv, 3, "set")?;
    let key = &argv[1];
    let before = if options.get { Some(get(db, key)?) } else { None };
    let exists = db.has(key);
    let fails_comparison = match &options.compare {
        Some((equal, value)) => (get(db, key)? == Reply::Bulk(value.clone())) != *equal,
        None => false,
    };
    if fails_comparison || options.only_if_missing && exists || options.only_if_exists && !exists {
        return Ok(before.unwrap_or(Reply::Nil));
    }
    let value = Text::from(argv[2].clone());
    if options.keep_ttl {
        db.set_keeping_deadline(key, value)
    } else {
        db.set(key, value)
    }
    db.notify("set", key);
    if let Some(at) = options.expires {
        db.keys.set_deadline(key, Some(at));
        db.notify("expire", key);
        let at = number_word(at);
        db.rewrite(command([b"SET", key, &argv[2], b"PXAT", &at]));
    } else if options.compare.is_some() {
        let keep = options.keep_ttl.then(|| Bytes::from("KEEPTTL"));
        db.rewrite(Argv::new(argv[..3].iter().cloned().chain(keep)));
    } else if options.get {
        let options = argv[3..].iter().filter(|word| !word.eq_ignore_ascii_case(b"GET"));
        db.rewrite(Argv::new(argv[..3].iter().chain(options).cloned()));
    }
    Ok(before.unwrap_or(Reply::OK))
}

/// Parses the options from index `from` on. `name` is the command: `set`, `getex` or `msetex`.
pub(super) fn options(
    db: &Db<'_>,
    argv: &[Bytes],
    from: usize,
    name: &str,
) -> Result<Options, CommandError> {
    let mut options = Options::default();
    let mut words = argv[from..].iter();
    let (is_set, stores_value) = (name == "set", name != "getex");
    while let Some(word) = words.next() {
        let has_ttl_option = options.expires.is_some() || options.keep_ttl || options.persist;
        match lower(word).as_str() {
            "nx" if stores_value && !options.only_if_exists && options.compare.is_none() => {
                options.only_if_missing = true
            }
            "xx" if stores_value && !options.only_if_missing && options.compare.is_none() => {
                options.only_if_exists = true
            }
            test @ ("ifeq" | "ifne") if is_set && options.may_compare(db, test == "ifeq") => {
                options.compare =
                    Some((test == "ifeq", words.next().ok_or(CommandError::Syntax)?.clone()));
            }
            "ifdeq" | "ifdne" if is_set && db.rules.set_if_not_equal => {
                return Err(CommandError::text("ERR SET with a digest is not simulated"));
            }
            "get" if is_set => options.get = true,
            "keepttl" if stores_value && !has_ttl_option => options.keep_ttl = true,
            "persist" if !stores_value && !has_ttl_option => options.persist = true,
            unit @ ("ex" | "px" | "exat" | "pxat") if !has_ttl_option => {
                let time = words.next().ok_or(CommandError::Syntax)?;
                options.expires = Some(expiry_time_ms(db.now_ms(), unit, int(time)?, name)?);
            }
            _ => return Err(CommandError::Syntax),
        }
    }
    Ok(options)
}

/// Converts the value of `EX`, `PX`, `EXAT` or `PXAT` to an expiry time in Unix milliseconds.
fn expiry_time_ms(now_ms: u64, unit: &str, time: i64, name: &str) -> Result<u64, CommandError> {
    let invalid = || CommandError::InvalidExpire(name.into());
    let scale = if unit.starts_with("ex") { 1000 } else { 1 };
    let base = if unit.ends_with("at") { 0 } else { now_ms as i64 };
    if time <= 0 {
        return Err(invalid());
    }
    let at = time.checked_mul(scale).and_then(|ms| ms.checked_add(base)).ok_or_else(invalid)?;
    Ok(at as u64)
}

fn setnx(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    if db.has(&argv[1]) {
        return Ok(Reply::Int(0));
    }
    db.set(&argv[1], Text::from(argv[2].clone()));
    db.notify("set", &argv[1]);
    Ok(Reply::Int(1))
}

/// `SETEX` or `PSETEX`. `scale` is the milliseconds per unit of the timeout: 1000 or 1.
fn setex(db: &mut Db<'_>, argv: &Argv, scale: i64) -> CommandResult {
    let name = if scale == 1 { "psetex" } else { "setex" };
    let unit = if scale == 1 { "px" } else { "ex" };
    let at = expiry_time_ms(db.now_ms(), unit, int(&argv[2])?, name)?;
    db.set(&argv[1], Text::from(argv[3].clone()));
    db.keys.set_deadline(&argv[1], Some(at));
    db.notify("set", &argv[1]);
    db.notify("expire", &argv[1]);
    let at = number_word(at);
    db.rewrite(command([b"SET", &argv[1], &argv[3], b"PXAT", &at]));
    Ok(Reply::OK)
}

fn getset(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let before = get(db, &argv[1])?;
    db.set(&argv[1], Text::from(argv[2].clone()));
    db.notify("set", &argv[1]);
    db.rewrite(command([b"SET", &argv[1], &argv[2]]));
    Ok(before)
}

fn getdel(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let before = get(db, &argv[1])?;
    if db.delete(&argv[1]) {
        db.rewrite(command([b"DEL", &argv[1]]));
    }
    Ok(before)
}

fn getex(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    // A syntax error comes before `WRONGTYPE`. An invalid expiry time comes after it, except in versions that check it
    // first.
    let options = match options(db, argv, 2, "getex") {
        Err(error) if error == CommandError::Syntax || db.rules.checks_expiry_first => {
            return Err(error);
        }
        options => options,
    };
    let value = get(db, key)?;
    if value == Reply::Nil {
        return Ok(value);
    }
    let options = options?;
    if let Some(at) = options.expires {
        if at <= db.now_ms() {
            db.delete(key);
            db.rewrite(command([b"DEL", key]));
        } else {
            db.keys.set_deadline(key, Some(at));
            db.changed(key);
            db.notify("expire", key);
            db.rewrite(command([b"PEXPIREAT", key, &number_word(at)]));
        }
    } else if options.persist && db.deadline(key).is_some() {
        db.keys.set_deadline(key, None);
        db.changed(key);
        db.notify("persist", key);
        db.rewrite(command([b"PERSIST", key]));
    }
    Ok(value)
}

/// Stores a string that was modified in place, and replies with its length.
fn edit(db: &mut Db<'_>, key: &Bytes, bytes: Vec<u8>, event: &'static str) -> CommandResult {
    let len = bytes.len() as i64;
    db.set_keeping_deadline(key, Text { bytes: bytes.into(), form: StringForm::Edited });
    db.notify(event, key);
    Ok(Reply::Int(len))
}

/// The bytes of the string at `key`; empty if the key is missing.
pub(super) fn bytes_of(db: &mut Db<'_>, key: &Bytes) -> Result<Vec<u8>, CommandError> {
    Ok(db.get::<Text>(key)?.map(|text| text.bytes.to_vec()).unwrap_or_default())
}

fn append(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    if db.get::<Text>(key)?.is_none() {
        db.set(key, Text::from(argv[2].clone()));
        db.notify("append", key);
        return Ok(Reply::Int(argv[2].len() as i64));
    }
    let mut bytes = bytes_of(db, key)?;
    check_length(db, bytes.len() as u64 + argv[2].len() as u64)?;
    bytes.extend_from_slice(&argv[2]);
    edit(db, key, bytes, "append")
}

/// In Redis: `checkStringLength`.
fn check_length(db: &Db<'_>, len: u64) -> Result<(), CommandError> {
    let too_long =
        || CommandError::text("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    if db.max_string_len < len { Err(too_long()) } else { Ok(()) }
}

fn strlen(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Int(db.get::<Text>(&argv[1])?.map_or(0, |text| text.bytes.len() as i64)))
}

fn getrange(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (start, end) = (int(&argv[2])?, int(&argv[3])?);
    let bytes = db.get::<Text>(&argv[1])?.map(|text| text.bytes.clone()).unwrap_or_default();
    let range = clamp_byte_range(start, end, bytes.len());
    Ok(Reply::Bulk(range.map_or(Bytes::new(), |range| bytes.slice(range))))
}

fn setrange(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let Ok(offset) = usize::try_from(int(&argv[2])?) else {
        return Err(CommandError::OffsetOutOfRange);
    };
    let (key, value) = (&argv[1], &argv[3]);
    let mut bytes = bytes_of(db, key)?;
    if value.is_empty() {
        return Ok(Reply::Int(bytes.len() as i64));
    }
    check_length(db, offset as u64 + value.len() as u64)?;
    bytes.resize(bytes.len().max(offset + value.len()), 0);
    bytes[offset..offset + value.len()].copy_from_slice(value);
    edit(db, key, bytes, "setrange")
}

fn mget(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let value = |key: &Bytes| get(db, key).unwrap_or(Reply::Nil);
    Ok(Reply::Array(argv[1..].iter().map(value).collect()))
}

fn mset(db: &mut Db<'_>, argv: &Argv, only_if_none: bool) -> CommandResult {
    if argv.len().is_multiple_of(2) {
        let name = if only_if_none { "msetnx" } else { "mset" };
        return Err(CommandError::WrongArity(name.into()));
    }
    if only_if_none && argv[1..].iter().step_by(2).any(|key| db.has(key)) {
        return Ok(Reply::Int(0));
    }
    for pair in argv[1..].as_chunks::<2>().0 {
        db.set(&pair[0], Text::from(pair[1].clone()));
        db.notify("set", &pair[0]);
    }
    Ok(if only_if_none { Reply::Int(1) } else { Reply::OK })
}

fn add(db: &mut Db<'_>, argv: &Argv, by: i64) -> CommandResult {
    let key = &argv[1];
    let before = match db.get::<Text>(key)? {
        Some(text) => strict_integer(&text.bytes).ok_or(CommandError::NotInteger)?,
        None => 0,
    };
    let after = before.checked_add(by).ok_or(CommandError::Overflow)?;
    db.set_keeping_deadline(key, Text::from(number_word(after)));
    db.notify("incrby", key);
    Ok(Reply::Int(after))
}

fn decrby(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let by = int(&argv[2])?;
    let by = by.checked_neg().ok_or_else(|| CommandError::text("ERR decrement would overflow"))?;
    add(db, argv, by)
}

/// The sum of two decimal numbers as INCRBYFLOAT and HINCRBYFLOAT compute it.
pub(super) fn add_decimals(before: Option<&[u8]>, by: &[u8]) -> Result<Bytes, CommandError> {
    let before = LongDouble::parse(before.unwrap_or(b"0")).ok_or(CommandError::NotFloat)?;
    let by = LongDouble::parse(by).ok_or(CommandError::NotFloat)?;
    Ok(number_word(before.plus(by)))
}

fn incrbyfloat(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    let before = db.get::<Text>(key)?.map(|text| text.bytes.clone());
    let sum = add_decimals(before.as_deref(), &argv[2])?;
    db.set_keeping_deadline(key, Text { bytes: sum.clone(), form: StringForm::Plain });
    db.notify("incrbyfloat", key);
    db.rewrite(command([b"SET", key, &sum, b"KEEPTTL"]));
    Ok(Reply::Bulk(sum))
}

fn lcs(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let not_strings = |_| CommandError::text("ERR The specified keys must contain string values");
    argv[1..3].iter().for_each(|key| _ = db.value(key));
    db.stop_counting_lookups();
    let a = bytes_of(db, &argv[1]).map_err(not_strings)?;
    let b = bytes_of(db, &argv[2]).map_err(not_strings)?;
    let only_length = lcs_asks_for_length(&argv[3..])?;
    let width = b.len() + 1;
    if db.max_string_len < (a.len() as u64 + 1) * width as u64 * 4 {
        let text = "ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len";
        return Err(CommandError::text(text));
    }
    // The cell in row `i` and column `j` is the length for the first `i` bytes of `a` and the first `j` of `b`.
    let mut lengths = vec![0u32; (a.len() + 1) * width];
    for (i, x) in a.iter().enumerate() {
        for (j, y) in b.iter().enumerate() {
            lengths[(i + 1) * width + j + 1] = if x == y {
                lengths[i * width + j] + 1
            } else {
                lengths[i * width + j + 1].max(lengths[(i + 1) * width + j])
            };
        }
    }
    let (mut i, mut j, mut common) = (a.len(), b.len(), Vec::new());
    if only_length {
        return Ok(Reply::Int(i64::from(lengths[i * width + j])));
    }
    // Several subsequences can be the longest. Redis walks back from the ends, and shortens `b` on a tie.
    while 0 < i && 0 < j {
        if a[i - 1] == b[j - 1] {
            common.push(a[i - 1]);
            (i, j) = (i - 1, j - 1);
        } else if lengths[i * width + j - 1] < lengths[(i - 1) * width + j] {
            i -= 1;
        } else {
            j -= 1;
        }
    }
    common.reverse();
    Ok(Reply::bulk(common))
}

/// Parses the options of `LCS`, and returns whether `LEN` is among them. `MINMATCHLEN` and `WITHMATCHLEN` affect only
/// the reply to `IDX`, which is not simulated.
fn lcs_asks_for_length(options: &[Bytes]) -> Result<bool, CommandError> {
    let (mut length, mut indexes, mut options) = (false, false, options.iter());
    while let Some(option) = options.next() {
        if is_keyword(option, "len") {
            length = true;
        } else if is_keyword(option, "idx") {
            indexes = true;
        } else if is_keyword(option, "minmatchlen") {
            int(options.next().ok_or(CommandError::Syntax)?)?;
        } else if !is_keyword(option, "withmatchlen") {
            return Err(CommandError::Syntax);
        }
    }
    match (length, indexes) {
        (true, true) => Err(CommandError::text(
            "ERR If you want both the length and indexes, please just use IDX.",
        )),
        (false, true) => Err(CommandError::text("ERR LCS IDX is not simulated")),
        (_, false) => Ok(length),
    }
}
