//! lesson_inputs
