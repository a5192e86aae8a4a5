//! lesson_controls
