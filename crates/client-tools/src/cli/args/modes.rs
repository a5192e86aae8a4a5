//! Parses the `redis-cli` options for bulk modes, standard input and delimiters, and rejects options that are not
//! simulated.

use super::EarlyExit;
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::quote::split;

/// Options of redis-cli 7.0.15 that are not simulated.
const UNSIMULATED_FLAGS: &str = "--askpass --tls --insecure --stat --latency --latency-history \
    --latency-dist --mono --replica --slave --memkeys --ldb --ldb-sync-mode";
const UNSIMULATED_WITH_VALUE: &str = "-s --sni --cacert --cacertdir --cert --key --tls-ciphers \
    --tls-ciphersuites --show-pushes --lru-test --rdb --functions-rdb --memkeys-samples \
    --intrinsic-latency --eval";
/// Options that only a later redis-cli or valkey-cli has.
const NEWER_OPTIONS: &str = "-t -4 -6 --count --cursor --top --keystats --keystats-samples --name --rdma \
    --mptcp --test-hint --test-hint-file --vset-recall --vset-recall-ele --vset-recall-count \
    --vset-recall-ef --cluster-use-atomic-slot-migration";

/// The options that change where a session gets its commands, and how it delimits replies.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Modes {
    /// `--scan`
    pub(crate) scan: bool,
    /// `--bigkeys`, `--hotkeys`
    pub(crate) key_metric: Option<KeyMetric>,
    /// `--pattern`, `--quoted-pattern`
    pub(crate) pattern: Option<Vec<u8>>,
    /// `--pipe`
    pub(crate) pipe: bool,
    /// `--pipe-timeout`
    pub(crate) pipe_timeout: Option<Millis>,
    /// `-x`: standard input is the last argument.
    pub(crate) stdin_last: bool,
    /// `-X`: standard input replaces the argument that equals this tag.
    pub(crate) stdin_tag: Option<String>,
    /// `-d`: between the elements of a raw reply.
    pub(crate) element_delimiter: Option<String>,
    /// `-D`: after a raw reply.
    pub(crate) reply_delimiter: Option<String>,
}

/// What a scan ranks keys by.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum KeyMetric {
    /// `--bigkeys`, which takes precedence.
    Size,
    /// `--hotkeys`
    Frequency,
}

impl Modes {
    /// Whether a mode such as `--scan` or `--pipe` runs instead of the user's commands.
    pub(crate) fn is_bulk(&self) -> bool {
        self.scan || self.pipe || self.key_metric.is_some()
    }

    /// Parses an option if it belongs here. Returns the number of arguments consumed, or 0 for any other option.
    pub(super) fn take(&mut self, name: &str, value: Option<&String>) -> Result<usize, EarlyExit> {
        let is_among = |list: &str| list.split(' ').any(|it| it == name);
        match (name, value) {
            ("--scan", _) => self.scan = true,
            ("--bigkeys", _) => self.key_metric = Some(KeyMetric::Size),
            ("--hotkeys", _) => self.key_metric = self.key_metric.or(Some(KeyMetric::Frequency)),
            ("--pipe", _) => self.pipe = true,
            ("-x", _) => self.stdin_last = true,
            _ if is_among(UNSIMULATED_FLAGS)
                || value.is_some() && is_among(UNSIMULATED_WITH_VALUE) =>
            {
                return Err(EarlyExit::not_simulated(name));
            }
            _ if is_among(NEWER_OPTIONS) => {
                return Err(EarlyExit::not_simulated(&format!(
                    "{name} (newer than redis-cli 7.0.15)"
                )));
            }
            (_, Some(value)) => return self.take_value(name, value),
            (_, None) => return Ok(0),
        }
        Ok(1)
    }

    fn take_value(&mut self, name: &str, value: &str) -> Result<usize, EarlyExit> {
        match name {
            "--pattern" => self.pattern = Some(value.into()),
            "--quoted-pattern" => {
                let word = split(value.as_bytes()).filter(|words| words.len() == 1);
                let invalid =
                    || EarlyExit::error("Invalid quoted string specified for --quoted-pattern.\n");
                self.pattern = word.ok_or_else(invalid)?.pop();
            }
            "--pipe-timeout" => {
                self.pipe_timeout = Some(Millis(super::atoi(value).max(0) as u64 * 1000));
            }
            "-X" => self.stdin_tag = Some(value.into()),
            "-d" => self.element_delimiter = Some(value.into()),
            "-D" => self.reply_delimiter = Some(value.into()),
            _ => return Ok(0),
        }
        Ok(2)
    }

    /// Refuses options that do not go together.
    pub(super) fn check(&self, has_cluster_command: bool) -> Result<(), EarlyExit> {
        let has_tag = self.stdin_tag.is_some();
        if self.stdin_last && has_tag {
            return Err(EarlyExit::error("Options -x and -X are mutually exclusive.\n"));
        }
        if has_cluster_command && (self.stdin_last || has_tag || self.element_delimiter.is_some()) {
            return Err(EarlyExit::not_simulated("--cluster with -x, -X or -d"));
        }
        Ok(())
    }
}

/// The name in redis-cli 7.0.15 of an option that valkey-cli has renamed.
pub(super) fn original_name(option: &str) -> &str {
    match option {
        "--cluster-replica" => "--cluster-slave",
        "--cluster-primary-id" => "--cluster-master-id",
        "--cluster-only-primaries" => "--cluster-only-masters",
        "--cluster-use-empty-primaries" => "--cluster-use-empty-masters",
        "--cluster-fix-with-unreachable-primaries" => "--cluster-fix-with-unreachable-masters",
        other => other,
    }
}
