//! Helpers for declaring flags with clap and reading their values.

use clap::builder::{OsStringValueParser, StyledStr, Styles, TypedValueParser};
use clap::{Arg, ArgAction, ArgMatches, Command, ValueHint};
use std::fmt::Display;
use std::path::PathBuf;
use std::str::FromStr;

/// A command whose help ends with `notes` and examples.
pub(crate) fn command(
    name: &'static str,
    about: &'static str,
    notes: &str,
    examples: &[&str],
) -> Command {
    let heading = *STYLES.get_header();
    let examples = examples.join("\n  slotlab ");
    let text = format!("{notes}\n\n{heading}Examples:{heading:#}\n  slotlab {examples}");
    Command::new(name).about(about).after_help(StyledStr::from(text.trim_start().to_owned()))
}

/// The colours of help and errors on a terminal.
pub(crate) const STYLES: Styles = {
    use clap::builder::styling::AnsiColor::{Cyan, Green};
    Styles::styled()
        .header(Green.on_default().bold())
        .usage(Green.on_default().bold())
        .literal(Cyan.on_default().bold())
        .placeholder(Cyan.on_default())
};

/// A flag without a value.
pub(crate) fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).help(help).action(ArgAction::SetTrue)
}

/// A flag with a value, which may begin with `-`.
pub(crate) fn option(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help).allow_hyphen_values(true)
}

/// A flag with a value that may be given several times. All values are kept.
pub(crate) fn repeated(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    option(name, value, help).action(ArgAction::Append)
}

/// Makes the value a `PathBuf`.
pub(crate) fn path(arg: Arg) -> Arg {
    arg.value_parser(OsStringValueParser::new().map(PathBuf::from)).value_hint(ValueHint::AnyPath)
}

/// Parses a whole number from `min` to `max`.
pub(crate) fn number<T>(min: T, max: T) -> impl Fn(&str) -> Result<T, String> + Clone
where
    T: FromStr + PartialOrd + Display + Copy,
{
    move |text| {
        let number = text.parse().ok().filter(|number| (min..=max).contains(number));
        number.ok_or_else(|| format!("expected a whole number from {min} to {max}"))
    }
}

/// The parsed flags of a command. A flag that the command does not have counts as not given.
#[derive(Clone, Copy)]
pub(crate) struct Flags<'a>(pub(crate) &'a ArgMatches);

impl Flags<'_> {
    pub(crate) fn all<T: Clone + Send + Sync + 'static>(self, name: &str) -> Vec<T> {
        let is_given = self.0.try_contains_id(name).unwrap_or(false);
        is_given.then(|| self.0.get_many(name)).flatten().into_iter().flatten().cloned().collect()
    }

    pub(crate) fn get<T: Clone + Send + Sync + 'static>(self, name: &str) -> Option<T> {
        self.all(name).pop()
    }

    /// The value, or the type's default.
    pub(crate) fn value<T: Clone + Default + Send + Sync + 'static>(self, name: &str) -> T {
        self.get(name).unwrap_or_default()
    }

    /// Those of these switches that were given, in their order on the command line.
    pub(crate) fn switches(self, names: &[&'static str]) -> Vec<&'static str> {
        let mut given: Vec<_> = names.iter().copied().filter(|name| self.value(name)).collect();
        given.sort_by_key(|name| self.0.index_of(name));
        given
    }

    /// The names and values of these flags, in their order on the command line.
    pub(crate) fn in_order(self, names: &[&'static str]) -> Vec<(&'static str, String)> {
        let mut given = Vec::new();
        for &name in names.iter().filter(|name| self.get::<String>(name).is_some()) {
            let values = self.all(name).into_iter().map(|value| (name, value));
            given.extend(self.0.indices_of(name).into_iter().flatten().zip(values));
        }
        given.sort();
        given.into_iter().map(|(_, flag)| flag).collect()
    }
}
