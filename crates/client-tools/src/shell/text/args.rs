//! A text program's command line, read as `getopt_long` does. An option that is not declared is not simulated.

use super::tool::{ToolResult, require, supported};

pub(in crate::shell) struct Args<'a> {
    /// Each option by its first name, with its value, in order.
    pub(in crate::shell) options: Vec<(&'static str, &'a str)>,
    pub(in crate::shell) operands: Vec<&'a str>,
}

impl<'a> Args<'a> {
    /// `declared` lists the options between spaces, each as its names between `|`. A final `=` means that it takes a
    /// value, and `?` that a value may be attached: `c|count e|regexp= color?`. The option `#` stands for `-12`.
    pub(in crate::shell) fn parse(words: &'a [String], declared: &'static str) -> ToolResult<Self> {
        let find = |name: &str| {
            supported(declared.split(' ').find_map(|option| {
                let names = option.trim_end_matches(['=', '?']);
                let first = names.split('|').next()?;
                names.split('|').any(|it| it == name).then_some((first, &option[names.len()..]))
            }))
        };
        let mut args = Args { options: Vec::new(), operands: Vec::new() };
        let mut words = words.iter().map(String::as_str);
        while let Some(word) = words.next() {
            let Some(mut flags) = word.strip_prefix('-').filter(|flags| !flags.is_empty()) else {
                args.operands.push(word);
                continue;
            };
            if flags == "-" {
                args.operands.extend(words.by_ref());
            } else if flags.bytes().all(|byte| byte.is_ascii_digit()) && find("#").is_ok() {
                args.options.push((find("#")?.0, flags));
            } else if let Some(long) = flags.strip_prefix('-') {
                let (name, attached) = long.split_once('=').unzip();
                let (name, value_marker) = find(name.unwrap_or(long))?;
                require(!value_marker.is_empty() || attached.is_none())?;
                let value =
                    attached.or_else(|| if value_marker == "=" { words.next() } else { Some("") });
                args.options.push((name, supported(value)?));
            } else {
                while !flags.is_empty() {
                    let (name, value_marker) = find(supported(flags.get(..1))?)?;
                    flags = &flags[1..];
                    let value = match value_marker {
                        "" => "",
                        "=" if flags.is_empty() => supported(words.next())?,
                        _ => std::mem::take(&mut flags),
                    };
                    args.options.push((name, value));
                }
            }
        }
        Ok(args)
    }

    /// Of these options the one that was given last, and its value.
    pub(in crate::shell) fn last_of(&self, names: &[&str]) -> Option<(&'static str, &'a str)> {
        self.options.iter().rfind(|(name, _)| names.contains(name)).copied()
    }

    pub(in crate::shell) fn value(&self, name: &str) -> Option<&'a str> {
        self.last_of(&[name]).map(|(_, value)| value)
    }

    pub(in crate::shell) fn has(&self, name: &str) -> bool {
        self.value(name).is_some()
    }

    pub(super) fn number(&self, name: &str) -> ToolResult<Option<usize>> {
        self.value(name).map(|value| supported(value.parse().ok())).transpose()
    }

    /// The operands, or else the standard input.
    pub(in crate::shell) fn files(&self) -> &[&'a str] {
        if self.operands.is_empty() { &["-"] } else { &self.operands }
    }
}
