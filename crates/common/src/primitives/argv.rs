//! A command as a client sends it: a list of byte strings.

use super::write_id::WriteId;
use bytes::Bytes;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

/// A command's name and arguments. Cheap to clone. Never empty when it reaches a node.
#[derive(Clone, Eq)]
pub struct Argv {
    words: Arc<[Bytes]>,
    /// In the replication stream, the write that it is an effect of. It takes no bytes and is not compared.
    write_id: Option<WriteId>,
}

impl Argv {
    /// Creates a command from its name followed by its arguments.
    pub fn new<W: Into<Bytes>>(words: impl IntoIterator<Item = W>) -> Argv {
        Argv { words: words.into_iter().map(Into::into).collect(), write_id: None }
    }
    /// The write that a replicated command is an effect of.
    pub fn write_id(&self) -> Option<WriteId> {
        self.write_id
    }
    /// Marks a command as an effect of a write, before it is replicated.
    pub fn set_write_id(&mut self, id: Option<WriteId>) {
        self.write_id = id;
    }
    /// The size in bytes as a RESP array of bulk strings, which is what replication offsets count.
    pub fn encoded_len(&self) -> u64 {
        let bulks: usize = self.words.iter().map(|w| 1 + digits(w.len()) + 2 + w.len() + 2).sum();
        (1 + digits(self.words.len()) + 2 + bulks) as u64
    }
    /// The command name in lower case; empty for an empty command.
    pub fn name(&self) -> String {
        self.words.first().map(|w| String::from_utf8_lossy(w).to_lowercase()).unwrap_or_default()
    }
}

impl PartialEq for Argv {
    fn eq(&self, other: &Argv) -> bool {
        Arc::ptr_eq(&self.words, &other.words) || self.words == other.words
    }
}

impl Hash for Argv {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.words.hash(state);
    }
}

impl fmt::Debug for Argv {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Argv").field(&self.words).finish()
    }
}

impl Deref for Argv {
    type Target = [Bytes];
    fn deref(&self) -> &[Bytes] {
        &self.words
    }
}

impl From<&str> for Argv {
    /// Splits at whitespace. Quotes have no special meaning.
    fn from(line: &str) -> Argv {
        Argv::new(line.split_whitespace().map(|w| Bytes::copy_from_slice(w.as_bytes())))
    }
}

fn digits(n: usize) -> usize {
    n.checked_ilog10().map_or(1, |d| d as usize + 1)
}
