//! The errors for an invalid configuration directive, with the error texts of Redis.

use std::fmt;

/// A configuration error. It displays as Redis's error text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the text says it")]
pub enum ConfigError {
    /// The directive is unknown, or a `user` line is invalid.
    Unknown,
    /// A module directive, whose name contains a dot, has no value.
    ModuleWithoutValue,
    /// The number of arguments is wrong.
    WrongCount,
    /// The value is neither `yes` nor `no`.
    NotBool,
    /// The value is not an integer.
    NotInteger,
    /// The value is not a memory size.
    NotMemory,
    /// The value is neither a memory size nor a percentage.
    NotMemoryOrPercent,
    /// The value is outside `min..=max`.
    OutOfRange { min: i64, max: i64 },
    /// The value is not one of these keywords.
    NotOneOf(&'static [&'static str]),
    /// A hostname has characters other than ASCII letters, digits, hyphens and dots.
    NotHostname,
    /// A hostname is longer than 255 bytes.
    HostnameTooLong,
    /// An address of `bind` is invalid.
    CannotBind,
    /// The arguments of `save` are not pairs of seconds and changes.
    InvalidSavePoints,
    /// The shutdown options include both `save` and `nosave`.
    SaveAndNosave,
    /// `notify-keyspace-events` has an unknown flag.
    InvalidEventClass,
    /// The arguments of `client-output-buffer-limit` are not groups of four.
    InvalidLimitCount,
    /// `client-output-buffer-limit` names an unknown client class.
    InvalidLimitClass,
    /// `client-output-buffer-limit` has an invalid size or duration.
    InvalidLimitValue,
    /// The directive can be set only at startup.
    Immutable,
    /// The directive is protected from `CONFIG SET`.
    Protected,
    /// `replicaof` is set in cluster mode.
    ReplicaOfInCluster,
    /// The default bus port, the client port + 10000, would exceed 65535.
    PortTooHigh,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigError::Unknown => f.write_str("Bad directive or wrong number of arguments"),
            ConfigError::ModuleWithoutValue => f.write_str("Module config specified without value"),
            ConfigError::WrongCount => f.write_str("wrong number of arguments"),
            ConfigError::NotBool => f.write_str("argument must be 'yes' or 'no'"),
            ConfigError::NotInteger => f.write_str("argument couldn't be parsed into an integer"),
            ConfigError::NotMemory => f.write_str("argument must be a memory value"),
            ConfigError::NotMemoryOrPercent => {
                f.write_str("argument must be a memory or percent value")
            }
            ConfigError::OutOfRange { min, max } => {
                write!(f, "argument must be between {min} and {max} inclusive")
            }
            ConfigError::NotOneOf(words) => {
                write!(f, "argument(s) must be one of the following: {}", words.join(", "))
            }
            ConfigError::NotHostname => {
                f.write_str("Hostnames may only contain alphanumeric characters, hyphens or dots")
            }
            ConfigError::HostnameTooLong => {
                f.write_str("Hostnames must be less than 256 characters")
            }
            ConfigError::CannotBind => f.write_str("Failed to bind to specified addresses."),
            ConfigError::InvalidSavePoints => f.write_str("Invalid save parameters"),
            ConfigError::SaveAndNosave => {
                f.write_str("shutdown options SAVE and NOSAVE can't be used simultaneously")
            }
            ConfigError::InvalidEventClass => {
                f.write_str("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.")
            }
            ConfigError::InvalidLimitCount => {
                f.write_str("Wrong number of arguments in buffer limit configuration.")
            }
            ConfigError::InvalidLimitClass => {
                f.write_str("Invalid client class specified in buffer limit configuration.")
            }
            ConfigError::InvalidLimitValue => f.write_str(
                "Error in hard, soft or soft_seconds setting in buffer limit configuration.",
            ),
            ConfigError::Immutable => f.write_str("can't set immutable config"),
            ConfigError::Protected => f.write_str("can't set protected config"),
            ConfigError::ReplicaOfInCluster => {
                f.write_str("replicaof directive not allowed in cluster mode")
            }
            ConfigError::PortTooHigh => f.write_str(
                "Redis port number too high. Cluster communication port is 10,000 port numbers \
                 higher than your Redis port. Your Redis port number must be 55535 or less.",
            ),
        }
    }
}

impl std::error::Error for ConfigError {}
