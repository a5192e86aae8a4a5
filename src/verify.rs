//! Tests an exercise file by playing it as many different students, as `slotlab test` does. It needs the feature `verify`.
//!
//! ```
//! use slotlab::verify::{parse_exercise, verify_exercise};
//!
//! let text = "---\ntitle: Stop\n---\n\n## Stop 7004\n\nStop it.\n\n```check\n- Done => masters == 2\n```\n";
//! let lesson = parse_exercise(text).expect("a valid file");
//! let report = verify_exercise(&lesson, 0..3); // three students
//! assert!(!report.findings.is_empty()); // the task has no `solution` block
//! ```

pub use slotlab_app::formats::{Lesson, parse_exercise};
pub use slotlab_app::verify::{ExerciseFinding, ExerciseReport, verify_exercise};
pub use slotlab_what_if::checks::LessonError;
