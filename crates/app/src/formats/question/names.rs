//! Finds the nodes, hosts, zones or choices that a typed answer names.
//!
//! Each mention (a name, a port, an address or an ID) matches a set of candidates, and the answer is the one candidate
//! that matches every mention. Roles and slots are never consulted, so parsing an answer cannot reveal anything that a
//! question could ask.

use super::NONE;
use super::words::{Meaning, UnclearAnswer, Word, check_affirmative, has, single, split};
use serde::{Deserialize, Serialize};
use slotlab_what_if::analysis::survival::hosts_of;
use slotlab_what_if::checks::context::CheckContext;
use slotlab_what_if::checks::topology::NameKind;
use std::collections::BTreeMap;

/// The minimum length of a node ID prefix. A shorter one is too likely to be an ordinary word or number.
const MIN_ID_PREFIX: usize = 4;
const MAX_NAME_WORDS: usize = 5;

/// All the names, addresses and ports by which an answer can refer to one server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct ServerNames {
    /// The name that the page shows.
    name: String,
    service: String,
    container: String,
    host: String,
    zone: String,
    /// The node ID. Empty before the server's first start.
    id: String,
    /// IP addresses and DNS names.
    addresses: Vec<String>,
    ports: Vec<u16>,
}

impl ServerNames {
    /// Every server of a cluster, running or not.
    #[inline(never)]
    pub(crate) fn all(context: &CheckContext<'_>) -> Vec<ServerNames> {
        let (spec, hosts) = (context.world.spec(), hosts_of(context.world));
        let servers = spec.servers().filter_map(|(ix, server)| {
            let (container, node) = (spec.container(ix)?, context.world.node(ix));
            let config = node.map_or(&server.config, |it| it.config());
            let network = spec.namespaces.get(usize::from(container.namespace.0))?;
            let host = hosts.iter().find(|it| it.servers.contains(&ix))?;
            let mut addresses = network.names.clone();
            addresses.extend(network.addresses.iter().map(|it| it.1.to_string()));
            addresses.extend(config.announce_ip.iter().chain(&config.announce_hostname).cloned());
            addresses.extend(container.listed_address().map(|it| it.0.to_owned()));
            let published = network.published.iter().filter(|it| it.container_port == config.port);
            let ports =
                [config.port, config.bus_port(), config.announce_port, config.announce_bus_port];
            Some(ServerNames {
                name: (context.name)(ix),
                service: container.service.clone(),
                container: container.name.clone(),
                host: host.name.clone(),
                zone: host.zone.clone(),
                id: context.world.node_id(ix).map(|it| it.to_string()).unwrap_or_default(),
                addresses,
                ports: published
                    .map(|it| it.host_port)
                    .chain(ports)
                    .filter(|it| *it != 0)
                    .collect(),
            })
        });
        servers.collect()
    }

    pub(super) fn name_of(&self, kind: NameKind) -> &str {
        match kind {
            NameKind::Node => &self.name,
            NameKind::Host => &self.host,
            NameKind::Zone => &self.zone,
        }
    }
}

/// The priority of a spelling, highest first. A spelling that matches several names refers only to those with the
/// highest priority.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Name,
    /// An address, which containers can share.
    Location,
    /// `master 2` for `node-2`.
    Derived,
    /// `2` for `node-2`.
    Suffix,
}

/// Maps each accepted spelling to the nodes, hosts, zones or choices that it can refer to.
#[derive(Default)]
pub(super) struct NameIndex<'a> {
    names: Vec<&'a str>,
    spellings: BTreeMap<String, (Rank, Vec<&'a str>)>,
    /// Node IDs with their nodes.
    ids: Vec<(&'a str, &'a str)>,
}

impl<'a> NameIndex<'a> {
    pub(super) fn of_choices(names: Vec<&'a str>) -> NameIndex<'a> {
        let mut index = NameIndex::default();
        for name in &names {
            index.insert(key(split(name).iter().map(|it| &*it.text)), Rank::Name, name);
        }
        NameIndex { names, ..index }
    }

    pub(super) fn of_cluster(servers: &'a [ServerNames], kind: NameKind) -> NameIndex<'a> {
        let mut index = NameIndex::of_choices(vec![NONE]);
        for server in servers.iter().filter(|it| !it.name_of(kind).is_empty()) {
            let name = server.name_of(kind);
            index.names.push(name);
            index.add_name(name, kind, name);
            let mut locations = server.addresses.clone();
            match kind {
                NameKind::Node => {
                    index.add_name(&server.service, kind, name);
                    index.insert(key([&*server.container]), Rank::Name, name);
                    index.ids.push((&server.id, name));
                    locations.extend(server.ports.iter().map(u16::to_string));
                    locations.extend([server.host.clone(), server.zone.clone()]);
                }
                NameKind::Host => locations.retain(|it| it.contains('.')),
                NameKind::Zone => locations.clear(),
            }
            for location in locations {
                index.insert(key([&*location]), Rank::Location, name);
            }
        }
        index
    }

    /// Adds `redis-master-2`, and with it `master 2`, `node 2` and `2`.
    fn add_name(&mut self, spelling: &str, kind: NameKind, name: &'a str) {
        self.insert(key(split(spelling).iter().map(|it| &*it.text)), Rank::Name, name);
        let mut pieces: Vec<&str> = spelling.split(['-', '_']).collect();
        if let [word] = pieces[..] {
            pieces = letters_and_number(word);
        }
        let [.., noun, suffix] = pieces[..] else { return };
        self.insert(key([noun, suffix]), Rank::Location, name);
        self.insert(key([kind.key(), suffix]), Rank::Derived, name);
        if kind == NameKind::Node && key([noun]) != "replica" {
            self.insert(key(["master", suffix]), Rank::Derived, name);
        }
        self.insert(key([suffix]), Rank::Suffix, name);
    }

    fn insert(&mut self, key: String, rank: Rank, name: &'a str) {
        if key.is_empty() {
            return;
        }
        let entry = self.spellings.entry(key).or_insert((rank, Vec::new()));
        if rank < entry.0 {
            *entry = (rank, vec![name]);
        } else if rank == entry.0 {
            entry.1.push(name);
        }
    }

    pub(super) fn names(&self) -> &[&'a str] {
        &self.names
    }

    /// The single name that a text refers to.
    pub(super) fn one(&self, text: &str) -> Result<&'a str, UnclearAnswer> {
        if let Some(name) = self.names.iter().find(|it| **it == text) {
            return Ok(name);
        }
        let words = self.words(text)?;
        let mentions = self.mentions(&words)?;
        let first = mentions.first().ok_or(UnclearAnswer::Nothing)?;
        // Detects a second number, as in `7004/5` and `7004 and 7009`.
        let adds_number = |it: &[Word]| {
            matches!(it[1].meaning, Meaning::And | Meaning::To | Meaning::Operator)
                && it[2].text.parse::<u16>().is_ok()
                && self.lookup(&it[..1]).is_some()
        };
        if (has(&words, Meaning::Or) || words.windows(3).any(adds_number)) && mentions.len() < 2 {
            return Err(UnclearAnswer::Several);
        }
        let fits_all = |name: &&str| mentions.iter().all(|it| it.contains(name));
        single(first.iter().copied().filter(fits_all)).map_err(|_| UnclearAnswer::Several)
    }

    /// The names that a text lists, in order. Adjacent mentions that match the same name count as one item.
    pub(super) fn list(&self, text: &str) -> Result<Vec<&'a str>, UnclearAnswer> {
        let words = self.words(text)?;
        let mut items = Vec::<Vec<&str>>::new();
        for mention in self.mentions(&words)? {
            match items.last_mut().filter(|last| last.iter().any(|it| mention.contains(it))) {
                Some(last) => last.retain(|it| mention.contains(it)),
                None => items.push(mention),
            }
        }
        if items.is_empty() || has(&words, Meaning::Or) || has(&words, Meaning::To) {
            return Err(UnclearAnswer::Nothing);
        }
        items.into_iter().map(single).collect()
    }

    /// Splits a text into words. Addresses are split into their parts, and `second master` becomes `master 2`.
    fn words(&self, text: &str) -> Result<Vec<Word>, UnclearAnswer> {
        let words = split(&without_node_details(text));
        check_affirmative(&words)?;
        let pieces = |word: Word| match word.meaning {
            Meaning::Plain => self.pieces(&word.text).unwrap_or_else(|| vec![word]),
            _ => vec![word],
        };
        let mut words: Vec<Word> = words.into_iter().flat_map(pieces).collect();
        let is_label = |it: &Word| it.text.parse::<u8>().is_ok();
        for at in 1..words.len() {
            let has_noun = 1 < at && words[at - 2].meaning == Meaning::Noun;
            if is_label(&words[at - 1]) && words[at].meaning == Meaning::Noun && !has_noun {
                if words[at - 1].meaning == Meaning::Ordinal {
                    words[at - 1].meaning = Meaning::Plain;
                }
                if words[at - 1].meaning == Meaning::Plain {
                    words.swap(at - 1, at);
                }
            }
        }
        // An ordinal is a name in `the second`, but not in `node-2 asks first`.
        if 1 < words.iter().filter(|it| it.meaning != Meaning::Filler).count() {
            words.retain(|it| it.meaning != Meaning::Ordinal);
        }
        Ok(words)
    }

    /// The pieces of `10.0.0.1:7004@17004` or `port7004`. None if one is unknown, as in the key `order:7004`.
    fn pieces(&self, text: &str) -> Option<Vec<Word>> {
        let word = Word::new(text);
        let is_label = matches!(word.meaning, Meaning::Noun | Meaning::Filler);
        if is_label || self.lookup(std::slice::from_ref(&word)).is_some() {
            return Some(vec![word]);
        }
        let splits: [Vec<&str>; 3] = [
            text.split([':', '@']).collect(),
            text.split(['-', '_']).collect(),
            letters_and_number(text),
        ];
        let pieces = splits.into_iter().find(|it| 1 < it.len())?;
        Some(pieces.into_iter().map(|it| self.pieces(it)).collect::<Option<Vec<_>>>()?.concat())
    }

    /// The names that these words spell, with the spelling's rank. One word may also be a node ID prefix.
    fn lookup(&self, words: &[Word]) -> Option<(Rank, Vec<&'a str>)> {
        if words.iter().any(|it| it.text.starts_with('-')) {
            return None;
        }
        self.spellings.get(&key(words.iter().map(|it| &*it.text))).cloned().or_else(|| {
            let [Word { text, .. }] = words else { return None };
            let nodes = self.ids.iter().filter(|it| it.0.starts_with(text.as_str()));
            let nodes: Vec<&str> = nodes.map(|it| it.1).collect();
            (MIN_ID_PREFIX <= text.len() && !nodes.is_empty()).then_some((Rank::Name, nodes))
        })
    }

    /// For each mention in `words`, the names that it matches.
    fn mentions(&self, words: &[Word]) -> Result<Vec<Vec<&'a str>>, UnclearAnswer> {
        let (mut mentions, mut start) = (Vec::new(), 0);
        while start < words.len() {
            let mut ends = (start + 1..=words.len().min(start + MAX_NAME_WORDS)).rev();
            let Some((end, (rank, names))) =
                ends.find_map(|end| Some((end, self.lookup(&words[start..end])?)))
            else {
                start += 1;
                continue;
            };
            let (before, after) = (&words[..start], &words[end..]);
            if start + 1 < end || is_name(before, &words[start], after, rank) {
                if describes_another(before, after) {
                    return Err(UnclearAnswer::Indirect);
                }
                mentions.push(names);
            }
            start = end;
        }
        Ok(mentions)
    }
}

/// Whether a word is used as a name, unlike those in `slot 7004`, `2 keys`, `this one` and `a majority`.
fn is_name(before: &[Word], word: &Word, after: &[Word], rank: Rank) -> bool {
    let noun = before.last().filter(|it| it.meaning == Meaning::Noun);
    // Tells the article "a" from a name `a`: the verb after a name ends in "s".
    let follows_article = |it: &Word| {
        it.meaning == Meaning::Plain
            && it.text.is_ascii()
            && 1 < it.text.len()
            && !it.text.ends_with('s')
            || it.meaning == Meaning::Noun && it.text != "zone"
            || it.text == "guess"
    };
    let is_article =
        word.text == "a" && noun.is_none() && after.first().is_some_and(follows_article);
    let is_slot = noun.is_some_and(|it| it.text == "slot") && word.text.parse::<u16>().is_ok();
    let is_count = word.text.parse::<u16>().is_ok()
        && after
            .first()
            .is_some_and(|it| it.meaning == Meaning::Counter || it.meaning == Meaning::Noun);
    let is_pronoun = word.meaning == Meaning::Numeral && word.text == "1" && !before.is_empty();
    !(is_article || is_slot || rank == Rank::Suffix && (noun.is_some() || is_count || is_pronoun))
}

/// Whether the name between these words is used as in `the replica of 7004` or `7004's master`.
fn describes_another(before: &[Word], after: &[Word]) -> bool {
    let is_label = |it: &&Word| matches!(it.meaning, Meaning::Noun | Meaning::Filler);
    let mut following = after.iter().skip_while(is_label);
    let previous = before.iter().rfind(|it| !is_label(it) || it.text == "is");
    previous.is_some_and(|it| it.meaning == Meaning::Preposition)
        || following.next().is_some_and(|it| match it.meaning {
            Meaning::Possessive => {
                !following.all(|it| it.meaning == Meaning::Filler || it.text == "node")
            }
            meaning => meaning == Meaning::Postposition,
        })
}

/// The normalized lookup key of a spelling. It is equal for `node-2`, `Node 2` and `server2`.
fn key<'a>(words: impl IntoIterator<Item = &'a str>) -> String {
    let is_digit = |c: char| c.is_ascii_digit();
    let pieces = words.into_iter().flat_map(|it| it.split(['-', '_'])).flat_map(letters_and_number);
    pieces.map(|it| Word::new(&it.to_lowercase()).text).fold(String::new(), |key, piece| {
        let separator =
            if key.ends_with(is_digit) && piece.starts_with(is_digit) { "-" } else { "" };
        key + separator + &piece
    })
}

/// Splits a word such as `node2` into its letters and its number. Any other word stays whole.
fn letters_and_number(word: &str) -> Vec<&str> {
    let number = word.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    if number.len() < word.len() && number.parse::<u32>().is_ok() {
        vec![&word[..word.len() - number.len()], number]
    } else {
        vec![word]
    }
}

/// Drops what follows the address in a line of `CLUSTER NODES`, which includes the ID of a replica's master.
fn without_node_details(text: &str) -> String {
    let (mut kept_words, mut words) = (Vec::<&str>::new(), text.split_whitespace().peekable());
    while let Some(word) = words.next() {
        let is_flags = word.split(',').any(|it| it == "master" || it == "slave");
        let is_master_id = |it: &&str| *it == "-" || it.len() == 40;
        let follows_address = kept_words.last().is_some_and(|it| it.contains('@'));
        if is_flags && follows_address && words.next_if(is_master_id).is_some() {
            let is_detail = |it: &&str| {
                it.ends_with("connected")
                    || it.starts_with('[')
                    || it.split('-').all(|it| it.parse::<u64>().is_ok())
            };
            while words.next_if(is_detail).is_some() {}
        } else {
            kept_words.push(word);
        }
    }
    kept_words.join(" ")
}
