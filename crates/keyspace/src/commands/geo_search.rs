//! `GEOSEARCH`, the older `GEORADIUS`, and their variants, which find the members within a circle or box.
//!
//! Without `ASC` or `DESC`, results come in the order in which Redis finds them: cell by cell, lowest score first.
//! In Redis: `georadiusGeneric` (geo.c).

use super::geo::{coordinates, distance, metres, parse, position_at};
use crate::arguments::{int, lower, text};
use crate::geohash::GeoPoint;
use crate::row::{CommandFlags, CommandRow, DERIVE, Executor, GROW, READ, TWO_KEYS, data, key};
use crate::{CommandError, CommandResult, Db, KeyPositions, Score, Zset, number};
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Argv, Reply};

const STORES: CommandFlags = GROW.or(CommandFlags::MOVABLE);

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("geosearch", -7, READ, key(1), |db, argv| run(db, argv, SearchCommand::Search)),
            data("geosearchstore", -8, DERIVE, TWO_KEYS, |db, argv| {
                run(db, argv, SearchCommand::SearchStore)
            }),
            data(
                "georadius",
                -6,
                STORES.or(CommandFlags::COUNTS_LOOKUPS),
                KeyPositions::Radius,
                |db, argv| run(db, argv, SearchCommand::Radius),
            ),
            data("georadius_ro", -6, READ, key(1), |db, argv| {
                run(db, argv, SearchCommand::RadiusRo)
            }),
            data(
                "georadiusbymember",
                -5,
                STORES.or(CommandFlags::COUNTS_LOOKUPS),
                KeyPositions::Radius,
                |db, argv| run(db, argv, SearchCommand::Member),
            ),
            data("georadiusbymember_ro", -5, READ, key(1), |db, argv| {
                run(db, argv, SearchCommand::MemberRo)
            }),
        ]
    }
}

/// Which of the search commands is running.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SearchCommand {
    Search,
    SearchStore,
    Radius,
    RadiusRo,
    Member,
    MemberRo,
}

impl SearchCommand {
    fn is_geosearch(self) -> bool {
        matches!(self, SearchCommand::Search | SearchCommand::SearchStore)
    }
}

/// The search area, measured in the command's unit.
#[derive(Clone, Copy)]
enum Shape {
    Circle { radius: f64 },
    Box { width: f64, height: f64 },
}

/// The centre of the search area.
#[derive(Clone, Copy)]
enum Centre {
    At(GeoPoint),
    /// `FROMMEMBER` was given, but the key does not exist.
    MissingKey,
}

/// The parsed arguments of a search.
#[derive(Default)]
struct SearchArgs {
    centre: Option<Centre>,
    shape: Option<Shape>,
    unit: f64,
    with_distance: bool,
    with_hash: bool,
    with_coordinates: bool,
    descending: Option<bool>,
    count: Option<usize>,
    any: bool,
    target: Option<Bytes>,
    store_distance: bool,
}

/// A member that was found.
struct SearchHit {
    member: Bytes,
    score: f64,
    metres: f64,
}

fn run(db: &mut Db<'_>, argv: &Argv, variant: SearchCommand) -> CommandResult {
    let source = &argv[if variant == SearchCommand::SearchStore { 2 } else { 1 }];
    let exists = db.get::<Zset>(source)?.is_some();
    db.stop_counting_lookups();
    let mut query = SearchArgs { unit: 1.0, ..SearchArgs::default() };
    let options = query.parse_positional(db, argv, variant, exists)?;
    let mut words = &argv[options..];
    while !words.is_empty() {
        words = query.option(db, source, exists, words, variant)?;
    }
    query.check(argv, variant)?;
    let found = match (query.centre, query.shape) {
        (Some(Centre::At(centre)), Some(shape)) if exists => {
            query.find(db, source, centre, shape)?
        }
        _ => Vec::new(),
    };
    match query.target.clone() {
        Some(target) => {
            let search = variant == SearchCommand::SearchStore;
            let event = if search { "geosearchstore" } else { "georadiusstore" };
            query.store(db, &target, &found, event)
        }
        None => Ok(Reply::Array(found.iter().map(|found| query.reply(found)).collect())),
    }
}

fn parse_numeric(word: &[u8], what: &str) -> Result<f64, CommandError> {
    number::float(word).ok_or_else(|| CommandError::text(format!("ERR need numeric {what}")))
}

fn radius(word: &[u8], unit: &[u8]) -> Result<(Shape, f64), CommandError> {
    let radius = parse_numeric(word, "radius")?;
    if radius < 0.0 {
        return Err(CommandError::text("ERR radius cannot be negative"));
    }
    Ok((Shape::Circle { radius }, metres(unit)?))
}

impl SearchArgs {
    /// Parses the positional arguments and returns the index of the first option.
    fn parse_positional(
        &mut self,
        db: &mut Db<'_>,
        argv: &Argv,
        variant: SearchCommand,
        exists: bool,
    ) -> Result<usize, CommandError> {
        let options = match variant {
            SearchCommand::Search => return Ok(2),
            SearchCommand::SearchStore => {
                self.target = Some(argv[1].clone());
                return Ok(3);
            }
            SearchCommand::Radius | SearchCommand::RadiusRo => {
                self.centre = Some(Centre::At(parse(&argv[2], &argv[3])?));
                6
            }
            SearchCommand::Member | SearchCommand::MemberRo if !exists => return Ok(5),
            SearchCommand::Member | SearchCommand::MemberRo => {
                self.centre = Some(member(db, &argv[1], &argv[2])?);
                5
            }
        };
        let (shape, unit) = radius(&argv[options - 2], &argv[options - 1])?;
        (self.shape, self.unit) = (Some(shape), unit);
        Ok(options)
    }

    /// Parses one option and returns the remaining arguments.
    fn option<'a>(
        &mut self,
        db: &mut Db<'_>,
        source: &Bytes,
        exists: bool,
        words: &'a [Bytes],
        variant: SearchCommand,
    ) -> Result<&'a [Bytes], CommandError> {
        let (name, rest) = (lower(&words[0]), &words[1..]);
        let stores = matches!(variant, SearchCommand::Radius | SearchCommand::Member);
        match (name.as_str(), rest) {
            ("withdist", _) => self.with_distance = true,
            ("withhash", _) => self.with_hash = true,
            ("withcoord", _) => self.with_coordinates = true,
            ("any", _) => self.any = true,
            ("asc", _) => self.descending = Some(false),
            ("desc", _) => self.descending = Some(true),
            ("storedist", _) if variant == SearchCommand::SearchStore => self.store_distance = true,
            ("count", [count, rest @ ..]) => {
                let count = usize::try_from(int(count)?).ok().filter(|&count| 0 < count);
                self.count =
                    Some(count.ok_or_else(|| CommandError::text("ERR COUNT must be > 0"))?);
                return Ok(rest);
            }
            ("store" | "storedist", [target, rest @ ..]) if stores => {
                self.target = Some(target.clone());
                self.store_distance = name == "storedist";
                return Ok(rest);
            }
            _ if variant.is_geosearch() => {
                return self.parse_search_area(db, source, exists, words);
            }
            _ => return Err(CommandError::Syntax),
        }
        Ok(rest)
    }

    fn parse_search_area<'a>(
        &mut self,
        db: &mut Db<'_>,
        source: &Bytes,
        exists: bool,
        words: &'a [Bytes],
    ) -> Result<&'a [Bytes], CommandError> {
        let is_box = matches!(self.shape, Some(Shape::Box { .. }));
        let is_circle = matches!(self.shape, Some(Shape::Circle { .. }));
        match (lower(&words[0]).as_str(), &words[1..]) {
            ("frommember", [name, rest @ ..]) => {
                self.centre =
                    Some(if exists { member(db, source, name)? } else { Centre::MissingKey });
                Ok(rest)
            }
            ("fromlonlat", [longitude, latitude, rest @ ..]) => {
                self.centre = Some(Centre::At(parse(longitude, latitude)?));
                Ok(rest)
            }
            ("byradius", [word, unit, rest @ ..]) if !is_box => {
                let (shape, unit) = radius(word, unit)?;
                (self.shape, self.unit) = (Some(shape), unit);
                Ok(rest)
            }
            ("bybox", [width, height, unit, rest @ ..]) if !is_circle => {
                let (width, height) =
                    (parse_numeric(width, "width")?, parse_numeric(height, "height")?);
                if width < 0.0 || height < 0.0 {
                    return Err(CommandError::text("ERR height or width cannot be negative"));
                }
                (self.shape, self.unit) = (Some(Shape::Box { width, height }), metres(unit)?);
                Ok(rest)
            }
            _ => Err(CommandError::Syntax),
        }
    }

    fn check(&mut self, argv: &Argv, variant: SearchCommand) -> Result<(), CommandError> {
        if self.target.is_some() && (self.with_distance || self.with_hash || self.with_coordinates)
        {
            let what = match variant {
                SearchCommand::SearchStore => "GEOSEARCHSTORE",
                _ => "STORE option in GEORADIUS",
            };
            return Err(CommandError::text(format!(
                "ERR {what} is not compatible with WITHDIST, WITHHASH and WITHCOORD options"
            )));
        }
        let one_of = |what: &str| {
            let name = text(&argv[0]);
            CommandError::text(format!("ERR exactly one of {what} can be specified for {name}"))
        };
        if variant.is_geosearch() && self.centre.is_none() {
            return Err(one_of("FROMMEMBER or FROMLONLAT"));
        }
        if variant.is_geosearch() && self.shape.is_none() {
            return Err(one_of("BYRADIUS and BYBOX"));
        }
        if self.any && self.count.is_none() {
            return Err(CommandError::text("ERR the ANY argument requires COUNT argument"));
        }
        if self.count.is_some() && !self.any {
            self.descending.get_or_insert(false);
        }
        Ok(())
    }

    fn find(
        &self,
        db: &mut Db<'_>,
        source: &Bytes,
        centre: GeoPoint,
        shape: Shape,
    ) -> Result<Vec<SearchHit>, CommandError> {
        let (width, height, radius) = match shape {
            Shape::Circle { radius } => (radius, radius, radius),
            Shape::Box { width, height } => {
                let (width, height) = (width / 2.0, height / 2.0);
                (width, height, (width * width + height * height).sqrt())
            }
        };
        let zset = db.get::<Zset>(source)?.cloned().unwrap_or_default();
        let unit = self.unit;
        let limit = self.count.filter(|_| self.any).unwrap_or(usize::MAX);
        let mut found = Vec::new();
        for cell in centre.cells(radius * unit, width * unit, height * unit) {
            let (first, end) = cell.scores();
            let inside = |score: f64| first as f64 <= score && score < end as f64;
            for (score, member) in zset.iter().filter(|(score, _)| inside(score.get())) {
                let point = GeoPoint::of_score(score.get());
                let hit_distance = distance_if_inside(centre, point, shape, unit);
                if let Some(metres) = hit_distance.filter(|_| found.len() < limit) {
                    found.push(SearchHit { member: member.clone(), score: score.get(), metres });
                }
            }
        }
        if let Some(descending) = self.descending {
            // Members at equal distances keep the order in which they were found, in both directions.
            found.arrange(|a, b| {
                if descending {
                    b.metres.total_cmp(&a.metres)
                } else {
                    a.metres.total_cmp(&b.metres)
                }
            });
        }
        found.truncate(self.count.unwrap_or(usize::MAX));
        Ok(found)
    }

    fn reply(&self, found: &SearchHit) -> Reply {
        let name = Reply::Bulk(found.member.clone());
        if !(self.with_distance || self.with_hash || self.with_coordinates) {
            return name;
        }
        let mut parts = vec![name];
        if self.with_distance {
            parts.push(distance(found.metres / self.unit));
        }
        if self.with_hash {
            parts.push(Reply::Int(found.score as i64));
        }
        if self.with_coordinates {
            parts.push(coordinates(GeoPoint::of_score(found.score)));
        }
        Reply::Array(parts)
    }

    fn store(
        &self,
        db: &mut Db<'_>,
        target: &Bytes,
        found: &[SearchHit],
        event: &'static str,
    ) -> CommandResult {
        let mut zset = Zset::default();
        for hit in found {
            let score = if self.store_distance { hit.metres / self.unit } else { hit.score };
            if let Some(score) = Score::new(score) {
                zset.set(&hit.member, score);
            }
        }
        let len = zset.len();
        match len {
            0 => db.clear(target),
            _ => {
                db.set_all(target, zset, len);
                db.notify(event, target);
            }
        }
        Ok(Reply::Int(len as i64))
    }
}

fn member(db: &mut Db<'_>, source: &Bytes, name: &[u8]) -> Result<Centre, CommandError> {
    let point = position_at(db, source, name)?;
    point
        .map(Centre::At)
        .ok_or_else(|| CommandError::text("ERR could not decode requested zset member"))
}

/// The distance of `point` from the centre in metres, if it lies inside the shape.
fn distance_if_inside(centre: GeoPoint, point: GeoPoint, shape: Shape, unit: f64) -> Option<f64> {
    let metres = centre.distance(point);
    let inside = match shape {
        Shape::Circle { radius } => metres <= radius * unit,
        Shape::Box { width, height } => {
            let east_west = point.distance(GeoPoint { latitude: point.latitude, ..centre });
            let north_south = point.distance(GeoPoint { longitude: point.longitude, ..centre });
            east_west <= width * unit / 2.0 && north_south <= height * unit / 2.0
        }
    };
    inside.then_some(metres)
}
