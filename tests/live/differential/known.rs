//! The differences that `known.txt` lists. Any other fails the test, and so does a row that its seed no longer shows.

use super::order::name_of;
use slotlab_common::primitives::Argv;

/// The rows for the version under test.
pub(crate) struct Known {
    rows: Vec<Row>,
    /// How many differences they have covered.
    pub(crate) count: usize,
}

struct Row {
    seed: Option<u64>,
    commands: &'static str,
    kind: Kind,
    prefixes: Vec<&'static str>,
    reason: &'static str,
    was_seen: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Fields,
    Counters,
    Reply,
    Order,
    Twice,
}

/// What is compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    Reply,
    Counters,
}

impl Known {
    pub(crate) fn read(version: &str) -> Known {
        let lines = include_str!("known.txt").lines().filter(|line| !line.starts_with('#'));
        Known { rows: lines.filter_map(|line| Row::read(line, version)).collect(), count: 0 }
    }

    /// Whether the rows for some commands explain all that differs between two lists of lines.
    pub(crate) fn covers(
        &mut self,
        subject: Subject,
        commands: &[Argv],
        sides: [&[String]; 2],
    ) -> bool {
        let names: Vec<String> = commands.iter().map(name_of).collect();
        let mut sides = sides.map(items);
        for row in self.rows.iter_mut().filter(|row| row.is_for(subject, &names)) {
            let applies = row.apply(&mut sides);
            row.was_seen |= applies;
            if applies && sides[0] == sides[1] {
                self.count += 1;
                return true;
            }
        }
        false
    }

    /// The rows that this seed should have shown and did not.
    pub(crate) fn unseen(&self, seed: u64) -> Vec<String> {
        let unseen = self.rows.iter().filter(|row| row.seed == Some(seed) && !row.was_seen);
        unseen.map(|row| format!("{}: {}", row.commands, row.reason)).collect()
    }
}

impl Row {
    fn read(line: &'static str, version: &str) -> Option<Row> {
        let [versions, seed, commands, kind, prefixes, reason] =
            line.split('\t').collect::<Vec<_>>()[..]
        else {
            panic!("not six columns: {line}");
        };
        let kind = match kind {
            "fields" => Kind::Fields,
            "counters" => Kind::Counters,
            "reply" => Kind::Reply,
            "order" => Kind::Order,
            "twice" => Kind::Twice,
            other => panic!("unknown kind: {other}"),
        };
        let (seed, prefixes) = (seed.parse().ok(), prefixes.split(',').collect());
        let row = Row { seed, commands, kind, prefixes, reason, was_seen: false };
        versions.split(' ').any(|it| it == version).then_some(row)
    }

    fn is_for(&self, subject: Subject, names: &[String]) -> bool {
        (self.kind == Kind::Counters) == (subject == Subject::Counters)
            && self.commands.split(' ').any(|it| it == "*" || names.iter().any(|name| name == it))
    }

    /// Removes its difference from both sides; says whether they had it.
    fn apply(&self, sides: &mut [Vec<&str>; 2]) -> bool {
        let marked = |side: usize| sides[side].iter().filter(|it| it.starts_with(self.prefixes[0]));
        if marked(0).eq(marked(1)) {
            return false;
        }
        for side in sides {
            match self.kind {
                Kind::Order => side.sort_unstable(),
                Kind::Twice => {
                    let half = side.len() / 2;
                    // The first line only marks the kind of reply.
                    if side.get(1..=half) == side.get(half + 1..) {
                        side.truncate(half + 1);
                    }
                }
                Kind::Reply => side.clear(),
                Kind::Fields | Kind::Counters => {
                    side.retain(|item| !self.prefixes.iter().any(|it| item.starts_with(it)));
                }
            }
        }
        true
    }
}

/// The lines that are not blank, with each line of CLIENT LIST split into its fields.
fn items(lines: &[String]) -> Vec<&str> {
    let lines = lines
        .iter()
        .map(|line| line.trim_start().trim_start_matches("txt:").trim_end_matches("\\r"));
    let split =
        |line| str::splitn(line, if str::starts_with(line, "id=") { usize::MAX } else { 1 }, ' ');
    lines.flat_map(split).filter(|item| !item.is_empty()).collect()
}

#[test]
fn a_row_covers_only_its_version_command_and_fields() {
    let covers = |version, command: &str, real: &str| {
        let (real, ours) = ([real.to_owned()], ["id=~ db=0 multi=-1".to_owned()]);
        Known::read(version).covers(Subject::Reply, &[Argv::from(command)], [&real, &ours])
    };
    assert!(covers("valkey:9.1", "CLIENT INFO", "id=~ db=0 multi=0"));
    assert!(!covers("valkey:9.1", "CLIENT INFO", "id=~ db=1 multi=0"));
    assert!(!covers("valkey:9.1", "GET a", "id=~ db=0 multi=0"));
    assert!(!covers("redis:7.0", "CLIENT INFO", "id=~ db=0 multi=0"));
}
