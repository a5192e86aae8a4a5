//! Parses and stores ACL users and their rules, as given by `user` lines, an ACL file or `ACL SETUSER`.
//!
//! Command rules are kept in order, and the last one that matches decides. The engine evaluates them, because it knows
//! the categories of commands. Selectors are not simulated. In Redis: `ACLSetUser`, `ACLSetSelector` (acl.c 7.0.15).

use super::Config;
use crate::primitives::glob::matches;
use crate::primitives::{quote, summary};
use bytes::Bytes;
use sha2::{Digest, Sha256};
use std::fmt;

/// The name under which [`Config::others`] holds one user's line.
pub(super) const USER: &str = "user";

/// An ACL user and its permissions. Selectors are not simulated.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct AclUser {
    /// The username.
    pub name: Bytes,
    /// Whether the user can authenticate (`on` or `off`).
    pub enabled: bool,
    /// Whether any password is accepted.
    pub nopass: bool,
    /// SHA-256 digests of its passwords, in hex.
    pub passwords: Vec<String>,
    /// Whether a command that no rule matches is allowed.
    pub all_commands: bool,
    /// The command rules as `(allowed, subject)`; the last match decides. A subject has the form
    /// `@read`, `get`, `config|get` or `select|0`.
    pub commands: Vec<(bool, String)>,
    sanitize_payload: Option<bool>,
    all_keys: bool,
    keys: Vec<KeyPattern>,
    all_channels: bool,
    channels: Vec<Bytes>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct KeyPattern {
    pattern: Bytes,
    read: bool,
    write: bool,
}

/// Why an ACL rule or user is invalid. Except for `Selector`, it displays as Redis's error text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum AclError {
    /// The rule is malformed.
    Syntax,
    /// The command or category does not exist.
    UnknownCommand,
    /// The rule allows a first argument of a subcommand.
    FirstArgOfSubcommand,
    /// The user does not have the password to be removed.
    NoSuchPassword,
    /// A password hash is not 64 lower-case hexadecimal digits.
    BadHash,
    /// A key pattern follows `allkeys`.
    KeyAfterAll,
    /// A channel pattern follows `allchannels`.
    ChannelAfterAll,
    /// The user is declared twice.
    Duplicate,
    /// The username contains whitespace or a NUL byte.
    BadName,
    /// The rule is a selector, which is not simulated.
    Selector,
}

impl fmt::Display for AclError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut after_all = |what: &str, list: &str| {
            write!(
                f,
                "Adding a pattern after the * pattern (or the 'all{what}' flag) is not valid and \
                 does not have any effect. Try 'reset{what}' to start with an empty list of {list}"
            )
        };
        let text = match self {
            AclError::KeyAfterAll => return after_all("keys", "patterns"),
            AclError::ChannelAfterAll => return after_all("channels", "channels"),
            AclError::Syntax => "Syntax error",
            AclError::UnknownCommand => "Unknown command or category name in ACL",
            AclError::FirstArgOfSubcommand => "Allowing first-arg of a subcommand is not supported",
            AclError::NoSuchPassword => {
                "The password you are trying to remove from the user does not exist"
            }
            AclError::BadHash => {
                "The password hash must be exactly 64 characters and contain only lowercase \
                 hexadecimal characters"
            }
            AclError::Duplicate => {
                "Duplicate user found. A user can only be defined once in config files"
            }
            AclError::BadName => "Spaces not allowed in ACL usernames",
            AclError::Selector => "ACL selectors are not simulated",
        };
        f.write_str(text)
    }
}

impl std::error::Error for AclError {}

impl AclUser {
    /// The name of the user that a new connection starts with.
    pub const DEFAULT: &str = "default";

    /// Categories of commands, in the server's order.
    pub const CATEGORIES: [&str; 21] = [
        "keyspace",
        "read",
        "write",
        "set",
        "sortedset",
        "list",
        "hash",
        "string",
        "bitmap",
        "hyperloglog",
        "geo",
        "stream",
        "pubsub",
        "admin",
        "fast",
        "slow",
        "blocking",
        "dangerous",
        "connection",
        "transaction",
        "scripting",
    ];

    /// Creates a disabled user that may run no commands. Fails if `name` has whitespace or a NUL.
    pub fn new(name: &[u8], config: &Config) -> Result<AclUser, AclError> {
        if has_space(name) {
            return Err(AclError::BadName);
        }
        let all_channels = config.get("acl-pubsub-default").is_some_and(|it| it == "allchannels");
        let sanitize_payload = config.profile().rules().sanitizes_payloads.then_some(true);
        Ok(AclUser {
            name: Bytes::copy_from_slice(name),
            all_channels,
            sanitize_payload,
            ..AclUser::default()
        })
    }

    /// Applies one rule of `ACL SETUSER`, such as `on`, `>password` or `+@read`.
    pub fn apply(&mut self, rule: &[u8], config: &Config) -> Result<(), AclError> {
        match &rule.to_ascii_lowercase()[..] {
            b"" | b"clearselectors" => {}
            b"alldbs" if config.profile().rules().acl_databases => {}
            word @ (b"on" | b"off") => self.enabled = word == b"on",
            b"sanitize-payload" => self.sanitize_payload = Some(true),
            b"skip-sanitize-payload" => self.sanitize_payload = Some(false),
            b"nopass" => (self.nopass, self.passwords) = (true, Vec::new()),
            b"resetpass" => (self.nopass, self.passwords) = (false, Vec::new()),
            b"allkeys" | b"~*" => (self.all_keys, self.keys) = (true, Vec::new()),
            b"resetkeys" => (self.all_keys, self.keys) = (false, Vec::new()),
            b"allchannels" | b"&*" => (self.all_channels, self.channels) = (true, Vec::new()),
            b"resetchannels" => (self.all_channels, self.channels) = (false, Vec::new()),
            b"allcommands" | b"+@all" => (self.all_commands, self.commands) = (true, Vec::new()),
            b"nocommands" | b"-@all" => (self.all_commands, self.commands) = (false, Vec::new()),
            b"reset" => {
                *self =
                    AclUser { sanitize_payload: Some(true), ..AclUser::new(&self.name, config)? }
            }
            [b'>', ..] => self.add_password(digest(&rule[1..])),
            [b'#', ..] => self.add_password(parse_digest(&rule[1..])?),
            [b'<', ..] => self.remove_password(&digest(&rule[1..]))?,
            [b'!', ..] => self.remove_password(&parse_digest(&rule[1..])?)?,
            [b'~' | b'%', ..] => self.add_key_pattern(rule)?,
            [b'&', ..] => self.add_channel(&rule[1..])?,
            [sign @ (b'+' | b'-'), subject @ ..] => self.add_command(*sign == b'+', subject)?,
            [b'(', ..] => return Err(AclError::Selector),
            _ => return Err(AclError::Syntax),
        }
        Ok(())
    }

    /// Replaces its passwords as `requirepass` does.
    pub fn require_password(&mut self, password: Option<&str>) {
        self.nopass = password.is_none();
        self.passwords = password.iter().map(|password| digest(password.as_bytes())).collect();
    }

    /// Whether the user is enabled and can authenticate with this password.
    pub fn accepts(&self, password: &[u8]) -> bool {
        self.enabled && (self.nopass || self.passwords.contains(&digest(password)))
    }

    /// Whether the user may use every command, key and channel.
    pub fn is_unrestricted(&self) -> bool {
        self.all_commands && self.commands.is_empty() && self.all_keys && self.all_channels
    }

    /// Whether a single key pattern grants all the requested access to `key`.
    pub fn may_access(&self, key: &[u8], read: bool, write: bool) -> bool {
        let allows = |granted: &KeyPattern| {
            (granted.read || !read) && (granted.write || !write) && matches(&granted.pattern, key)
        };
        self.all_keys || self.keys.iter().any(allows)
    }

    /// Whether the user may read every key, which the patterns of `SORT` require.
    pub fn may_read_all_keys(&self) -> bool {
        self.all_keys || self.keys.iter().any(|granted| granted.read && granted.pattern == "*")
    }

    /// Whether the user may use a channel. If `is_pattern`, it must equal an allowed pattern,
    /// unless all channels are allowed.
    pub fn may_use_channel(&self, channel: &[u8], is_pattern: bool) -> bool {
        let allows = |granted: &Bytes| {
            if is_pattern { granted == channel } else { matches(granted, channel) }
        };
        self.all_channels || self.channels.iter().any(allows)
    }

    /// Its flags, as ACL GETUSER lists them.
    pub fn flags(&self) -> impl Iterator<Item = &'static str> {
        let sanitize = |on| if on { "sanitize-payload" } else { "skip-sanitize-payload" };
        let state = if self.enabled { "on" } else { "off" };
        let flags =
            [Some(state), self.nopass.then_some("nopass"), self.sanitize_payload.map(sanitize)];
        flags.into_iter().flatten()
    }

    /// The key patterns as ACL rules, such as `~cache:*`.
    pub fn key_rules(&self) -> Vec<String> {
        let rule = |granted: &KeyPattern| {
            let prefix = match (granted.read, granted.write) {
                (true, false) => "%R",
                (false, true) => "%W",
                _ => "",
            };
            format!("{prefix}~{}", String::from_utf8_lossy(&granted.pattern))
        };
        if self.all_keys { vec!["~*".into()] } else { self.keys.iter().map(rule).collect() }
    }

    /// The channel patterns as ACL rules, beginning with `&*` or `resetchannels`.
    pub fn channel_rules(&self) -> Vec<String> {
        let first = if self.all_channels { "&*" } else { "resetchannels" };
        let rule = |channel: &Bytes| format!("&{}", String::from_utf8_lossy(channel));
        std::iter::once(first.to_owned()).chain(self.channels.iter().map(rule)).collect()
    }

    fn add_password(&mut self, digest: String) {
        self.nopass = false;
        if !self.passwords.contains(&digest) {
            self.passwords.push(digest);
        }
    }

    fn remove_password(&mut self, digest: &str) -> Result<(), AclError> {
        let at = self.passwords.iter().position(|stored| stored == digest);
        self.passwords.remove(at.ok_or(AclError::NoSuchPassword)?);
        Ok(())
    }

    /// Adds a key pattern: `~pattern`, or `%R~pattern`, `%W~pattern` or `%RW~pattern`.
    fn add_key_pattern(&mut self, rule: &[u8]) -> Result<(), AclError> {
        if self.all_keys {
            return Err(AclError::KeyAfterAll);
        }
        let tilde = rule.iter().position(|&byte| byte == b'~').unwrap_or(rule.len());
        let permissions =
            if tilde == 0 { b"RW".to_vec() } else { rule[1..tilde].to_ascii_uppercase() };
        let pattern = rule.get(tilde + 1..).unwrap_or_default();
        if permissions.is_empty()
            || permissions.iter().any(|permission| !b"RW".contains(permission))
            || has_space(pattern)
        {
            return Err(AclError::Syntax);
        }
        let (read, write) = (permissions.contains(&b'R'), permissions.contains(&b'W'));
        match self.keys.iter_mut().find(|existing| existing.pattern == pattern) {
            Some(existing) => {
                (existing.read, existing.write) = (existing.read || read, existing.write || write)
            }
            None => {
                self.keys.push(KeyPattern { pattern: Bytes::copy_from_slice(pattern), read, write })
            }
        }
        Ok(())
    }

    fn add_channel(&mut self, pattern: &[u8]) -> Result<(), AclError> {
        if self.all_channels {
            return Err(AclError::ChannelAfterAll);
        }
        if has_space(pattern) {
            return Err(AclError::Syntax);
        }
        if self.channels.iter().all(|existing| existing != pattern) {
            self.channels.push(Bytes::copy_from_slice(pattern));
        }
        Ok(())
    }

    fn add_command(&mut self, allow: bool, subject: &[u8]) -> Result<(), AclError> {
        let subject = String::from_utf8_lossy(subject).into_owned();
        let is_known = match (subject.strip_prefix('@'), subject.rsplit_once('|')) {
            (Some(category), _) => AclUser::CATEGORIES.contains(&category),
            (None, Some((command, argument))) if allow && summary::is_command(command) => {
                if command.contains('|') {
                    return Err(AclError::FirstArgOfSubcommand);
                }
                if argument.is_empty() {
                    return Err(AclError::Syntax);
                }
                !summary::has_subcommands(command) || summary::is_command(&subject)
            }
            (None, _) => summary::is_command(&subject),
        };
        if !is_known {
            return Err(AclError::UnknownCommand);
        }
        self.commands.retain(|(_, earlier)| *earlier != subject);
        self.commands.push((allow, subject));
        Ok(())
    }
}

fn has_space(word: &[u8]) -> bool {
    word.iter().any(|&byte| byte == 0 || quote::is_space(byte.into()))
}

fn digest(password: &[u8]) -> String {
    Sha256::digest(password).iter().map(|byte| format!("{byte:02x}")).collect()
}

fn parse_digest(hex: &[u8]) -> Result<String, AclError> {
    let is_hex = hex.iter().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    let text = (is_hex && hex.len() == 64).then(|| String::from_utf8_lossy(hex).into_owned());
    text.ok_or(AclError::BadHash)
}

impl Config {
    /// Declares a user, as a `user` line of `redis.conf` or an ACL file does.
    ///
    /// # Errors
    /// The index of the invalid rule and the reason. The index is 0 for a bad or duplicate name.
    pub fn declare_user(&mut self, name: &str, rules: &[&str]) -> Result<(), (usize, AclError)> {
        if self.declarations().any(|words| words[0] == name.as_bytes()) {
            return Err((0, AclError::Duplicate));
        }
        let mut user = AclUser::new(name.as_bytes(), self).map_err(|error| (0, error))?;
        let mut line = Vec::new();
        quote::quoted(name.as_bytes(), &mut line);
        for (at, rule) in rules.iter().enumerate() {
            user.apply(rule.as_bytes(), self).map_err(|error| (at, error))?;
            line.push(b' ');
            quote::quoted(rule.as_bytes(), &mut line);
        }
        self.others.push((USER.into(), String::from_utf8_lossy(&line).into_owned()));
        Ok(())
    }

    /// Removes every `user` line.
    pub fn clear_users(&mut self) {
        self.others.retain(|(name, _)| name != USER);
    }

    /// The users that a server starts with, `default` first. A `user default` line overrides
    /// `requirepass`.
    pub fn users(&self) -> Vec<AclUser> {
        let mut users = vec![AclUser {
            name: Bytes::from_static(AclUser::DEFAULT.as_bytes()),
            enabled: true,
            all_commands: true,
            all_keys: true,
            all_channels: true,
            sanitize_payload: self.profile().rules().sanitizes_payloads.then_some(true),
            ..AclUser::default()
        }];
        users[0].require_password(self.requirepass.as_deref());
        for words in self.declarations() {
            let Ok(mut user) = AclUser::new(&words[0], self) else { continue };
            let is_default = user.name == AclUser::DEFAULT;
            // A line of redis.conf resets the default user, which sets this flag; an ACL file replaces it.
            if is_default && self.get("aclfile").is_some_and(|file| file.is_empty()) {
                user.sanitize_payload = Some(true);
            }
            for rule in &words[1..] {
                let _checked_when_declared = user.apply(rule, self);
            }
            if is_default { users[0] = user } else { users.push(user) }
        }
        users
    }

    /// The name and rules of each `user` line.
    fn declarations(&self) -> impl Iterator<Item = Vec<Vec<u8>>> {
        let lines = self.others.iter().filter(|(name, _)| name == USER);
        lines
            .filter_map(|(_, line)| quote::split(line.as_bytes()))
            .filter(|words| !words.is_empty())
    }
}
