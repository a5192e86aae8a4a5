//! The front matter that makes an exercise a challenge.

use slotlab_what_if::checks::error::LessonError;

/// How a challenge is listed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Challenge {
    pub(crate) mechanism: Mechanism,
    pub(crate) kind: ChallengeKind,
    pub(crate) level: Level,
    pub(crate) summary: String,
}

/// The Redis Cluster mechanism that a challenge is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mechanism {
    Hashing,
    Allocation,
    Replicas,
    Failover,
}

impl Mechanism {
    pub(crate) const ALL: [Self; 4] =
        [Self::Hashing, Self::Allocation, Self::Replicas, Self::Failover];

    /// Reads the value of the field `name`.
    pub(super) fn parse(line: usize, name: &str, value: &str) -> Result<Self, LessonError> {
        choice((line, name, value), &Self::ALL, Self::key)
    }

    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Hashing => "hashing",
            Self::Allocation => "allocation",
            Self::Replicas => "replicas",
            Self::Failover => "failover",
        }
    }
}

/// The kind of task: to break, repair or design a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ChallengeKind {
    Break,
    Repair,
    Design,
}

impl ChallengeKind {
    pub(crate) const ALL: [Self; 3] = [Self::Break, Self::Repair, Self::Design];

    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Break => "break",
            Self::Repair => "repair",
            Self::Design => "design",
        }
    }
}

/// How difficult a challenge is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Level {
    Easy,
    Medium,
    Hard,
}

impl Level {
    pub(crate) const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }
}

/// The line, name and value of a front matter field.
type Field<'a> = (usize, &'a str, &'a str);

impl Challenge {
    pub(super) const FIELDS: [&str; 4] = ["challenge", "kind", "level", "summary"];

    /// Parses the challenge fields of the front matter. A file must have all of them or none.
    pub(super) fn parse(head: &str) -> Result<Option<Challenge>, LessonError> {
        let mut fields: Vec<Field<'_>> = Vec::new();
        for (line, text) in (2..).zip(head.lines()) {
            let (name, value) = text.split_once(':').unwrap_or_default();
            let name = name.trim();
            if fields.iter().any(|it| it.1 == name) {
                return Err(LessonError::repeated(line, name));
            }
            fields.extend(Self::FIELDS.contains(&name).then_some((line, name, value.trim())));
        }
        let Some(&(first, ..)) = fields.first() else { return Ok(None) };
        let field = |name: &str| {
            let found = fields.iter().copied().find(|it| it.1 == name && !it.2.is_empty());
            found.ok_or_else(|| LessonError::new(first, "wrong-challenge-field").with("name", name))
        };
        Ok(Some(Challenge {
            mechanism: choice(field("challenge")?, &Mechanism::ALL, Mechanism::key)?,
            kind: choice(field("kind")?, &ChallengeKind::ALL, ChallengeKind::key)?,
            level: choice(field("level")?, &Level::ALL, Level::key)?,
            summary: field("summary")?.2.to_owned(),
        }))
    }
}

fn choice<T: Copy>(
    (line, name, value): Field<'_>,
    options: &[T],
    key: fn(T) -> &'static str,
) -> Result<T, LessonError> {
    options.iter().copied().find(|it| key(*it) == value).ok_or_else(|| {
        let known: Vec<_> = options.iter().copied().map(key).collect();
        let error = LessonError::new(line, "wrong-challenge-value");
        error.with("name", name).with("found", value).with("known", known.join(", "))
    })
}
