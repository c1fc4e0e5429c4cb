//! Formats virtual time like the logs of real processes.

use super::types::{EPOCH, Time};

/// Formats virtual time as `2025-01-01T00:00:01.500000Z`, as if the world had started at `EPOCH`.
pub fn timestamp(at: Time) -> String {
    utc(EPOCH + at.us() / 1_000_000, at.us() % 1_000_000)
}

/// Formats a time since 1970, given in seconds and microseconds.
pub(crate) fn utc(seconds: u64, us: u64) -> String {
    let (days, second) = (seconds / DAY, seconds % DAY);
    let (year, month, day) = date(days);
    let (hour, minute, second) = (second / 3600, second / 60 % 60, second % 60);
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{us:06}Z")
}

/// Returns the Gregorian date that is `days` days after 1970-01-01.
fn date(days: u64) -> (u64, u64, u64) {
    // years start on March 1 here, so that a leap day is the last day of its year
    let days = days + 719_468;
    let (era, of_era) = (days / 146_097, days % 146_097);
    let year = (of_era - of_era / 1460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year + year / 4 - year / 100);
    let shifted = (5 * of_year + 2) / 153;
    let day = of_year - (153 * shifted + 2) / 5 + 1;
    let month = if shifted < 10 { shifted + 3 } else { shifted - 9 };
    (era * 400 + year + u64::from(month <= 2), month, day)
}

/// The seconds in a day.
const DAY: u64 = 24 * 3600;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_have_their_dates() {
        for (days, expected) in [
            (0, (1970, 1, 1)),
            (58, (1970, 2, 28)),
            (59, (1970, 3, 1)),
            (11_016, (2000, 2, 29)),
            (11_017, (2000, 3, 1)),
            (20_088, (2024, 12, 31)),
            (20_089, (2025, 1, 1)),
        ] {
            assert_eq!(date(days), expected, "{days}");
        }
    }

    #[test]
    fn time_passes_across_midnight() {
        assert_eq!(timestamp(Time(1_500_000)), "2025-01-01T00:00:01.500000Z");
        assert_eq!(timestamp(Time((DAY * 31 + 3661) * 1_000_000)), "2025-02-01T01:01:01.000000Z");
    }
}
