//! Addresses and values as source text.

use crate::client::option::OptionValue;

const DEFAULT_PORT: u16 = 6379;

/// The address of a seed node. Its host is available only in quoted or escaped form.
pub(super) struct SeedAddress<'a> {
    host: &'a str,
    pub(super) port: u16,
}

impl SeedAddress<'_> {
    /// Text that does not end in a port is a host.
    pub(super) fn parse_all(seeds: &[String]) -> Vec<SeedAddress<'_>> {
        let seeds = seeds.iter().map(|it| it.trim()).chain(seeds.is_empty().then_some("127.0.0.1"));
        let addresses = seeds.map(|text| {
            let split =
                text.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
            let (host, port) = split.unwrap_or((text, DEFAULT_PORT));
            let bare = host.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
            SeedAddress { host: bare.unwrap_or(host), port }
        });
        addresses.collect()
    }

    pub(super) fn quoted_host(&self) -> String {
        format!("\"{}\"", escape(self.host))
    }

    /// `host:port`, for the inside of a string literal.
    pub(super) fn escaped(&self) -> String {
        let (host, port) = (escape(self.host), self.port);
        if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
    }
}

/// These escapes mean the same in Go, Java, JavaScript, Python, YAML and properties files.
fn escape(text: &str) -> String {
    let escape = |letter: char| match letter {
        // Java decodes `\u000a` before it reads a literal, so these cannot take that form.
        '"' | '\\' | '\n' | '\r' => letter.escape_default().to_string(),
        ' '..='~' | '\u{10000}'.. => letter.to_string(),
        _ => format!("\\u{:04x}", u32::from(letter)),
    };
    text.chars().map(escape).collect()
}

/// A count, a number of milliseconds, `true`, or the library's way to turn the option off.
pub(super) fn plain(value: OptionValue, off: &str) -> String {
    match value {
        OptionValue::Off => off.into(),
        OptionValue::On => "true".into(),
        OptionValue::Duration(duration) => duration.0.to_string(),
        OptionValue::Count(count) => count.to_string(),
        OptionValue::Ignored(number) => number.to_string(),
    }
}

/// Concatenates the items, wrapping each in `prefix` and `suffix`.
pub(super) fn wrap_each(prefix: &str, items: &[String], suffix: &str) -> String {
    items.iter().flat_map(|item| [prefix, item, suffix]).collect()
}
