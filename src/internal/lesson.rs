//! Lessons for the command line: reading, grading and testing them.

pub use crate::app::classroom::view::class_plan::check_class;
pub use crate::app::classroom::view::command_line::results::*;
pub use crate::app::classroom::view::outside_work::outside_report;
pub use crate::teach::course::parser::is_class_file;
pub use crate::teach::handout::parse_exercise;
pub use crate::teach::lesson::ParsedLesson;
pub use crate::teach::library::LessonLibrary;
pub use crate::verify::students::verify;
