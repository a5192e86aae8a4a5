//! What could not be read or not be had, as data with a sentence.

use crate::say::{Arg, Lang, text};

/// A remark about a pasted text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PasteNote {
    /// The line that it is about, from 1; 0 if it is about all.
    pub line: u32,
    /// Its sentence in the locale files.
    pub id: &'static str,
    /// What the sentence speaks of.
    pub args: Vec<(&'static str, String)>,
}

impl PasteNote {
    pub(super) fn new<const N: usize>(
        line: u32,
        id: &'static str,
        args: [(&'static str, String); N],
    ) -> PasteNote {
        PasteNote { line, id, args: args.into() }
    }
    /// Its sentence.
    pub fn told(&self, lang: Lang) -> String {
        let mut args: Vec<(&str, Arg)> = vec![("line", u64::from(self.line).into())];
        args.extend(self.args.iter().map(|(name, value)| {
            // A number decides between one and many.
            let arg = value.parse::<u64>().map_or_else(|_| Arg::from(value.as_str()), Arg::Count);
            (*name, arg)
        }));
        text(lang, self.id, &args)
    }
}

/// Some things by name: all of a few, else the first of them and how many more.
pub(super) fn list(names: impl IntoIterator<Item = String>) -> String {
    const SHOWN: usize = 6;
    let mut names = names.into_iter();
    let shown: Vec<String> = names.by_ref().take(SHOWN).collect();
    match names.count() {
        0 => shown.join(", "),
        more => format!("{}, … (+{more})", shown.join(", ")),
    }
}
