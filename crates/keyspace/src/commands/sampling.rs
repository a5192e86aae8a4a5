//! Random selection for `SRANDMEMBER`, `HRANDFIELD` and `ZRANDMEMBER`, and the handler of the last.
//!
//! A positive count picks that many distinct elements, in their stored order. A negative count picks with repetition.
//! In Redis: `srandmemberWithCountCommand` (t_set.c), `hrandfieldWithCountCommand` (t_hash.c),
//! `zrandmemberWithCountCommand` (t_zset.c).

use super::score_reply;
use crate::arguments::{int, is_keyword};
use crate::row::{CommandRow, Executor, READ, data, key};
use crate::{CommandError, CommandResult, Db, Zset};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply, Rng};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const { &[data("zrandmember", -2, READ, key(1), zrandmember)] }
}

/// The largest negative count, in magnitude. A browser could not hold more, and a real server would run out of memory.
const MAX_REPEATED: u64 = 1 << 20;

/// The count argument, and whether `WITHVALUES` or `WITHSCORES` was given (`with_values`).
pub(super) struct SampleArgs {
    count: i64,
    pub(super) with_values: bool,
}

impl SampleArgs {
    /// Parses a count, optionally followed by `option`. `None` if there is no count.
    pub(super) fn read(
        words: &[Bytes],
        option: Option<&str>,
    ) -> Result<Option<SampleArgs>, CommandError> {
        let Some((count, rest)) = words.split_first() else { return Ok(None) };
        let count = int(count)?;
        if count == i64::MIN {
            return Err(CommandError::text(
                "ERR value is out of range, value must between -9223372036854775807 and \
                 9223372036854775807",
            ));
        }
        let with_values = match rest {
            [] => false,
            [word] if option.is_some_and(|option| is_keyword(word, option)) => true,
            _ => return Err(CommandError::Syntax),
        };
        if with_values && i64::MAX.unsigned_abs() / 2 < count.unsigned_abs() {
            return Err(CommandError::text("ERR value is out of range"));
        }
        Ok(Some(SampleArgs { count, with_values }))
    }

    /// Picks indices into a collection of `len` elements.
    pub(super) fn pick(&self, len: usize, rng: &mut Rng) -> Result<Vec<usize>, CommandError> {
        let amount = self.count.unsigned_abs();
        if len == 0 {
            return Ok(Vec::new());
        }
        if 0 <= self.count {
            return Ok(distinct_indices(amount.min(len as u64) as usize, len, rng));
        }
        if MAX_REPEATED < amount {
            return Err(CommandError::text(format!(
                "ERR more than {MAX_REPEATED} are not simulated"
            )));
        }
        Ok((0..amount).map(|_| rng.below(len as u64) as usize).collect())
    }
}

/// Picks `count` distinct indices below `len` in ascending order, by selection sampling.
fn distinct_indices(count: usize, len: usize, rng: &mut Rng) -> Vec<usize> {
    let mut indices = Vec::with_capacity(count);
    for index in 0..len {
        let missing = count - indices.len();
        let left = len - index;
        if missing == left || missing != 0 && rng.below(left as u64) < missing as u64 {
            indices.push(index);
        }
    }
    indices
}

/// Picks one random element, for a command without a count.
pub(super) fn pick_one<T: Clone>(all: &[T], rng: &mut Rng) -> Option<T> {
    (!all.is_empty()).then(|| all[rng.below(all.len() as u64) as usize].clone())
}

fn zrandmember(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let sample = SampleArgs::read(&argv[2..], Some("withscores"))?;
    let zset = db.get::<Zset>(&argv[1])?;
    let all: Vec<_> = zset
        .into_iter()
        .flat_map(Zset::iter)
        .map(|(score, member)| (member.clone(), *score))
        .collect();
    let Some(sample) = sample else {
        return Ok(pick_one(&all, db.rng).map_or(Reply::Nil, |(member, _)| Reply::Bulk(member)));
    };
    let mut indices = sample.pick(all.len(), db.rng)?;
    // Redis returns a whole sorted set in reverse order (`zuiNext`).
    if all.len() as i64 <= sample.count {
        indices.reverse();
    }
    let picked = indices.into_iter().map(|index| all[index].clone());
    let rows = picked.map(|(member, score)| (Reply::Bulk(member), score_reply(score)));
    Ok(if sample.with_values {
        Reply::pairs(rows)
    } else {
        Reply::Array(rows.map(|(member, _)| member).collect())
    })
}
