//! `GEOADD`, `GEODIST`, `GEOHASH` and `GEOPOS`. A position is stored as a sorted set member whose score is its geohash.
//!
//! In Redis: geo.c. `GEOADD` is propagated as the equivalent `ZADD`. Searching is in `geo_search`.

use super::zsets::zadd;
use crate::arguments::{float, is_keyword, lower, number_word};
use crate::geohash::{GeoPoint, MAX_LATITUDE, MAX_LONGITUDE};
use crate::row::{CommandRow, Executor, GROW, READ, data, key};
use crate::{CommandError, CommandResult, Db, Zset};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("geoadd", -5, GROW, key(1), geoadd),
            data("geodist", -4, READ, key(1), geodist),
            data("geohash", -2, READ, key(1), |db, argv| {
                reply_per_member(db, argv, Reply::Nil, |point| Reply::bulk(point.geohash_string()))
            }),
            data("geopos", -2, READ, key(1), |db, argv| {
                reply_per_member(db, argv, Reply::NilArray, coordinates)
            }),
        ]
    }
}

fn geoadd(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let is_option =
        |word: &&Bytes| is_keyword(word, "nx") || is_keyword(word, "xx") || is_keyword(word, "ch");
    let options = argv[2..].iter().take_while(is_option).count();
    let (options, triples) = argv[2..].split_at(options);
    let has = |name: &str| options.iter().any(|word| is_keyword(word, name));
    if !triples.len().is_multiple_of(3) || has("nx") && has("xx") {
        return Err(CommandError::Syntax);
    }
    let mut words = vec![Bytes::from_static(b"zadd"), argv[1].clone()];
    words.extend(options.iter().cloned());
    for point in triples.as_chunks::<3>().0 {
        words.extend([number_word(parse(&point[0], &point[1])?.score()), point[2].clone()]);
    }
    let zadd_argv = Argv::new(words);
    let reply = zadd(db, &zadd_argv)?;
    db.rewrite(zadd_argv);
    Ok(reply)
}

/// Parses a longitude and a latitude, and checks their ranges.
pub(super) fn parse(longitude: &[u8], latitude: &[u8]) -> Result<GeoPoint, CommandError> {
    let point = GeoPoint { longitude: float(longitude)?, latitude: float(latitude)? };
    let is_in_range = point.longitude.abs() <= MAX_LONGITUDE
        && (-MAX_LATITUDE..=MAX_LATITUDE).contains(&point.latitude);
    if is_in_range {
        return Ok(point);
    }
    let GeoPoint { longitude, latitude } = point;
    Err(CommandError::text(format!(
        "ERR invalid longitude,latitude pair {longitude:.6},{latitude:.6}"
    )))
}

/// How many metres a unit has.
pub(super) fn metres(unit: &[u8]) -> Result<f64, CommandError> {
    match lower(unit).as_str() {
        "m" => Ok(1.0),
        "km" => Ok(1000.0),
        "ft" => Ok(0.3048),
        "mi" => Ok(1609.34),
        _ => Err(CommandError::text("ERR unsupported unit provided. please use M, KM, FT, MI")),
    }
}

/// A distance as replies show it.
pub(super) fn distance(number: f64) -> Reply {
    Reply::bulk(format!("{number:.4}"))
}

/// Formats a position as a reply: longitude, then latitude.
pub(super) fn coordinates(point: GeoPoint) -> Reply {
    let to_reply = |degrees: f64| {
        let text = format!("{degrees:.17}");
        let short = text.trim_end_matches('0').trim_end_matches('.');
        Reply::Double(Bytes::copy_from_slice(short.as_bytes()))
    };
    Reply::Array(vec![to_reply(point.longitude), to_reply(point.latitude)])
}

fn position_of(zset: &Zset, member: &[u8]) -> Option<GeoPoint> {
    zset.score(member).map(|score| GeoPoint::of_score(score.get()))
}

/// The position of `member` in the sorted set at `key`.
pub(super) fn position_at(
    db: &mut Db<'_>,
    key: &Bytes,
    member: &[u8],
) -> Result<Option<GeoPoint>, CommandError> {
    Ok(db.get::<Zset>(key)?.and_then(|zset| position_of(zset, member)))
}

fn geodist(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let unit = match &argv[4..] {
        [] => 1.0,
        [unit] => metres(unit)?,
        _ => return Err(CommandError::Syntax),
    };
    let one = position_at(db, &argv[1], &argv[2])?;
    db.stop_counting_lookups();
    let other = position_at(db, &argv[1], &argv[3])?;
    Ok(match (one, other) {
        (Some(one), Some(other)) => distance(one.distance(other) / unit),
        _ => Reply::Nil,
    })
}

fn reply_per_member(
    db: &mut Db<'_>,
    argv: &Argv,
    missing: Reply,
    to_reply: fn(GeoPoint) -> Reply,
) -> CommandResult {
    let zset = db.get::<Zset>(&argv[1])?;
    let point = |member: &Bytes| zset.and_then(|zset| position_of(zset, member));
    let reply = |member: &Bytes| point(member).map_or(missing.clone(), to_reply);
    Ok(Reply::Array(argv[2..].iter().map(reply).collect()))
}
