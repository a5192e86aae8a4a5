//! The options of client libraries, and their values.

use slotlab_common::primitives::{Millis, duration};
use std::fmt;

const MAX_DURATION: Millis = Millis::from_s(3600);
const MIN_TIMEOUT: Millis = Millis(10);
const MIN_REFRESH_INTERVAL: Millis = Millis(100);
const MAX_COUNT: u32 = 100;

/// The behaviour that an option controls, independent of its name in a library.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[non_exhaustive]
pub enum OptionKind {
    /// The time after which a call fails. Its connection stays open.
    CommandTimeout,
    /// The time after which a call fails if it has not been sent.
    QueueTimeout,
    /// Whether the queue timeout also covers commands that were sent.
    RejectInFlight,
    /// The time without a reply after which a connection is closed.
    SocketTimeout,
    /// The time allowed for opening a connection.
    ConnectTimeout,
    /// The interval at which the slot map is reloaded.
    RefreshPeriod,
    /// The age of the slot map at which a command starts a reload.
    MaxMapAge,
    /// Whether redirections and repeated reconnects reload the slot map.
    AdaptiveRefresh,
    /// The time spent reconnecting after which the slot map is reloaded.
    RefreshAfterReconnecting,
    /// The number of redirections that a call follows.
    MaxRedirects,
    /// The number of retries after the first try. In ioredis and go-redis, redirections count too.
    MaxRetries,
    /// The number of tries, including the first one and redirections.
    MaxAttempts,
    /// The time after which a call is no longer retried.
    RetryDeadline,
    /// The pause before a command is resent after a connection error. Off: it is not resent.
    RetryDelay,
    /// Lettuce's `replayFilter`: whether new commands for a disconnected node are dropped, so that
    /// their calls time out. Unanswered commands are still resent.
    DisableReplay,
    /// Whether commands for a disconnected node fail instead of being queued.
    DisableOfflineQueue,
    /// Whether both unanswered and new commands fail when their node is disconnected.
    RejectWhileDisconnected,
}

/// The value of an option. Its `Display` text is accepted by [`ClientOption::parse`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum OptionValue {
    /// Disabled, or no limit.
    Off,
    /// Enabled.
    On,
    /// A timeout or an interval.
    Duration(Millis),
    /// A number of tries or redirections.
    Count(u32),
    /// A number that the library replaces with the default, such as `-1` for go-redis's timeout.
    Ignored(i32),
}

/// One option of a library version.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ClientOption {
    /// The library's own name for it.
    pub name: &'static str,
    /// Other accepted names.
    pub aliases: &'static [&'static str],
    /// The behaviour that it controls. No preset has two options of the same kind.
    pub kind: OptionKind,
    /// The library's default.
    pub default: OptionValue,
    /// A few typical values, including the default. `Off` is valid only if it is among them.
    pub choices: &'static [OptionValue],
    /// The unit of a duration that is given as a bare number.
    pub(super) unit: Millis,
    /// The library's own words for values. They take precedence over the common syntax.
    spellings: &'static [(&'static str, OptionValue)],
    /// The value that `true` stands for.
    pub(super) enabled: OptionValue,
}

impl OptionValue {
    /// The duration, if it is one.
    pub fn duration(self) -> Option<Millis> {
        if let OptionValue::Duration(duration) = self { Some(duration) } else { None }
    }
    /// The count, if it is one.
    pub fn count(self) -> Option<u32> {
        if let OptionValue::Count(count) = self { Some(count) } else { None }
    }
}

impl fmt::Display for OptionValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OptionValue::Off => f.write_str("off"),
            OptionValue::On => f.write_str("on"),
            OptionValue::Duration(Millis(ms)) if ms % 1000 == 0 => write!(f, "{}s", ms / 1000),
            OptionValue::Duration(Millis(ms)) => write!(f, "{ms}ms"),
            OptionValue::Count(count) => write!(f, "{count}"),
            OptionValue::Ignored(number) => write!(f, "{number}"),
        }
    }
}

impl ClientOption {
    pub(super) const fn new(
        name: &'static str,
        aliases: &'static [&'static str],
        kind: OptionKind,
        default: OptionValue,
        choices: &'static [OptionValue],
    ) -> ClientOption {
        let (unit, enabled) = (Millis(1), OptionValue::On);
        ClientOption { name, aliases, kind, default, choices, unit, spellings: &[], enabled }
    }
    pub(super) const fn in_seconds(self) -> ClientOption {
        ClientOption { unit: Millis::from_s(1), ..self }
    }
    pub(super) const fn enabled_as(self, enabled: OptionValue) -> ClientOption {
        ClientOption { enabled, ..self }
    }
    pub(super) const fn with_spellings(
        self,
        spellings: &'static [(&'static str, OptionValue)],
    ) -> ClientOption {
        ClientOption { spellings, ..self }
    }
    pub(super) const fn with_default(self, default: OptionValue) -> ClientOption {
        ClientOption { default, ..self }
    }

    /// The smallest and the largest value; `Off` and `On` for a switch.
    pub fn range(&self) -> (OptionValue, OptionValue) {
        use OptionKind as Kind;
        use OptionValue::{Count, Duration, Off, On};
        match self.kind {
            Kind::CommandTimeout
            | Kind::QueueTimeout
            | Kind::SocketTimeout
            | Kind::ConnectTimeout
            | Kind::RetryDeadline
            | Kind::RetryDelay => (Duration(MIN_TIMEOUT), Duration(MAX_DURATION)),
            Kind::RefreshPeriod | Kind::MaxMapAge | Kind::RefreshAfterReconnecting => {
                (Duration(MIN_REFRESH_INTERVAL), Duration(MAX_DURATION))
            }
            Kind::MaxRedirects | Kind::MaxRetries | Kind::MaxAttempts => {
                (Count(u32::from(!self.choices.contains(&Count(0)))), Count(MAX_COUNT))
            }
            Kind::RejectInFlight
            | Kind::AdaptiveRefresh
            | Kind::DisableReplay
            | Kind::DisableOfflineQueue
            | Kind::RejectWhileDisconnected => (Off, On),
        }
    }

    /// Reads a value such as `1s`, `500ms`, `off`, `true` or `5`. `None` if it is not valid here.
    #[inline(never)]
    pub fn parse(&self, text: &str) -> Option<OptionValue> {
        use OptionValue::{Count, Duration, Off, On};
        let (text, range) = (text.trim().to_ascii_lowercase(), self.range());
        if let Some((_, value)) = self.spellings.iter().find(|it| it.0.eq_ignore_ascii_case(&text))
        {
            return Some(*value);
        }
        let is_off = ["off", "false", "no", "none", "null", "0", "-1"].contains(&text.as_str());
        let value = match (text.as_str(), range.1) {
            (_, Count(_)) if is_off => Count(0),
            _ if is_off => Off,
            ("on" | "true" | "yes", _) | ("1", On) => self.enabled,
            (_, Count(_)) => Count(text.parse().ok()?),
            _ => {
                let micros = duration::parse_micros(&text, Some(self.unit));
                Duration(Millis(micros.filter(|it| it.is_multiple_of(1000))? / 1000))
            }
        };
        let is_valid = match (value, range) {
            (Duration(it), (Duration(min), Duration(max))) => (min..=max).contains(&it),
            (Count(it), (Count(min), Count(max))) => (min..=max).contains(&it),
            _ => self.choices.contains(&value),
        };
        is_valid.then_some(value)
    }
}

/// Whether two names are equal apart from case and word separators.
pub(super) fn is_same_name(a: &str, b: &str) -> bool {
    let letters = |name: &str| name.trim().replace(['-', '_', ' '], "").to_ascii_lowercase();
    letters(a) == letters(b)
}
