//! Working types: lesson.
