//! Reconstructs node IDs that an author has shortened (`40b25eac...`) or replaced (`<id-1>`, `xxxx`).
//!
//! Such a node gets a full id that begins with the digits that are left. The same text always gives the same ids.

use super::note::PasteNote;
use super::words;
use sha1::{Digest, Sha1};
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;
use std::ops::Bound;

/// The minimum number of hex digits that count as an ID prefix.
const MIN_DIGITS: usize = 3;
/// A generated ID keeps at most this many digits, so that the rest can distinguish equal prefixes.
const MAX_DIGITS: usize = 32;

/// The entries that begin with one [`stem`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Owner<'a> {
    /// One node, at this client address.
    One(&'a str),
    /// Nodes that their addresses tell apart.
    Several,
    /// Nodes whose address is masked as well.
    Anonymous(&'a str),
}

/// The ids that the node entries of a text begin with.
#[derive(Default)]
pub(super) struct Ids<'a> {
    owners: BTreeMap<String, Owner<'a>>,
    has_incomplete: bool,
}

impl<'a> Ids<'a> {
    pub(super) fn declare(&mut self, word: &str, address: &'a str) {
        let is_complete = words::id(word).is_some();
        self.has_incomplete |= !is_complete;
        let address = client_address(address);
        // In its own view a node may not know its IP address: `:7001`.
        let extends = |long: &str, short: &str| {
            long == short || short.starts_with(':') && long.ends_with(short)
        };
        let is_masked = !word.contains(|c: char| c.is_ascii_digit())
            && ["xx", "XX", ".x", ".X", "*", "<"].iter().any(|mask| address.contains(mask));
        let stem = stem(word);
        let owner = match self.owners.get(&stem) {
            Some(Owner::One(known) | Owner::Anonymous(known)) if !is_complete => {
                if is_masked && *known == address {
                    Owner::Anonymous(address)
                } else if extends(known, address) || extends(address, known) {
                    Owner::One(if known.starts_with(':') { address } else { known })
                } else {
                    Owner::Several
                }
            }
            known => known.copied().unwrap_or(Owner::One(address)),
        };
        self.owners.insert(stem, owner);
    }

    /// The id of a declared entry; `nth` is its position among the entries.
    pub(super) fn of_entry(&self, word: &str, address: &str, nth: usize) -> NodeId {
        match self.owners.get(&stem(word)) {
            Some(Owner::Several) => complete(word, client_address(address)),
            Some(Owner::Anonymous(_)) => complete(word, &nth.to_string()),
            Some(Owner::One(_)) | None => complete(word, ""),
        }
    }

    /// The node that a word refers to, if it is unambiguous. The word may be shortened differently from the node's own
    /// entry.
    pub(super) fn referred_to(&self, word: &str) -> Option<NodeId> {
        if let Some(id) = words::id(word).filter(|_| !self.has_incomplete) {
            return Some(id);
        }
        let stem = stem(word);
        let (stem, owner) = self.owners.get_key_value(&stem).or_else(|| {
            let digits = digits(&stem)?;
            let from = self.owners.range::<str, _>((Bound::Included(digits), Bound::Unbounded));
            let longer = from.take_while(|(other, _)| other.starts_with(digits));
            let prefixes = (MIN_DIGITS..digits.len().min(40)).map(|len| &digits[..len]);
            let mut all = longer.chain(prefixes.filter_map(|it| self.owners.get_key_value(it)));
            all.next().filter(|_| all.next().is_none())
        })?;
        matches!(owner, Owner::One(_)).then(|| complete(stem, ""))
    }

    pub(super) fn note(&self) -> Option<PasteNote> {
        self.has_incomplete.then(|| PasteNote::new(0, "paste-short-ids", []))
    }
}

/// Whether a word stands for an id, where a host name could stand as well.
pub(super) fn is_id(word: &str) -> bool {
    let is_masked = word.starts_with('<') || word.chars().all(|c| "xX*.…".contains(c));
    !word.is_empty()
        && word.parse::<std::net::IpAddr>().is_err()
        && (is_masked || digits(word).is_some())
}

/// The id that a word stands for. `salt` tells nodes apart that are masked alike.
pub(super) fn complete(word: &str, salt: &str) -> NodeId {
    let stem = stem(word);
    let generate = || {
        let random = NodeId(Sha1::digest([&stem, salt].concat()).into());
        let prefix = digits(&stem).map_or("", |digits| &digits[..digits.len().min(MAX_DIGITS)]);
        words::id(&[prefix, &random.to_string()[prefix.len()..]].concat()).unwrap_or(random)
    };
    words::id(&stem).unwrap_or_else(generate)
}

fn client_address(address: &str) -> &str {
    address.split(['@', ',']).next().unwrap_or_default()
}

/// The hexadecimal digits before an ellipsis, a mask or the end.
fn digits(word: &str) -> Option<&str> {
    let (digits, rest) = word.split_at(word.bytes().take_while(u8::is_ascii_hexdigit).count());
    let is_cut = rest.is_empty() || ["..", "…", "*", "xx"].iter().any(|it| rest.starts_with(it));
    (MIN_DIGITS <= digits.len() && is_cut).then_some(digits)
}

/// What identifies a node in a word: the digits that are left, or else all of it.
fn stem(word: &str) -> String {
    let word = word.to_ascii_lowercase();
    digits(&word).unwrap_or(&word).to_owned()
}
