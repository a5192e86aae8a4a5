//! `redis-cli --bigkeys` and `--hotkeys`, which scan one node and report its biggest or most used keys.
//!
//! Neither follows a redirection, even with `-c`.
//!
//! In Redis: `findBigKeys`, `findHotKeys`.
//! Not simulated: pipelining, the summary after Ctrl-C, and the progress bar that Redis 7.4 draws on a terminal.

mod big;
mod hot;

use super::args::{KeyMetric, Options};
use super::connection::LINK;
use super::io::Request;
use super::replay_log::{Flow, ReplayLog, Stop};
use super::requests::{call, fail, scan_page};
use big::BigKeys;
use bytes::Bytes;
use hot::HotKeys;
use slotlab_common::primitives::quote::quoted;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Millis, Reply};
use std::sync::Arc;

/// About what a real `SCAN` returns. A simulated one returns whole slots, and replaying the requests for a large slot
/// in one phase would take quadratic time.
const BATCH_SIZE: usize = 10;
const BATCHES_PER_PAUSE: u64 = 100;
const KEYS_PER_PROGRESS_LINE: u64 = 1_000_000;
const NO_CLUSTER: &str = "ERR This instance has cluster support disabled";

/// The progress of a scan, and what it has found.
#[derive(Clone, Debug)]
pub(super) struct KeyStats {
    cursor: Bytes,
    /// The keys of the last `SCAN`.
    page: Arc<[Bytes]>,
    /// How many keys of the page have been examined.
    examined: usize,
    batches: u64,
    /// The number of keys when the scan began.
    expected: u64,
    sampled: u64,
    findings: Findings,
}

#[derive(Clone, Debug)]
enum Findings {
    Big(Box<BigKeys>),
    Hot(HotKeys),
}

/// Counts the keys and prints the banner.
#[inline(never)]
pub(super) fn begin(log: &mut ReplayLog, metric: KeyMetric) -> Flow<Arc<KeyStats>> {
    let expected = match call(log, Argv::from("DBSIZE"))? {
        Reply::Int(count) => count as u64,
        Reply::Error(text) => return fail_with_error(log, "Couldn't determine DBSIZE: ", &text),
        _ => return fail(log, "Non INTEGER response from DBSIZE!\n"),
    };
    let (adjective, findings) = match metric {
        KeyMetric::Size => ("biggest", Findings::Big(Box::default())),
        KeyMetric::Frequency => ("hot", Findings::Hot(HotKeys::default())),
    };
    log.print_stdout(format!(
        "\n# Scanning the entire keyspace to find {adjective} keys as well as\n\
         # average sizes per key type.  You can use -i 0.1 to sleep 0.1 sec\n\
         # per 100 SCAN commands (not usually needed).\n\n"
    ));
    if log.profile().rules().cli_scans_replicas
        && let Reply::Error(text) = call(log, Argv::from("READONLY"))?
        && text != NO_CLUSTER
    {
        return fail_with_error(log, "Error: ", &text);
    }
    Ok(Arc::new(KeyStats {
        cursor: "0".into(),
        page: Arc::default(),
        examined: 0,
        batches: 0,
        expected,
        sampled: 0,
        findings,
    }))
}

/// Examines the next batch of keys. After the last one, prints the summary and exits.
#[inline(never)]
pub(super) fn advance(
    options: &Options,
    protocol: Protocol,
    log: &mut ReplayLog,
    stats: &KeyStats,
) -> Flow<Arc<KeyStats>> {
    let mut stats = stats.clone();
    if stats.examined == stats.page.len() {
        let (cursor, keys) = scan_page(options, protocol, log, &stats.cursor)?;
        let names = keys.into_iter().filter_map(|key| match key {
            Reply::Bulk(name) => Some(name),
            _ => None,
        });
        stats = KeyStats { cursor, page: names.collect(), examined: 0, ..stats };
    }
    stats.examine_batch(log)?;
    let pause = options.interval;
    if pause != Millis(0) && stats.batches.is_multiple_of(BATCHES_PER_PAUSE) {
        log.request(Request::Sleep(pause))?;
    }
    if stats.cursor == "0" && stats.examined == stats.page.len() {
        stats.print_summary(log);
        return Err(Stop::Exit(0));
    }
    Ok(Arc::new(stats))
}

impl KeyStats {
    fn examine_batch(&mut self, log: &mut ReplayLog) -> Flow<()> {
        let keys = &self.page[self.examined..self.page.len().min(self.examined + BATCH_SIZE)];
        self.examined += keys.len();
        self.batches += 1;
        // C prints 0 / 0 as `-nan`.
        let percent = 100.0 * self.sampled as f64 / self.expected as f64;
        let progress = format!("[{percent:05.2}%]").replace(" NaN", "-nan");
        let before = self.sampled;
        self.sampled += match &mut self.findings {
            Findings::Big(found) => found.examine(log, keys, &progress)?,
            Findings::Hot(found) => found.examine(log, keys, &progress)?,
        };
        let milestone = self.sampled - self.sampled % KEYS_PER_PROGRESS_LINE;
        if before < milestone {
            log.print_stdout(format!("{progress} Sampled {milestone} keys so far\n"));
        }
        Ok(())
    }

    fn print_summary(&self, log: &mut ReplayLog) {
        let heading = log.reword("-------- summary -------");
        let details = match &self.findings {
            Findings::Big(found) => found.summary(log, self.sampled),
            Findings::Hot(found) => found.summary(),
        };
        let sampled = self.sampled;
        log.print_stdout(format!(
            "\n{heading}\n\nSampled {sampled} keys in the keyspace!\n{details}"
        ));
    }
}

/// Sends a command about a key. If the connection closes, the error names the `property` of the key `name`.
fn query(log: &mut ReplayLog, argv: Argv, property: &str, name: &[u8]) -> Flow<Reply> {
    if let Some(reply) = log.call(LINK, argv)? {
        return Ok(reply);
    }
    let start = format!("Error getting {property} for key '");
    fail(log, [start.as_bytes(), name, b"' (3: Server closed the connection)\n"].concat())
}

fn fail_with_error<T>(log: &mut ReplayLog, prefix: &str, error: &[u8]) -> Flow<T> {
    fail(log, [prefix.as_bytes(), error, b"\n"].concat())
}

/// A key in double quotes, with escapes.
fn escaped(key: &[u8]) -> String {
    let mut text = Vec::new();
    quoted(key, &mut text);
    String::from_utf8_lossy(&text).into_owned()
}

/// A key as this version writes it within a sentence.
fn label(log: &ReplayLog, key: &[u8]) -> String {
    let text = escaped(key);
    if log.profile().rules().cli_quotes_keys_once { text } else { format!("'{text}'") }
}
