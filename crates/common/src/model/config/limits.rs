//! Parses and formats `client-output-buffer-limit`: how much output may be queued for each class of client before the
//! client is disconnected.
//!
//! In Redis: `clientBufferLimitsConfig` (server.h), `updateClientOutputBufferLimit` (config.c).

use super::errors::ConfigError;
use super::setting::ConfigValue;
use serde::{Deserialize, Serialize};

/// A client class of `client-output-buffer-limit`. A master counts as a normal client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum ClientClass {
    /// An ordinary client, including one that runs `MONITOR`.
    Normal,
    /// A replica of this server.
    Replica,
    /// A client that is subscribed to a channel or pattern.
    Pubsub,
}

impl ClientClass {
    /// All classes, in the order of `CONFIG GET`.
    pub const ALL: [ClientClass; 3] =
        [ClientClass::Normal, ClientClass::Replica, ClientClass::Pubsub];

    /// The name that `CONFIG GET` shows: `normal`, `slave` or `pubsub`.
    pub const fn as_str(self) -> &'static str {
        match self {
            ClientClass::Normal => "normal",
            ClientClass::Replica => "slave",
            ClientClass::Pubsub => "pubsub",
        }
    }
    fn named(word: &str) -> Option<ClientClass> {
        let word = if word.eq_ignore_ascii_case("replica") { "slave" } else { word };
        ClientClass::ALL.into_iter().find(|class| class.as_str().eq_ignore_ascii_case(word))
    }
}

/// The output buffer limits of one client class. A size of 0 means no limit.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct OutputLimit {
    /// The size in bytes at which the client is disconnected immediately.
    pub hard: u64,
    /// The size in bytes at which the client is disconnected after `seconds`.
    pub soft: u64,
    /// How long the buffer may stay at or above the soft limit.
    pub seconds: u64,
}

/// The value of `client-output-buffer-limit`: an [`OutputLimit`] for each client class.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct OutputLimits([OutputLimit; 3]);

impl OutputLimits {
    /// The limit of a class.
    pub const fn of(&self, class: ClientClass) -> OutputLimit {
        self.0[class as usize]
    }
}

impl Default for OutputLimits {
    fn default() -> OutputLimits {
        const MIB: u64 = 1 << 20;
        let limit =
            |hard, soft, seconds| OutputLimit { hard: hard * MIB, soft: soft * MIB, seconds };
        OutputLimits([limit(0, 0, 0), limit(256, 64, 60), limit(32, 8, 60)])
    }
}

impl ConfigValue for OutputLimits {
    fn read(&self) -> String {
        let format_class = |class: ClientClass| {
            let OutputLimit { hard, soft, seconds } = self.of(class);
            format!("{} {hard} {soft} {seconds}", class.as_str())
        };
        ClientClass::ALL.map(format_class).join(" ")
    }
    /// Classes that the text does not name keep their limits.
    fn write(&mut self, text: &str) {
        let named = parse_limits(text).expect("the shape of the directive fits its field");
        for (class, limit) in named {
            self.0[class as usize] = limit;
        }
    }
}

/// The limits that a text names.
pub(super) fn parse_limits(text: &str) -> Result<Vec<(ClientClass, OutputLimit)>, ConfigError> {
    let words: Vec<&str> = if text.is_empty() { Vec::new() } else { text.split(' ').collect() };
    if !words.len().is_multiple_of(4) {
        return Err(ConfigError::InvalidLimitCount);
    }
    let limit = |words: &[&str; 4]| {
        let class = ClientClass::named(words[0]).ok_or(ConfigError::InvalidLimitClass)?;
        let hard = parse_memory(words[1]).ok_or(ConfigError::InvalidLimitValue)?;
        let soft = parse_memory(words[2]).ok_or(ConfigError::InvalidLimitValue)?;
        // Redis parses a `long` and stores it in an `int`.
        let seconds = words[3].parse::<i64>().map_err(|_| ConfigError::InvalidLimitValue)? as i32;
        let seconds = u64::try_from(seconds).map_err(|_| ConfigError::InvalidLimitValue)?;
        Ok((class, OutputLimit { hard, soft, seconds }))
    };
    words.as_chunks::<4>().0.iter().map(limit).collect()
}

/// Parses a memory size, such as `100mb`, into bytes; `None` if it is invalid.
///
/// `k`, `m` and `g` are powers of 1000, and `kb`, `mb` and `gb` powers of 1024. In Redis:
/// `memtoull` (util.c).
pub fn parse_memory(text: &str) -> Option<u64> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (number, unit) = text.split_at(digits);
    let scale: u64 = match unit.to_ascii_lowercase().as_str() {
        "" | "b" => 1,
        "k" => 1000,
        "kb" => 1 << 10,
        "m" => 1000 * 1000,
        "mb" => 1 << 20,
        "g" => 1000 * 1000 * 1000,
        "gb" => 1 << 30,
        _ => return None,
    };
    let number = if number.is_empty() { 0 } else { number.parse::<u64>().ok()? };
    Some(number.wrapping_mul(scale))
}
