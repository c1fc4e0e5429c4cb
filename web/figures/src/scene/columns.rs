//! Folds a long row of numbers into a few columns.

/// One column of an axis: one number, or a fold of several.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Column {
    pub from: i64,
    /// Included.
    pub to: i64,
    /// It only has entries that no client has asked for, so it's a narrow fold, even of one.
    pub is_internal: bool,
}

impl Column {
    pub fn is_fold(&self) -> bool {
        self.from < self.to || self.is_internal
    }

    pub fn has(&self, number: i64) -> bool {
        (self.from..=self.to).contains(&number)
    }

    /// Returns true if this is the number's own column, and not a fold.
    pub fn is(&self, number: Option<i64>) -> bool {
        !self.is_fold() && number == Some(self.from)
    }
}

/// Returns at most `room` columns for the numbers from `first` to `last`. The `wanted` numbers get their own columns first, in their
/// order, and then the newest. The first wanted number always gets one if there's room for three.
pub fn columns(first: i64, last: i64, wanted: &[i64], room: usize) -> Vec<Column> {
    let newest = (first..=last).rev().take(room);
    let mut own: Vec<i64> = Vec::new();
    for number in wanted.iter().copied().chain(newest).filter(|it| (first..=last).contains(it)) {
        if let Err(at) = own.binary_search(&number) {
            own.insert(at, number);
            if around(first, last, &own).len() > room {
                own.remove(at);
            }
        }
    }
    around(first, last, &own)
}

/// Returns a column for each of the ascending numbers, and a fold for each gap.
pub fn around(first: i64, last: i64, own: &[i64]) -> Vec<Column> {
    let (mut columns, mut next) = (Vec::new(), first);
    for &number in own.iter().chain([&(last + 1)]) {
        for (from, to) in [(next, number - 1), (number, number.min(last))] {
            if from <= to {
                columns.push(Column { from, to, is_internal: false });
            }
        }
        next = number + 1;
    }
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spans(last: i64, wanted: &[i64], room: usize) -> Vec<(i64, i64)> {
        columns(1, last, wanted, room).iter().map(|column| (column.from, column.to)).collect()
    }

    #[test]
    fn the_newest_numbers_get_the_free_columns() {
        assert_eq!(spans(19, &[], 4), [(1, 16), (17, 17), (18, 18), (19, 19)]);
        assert_eq!(spans(3, &[], 3), [(1, 1), (2, 2), (3, 3)]);
        assert_eq!(spans(0, &[5], 3), []);
    }

    #[test]
    fn a_wanted_number_is_never_folded() {
        assert_eq!(spans(1_000_000, &[40, 1_000_000], 3), [(1, 39), (40, 40), (41, 1_000_000)]);
        assert_eq!(spans(100, &[40], 5), [(1, 39), (40, 40), (41, 98), (99, 99), (100, 100)]);
    }
}
