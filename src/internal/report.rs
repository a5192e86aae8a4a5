//! Re-exports the functions that format analysis reports for a terminal.

pub use crate::what_if::output::columns::Layout;
pub use crate::what_if::output::headline::Headline;
pub use crate::what_if::output::rehearsal::headline as rehearsal_headline;
pub use crate::what_if::output::report::headline as report_headline;
pub use crate::what_if::output::terminal::Stage;
pub use crate::what_if::output::wrap::wrap;
pub use crate::what_if::report::fault_words;
pub use crate::what_if::size::is_large_cluster;
