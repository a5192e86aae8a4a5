//! Filters up to 64 rows into a bitmask without branching on each row. The cron uses it to find silent peers, where a
//! branch would be unpredictable.

/// A bitmask of positions in a slice. It iterates over them in ascending order.
#[derive(Clone)]
pub(super) struct RowMask(u64);

impl RowMask {
    /// The maximum number of rows.
    pub(super) const MAX: usize = u64::BITS as usize;

    #[inline]
    pub(super) fn of<T>(rows: &[T], is_picked: impl Fn(&T) -> bool) -> RowMask {
        debug_assert!(rows.len() <= RowMask::MAX);
        RowMask(rows.iter().rfold(0, |picks, row| picks << 1 | u64::from(is_picked(row))))
    }
}

impl Iterator for RowMask {
    type Item = usize;

    #[inline]
    fn next(&mut self) -> Option<usize> {
        let at = (self.0 != 0).then(|| self.0.trailing_zeros() as usize)?;
        self.0 &= self.0 - 1;
        Some(at)
    }
}
